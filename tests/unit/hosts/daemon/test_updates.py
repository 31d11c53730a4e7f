# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Hosts on which an unattended upgrade has replaced the Engine, and those whose kernel stacks AppArmor labels."""

import os
import shutil
import subprocess
from types import SimpleNamespace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.docker_names import PID_FILE
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import CommandFailed
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence import read_engine
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.cluster import read_cluster
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.read_updates import read_updates
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.updates import Updates
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.checks import find_causes
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.notes import find_notes
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.engine_role.restarts import planned_restarts
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.engine_role.tasks import plan_engine_restarts
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.upgrade_role.tasks import plan_batches
from fakes.evidence import recorded
from fakes.scheduling import SchedulingEngine
from fakes.site import report, run_of

from .test_server_images import APPARMOR, Server

PARAMETER = "/proc/sys/kernel/apparmor_restrict_unprivileged_unconfined"
SPLIT = "encrypted networks pass no traffic"
RESTRICTS = {"restricts_unconfined": True}


def judged(way, updates, running="27.5.1", new="", encrypted=True, restart="the packages", **variables):
    """Return the problems and the other lines of a plan in which only the worker w1 has these `updates`."""
    common = {"state": "ready", "availability": "active", "engine_version": running, "labels": {}}
    nodes = [
        {**common, "id": "n1", "hostname": "m1", "address": "10.0.0.1", "role": "manager", "reachability": "reachable", "leader": True},
        {**common, "id": "n2", "hostname": "w1", "address": "10.0.0.2", "role": "worker", "reachability": "", "leader": False},
    ]
    results = {"_next_engine": new, "_engine_version": new, "member": True, **({"_restart_reason": restart} if restart else {})}
    overlays = {"encrypted": ["back"] if encrypted else [], "peers": []}
    manager = {"live_manager_info": {**report(1, "manager", engine_version=running), "nodes": nodes, "overlays": overlays}}
    worker = {
        "live_manager_info": {**report(2, "worker" if running else "", engine_version=running), "_host_updates": updates},
        "maintenance_work": {"work": way, "engine_version": new},
        "engine_config": results,
        "site_host_plan": {"plans": {"engine": {"results": results}}},
    }
    shared = {"maintenance_work": {"work": "", "engine_version": ""}, "engine_config": {"member": True}, **variables}
    run = run_of({"m1": manager, "w1": worker}, "w1", shared, planning=way == "site")
    if way == "site":
        plan = planned_restarts(run)
        return plan["problems"], "\n".join(plan["warnings"])
    plan = plan_engine_restarts(run) if way == "engine" else plan_batches(run, way)
    return plan["problems"], "\n".join(plan["summary"])


def test_site_names_the_installed_engine_and_what_its_start_will_split():
    problems, text = judged("site", {"installed": "29.1.3"}, restart="")
    assert problems == []
    assert f"w1: Docker 29.1.3 is installed, but 27.5.1 still runs. After its next start, {SPLIT} to the nodes with Docker 27.5.1" in text


@pytest.mark.parametrize(("installed", "encrypted"), [("29.1.3", False), ("29.2.1", True)])
@pytest.mark.parametrize("way", ["site", "reboot"])
def test_an_installed_engine_that_splits_nothing_is_only_named(way, installed, encrypted):
    problems, text = judged(way, {"installed": installed}, encrypted=encrypted)
    assert problems == []
    assert f"Docker {installed} is installed, but 27.5.1 still runs" in text
    assert SPLIT not in text


def test_a_new_package_of_the_running_version_is_not_named():
    assert judged("site", {"installed": "26.1.5"}, running="26.1.5+dfsg1") == ([], "")


@pytest.mark.parametrize("way", ["site", "engine", "upgrade", "reboot"])
def test_no_run_starts_an_installed_engine_that_splits_encrypted_networks(way):
    (problem,), _text = judged(way, {"installed": "29.1.3"})
    assert f"{SPLIT} between Docker 27.5.1 and 29.1.3" in problem
    problems, text = judged(way, {"installed": "29.1.3"}, engine_allow_incompatible=True)
    assert problems == []
    assert SPLIT in text


def test_a_repair_only_warns_of_the_split():
    problems, text = judged("engine", {"installed": "29.1.3"}, restart="", engine_repairs={"w1": "its lost rules"})
    assert problems == []
    assert SPLIT in text


@pytest.mark.parametrize("way", ["site", "upgrade", "reboot"])
@pytest.mark.parametrize(
    ("updates", "running", "new", "warns"),
    [
        (RESTRICTS, "29.1.3", "", True),
        (RESTRICTS, "29.7.2", "29.10.0", True),
        (RESTRICTS, "29.7.2", "29.10.1", False),
        (RESTRICTS, "29.7.2", "29.10", False),
        (RESTRICTS, "29.10.1", "", False),
        ({}, "29.1.3", "", False),
    ],
)
def test_only_a_host_with_the_signs_gets_the_warning_about_apparmor(way, updates, running, new, warns):
    problems, text = judged(way, updates, running, new, encrypted=False)
    assert problems == []
    assert ("w1: kernel.apparmor_restrict_unprivileged_unconfined is 1" in text) == warns
    assert ("29.10.1 or newer" in text and "_unconfined: 0` in host_sysctls" in text) == warns


@pytest.mark.parametrize(("first", "warns"), [("29.1.3", True), ("29.7", True), ("latest", False)])
def test_a_new_host_is_judged_by_its_first_engine(first, warns):
    assert ("PostgreSQL" in judged("site", RESTRICTS, "", first, encrypted=False, restart="")[1]) == warns


@pytest.mark.parametrize(
    ("files", "restricts"), [({**APPARMOR, PARAMETER: "1\n"}, True), ({**APPARMOR, PARAMETER: "0\n"}, False), ({PARAMETER: "1\n"}, False)]
)
def test_the_parameter_counts_only_with_apparmor(files, restricts):
    assert read_updates(Server(files)) == Updates(restricts_unconfined=restricts)


def test_a_user_other_than_root_finds_no_signs():
    def refuse(path):
        raise CommandFailed(f"Cannot read {path}")

    assert read_updates(SimpleNamespace(read=refuse)) == Updates()


def test_dockerd_is_asked_only_after_its_file_was_replaced(tmp_path):
    program = shutil.copy(shutil.which("cat"), tmp_path)
    with subprocess.Popen([program], stdin=subprocess.PIPE) as process:
        host = Server({PID_FILE: str(process.pid)})
        host.output = lambda _command: "Docker version 29.1.3, build 29.1.3-0ubuntu3~22.04.2\n"
        assert read_updates(host).installed == ""
        os.unlink(program)
        assert read_updates(host).installed == "29.1.3"


def test_doctor_reads_the_labels_of_all_processes_of_a_container(tmp_path, monkeypatch):
    labels = {"aa": "docker-default//&unconfined (enforce)", "bb": "docker-default (enforce)", "cc": "unconfined"}
    for pid, (name, label) in enumerate(labels.items()):
        (tmp_path / f"docker-{name}0123.scope").mkdir()
        (tmp_path / f"docker-{name}0123.scope/cgroup.procs").write_text(f"99\n{pid}\n")
        (tmp_path / str(pid)).write_text(f"{label}\n")
    monkeypatch.setattr(read_engine, "CGROUPS", (f"{tmp_path}/docker-{{}}.scope",))
    monkeypatch.setattr(read_engine, "APPARMOR_LABEL", f"{tmp_path}/{{}}")
    assert read_engine.read_stacked([{"id": name} for name in (*labels, "dd")]) == ["aa"]


def test_doctor_names_the_stacked_label_only_with_an_engine_that_lacks_its_rules():
    hosts = recorded()
    task = next(container for container in hosts["node2"]["containers"] if container["service"])
    hosts["node2"]["stacked_labels"] = [task["id"]]
    hosts["node2"]["engine"]["version"] = "29.1.3"
    (finding,) = (case.finding for case in find_causes(read_cluster(hosts)))
    assert (finding.id, finding.host) == ("F141", "node2")
    assert finding.seen == f"the processes of {task['service']} have the label docker-default//&unconfined"
    assert "29.10.1" in finding.fix and "_unconfined: 0" in finding.fix
    hosts["node2"]["engine"]["version"] = "29.10.1"
    assert find_causes(read_cluster(hosts)) == ()


def test_doctor_names_the_installed_engine_and_what_its_start_will_split():
    hosts = recorded()
    hosts["node2"]["updates"] = {"installed": "29.1.3"}
    (note,) = (note for note in find_notes(read_cluster(hosts)) if "is installed" in note.text)
    assert note.host == "node2"
    assert SPLIT in note.text


def test_the_report_has_the_updates_of_the_host_beside_those_of_the_services(run_module):
    report = run_module("cluster_info", SchedulingEngine.with_three_nodes(), {"gather": ["_ports", "interfaces"]})
    assert (report["_updates"], "installed" in report["_host_updates"]) == ([], True)
