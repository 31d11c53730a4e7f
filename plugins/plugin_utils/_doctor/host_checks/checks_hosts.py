# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks of the kernel and the firewall of each host."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from ....module_utils._base.core.engine_changes import BINDS_MESH_PORTS
from ....module_utils._base.core.errors import sentence
from ....module_utils._base.core.table import Document
from ....module_utils._diagnosis.evidence.cluster import GWBRIDGE, Cluster, HostState, addresses_of
from ....module_utils._diagnosis.flows import model as flows
from ....module_utils._diagnosis.flows.model import Fix, Passage
from ....module_utils._firewall.rules.guard import replaced_problem
from ..findings.cases import BALANCER, CONNECT, ESP, GOSSIP, NAMES, NODE, PATH, PORT, RULES, SIZE, TASKS, TUNNEL, UNDERLAY, Case
from ..findings.model import Command, Finding, Repair, observed, run_on, run_playbook
from ..findings.repairs import RESTART, RESTART_FIX, encryption_rules, parameter, repair, text
from ..findings.restarts import without_setting
from .checks_firewall import APPLY_FIREWALL, RUN_THE_ROLE, own_rules

MINIMUM_NEIGHBORS = 4096
NEIGHBOR_LIMIT = "net/ipv4/neigh/default/gc_thresh3"
FULL = 0.95
CLIENTS = (flows.LISTED, flows.OUTSIDE, flows.NODE)
PORT_IDS: Mapping[str, str] = {"esp": "F04", "7946/udp": "F03"}


def _case(
    host: HostState,
    identity: str,
    subject: str,
    seen: str,
    expected: str,
    cause: str,
    impact: str,
    change: Repair | None,
    fix: str = "",
    causes: Iterable[str] = (),
) -> Case:
    finding = Finding(identity, host.name, subject, seen, expected, cause, impact, text(change, fix), change)
    return Case(finding, RULES, frozenset((host.name,)), causes=frozenset(causes))


def check_parameters(cluster: Cluster) -> Iterator[Case]:
    """Check the kernel parameters that Docker needs, and full tables."""
    for host in cluster.active:
        found: Mapping[str, str] = host.kernel.get("parameters") or {}
        forwarding = ["net/ipv4/ip_forward"]
        if found.get(forwarding[0]) != "0":
            forwarding = [f"net/ipv4/conf/{name}/forwarding" for name in (host.gwbridge, host.interface) if name]
        impact = "published ports and containers do not reach other networks on this host"
        for key in forwarding:
            for case in _parameter(host, found, key, "F28", impact, causes=(PORT, BALANCER, NAMES)):
                yield _with_sysctl_files(host, case)
        if host.gwbridge in host.links:
            impact = "docker_gwbridge does not isolate the containers of different networks"
            yield from _parameter(host, found, "net/bridge/bridge-nf-call-iptables", "F34", impact)
        yield from _tables(host, found)


def _with_sysctl_files(host: HostState, case: Case) -> Case:
    """Name the files that turn forwarding off, if there are any."""
    files = ", ".join((host.evidence.get("settings") or {}).get("against_forwarding") or ())
    if not files:
        return case
    cause = f"forwarding is off in {files}, which each reload of the kernel parameters applies"
    fix = "The role host turns forwarding on, and overrides the file or says how to change it"
    return replace(case, finding=replace(case.finding, cause=cause, fix=fix, commands=run_playbook("site", "--tags", "host")))


def _parameter(
    host: HostState, found: Mapping[str, str], key: str, identity: str, impact: str, causes: Iterable[str] = ()
) -> Iterator[Case]:
    if found.get(key) == "0":
        cause = observed("the parameter is off")
        yield _case(host, identity, key.replace("/", "."), "0", "1", cause, impact, parameter(key, "1", "0"), causes=causes)


def _tables(host: HostState, found: Mapping[str, str]) -> Iterator[Case]:
    """Check the tables of the kernel for connections and neighbors."""
    count, limit = (int(found.get(f"net/netfilter/nf_conntrack_{name}") or 0) for name in ("count", "max"))
    if limit and count >= FULL * limit:
        key, larger = "net/netfilter/nf_conntrack_max", max(2 * limit, 65536)
        seen, impact = f"{count} of {limit} connections", "new connections of all containers and of this host fail at random"
        change, cause = parameter(key, str(larger), str(limit)), "the number of connections has reached net.netfilter.nf_conntrack_max"
        fix = ""
        if NEIGHBOR_LIMIT not in found:
            # a container lacks this parameter, and shares the limit of conntrack with its outer host
            change, fix = None, f"Run `sysctl -w net.netfilter.nf_conntrack_max={larger}` on the outer host of this container"
        yield _case(host, "F32", "connection table (conntrack)", seen, "free space", cause, impact, change, fix, causes=UNDERLAY)
    key = NEIGHBOR_LIMIT
    neighbors = sum(len(state.get("neighbors") or ()) for state in host.namespaces.values())
    if key in found and int(found[key]) < max(MINIMUM_NEIGHBORS, 2 * neighbors):
        cause = observed("the limit of the neighbor table is too low")
        impact = "packets between nodes are lost at random when the neighbor table is full"
        yield _case(
            host, "F33", key.replace("/", "."), found[key], "65536, as Docker sets it", cause, impact, parameter(key, "65536", found[key])
        )


def check_ports(cluster: Cluster) -> Iterator[Case]:
    """Report rules that deny the packets between the nodes. Traffic that arrives nevertheless proves that a rule does not apply."""
    for host in cluster.active:
        groups: dict[tuple[str, bool, bool], list[Document]] = {}
        for denied in host.firewall.get("denied") or ():
            peers = [peer for peer in denied["peers"] if _is_used(cluster, peer, denied) and not arrives(cluster, host, peer, denied)]
            if peers and (cluster.encrypted or not _is_encrypted(denied["port"])):
                key = (denied["rule"], denied["partial"], denied.get("uncertain", False))
                groups.setdefault(key, []).append({**denied, "peers": peers})
        for (rule, partial, uncertain), entries in groups.items():
            # a rule that can drop packets counts only if some are lost
            yield replace(_denied(cluster, host, rule, partial, entries), minor=uncertain)


def _is_used(cluster: Cluster, peer: str, denied: Document) -> bool:
    """Return whether there are packets between a port and this address. A node can have another address for container traffic."""
    other, port = cluster.by_address.get(peer), denied["port"]
    if other is None or (port == "2377/tcp" and denied["direction"] == "out" and other.membership.get("role") != "manager"):
        return False
    return bool(peer == (other.address if port.startswith(("7946/", "2377/")) else other.vtep))


def _is_encrypted(port: str) -> bool:
    """Return whether only encrypted networks need a port."""
    return port == "esp" or "decryption" in port


def arrives(cluster: Cluster, host: HostState, peer: str, denied: Document) -> bool:
    """Return whether the traffic that a rule should deny arrives."""
    port, other = denied["port"], cluster.by_address[peer]
    if denied["partial"] or denied.get("uncertain"):
        return False
    if port.endswith("/tcp"):
        sender, receiver = (other, host) if denied["direction"] == "in" else (host, other)
        return bool((sender.evidence.get("reach") or {}).get(receiver.address, {}).get(port, "unknown") == "")
    encrypted = _is_encrypted(port)
    return any(
        ping["small"] and ping["vtep"] == peer and bool(host.networks[ping["network"]]["encrypted"]) == encrypted
        for ping in host.evidence.get("pings") or ()
        if port != "7946/udp"
    )


def _denied(cluster: Cluster, host: HostState, rule: str, partial: bool, entries: Sequence[Document]) -> Case:
    ports = list(dict.fromkeys(entry["port"] for entry in entries))
    peers = sorted({cluster.by_address[peer].name for entry in entries for peer in entry["peers"]})
    if len(ports) == 1:
        identity = PORT_IDS.get(ports[0], "F01")
    elif entries[0].get("is_policy"):
        identity = "F63"
    else:
        identity = "F01"
    affected = "all other nodes" if len(peers) == len(cluster.active) - 1 else ", ".join(peers)
    if partial:
        identity = "F108"
    direction = "from" if entries[0]["direction"] == "in" else "to"
    action = "redirects" if entries[0].get("redirects") else "drops"
    source = entries[0].get("source")
    if source:
        action = "changes the source address of"
    fix, commands = _opening(host, entries)
    owner = entries[0].get("owner") or "the host's firewall"
    finding = Finding(
        id=identity,
        host=host.name,
        subject=", ".join(ports),
        seen=f"the firewall {action} {'some ' if partial else ''}packets {direction} {affected}: {rule}",
        expected="the nodes reach each other on these ports",
        cause=f"a rule of {owner}",
        impact=_port_impact(ports, {entry["direction"] for entry in entries if entry["port"] == "2377/tcp"}),
        fix=fix,
        commands=commands,
        repair=_accept(rule, sorted({str(peer) for entry in entries for peer in entry["peers"]}), entries[0]["direction"]),
    )
    scopes = tuple(frozenset((host.name, peer)) for peer in peers)
    causes = {cause for port in ports for cause in _port_causes(port)}
    if source and not any(source in addresses_of(link) for link in host.links.values()):
        # no reply of any server finds its way back
        causes.add(NAMES)
    everywhere = (frozenset((host.name,)),) if len(peers) == len(cluster.active) - 1 else scopes
    return Case(finding, RULES, frozenset((host.name,)), causes=frozenset(causes), scopes=everywhere)


def _opening(host: HostState, entries: Sequence[Document]) -> tuple[str, tuple[Command, ...]]:
    """Return the fix for closed ports between the nodes. The host has commands for what the role firewall cannot open."""
    fixes = [Fix(**entry["fixes"][peer]) for entry in entries if "fixes" in entry for peer in entry["peers"]]
    if not fixes:
        return "Let the role firewall open the ports for the nodes", APPLY_FIREWALL
    lines = dict.fromkeys(line for fix in fixes for line in fix.commands)
    return fixes[0].advice, tuple(Command((host.name,), line) for line in lines)


def _accept(rule: str, peers: Iterable[str], direction: str) -> Repair | None:
    """Accept the packets of these nodes before a rule that drops them. Without the rule itself, all clients could reach the port.

    None for rules without a port, and for those of the administrator in DOCKER-USER.
    """
    program, _colon, arguments = rule.partition(": ")
    words = (program, *arguments.split())
    if "-A" not in words[:4] or '"' in rule or "DOCKER-USER" in words or not {"--dport", "esp"}.intersection(words):
        return None
    begin, match = words[: words.index("-A")], words[words.index("-A") + 1 : words.index("-j")]
    side = "-s" if direction == "in" else "-d"
    commands, undo = [], []
    for peer in peers:
        only_peer = () if side in match else (side, peer)
        accept = (*match, *only_peer, "-j", "ACCEPT")
        commands.append((*begin, "-I", *accept))
        undo.append((*begin, "-D", *accept))
    return repair(*commands, undo=tuple(undo))


def _port_impact(ports: Sequence[str], directions_of_2377: set[str]) -> str:
    if directions_of_2377 == {"out"}:
        return "this node does not reach the managers, and containers can be isolated from other nodes"
    if directions_of_2377:
        return "other nodes do not reach this manager, and containers can be isolated from other nodes"
    if any("7946" in port for port in ports):
        return "this node does not learn of new tasks on other nodes, and their names do not resolve"
    return f"containers on this node do not reach other nodes over {'encrypted' if ports[0] == 'esp' else 'overlay'} networks"


def _port_causes(port: str) -> tuple[str, ...]:
    if port.startswith("7946"):
        return (GOSSIP, CONNECT, "forwarding", TUNNEL, TASKS)
    if port.startswith("2377"):
        return (CONNECT, NODE)
    return (ESP, PATH, SIZE) if _is_encrypted(port) else (PATH, SIZE)


def check_docker_rules(cluster: Cluster) -> Iterator[Case]:
    """Check the rules of Docker on the host: published ports, the addresses of containers, and encryption."""
    for host in cluster.active:
        if "published" not in host.firewall:
            continue
        of_traffic = [*_mesh_ports(cluster, host), *_host_mode(host), *_egress(host), *_accepting(cluster, host)]
        missing = [*of_traffic, *map(Missing, _encryption(host))]
        if not missing:
            continue
        case = _missing_rules(cluster, host, [rule.text for rule in missing], encryption=not of_traffic)
        if case.finding.id == "F61" and all(rule.commands for rule in missing):
            commands = tuple(dict.fromkeys(command for rule in missing for command in rule.commands))
            case = replace(case, finding=replace(case.finding, fix="Restore the rules without a restart of Docker", commands=commands))
        yield case


class Missing(NamedTuple):
    """A rule of Docker. Without `commands`, only a restart brings it back."""

    text: str
    commands: tuple[Command, ...] = ()


def _is_lost(passages: Iterable[Passage]) -> bool:
    """Return whether a translation that does not apply is missing, and not only hidden by another rule."""
    kinds = {obstacle.kind for passage in passages for obstacle in passage.obstacles}
    return flows.LOST in kinds or kinds.isdisjoint((flows.MISDIRECTED, flows.UNTRANSLATED))


def _mesh_ports(cluster: Cluster, host: HostState) -> Iterator[Missing]:
    links = host.sandbox["links"].values() if host.sandbox else ()
    own = {address for link in links for address in addresses_of(link)}
    for service in cluster.services:
        names = [f"{port['published']}/{port['protocol']}" for port in service["ports"] if port["mode"] == "ingress"]
        # since Engine 29.8, a taken port leaves a service without its sockets and rules, until its next task
        was_taken = host.version >= BINDS_MESH_PORTS and set(names).isdisjoint(host.evidence.get("listening") or ())
        commands = _new_tasks(service["name"]) if was_taken else ()
        for name in names:
            found = host.firewall["published"].get(name)
            is_unforwarded = found and own and found["to"].partition(":")[0] not in own
            if is_unforwarded and (host.name, name) not in cluster.passed and _is_lost(host.passages_to(name, *CLIENTS)):
                yield Missing(f"the one that forwards port {name} of {service['name']}", commands)


def _host_mode(host: HostState) -> Iterator[Missing]:
    """Yield the ports of containers that no rule forwards. Docker adds such a rule when it starts a container."""
    for container in host.evidence["containers"]:
        for port in container["ports"]:
            passages = host.passages_to(port, *CLIENTS)
            is_unforwarded = host.firewall["published"].get(port, {}).get("to") == "" and _is_lost(passages)
            if is_unforwarded or any(lost.kind == flows.LOST and not lost.place for each in passages for lost in each.obstacles):
                # without its jump, the chain of a new rule has no effect
                has_jump = container["service"] and host.firewall.get("has_jumps")
                commands = _new_tasks(container["service"]) if has_jump else ()
                yield Missing(f"the one that forwards port {port} of {container['name'].partition('.')[0]}", commands)


def _uses_nftables(host: HostState) -> bool:
    return str(host.evidence["engine"].get("firewall")).startswith("nftables")


def _new_tasks(service: str) -> tuple[Command, ...]:
    return run_playbook("restart", "-e", f"service={service}")


def _egress(host: HostState) -> Iterator[Missing]:
    found, bridge = host.firewall.get("egress") or {}, host.networks.get(GWBRIDGE, {})
    passages = [passage for passage in host.passages if passage.flow.kind == flows.EGRESS]
    if found and not found["translated"] and bridge.get("masquerade") and _is_lost(passages):
        subnets = [subnet for subnet in bridge["subnets"] if ":" not in subnet]
        rules = [f"iptables -t nat -A POSTROUTING -s {subnet} ! -o {host.gwbridge} -j MASQUERADE".split() for subnet in subnets]
        yield Missing(
            "the one that translates the addresses of containers (MASQUERADE)", () if _uses_nftables(host) else run_on(host.name, *rules)
        )


def _accepting(cluster: Cluster, host: HostState) -> Iterator[Missing]:
    """Yield what ends at a rule or the policy with which Docker drops all that it has not accepted."""
    subjects = []
    for passage in host.passages:
        flow, end = passage.flow, passage.end
        if flow.is_inbound and (host.name, flow.named_port) in cluster.passed:
            continue
        if end and end.kind == flows.LOST and end.place and flow.kind in (*CLIENTS, flows.EGRESS):
            subjects.append(f"port {flow.named_port}" if flow.is_inbound else "connections of containers to other networks")
    return (Missing(f"the one that accepts {subject}") for subject in dict.fromkeys(subjects))


def _encryption(host: HostState) -> Iterator[str]:
    for vni, found in (host.firewall.get("encryption") or {}).items():
        network = next((name for name, known in host.networks.items() if int(vni) in known["vnis"]), vni)
        if not found["marked"]:
            yield f"the one that marks the packets of network {network} for IPsec"
        if not found["guarded"]:
            yield f"the one that drops unencrypted packets of network {network}"


def _missing_rules(cluster: Cluster, host: HostState, missing: Sequence[str], encryption: bool) -> Case:
    """Return the case of a host. With `encryption`, it lacks only rules for IPsec."""
    data_path_port = cluster.data_path_port
    states: Mapping[str, Document] = host.firewall.get("encryption") or {}
    unmarked = {int(vni): found.get("number") or 0 for vni, found in states.items() if not found["marked"]}
    unguarded = [int(vni) for vni, found in states.items() if not found["guarded"]]
    overruling = next((found["overruled"] for found in states.values() if found.get("overruled")), "")
    backend = "nftables" if _uses_nftables(host) else "iptables"
    can_add = encryption and ":" not in host.vtep and backend == "iptables"
    change = encryption_rules(data_path_port, unmarked, unguarded, host.version) if can_add else RESTART
    impacts = [] if encryption else ["published ports do not answer on this node, and containers do not reach other networks"]
    is_overruled = overruling and not own_rules(host).get("drops_cleartext")
    sends_cleartext = is_overruled or set(unmarked) - set(own_rules(host).get("marked_vnis", ()))
    if sends_cleartext:
        impacts.insert(0, "this node sends the packets of encrypted networks in cleartext")
    elif unmarked:
        impacts.append("only the guard keeps the packets of this node encrypted")
    if unguarded:
        impacts.append("this node accepts unencrypted packets for encrypted networks")
    restart = f"{RESTART_FIX}. Then run {RUN_THE_ROLE}" if own_rules(host).get("lost") else RESTART_FIX
    finding = Finding(
        id="F71" if encryption else "F61",
        host=host.name,
        subject=f"rules of Docker in {backend}",
        seen=f"{len(missing)} rule{' is' if len(missing) == 1 else 's are'} missing: {'; '.join(missing)}",
        expected="dockerd creates them when it starts",
        cause=observed(f"these packets reach no such rule in {backend}"),
        impact="; ".join(impacts),
        fix=text(change, restart),
        repair=change,
        may_interrupt=bool(sends_cleartext or unguarded),
    )
    if encryption and overruling:
        finding = replace(finding, cause=observed(f"the rule `-t mangle {overruling}` gives these packets another mark"))
    if encryption and any(found.get("number", 0) is None for found in states.values()):
        fix = f"Exclude UDP port {data_path_port} from the rules that mark packets in the table mangle"
        finding = replace(finding, fix=fix, repair=None)
    if host.firewall.get("replaced"):
        problem = replaced_problem(host.firewall["replaced"][0], 4)
        fix = sentence(problem.fix).removesuffix(".")
        finding = replace(finding, id="F67", cause=f"{problem.item}: {problem.reason}", fix=fix, repair=None)
    elif not encryption and (host.evidence.get("settings") or {}).get("without_iptables"):
        cause = '/etc/docker/daemon.json has `"iptables": false`, so a restart of Docker does not create them'
        fix = "Remove the setting, for which Docker restarts. If engine_daemon has it, set `iptables: null` there"
        commands = without_setting(cluster, [host.name], "iptables")
        finding = replace(finding, id="F67", cause=cause, fix=fix, repair=None, commands=commands)
    elif not encryption and ((host.evidence.get("units") or {}).get("docker") or {}).get("without_iptables"):
        cause, fix = "dockerd runs with `--iptables=false`", "Remove the option from the unit (`systemctl cat docker`), and restart Docker"
        finding = replace(finding, id="F67", cause=cause, fix=fix, repair=None)
    causes = {PORT, PATH, SIZE, TUNNEL, RULES}
    if not encryption:
        # dockerd can send the queries of a container from its namespace
        causes.add(NAMES)
    return Case(finding, RULES, frozenset((host.name,)), causes=frozenset(causes))
