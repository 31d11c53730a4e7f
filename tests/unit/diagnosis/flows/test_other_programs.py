# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Other programs on a node: the finding names them, and its fix keeps their rules and their clients. Also IPv6, and each address."""

import math
import os
import socket
import struct
import subprocess
import time
from contextlib import ExitStack
from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.kernel import netlink
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence import read_flows, read_host
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.activity import FailedConnection
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.cluster import read_cluster
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.read_attempts import read_unanswered
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.flows.owners import PROGRAMS, Installed
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.settings import files
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.checks import find_causes
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.host_checks.checks_gwbridge import bridge_hints
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.service_checks.task_reach import observe_reach
from ansible_collections.meshwork.swarm.plugins.plugin_utils._packet_trace.trace import trace
from fakes.evidence import recorded

from .node import ADDRESS, LIMIT, PEER, SERVER, STRANGER, WEB, Node, shell
from .test_faults import LIMITED, LONG, OPEN, OUT, SHORT, inject, lines, nft

pytestmark = [
    pytest.mark.namespaces,
    pytest.mark.skipif(os.geteuid() != 0 or not Path("/dev/net/tun").exists(), reason="needs root and TUN"),
    pytest.mark.programs("ip", "nft", "iptables", "ip6tables", "ipset", "sysctl"),
]

POD = f"{SERVER}:8000"
KUBERNETES = f"""iptables -t nat -N KUBE-SERVICES; iptables -t nat -N KUBE-SEP-POD
iptables -t nat -A KUBE-SEP-POD -p tcp -j DNAT --to-destination {POD}
iptables -t nat -A KUBE-SERVICES -d {ADDRESS} -p tcp --dport 8080 -j KUBE-SEP-POD
iptables -t nat -A KUBE-SERVICES -d 10.43.0.80 -p tcp --dport 80 -j KUBE-SEP-POD
iptables -t nat -A KUBE-SERVICES -d 10.97.1.13 -p tcp --dport 8080 -j KUBE-SEP-POD
iptables -t nat -I PREROUTING -j KUBE-SERVICES; iptables -t nat -I OUTPUT -j KUBE-SERVICES"""
BLOCKLIST = f"""ipset create blocklist hash:net; for net in {STRANGER} 198.51.100.0/24 172.16.0.0/12; do ipset add blocklist $net; done
iptables -I DOCKER-USER -m set --match-set blocklist dst -j DROP; iptables -I DOCKER-USER -m set --match-set blocklist src -j DROP"""
SECOND_SERVER = (WEB, PEER, 8000)
ADDRESS6, CLIENT6 = "fd97::d", "fd99::7"
OPEN6 = (CLIENT6, ADDRESS6, 9100)
ROUTER6 = "ip -6 route add default via fd97::1"


@pytest.fixture
def node(monkeypatch):
    monkeypatch.setattr(read_flows, "SECONDS", math.inf)
    with ExitStack() as stack:
        yield Node(stack)


@pytest.fixture
def dual_stack(node):
    """The sockets are those of docker-proxy for 9100, and of dockerd for 8080."""
    shell(f"ip address add {ADDRESS6}/64 dev eth0 nodad")
    with node.outside():
        shell(f"ip address add fd97::1/64 dev port0 nodad; ip address add fe80::1/64 dev port0 nodad; ip address add {CLIENT6} dev lo")
    with socket.create_server(("::", 9100), family=socket.AF_INET6), socket.create_server(("::", 8080), family=socket.AF_INET6):
        yield node


def rules():
    saved = subprocess.run(["sh", "-c", "iptables-save; nft -s list table inet own"], capture_output=True, text=True, check=False)
    return {line for line in saved.stdout.splitlines() if not line.startswith(("#", ":"))}


def follow(findings):
    """Run the commands, which must keep each rule."""
    before = rules()
    shell("\n".join(lines(findings)))
    assert before <= rules()


def with_links(node):
    hosts = node.evidence()
    hosts["node3"]["kernel"]["links"]["eth1"] = netlink.links()["eth1"]
    return hosts


def test_the_fix_for_a_port_of_kubernetes_keeps_its_other_addresses(node):
    inject(node, KUBERNETES, LIMITED)
    (finding,) = node.findings()
    assert "Docker and Kubernetes both claim the port" in finding.fix
    assert "reach another program" in finding.impact
    terms = f"-p tcp --dport 8080 -d {ADDRESS} -j DOCKER-INGRESS"
    assert lines([finding]) == [f"iptables -t nat -I {hook} 1 {terms}" for hook in ("PREROUTING", "OUTPUT")]
    follow([finding])
    assert node.connects(*LIMITED, LONG)
    assert node.connects(ADDRESS, "10.43.0.80", 80, LONG)
    assert not node.connects(STRANGER, ADDRESS, 8080, SHORT)
    assert node.findings() == []


def test_one_fix_leads_a_node_port_past_all_its_pods(node):
    script = ["iptables -t nat -N KUBE-SVC; iptables -t nat -I PREROUTING -p tcp --dport 9100 -m addrtype --dst-type LOCAL -j KUBE-SVC"]
    script += [
        f"iptables -t nat -A KUBE-SVC {match} -j DNAT --to 10.42.0.8" for match in ("-m statistic --mode random --probability 0.5", "")
    ]
    inject(node, "\n".join(script), OPEN)
    assert lines(node.findings()) == ["iptables -t nat -I PREROUTING 1 -p tcp --dport 9100 -m addrtype --dst-type LOCAL -j DOCKER"]
    follow(node.findings())
    assert node.connects(*OPEN, LONG)


@pytest.mark.parametrize(
    ("script", "connection"),
    [
        (
            "iptables -t nat -I PREROUTING -p tcp --dport 9000:9200 -j REDIRECT --to-ports 9",
            OPEN,
        ),
        (nft("prerouting priority -110", "tcp dport 9100 dnat ip to 10.97.0.99; tcp dport 9000 redirect to :5432", "nat"), OPEN),
        ("iptables -t raw -I PREROUTING -p tcp ! --dport 9000 ! --sport 5432 -i eth0 -j NOTRACK", OPEN),
        ("iptables -t nat -I POSTROUTING -o eth0 -j ACCEPT", OUT),
        (nft("postrouting priority 90", "oifname eth0 ip saddr 172.16.0.0/12 snat ip to 10.97.0.99", "nat"), OUT),
        ("iptables -I DOCKER-USER -p tcp --dport 8080 -j DROP", OPEN),
    ],
)
def test_no_fix_deletes_a_rule_that_is_not_dockers(node, script, connection):
    inject(node, script, connection)
    follow(node.findings() + node.hints())
    assert node.connects(*connection, LONG)


def test_a_transparent_proxy_keeps_the_other_servers(node):
    inject(node, "iptables -t nat -A PREROUTING -p tcp --dport 8000:8001 -j REDIRECT --to-ports 9", OUT)
    (hint,) = node.hints()
    follow([hint])
    assert node.connects(*OUT, LONG)
    assert not node.connects(*SECOND_SERVER, SHORT)


def test_a_redirected_port_of_the_swarm_gets_an_exception(node):
    shell("iptables -t nat -A PREROUTING -p tcp --dport 7000:8000 -j REDIRECT --to-ports 9")
    (denied,) = node.evidence()["node3"]["firewall"]["denied"]
    assert denied["fixes"][PEER]["commands"] == [f"iptables -t nat -I PREROUTING 3 -s {PEER} -p tcp --dport 7946 -j ACCEPT"]


def test_a_blocklist_with_private_ranges_needs_one_fix_and_still_blocks(node):
    inject(node, BLOCKLIST, OUT)
    findings = node.findings()
    assert all(
        "the set blocklist has the entry 172.16.0.0/12, which covers Docker's subnet 172.18.0.0/16" in each.cause for each in findings
    )
    assert set(lines(findings)) == {"ipset -exist add blocklist 172.18.0.0/16 nomatch"}
    follow(findings)
    assert all(node.connects(*connection, LONG) for connection in (LIMITED, OUT, SECOND_SERVER))
    assert not node.connects(*OPEN, SHORT)
    assert not node.connects(WEB, STRANGER, 8000, SHORT)
    assert (node.findings(), node.hints()) == ([], [])


@pytest.mark.parametrize(
    "script",
    [
        nft("forward priority -1", "ip saddr { 172.16.0.0/12, 198.51.100.0/24 } drop"),
        "iptables -I DOCKER-USER -s 172.16.0.0/12 -j DROP",
        "iptables -t raw -I PREROUTING -p tcp -j NOTRACK",
        "iptables -I DOCKER-USER -p tcp --dport 8000 -j DROP",
    ],
)
def test_the_first_fix_covers_all_servers_that_a_rule_drops(node, script):
    inject(node, script, OUT)
    follow(node.findings())
    assert all(node.connects(*connection, LONG) for connection in (OUT, SECOND_SERVER))


@pytest.mark.parametrize(
    "script",
    [
        "iptables -A DOCKER-USER -d 10.1.1.1 -j RETURN; iptables -A DOCKER-USER -i docker_gwbridge -m conntrack --ctdir ORIGINAL -j DROP",
        f"iptables -A DOCKER-USER -p tcp --dport 8000 -j DROP; iptables -A DOCKER-USER -d {PEER} -p tcp --dport 8000 -j REJECT",
    ],
)
def test_a_list_of_allowed_or_forbidden_servers_stays_in_force(node, script):
    inject(node, script, OUT)
    follow(node.findings())
    assert node.connects(*OUT, LONG)
    assert not node.connects(*SECOND_SERVER, SHORT)


@pytest.mark.parametrize("interfaces", [["veth0"], ["docker_gwbridge"], ["veth0", "docker_gwbridge"]])
def test_a_default_route_on_an_interface_of_docker_is_the_cause(node, interfaces):
    routes = [f"ip address add 169.254.23.7/16 dev {name}; ip route prepend default dev {name} scope link" for name in interfaces]
    inject(node, "\n".join(routes), OPEN)
    node.more = {"nameservers": {"10.99.0.53": "no response"}}
    (case,) = find_causes(read_cluster(node.evidence()))
    assert "names" in case.causes
    assert case.finding.cause.startswith(f"route `default dev {interfaces[-1]}`")
    assert sorted(lines([case.finding])) == sorted(f"ip route del default dev {name}" for name in interfaces)
    (path,) = trace(node.evidence(), "client", "node3:9100")
    assert not path.arrives
    assert path.hops[0].found.endswith("arrives on eth0")
    follow([case.finding])
    assert all(node.connects(*connection, LONG) for connection in (OPEN, OUT))
    assert (node.findings(), node.hints()) == ([], [])


def test_a_later_success_cancels_a_failed_connection(node):
    with node.inside():
        shell("iptables -A OUTPUT -m conntrack --ctstate INVALID")
    shell("iptables -I DOCKER-USER -p tcp --dport 8000:8001 -j DROP")
    with node.outside():
        server = socket.create_server(("", 8001))
    assert not any(node.connects(WEB, SERVER, port, SHORT) for port in (8000, 8001))
    shell("iptables -F DOCKER-USER")
    with server, node.inside():
        assert {failed.port for failed in read_unanswered()} == {8000, 8001}
        with socket.create_connection((SERVER, 8001), LONG) as client:
            server.accept()[0].close()
            assert client.recv(1) == b""
        deadline = time.monotonic() + LONG
        while len(read_unanswered()) > 1 and time.monotonic() < deadline:
            time.sleep(0.05)
        assert [failed.port for failed in read_unanswered()] == [8000]


def test_a_failed_connection_has_its_age(node):
    node.failed.append(FailedConnection(SERVER, 8000, count=5, age=70.0))
    seen = [each.seen for each in observe_reach(read_cluster(node.evidence()))]
    assert seen == [f"its connections to {SERVER}:8000 get no answer (the last one 70 s ago)"]


def advertise(node):
    with node.outside(), socket.socket(socket.AF_INET6, socket.SOCK_RAW, socket.IPPROTO_ICMPV6) as router:
        router.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_MULTICAST_HOPS, 255)
        port = socket.if_nametoindex("port0")
        router.bind(("fe80::1", 0, 0, port))
        router.sendto(struct.pack("!BBHBBHII", 134, 0, 0, 64, 0, 1800, 0, 0), ("ff02::1", 0, 0, port))


def test_forwarding_that_removes_the_default_route_of_ipv6_is_found(dual_stack):
    node = dual_stack
    advertise(node)
    assert node.connects(*OPEN6, LONG)
    assert (node.findings(), node.hints()) == ([], [])
    inject(node, "sysctl -w net.ipv6.conf.all.forwarding=1", OPEN6)
    (finding,) = node.findings()
    assert (finding.id, finding.subject) == ("F13", "port 9100/tcp")
    assert lines([finding]) == ["sysctl -w net.ipv6.conf.eth0.accept_ra=2"]
    assert [path.cause.cause for path in trace(node.evidence(), "client", f"[{ADDRESS6}]:9100")] == [finding.cause]
    assert [path.arrives for path in trace(node.evidence(), "client", "node3:9100")] == [True]
    follow([finding])
    advertise(node)
    assert node.connects(*OPEN6, LONG)
    assert node.findings() == []


@pytest.mark.parametrize(
    "script",
    ["", ROUTER6, f"{ROUTER6}; sysctl -w net.ipv6.conf.all.forwarding=1", f"{ROUTER6}; iptables -A INPUT -p tcp --dport 9100 -j DROP"],
)
def test_a_healthy_node_with_ipv6_has_no_finding_and_no_hint(dual_stack, script):
    shell(script)
    assert (dual_stack.findings(), dual_stack.hints()) == ([], [])
    assert [path.arrives for path in trace(dual_stack.evidence(), "client", "[FD97:0::d]:9100")] == [True]


@pytest.mark.parametrize(
    ("script", "is_finding"),
    [
        ("ip6tables -A INPUT -p ipv6-icmp -j ACCEPT; ip6tables -P INPUT DROP", False),
        (nft("input priority 0", "meta nfproto ipv6 tcp dport 9100 reject"), False),
        ("ip6tables -A OUTPUT -p tcp -j DROP", True),
        ("ip6tables -t nat -A PREROUTING -p tcp -j REDIRECT --to-ports 9", True),
        ("ip -6 route add default dev vpn0 table 52; ip -6 rule add pref 5270 lookup 52", True),
        ("ip -6 route add ::/1 dev vpn0; ip -6 route add 8000::/1 dev vpn0", True),
    ],
)
def test_the_commands_heal_a_port_for_ipv6(dual_stack, script, is_finding):
    node = dual_stack
    inject(node, f"{ROUTER6}; {script}", OPEN6)
    findings, hints = node.findings(), node.hints()
    assert (len(findings), len(hints)) == (is_finding, not is_finding)
    follow(findings + hints)
    assert node.connects(*OPEN6, LONG)
    assert (node.findings(), node.hints()) == ([], [])


def test_ufw_is_a_finding_for_a_listed_ipv6_client(dual_stack):
    node = dual_stack
    shell(f"{ROUTER6}; ip6tables -N ufw6-user-input; ip6tables -A INPUT -j ufw6-user-input; ip6tables -P INPUT DROP")
    node.installed = Installed(PROGRAMS)
    assert lines(node.hints()) == ["ufw allow proto tcp from ::/0 to any port 9100"]
    node.limit = {**LIMIT, "port": 9100, "sources": ["fd99::/64"]}
    assert lines(node.findings()) == ["ufw allow proto tcp from fd99::/64 to any port 9100"]


def test_a_trace_says_that_the_routing_mesh_of_this_engine_lacks_ipv6(dual_stack):
    dual_stack.limit = {**LIMIT, "port": 1}
    (path,) = trace(dual_stack.evidence(), "client", f"[{ADDRESS6}]:8080")
    assert (path.arrives, "Engine 29.8" in path.hops[-1].found) == (False, True)


def test_a_trace_follows_the_second_address_of_a_node(node):
    assert [path.arrives for path in trace(with_links(node), "client", "10.97.1.13:9100")] == [True]
    inject(node, "iptables -I DOCKER-USER -i eth1 -j DROP", ("10.97.1.1", "10.97.1.13", 9100))
    assert (node.findings(), node.hints()) == ([], [])
    (path,) = trace(with_links(node), "client", "10.97.1.13:9100")
    assert (path.arrives, path.request.address) == (False, "10.97.1.13")
    assert "-i eth1 -j DROP" in path.hops[-1].found
    with pytest.raises(SwarmError, match="is no running container, service or host"):
        trace(with_links(node), "client", "172.18.0.1:9100")


@pytest.mark.parametrize(
    ("folder", "state", "cause", "path", "text"),
    [
        (
            "NETWORKD_LINKS",
            "ADMIN_STATE=configured\nNETWORK_FILE=/etc/systemd/network/20-wired.network\n",
            "systemd-networkd manages the interfaces of containers, because /etc/systemd/network/20-wired.network matches them",
            files.NETWORKD_FILE,
            files.networkd_text(),
        ),
        (
            "NETWORKMANAGER_DEVICES",
            "[device]\nmanaged=true\n",
            "NetworkManager manages the interfaces of containers",
            files.NETWORKMANAGER_FILE,
            files.networkmanager_text(),
        ),
    ],
    ids=["networkd", "NetworkManager"],
)
def test_one_finding_names_the_manager_of_the_interfaces(monkeypatch, tmp_path, folder, state, cause, path, text):
    hosts = recorded("engine-29.7")
    kernel = hosts["node3"]["kernel"]
    ports = {name: link for name, link in kernel["links"].items() if link["kind"] == "veth"}
    for name in ("NETWORKD_LINKS", "NETWORKMANAGER_DEVICES"):
        monkeypatch.setattr(read_host, name, tmp_path if name == folder else tmp_path / "none")
    for link in ports.values():
        (tmp_path / str(link["index"])).write_text(state)
    monkeypatch.setattr(read_host, "RUNNING_UNITS", tmp_path)
    assert read_host._managed(kernel["links"]) == {}
    for unit in (files.NETWORKD, files.NETWORKMANAGER):
        (tmp_path / f"invocation:{unit}").symlink_to("id")
    kernel["managed"] = read_host._managed(kernel["links"])
    assert find_causes(read_cluster(hosts)) == ()
    assert [hint.text.startswith(cause) for hint in bridge_hints(read_cluster(hosts))] == [True]
    for link in ports.values():
        link["master"] = 0
    (case,) = find_causes(read_cluster(hosts))
    assert (case.finding.id, case.finding.cause) == ("F105", cause)
    write, *others = lines([case.finding])
    assert others[-3:] == [f"ip link set dev {name} master docker_gwbridge" for name in sorted(ports)]
    shell(write.replace(path, str(tmp_path / "file")))
    assert (tmp_path / "file").read_text() == text
