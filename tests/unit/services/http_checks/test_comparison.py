# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Where the requests go, and which answers fail a run."""

from dataclasses import replace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.cluster import Cluster
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks.answers import (
    BLOCKED,
    DOWN,
    FAILED,
    PASSED,
    STOPPED,
    UNSENT,
    Answer,
    Baseline,
    port_subject,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks.check_results import (
    CheckRequest,
    CheckResults,
    fingerprint,
    list_services,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks.model import collect_checks
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks.targets import (
    Swarm,
    TargetNode,
    check_targets,
    port_targets,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._services.releases.release import Release
from ansible_collections.meshwork.swarm.plugins.plugin_utils._report.metrics import doctor_metrics
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.checks_role.answers import (
    warnings_after,
    without_answer,
)
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.checks_role.failed_checks import rollback_groups
from ansible_collections.meshwork.swarm.plugins.plugin_utils._verify.report import report
from ansible_collections.meshwork.swarm.plugins.plugin_utils._verify.tasks import check_results

NODES = {name: TargetNode(name, name, f"address-{name}", ready=name != "lost") for name in ("m", "w", "lost")}


def service(mode="ingress", replicas=1, **container):
    spec = {"Name": "web", "Mode": {"Replicated": {"Replicas": replicas}}, "TaskTemplate": {"ContainerSpec": container}}
    ports = [{"Protocol": protocol, "TargetPort": 80, "PublishedPort": 8080, "PublishMode": mode} for protocol in ("tcp", "udp")]
    return {"ID": "s", "Spec": spec, "Endpoint": {"Ports": ports}}


def task(node, state="running"):
    attachment = {"Network": {"ID": "back", "DriverState": {"Name": "overlay"}}, "Addresses": ["10.0.1.5/24"]}
    return {"NodeID": node, "Status": {"State": state}, "NetworksAttachments": [attachment]}


@pytest.mark.parametrize(
    ("document", "tasks", "planned", "expected"),
    [
        (service(), [task("w")], False, ["address-m", "address-w", DOWN]),
        (service("host"), [task("w"), task("lost")], False, ["address-w"]),
        (service("host"), [task("w"), task("m", "ready")], False, ["address-w", FAILED]),
        (service(replicas=0), [], False, [STOPPED]),
        (service(), [task("", "pending")], False, [FAILED]),
        (service(), [task("", "pending")], True, [STOPPED]),
        (service(), [task("w", "ready")], True, [FAILED]),
    ],
)
def test_a_port_is_asked_on_each_node_that_should_serve_it(document, tasks, planned, expected):
    swarm = Swarm("m", NODES, [document], {"s": tasks}, pending_is_planned=planned)
    assert [target.address or target.answer.state for target in port_targets(swarm)] == expected


@pytest.mark.parametrize(
    ("port", "local_networks", "expected"),
    [
        (8080, [], ("m", "address-w", 8080, "")),
        (80, [], ("m", "address-w", 8080, "")),
        (9000, ["back"], ("m", "10.0.1.5", 9000, "back")),
        (9000, [], ("w", "10.0.1.5", 9000, "back")),
    ],
)
def test_an_unpublished_port_is_asked_by_a_node_on_its_network(port, local_networks, expected):
    swarm = Swarm("m", NODES, [service("host")], {"s": [task("w")]}, local_networks)
    (target,) = check_targets(swarm, collect_checks([{"service": "web", "port": port}], {}).by_name)
    assert (target.answer.sender, target.address, target.port, target.network) == expected


def answer(state, node="w", **values):
    return Answer(**{"name": "check web:80/", "service": "web", "node": node, "node_id": node, "sender": "m", "state": state, **values})


CASES = {
    "broken": ([answer(PASSED)], answer(FAILED), True),
    "dropped": ([answer(PASSED)], answer(BLOCKED), True),
    "node lost": ([answer(PASSED)], answer(DOWN), True),
    "scaled to 0": ([answer(PASSED)], answer(STOPPED, ""), False),
    "all tasks lost": ([answer(PASSED)], answer(FAILED, ""), True),
    "broken before on this node": ([answer(PASSED, "m"), answer(FAILED)], answer(FAILED), False),
    "one of two tasks broken before": ([answer(FAILED), answer(PASSED)], answer(FAILED), False),
    "not tested before": ([answer(UNSENT)], answer(FAILED), False),
    "new node": ([answer(PASSED, "m")], answer(FAILED), True),
    "new node beside a broken one": ([answer(PASSED, "m"), answer(FAILED, "x")], answer(FAILED), True),
    "all tasks lost beside a lost node": ([answer(PASSED), answer(DOWN, "lost")], answer(FAILED, ""), True),
    "new node, and broken on all others": ([answer(FAILED, "m")], answer(FAILED), False),
    "new node behind a firewall": ([answer(PASSED, "m")], answer(BLOCKED), False),
    "former manager behind a firewall": ([answer(PASSED, sender="w")], answer(BLOCKED), False),
    "joined again": ([answer(PASSED)], answer(BLOCKED, node_id="new"), True),
    "new label": ([], answer(FAILED), True),
    "new service": ([answer(STOPPED, "")], answer(FAILED), True),
    "new service beside a lost node": ([], answer(DOWN), False),
    "new port": ([], answer(FAILED, is_check=False), False),
}


@pytest.mark.parametrize(("before", "after", "worse"), CASES.values(), ids=CASES)
def test_only_what_is_worse_fails_the_run(before, after, worse):
    assert Baseline(before).is_worse(after) == worse


def test_the_check_of_a_stopped_service_prints_no_warning():
    (target,) = check_targets(Swarm("m", NODES, [service(replicas=0)], {}), collect_checks([{"service": "web", "port": 80}], {}).by_name)
    assert warnings_after(CheckResults(), [target.answer]) == []


@pytest.mark.parametrize(
    ("now", "deployed", "foreign"),
    [
        (service(Image="2"), ["db"], True),
        (service(Image="2"), ["web"], False),
        (service(Image="2"), None, False),
        (service(Image="1"), ["db"], False),
        (service(Image="1", Secrets=[{"SecretName": "db_password.2"}]), ["db"], False),
    ],
)
def test_a_deploy_leaves_out_what_another_run_has_changed(now, deployed, foreign):
    note = CheckResults(fingerprints={"web": fingerprint(service(Image="1"))})
    assert CheckRequest(before=note, deployed=deployed).of_other_runs(list_services([now])) == ({"web"} if foreign else set())


def test_verify_and_the_metrics_have_the_checks():
    answers = [answer(PASSED, "m"), answer(PASSED), answer(FAILED, detail="status 503"), answer(UNSENT, "x")]
    facts = {"nodes": [], "networks": [], "services": [], "tasks": []}
    shown = report([{"node": {"hostname": "m"}, "results": check_results(answers, "m")}], [], facts)
    assert shown["tests"][0]["passed"] == "2 of 3"
    assert shown["failed"] == ["checks: check web:80/ fails on w (status 503)"]
    lines = doctor_metrics(Cluster(()), [], [], 0, answers).splitlines()
    assert [line for line in lines if line.startswith("meshwork_swarm_check_passed")] == [
        'meshwork_swarm_check_passed{check="check web:80/",service="web",node="m"} 1',
        'meshwork_swarm_check_passed{check="check web:80/",service="web",node="w"} 0',
    ]


@pytest.mark.parametrize(
    ("policy", "release", "expected"),
    [
        ("rollback", Release(updated=["db", "app"]), {"shop": ["app"]}),
        ("rollback_all", Release(updated=["db", "app"]), {"shop": ["db", "app"]}),
        ("rollback", Release(updated=["db"]), {}),
        ("rollback", Release(created=["app"]), {}),
        ("fail", Release(updated=["app"]), {}),
    ],
)
def test_a_check_that_fails_at_the_end_rolls_back_its_changed_service(policy, release, expected):
    entries = {"shop": [{"name": name, "on_failure": policy} for name in ("db", "app")]}
    assert rollback_groups(entries, release, ["app"]) == expected


def test_the_check_of_a_port_that_the_run_has_moved_is_a_warning():
    moved = {**service(), "PreviousSpec": {"EndpointSpec": {"Ports": [{"PublishedPort": 8081, "TargetPort": 80}]}}}
    checks = collect_checks([{"service": "web", "port": 8081}], {}).by_name
    (target,) = check_targets(Swarm("m", NODES, [moved], {"s": [task("w")]}), checks)
    note = CheckResults([answer(PASSED, name="check web:8081/")])
    assert warnings_after(note, [target.answer]) == ["check web:8081/ is not tested (the service no longer publishes this port)."]


@pytest.mark.parametrize(("before", "planned", "worse"), [(PASSED, False, True), (PASSED, True, False), (STOPPED, False, False)])
def test_a_global_service_that_has_lost_all_tasks_is_worse(before, planned, worse):
    proxy = service("host")
    proxy["Spec"]["Mode"] = {"Global": {}}
    note = Baseline([answer(before)])
    swarm = Swarm("m", NODES, [proxy], {}, pending_is_planned=planned, answered=note.answered)
    (target,) = check_targets(swarm, collect_checks([{"service": "web", "port": 80}], {}).by_name)
    assert note.is_worse(target.answer) == worse


def port_answer(name, published, target, state, node="m"):
    return replace(port_subject(name, {"PublishedPort": published, "TargetPort": target}), state=state, node=node, node_id=node)


@pytest.mark.parametrize(
    ("now", "before", "is_worse"),
    [
        (("api", 8080, 90, FAILED), PASSED, True),
        (("api", 8080, 90, FAILED, ""), PASSED, True),
        (("web", 8081, 80, FAILED), PASSED, True),
        (("web", 8081, 80, BLOCKED), PASSED, False),
        (("api", 8080, 90, FAILED), FAILED, False),
        (("api", 8080, 80, FAILED, "w"), PASSED, False),
        (("api", 8081, 80, FAILED), PASSED, False),
        (("web", 8081, 81, FAILED), PASSED, False),
    ],
)
def test_a_port_is_compared_also_with_another_service_or_number(now, before, is_worse):
    assert Baseline([port_answer("web", 8080, 80, before)]).is_worse(port_answer(*now)) == is_worse


@pytest.mark.parametrize(("states", "blamed"), [((FAILED, FAILED), {"web"}), ((FAILED, PASSED), set()), ((DOWN, BLOCKED), set())])
def test_only_a_port_that_passes_nowhere_blames_the_release(states, blamed):
    answers = [port_answer("web", 8080, 80, state, node) for state, node in zip(states, "mw", strict=True)]
    assert without_answer([answer for answer in answers if answer.state != PASSED], answers) == blamed
