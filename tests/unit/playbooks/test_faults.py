# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A fault stops no work, and fails the run at its end."""

import json
import re

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.playbooks import PLAYBOOKS
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.output import REPORTING_ROLES

from .conftest import CHANGED, CHECKOUT, Node, answers
from .test_own_plays import SERVICES, entries, in_project, include, playbook  # noqa: F401

FAULT = "service web: it runs without its data. Name the copy to keep."
ONE = {"m1": Node("manager")}
FAULTY = {"m1": Node("manager", results={"services": {**CHANGED, "changed": True, "faults": [FAULT]}})}


def plans(**named):
    return {"*": {"*": {}, **named}}


def test_site_does_all_its_work_and_then_fails(play):
    planned = plans(networks={**CHANGED, "faults": [FAULT]}, services=CHANGED)
    done = play("site", FAULTY, plans=planned, swarm_networks=[{"name": "back"}], swarm_services=entries("web"))
    assert done.returncode == 2, done.output
    assert done.changes == [("m1", "networks"), ("m1", "services")]
    assert "The run then fails for 1 fault." in done.text
    assert "Applied the plan" not in done.text
    assert done.text.partition("Result: Not complete: 1 fault remains after the plan.")[2].count(FAULT) == 1, done.output


def test_a_saved_plan_is_incomplete_after_a_fault(play, tmp_path):
    done = play("site", FAULTY, plans=plans(services=CHANGED), site_plan_path=str(tmp_path / "plan.json"), swarm_services=entries("web"))
    assert done.returncode == 2 and FAULT in done.text, done.output
    assert json.loads((tmp_path / "plan.json").read_text())["outcome"] == "incomplete"


@pytest.mark.parametrize(("steps", "arguments", "status"), [({}, (), "faults"), (CHANGED, ("--check",), "changes")])
def test_site_fails_without_any_change(play, tmp_path, steps, arguments, status):
    planned, path = plans(services={**steps, "faults": [FAULT]}), tmp_path / "plan.json"
    done = play("site", ONE, *arguments, plans=planned, swarm_services=entries("web"), site_plan_path=str(path))
    assert (done.returncode, done.changes) == (2, []), done.output
    assert "as defined" not in done.text
    written = json.loads(path.read_text())
    assert (written["status"], written["faults"]) == (status, [FAULT])


def test_a_role_fails_in_its_last_task_on_all_hosts(play):
    tasks = [include(SERVICES, services_list=entries("web")), {"debug": {"msg": "all is well"}}]
    done = play(playbook({"tasks": tasks}), {**FAULTY, "w1": Node()})
    assert (done.returncode, "all is well" in done.text) == (2, False), done.output
    assert FAULT in done.text.partition("Fail for the faults")[2], done.output


def test_a_fault_in_a_plan_stops_no_later_task_of_its_role(play):
    hosts = {"m1": Node("manager", results={"_volume_backups": {**CHANGED, "faults": [FAULT]}})}
    backups = [{"name": "data", "folders": ["/srv/data"], "repository": "/srv/restic", "password": "long-enough"}]
    done = play(playbook({"roles": ["meshwork.swarm.volume_backups"]}), hosts, swarm_backups=backups)
    assert (done.returncode, [call.check_mode for call in done.calls]) == (2, [True, False]), done.output


def test_a_role_that_is_a_phase_of_site_leaves_its_faults_to_the_end(play):
    config = {**answers("m1", ONE, {}, {})["daemon_config"], "faults": [FAULT]}
    hosts = {"m1": Node("manager", results={"daemon_config": config})}
    done = play("site", hosts, plans=plans(engine=CHANGED, services=CHANGED), swarm_services=entries("web"))
    assert (done.returncode, done.changes) == (2, [("m1", "daemon_config"), ("m1", "services")]), done.output


def test_the_role_nodes_begins_the_repair_of_a_demoted_host_before_it_fails_for_it(play):
    late = {"_wait": {"membership": {"restart_needed": True}, "is_worker": False}}
    hosts = {"m1": Node("manager"), "m2": Node("manager", results=late, variables={"engine_restart": "never"})}
    done = play(playbook({"roles": ["meshwork.swarm.nodes"]}), hosts, groups={"swarm_managers": ["m1"], "swarm_workers": ["m2"]})
    assert done.returncode == 2, done.output
    assert done.text.index("m2: Docker must restart") < done.text.rindex("m2: this host is demoted, but has not become a worker")


@pytest.mark.parametrize("role", REPORTING_ROLES)
def test_each_role_that_defers_faults_reports_them(role):
    last_task = (CHECKOUT / "roles" / role / "tasks" / "main.yml").read_text().rpartition("- name:")[2]
    # the role firewall also prints its notes with this task
    assert "faults: true" in last_task or 'faults: "{{ __has_faults is defined }}"' in last_task


@pytest.mark.parametrize("name", [name for name, each in PLAYBOOKS.items() if each.changes and name != "exec"])
def test_each_playbook_that_changes_something_reports_faults(name):
    tasks = "roles/site/tasks/main.yml" if name == "site" else f"playbooks/{name}.yml"
    assert re.search(r"_show:\n +(outcome|result|faults):", (CHECKOUT / tasks).read_text())


def test_the_task_of_a_module_fails_after_its_steps(play):
    done = play(playbook({"tasks": [{SERVICES: {"services": entries("web")}}]}), FAULTY)
    assert (done.returncode, done.changes) == (2, [("m1", "services")]), done.output
    assert FAULT in done.text
