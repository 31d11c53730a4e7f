# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Docker's own rules, and those that a reload of firewalld has removed, from the rules of Engine 20.10."""

import re
from contextlib import nullcontext
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.reconcile import reconcile
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.work import Outcome
from ansible_collections.meshwork.swarm.plugins.module_utils._base.kernel import netlink
from ansible_collections.meshwork.swarm.plugins.module_utils._base.system.docker_process import docker_pid
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall import apply, read_published_ports, read_taken_ports
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.apply import FirewallWork
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.backends.apply_iptables_boot import restore_command
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.published_ports import open_to_all, parse_published, parse_rules
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.read_published_ports import read_docker_rules
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.rules.guard import UNIT_FILE, Guard, unit_text
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.rules.model import Desired, Published
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.maintenance import apply_unrepaired
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.maintenance.apply_unrepaired import note_unrepaired

GWBRIDGE = "/sys/class/net/docker_gwbridge"
SANDBOX = "/var/run/docker/netns/ingress_sbox"
SAVED = """*nat
:PREROUTING ACCEPT [0:0]
:DOCKER - [0:0]
:DOCKER-INGRESS - [0:0]
-A PREROUTING -m addrtype --dst-type LOCAL -j DOCKER-INGRESS
-A DOCKER -i docker0 -j RETURN
-A DOCKER ! -i docker_gwbridge -p tcp -m tcp --dport 8081 -j DNAT --to-destination 172.18.0.5:80
-A DOCKER -d 127.0.0.1/32 ! -i docker0 -p tcp -m tcp --dport 8082 -j DNAT --to-destination 172.17.0.2:80
-A DOCKER -d 192.0.2.1/32 ! -i docker0 -p udp -m udp --dport 53 -j DNAT --to-destination 172.17.0.2:53
-A DOCKER-INGRESS -p tcp -m tcp --dport 8080 -j DNAT --to-destination 172.18.0.2:8080
-A DOCKER-INGRESS -j RETURN
-A OTHER -p tcp -m tcp --dport 9999 -j DNAT --to-destination 10.0.0.1:9999
COMMIT
"""


def test_ports_on_the_loopback_address_are_not_open() -> None:
    assert parse_published(SAVED) == {(8080, "tcp"), (8081, "tcp"), (53, "udp")}


SAVED6 = """*nat
-A DOCKER ! -i docker0 -p tcp -m tcp --dport 8090 -j DNAT --to-destination [fd00:17::2]:80
-A DOCKER -d ::1/128 ! -i docker0 -p tcp -m tcp --dport 8091 -j DNAT --to-destination [fd00:17::2]:80
COMMIT
"""


@pytest.mark.parametrize(("kernel", "program", "open_ports"), [(True, True, ["8090/tcp"]), (False, True, []), (True, False, [])])
def test_a_port_that_is_published_only_over_ipv6_is_open(
    new_host: Any, options: dict[str, Any], kernel: bool, program: bool, open_ports: list[str]
) -> None:
    """It does not count as a rule for IPv4, where a rule of the routing mesh can be missing."""
    host = new_host()
    host.nat[6] = SAVED6
    if program:
        host.programs.add("ip6tables-save")
    if not kernel:
        host.paths.discard("/proc/net/if_inet6")
    outcome = Outcome()
    reconcile(FirewallWork({**options, "peers": ["10.9.0.11"]}, host), True, outcome)
    assert (outcome.returned["open_ports"], outcome.returned["docker_rules"]) == (open_ports, [])


@pytest.mark.parametrize("iptables", [False, True])
def test_ports_that_docker_publishes_with_nftables_are_open(host: Any, options: dict[str, Any], iptables: bool) -> None:
    """docker.json is the output of nft 1.0.6 for rules of Engine 29 with firewall-backend=nftables (moby nftabler/port.go)."""
    host.programs.add("nft")
    host.ruleset = (Path(__file__).parent / "nft" / "docker.json").read_text()
    if not iptables:
        host.programs.discard("iptables-save")
    outcome = Outcome()
    published = [{"port": 8081, "sources": ["10.0.0.0/8"]}]
    reconcile(FirewallWork({**options, "backend": "nftables", "published": published}, host), True, outcome)
    assert outcome.returned["open_ports"] == ["53/udp", "8080/tcp", "8090/tcp"]
    assert outcome.returned["docker_rules"] == ["53/udp", "8080/tcp", "8081/tcp"]


def test_a_port_is_open_if_it_is_not_listed_or_all_clients_are_allowed() -> None:
    published = (Published("tcp", 8080, {4: ("10.0.0.0/8",), 6: ()}), Published("udp", 53, {4: (), 6: ("::/0",)}))
    assert open_to_all(parse_published(SAVED), Desired(present=True, published=published)) == ["53/udp", "8081/tcp"]


OF_A_MEMBER = (
    SAVED
    + """*mangle
:OUTPUT ACCEPT [0:0]
-A OUTPUT -p udp -m udp --dport 4789 -m u32 --u32 "0x0>>0x16&0x3c@0xc&0xffffff00=0x100100" -j MARK --set-xmark 0xd0c4e3/0xffffffff
COMMIT
*filter
:DOCKER-ISOLATION-STAGE-2 - [0:0]
-A DOCKER-ISOLATION-STAGE-2 -o docker_gwbridge -j DROP
-A DOCKER-ISOLATION-STAGE-2 -j RETURN
COMMIT
"""
)
MESH = """*mangle
:PREROUTING ACCEPT [0:0]
-A PREROUTING -p tcp -m tcp --dport 8080 -j MARK --set-xmark 0x101/0xffffffff
-A PREROUTING -p udp -m udp --dport 9000 -j MARK --set-xmark 0x101/0xffffffff
-A INPUT -d 10.0.0.3/32 -j MARK --set-xmark 0x101/0xffffffff
COMMIT
"""
ALL = ["53/udp", "8080/tcp", "8081/tcp", "encryption", "isolation"]


def without(text: str, *parts: str) -> str:
    return "".join(line for line in text.splitlines(keepends=True) if not any(part in line for part in parts))


@pytest.mark.parametrize(
    ("lost", "mesh", "names", "missing"),
    [
        ((), without(MESH, "9000"), ALL, ()),
        ((), MESH, ALL, ("9000/udp",)),
        (("-A DOCKER", "MARK"), MESH, [], ("8080/tcp", "9000/udp", "isolation")),
        # Outside of a swarm, these rules are not missing.
        (("-A DOCKER", "MARK"), None, [], ()),
        ((":DOCKER-ISO", "-A DOCKER", "MARK"), without(MESH, "-A"), [], ()),
        # The bridge has isolation rules, but no published ports.
        (("MARK", "-j DNAT"), "", ["isolation"], ()),
    ],
)
def test_missing_rules_are_those_of_the_routing_mesh(
    lost: tuple[str, ...], mesh: str | None, names: list[str], missing: tuple[str, ...]
) -> None:
    found = parse_rules(without(OF_A_MEMBER, *lost), mesh)
    assert (found.names, found.missing) == (names, missing)


@pytest.mark.parametrize(("firewalld", "member", "more"), [(True, True, 1), (True, False, 0), (False, True, 0)])
def test_without_a_running_docker_only_firewalld_needs_another_program(
    new_host: Any, options: dict[str, Any], firewalld: bool, member: bool, more: int
) -> None:
    hosts = [new_host(), new_host()]
    for host in hosts:
        if firewalld:
            host.start_firewalld()
        host.mesh = MESH
    if member:
        hosts[1].paths.add(SANDBOX)
    results = []
    for host in hosts:
        outcome = Outcome()
        reconcile(FirewallWork(options, host), True, outcome)
        results.append(outcome.returned)
    assert hosts[1].runs - hosts[0].runs == more
    assert results[0]["missing_docker_rules"] == []
    assert results[1]["missing_docker_rules"] == (["8080/tcp", "9000/udp"] if more else [])


OF_ENGINE_29 = (Path(__file__).parents[1] / "diagnosis/doctor/recorded/engine-29.7/node1.iptables").read_text()


@pytest.fixture
def node(host: Any, monkeypatch: pytest.MonkeyPatch) -> Any:
    """A node with a task on the encrypted network of the recorded rules."""
    host.paths |= {SANDBOX, GWBRIDGE}
    host.files |= {"/run/docker.pid": "7", "/proc/7/cmdline": "dockerd\0"}
    host.mesh = without(MESH, "9000")
    monkeypatch.setattr(read_published_ports, "CHANGE_SECONDS", 0)
    monkeypatch.setattr(read_taken_ports, "local_version", lambda: (29, 7))
    monkeypatch.setattr(netlink, "ipsec_policies", lambda *_action: [{"mark": 0xD0C4E3, "from": "10.0.0.1", "to": "10.0.0.2"}])
    monkeypatch.setattr(read_published_ports, "read_encrypted_vnis", lambda: {4099})
    return host


@pytest.mark.parametrize("firewalld", [True, False])
@pytest.mark.parametrize(
    ("saved", "missing"),
    [
        (OF_ENGINE_29, ()),
        (without(OF_ENGINE_29, "MARK"), ("encryption",)),
        (OF_ENGINE_29.replace(" 4099,", " 4100,"), ("encryption",)),
        (OF_ENGINE_29.partition("*filter")[0], ("forwarding",)),
        ("", ("8080/tcp", "forwarding", "encryption")),
    ],
    ids=["complete", "reload of firewalld", "only a later network has its rule", "netfilter-persistent", "flush"],
)
def test_lost_rules_of_docker_are_noticed_with_each_backend(node: Any, firewalld: bool, saved: str, missing: tuple[str, ...]) -> None:
    node.nat[4] = saved
    assert read_docker_rules(node, firewalld).missing == missing


@pytest.mark.parametrize(
    ("later", "missing"),
    [(("gwbridge", "INGRESS"), ("8080/tcp", "forwarding")), (("gwbridge",), ("forwarding",)), (("port 8080",), ("8080/tcp",))],
    ids=["before the join", "without the bridge", "before a deploy"],
)
def test_rules_that_a_tool_saved_earlier_lack_the_later_ones(node: Any, later: tuple[str, ...], missing: tuple[str, ...]) -> None:
    """The package iptables-persistent saves the rules of Docker when it is installed, and each reload returns to them."""
    node.nat[4] = without(OF_ENGINE_29, *later)
    assert read_docker_rules(node, False).missing == missing


@pytest.mark.parametrize("name", ["9100/tcp", "bridge br-0123456789ab"])
def test_what_the_guard_cannot_restore_is_missing(node: Any, monkeypatch: pytest.MonkeyPatch, name: str) -> None:
    node.nat[4] = OF_ENGINE_29
    monkeypatch.setattr(read_published_ports, "read_lacking", lambda _host: [name])
    found = read_docker_rules(node, False)
    assert (found.missing, found.restorable) == ((name,), set())


def test_no_restart_is_planned_for_a_table_that_a_tool_has_replaced(node: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    node.nat[4] = OF_ENGINE_29.partition("*filter")[0] + "# Table `filter' is incompatible, use 'nft' tool.\n"
    monkeypatch.setattr(read_published_ports.nf_tables, "read_rules", lambda _table: ["FORWARD"])
    found = read_docker_rules(node, False)
    assert (found.missing, found.replaced) == ((), ("filter",))


@pytest.mark.parametrize("table", ["filter", "nat", "mangle"])
@pytest.mark.parametrize("lost", ["", "MARK"])
def test_rules_in_a_table_that_iptables_cannot_list_are_not_missing(
    node: Any, monkeypatch: pytest.MonkeyPatch, table: str, lost: str
) -> None:
    node.nat[4] = unlisted(without(OF_ENGINE_29, lost) if lost else OF_ENGINE_29, table)
    monkeypatch.setattr(read_published_ports.nf_tables, "read_rules", lambda _table: ["FORWARD", "DOCKER"])
    found = read_docker_rules(node, False)
    assert (found.missing, found.replaced) == (("encryption",) if lost and table != "mangle" else (), ())
    assert [warning.partition(":")[0] for warning in found.warnings] == [f"table ip {table}"]


def unlisted(saved: str, table: str) -> str:
    """Return what iptables-save prints if a table has a native rule of nftables."""
    return re.sub(rf"(?ms)^\*{table}$.*?^COMMIT$", f"# Table `{table}' is incompatible, use 'nft' tool.", saved)


RENAMED = re.sub("DOCKER(?!-USER)", "MOBY", OF_ENGINE_29)


@pytest.mark.parametrize(
    ("saved", "missing"),
    [
        (RENAMED, ()),
        (OF_ENGINE_29.replace("-m tcp --dport 8080 -j DNAT", "-m multiport --dports 8080,8088 -j DNAT"), ()),
        (OF_ENGINE_29.replace("-m bpf --bytecode", "-m future --code"), ()),
        (OF_ENGINE_29.replace("-A OUTPUT -p udp", "-A OUTPUT -p udp -m owner ! --socket-exists"), ()),
        (without(RENAMED, "port 8080"), ("8080/tcp",)),
        (without(RENAMED, "-A FORWARD"), ("forwarding",)),
    ],
    ids=["other chains", "another match for the port", "another match for the VNI", "Engine 29.8.2", "lost port", "lost jumps"],
)
def test_rules_of_a_later_docker_count_by_their_effect(node: Any, saved: str, missing: tuple[str, ...]) -> None:
    assert saved != OF_ENGINE_29
    node.nat[4] = saved
    assert read_docker_rules(node, False).missing == missing


def test_a_port_that_docker_publishes_just_now_is_not_missing(node: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    def publish(_host: Any, _bridge: str) -> str:
        node.nat[4] = OF_ENGINE_29
        return str(node.mesh)

    node.nat[4] = without(OF_ENGINE_29, "port 8080")
    monkeypatch.setattr(read_published_ports, "_read_mesh", publish)
    assert read_docker_rules(node, False).missing == ()


def test_policies_that_an_old_engine_has_left_need_no_rule(node: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    node.nat[4] = without(OF_ENGINE_29, "MARK")
    monkeypatch.setattr(read_published_ports, "read_encrypted_vnis", set)
    assert read_docker_rules(node, True).missing == ()


@pytest.mark.parametrize(
    "files",
    [{"/etc/docker/daemon.json": '{"iptables": false}'}, {"/proc/7/cmdline": "dockerd\0--iptables=false\0"}, {"/run/docker.pid": "8"}],
    ids=["daemon.json", "option", "stopped"],
)
def test_no_rule_is_missing_that_a_restart_would_not_create(node: Any, files: dict[str, str]) -> None:
    node.files |= files
    assert read_docker_rules(node, False).missing == ()


@pytest.mark.parametrize(("bridges", "overlay", "missing"), [("ip", "ip", ()), ("ip", "", ("encryption",)), ("ip6", "ip", ("forwarding",))])
def test_docker_with_nftables_needs_only_its_tables(
    node: Any, monkeypatch: pytest.MonkeyPatch, bridges: str, overlay: str, missing: tuple[str, ...]
) -> None:
    monkeypatch.setattr(read_published_ports.nf_tables, "family_with_rules", {"docker-bridges": bridges, "docker-overlay": overlay}.get)
    assert read_docker_rules(node, False, ("ip",)).missing == missing


@pytest.mark.parametrize(
    ("marked", "readings", "lost"),
    [(True, [{"10.9.0.12"}], True), (True, [{"10.9.0.12"}, set()], False), (False, [{"10.9.0.12"}], False)],
    ids=["after a flush", "Docker adds the tunnel just now", "a plain network"],
)
def test_only_a_lasting_lack_of_ipsec_counts(host: Any, monkeypatch: pytest.MonkeyPatch, marked: bool, readings: Any, lost: bool) -> None:
    module = read_published_ports
    answers = iter(readings)
    host.paths.update((GWBRIDGE, "/run/meshwork-swarm-guard/running"))
    host.files.update({"/run/docker.pid": "7", "/proc/7/cmdline": "dockerd"})
    monkeypatch.setattr(module, "CHANGE_SECONDS", 0 if lost else 600)
    monkeypatch.setattr(module, "read_overlays", lambda: [SimpleNamespace(marked=marked)])
    monkeypatch.setattr(module, "read_lost_tunnels", lambda overlays: next(answers) if overlays else set())
    assert ("IPsec" in module.read_docker_rules(host, firewalld=False).missing) == lost


@pytest.mark.parametrize(
    ("version", "reachable", "loopback", "user"),
    [
        ((29, 10), {}, {"9000/udp": "dnsmasq"}, "dnsmasq"),
        ((29, 10), {"9000/udp": "docker-proxy"}, {}, "a container"),
        ((29, 10), {"8080/tcp": "docker-proxy", "9000/udp": "docker-proxy"}, {}, ""),
        ((29, 7), {}, {"9000/udp": "dnsmasq"}, ""),
    ],
)
def test_a_taken_port_names_its_program_and_needs_no_restart(node, monkeypatch, version, reachable, loopback, user):
    node.mesh, node.nat[4] = MESH, without(OF_ENGINE_29, "port 8080")
    monkeypatch.setattr(read_taken_ports, "local_version", lambda: version)
    monkeypatch.setattr(read_taken_ports, "programs", lambda on_loopback=False: loopback if on_loopback else reachable)
    found = read_docker_rules(node, False)
    assert found.missing == (() if user else ("8080/tcp", "9000/udp"))
    assert (f"8080/tcp, 9000/udp on this node, because {user} uses 9000/udp" in str(found.warnings)) == bool(user)


def test_a_bridge_on_loopback_is_named_as_the_cause(node, monkeypatch):
    node.nat[4] = without(OF_ENGINE_29, "port 8080")
    networks = [{"Name": "docker_gwbridge", "Options": {"com.docker.network.bridge.host_binding_ipv4": "127.0.0.1"}}]
    engine = SimpleNamespace(get=lambda *_request: networks)
    monkeypatch.setattr(read_taken_ports, "local_version", lambda: (29, 10))
    monkeypatch.setattr(read_taken_ports, "local_engine", lambda: nullcontext(engine))
    found = read_docker_rules(node, False)
    assert found.missing == ()
    assert "only at 127.0.0.1" in found.warnings[0] and "host_binding_ipv4" in found.warnings[0]


def test_a_freed_port_needs_a_new_task_and_no_restart(node, monkeypatch):
    node.nat[4] = without(OF_ENGINE_29, "port 8080")
    monkeypatch.setattr(read_taken_ports, "local_version", lambda: (29, 10))
    monkeypatch.setattr(read_taken_ports, "programs", lambda on_loopback=False: {"22/tcp": "sshd"})
    found = read_docker_rules(node, False)
    assert found.missing == ()
    assert "No program uses it now, so replace a task" in found.warnings[0]


def test_a_rule_that_hides_that_of_docker_is_removed_without_a_restart(node, options, monkeypatch):
    rule = "DOCKER ! -i docker_gwbridge -p tcp -m tcp --dport 9200 -j DNAT --to-destination 172.18.0.{}:8080\n"
    proxy = "812 docker-proxy -proto tcp -host-ip 0.0.0.0 -host-port 9200 -container-ip 172.18.0.4 -container-port 8080"
    node.nat[4] = f"{OF_ENGINE_29}*nat\n-A {rule.format(17)}-A {rule.format(4)}COMMIT\n"
    node.programs.add("pgrep")
    run = node.run
    monkeypatch.setattr(node, "run", lambda command: SimpleNamespace(output=proxy) if command.argv[0] == "pgrep" else run(command))
    work = FirewallWork(options, node)
    planned = work.plan(work.read())
    (step,) = (step for step in planned.steps if step.item == "Docker")
    assert step.call.actions == (restore_command(4, f"*nat\n-D {rule.format(17)}COMMIT\n"),)
    assert work.results(planned.after)["missing_docker_rules"] == []
    node.nat[4] = without(node.nat[4], "172.18.0.17")
    assert step not in work.plan(work.read()).steps


def start_docker(node, process):
    node.files |= {"/run/docker.pid": process, f"/proc/{process}/cmdline": "dockerd\0"}


def repair_by_restart(node, process, role="firewall", faults=()):
    options = {"role": role, "before": None, "faults": faults}
    before = note_unrepaired(node, options, False)["state"]
    start_docker(node, process)
    return note_unrepaired(node, {**options, "before": before}, False)["state"]["faults"]


def test_a_restart_that_did_not_help_is_not_repeated(node, monkeypatch):
    monkeypatch.setattr(apply_unrepaired, "SETTLE_SECONDS", 0)
    node.nat[4] = without(OF_ENGINE_29, "MARK")
    # the role has refused the restart
    assert repair_by_restart(node, "7") == {}
    assert repair_by_restart(node, "8") == {"firewall": ["encryption"]}
    assert set(repair_by_restart(node, "9", "cluster", ["routing mesh"])) == {"firewall", "cluster"}
    found = read_docker_rules(node, False)
    assert found.missing == ()
    assert "encryption. The last restart of Docker did not help" in found.warnings[0]
    start_docker(node, "10")
    assert read_docker_rules(node, False).missing == ("encryption",)


def test_a_flush_after_a_restart_that_did_not_help_is_repaired(node, monkeypatch):
    monkeypatch.setattr(apply_unrepaired, "SETTLE_SECONDS", 0)
    node.nat[4] = without(OF_ENGINE_29, "MARK")
    repair_by_restart(node, "8")
    node.nat[4] = ""
    assert "forwarding" in read_docker_rules(node, False).missing


def test_docker_is_found_without_its_pid_file():
    host = SimpleNamespace(read=lambda _path: None, has=lambda _name: True, run=lambda _command: SimpleNamespace(output="7\n"))
    assert docker_pid(host) == "7"


def test_a_network_without_the_table_of_the_guard_is_in_each_plan(node, options, monkeypatch):
    node.nat[4] = OF_ENGINE_29
    monkeypatch.setattr(apply, "read_unprotected", lambda _host: ["back"])
    monkeypatch.setattr(apply, "read_guard", lambda *_arguments: Guard(installed=True, enabled=True, running=True))
    node.files[UNIT_FILE] = unit_text("python3")
    work = FirewallWork({**options, "keep_rules": True}, node)
    (step,) = (step for step in work.plan(work.read()).steps if step.action == "guard")
    assert step.description == "restart meshwork-swarm-guard, which has no table for the encrypted network back"
    work.apply(step)
    assert step not in work.plan(work.read()).steps
    assert "no table for the encrypted network back" in work.plan(work.read()).faults[0].reason


def test_a_namespace_that_docker_recreates_during_the_change_does_not_fail_it(node, options, monkeypatch):
    node.nat[4], unprotected = OF_ENGINE_29, []
    monkeypatch.setattr(apply, "read_unprotected", lambda _host: unprotected)
    monkeypatch.setattr(apply, "read_guard", lambda *_arguments: Guard(installed=True, enabled=True, running=True))
    work = FirewallWork({**options, "keep_rules": True}, node)
    steps = work.plan(work.read()).steps
    assert steps and "guard" not in [step.action for step in steps]
    for step in steps:
        work.apply(step)
    unprotected.append("back")
    assert work.plan(work.read()).steps == ()
