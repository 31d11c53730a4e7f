# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The checks of the playbook preflight."""

import itertools
import socket
import struct
from collections.abc import Callable
from contextlib import nullcontext
from dataclasses import asdict, replace
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.preflight import send_test_packets
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.preflight.peers import DENIED, Peer, expected, list_peers
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.preflight.read_arrivals import Arrival, parse
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.report import render_preflight
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.preflight_role.checks import CHECKS, run_checks, site_messages
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.preflight_role.model import Preflight
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.preflight_role.tasks import _changes_firewall
from fakes.site import run_of

Facts = dict[str, dict[str, Any]]
PEERS = tuple(Peer(f"node{number}", f"10.0.0.{number}", f"10.0.0.{number}", number == 1, member=False) for number in (1, 2, 3))
NETWORKS = ({"name": "front"}, {"name": "back", "encrypted": True, "subnets": [{"subnet": "10.20.2.0/24"}]})


@pytest.fixture
def facts() -> Facts:
    """Three hosts without any problem."""
    found: Facts = {}
    for peer in PEERS:
        others = [other for other in PEERS if other is not peer]
        arrived = {other.address: dict.fromkeys(expected(other, peer, 4789, encrypted=True), 1500) for other in others}
        found[peer.name] = {
            "sent": {other.name: {**dict.fromkeys(expected(peer, other, 4789, encrypted=True), ""), "mtu": 1500} for other in others},
            "arrived": arrived,
            "features": {},
            "engine": "28.5.2",
            "firewalld": False,
            "machine": peer.name,
            "hostname": peer.name,
            "clock_offset": 3.0,
            "disks": [{"path": path, "free_space": 80.0, "free_files": 90.0} for path in ("/var/lib/docker", "/var/lib/containerd")],
            "addresses": {
                "routes": [{"subnet": "10.0.0.0/24", "interface": "eth0"}],
                "addresses": [peer.address],
                "nameservers": [],
                "mtus": {"eth0": 1500},
                "networks": [],
            },
        }
    return found


def close_esp(facts: Facts) -> None:
    """ESP packets do not reach node2."""
    for ports in facts["node2"]["arrived"].values():
        del ports["esp"]


def lose_large_packets(facts: Facts) -> None:
    facts["node3"]["arrived"]["10.0.0.1"]["4789/udp"] = 52


def use_smaller_cards(facts: Facts) -> None:
    for host in facts.values():
        for sent in host["sent"].values():
            sent["mtu"] = 1400
        for ports in host["arrived"].values():
            ports["4789/udp"] = 1400


def add_route(facts: Facts) -> None:
    facts["node2"]["addresses"]["routes"].append({"subnet": "10.20.0.0/16", "interface": "vpn0"})


def lack(feature: str) -> Callable[[Facts], object]:
    """The kernel of node1 does not support a feature."""
    return lambda facts: facts["node1"].update(features={feature: "not supported"})


def use_nat(facts: Facts) -> None:
    facts["node2"]["addresses"]["addresses"] = ["192.168.1.2"]


PROBLEMS: dict[str, tuple[Callable[[Facts], object], str, str]] = {
    "AddressAssigned": (
        lambda facts: facts["node2"]["addresses"].update(addresses=["192.168.1.2"]),
        "error",
        "node2: no interface has the",
    ),
    "PortReachable": (close_esp, "error", "esp between node2 and all other hosts"),
    "PathMTU": (lose_large_packets, "error", "large packets from node1 to node3 are lost"),
    "SubnetOverlap": (add_route, "error", "network back: 10.20.2.0/24 overlaps 10.20.0.0/16 (route on vpn0 of node2)"),
    "ClockSkew": (lambda facts: facts["node3"].update(clock_offset=-120.0), "warning", "node3 is 123 s behind"),
    "KernelVXLAN": (
        lambda facts: facts["node1"].update(features={"vxlan": "not supported"}),
        "error",
        "node1: the kernel does not support VXLAN",
    ),
    "KernelIPVS": (lack("ipvs"), "error", "CONFIG_IP_VS"),
    "KernelIPsec": (lack("esp"), "error", "CONFIG_INET_ESP"),
    "EngineVersions": (lambda facts: facts["node1"].update(engine="29.1.0"), "error", "encrypted networks do not work between"),
    "EngineVulnerable": (lambda facts: facts["node1"].update(engine="28.3.0", firewalld=True), "warning", "CVE-2025-54388 on node1"),
    "HostUnique": (lambda facts: facts["node2"].update(machine="node1"), "warning", "node1, node2 have the same machine ID"),
    "DiskSpace": (lambda facts: facts["node2"]["disks"][1].update(free_space=3.0), "warning", "3.0 % of /var/lib/containerd"),
}
"""A change of the facts for each check, the state of the check, and a part of its text."""


def test_hosts_without_problems_pass_all_checks(facts: Facts) -> None:
    assert {result.state for result in run_checks(Preflight(PEERS, facts, networks=NETWORKS))} == {"ok"}


@pytest.mark.parametrize("name", PROBLEMS)
def test_one_problem_fails_one_check(facts: Facts, name: str) -> None:
    change, state, words = PROBLEMS[name]
    change(facts)
    failed = [result for result in run_checks(Preflight(PEERS, facts, networks=NETWORKS)) if result.problems]
    assert [(result.name, result.state) for result in failed] == [(name, state)]
    assert words in failed[0].problems[0].text


def test_container_traffic_from_another_address_is_named(facts: Facts) -> None:
    facts["node1"]["sent"]["node2"]["source"] = "10.0.0.99"
    del facts["node2"]["arrived"]["10.0.0.1"]["4789/udp"]
    (problem,) = (problem for result in run_checks(Preflight(PEERS, facts, networks=NETWORKS)) for problem in result.problems)
    assert problem.text == "node1 sends container traffic to 10.0.0.2 from 10.0.0.99, but nodes accept it only from 10.0.0.1"


def test_an_even_number_of_managers_is_a_warning(facts: Facts) -> None:
    peers = tuple(Peer(*(peer.name, peer.address, peer.data_path), manager=peer.name != "node3", member=False) for peer in PEERS)
    (result,) = (result for result in run_checks(Preflight(peers, facts)) if result.name == "ManagerCount")
    assert result.state == "warning"


def test_networks_need_a_smaller_mtu_on_a_route_that_is_smaller_than_the_cards(facts: Facts) -> None:
    use_smaller_cards(facts)
    fixed = [{**network, "mtu": 1400} for network in NETWORKS]
    (result,) = (result for result in run_checks(Preflight(PEERS, facts, networks=fixed)) if result.name == "PathMTU")
    assert [problem.fix for problem in result.problems] == ["Set `mtu: 1350` for this network", "Set `mtu: 1324` for this network"]
    # networks without an MTU get one that fits
    assert [result.problems for result in run_checks(Preflight(PEERS, facts, networks=NETWORKS)) if result.name == "PathMTU"] == [()]


def test_an_ignored_check_stops_no_run(facts: Facts) -> None:
    close_esp(facts)
    results = run_checks(Preflight(PEERS, facts, networks=NETWORKS), ["PortReachable"])
    assert not [result for result in results if result.state == "error"]
    assert render_preflight(results)[-1][0] == "All checks passed."


def test_the_table_has_one_row_for_each_check(facts: Facts) -> None:
    lines = [line for line, _color in render_preflight(run_checks(Preflight(PEERS, facts, networks=NETWORKS)))]
    assert [line.split()[0] for line in lines[2:-2]] == [name for name in CHECKS if name != "OuterHost"]


def test_nodes_do_not_send_vxlan_from_programs(facts: Facts) -> None:
    """The role firewall denies it on nodes with encrypted networks."""
    facts["node1"]["sent"]["node2"]["4789/udp"] = DENIED
    del facts["node2"]["arrived"]["10.0.0.1"]["4789/udp"]
    results = {result.name: result for result in run_checks(Preflight(PEERS, facts, networks=NETWORKS))}
    assert {name: result.state for name, result in results.items() if result.state != "ok"} == {"PathMTU": "untested"}
    assert "Not tested on members: 4789/udp" in results["PortReachable"].passed


def test_a_port_that_the_sender_blocks_is_reported(facts: Facts) -> None:
    del facts["node2"]["arrived"]["10.0.0.1"]["esp"]
    facts["node1"]["sent"]["node2"]["esp"] = DENIED
    (found,) = [result for result in run_checks(Preflight(PEERS, facts, networks=NETWORKS)) if result.problems]
    assert found.problems[0].text == f"esp between node2 and node1: packets are lost ({DENIED})"


@pytest.mark.parametrize("opened", [(), ("node1",)])
def test_a_closed_output_does_not_stop_the_run_that_opens_it(facts: Facts, opened: tuple[str, ...]) -> None:
    del facts["node2"]["arrived"]["10.0.0.1"]
    facts["node1"]["sent"]["node2"].update(dict.fromkeys(("7946/udp", "4789/udp", "esp"), DENIED))
    problems, warnings = site_messages(run_checks(Preflight(PEERS, facts, networks=NETWORKS, opened=opened)))
    assert bool(problems) != bool(opened)
    assert ("node1 blocks outgoing packets" in str(warnings)) == bool(opened)


def test_the_denied_data_path_is_not_the_reason_for_other_losses(facts: Facts) -> None:
    facts["node1"]["sent"]["node2"]["4789/udp"] = DENIED
    del facts["node2"]["arrived"]["10.0.0.1"], facts["node1"]["arrived"]["10.0.0.2"]
    (found,) = [result for result in run_checks(Preflight(PEERS, facts, networks=NETWORKS)) if result.problems]
    assert found.problems[0].text.endswith("between node2 and node1: packets are lost")


def test_members_are_not_tested_again() -> None:
    members = [Peer(peer.name, peer.address, peer.data_path, peer.manager, member=True) for peer in PEERS]
    assert expected(members[0], members[1], 4789, encrypted=True) == {}
    # unknown packets to the gossip port would fill the log of a running Engine
    assert "7946/udp" not in expected(PEERS[1], members[0], 4789, encrypted=True)


def test_a_member_keeps_its_addresses() -> None:
    membership = {"state": "active", "role": "worker", "node_addr": "10.0.0.9", "data_path_addr": "10.1.0.9"}
    hosts = [
        {"inventory_hostname": "node1", "ansible_host": "10.0.0.1"},
        {"inventory_hostname": "node2", "ansible_host": "10.0.0.2", "live_manager_info": {"membership": membership}},
    ]
    first, second = list_peers(hosts, ["node1"])
    assert first == {"name": "node1", "address": "10.0.0.1", "data_path": "10.0.0.1", "manager": True, "member": False}
    assert second == {"name": "node2", "address": "10.0.0.9", "data_path": "10.1.0.9", "manager": False, "member": True}


@pytest.mark.parametrize(
    ("protocol", "port", "name", "payload"),
    [(socket.IPPROTO_TCP, 2377, "2377/tcp", b""), (socket.IPPROTO_UDP, 4789, "4789/udp", b"data"), (50, 0, "esp", b"SP\0\0\0\0\0\0data")],
)
def test_captured_packets(protocol: int, port: int, name: str, payload: bytes) -> None:
    header = struct.pack("!BBHHHBBH4s4s", 0x45, 0, 1500, 0, 0, 64, protocol, 0, socket.inet_aton("10.0.0.1"), socket.inet_aton("10.0.0.2"))
    assert parse(header + struct.pack("!2sHI", b"SP", port, 0) + b"data") == ("10.0.0.1", name, 1500, payload)


@pytest.mark.parametrize(("member", "payload", "rounds"), [(True, b"", 22), (True, b"gossip", 22), (False, b"", 9)])
def test_a_new_host_waits_for_the_test_packets_of_a_late_member(
    monkeypatch: pytest.MonkeyPatch, member: bool, payload: bytes, rounds: int
) -> None:
    """The Engine of a member calls the address of a failed node from the first round, and its test starts in round 20."""
    own, other = PEERS[1], replace(PEERS[0], member=member)
    early = [Arrival(other.address, "7946/udp" if payload else "7946/tcp", 60, payload)]
    late = [Arrival(other.address, port, 60, send_test_packets.VXLAN * port.endswith("udp")) for port in expected(other, own, 4789, False)]
    count = itertools.count(1)
    monkeypatch.setattr(send_test_packets, "open_capture", lambda _sources, _ports: nullcontext())
    monkeypatch.setattr(send_test_packets, "_send", lambda port, _source, _address: {port: ""})
    monkeypatch.setattr(send_test_packets, "_captured", lambda _capture, _is_complete: early if next(count) < 20 else late)
    options = {"peers": [asdict(own), asdict(other)], "own": own.name, "data_path_port": 4789, "encrypted": False, "seconds": 60}
    arrived = send_test_packets.exchange_packets(options)["arrived"]
    assert next(count) - 1 == rounds
    assert ("4789/udp" in arrived[other.address]) == member


@pytest.mark.parametrize(
    ("lost", "size", "is_short"),
    [("", 1500, True), ("", 52, False), ("7946/udp", 1500, False)],
    ids=["all", "only small packets", "a closed port"],
)
def test_the_last_rounds_are_short_only_if_all_packets_have_arrived(
    monkeypatch: pytest.MonkeyPatch, lost: str, size: int, is_short: bool
) -> None:
    own, other = PEERS[1], PEERS[0]
    rounds = []

    def captured(_capture, is_complete):
        yield from (Arrival(other.address, port, size, b"") for port in expected(other, own, 4789, False) if port != lost)
        rounds.append(is_complete())

    monkeypatch.setattr(send_test_packets, "open_capture", lambda _sources, _ports: nullcontext())
    monkeypatch.setattr(send_test_packets, "_send", lambda port, _source, _address: {port: ""})
    monkeypatch.setattr(send_test_packets, "_captured", captured)
    options = {"peers": [asdict(own), asdict(other)], "own": own.name, "data_path_port": 4789, "encrypted": False, "seconds": 60}
    send_test_packets.exchange_packets(options)
    assert rounds == [is_short] * (9 if lost else 3)


def test_the_site_stops_for_a_closed_port_and_leaves_a_full_disk_to_the_doctor(facts: Facts) -> None:
    """The plan of the networks reports the route."""
    close_esp(facts)
    add_route(facts)
    facts["node3"]["disks"][0]["free_space"] = 2.0
    preflight = Preflight(PEERS, facts, networks=NETWORKS)
    (problem,), warnings = site_messages(run_checks(preflight))
    assert problem.startswith("PortReachable: esp between node2 and all other hosts")
    assert warnings == []
    assert site_messages(run_checks(preflight, ["PortReachable"])) == ([], [])


MEMBERS = tuple(replace(peer, member=True) for peer in PEERS)


def refusals_for_members(facts: Facts, tested: str) -> str:
    with_ports = {name: {**own, "members": tested} for name, own in facts.items()}
    return " ".join(site_messages(run_checks(Preflight(MEMBERS, with_ports, networks=NETWORKS)))[0])


def test_a_new_encrypted_network_depends_only_on_esp_between_members(facts: Facts) -> None:
    del facts["node2"]["arrived"]["10.0.0.1"]["4789/udp"]
    assert not refusals_for_members(facts, "esp")
    assert "4789/udp between" in refusals_for_members(facts, "all")
    close_esp(facts)
    assert "PortReachable: esp between node2 and all other hosts" in refusals_for_members(facts, "esp")


def test_esp_that_the_firewall_of_a_member_drops(facts: Facts) -> None:
    facts["node1"]["accepted"] = ["10.0.0.2", "10.0.0.3"]
    facts["node2"]["accepted"] = []
    assert "the firewall on node2 drops ESP" in refusals_for_members(facts, "esp")


@pytest.mark.parametrize(("drained", "counts"), [("node2", (0, 2)), ("node1", (3, 0))])
def test_a_drained_node_needs_no_esp(facts: Facts, drained: str, counts: tuple[int, int]) -> None:
    close_esp(facts)
    facts["node2"]["_drops_esp"] = True
    problems, warnings = site_messages(run_checks(Preflight(PEERS, facts, networks=NETWORKS, drained=[drained])))
    assert (len(problems), len(warnings)) == counts


def test_rules_that_would_drop_the_esp_of_untested_nodes(facts: Facts) -> None:
    facts["node1"]["_drops_esp"] = True
    refusal = refusals_for_members(facts, "esp")
    assert "the firewall on node1 drops ESP" in refusal
    assert "the role firewall with `firewall_encrypted: true`" in refusal


@pytest.mark.parametrize("peers", [MEMBERS, PEERS[:1], tuple(replace(peer, data_path="fd00::1") for peer in PEERS)])
def test_a_path_without_test_packets_is_not_ok(facts: Facts, peers: tuple[Peer, ...]) -> None:
    states = {result.name: result.state for result in run_checks(Preflight(peers, facts, networks=NETWORKS))}
    assert states["PortReachable"] == states["PathMTU"] == "untested"


def lose_everything(facts: Facts) -> None:
    for host in facts.values():
        host["arrived"] = {}
        for sent in host["sent"].values():
            sent["source"] = "192.168.1.2"


def test_the_ports_are_not_judged_if_a_host_lacks_its_address(facts: Facts) -> None:
    use_nat(facts)
    lose_everything(facts)
    (problem,) = site_messages(run_checks(Preflight(PEERS, facts)))[0]
    assert "node2: no interface has the address 10.0.0.2. Set an address of this host, such as `swarm_address: 192.168.1.2`." in problem
    ignored = site_messages(run_checks(Preflight(PEERS, facts), ["AddressAssigned"]))[0]
    assert ignored[0].startswith("PortReachable")


@pytest.mark.parametrize(("second_card", "line"), [({}, "`swarm_address: wg0`"), ({"ens5": ["10.1.0.1"]}, "`swarm_address: ens5`")])
def test_chosen_addresses_without_a_common_network_are_one_problem(facts: Facts, second_card: dict[str, list[str]], line: str) -> None:
    lose_everything(facts)
    facts["node1"]["addresses"]["_interfaces"] = {"ens4": ["10.0.0.1"], **second_card}
    (problem,) = site_messages(run_checks(Preflight(PEERS, facts, chosen=list(facts))))[0]
    assert "no packet arrives between node1 at 10.0.0.1, node2 at 10.0.0.2, node3 at 10.0.0.3" in problem
    assert "open 2377/tcp, 4789/udp, 7946/tcp, 7946/udp in each firewall" in problem
    assert line in problem


@pytest.mark.parametrize("chosen", [(), ("node1", "node2", "node3")])
def test_a_slow_host_is_no_closed_port(facts: Facts, chosen: tuple[str, ...]) -> None:
    for host in facts.values():
        host.update(began=1000.0, ended=1036.0)
        host["arrived"].pop("10.0.0.1", None)
    facts["node1"].update(began=1040.0, ended=1076.0, arrived={})
    (problem,) = site_messages(run_checks(Preflight(PEERS, facts, chosen=chosen)))[0]
    assert "node1 began the test after node2, node3 had stopped waiting" in problem
    assert "`preflight_seconds: 120`" in problem


def test_a_clock_that_is_ahead_is_no_slow_host(facts: Facts) -> None:
    for host in facts.values():
        host.update(began=1000.0, ended=1002.0)
    facts["node1"].update(began=1040.0, ended=1042.0)
    assert site_messages(run_checks(Preflight(PEERS, facts)))[0] == []


def test_one_closed_port_does_not_question_a_chosen_address(facts: Facts) -> None:
    close_esp(facts)
    (problem,) = site_messages(run_checks(Preflight(PEERS, facts, networks=NETWORKS, chosen=list(facts))))[0]
    assert "swarm_address" not in problem


def test_containers_get_the_commands_for_their_outer_host(facts: Facts) -> None:
    lack = {"item": "outer host", "reason": "forwarding is off", "fix": "turn it on"}
    for name in ("node1", "node2"):
        facts[name].update(container=[lack], features={"vxlan": "Unknown device type"})
    problems = {result.name: result.problems for result in run_checks(Preflight(PEERS, facts, networks=NETWORKS))}
    assert [(problem.fix, problem.warning) for problem in problems["OuterHost"]] == [("Turn it on", True)]
    assert "`modprobe --all vxlan` on the outer host" in problems["KernelVXLAN"][0].fix


@pytest.mark.parametrize(("actions", "opens"), [(None, True), (["guard", "apply"], True), (["guard"], False), ([], False)])
def test_a_run_without_a_step_for_the_rules_opens_nothing(actions, opens):
    plans = {} if actions is None else {"firewall": {"steps": [{"action": action} for action in actions]}}
    assert _changes_firewall(run_of({"node1": {"site_host_plan": {"plans": plans}}}).site["node1"]) == opens
