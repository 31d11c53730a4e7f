# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""One cause is one finding, and the cheapest fix comes first."""

from dataclasses import replace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.cluster import read_cluster
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks.answers import FAILED, Answer
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks.model import collect_checks
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.checks import find_causes
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.findings.cases import NAMES, PORT, REQUEST, RULES, Case, fold
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.findings.merging import merged
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.findings.model import (
    HINT,
    NOT_CHECKED,
    Finding,
    Note,
    run_on,
    run_playbook,
)
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.findings.relevance import Relevance
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.findings.repairs import RESTART, RESTART_FIX
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.findings.restarts import restarts_last
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.host_checks.checks_gwbridge import bridge_hints
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.network_checks.checks_subnets import wide_route_hints
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.report import render, summary
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.service_checks.checks_applications import undeployed_owners
from fakes.evidence import Hosts, container, recorded

from .findings import diagnose

CHEAP = Finding("F13", "node2", "route", "seen", "", "cause", "impact", "Correct it", commands=run_on("node2", ("true",)))
COSTLY = Finding("F73", "node2", "IPsec", "seen", "", "cause", "impact", RESTART_FIX, RESTART, may_interrupt=True)


@pytest.fixture
def hosts() -> Hosts:
    return recorded()


def test_a_bridge_without_its_address_needs_no_restart(hosts: Hosts) -> None:
    hosts["node1"]["kernel"]["links"]["docker_gwbridge"]["addresses"] = ["fe80::1/64"]
    hosts["node1"]["firewall"]["egress"]["translated"] = False
    (found,) = diagnose(hosts)
    assert found.shown()["commands"] == [{"hosts": ["node1"], "line": "ip address add 172.18.0.1/16 dev docker_gwbridge"}]


def test_all_routes_over_the_bridge_share_a_finding_with_a_free_subnet(hosts: Hosts) -> None:
    hosts["node2"]["addresses"]["routes"] += [{"subnet": subnet, "interface": "tun0"} for subnet in ("172.16.0.0/12", "172.18.4.0/24")]
    (found,) = diagnose(hosts)
    assert '{"subnet": "192.168.240.0/22"}' in found.steps[0].line


@pytest.mark.parametrize("identity", ["F101", "F102"])
def test_workers_without_a_leader_are_effects_of_their_manager(hosts: Hosts, identity: str) -> None:
    manager = hosts["node1"]
    manager.update(networks={}, containers=[], pings=[], reach={}, swarm=None)
    manager["membership"].update(state="unknown", live_manager=False, node_addr="", data_path_addr="")
    if identity == "F101":
        hosts["node1"] = {"error": "timed out", "address": "10.97.0.11"}
    else:
        manager.update(engine={"error": "No Engine answers"}, addresses=None)
        manager["units"]["docker"].update(active="failed", state="failed")
    (found,) = diagnose(hosts)
    assert found.id == identity
    assert found.explains[:2] == ("node2: node: it reaches no leader", "node3: node: it reaches no leader")


def test_the_report_has_one_entry_for_all_hosts_and_each_keeps_its_repair(hosts: Hosts) -> None:
    for evidence in hosts.values():
        evidence["kernel"]["parameters"]["net/ipv4/ip_forward"] = "0"
    found = diagnose(hosts)
    assert [finding.host for finding in found if finding.repair] == ["node1", "node2", "node3"]
    assert [line for line, _color in render(found, hosts)][-4:] == [
        "1 problem found on node1, node2, node3.",
        "Fix first: F28 node1, node2, node3: net.ipv4.ip_forward",
        "  fix      # on node1, node2, node3",
        "           sysctl -w net.ipv4.ip_forward=1",
    ]


def test_a_shared_last_command_runs_once_after_those_of_all_hosts() -> None:
    (found,) = merged([replace(CHEAP, host=name, commands=run_on(name, ("echo", name)) + run_playbook("mend")) for name in "ab"])
    assert [step.place for step in found.steps] == ["a", "b", "the controller"]


def test_unknown_causes_of_different_subjects_stay_apart() -> None:
    assert len(merged([replace(CHEAP, cause="not known", subject=name) for name in "ab"])) == 2


def test_a_restart_follows_the_cheaper_fix_of_its_node(hosts: Hosts) -> None:
    elsewhere, cheap, last = restarts_last(read_cluster(hosts), [COSTLY, replace(COSTLY, host="node3"), CHEAP])
    assert cheap == CHEAP
    assert elsewhere.fix.startswith("Restart Docker")
    assert last.fix.startswith("Apply the fix of F13 first")
    assert last.steps == run_playbook("mend")


def test_the_restart_of_the_only_manager_has_the_consent_that_mend_needs(hosts: Hosts) -> None:
    (found,) = restarts_last(read_cluster(hosts), [replace(COSTLY, host="node1")])
    assert found.steps == run_playbook("mend", "-e", "swarm_allow_interruption=true")
    assert "no leader" in found.fix


def test_a_hint_about_failing_traffic_is_not_followed_by_no_problems(hosts: Hosts) -> None:
    hint = Note(HINT, "node2", "service web", "its connections get no answer", is_failure=True)
    assert summary([], hosts, [hint]).startswith("No findings, but see 1 hint above")
    assert summary([], hosts, [replace(hint, is_failure=False)]).startswith("No problems found")


def test_a_service_with_a_check_that_is_not_deployed_has_no_logs_to_read(hosts: Hosts) -> None:
    (case,) = find_causes(read_cluster(hosts), [Answer("check shop:80/", "shop", state=FAILED)])
    assert (case.finding.id, case.finding.cause) == ("F146", "service shop has a check, but is not deployed")
    assert "logs" not in case.finding.fix


def test_a_url_names_its_stack_that_is_not_deployed() -> None:
    cluster = read_cluster(recorded("unusual-but-healthy"))
    checks = collect_checks([{"url": "https://blog.example.org/", "stack": "blog"}], {}).by_name
    (case,) = find_causes(cluster, [Answer(name, state=FAILED) for name in checks], undeployed_owners(cluster, checks))
    assert case.finding.cause == "stack blog has a check, but is not deployed"


def test_a_problem_of_the_swarm_is_not_counted_for_a_host(hosts: Hosts) -> None:
    assert summary([CHEAP, replace(COSTLY, host="swarm")], hosts) == "2 problems found."


def test_failed_requests_stand_under_the_fault_of_the_host_that_was_asked() -> None:
    names = ("node1", "node2")
    faults = [Case(replace(CHEAP, host=name), RULES, frozenset((name,)), causes=frozenset((PORT,))) for name in names]
    requests = Case(replace(CHEAP, id="F118"), REQUEST, frozenset(names))
    assert [len(case.finding.explains) for case in fold([*faults, requests])] == [0, 1]


def test_an_error_that_the_cause_quotes_is_not_repeated() -> None:
    error = "can't initialize raft node: irreparable WAL error: crc mismatch at position: 19576"
    relevance = Relevance(replace(CHEAP, cause=error, commands=()), of_runtime=True)
    assert not relevance.of_error(f"cluster exited with error: {error}")
    assert relevance.of_error("cannot read at 19576")


@pytest.mark.parametrize("subnet", ["10.0.0.0/8", "172.16.0.0/12"])
def test_a_wide_route_is_one_hint(subnet: str) -> None:
    hosts = recorded()
    hosts["node3"]["addresses"]["routes"].append({"subnet": subnet, "interface": "eth1"})
    assert diagnose(hosts) == ()
    cluster = read_cluster(hosts)
    (hint,) = [*wide_route_hints(cluster), *bridge_hints(cluster)]
    assert subnet in hint.text


@pytest.mark.parametrize(("nameserver", "explained"), [("10.20.1.53", [NAMES]), ("10.99.0.53", []), ("fe80::1%eth0", [])])
def test_a_used_subnet_explains_only_what_is_inside_of_it(nameserver: str, explained: list[str]) -> None:
    hosts = recorded()
    hosts["node2"]["addresses"]["routes"].append({"subnet": "10.20.1.0/25", "interface": "eth0"})
    hosts["node2"]["nameservers"] = {nameserver: "no response"}
    (case,) = find_causes(read_cluster(hosts))
    assert [kind for kind in (NAMES, PORT) if case.explains(Case(CHEAP, kind, frozenset(["node2"])))] == explained


@pytest.mark.parametrize("identity", ["F28", "F61"])
def test_containers_without_a_way_out_also_lack_their_nameservers(identity: str) -> None:
    hosts = recorded()
    if identity == "F28":
        hosts["node2"]["kernel"]["parameters"]["net/ipv4/ip_forward"] = "0"
    else:
        hosts["node2"]["firewall"]["published"]["8080/tcp"]["to"] = ""
    (case,) = find_causes(read_cluster(hosts))
    assert case.finding.id == identity
    assert case.explains(Case(CHEAP, NAMES, frozenset(["node2"])))


def test_a_container_with_another_nameserver_explains_its_silence() -> None:
    hosts = recorded()
    next(each for each in hosts["node2"]["containers"] if each["service"] == "web")["nameservers"] = ["192.0.2.53"]
    (case,) = find_causes(read_cluster(hosts))
    assert case.explains(Case(CHEAP, NAMES, frozenset(["node2"])))


def test_a_node_without_gossip_also_lacks_its_tunnels() -> None:
    hosts = recorded()
    peers = [hosts[name]["membership"]["node_addr"] for name in ("node1", "node3")]
    denial = {"port": "7946/udp", "direction": "in", "rule": "iptables: -A INPUT -j DROP", "partial": False, "peers": peers}
    hosts["node2"]["firewall"]["denied"].append(denial)
    hosts["node2"]["kernel"]["ipsec"] = {"states": [], "policies": []}
    assert [found.id for found in diagnose(hosts)] == ["F03"]


def test_a_new_container_can_lack_a_rule_but_not_have_a_foreign_one() -> None:
    hosts = recorded()
    for each in hosts["node2"]["containers"]:
        each["created"] = hosts["node2"]["clock"]
    container(hosts, "node2", "web").update(denied=["-A INPUT -j DROP"], dns=False)
    assert [found.id for found in diagnose(hosts)] == ["F63"]


@pytest.mark.parametrize(("scopes", "kept"), [((frozenset(),), ["node3"]), ((), ["node3", "node2"])])
def test_an_effect_that_harms_all_hosts_leaves_no_finding_on_a_healthy_one(scopes: tuple, kept: list[str]) -> None:
    """The gossip drops node1 for node3, which has its address. So node2 lacks the tasks of node1."""

    def case(host: str, **fields) -> Case:
        return Case(replace(CHEAP, host=host), PORT, frozenset((host,)), causes=frozenset((PORT,)), **fields)

    cases = [case("node3", scopes=(frozenset(("node1",)),)), case("node1", scopes=scopes), case("node2")]
    assert [each.finding.host for each in fold(cases)] == kept


@pytest.mark.parametrize(
    ("host", "subject", "can_wait"),
    [("swarm", "port 80/tcp of web", False), ("node1, node2", "IPsec", False), ("node3", "IPsec", True), ("swarm", "backup db", True)],
)
def test_a_test_that_did_not_run_has_not_passed(hosts, host, subject, can_wait):
    finding = replace(COSTLY, host="node2", may_interrupt=False)
    (found,) = restarts_last(read_cluster(hosts), [finding], [Note(NOT_CHECKED, host, subject, "no result")])
    assert found.fix.startswith("No test of the doctor fails" if can_wait else f"The doctor has not checked {subject}")
