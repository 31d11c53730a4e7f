# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which findings are repaired, and what happens with a repair that does not help."""

from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.commands import Command
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import reconcile
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.work import Outcome
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.host import Host
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.repair.apply import RepairWork, parse_repairs
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.repair.read_tasks import unstable
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.mend import check_repairs, mend_state, plan_repairs
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.mend_tasks import mend_outcome
from fakes.site import report, run_of

FORWARD = {"commands": [["sysctl", "-w", "ip_forward=1"]], "undo": [["sysctl", "-w", "ip_forward=0"]]}
RESTART: dict[str, Any] = {"commands": [], "undo": []}


def finding(identity: str, host: str, repair: dict[str, Any] | None) -> dict[str, Any]:
    return {"id": identity, "host": host, "subject": "it", "fix": "Do it", "repair": repair}


def result(subject: str, ok: bool) -> dict[str, Any]:
    return {"test": "vip", "subject": subject, "from": "node1", "to": "node2", "ok": ok, "skipped": False}


def test_the_plan_has_commands_restarts_and_what_the_user_must_fix() -> None:
    plan = plan_repairs([finding("F28", "node1", FORWARD), finding("F21", "node2", RESTART), finding("F01", "node3", None)])
    assert plan["repairs"] == {"node1": [{"name": "F28 node1: it", **FORWARD}]}
    assert plan["restarts"] == {"node2": "F21: it"}
    assert plan["remaining"][2] == "F01 node3: it: Do it"
    assert plan["summary"] == [
        "F28 node1: it: run 1 command",
        "F21 node2: it: restart Docker, if the other repairs do not help, and a test fails on this node",
        "F01 node3: it: not repaired automatically. Do it",
    ]


def check(before: list[bool], after: list[bool], *remaining: dict[str, Any]) -> dict[str, Any]:
    """Two tests before and after the repair of F28 on node1."""
    findings = [finding("F28", "node1", FORWARD)]
    results = [[result(name, ok) for name, ok in zip(("web", "api"), each, strict=True)] for each in (before, after)]
    return check_repairs(
        {"findings": findings, "results": results[0]},
        {"findings": remaining, "results": results[1], "failures": []},
        plan_repairs(findings)["repairs"],
    )


def test_a_repair_stays_if_its_finding_is_gone() -> None:
    checked = check([False, True], [True, True])
    assert checked == {"undo": {}, "restarts": {}, "summary": ["F28 node1: it: repaired"]}


def test_a_test_that_did_not_run_again_confirms_no_repair() -> None:
    findings = [finding("F28", "node1", FORWARD)]
    before, after = {"results": [result("web", False)]}, {"findings": [], "results": [], "failures": []}
    checked = check_repairs(before, after, plan_repairs(findings)["repairs"])
    assert checked["summary"] == ["F28 node1: it: its finding is gone, but the tests that had failed did not run again"]
    assert checked["undo"] == {}


@pytest.mark.parametrize(
    ("variables", "omitted"),
    [
        ({"mend_probe": {"results": []}}, []),
        ({"mend_probe": {"results": [], "failed": True}}, ["m1"]),
        ({"doctor_diagnosis": {"notes": [{"kind": "not_checked", "host": "swarm", "subject": "checks", "text": "no task"}]}}, ["swarm"]),
    ],
)
def test_the_result_names_what_was_not_checked(variables: dict[str, Any], omitted: list[str]) -> None:
    outcome = mend_outcome(run_of({"m1": {"live_manager_info": report(1, "manager"), "ansible_play_hosts": ["m1"], **variables}}))
    assert [line.partition(":")[0] for line in outcome.omitted] == omitted
    assert (outcome.done == ["No problem remains."]) is not bool(omitted)


def test_another_problem_that_remains_does_not_revert_a_repair() -> None:
    checked = check([False, False], [True, False], finding("F04", "node1", None))
    assert (checked["undo"], checked["restarts"]) == ({}, {})


def test_a_repair_that_does_not_help_is_reverted_before_docker_restarts() -> None:
    checked = check([False, True], [False, True], finding("F28", "node1", FORWARD), finding("F49", "node2", FORWARD))
    assert checked["undo"] == {"node1": [{"name": "revert F28 node1: it", "commands": FORWARD["undo"], "undo": []}]}
    assert checked["restarts"] == {"node2": "F49: it"}, "dockerd would only write the same kernel parameter"


def test_docker_does_not_restart_for_an_interface_of_the_host() -> None:
    assert check([False, True], [False, True], {**finding("F105", "node1", FORWARD), "outside_docker": True})["restarts"] == {}


def test_a_repair_that_breaks_a_test_is_reverted() -> None:
    checked = check([False, True], [True, False])
    assert list(checked["undo"]) == ["node1"]
    assert checked["summary"][0] == "vip api from node1 to node2: this test passed before the repairs, and fails now"


def test_a_failed_command_reverts_its_own_repair_only() -> None:
    """With real programs. The other repairs run, and a command that has changed nothing is not reverted."""
    log: list[str] = []

    class Recording(Host):
        def output(self, command: Command) -> str:
            log.append(str(command))
            return super().output(command)

    repairs = [
        {"name": "one", "commands": [["true"], ["false"]], "undo": [["false"], ["true", "undone"]]},
        {"name": "two", "commands": [["false", "two"]], "undo": [["true", "add the rule again that is gone"]]},
        {"name": "three", "commands": [["true", "three"]], "undo": []},
    ]
    work, outcome = RepairWork(parse_repairs({"repairs": repairs}), Recording()), Outcome()
    reconcile(work, False, outcome)
    assert log == ["true", "false", "false", "true undone", "false two", "true three"]
    failures = ["one: `false` failed (status 1): no output", "two: `false two` failed (status 1): no output"]
    assert work.apply_results() == {"failures": failures}
    assert [step.item for step in outcome.steps] == ["one", "two", "three"]


def test_failed_tests_remain_only_if_no_finding_explains_them() -> None:
    lost = {**result("web", False), "detail": "web does not answer"}
    tested = {"mend_probe": {"results": [lost]}}
    hosts = {"node1": {**tested, "mend_repaired": {"failures": ["no ip"]}}, "node2": tested, "node3": {}}
    assert mend_state([], hosts) == {
        "findings": [],
        "results": [lost, lost],
        "failures": ["no ip"],
        "remaining": ["web does not answer"],
        "reasons": {},
        "restarts": {},
    }
    assert mend_state([finding("F01", "node3", None)], hosts)["remaining"] == ["F01 node3: it: Do it"]


def test_the_plan_names_the_containers_that_it_removes() -> None:
    removal = {"commands": [["docker", "rm", "-f", "c1"]], "undo": []}
    assert plan_repairs([finding("F73", "node1", removal), finding("F28", "node1", FORWARD)])["removed"] == ["c1"]


@pytest.mark.parametrize(
    ("state", "desired", "age", "removed", "waits"),
    [
        ("running", "running", 16, [], False),
        ("running", "running", 14, [], True),
        ("running", "running", 16, ["other"], True),
        ("running", "running", 31, ["other"], False),
        ("running", "running", 900, ["c1"], True),
        ("starting", "running", 900, [], True),
        ("ready", "ready", 1, [], True),
        ("running", "shutdown", 900, [], True),
        ("failed", "shutdown", 1, ["c1"], False),
        ("running", "complete", 1, [], False),
    ],
)
def test_the_wait_ends_when_each_task_is_stable(state: str, desired: str, age: int, removed: list[str], waits: bool) -> None:
    status = {"State": state, "Timestamp": "1970-01-01T00:00:00Z", "ContainerStatus": {"ContainerID": "c1abc"}}
    assert any(unstable([], [{"ID": "t1", "Status": status, "DesiredState": desired}], removed, age)) is waits


def test_the_wait_includes_nodes_that_are_down() -> None:
    nodes = [{"ID": name, "Status": {"State": state}} for name, state in (("n1", "ready"), ("n2", "down"))]
    assert [*unstable(nodes, [], [], 0.0)] == ["node n2 is down"]
