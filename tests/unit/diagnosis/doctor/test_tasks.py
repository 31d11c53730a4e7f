# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Why tasks do not run. The evidence is from the lab, with many faulty services at the same time."""

from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.read_tasks import ending
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.findings.model import Finding, same_problem
from fakes.evidence import Hosts, recorded

from .findings import diagnose

CAUSES = {
    "hungry": ("F110", "node2", "the kernel kills it for lack of memory (OOMKilled). Its memory limit is 16 MiB"),
    "flap": ("F110", "node3", "its health check fails with exit code 1"),
    "sick": ("F110", "node1", "its health check fails with exit code 1"),
    "done": ("F110", "node1", "the program ends with exit code 0"),
    "once": ("F110", "node1", "the program ends with exit code 3"),
    "gaveup": ("F110", "node1", "the program ends with exit code 1"),
    "badjob": ("F110", "node2", "the program ends with exit code 1"),
    "nouser": ("F110", "node3", "the image has no user nosuch"),
    "wrongport": ("F110", "node1", "the program listens on 8080/tcp, not on 9999/tcp"),
    "loopback": ("F110", "node2", "the program listens on 8080/tcp of 127.0.0.1 only"),
    "full": ("F104", "node2", "the file system /srv/small has no free space"),
    "fullvol": ("F104", "node2", "volume tiny has no free space"),
    "file system /srv/small": ("F104", "node2", "the file system /srv/small has no free space"),
    "bound": ("F120", "node3", "the source /srv/data of its bind mount does not exist"),
    "nodevice": ("F120", "node3", "the device /srv/gone of volume gone does not exist"),
    "stuck": ("F121", "swarm", "the image has no program /no-such-program"),
    "zoned": ("F112", "swarm", "no node meets the constraint node.labels.zone==a. node3 ran its tasks until"),
    "everyzone": ("F112", "swarm", "no node meets the constraint node.labels.zone==a"),
    "big": ("F112", "swarm", "enough free CPU or memory"),
}
"""The services job, rolled, writer, web, api and agent have no finding."""


@pytest.fixture
def hosts() -> Hosts:
    return recorded("tasks")


def findings(hosts: Hosts) -> dict[str, Finding]:
    return {finding.subject.removeprefix("service "): finding for finding in diagnose(hosts)}


def tasks(hosts: Hosts, service: str) -> list[dict[str, Any]]:
    return [task for task in hosts["node1"]["swarm"]["tasks"] if task["service"] == service]


def test_each_service_has_its_own_cause(hosts: Hosts) -> None:
    found = findings(hosts)
    assert {name: (each.id, each.host) for name, each in found.items()} == {name: each[:2] for name, each in CAUSES.items()}
    assert [name for name, each in CAUSES.items() if each[2] not in found[name].cause] == []


def test_the_counts_are_those_of_the_whole_service(hosts: Hosts) -> None:
    found = findings(hosts)
    assert found["bound"].seen.startswith("2 of 3 tasks run. On node3, tasks are rejected")
    assert found["stuck"].seen.startswith("its update is paused. 2 of 2 tasks run, 2 with the earlier definition")


def test_a_fault_of_the_host_does_not_hide_a_proven_cause(hosts: Hosts) -> None:
    hosts["node2"]["kernel"]["shaped"]["eth0"] = "netem"
    assert "OOMKilled" in findings(hosts)["hungry"].cause


def test_a_kill_without_the_state_of_its_container_is_not_blamed_on_memory(hosts: Hosts) -> None:
    hosts["node2"]["ended"] = {}
    for task in tasks(hosts, "hungry"):
        task["age"] = 1.0
    assert findings(hosts)["hungry"].cause.endswith("(SIGKILL). The state of its container was not read")


@pytest.mark.parametrize(("seconds", "reported"), [(40.0, True), (200.0, False)])
def test_a_task_must_run_much_longer_than_those_that_became_unhealthy(hosts: Hosts, seconds: float, reported: bool) -> None:
    next(task for task in tasks(hosts, "flap") if task["wanted"] != "shutdown").update(state="running", wanted="running", age=seconds)
    found = findings(hosts).get("flap")
    assert bool(found and "health check" in found.cause) is reported


@pytest.mark.parametrize(("seconds", "reported"), [(20.0, True), (60.0, False)])
def test_one_unhealthy_task_counts_until_the_next_one_runs_longer(hosts: Hosts, seconds: float, reported: bool) -> None:
    hosts["node1"]["swarm"]["tasks"].remove(max(tasks(hosts, "flap"), key=lambda task: float(task["age"])))
    next(task for task in tasks(hosts, "flap") if task["wanted"] == "running")["age"] = seconds
    assert ("flap" in findings(hosts)) is reported


def test_failures_before_a_change_or_a_restart_of_docker_do_not_count(hosts: Hosts) -> None:
    for task in tasks(hosts, "hungry"):
        task["outdated"] = task["state"] == "failed"
    hosts["node1"]["units"]["docker"]["uptime"] = 0.0
    assert {"hungry", "done"}.isdisjoint(findings(hosts))


@pytest.mark.parametrize(("uptime", "reported"), [(23.6, False), (600.0, True)])
def test_tasks_that_two_restarts_of_docker_have_ended_do_not_end_again_and_again(uptime: float, reported: bool) -> None:
    hosts = recorded()
    running = next(task for task in tasks(hosts, "agent") if task["state"] == "running")
    running["age"] = 7.3
    failed = {**running, "state": "failed", "wanted": "shutdown", "error": "No such container: agent", "addresses": {}}
    hosts["node1"]["swarm"]["tasks"] += [{**failed, "id": str(age), "age": age} for age in (22.3, 44.3)]
    for host in hosts.values():
        host["units"]["docker"]["uptime"] = uptime
    assert ("agent" in findings(hosts)) is reported


def test_a_program_can_run_at_intervals(hosts: Hosts) -> None:
    next(each for each in hosts["node1"]["swarm"]["services"] if each["name"] == "done")["restart_delay"] = 3600.0
    assert "done" not in findings(hosts)


@pytest.mark.parametrize(
    ("error", "cause"),
    [
        ("mkdir /run/containerd/x: no space left on device", "the file system /run has no free inodes"),
        ("open /tmp/runc-process1: no space left on device", "there was no space for /tmp/runc-process1"),
        (
            "failed to mount local volume: mount :/a:/d/volumes/v/_data, data: addr=10.0.0.9: connection refused",
            "the node cannot mount :/a",
        ),
        ("a new error", "not known"),
    ],
)
def test_other_errors(hosts: Hosts, error: str, cause: str) -> None:
    hosts["node3"]["full"] = {"/run": "inodes"}
    for task in tasks(hosts, "nouser"):
        task["error"] = task["error"] and error
    assert findings(hosts)["nouser"].cause.startswith(cause)


def test_constraints_are_no_cause_if_a_node_meets_them(hosts: Hosts) -> None:
    tasks(hosts, "big")[0]["error"] = "no suitable node (scheduling constraints not satisfied on 2 nodes; insufficient resources on 1 node)"
    assert "CPU or memory" in findings(hosts)["big"].cause


def test_a_task_that_moves_is_the_same_problem(hosts: Hosts) -> None:
    shown = findings(hosts)["hungry"].shown()
    assert same_problem(shown) == same_problem({**shown, "host": "node3"})


@pytest.mark.parametrize(("streak", "failed"), [(1, 0), (3, 7)])
def test_each_stopped_container_is_unhealthy_but_only_failed_checks_count(streak: int, failed: int) -> None:
    health = {"Status": "unhealthy", "FailingStreak": streak, "Log": [{"ExitCode": 7, "Output": "password"}]}
    found = ending({"State": {"Health": health}}, 0.0)
    assert (found["failed_check"], "password" in str(found)) == (failed, False)


@pytest.mark.parametrize(
    ("error", "cause"),
    [
        (
            'unable to retrieve OCI runtime error (open /run/x/log.json): exec: "runc": executable file not found in $PATH',
            "Docker finds no",
        ),
        ('runc create failed: unable to start container process: exec: "runc": executable file not found in $PATH', "the image has no"),
    ],
)
def test_a_program_is_missing_on_the_host_or_in_the_image(hosts: Hosts, error: str, cause: str) -> None:
    for task in tasks(hosts, "nouser"):
        task["error"] = task["error"] and error
    assert findings(hosts)["nouser"].cause.startswith(f"{cause} program runc")


@pytest.mark.parametrize(
    ("state", "wanted", "cause"),
    [
        ("complete", "shutdown", "the program has ended with exit code 0, and the restart condition on-failure starts no new task"),
        ("orphaned", "shutdown", "not known"),
        ("ready", "ready", "not known"),
        (None, None, "not known. The managers have not created the other tasks"),
    ],
)
def test_a_service_below_its_replicas_is_a_finding_whatever_the_reason(state: str | None, wanted: str | None, cause: str) -> None:
    hosts = recorded()
    swarm = hosts["node1"]["swarm"]
    swarm["services"].append(
        {**swarm["services"][0], "name": "queue", "mode": "replicated", "replicas": 1, "ports": [], "restart": "on-failure"}
    )
    task = {
        **swarm["tasks"][0],
        "id": "q",
        "service": "queue",
        "state": state,
        "wanted": wanted,
        "age": 100.0,
        "error": "",
        "addresses": {},
    }
    swarm["tasks"] += [task] if state else []
    found = findings(hosts)["queue"]
    assert (found.seen[:16], found.cause[: len(cause)]) == ("0 of 1 tasks run", cause)
