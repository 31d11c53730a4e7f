# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The tasks of roles hand the results of their decisions to the modules."""

import json

import pytest
import yaml

from . import conftest
from .conftest import Node

EDGE = {"swarm_managers": ["m1"], "edge": ["m1"]}
LISTING = {"services": [], "tasks": []}


def run_edge_tasks(play, tmp_path, names, **variables):
    """Run some tasks of the role edge, since the others write to /etc. Then show the results of the decisions."""
    tasks = yaml.safe_load((conftest.CHECKOUT / "roles/edge/tasks/present.yml").read_text())
    chosen = [task for task in tasks if task["name"].startswith(names)]
    shown = {"ansible.builtin.debug": {"msg": "Ports {{ __edge_plan.ports }}, restart {{ __edge_restart | default('none') }}."}}
    files = [str(conftest.CHECKOUT / f"roles/edge/{folder}/main.yml") for folder in ("defaults", "vars")]
    playbook = {"hosts": "m1", "gather_facts": False, "vars_files": files, "tasks": [*chosen, shown]}
    (tmp_path / "edge.yml").write_text(json.dumps([playbook]))
    return play("edge.yml", {"m1": Node("manager")}, listing=LISTING, edge_manager="m1", **variables)


@pytest.mark.parametrize("unit_changed", [True, False])
def test_haproxy_gets_a_configuration_that_it_does_not_run_yet(play, tmp_path, unit_changed):
    results = {"edge_unit": {"changed": unit_changed}, "edge_unit_before": {"stat": {"exists": True}}}
    done = run_edge_tasks(play, tmp_path, ("Read the node", "Read the certificates", "Plan", "Reload"), edge_http_port="8080", **results)
    assert f"Ports [8080], restart {unit_changed}." in done.text, done.output
    assert done.of("_edge_reload") == {"m1": {"seconds": 30}}


def test_a_wrong_label_stops_the_edge_before_any_change(play):
    ports = [{"protocol": "tcp", "target_port": 80, "published_port": 8000, "mode": "ingress"}]
    service = {"name": "web", "ports": ports, "labels": {"io.meshwork.edge.hots": "example.org"}}
    done = play("edge", {"m1": Node("manager")}, groups=EDGE, listing={**LISTING, "services": [service]})
    assert done.returncode == 2
    assert "io.meshwork.edge.hots" in done.text, done.output
    assert done.changes == [("m1", "_edge_host")]


def test_the_edge_shows_why_the_configuration_was_not_written(play, tmp_path, monkeypatch):
    answers = conftest.answers
    refused = {"failed": True, "msg": "failed to validate", "exit_status": 1, "stderr": "[ALERT] (7) : config : unknown keyword"}
    stubs = {"stat": {"stat": {"exists": False}}, "copy": refused}
    monkeypatch.setattr(conftest, "answers", lambda *arguments: {**answers(*arguments), **stubs})
    done = run_edge_tasks(play, tmp_path, ("Read the node", "Read the certificates", "Plan", "Write the HAProxy"))
    assert done.returncode == 2
    assert "or the certificates: unknown keyword" in done.text, done.output


def test_engine_restart_never_reaches_the_hosts_that_leave_a_removed_swarm(play):
    never = {"engine_restart": "never"}
    nodes = {"m1": Node("manager", variables=never), "w1": Node(variables=never), "w2": Node()}
    done = play("reset", nodes, reset_confirmation="remove the swarm", listing={"services": []})
    restarts = {host: options["restart_docker"] for host, options in done.of("membership").items()}
    assert restarts == {"m1": False, "w1": False, "w2": True}, done.output


def test_engine_restart_never_reaches_a_removed_node(play):
    done = play("remove_node", {"m1": Node("manager"), "w1": Node(variables={"engine_restart": "never"})}, removal_node="w1")
    assert done.of("membership")["w1"]["restart_docker"] is False, done.output


def test_engine_restart_never_reaches_a_node_that_gets_a_new_address(play, monkeypatch):
    answers = conftest.answers

    def with_second_interface(*arguments):
        found = answers(*arguments)
        found["cluster_info"]["interfaces"]["eth1"] = ["10.97.1.12"]
        return found

    monkeypatch.setattr(conftest, "answers", with_second_interface)
    hosts = {"m1": Node("manager"), "w1": Node(variables={"engine_restart": "never", "swarm_address": "10.97.1.12"})}
    done = play("readdress", hosts, readdress_firewall=False)
    leaving = [call for call in done.calls if call.module == "membership" and call.options.get("state") == "left"]
    assert [call.options["restart_docker"] for call in leaving] == [False], done.output
