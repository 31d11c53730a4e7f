# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each playbook that changes the swarm fails if a port dies during its run, or the manual says why it compares nothing."""

import re
from pathlib import Path

import pytest

from . import conftest
from .conftest import CHECKOUT, Node, Play, listed

DIES = {"m1": Node("manager", answers=("passed", "failed")), "w1": Node()}
WORSE = "worse than before this run, also after 120 s: port 80/tcp of service web fails on m1"
WEB = {"swarm_services": [{"name": "web", "image": "nginx:1.27"}]}
ONLY_READ = {"adopt", "backup_volume", "doctor", "list_snapshots", "preflight", "report", "status", "trace", "validate", "verify"}
BACKUP = {"name": "db", "service": "db", "volumes": ["db"], "repository": "/backups", "password": "x"}
NODES = {"source": {"host": "m1"}, "target": {"host": "w1", "id": "id-w1"}, "moves": True, "lost_host": ""}
SWITCH = {**NODES, "service": "db", "stops": True, "is_shared": False, "cause": {"was_running": True}}
PLAN = {"switch": SWITCH, "creates_volumes": False, "needs_task": False, "loads_into_service": False}
WORK = {
    "_data_manager": {"location": NODES, "whereabouts": "Service db stays on m1."},
    "_data_node": {
        **{name: [] for name in ("lines", "archives", "result")},
        "plan": PLAN,
        "hosts": ["m1"],
        "prepared": {},
        "switch": SWITCH,
        "is_restored": True,
        "whereabouts": "",
    },
    "_upgrade": {"work": "reboot", "action": "", "engine_version": "", "restart_containerd": False},
    "backup": {"manifest": {"cluster_id": "swarm1", "created": "2026-01-01T00:00:00Z", "hostname": "m1", "autolock": False}},
    "slurp": {"encoding": "base64", "content": "", "source": "archive"},
    "stat": {"stat": {"exists": False}},
}
"""The results with which the work of an operation succeeds."""


@pytest.fixture(autouse=True)
def successful_work(monkeypatch: pytest.MonkeyPatch) -> None:
    answers = conftest.answers
    monkeypatch.setattr(conftest, "answers", lambda *arguments: {**answers(*arguments), **WORK})


@pytest.mark.parametrize(
    ("command", "variables"),
    [
        ("site --tags services", WEB),
        pytest.param("service", {"service": "web", **WEB}, marks=pytest.mark.daily),
        ("stack", {"stack": "shop", "swarm_stacks": [{"name": "shop", "state": "absent"}]}),
        ("scale", {"scale_services": {"web": 2}}),
        ("rebalance", {}),
        ("move_volume", {"move_volume_service": "db", "move_volume_node": "w1"}),
        pytest.param("restore_volume", {"restore_volume_backup": "db", "swarm_backups": [BACKUP]}, marks=pytest.mark.daily),
        ("undo_restore", {"restore_volume_backup": "db", "swarm_backups": [BACKUP]}),
        ("remove_node", {"removal_node": "w1"}),
    ],
)
def test_a_port_that_dies_fails_the_run(play: Play, command: str, variables: dict) -> None:
    playbook, *arguments = command.split()
    done = play(playbook, DIES, *arguments, **variables)
    assert done.returncode != 0 and WORSE in done.text, done.output


def test_a_move_continues_after_a_failed_step_and_then_fails(play: Play, monkeypatch: pytest.MonkeyPatch) -> None:
    answers = conftest.answers

    def with_a_broken_disk(host: str, *arguments: object) -> dict:
        node = {"failed": True, "msg": "The disk is broken."} if host == "w2" else {**WORK["_data_node"], "hosts": ["w2", "m1"]}
        return {**answers(host, *arguments), "_data_node": node}

    monkeypatch.setattr(conftest, "answers", with_a_broken_disk)
    nodes = {"m1": Node("manager"), "w1": Node(), "w2": Node()}
    done = play("move_volume", nodes, "--limit", "m1,w1", move_volume_service="db", move_volume_node="w1")
    assert done.returncode != 0, done.output
    assert "The disk is broken." in done.text.rpartition("Choose the next step")[2], done.output
    assert [call.host for call in done.calls if call.options.get("step") == "clean"] == ["w2", "m1"]


def test_a_restore_succeeds_without_an_answer_of_the_lost_node(play: Play, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(WORK, "_data_manager", {"location": {**NODES, "lost_host": "w2"}})
    nodes = {"m1": Node("manager"), "w1": Node(), "w2": Node(up=False)}
    done = play("restore_volume", nodes, "--limit", "m1,w1", restore_volume_backup="db", swarm_backups=[BACKUP])
    assert done.returncode == 0, done.output
    assert "w2 does not answer" in done.text, done.output
    assert "finish" in [call.options.get("step") for call in done.calls]


@pytest.mark.parametrize("playbook", ["reboot", "upgrade"])
def test_no_further_node_goes_after_a_port_has_died(play: Play, playbook: str) -> None:
    done = play(playbook, {**DIES, "w2": Node()}, "--limit", "w1,w2")
    assert done.returncode != 0 and WORSE in done.text, done.output
    assert {node["id"] for call in done.calls if call.module == "nodes" for node in call.options["nodes"]} == {"id-w1"}


def test_a_port_that_dies_fails_readdress(play: Play) -> None:
    nodes = [listed(name, node, DIES) for name, node in DIES.items()]
    old = {**nodes[1], "id": "old", "state": "down", "labels": {"io.meshwork.swarm.readdress": "w1 worker active - -"}}
    done = play("readdress", DIES, listing={"nodes": [*nodes, old]}, readdress_firewall=False)
    assert done.returncode != 0 and WORSE in done.text, done.output


def test_a_port_that_dies_fails_a_backup(play: Play, tmp_path: Path) -> None:
    done = play("backup", {"m1": DIES["m1"]}, backup_folder=str(tmp_path), backup_allow_interruption=True, backup_encrypt=False)
    assert done.returncode != 0 and WORSE in done.text, done.output


def test_a_failed_release_still_checks_the_services_that_stay(play: Play, monkeypatch: pytest.MonkeyPatch) -> None:
    release = {"updated": ["web", "api"], "failed": ["web"], "returned": ["web"]}
    monkeypatch.setitem(WORK, "services", {"failed": True, "msg": "The update failed.", "_release": release})
    done = play("site", DIES, "--tags", "services", **WEB)
    _note, comparison, *_proof = (call.options["request"] for call in done.calls if call.module == "_answers")
    assert done.returncode != 0 and comparison["only_services"] == ["api"], done.output


@pytest.mark.parametrize(("updated", "returned"), [("web", ["web"]), ("api", [])])
def test_a_dead_port_rolls_back_only_its_own_release(play: Play, monkeypatch: pytest.MonkeyPatch, updated: str, returned: list) -> None:
    monkeypatch.setitem(WORK, "services", {"_release": {"updated": [updated]}})
    services = [{"name": name, "image": "nginx:1.27", "on_failure": "rollback"} for name in ("web", "api")]
    done = play("site", DIES, "--tags", "services", swarm_services=services)
    assert done.returncode != 0 and done.of("services")["m1"].get("_roll_back", []) == returned, done.output
    assert done.of("_answers")["m1"]["request"]["blamed"] == ([] if returned else ["api"])


@pytest.mark.parametrize("state", [pytest.param("failed", marks=pytest.mark.daily), "passed"])
def test_a_deploy_without_a_change_sends_its_checks(play: Play, monkeypatch: pytest.MonkeyPatch, state: str) -> None:
    answers = [{"name": "check web:80/", "service": "web", "node": "m1", "state": state, "detail": "status 500"}]
    monkeypatch.setitem(
        WORK, "_answers", {"failed": False, "check_results": {"answers": answers, "remote_checks": [], "fingerprints": {"web": "1"}}}
    )
    done = play("service", DIES, service="web", plans={"*": {"*": {}}}, swarm_checks=[{"service": "web", "port": 80}], **WEB)
    assert (done.returncode == 0, "status 500" not in done.text) == (state == "passed",) * 2, done.output
    assert not done.of("services") and "Applied" not in done.text, done.output


def test_without_a_manager_before_the_run_only_its_new_services_count(play: Play, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(WORK, "services", {"_release": {"created": ["web"], "updated": ["api"]}})
    # the note is as empty as without a manager
    monkeypatch.setitem(
        WORK, "_answers", {"failed": False, "check_results": {"answers": [], "remote_checks": [], "fingerprints": {}, "warnings": []}}
    )
    done = play("service", DIES, service="web", **WEB)
    assert done.of("_answers")["m1"]["request"]["only_services"] == ["web"], done.output


def test_a_port_that_was_dead_before_is_a_warning(play: Play) -> None:
    done = play("service", {"m1": Node("manager", answers=("failed", "failed"))}, service="web", **WEB)
    assert done.returncode == 0 and "Already before this run, port 80/tcp of service web fails on m1" in done.text, done.output


@pytest.mark.parametrize("options", [{"plans": {"*": {"*": {}}}}, {"swarm_compare": False}], ids=["no steps", "turned off"])
def test_no_request_is_sent(play: Play, options: dict) -> None:
    done = play("service", DIES, service="web", **WEB, **options)
    assert done.returncode == 0 and not done.of("_answers"), done.output


def test_the_manual_says_what_each_playbook_compares() -> None:
    table = (CHECKOUT / "docs" / "deploy" / "checks.md").read_text().partition("| Playbook |")[2].partition("\n\n")[0]
    playbooks = {path.stem for path in CHECKOUT.glob("playbooks/*.yml")}
    assert playbooks - ONLY_READ - set(re.findall(r"`(\w+)`", table)) == set()
