# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The path of a packet through the recorded evidence of a healthy cluster, and through the same cluster with a fault."""

import re
from collections.abc import Callable

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.plugin_utils._packet_trace.probe import plan_probe, with_counters
from ansible_collections.meshwork.swarm.plugins.plugin_utils._packet_trace.report import WIDTH, render
from ansible_collections.meshwork.swarm.plugins.plugin_utils._packet_trace.trace import trace
from fakes.evidence import Hosts, balancer, container, destroy, network, recorded


@pytest.fixture
def hosts() -> Hosts:
    return recorded()


def report(hosts: Hosts, source: str, to: str, details: bool = False) -> list[str]:
    return [line for line, _color in render(trace(hosts, source, to), details=details)]


def test_each_hop_has_a_line(hosts: Hosts) -> None:
    assert report(hosts, "web.1", "agent:8080") == [
        "",
        "web.1 on node2 -> agent on node3",
        "  node2  DNS        agent is 10.20.1.2, its virtual IP (VIP) on network front",
        "  node2  balancer   lb_uhj1cr36z marks packets to 10.20.1.2 with 257",
        "  node2  IPVS       mark 257 has the backends: 10.20.1.11, 10.20.1.23",
        "  node2  SNAT       lb_uhj1cr36z makes itself the source, so that it gets the reply",
        "  node2  neighbor   10.20.1.11 has the MAC address 02:42:0a:14:01:0b",
        "  node2  FDB        02:42:0a:14:01:0b is behind VTEP 10.97.0.12, with VNI 4098",
        "  node2  route      10.97.0.12 through eth0, from 10.97.0.13, MTU 1500",
        "  node3  VXLAN      the packet arrives on bridge br0 of network front",
        "  node3  reply      10.20.1.22 is behind VTEP 10.97.0.13",
        "  node2  ping       node3 answers over network front, also packets of full size",
        "  node3  container  agent listens on 8080/tcp",
        "",
        "web.1 on node2 -> agent on node2: arrives",
        "",
        "The packet arrives on all 2 paths.",
    ]


@pytest.mark.parametrize(
    ("source", "to", "lookups"),
    [
        ("api.1", "web", "DNS balancer IPVS SNAT neighbor FDB IPsec route VXLAN reply ping container"),
        ("web.1", "tasks.agent", "DNS neighbor FDB route VXLAN reply ping container"),
        ("web.1", "api", "DNS neighbor FDB IPsec route VXLAN reply ping container"),
        ("api.1", "10.20.2.4", "balancer IPVS SNAT neighbor FDB IPsec route VXLAN reply ping container"),
        ("api.1", "10.20.2.7:8080", "neighbor FDB IPsec route VXLAN reply ping container"),
        ("api.1", "web.1", "neighbor FDB IPsec route VXLAN reply ping container"),
        ("client", "8080", "firewall balancer IPVS SNAT neighbor FDB route VXLAN reply ping container"),
        ("client", "web", "firewall balancer IPVS SNAT neighbor FDB route VXLAN reply ping container"),
        ("client", "9100", "firewall container"),
        ("node1", "node3:8080", "route firewall balancer IPVS SNAT neighbor FDB route VXLAN reply ping container"),
        ("api.1", "node3:8080", "bridge route firewall balancer IPVS SNAT neighbor FDB route VXLAN reply ping container"),
    ],
)
def test_all_paths_arrive_in_a_healthy_swarm(hosts: Hosts, source: str, to: str, lookups: str) -> None:
    """The longest path has the expected hops."""
    paths = trace(hosts, source, to)
    assert [path.hops[-1].found for path in paths if not path.arrives] == []
    longest = max(paths, key=lambda path: len(path.hops))
    assert " ".join(hop.lookup for hop in longest.hops) == lookups


def remove_tasks(hosts: Hosts) -> None:
    """No task of agent runs, which publishes port 9100 in host mode."""
    for host in hosts.values():
        host["containers"] = [each for each in host["containers"] if each["service"] != "agent"]
        for each in host["networks"].values():
            each["services"].get("agent", {}).update(tasks=[])


def remove_manager(hosts: Hosts) -> None:
    """The run has --limit node2,node3."""
    del hosts["node1"]


def stop_engine(hosts: Hosts) -> None:
    hosts["node3"].update(engine={"error": "No Engine answers"}, networks={}, containers=[])


def close_port(hosts: Hosts) -> None:
    """A rule on node3 drops VXLAN from node2."""
    rule = "iptables: -A INPUT -p udp -m udp --dport 4789 -j DROP"
    hosts["node3"]["firewall"]["denied"].append(
        {"port": "4789/udp", "direction": "in", "rule": rule, "partial": False, "peers": ["10.97.0.13"]}
    )
    (denied,) = hosts["node3"]["firewall"]["denied"]
    denied["fixes"] = {peer: {"commands": ["iptables -D INPUT 1"]} for peer in denied["peers"]}
    lose_pings(hosts)


def lose_pings(hosts: Hosts) -> None:
    """Packets between node2 and node3 are lost."""
    for host, vtep in (("node2", "10.97.0.12"), ("node3", "10.97.0.13")):
        for ping in hosts[host]["pings"]:
            if ping["vtep"] == vtep:
                ping.update(small=False, full=False)


def stop_task(hosts: Hosts) -> None:
    """web.1 was rejected again and again."""
    tasks = hosts["node1"]["swarm"]["tasks"]
    for task in [each for each in tasks if each["service"] == "web" and each["slot"] == 1]:
        tasks.remove(task)
        tasks += [
            {**task, "id": f"failed{number}", "state": "rejected", "age": 60.0 + number, "error": "No such image: web:2"}
            for number in (0, 1)
        ]
    hosts["node2"]["containers"] = [each for each in hosts["node2"]["containers"] if each["service"] != "web"]


def forget(hosts: Hosts) -> None:
    """node2 has no forwarding entries on network front."""
    network(hosts, "node2", "front")["forwarding"].clear()


def lose_way_out(hosts: Hosts) -> None:
    """The routing mesh of node2 has no default route."""
    del balancer(hosts, "node2", "ingress")["routes"]["0.0.0.0/0"]
    for host in hosts.values():
        host["requests"] = [{"address": "10.97.0.13", "port": 8080, "sent": 2, "failed": {"timed out": 2}}]


def flush_ipsec(hosts: Hosts) -> None:
    hosts["node2"]["kernel"]["ipsec"] = {"states": [], "policies": []}


FAULTS: dict[str, tuple[Callable[[Hosts], object], str, str, str, str]] = {
    "no neighbor": (
        lambda hosts: network(hosts, "node2", "front")["neighbors"].clear(),
        "web.1 agent",
        "node2 neighbor",
        "F106",
        "ip neigh",
    ),
    "no forwarding entry": (forget, "web.1 agent", "node2 FDB", "F106", "bridge fdb"),
    "no entry for the reply": (
        lambda hosts: network(hosts, "node3", "front")["neighbors"].clear(),
        "web.1 agent",
        "node3 neighbor",
        "F106",
        "",
    ),
    "IPVS is empty": (lambda hosts: balancer(hosts, "node2", "front").update(ipvs={}), "web.1 agent", "node2 IPVS", "F49", "ipvsadm -A"),
    "no load balancer": (lambda hosts: destroy(hosts, "node2", "lb_uhj1cr36z"), "web.1 agent", "node2 balancer", "F114", "Docker"),
    "no forwarding by the kernel": (
        lambda hosts: hosts["node1"]["kernel"]["parameters"].update({"net/ipv4/ip_forward": "0"}),
        "client node1:8080",
        "node1 kernel",
        "F28",
        "sysctl -w",
    ),
    "a bridge without its address": (
        lambda hosts: hosts["node2"]["kernel"]["links"]["docker_gwbridge"].update(addresses=[]),
        "client node2:8080",
        "node2 bridge",
        "F21",
        "ip address add",
    ),
    "a task without its routes": (
        lambda hosts: container(hosts, "node3", "agent")["routes"].clear(),
        "web.1 agent",
        "node3 container",
        "F107",
        "ip route add",
    ),
    "a rule in a task": (
        lambda hosts: container(hosts, "node2", "web").update(denied=["-A INPUT -j DROP"]),
        "client node1:8080",
        "node2 container",
        "F63",
        "docker rm",
    ),
    "a dead port that no hop explains": (lose_way_out, "client node2:8080", "node2 connection", "F49", "ip route add default"),
    "no IPsec state": (flush_ipsec, "web.1 web.2", "node2 IPsec", "F73", "Restart Docker"),
    "no ingress sandbox": (
        lambda hosts: destroy(hosts, "node3", "ingress_sbox"),
        "client node3:8080",
        "node3 balancer",
        "F54",
        "",
    ),
    "a closed port": (close_port, "web.1 agent", "node3 firewall", "F01", "iptables -D INPUT"),
    "packets are lost between hosts": (lose_pings, "web.1 agent", "node2 ping", "F01", "4789/udp"),
    "a stopped Engine": (stop_engine, "client node3:8080", "node3 host", "F102", ""),
    "a task that does not run": (stop_task, "api.1 web.1", "node2 task", "F111", "image"),
    "a paused container": (
        lambda hosts: hosts["node3"]["containers"][0].update(state="paused"),
        "web.1 agent",
        "node3 container",
        "F109",
        "unpause",
    ),
    "no program on the port": (lambda hosts: None, "web.1 agent:80", "node3 container", "", "listen on 80/tcp"),
    "a program for localhost only": (
        lambda hosts: container(hosts, "node3", "agent")["listening"].update({"8080/tcp": ["127.0.0.1"]}),
        "web.1 agent:8080",
        "node3 container",
        "",
        "0.0.0.0",
    ),
    "no common network": (lambda hosts: None, "agent api", "node2 DNS", "", "Add a network of api"),
    "no published port": (lambda hosts: None, "client api", "client port", "", "publish"),
    "no task with a port in host mode": (remove_tasks, "client 9100", "swarm task", "", "docker service ps agent"),
    "no task behind a name": (remove_tasks, "web.1 tasks.agent", "node2 DNS", "", "docker service ps agent"),
    "no manager in the run": (remove_manager, "client 8080", "client port", "", "on all hosts"),
    "no DNS": (lambda hosts: container(hosts, "node2", "web").update(dns=False), "web.1 agent", "node2 DNS", "F107", "docker rm"),
}
"""The change of the evidence, the source and the destination, the hop where the packet ends, the finding, and a part of the fix."""


@pytest.mark.parametrize("fault", FAULTS)
def test_a_fault_ends_the_path_at_its_hop(hosts: Hosts, fault: str) -> None:
    inject, words, end, finding, fix = FAULTS[fault]
    source, to = words.split()
    inject(hosts)
    path = next(path for path in trace(hosts, source, to) if not path.arrives)
    assert f"{path.hops[-1].host} {path.hops[-1].lookup}" == end
    assert (path.cause.id if path.cause else "") == finding
    assert fix in path.fix
    assert report(hosts, source, to)[-1] != ""


@pytest.mark.parametrize(
    ("source", "to", "message"),
    [
        ("web.1", "wbe", "to: wbe is no running container, service or host. Use one of agent, api, web"),
        ("wbe", "web", "from: wbe is no running container, service or host."),
        ("client", "node1", "to: node1 is a host. Add a published port, for example node1:8080."),
        ("web.1", "api:http", "to: http is not a port."),
        ("client", "53/sctp", "to: sctp is not a protocol."),
    ],
)
def test_unknown_names_are_errors(hosts: Hosts, source: str, to: str, message: str) -> None:
    with pytest.raises(SwarmError, match=f"^{re.escape(message)}"):
        trace(hosts, source, to)


@pytest.mark.parametrize("to", ["[fd97::11]:8080", "10.97.0.11:8080"])
def test_a_host_can_be_given_by_its_address(hosts: Hosts, to: str) -> None:
    hosts["node1"]["membership"]["node_addr"] = to.rpartition(":")[0].strip("[]")
    assert {path.to.rpartition(" ")[2] for path in trace(hosts, "client", to)} == {"node1"}
    with pytest.raises(SwarmError, match="is a host"):
        trace(hosts, "client", to.rpartition(":")[0])


def test_many_paths_stay_readable(hosts: Hosts) -> None:
    for host in hosts:
        state = balancer(hosts, host, "ingress")
        state["ipvs"] = {str(state["ports"]["8080/tcp"]): {f"10.20.0.{last}": 1 for last in range(100, 140)}}
    lines = report(hosts, "client", "8080")
    assert max(map(len, lines)) <= WIDTH
    assert "97 more paths (-v shows them)" in lines
    assert [line for line in lines if line.startswith("Fix: ")] == [f"Fix: Run on {host}:" for host in hosts]


def test_details_show_all_hops(hosts: Hosts) -> None:
    assert len([line for line in report(hosts, "client", "8080", details=True) if " container " in line]) == 6


def test_a_probe_uses_the_namespace_of_the_source(hosts: Hosts) -> None:
    (planned,) = plan_probe(trace(hosts, "web.1", "agent:8080"))["node2"]["requests"]
    assert planned["namespace"] in hosts["node2"]["namespaces"]
    assert (planned["address"], planned["port"], planned["count"]) == ("10.20.1.2", 8080, 4)


def test_a_probe_of_a_client_comes_from_another_host(hosts: Hosts) -> None:
    plan = plan_probe(trace(hosts, "client", "node1:8080"))
    assert [(host, each["address"]) for host, found in plan.items() for each in found["requests"]] == [("node2", "10.97.0.11")]


def test_the_hops_show_their_packets(hosts: Hosts) -> None:
    paths = trace(hosts, "web.1", "agent:8080")
    plan = plan_probe(paths)
    before, after = ({host: dict.fromkeys(each["counters"], value) for host, each in plan.items()} for value in (100, 107))
    counted = with_counters(paths, before, after)
    path = max(counted, key=lambda path: len(path.hops))
    assert [hop.lookup for hop in path.hops if hop.found.endswith("(7 packets)")] == ["FDB", "VXLAN", "container"]


def test_a_failed_connection_counts_although_the_state_is_correct(hosts: Hosts) -> None:
    answer = {"source": "web.1 on node2", "address": "10.20.1.2", "port": 8080, "count": 4, "answered": 3, "errors": {"timed out": 1}}
    lines = [line for line, _color in render(trace(hosts, "web.1", "agent:8080"), [answer])]
    assert "4 connections from web.1 on node2 to 10.20.1.2:8080: 1 timed out" in lines
    assert "Connections fail, although the state of all hops is correct." in lines[-2]


def test_a_path_ends_at_a_task_that_rejects_the_port(hosts: Hosts) -> None:
    container(hosts, "node2", "web")["rejected"] = ["8080/tcp"]
    text = " ".join(" ".join(report(hosts, "client", "node2:8080")).split())
    assert "rejects port 8080/tcp" in text and "Use two different ports" in text
