# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Each fault breaks a real connection. The finding names it, and its commands heal it without opening the limited port."""

import math
import os
from contextlib import ExitStack
from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.kernel import netlink
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.host import Host
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence import read_flows
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.activity import FailedConnection
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.read_network_state import read_drops
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.flows.owners import PROGRAMS, Installed
from ansible_collections.meshwork.swarm.plugins.plugin_utils._packet_trace.probe import plan_probe
from ansible_collections.meshwork.swarm.plugins.plugin_utils._packet_trace.report import render
from ansible_collections.meshwork.swarm.plugins.plugin_utils._packet_trace.trace import trace

from .node import ADDRESS, CLIENT, PEER, SERVER, STRANGER, WEB, Node, shell

pytestmark = [
    pytest.mark.namespaces,
    pytest.mark.skipif(os.geteuid() != 0 or not Path("/dev/net/tun").exists(), reason="needs root and TUN"),
    pytest.mark.programs("ip", "nft", "iptables", "iptables-legacy", "ipset", "sysctl"),
]

LIMITED, OPEN, OUT, TO_HOST = (CLIENT, ADDRESS, 8080), (STRANGER, ADDRESS, 9100), (WEB, SERVER, 8000), (WEB, "172.18.0.1", 5432)
SHORT, LONG = 0.1, 20.0
"""The seconds for a connection that must fail, and for one that must work."""
STALE = "iptables -t nat -I DOCKER ! -i docker_gwbridge -p tcp --dport 9100 -j DNAT --to-destination 172.18.0.17:8080"
EXIT_NODE = "ip route add default dev vpn0 table 52; ip route add throw 10.97.0.0/24 table 52; ip rule add pref 5270 lookup 52"
VPN = f"{EXIT_NODE}; ip route add throw 172.18.0.0/16 table 52"
WG_QUICK = """ip route add default dev vpn0 table 51820; ip rule add not fwmark 51820 table 51820
ip rule add table main suppress_prefixlength 0; sysctl -w net.ipv4.conf.all.src_valid_mark=1 net.ipv4.conf.all.rp_filter=1"""
OPENVPN = "ip route add 0.0.0.0/1 dev vpn0; ip route add 128.0.0.0/1 dev vpn0"
ALLOW_LIST = "iptables -I DOCKER-USER -i eth0 ! -s 10.97.0.0/24 -j DROP; iptables -I DOCKER-USER -i eth0 -s 10.99.0.7 -j RETURN"
UPLINK = "ip route add default via 10.97.1.1 table 100"
BRIDGE = "ip link add br9 type bridge; ip link set br9 up; ip address add dev br9"
ESTABLISHED = "iptables -I DOCKER-USER -m conntrack --ctstate ESTABLISHED,RELATED -j RETURN"
UFW_DOCKER = f"""iptables -N ufw-user-forward; iptables -N ufw-docker-logging-deny; iptables -A ufw-docker-logging-deny -j DROP
iptables -A DOCKER-USER -j ufw-user-forward; iptables -A DOCKER-USER -s 10.0.0.0/8,172.16.0.0/12 -j RETURN
iptables -A DOCKER-USER -d 172.16.0.0/12 -p tcp --syn -j ufw-docker-logging-deny; {ESTABLISHED}"""
FAIL2BAN = f"iptables -N f2b-web; iptables -I DOCKER-USER -j f2b-web; iptables -A f2b-web -s {CLIENT} -j REJECT"
CROWDSEC = f"""ipset create crowdsec-blacklists hash:net; ipset add crowdsec-blacklists {CLIENT}
iptables -I DOCKER-USER -m set --match-set crowdsec-blacklists src -j DROP"""


def nft(hook, rules, kind="filter"):
    return f"nft 'table inet own {{ chain own {{ type {kind} hook {hook}; {rules}; }}; }}'"


FAULTS = {
    "stale DNAT": (STALE, OPEN, "172.18.0.17:8080 (probably from Docker)"),
    "a VPN takes the replies": (VPN, LIMITED, "default dev vpn0 table 52`, selected by ip rule `5270"),
    "a VPN also takes the bridge": (EXIT_NODE, OPEN, "Tailscale"),
    "wg-quick with a strict rp_filter": (WG_QUICK, LIMITED, "wg-quick"),
    "two routes /1": (OPENVPN, OPEN, "/1 dev vpn0"),
    "a kill switch": (f"{OPENVPN}; iptables -I FORWARD -i docker_gwbridge ! -o vpn0 -j REJECT", LIMITED, "! -o vpn0"),
    "a kill switch by a route": ("ip route add unreachable default table 9; ip rule add iif docker_gwbridge lookup 9", OPEN, "table 9"),
    "an allow list drops replies": (ALLOW_LIST, OUT, "! -s 10.97.0.0/24 -i eth0 -j DROP"),
    "a closed port": ("iptables -I DOCKER-USER -p tcp --dport 8080 -j DROP", OPEN, "--dport 8080 -j DROP"),
    "a rule for the other direction": ("iptables -I DOCKER-USER -p tcp --dport 8000 -j DROP", OUT, "--dport 8000"),
    "a policy of nftables": (nft("forward priority 0", "policy drop"), OPEN, "inet own own is DROP"),
    "a policy behind a VPN": (nft("forward priority 0", "policy drop; ip saddr 10.8.0.0/24 accept"), OPEN, "inet own own is DROP"),
    "a last rule of nftables": (nft("forward priority 0", "ct state established accept; reject"), LIMITED, "reject"),
    "a policy of mangle": ("iptables -t mangle -P FORWARD DROP", LIMITED, "in the table mangle"),
    "a policy of the other backend": ("iptables -V | grep -q legacy && b=nft || b=legacy; iptables-$b -P FORWARD DROP", OUT, "FORWARD"),
    "a drop before the limit": ("iptables -t mangle -I PREROUTING -i eth0 -p tcp --dport 8000:9200 -j DROP", LIMITED, "-t mangle"),
    "bogons in raw": ("iptables -t raw -I PREROUTING -s 172.16.0.0/12 -j DROP", LIMITED, "-t raw"),
    "the published port in raw": (f"iptables -t raw -I PREROUTING -d {ADDRESS} -p tcp --dport 9100 -j DROP", OPEN, "-t raw"),
    "the original port": ("iptables -I DOCKER-USER -m conntrack --ctorigdstport 9100 --ctdir ORIGINAL -j DROP", OPEN, "9100"),
    "a ban of a listed client": (FAIL2BAN, LIMITED, "fail2ban"),
    "a listed client in a set of bans": (CROWDSEC, LIMITED, "CrowdSec"),
    "NOTRACK": ("iptables -t raw -I PREROUTING -p tcp --dport 8080 -j NOTRACK", LIMITED, "-t raw"),
    "REDIRECT": ("iptables -t nat -I PREROUTING -p tcp --dport 9100 -j REDIRECT --to-ports 9", OPEN, "REDIRECT"),
    "DNAT of nftables": (nft("prerouting priority -110", "tcp dport 8080 dnat ip to 10.97.0.99", "nat"), LIMITED, "10.97.0.99"),
    "no DNAT": ("iptables -t nat -I PREROUTING -i eth0 -j RETURN", OPEN, "-i eth0 -j RETURN"),
    "no DNAT after a goto": ("iptables -t nat -N own; iptables -t nat -I PREROUTING -p tcp -g own", OPEN, "-g own"),
    "no SNAT": ("iptables -t nat -I POSTROUTING -o eth0 -j ACCEPT", OUT, "-o eth0 -j ACCEPT"),
    "a lost SNAT": ("iptables -t nat -D POSTROUTING 2", OUT, "no such rule"),
    "SNAT to an old address": ("iptables -t nat -I POSTROUTING -s 172.18.0.0/16 -j SNAT --to 10.97.0.99", OUT, "10.97.0.99"),
    "a blackhole route": ("ip route add blackhole 10.99.0.0/16", LIMITED, "blackhole 10.99.0.0/16"),
    "a rule that rejects the containers": ("ip rule add from 172.18.0.0/16 blackhole", OPEN, "from 172.18.0.0/16 blackhole"),
    "a rule that prohibits": (f"ip rule add to {SERVER} prohibit", OUT, "prohibit"),
    "containers use a second uplink": (f"{UPLINK}; ip rule add from 172.18.0.0/16 lookup 100", OPEN, "dev eth1 table 100"),
    "a mark selects the uplink": (
        f"{UPLINK}; ip rule add fwmark 7 lookup 100; iptables -t mangle -A PREROUTING -i docker_gwbridge -j MARK --set-mark 7",
        LIMITED,
        "fwmark 0x7",
    ),
    "a client of the second uplink": (f"{UPLINK}; ip rule add from 10.97.1.13 lookup 100", (CLIENT, "10.97.1.13", 8080), "dev eth0"),
    "a VPN has the subnet of the clients": ("ip route add 10.99.0.0/24 dev vpn0", LIMITED, "10.99.0.0/24 dev vpn0"),
    "a bridge overlaps the clients": (f"{BRIDGE} 10.99.0.1/24", LIMITED, "dev br9"),
    "a bridge overlaps the server": (f"{BRIDGE} 10.98.0.1/24", OUT, "dev br9"),
    "a server on the host": ("iptables -A INPUT -i eth0 -j ACCEPT; iptables -P INPUT DROP", TO_HOST, "INPUT is DROP"),
}
"""The commands that cause a fault, a connection that it breaks, and a part of the cause."""
HEALTHY = {
    "nothing": "",
    "a strict rp_filter": "sysctl -w net.ipv4.conf.all.rp_filter=1",
    "a VPN for its own subnet": "ip route add 100.64.0.0/10 dev vpn0 table 52; ip rule add lookup 52",
    "listed clients behind a VPN": "ip route add 10.99.0.0/24 dev vpn0",
    "listed clients on another card": "ip route add 10.99.0.0/24 via 10.97.1.1",
    "two next hops": "ip route replace default nexthop via 10.97.0.1 nexthop via 10.97.1.1",
    "bogons": "iptables -t raw -A PREROUTING -s 192.0.2.0/24,192.168.0.0/16 -j DROP",
    "banned strangers": "iptables -I DOCKER-USER -s 198.51.100.0/24 -j DROP; ip route add blackhole 198.51.100.7",
    "a rate limit": "iptables -I DOCKER-USER -m connlimit --connlimit-above 50 -j DROP",
    "a rule for the address before DNAT": f"iptables -I DOCKER-USER -d {ADDRESS} -j DROP",
    "a rule for the address after DNAT": "iptables -t mangle -I PREROUTING -d 172.18.0.0/16 -j DROP",
    "a state before connection tracking": "iptables -t raw -I PREROUTING -m conntrack --ctstate NEW -j DROP",
    "another published port": "iptables -I DOCKER-USER -p tcp -m conntrack --ctorigdstport 8081 -j DROP",
    "other names of Docker's chains": "iptables-save | sed 's/DOCKER/MOBY/g; s/MOBY-USER/DOCKER-USER/g' | iptables-restore",
    "a closed input": "iptables -I INPUT -p tcp --dport 8080 -j DROP",
    "SNAT to its own address": f"iptables -t nat -I POSTROUTING -o eth0 -j SNAT --to {ADDRESS}",
    "a forward chain like that of firewalld": nft(
        "forward priority 10", "ct state established,related accept; ct status dnat accept; iifname docker_gwbridge accept; reject"
    ),
}
INTENDED = {
    "ufw-docker": (UFW_DOCKER, OPEN, "ufw route allow out on docker_gwbridge proto tcp from any to any port 8080"),
    "a ban by a route": (f"ip route add unreachable {CLIENT}", LIMITED, f"ip route del unreachable {CLIENT}/32"),
    "a forbidden server": (
        f"iptables -I DOCKER-USER -d {SERVER} -j DROP",
        OUT,
        f"iptables -I DOCKER-USER 1 -i docker_gwbridge -d {SERVER} -p tcp --dport 8000 -j RETURN",
    ),
}


QUICK = ("stale DNAT", "a VPN takes the replies", "an allow list drops replies", "a drop before the limit", "nothing")


def names(cases):
    return [name if name in QUICK else pytest.param(name, marks=pytest.mark.slow) for name in cases]


@pytest.fixture
def node(monkeypatch):
    monkeypatch.setattr(read_flows, "SECONDS", math.inf)
    with ExitStack() as stack:
        yield Node(stack)


def inject(node, script, connection):
    assert node.connects(*OUT, LONG)
    shell(script)
    assert not node.connects(*connection, SHORT)
    if connection[0] == WEB:
        node.failed.append(FailedConnection(*connection[1:], count=1))


def lines(findings):
    return [command.line for finding in findings for command in finding.commands]


@pytest.mark.parametrize("name", names(FAULTS))
def test_the_commands_heal_the_fault(node, name):
    script, connection, cause = FAULTS[name]
    inject(node, script, connection)
    findings = node.findings()
    print(*(f"{finding.id} {finding.subject}: {finding.seen}\n{finding.cause}\n{finding.whole_fix}" for finding in findings), sep="\n")
    assert any(cause in finding.cause for finding in findings)
    assert len(findings) == (2 if name == "a kill switch" else 1)
    shell("\n".join(lines(findings)))
    assert node.connects(*connection, LONG)
    assert node.connects(*LIMITED, LONG)
    assert not any(node.connects(source, ADDRESS, 8080, SHORT) for source in (STRANGER, PEER))
    assert node.findings() == []


@pytest.mark.parametrize("name", names(HEALTHY))
def test_a_healthy_node_has_no_finding_and_no_hint(node, name):
    shell(HEALTHY[name])
    assert (node.findings(), node.hints()) == ([], [])
    assert all(path.arrives for port in (8080, 9100) for path in trace(node.evidence(), "client", f"node3:{port}"))


@pytest.mark.parametrize("name", INTENDED)
def test_a_block_that_can_be_intended_is_a_hint_with_the_command_of_its_owner(node, name):
    script, connection, command = INTENDED[name]
    inject(node, script, connection)
    assert node.findings() == []
    (plain,) = node.hints()
    node.installed = Installed(PROGRAMS)
    (hint,) = node.hints()
    assert lines([hint]) == [command]
    shell("\n".join(lines([plain])))
    assert node.connects(*connection, LONG)


@pytest.mark.parametrize(
    ("script", "hop", "seen"), [(STALE, "firewall", "172.18.0.17:8080, and not to 172.18.0.3"), (VPN, "reply", "vpn0")]
)
def test_a_trace_ends_where_the_doctor_finds_the_cause(node, script, hop, seen):
    shell(script)
    (path,) = trace(node.evidence(), "client", "node3:9100")
    print(*(line for line, _color in render([path])), sep="\n")
    assert (path.arrives, path.hops[-1].lookup) == (False, hop)
    assert seen in path.hops[-1].found
    assert lines([path.cause]) == lines(node.findings())


def test_a_trace_shows_the_limit_and_sends_no_probe_from_an_excluded_node(node):
    paths = trace(node.evidence(), "client", "node3:8080")
    assert (paths[0].hops[0].lookup, paths[0].hops[0].found) == ("firewall", "swarm_published limits port 8080/tcp to 10.99.0.0/24")
    assert not any(host["requests"] for host in plan_probe(paths).values())
    assert any("not checked" in line for line, _color in render(paths, probed=True))
    assert [path.arrives for path in trace(node.evidence(), "node1", "node3:8080")] == [False]


@pytest.mark.parametrize(("script", "command"), [(FAIL2BAN, "fail2ban-client unban"), (CROWDSEC, "cscli decisions delete --ip")])
def test_a_ban_is_lifted_in_its_program(node, script, command):
    shell(script)
    node.installed = Installed(PROGRAMS)
    assert (lines(node.findings()), node.hints()) == ([f"{command} {CLIENT}"], [])


@pytest.mark.parametrize("rp_filter", [0, 1])
def test_one_fix_leads_all_packets_past_a_network_with_containers(node, rp_filter):
    shell(f"sysctl -w net.ipv4.conf.all.rp_filter={rp_filter}; ip link add veth9 type veth peer name peer9")
    inject(node, f"{BRIDGE} 10.98.0.1/15; ip link set veth9 up master br9; ip link set peer9 up", LIMITED)
    own = node.evidence()["node3"]
    own["addresses"]["networks"].append({"interface": "br9", "name": "tools", "subnets": ["10.98.0.0/15"]})
    own["containers"][0]["networks"]["tools"] = "10.98.0.2"
    node.more = {"addresses": own["addresses"], "containers": own["containers"], "nameservers": {"10.99.0.53": "no response"}}
    (finding,) = node.findings()
    shell("\n".join(lines([finding])))
    assert node.connects(*LIMITED, LONG)
    assert node.connects(*OUT, LONG)
    shell(f"ip route get 10.99.0.53 | grep eth0; ip route get 10.98.0.2 from {WEB} iif docker_gwbridge | grep br9")


@pytest.mark.parametrize(("source", "edit"), [("10.97.0.113", "-D POSTROUTING"), ("172.18.0.1", f"-d {PEER} -j ACCEPT")])
def test_a_rule_that_changes_the_source_for_other_nodes_counts_if_packets_are_lost(node, source, edit):
    shell(f"iptables -t nat -A POSTROUTING -o eth0 -j SNAT --to {source}")
    assert node.findings() == []
    node.more = {"reach": {PEER: {"error": "", "source": ADDRESS, "7946/tcp": "timed out"}}}
    (finding,) = node.findings()
    assert "changes the source address" in finding.seen
    assert edit in finding.whole_fix
    shell("\n".join(lines([finding])))
    assert node.evidence()["node3"]["firewall"]["denied"] == []


def test_a_harmless_snat_does_not_hide_a_rule_that_drops_some_packets(node):
    shell("iptables -t nat -A POSTROUTING -o eth0 -j SNAT --to 10.97.0.113")
    shell("iptables -A OUTPUT -p udp --dport 4789 -m statistic --mode random --probability 0.5 -j DROP")
    assert [finding.id for finding in node.findings()] == ["F108"]


def test_the_hint_for_outgoing_connections_opens_no_port(node):
    allowed = f"iptables -A DOCKER-USER -s 10.0.0.0/8 -j RETURN; iptables -A DOCKER-USER -d {SERVER} -j RETURN"
    inject(node, f"{ESTABLISHED}; {allowed}; iptables -A DOCKER-USER -j DROP", OPEN)
    outgoing, incoming = node.hints()
    shell("\n".join(lines([outgoing])))
    assert not node.connects(*OPEN, SHORT)
    assert incoming.subject == "port 9100/tcp"


BAN_OF_STRANGER = f"iptables -N f2b-web; iptables -A DOCKER-USER -j f2b-web; iptables -A f2b-web -s {STRANGER} -j REJECT"
ONLY_CLIENT = f"iptables -A DOCKER-USER -s {CLIENT} -j RETURN; iptables -A DOCKER-USER -i eth0 -p tcp --dport 8080 -j DROP"


@pytest.mark.parametrize("rules", [BAN_OF_STRANGER, ONLY_CLIENT], ids=["a ban", "an allow-list"])
def test_a_stray_rule_is_deleted_and_the_later_ones_still_count(node, rules):
    inject(node, f"iptables -A DOCKER-USER -j DROP; {rules}", LIMITED)
    assert lines(node.findings()) == ["iptables -D DOCKER-USER -j DROP"]
    shell("iptables -D DOCKER-USER -j DROP")
    assert node.connects(*LIMITED, LONG) and node.connects(*OUT, LONG)
    assert not node.connects(*OPEN, SHORT)


@pytest.mark.parametrize("rules", [BAN_OF_STRANGER, ONLY_CLIENT], ids=["a ban", "an allow-list"])
def test_no_exception_leads_past_a_rule_that_chooses_clients(node, rules):
    inject(node, f"iptables -A DOCKER-USER -p tcp --dport 8080 -j DROP; {rules}", LIMITED)
    (finding,) = node.findings()
    assert "would also skip `-A " in finding.whole_fix
    assert lines([finding, *node.hints()]) == []


def test_the_end_of_an_allow_list_is_not_deleted(node):
    allowed = "iptables -A DOCKER-USER -s 192.0.2.7 -j RETURN"
    inject(node, f"{allowed}; iptables -A DOCKER-USER -j DROP; iptables -A DOCKER-USER -j RETURN", LIMITED)
    assert all(line.startswith("iptables -I DOCKER-USER 2 ") for line in lines(node.findings()))


def test_only_a_lost_rule_of_docker_needs_its_restart(node):
    shell("iptables -F FORWARD")
    assert [(finding.id, finding.repair.restarts_docker) for finding in node.findings()] == [("F61", True)]


def test_a_stale_rule_in_place_of_the_right_one_also_needs_a_new_task(node):
    shell(f"iptables -t nat -F DOCKER; {STALE}")
    deletion, restart = lines(node.findings())
    assert deletion.startswith("iptables -t nat -D DOCKER")
    assert restart == "ansible-playbook meshwork.swarm.restart -e service=agent"


def test_the_role_opens_the_output_of_ufw(node):
    shell("iptables -N ufw-before-output; iptables -A OUTPUT -j ufw-before-output; iptables -P OUTPUT DROP")
    node.more = {"reach": {}, "pings": []}
    (finding,) = node.findings()
    assert (finding.cause, lines([finding])) == ("a rule of ufw", ["ansible-playbook meshwork.swarm.site --tags firewall"])
    assert finding.impact.startswith("this node does not reach the managers")


@pytest.mark.parametrize("script", ["iptables -t raw -A OUTPUT ! -o vpn0 -j DROP", nft("input priority 0", "policy drop")])
def test_commands_open_the_ports_between_the_nodes_in_other_tables(node, script):
    shell(script)
    node.more = {"reach": {}, "pings": []}
    (finding,) = node.findings()
    shell("\n".join(lines([finding])))
    assert node.findings() == []


@pytest.mark.parametrize(
    ("path", "load", "text"),
    [
        ("/etc/iptables/rules.v4", "iptables-restore -n", "*filter\n:DOCKER-USER -\n-A DOCKER-USER -i eth0 -j DROP\nCOMMIT\n"),
        ("/etc/ufw/after.rules", "iptables-restore -n", "*filter\n:DOCKER-USER -\n-A DOCKER-USER -p tcp --dport 8080 -j DROP\nCOMMIT\n"),
        ("/etc/nftables.conf", "nft -f", "policy drop;"),
        ("/etc/nftables.conf", "nft -f", "\n  counter drop"),
    ],
)
def test_the_fix_survives_a_reload_of_the_saved_rules(node, tmp_path, path, load, text):
    if load == "nft -f":
        chain = f" chain own {{\n  type filter hook forward priority 0; {text}\n }}"
        text = f"table inet own\ndelete table inet own\ntable inet own {{\n{chain}\n}}\n"
    file = tmp_path / "rules"
    file.write_text(text)
    inject(node, f"{load} {file}", LIMITED)
    node.installed = Installed(files={path: text})
    shell("\n".join(lines(node.findings())).replace(path, str(file)))
    shell(f"{load} {file}")
    assert node.connects(*LIMITED, LONG)
    assert node.findings() == []


def test_the_rule_that_drops_the_queries_of_the_host_is_found(node):
    shell("iptables -A OUTPUT -p udp --dport 53 -j DROP")
    node.more = {"nameservers": {SERVER: "timed out"}}
    (query,) = (passage for passage in node.evidence()["node3"]["flows"] if passage["flow"]["kind"] == "query")
    assert query["obstacles"][0]["commands"] == [f"iptables -I OUTPUT 2 -d {SERVER} -p udp --dport 53 -j ACCEPT"]


@pytest.mark.parametrize(
    ("base", "chain", "rule", "last"),
    [
        ("filter hook forward", "filter_FORWARD", "ct state new ct status dnat reject", "--reload"),
        ("filter hook forward", "filter_FWD_public", "ct status dnat accept; reject", "--zone=docker --change-interface=docker_gwbridge"),
        (
            "nat hook prerouting",
            "nat_PRE_public_allow",
            "tcp dport 9100 redirect to :81",
            "--zone=public --remove-forward-port=port=9100:proto=tcp:toport=81",
        ),
    ],
)
def test_only_firewalld_changes_its_table(node, base, chain, rule, last):
    shell(f"nft 'table inet firewalld {{ chain {chain} {{ type {base} priority -110; {rule}; }}; }}'")
    commands = lines(node.findings())
    assert len(commands) == 2
    assert commands[-1].replace(" --permanent", "") == f"firewall-cmd {last}"


@pytest.mark.parametrize("damage", ["ip -4 address flush dev", "ip link delete", "ip link set down"])
def test_a_damaged_bridge_makes_no_rule_wrong(node, damage):
    shell(f"{damage} docker_gwbridge")
    assert not [line for line in lines(node.findings() + node.hints()) if line.startswith("iptables")]


def test_strict_forward_ports_of_firewalld_are_found_by_their_jump(node):
    base = "chain filter_FORWARD { type filter hook forward priority 10; ct state new ct status dnat jump filter_FORWARD_dnat; }"
    shell(f"nft 'table inet firewalld {{ chain filter_FORWARD_dnat {{ reject; }}; {base}; }}'")
    setting, reload = lines(node.findings())
    assert "StrictForwardPorts=no" in setting
    assert reload == "firewall-cmd --reload"


def test_trace_follows_a_client_behind_the_gateway_of_a_second_interface(node):
    shell(f"{UPLINK}; ip rule add from 10.97.1.13 lookup 100; sysctl -qw net.ipv4.conf.eth1.rp_filter=1")
    hosts = node.evidence()
    hosts["node3"]["kernel"]["links"]["eth1"] = netlink.links()["eth1"]
    (hint,) = node.hints()
    (path,) = trace(hosts, "client", "10.97.1.13:9100")
    assert not path.arrives
    assert [step.line for step in path.problem.steps] == [command.line for command in hint.commands]
    report = " ".join(" ".join(line for line, _color in render(trace(hosts, "client", "node3:9100"))).split())
    assert " ".join(hint.text.split()) in report
    assert report.endswith("No hop stops this packet, but other connections to this port fail. See the hints above.")


@pytest.mark.parametrize(
    ("script", "rule"),
    [
        ("iptables -t raw -I PREROUTING -p tcp --dport 9100 -j DROP", "-t raw -A PREROUTING -p tcp -m tcp --dport 9100 -j DROP"),
        ("iptables-legacy -P FORWARD DROP", "iptables-legacy -t filter -P FORWARD DROP"),
        (nft("prerouting priority -300", "tcp dport 9100 counter drop; tcp dport 1 counter drop"), "nft inet own own: tcp dport 9100 drop"),
    ],
)
def test_only_the_counter_of_the_rule_that_drops_a_connection_rises(node, script, rule):
    shell(script)
    before = read_drops(Host(timeout=120.0))
    assert not node.connects(*OPEN, SHORT)
    (risen,) = read_drops(Host(timeout=120.0)) - before
    assert risen.endswith(rule)
