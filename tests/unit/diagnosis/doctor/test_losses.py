# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A cause of lost packets needs counts from both ends."""

import socket
import struct
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.cluster import read_cluster
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.counted import Counts
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.checks import find_causes
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.mend import plan_repairs
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.network_checks.counts import plan_counts
from fakes.evidence import Hosts, recorded

from .findings import diagnose

SYN, SYN_ACK, ACK = 0x02, 0x12, 0x10


@pytest.fixture
def hosts() -> Hosts:
    return recorded()


def address(hosts: Hosts, name: str) -> str:
    return str(hosts[name]["membership"]["node_addr"])


def ip(source: str, destination: str, protocol: int, payload: bytes, size: int = 100) -> bytes:
    return struct.pack("!BBHIBBH", 0x45, 0, size, 0, 64, protocol, 0) + socket.inet_aton(source) + socket.inet_aton(destination) + payload


def tcp(source: int, destination: int, flags: int) -> tuple[int, bytes]:
    return 6, struct.pack("!HHIIBB", source, destination, 0, 0, 0x50, flags)


def vxlan(protocol: int) -> tuple[int, bytes]:
    return 17, struct.pack("!HHI", 50000, 4789, 0) + bytes(20) + b"\x08\x00" + ip("10.0.0.1", "10.0.0.2", protocol, b"")


def count(hosts: Hosts, packet: tuple[int, bytes], arrives: bool, source: str = "", **receiver: Any) -> None:
    """node3 sends a packet to node1 in each second, while both count."""
    one, three = address(hosts, "node1"), address(hosts, "node3")
    counts = {"node1": Counts([one], [three], 4789), "node3": Counts([three], [one], 4789)}
    for second in range(100, 110):
        for name in counts if arrives else ("node3",):
            counts[name].add(0x0800, ip(source or three, one, *packet), name == "node3", second)
    for name, each in counts.items():
        hosts[name]["packets"] = {**each.shown(), "began": 100.0, "ended": 110.0, "complete": True, "drops": {}}
    hosts["node1"]["packets"].update(receiver)


def close(hosts: Hosts) -> None:
    hosts["node3"]["reach"][address(hosts, "node1")]["7946/tcp"] = "timed out"


def test_without_counts_the_cause_is_not_known_and_both_ends_must_count(hosts: Hosts) -> None:
    close(hosts)
    cluster = read_cluster(hosts)
    (case,) = find_causes(cluster)
    assert case.finding.cause.startswith("not known")
    assert case.finding.evidence[0].startswith("node3 -> node1: no answer to 7946/tcp; answers to 2377/tcp, ping in VXLAN")
    plans = plan_counts(cluster, [case])
    assert {name: plan["peers"] for name, plan in plans.items()} == {"node3": [address(hosts, "node1")], "node1": [address(hosts, "node3")]}


def test_packets_that_leave_and_do_not_arrive_are_lost_between_the_hosts(hosts: Hosts) -> None:
    close(hosts)
    count(hosts, tcp(40000, 7946, SYN), arrives=False)
    (found,) = diagnose(hosts)
    assert found.cause.startswith("they are lost between the hosts: node3 sent packets to node1 (8 of 7946/tcp)")
    assert found.fix.startswith("Open 7946/tcp")


def test_a_program_for_xdp_can_drop_packets_before_the_capture(hosts: Hosts) -> None:
    close(hosts)
    count(hosts, tcp(40000, 7946, SYN), arrives=False)
    hosts["node1"]["details"] = {"state": {"interfaces": {"xdpgeneric on eth0": ""}}}
    assert diagnose(hosts)[0].cause.startswith("not known")


@pytest.mark.parametrize(
    ("arrives", "receiver"),
    [(True, {}), (False, {"began": 120.0, "ended": 130.0}), (False, {"complete": False})],
    ids=["they arrive", "not at the same time", "the capture has missed packets"],
)
def test_other_counts_prove_nothing(hosts: Hosts, arrives: bool, receiver: dict[str, Any]) -> None:
    close(hosts)
    count(hosts, tcp(40000, 7946, SYN), arrives, **receiver)
    assert diagnose(hosts)[0].cause.startswith("not known")


def test_a_changed_source_address_is_not_blamed_on_the_network(hosts: Hosts) -> None:
    close(hosts)
    count(hosts, tcp(40000, 7946, SYN), arrives=False, source="10.97.0.50")
    assert diagnose(hosts)[0].cause.startswith("node3 changes the source address of its packets to 10.97.0.50")


def test_tcp_fails_where_ping_passes(hosts: Hosts) -> None:
    for ping in hosts["node3"]["pings"]:
        ping.update(tcp=ping["network"] == "back" or ping["vtep"] != address(hosts, "node1"), udp=True)
    count(hosts, vxlan(6), arrives=False)
    hosts["node1"]["packets"]["received"][address(hosts, "node3")]["kinds"]["4789/udp"] = {"105": 3}
    (found,) = diagnose(hosts)
    assert (found.id, "(8 of TCP in VXLAN)" in found.cause) == ("F06", True)


@pytest.mark.parametrize(
    ("packet", "kinds"),
    [
        (tcp(2377, 40000, SYN_ACK), ["replies from 2377/tcp"]),
        (tcp(40000, 2377, ACK), []),
        (tcp(40000, 22, SYN), []),
        (vxlan(1), ["4789/udp"]),
        (vxlan(17), ["4789/udp", "UDP in VXLAN"]),
        ((50, bytes(8)), ["ESP"]),
    ],
)
def test_packets_are_counted_by_their_kind(packet: tuple[int, bytes], kinds: list[str]) -> None:
    counts = Counts(["10.0.0.1"], ["10.0.0.2"], 4789)
    counts.add(0x0800, ip("10.0.0.2", "10.0.0.1", *packet), False, 1.0)
    assert list(counts.shown()["received"]["10.0.0.2"]["kinds"]) == kinds


@pytest.mark.parametrize(
    ("answered", "uptime", "restarts"), [(2.0, 300.0, True), (None, 300.0, False), (40.0, 300.0, False), (2.0, 9.0, False)]
)
def test_docker_restarts_on_a_node_that_is_down_only_if_a_manager_answers_it(
    hosts: Hosts, answered: Any, uptime: float, restarts: bool
) -> None:
    next(each for each in hosts["node1"]["swarm"]["nodes"] if each["hostname"] == "node3")["state"] = "down"
    hosts["node3"]["details"] = {"answered": answered}
    hosts["node3"]["units"]["docker"]["uptime"] = uptime
    (found,) = diagnose(hosts)
    assert (found.id, found.cause.startswith("not known")) == ("F45", not restarts)
    assert list(plan_repairs([found.shown()])["restarts"]) == (["node3"] if restarts else [])


def test_ipsec_states_that_went_with_the_gossip_restart_no_other_node() -> None:
    """Engine 29 deletes the states for a node together with its forwarding entries."""
    hosts = recorded("engine-29.7")
    lost = address(hosts, "node3")
    for name in ("node1", "node2"):
        hosts[name]["reach"][lost]["7946/tcp"] = "timed out"
        ipsec = hosts[name]["kernel"]["ipsec"]
        ipsec["states"] = [state for state in ipsec["states"] if lost not in (state["from"], state["to"])]
        ipsec["policies"] = [policy for policy in ipsec["policies"] if policy["to"] != lost]
        for state in hosts[name]["namespaces"].values():
            state["forwarding"] = {mac: vtep for mac, vtep in state.get("forwarding", {}).items() if vtep != lost}
    assert [(found.id, found.host) for found in diagnose(hosts)] == [("F01", "node3")]
