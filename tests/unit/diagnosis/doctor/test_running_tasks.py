# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Faults in which the task runs. The evidence is of two busy nodes with Engine 29.7.2."""

from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.cluster import read_cluster
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks.answers import BLOCKED, FAILED, PASSED, Answer
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks.model import collect_checks
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.checks import find_causes
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.findings.model import Finding
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.investigation import investigate
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.notes import find_notes
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.report import summary
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.service_checks.checks_applications import checks_to_repeat
from fakes.evidence import Hosts, recorded

from .findings import diagnose


@pytest.fixture
def hosts() -> Hosts:
    return recorded("running-tasks")


def task(hosts: Hosts, service: str) -> Any:
    return next(task for evidence in hosts.values() for task in evidence["activities"] if task["service"] == service)


def definition(hosts: Hosts, name: str) -> Any:
    return next(service for service in hosts["node11"]["swarm"]["services"] if service["name"] == name)


def findings(hosts: Hosts, service: str, *answers: Answer) -> list[Finding]:
    cases = find_causes(read_cluster(hosts), answers)
    return [case.finding for case in cases if case.finding.subject.endswith(f" {service}")]


def notes(hosts: Hosts, *answers: Answer) -> str:
    cluster = read_cluster(hosts)
    return "\n".join(note.text for note in find_notes(cluster, find_causes(cluster, answers), answers))


def answer(service: str, state: str = FAILED) -> Answer:
    return Answer(f"check {service}:8080/", service, "node11", state, "status 502")


CAUSES = {
    "running-tasks": [
        ("F140", "service forks", "pids limit of 4"),
        ("F140", "service slow", "CPU limit of 0.05"),
        ("F141", "service frozen", "/data (ext4 at /srv/frozen on the host)"),
        ("F142", "file system /srv/data", "recorded an error, and is read-only"),
        ("F143", "service shop", "no digest"),
        ("F144", "service members", "DNS lists only healthy tasks"),
        ("F144", "service proxy", "api is only on network back, and proxy is only on network front"),
        ("F145", "service byaddress", "this is api on network back"),
        ("F145", "service wrongport", "server listens on 8080/tcp, not on 8086/tcp"),
        ("F148", "port 5514/udp of syslog", "conntrack"),
    ],
    "mounts-and-subnets": [
        ("F140", "service files", "32 open files"),
        ("F142", "file system /srv/a", "has become read-only"),
        ("F142", "service mounts", "/cache has no free space"),
        ("F142", "service mounts", "/gone was deleted"),
        ("F147", "network two", "several subnets"),
        ("F17", "network six", "fd00:21::/64"),
    ],
    "damaged-tasks-db": [("F102", "node", "tasks.db")],
    "unusual-but-healthy": [],
}


@pytest.mark.parametrize("folder", CAUSES)
def test_each_fault_of_the_lab_has_one_finding_with_its_cause(folder: str) -> None:
    named = sorted((finding.id, finding.subject, finding.cause) for finding in diagnose(recorded(folder)))
    assert [entry[:2] for entry in named] == [entry[:2] for entry in CAUSES[folder]]
    for entry, expected in zip(named, CAUSES[folder], strict=True):
        assert expected[2] in entry[2]


def test_a_damaged_tasks_db_is_deleted_before_a_forced_leave() -> None:
    (finding,) = diagnose(recorded("damaged-tasks-db"))
    assert finding.fix.index("rm $root/swarm/worker/tasks.db") < finding.fix.index("force")


def test_a_cause_explains_the_failed_check_of_its_own_service_only(hosts: Hosts) -> None:
    answers = (answer("proxy"), answer("web"))
    (proxy,) = findings(hosts, "proxy", *answers)
    assert (proxy.id, proxy.evidence) == ("F144", ("check proxy:8080/ fails on node11 (status 502)",))
    (web,) = findings(hosts, "web", *answers)
    assert (web.id, web.cause) == ("F146", "not known")


def test_a_check_that_a_firewall_blocks_is_not_checked(hosts: Hosts) -> None:
    assert findings(hosts, "web", answer("web", BLOCKED)) == []
    assert "check web:8080/" in notes(hosts, answer("web", BLOCKED))


def test_the_last_line_counts_the_tasks_and_the_checks(hosts: Hosts) -> None:
    assert summary([], hosts, answers=[answer("web", PASSED)] * 2).endswith("16 tasks and 1 check.")


def test_a_lock_is_a_hint_until_a_check_fails() -> None:
    hosts = recorded("mounts-and-subnets")
    assert "waits for a lock on /www/l" in notes(hosts)
    (finding,) = findings(hosts, "locked", answer("locked"))
    assert "waits for a lock on /www/l" in finding.cause
    assert "If that is not the cause: Read `docker service logs locked`" in finding.fix
    assert "lock" not in notes(hosts, answer("locked"))


@pytest.mark.parametrize(("seconds_before_start", "shown"), [(5, False), (-5, True)])
def test_errors_from_before_the_start_of_a_task_are_no_evidence(hosts: Hosts, seconds_before_start: int, shown: bool) -> None:
    age = max(task["age"] for task in read_cluster(hosts).running("server"))
    at = hosts["node11"]["clock"] - age - seconds_before_start
    error = {"source": "dockerd", "text": "pull failed", "count": 1, "first": at, "last": at}
    hosts["node11"]["details"] = {"state": {"modules": {}}, "errors": [error]}
    cluster = read_cluster(hosts)
    (finding,) = investigate(cluster, [case for case in find_causes(cluster, [answer("server")]) if case.finding.id == "F146"])
    assert ("pull failed" in " ".join(finding.evidence)) == shown


@pytest.mark.parametrize(
    "usage",
    [
        {"cpu_seconds": 11.0, "throttled_seconds": 11.0},
        {"throttled_periods": 0, "throttled_seconds": 0, "pressure": {"cpu": 0.99, "memory": 0.5, "io": 0.9}},
        {"cpu_limit": 2.0, "cpu_seconds": 6.0, "throttled_seconds": 42.0},
        {"periods": 4, "throttled_periods": 4},
        {"throttled_seconds": 0, "memory_limit": 1 << 26, "memory_limit_hits": 900, "pressure": {"memory": 0.5}},
    ],
    ids=["busy at its limit", "busy node", "16 threads on two CPUs", "short burst", "page cache at the limit"],
)
def test_load_is_no_fault(hosts: Hosts, usage: dict[str, Any]) -> None:
    task(hosts, "slow")["usage"].update(usage)
    assert findings(hosts, "slow") == []


def test_throttling_is_no_fault_if_the_checks_pass(hosts: Hosts) -> None:
    assert findings(hosts, "slow", answer("slow", PASSED)) == []


def test_a_throttled_worker_with_a_port_is_a_hint_until_a_service_refers_to_it(hosts: Hosts) -> None:
    definition(hosts, "slow")["ports"] = []
    assert findings(hosts, "slow") == []
    assert "CPU limit of 0.05" in notes(hosts)
    definition(hosts, "web")["refers_to"] = {"slow": []}
    assert [finding.id for finding in findings(hosts, "slow")] == ["F140"]


def test_a_long_wait_for_a_busy_disk_is_no_fault(hosts: Hosts) -> None:
    task(hosts, "frozen")["blocked"][0]["disk_is_busy"] = True
    assert findings(hosts, "frozen") == []


def test_a_share_that_hangs_is_the_one_cause_of_its_blocked_processes(hosts: Hosts) -> None:
    task(hosts, "frozen")["mounts"][-1].update(kind="nfs4", failure="no answer in 5 s")
    assert findings(hosts, "frozen") == []
    assert findings(hosts, "/srv/frozen")[0].cause == "the file system (nfs4) fails: no answer in 5 s"


@pytest.mark.parametrize("image", [{"platform": "arm64/"}, {"reference": "shop:2"}, {"content": ""}])
def test_images_differ_by_platform_and_during_an_update(hosts: Hosts, image: dict[str, str]) -> None:
    task(hosts, "shop")["image"].update(image)
    assert findings(hosts, "shop") == []


def test_a_reference_needs_a_failed_lookup_to_be_a_finding(hosts: Hosts) -> None:
    hosts["node12"]["failed_lookups"] = {}
    assert findings(hosts, "proxy") == []
    assert "its definition refers to api: api is only on network back" in notes(hosts)
    definition(hosts, "proxy")["refers_to"] = {}
    task(hosts, "proxy")["failed_names"] = ["tasks.api.back"]
    assert [finding.id for finding in findings(hosts, "proxy")] == ["F144"]


def test_a_lookup_from_before_the_repair_is_no_finding(hosts: Hosts) -> None:
    definition(hosts, "api")["networks"].append("front")
    assert findings(hosts, "proxy") == []


def test_an_alias_exists_on_one_network_only(hosts: Hosts) -> None:
    task(hosts, "api")["failed_names"] = ["www", "webb"]
    (finding,) = findings(hosts, "api")
    assert finding.fix == "Use the name web, or add the alias on their common network"
    assert "no service has the name webb, but there is web" in finding.evidence[0]


@pytest.mark.parametrize(
    ("connection", "identities"),
    [
        ({"address": "10.20.1.200"}, ["F145"]),
        ({"address": "10.20.1.200", "duration": 10}, []),
        ({"address": "192.0.2.1"}, []),
        ({"count": 1}, []),
    ],
    ids=["cached address", "during an update", "outside", "one test"],
)
def test_connections_without_an_answer(hosts: Hosts, connection: dict[str, Any], identities: list[str]) -> None:
    task(hosts, "byaddress")["failed_connections"][0].update(connection)
    assert [finding.id for finding in findings(hosts, "byaddress")] == identities


@pytest.mark.parametrize(
    ("defined", "done", "cause"),
    [
        ({"overrides": {"web": "192.0.2.1"}, "refers_to": {"web": []}}, {}, "web leads to 192.0.2.1, and not to service web"),
        ({"overrides": {"web": ""}, "refers_to": {"web": []}}, {}, "its hostname is web, so this name leads to itself"),
        ({}, {"has_gateway": False, "unroutable": 2}, "api is only on internal networks"),
    ],
    ids=["extra host", "hostname", "internal network"],
)
def test_what_is_silent_until_a_check_fails(hosts: Hosts, defined: dict[str, Any], done: dict[str, Any], cause: str) -> None:
    definition(hosts, "api").update(defined)
    task(hosts, "api").update(done)
    assert findings(hosts, "api") == [] and cause not in notes(hosts)
    (finding,) = findings(hosts, "api", answer("api"))
    assert cause in finding.cause


@pytest.mark.parametrize("address", ["", "192.0.2.1"], ids=["hostname", "extra host"])
def test_a_hidden_name_that_nothing_uses_is_only_evidence(hosts: Hosts, address: str) -> None:
    definition(hosts, "api").update(overrides={"web": address}, refers_to={})
    (finding,) = findings(hosts, "api", answer("api"))
    assert finding.cause == "not known" and finding.fix.startswith("Read `docker service logs api`")
    assert any("its /etc/hosts has the name web" in line for line in finding.evidence)


def test_a_hostname_may_be_the_own_name_of_a_service(hosts: Hosts) -> None:
    definition(hosts, "api")["overrides"] = {"api": ""}
    assert findings(hosts, "api", answer("api"))[0].cause == "not known"


def test_a_task_that_calls_itself_by_the_name_of_another_service(hosts: Hosts) -> None:
    definition(hosts, "api").update(overrides={"web": ""}, vips=["10.20.2.99"])
    task(hosts, "api")["failed_connections"] = [{"address": "10.20.2.99", "port": 81, "count": 1, "refused": True}]
    (finding,) = findings(hosts, "api")
    assert (finding.id, finding.fix) == ("F144", "Give api another hostname")


def test_a_name_of_two_services_explains_the_failed_check_of_its_client(hosts: Hosts) -> None:
    definition(hosts, "api")["refers_to"] = {"web": []}
    definition(hosts, "server").update(networks=["back"], aliases={"back": ["web"]})
    assert findings(hosts, "api") == []
    assert "this name leads to " in findings(hosts, "api", answer("api"))[0].cause


def test_source_ports_that_are_used_up(hosts: Hosts) -> None:
    server = definition(hosts, "web")["vips"][0]
    task(hosts, "api")["exhausted"] = {f"{server}:8080": 20}
    assert f"another connection to {server}:8080 (web)" in notes(hosts)
    assert "use up its 20 source ports" in findings(hosts, "api", answer("api"))[0].cause


def test_a_failed_check_does_not_repeat_what_another_finding_says(hosts: Hosts) -> None:
    task(hosts, "api")["exhausted"] = {"192.0.2.1:80": 20}
    assert "source ports" in " ".join(findings(hosts, "web", answer("web"))[0].evidence)
    assert "source ports" not in " ".join(findings(hosts, "web", answer("web"), answer("api"))[0].evidence)


def test_a_full_file_system_explains_the_failed_check_of_its_user(hosts: Hosts) -> None:
    hosts["node11"]["full"] = {"/srv/shop": "inodes"}
    next(each for each in hosts["node11"]["containers"] if each["service"] == "api")["full"] = {"/data": "/srv/shop"}
    assert findings(hosts, "api", answer("api")) == []
    assert "`du --inodes -xh /srv/shop" in findings(hosts, "/srv/shop", answer("api"))[0].fix


def test_failed_checks_are_repeated_at_the_port_of_the_containers(hosts: Hosts) -> None:
    entries = [{"service": "server", "port": 8086, "path": "/up?token=x", "headers": {"Key": "x"}}, {"service": "api", "port": 8080}]
    checks = [check.without_secrets() for check in collect_checks(entries, {}).by_name.values()]
    repeated = checks_to_repeat(read_cluster(hosts), checks, [answer("server"), answer("api", PASSED)])
    assert repeated == [{"service": "server", "port": 8080, "path": "/up", "scheme": "http"}]


@pytest.mark.parametrize(("receiver", "count"), [("172.18.0.2", 0), ("172.18.0.99", 1)], ids=["routing mesh", "removed task"])
def test_a_translated_udp_flow_must_lead_to_a_container(hosts: Hosts, receiver: str, count: int) -> None:
    hosts["node12"]["udp_flows"][0]["receiver"] = receiver
    assert len(findings(hosts, "syslog")) == count


@pytest.mark.parametrize(("age", "causes"), [(200, ["server listens on no port"]), (5, [])], ids=["program has ended", "it starts"])
def test_connections_to_a_task_without_any_port(hosts: Hosts, age: int, causes: list[str]) -> None:
    task(hosts, "server").update(listening={}, age=age)
    assert [finding.cause for finding in findings(hosts, "wrongport")] == causes


def test_the_ports_of_a_task_that_was_not_watched_are_not_known(hosts: Hosts) -> None:
    hosts["node11"]["activities"].remove(task(hosts, "server"))
    assert findings(hosts, "wrongport") == []


@pytest.mark.parametrize(
    ("kind", "full", "count"),
    [("nfs4", {}, 1), ("xfs", {}, 1), ("xfs", {"/srv/shop": "space"}, 0)],
    ids=["share", "quota of a folder", "file system with its own finding"],
)
def test_a_full_mount_that_the_host_does_not_list(hosts: Hosts, kind: str, full: dict[str, str], count: int) -> None:
    task(hosts, "api")["mounts"].append({"target": "/data", "point": "/srv/shop", "kind": kind, "lacks": "space"})
    hosts["node11"]["full"] = full
    assert [finding.cause for finding in findings(hosts, "api")] == [f"its {kind} at /data has no free space"] * count


def test_a_replaced_source_on_a_share_can_be_a_file(hosts: Hosts) -> None:
    task(hosts, "api")["mounts"].append({"target": "/app.conf", "point": "/mnt/nas", "kind": "ceph", "deleted": True})
    assert findings(hosts, "api") == []
    assert "the source of /app.conf was deleted or replaced" in notes(hosts)


def back(hosts: Hosts, leader_version: str) -> Any:
    """Return the network back, in a swarm whose leader has this version."""
    swarm = hosts["node11"]["swarm"]
    next(node for node in swarm["nodes"] if node["leader"])["engine_version"] = leader_version
    return next(network for network in swarm["networks"] if network["name"] == "back")


@pytest.mark.parametrize(("version", "identities"), [("26.1.5", []), ("27.0.1", ["F17"]), ("29.7.2", ["F17"]), ("30.0.0", ["F17"])])
def test_an_ipv6_subnet_from_before_an_upgrade(hosts: Hosts, version: str, identities: list[str]) -> None:
    back(hosts, version)["subnets"].append("fd00:21::/64")
    assert [finding.id for finding in findings(hosts, "back")] == identities


@pytest.mark.parametrize(("logged", "identities"), [("could not find local pool for fd00:21::/64", ["F17"]), ("", [])])
def test_a_new_network_is_a_problem_as_soon_as_its_allocation_has_failed(hosts: Hosts, logged: str, identities: list[str]) -> None:
    new = {"id": "new", "name": "new", "ipv6": True, "subnets": [], "vnis": [], "created": hosts["node11"]["clock"] - 5}
    hosts["node11"]["swarm"]["networks"].append({**back(hosts, "29.7.2"), **new})
    hosts["node11"]["allocation_errors"] = {"new": logged}
    assert [finding.id for finding in findings(hosts, "new")] == identities
    assert all(logged in finding.cause for finding in findings(hosts, "new"))
    assert "IPv6 is on without a subnet" not in notes(hosts)


@pytest.mark.parametrize(("version", "advised"), [("26.1.5", True), ("29.7.2", False)])
def test_an_ipv6_subnet_is_no_fix_where_the_leader_cannot_allocate_it(hosts: Hosts, version: str, advised: bool) -> None:
    back(hosts, version)["ipv6"] = True
    assert findings(hosts, "back") == []
    assert "IPv6 is on without a subnet" in notes(hosts)
    assert ("Recreate the network with an IPv6 subnet" in notes(hosts)) == advised
