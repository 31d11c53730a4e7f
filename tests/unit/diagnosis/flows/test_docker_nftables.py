# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A node whose Docker changes to its firewall backend nftables: the plan, the guard and the doctor, judged by real connections."""

import json
import socket
import time
from contextlib import nullcontext
from dataclasses import replace
from types import SimpleNamespace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.commands import Command, WriteFile
from ansible_collections.meshwork.swarm.plugins.module_utils._base.kernel import netlink
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.host import Host
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence import read_namespaces
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.read_firewall import Swarm, read_firewall
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall import apply_daemon, read_forwarding
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.guard_service import (
    apply_guard_forwarding,
    apply_guard_overlay_table,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon import firewall_backend
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.firewall_backend import DROP_IN, RULES_FILE, BackendFacts
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.plan import Daemon, RequestedDaemon, plan_daemon
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity.send_loop import Listener, RequestLoop
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity.send_requests import Ping
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.maintenance import send_mesh
from ansible_collections.meshwork.swarm.plugins.plugin_utils._packet_trace.trace import trace

from .node import ADDRESS, AGENT, MESH, PEER, STRANGER, WEB, shell
from .test_faults import LIMITED, LONG, OPEN, OUT, SHORT, lines, node, pytestmark

__all__ = ["node", "pytestmark"]

NFTABLES, IPTABLES = {"firewall-backend": "nftables"}, {"firewall-backend": "iptables"}
BRIDGES = f"""table ip docker-bridges {{
    chain filter-forward-in__docker_gwbridge {{
        ct state established,related accept
        ip daddr {{ {MESH}, {AGENT} }} tcp dport 8080 accept
        counter drop comment "UNPUBLISHED PORT DROP"
    }}
    chain nat-postrouting-out__docker_gwbridge {{ oifname != "docker_gwbridge" ip saddr 172.18.0.0/16 masquerade; }}
    chain nat-prerouting-and-output {{
        iifname != "docker_gwbridge" tcp dport 8080 dnat to {MESH}:8080
        iifname != "docker_gwbridge" tcp dport 9100 dnat to {AGENT}:8080
    }}
    map filter-forward-in-jumps {{ type ifname : verdict; elements = {{ "docker_gwbridge" : jump filter-forward-in__docker_gwbridge }}; }}
    chain filter-FORWARD {{ type filter hook forward priority 0; oifname vmap @filter-forward-in-jumps; }}
    chain nat-PREROUTING {{ type nat hook prerouting priority -100; fib daddr type local jump nat-prerouting-and-output; }}
    chain nat-POSTROUTING {{
        type nat hook postrouting priority 100; iifname vmap {{ "docker_gwbridge" : jump nat-postrouting-out__docker_gwbridge }};
    }}
}}
"""
OVERLAY = """table ip docker-overlay {
    set encrypted-vnis { typeof @th,96,24; elements = { 0x001001, 0x001003 }; }
    chain enc-out { type route hook output priority -150; udp dport 4789 @th,96,24 @encrypted-vnis counter meta mark set 0xd0c4e3; }
    chain enc-in { type filter hook input priority -300; meta secpath missing udp dport 4789 @th,96,24 @encrypted-vnis counter drop; }
}
"""
LEAVE_IPTABLES = "iptables -t nat -F; iptables -D FORWARD -j DOCKER-FORWARD"
"""Docker leaves the policy and DOCKER-USER behind."""
ROUTED = "198.51.100.9"
OWN_TABLE = "nft 'table inet own { chain own { type filter hook forward priority 0; policy drop; }; }'"


class Files:
    """Plans and applies the settings of a node. Its files are in memory, and its rules in the kernel."""

    def __init__(self):
        self.files, self.settings, self.needs_ipv6 = {}, {}, False

    def plan(self, settings, restart=False):
        has_table = any(chain["table"] == firewall_backend.TABLE for chain in netlink.nftables_chains())
        stored = BackendFacts(drop_in=self.files.get(DROP_IN), rules=self.files.get(RULES_FILE), has_table=has_table)
        facts = read_forwarding.read_forwarding(Host(), settings, stored, self.needs_ipv6)
        found = Daemon(self.settings, running=True, member=True, version=(29, 10), backend=facts)
        return plan_daemon(RequestedDaemon("daemon.json", settings, restart=restart), found)

    def apply(self, settings):
        plan = self.plan(settings, restart=True)
        assert not plan.problems
        for step in plan.steps:
            self.apply_step(step)
        self.settings = settings

    def apply_step(self, step):
        for action in getattr(step.call, "actions", ()):
            if not isinstance(action, Command):
                self.files[action.path] = action.text if isinstance(action, WriteFile) else None
            elif RULES_FILE in action.argv:
                shell("nft -f -", self.files[RULES_FILE])
            elif action.argv[0] != "systemctl":
                Host().output(action)

    def boot(self, forwards=0):
        """Begin without rules and without forwarding, and run what docker.service runs before Docker."""
        shell(f"nft flush ruleset; sysctl -qw net.ipv4.ip_forward={forwards}")
        for line in self.files[DROP_IN].split("ExecStartPre=")[1:]:
            shell(line.lstrip("-").replace(RULES_FILE, "-"), self.files[RULES_FILE])
        shell("nft -f -", BRIDGES)


@pytest.fixture
def files(node, monkeypatch):
    for name, value in {"docker_pid": lambda _host: "", "BOOT_FILES": {4: (), 6: ()}, "BOOT_SCRIPTS": ()}.items():
        monkeypatch.setattr(read_forwarding, name, value)
    shell("iptables -P FORWARD DROP")
    return Files()


def restart_with_nftables(node):
    shell(LEAVE_IPTABLES)
    shell("nft -f -", BRIDGES)
    node.more["engine"] = {**node.evidence()["node3"]["engine"], "firewall": "nftables"}


def routes(node):
    """Return whether the node forwards a packet from one of its networks to another."""
    shell(f"ip route replace {ROUTED} via 10.97.1.1")
    observer = f"chain seen {{ type filter hook postrouting priority 0; ip daddr {ROUTED} counter; }}"
    shell(f"nft 'add table ip seen; delete table ip seen; table ip seen {{ {observer}; }}'")
    with node.outside():
        shell(f"ip route replace {ROUTED} via {ADDRESS}")
    node.connects("10.97.0.1", ROUTED, 80, SHORT)
    return "packets 0 " not in Host().output(Command(("nft", "list", "table", "ip", "seen")))


def assert_serves(node):
    assert all(node.connects(*connection, LONG) for connection in (LIMITED, OPEN, OUT))


def test_the_ports_answer_and_the_host_is_no_router_there_and_back(node, files):
    assert not routes(node)
    files.apply(NFTABLES)
    assert_serves(node)
    restart_with_nftables(node)
    assert_serves(node)
    assert not node.connects(STRANGER, ADDRESS, 8080, SHORT)
    assert not routes(node)
    again = files.plan(NFTABLES)
    assert (again.steps, again.problems, again.warnings) == ((), (), ())
    files.boot()
    assert_serves(node)
    assert not routes(node)
    assert files.plan(NFTABLES).steps == ()
    assert [step.item for step in files.plan(IPTABLES).steps] == ["daemon.json"], "the rules stay until Docker restarts"
    files.apply(IPTABLES)
    assert not routes(node)
    assert not any(files.files.values())
    assert firewall_backend.TABLE not in json.dumps(netlink.nftables_chains())


def test_a_router_stays_one(node, files):
    shell("iptables -P FORWARD ACCEPT")
    files.apply(NFTABLES)
    restart_with_nftables(node)
    assert routes(node)


@pytest.mark.parametrize("script", ["iptables -A FORWARD -i vpn0 -j ACCEPT", OWN_TABLE], ids=["iptables", "nftables"])
def test_a_policy_of_the_user_stays_and_the_plan_has_the_rules_to_add(node, files, script):
    shell(script)
    (problem,) = files.plan(NFTABLES).problems
    shell(problem.fix.split("`")[1])
    files.apply(NFTABLES)
    restart_with_nftables(node)
    assert_serves(node)
    assert not routes(node)
    files.boot()
    assert not routes(node), "also if the user has not stored the policy"


def test_a_policy_that_returns_is_that_of_the_user_once_docker_has_left_iptables(node, files):
    files.apply(NFTABLES)
    shell("iptables -P FORWARD DROP")
    assert [step.item for step in files.plan(NFTABLES).steps] == ["iptables"], "as after a run that was interrupted"
    restart_with_nftables(node)
    plan = files.plan(NFTABLES)
    assert (plan.steps, plan.problems) == ((), ())
    assert any("-I FORWARD -o docker_gwbridge -j ACCEPT" in str(fault) for fault in plan.faults)


def test_a_stored_policy_is_that_of_the_user(files, tmp_path, monkeypatch):
    (tmp_path / "rules.v4").write_text("*filter\n:FORWARD DROP [0:0]\nCOMMIT\n")
    monkeypatch.setattr(read_forwarding, "BOOT_FILES", {4: (str(tmp_path / "rules.v4"),)})
    (problem,) = files.plan(NFTABLES).problems
    assert "iptables -t filter -I FORWARD -o docker_gwbridge -j ACCEPT" in problem.fix


def test_the_plan_names_the_rules_in_docker_user(files):
    shell(f"iptables -I DOCKER-USER -s {STRANGER} -j DROP")
    (problem,) = files.plan(NFTABLES).problems
    assert f"DOCKER-USER -s {STRANGER}/32 -j DROP" in problem.reason


def test_a_requested_bridge_with_ipv6_gets_the_filter_and_then_forwarding_without_a_restart(node, files):
    files.apply(NFTABLES)
    restart_with_nftables(node)
    files.needs_ipv6 = True
    steps = files.plan(NFTABLES).steps
    assert [step.item for step in steps] == [RULES_FILE, DROP_IN, "IPv6"]
    for step in steps:
        files.apply_step(step)
    assert Host().output(Command(("sysctl", "-n", "net.ipv6.conf.all.forwarding", "net.ipv6.conf.default.forwarding"))) == "1\n1\n"
    assert "nfproto ipv6 counter" in Host().output(Command(("nft", "list", "table", "inet", firewall_backend.TABLE)))
    assert files.plan(NFTABLES).steps == ()


@pytest.mark.parametrize(("hook", "options", "warns"), [("egress", {"dsr": ""}, False), ("none", {"dsr": ""}, True), ("none", {}, False)])
def test_a_network_with_dsr_gets_a_warning_without_the_hook_egress(node, monkeypatch, hook, options, warns):
    monkeypatch.setattr(read_forwarding, "EGRESS", read_forwarding.EGRESS.replace("hook egress", f"hook {hook}"))
    monkeypatch.setattr(read_forwarding, "_networks", lambda *_arguments: [{"Options": options}])
    facts = BackendFacts(lacks_dsr=read_forwarding.lacks_dsr(Host(), is_requested=False))
    plan = plan_daemon(RequestedDaemon("daemon.json", NFTABLES), Daemon({}, running=True, member=True, version=(29, 10), backend=facts))
    assert (plan.problems, "option dsr use NAT" in str([step.impact for step in plan.steps])) == ((), warns)


@pytest.mark.parametrize(
    ("version", "role", "stops"),
    [
        ("29.10.1", None, True),
        ("29.10.2", None, True),
        ("29.10.2", {"version": "29.11"}, True),
        ("29.10.2", {"_nftables": {"elsewhere": ["80 of service web"]}}, False),
        ("29.10.2", {"_nftables": {"elsewhere": ["80 of service other"]}}, True),
        ("29.10.2", {"allow_equal_ports": True}, False),
        ("29.10.2", {"allow_incompatible": True}, False),
    ],
)
def test_equal_ports_stop_a_change_on_each_engine_where_their_tasks_can_run(monkeypatch, version, role, stops):
    monkeypatch.setattr(apply_daemon.DaemonWork, "_read_daemon", lambda _work: Daemon({}, running=True, member=True, version=(29, 10)))
    answers = {"read_same_ports": ["80 of service web"], "try_balancer": "", "lacks_dsr": False, "read_forwarding": BackendFacts()}
    for name, answer in answers.items():
        monkeypatch.setattr(read_forwarding, name, lambda *_arguments, answer=answer: answer)
    host = SimpleNamespace(read=lambda _path: None, has=bool, output=lambda _command: f"Docker version {version}, build 1")
    params = {"path": "daemon.json", "settings": NFTABLES, "swarm": True, "packages": [], "libraries": False, "restart": False}
    work = apply_daemon.DaemonAndRules(SimpleNamespace(params={**params, "_role": role}, check_mode=True), host)
    plan = plan_daemon(work.requested, work._read_daemon())
    assert ("service web" in str(plan.problems)) == stops


def test_a_worker_knows_the_ports_that_equal_their_target(monkeypatch):
    services = {"web": {"Ports": ["Target: 80, Publish: 80", "Target: 80, Publish: 8080"]}, "": {"Ports": None}}
    answers = {"/networks": [{"Id": "a"}, {"Id": "b", "Ingress": True}], "/networks/b": {"Services": services}}
    monkeypatch.setattr(read_forwarding, "docker_pid", lambda _host: "7")
    monkeypatch.setattr(read_forwarding, "local_engine", lambda: nullcontext(SimpleNamespace(get=lambda path, *_query: answers[path])))
    assert read_forwarding.read_same_ports(Host()) == ["80 of service web"]
    answers["/networks"].pop()
    assert read_forwarding.read_same_ports(Host()) == []


@pytest.mark.parametrize("facts", [BackendFacts(nft_error="no match"), BackendFacts(same_ports=["80 of service web"])])
def test_a_dead_routing_mesh_stops_only_a_change(facts):
    found = Daemon({}, running=True, member=True, version=(29, 10), backend=facts)
    requested = RequestedDaemon("daemon.json", NFTABLES)
    (problem,) = plan_daemon(requested, found).problems
    in_use = plan_daemon(requested, replace(found, settings=NFTABLES))
    assert (in_use.problems, in_use.faults) == ((), (problem,))


@pytest.mark.parametrize(("port", "error"), [(8080, ""), (8081, "does not match a test connection")])
def test_the_balancer_is_judged_by_a_connection(monkeypatch, port, error):
    """Whether Docker's own rule works depends on nft and the kernel of this machine."""
    table = f"table ip balancer {{ chain output {{ type nat hook output priority -100; tcp dport {port} dnat to 127.0.0.2; }}; }}\n"
    monkeypatch.setattr(read_forwarding, "BALANCER", table)
    found = read_forwarding.try_balancer(Host())
    assert error in found and bool(error) == bool(found)
    assert "balancer" not in json.dumps(netlink.nftables_chains())


def test_a_node_behind_a_policy_does_not_return_although_it_answers_itself(node, files, monkeypatch):
    for name, value in {"has_lost_bridge": False, "has_ingress_sandbox": True, "answering": [8080], "mesh_problems": ()}.items():
        monkeypatch.setattr(send_mesh, name, lambda *_arguments, value=value: list(value) if value == () else value)
    engine = SimpleNamespace(get=lambda _path: {"FirewallBackend": {"Driver": "nftables"}}, on_this_host=True)
    restart_with_nftables(node)
    found = send_mesh.wait_for_mesh(engine, {"ingress": True, "ports": [8080]}, [8080], 0)
    assert found.lacks_mesh and "the policy of the chain FORWARD is DROP" in found.problems[0]
    shell("iptables -P FORWARD ACCEPT")
    assert send_mesh.wait_for_mesh(engine, {"ingress": True, "ports": [8080]}, [8080], 0) == send_mesh.Mesh([])


def test_the_doctor_has_no_finding_on_a_prepared_node(node, files):
    files.apply(NFTABLES)
    restart_with_nftables(node)
    assert (node.findings(), node.hints()) == ([], [])
    assert all(path.arrives for port in (8080, 9100) for path in trace(node.evidence(), "client", f"node3:{port}"))


@pytest.mark.parametrize(("script", "cause"), [("iptables -P FORWARD DROP", "FORWARD is DROP"), (OWN_TABLE, "inet own own is DROP")])
def test_the_doctor_names_a_policy_and_its_commands_heal(node, files, script, cause):
    files.apply(NFTABLES)
    restart_with_nftables(node)
    shell(script)
    assert not node.connects(*OPEN, SHORT)
    findings = node.findings()
    assert findings and all(cause in finding.cause for finding in findings)
    assert not any(path.arrives for path in trace(node.evidence(), "client", "node3:9100"))
    shell("\n".join(lines(findings)))
    assert_serves(node)
    assert not routes(node)


def test_the_doctor_restarts_docker_for_a_lost_table(node, files):
    files.apply(NFTABLES)
    restart_with_nftables(node)
    shell("nft delete table ip docker-bridges")
    (finding,) = node.findings()
    assert (finding.id, finding.subject, bool(finding.repair)) == ("F61", "rules of Docker in nftables", True)


def test_the_doctor_reads_which_networks_are_encrypted(node):
    shell("nft -f -", OVERLAY)
    found = read_firewall(Host(), Swarm(ADDRESS, "eth0", [PEER], 4789, False, encrypted=[4097, 4098]), True)["encryption"]
    assert {vni: (each["marked"], each["guarded"]) for vni, each in found.items()} == {"4097": (True, True), "4098": (False, False)}


def test_the_doctor_reads_the_ports_in_the_maps_of_docker(node):
    maps = """table ip docker-lb-nat { map nat-publish-port {
        typeof meta l4proto . th dport . numgen random mod 65536 : ip daddr; flags interval; counter;
    }; }
    add element ip docker-lb-nat nat-publish-port { udp . 53 . 0-99 : 10.0.0.5, udp . 53 . 100-65535 : 10.0.0.6 }
    table ip docker-container-ingress { map published-ports {
        type ipv4_addr . inet_proto . inet_service : inet_service; elements = { 10.0.0.5 . tcp . 80 : 8080 };
    }; }
    """
    with node.inside():
        shell("nft -f -", maps)
        assert list(read_namespaces._balancer(Host(), True, True)["ports"]) == ["53/udp"]
        found = read_namespaces._container_rules(read_namespaces._ruleset(Host()), {"links": {}}, read_namespaces._tables(Host()))
    assert found["redirected"] == {"80/tcp": 8080}


def test_the_doctor_expects_what_the_kernel_does_with_a_port_that_equals_its_target(node):
    table = f"""table ip docker-container-ingress {{
        map published-ports {{
            type ipv4_addr . inet_proto . inet_service : inet_service;
            elements = {{ {WEB} . tcp . 8080 : 8080, {WEB} . tcp . 8081 : 8080 }};
        }}
        chain prerouting {{
            type nat hook prerouting priority -100
            meta l4proto tcp redirect to ip daddr . meta l4proto . th dport map @published-ports;
        }}
        chain input {{ type filter hook input priority 0; ct state established,related accept; ct status dnat accept; reject; }}
    }}
    """
    state = {"links": {"eth0": {"addresses": [f"{WEB}/16"]}}}
    with node.inside():
        # a redirect leads to the first address of the interface
        shell(f"ip address flush eth0; ip address add {WEB}/16 dev eth0; nft -f -", table)
        found = read_namespaces._container_rules(read_namespaces._ruleset(Host()), state, read_namespaces._tables(Host()))
    assert (found["rejected"], found["denied"]) == (["8080/tcp"], [])
    socket.create_connection((WEB, 8081), LONG).close()
    with pytest.raises(ConnectionRefusedError):
        socket.create_connection((WEB, 8080), LONG)


def accepts_cleartext(node, vni):
    with socket.socket(type=socket.SOCK_DGRAM) as receiver:
        receiver.bind(("", 4789))
        receiver.settimeout(SHORT)
        with node.outside(), socket.socket(type=socket.SOCK_DGRAM) as sender:
            sender.bind((PEER, 0))
            sender.sendto(b"\x08\0\0\0" + (vni << 8).to_bytes(4, "big"), (ADDRESS, 4789))
        try:
            return bool(receiver.recv(100))
        except TimeoutError:
            return False


@pytest.fixture
def docker(monkeypatch):
    process = SimpleNamespace(pid="7")
    monkeypatch.setattr(apply_guard_overlay_table, "docker_pid", lambda _host: process.pid)
    monkeypatch.setattr(apply_guard_overlay_table, "docker_state", lambda _host: "active")
    return process


def test_the_guard_lets_a_docker_that_returns_to_iptables_remove_its_tables(node, docker, monkeypatch):
    table = apply_guard_overlay_table.OverlayTable(Host())
    shell("nft -f -", BRIDGES + OVERLAY)
    assert list(table.keep([4097])) == []
    docker.pid = "8"
    with monkeypatch.context() as starting:
        starting.setattr(apply_guard_overlay_table, "docker_state", lambda _host: "activating")
        assert (list(table.keep([4097])), table.waits) == ([], True)
    for name in ("docker-bridges", "docker-overlay"):
        shell(f"nft delete table ip {name}")
        assert list(table.keep([4097])) == []


def test_the_guard_restores_the_table_only_for_this_docker_and_its_networks(node, docker):
    table = apply_guard_overlay_table.OverlayTable(Host())
    shell("nft -f -", BRIDGES + OVERLAY)
    assert list(table.keep([4097, 4099])) == []
    shell("nft flush ruleset")
    assert accepts_cleartext(node, 4097)
    assert len(list(table.keep([4097]))) == 1
    assert (accepts_cleartext(node, 4097), accepts_cleartext(node, 4099)) == (False, True)
    assert list(table.keep([4097])) == []
    docker.pid = "8"
    shell("nft flush ruleset")
    assert list(table.keep([4097])) == []


@pytest.mark.parametrize("families", [[4], []], ids=["our table", "the host filters"])
def test_the_guard_restores_the_filter_for_forwarded_packets(node, tmp_path, monkeypatch, families):
    stored = tmp_path / "forwarding.nft"
    monkeypatch.setattr(apply_guard_forwarding, "FORWARDING_FILE", str(stored))
    assert list(apply_guard_forwarding.keep_forwarding_filter(Host())) == []
    stored.write_text(firewall_backend._rules(families, []))
    assert [len(list(apply_guard_forwarding.keep_forwarding_filter(Host()))) for _check in range(2)] == [len(families), 0]
    assert any(chain["table"] == firewall_backend.TABLE for chain in netlink.nftables_chains()) == bool(families)


@pytest.mark.parametrize(("rule", "answers"), [("", [True, True]), ("meta length > 1000 drop;", [True, False])], ids=["all", "only small"])
def test_a_ping_has_arrived_if_the_task_rejects_it(node, rule, answers):
    chain = f"type filter hook input priority 0; {rule} icmp type echo-request reject;"
    shell("nft -f -", f"table ip task {{ chain input {{ {chain} }}; }}")
    pings = [Ping(socket, "127.0.0.1", 2), Ping(socket, "127.0.0.1", 2, {"127.0.0.1": 1400})]
    loop = RequestLoop(Listener())
    loop.run(pings, time.monotonic() + 30)
    loop.close()
    assert [ping.answer.answered for ping in pings] == answers


@pytest.mark.parametrize("returns_by", ["boot", "run"])
def test_a_policy_that_other_rules_rely_on_returns_with_the_rules_for_docker(node, files, returns_by):
    shell("iptables -A FORWARD -i tun0 -j ACCEPT")
    (problem,) = files.plan(NFTABLES).problems
    shell(problem.fix.split("`")[1])
    files.apply(NFTABLES)
    restart_with_nftables(node)
    if returns_by == "boot":
        files.boot(forwards=1)
    else:
        shell("iptables -P FORWARD ACCEPT; iptables -F FORWARD")
        assert routes(node)
        files.apply(NFTABLES)
    assert not routes(node)
    assert_serves(node)
    assert files.plan(NFTABLES).steps == ()
