# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks of the kernel and the firewall of each host."""

from __future__ import annotations

import shlex
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from ....module_utils._base.core.table import Document
from ....module_utils._diagnosis.evidence.cluster import GWBRIDGE, Cluster, HostState, addresses_of
from ..findings.cases import BALANCER, CONNECT, ESP, GOSSIP, NODE, PATH, PORT, RULES, SIZE, TASKS, TUNNEL, UNDERLAY, Case
from ..findings.model import Finding, Repair, observed
from ..findings.repairs import RESTART, RESTART_FIX, encryption_rules, parameter, repair, text
from .checks_firewall import RUN_THE_ROLE, own_rules

MINIMUM_NEIGHBORS = 4096
FULL = 0.95
OURS = "meshwork.swarm"
DOCKER_POLICY = "iptables: the policy of the chain FORWARD is DROP"
"""Docker sets this policy, and its own rules accept the packets of containers. They cannot overrule any other policy."""
OWN_TABLES = ("meshwork_swarm", "firewalld")
"""The tables of nftables that the playbook `site` and firewalld manage."""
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
            forwarding = [f"net/ipv4/conf/{name}/forwarding" for name in (GWBRIDGE, host.interface) if name]
        impact = "published ports and containers do not reach other networks on this host"
        for key in forwarding:
            for case in _parameter(host, found, key, "F28", impact, causes=(PORT, BALANCER)):
                yield _with_sysctl_files(host, case)
        if GWBRIDGE in host.links:
            impact = "docker_gwbridge does not isolate the containers of different networks"
            yield from _parameter(host, found, "net/bridge/bridge-nf-call-iptables", "F34", impact)
        yield from _tables(host, found)


def _with_sysctl_files(host: HostState, case: Case) -> Case:
    """Name the files that turn forwarding off, if there are any."""
    files = ", ".join((host.evidence.get("settings") or {}).get("against_forwarding") or ())
    if not files:
        return case
    cause = f"forwarding is off in {files}, which each reload of the kernel parameters applies"
    fix = "Run the playbook site with `--tags host`. It turns forwarding on, and overrides the file or says how to change it"
    return replace(case, finding=replace(case.finding, cause=cause, fix=fix))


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
        yield _case(host, "F32", "connection table (conntrack)", seen, "free space", cause, impact, change, causes=UNDERLAY)
    key = "net/ipv4/neigh/default/gc_thresh3"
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
    elif "policy" in rule:
        identity = "F63"
    else:
        identity = "F01"
    affected = "all other nodes" if len(peers) == len(cluster.active) - 1 else ", ".join(peers)
    if partial:
        identity = "F108"
    direction = "from" if entries[0]["direction"] == "in" else "to"
    action = "redirects" if any(word in rule for word in ("-t nat", " dnat ", " redirect ")) else "drops"
    removal = shlex.join(_removal(rule))
    fix = "Run the playbook site with `--tags firewall`, which opens the ports for the nodes"
    if removal:
        fix = f"Run `{removal}` on this host, or allow the other nodes in the program that created the rule"
    finding = Finding(
        id=identity,
        host=host.name,
        subject=", ".join(ports),
        seen=f"the firewall {action} {'some ' if partial else ''}packets {direction} {affected}: {rule}",
        expected="the nodes reach each other on these ports",
        cause="a rule of the host's firewall",
        impact=_port_impact(ports, {entry["direction"] for entry in entries if entry["port"] == "2377/tcp"}),
        fix=fix,
        repair=_accept(rule, sorted({str(peer) for entry in entries for peer in entry["peers"]}), entries[0]["direction"]),
    )
    scopes = tuple(frozenset((host.name, peer)) for peer in peers)
    causes = {cause for port in ports for cause in _port_causes(port)}
    everywhere = (frozenset((host.name,)),) if len(peers) == len(cluster.active) - 1 else scopes
    return Case(finding, RULES, frozenset((host.name,)), causes=frozenset(causes), scopes=everywhere)


def _removal(rule: str) -> tuple[str, ...]:
    """Return the command that removes a rule ("iptables: -t raw -A PREROUTING ...", or "nft: inet filter input handle 7 ...").

    Empty for policies, and for rules of this collection and of firewalld.
    """
    name, _colon, text_of_rule = rule.partition(": ")
    words = text_of_rule.split()
    if name == "nft":
        return () if "the policy" in rule or words[1] in OWN_TABLES else (name, "delete", "rule", *words[:5])
    if OURS in rule or "-A" not in words[:3] or '"' in text_of_rule:
        return ()
    arguments = ["-D" if word == "-A" else word for word in words]
    return (name, *arguments)


def _accept(rule: str, peers: Iterable[str], direction: str) -> Repair | None:
    """Accept the packets of these nodes before a rule that drops them. Without the rule itself, all clients could reach the port.

    None for rules without a port, and for those of the administrator in DOCKER-USER.
    """
    words = _removal(rule)
    if words[:1] == ("nft",) or "DOCKER-USER" in words or not {"--dport", "esp"}.intersection(words):
        return None
    begin, match = words[: words.index("-D")], words[words.index("-D") + 1 : words.index("-j")]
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
        return (GOSSIP, CONNECT, "forwarding", TASKS)
    if port.startswith("2377"):
        return (CONNECT, NODE)
    return (ESP, PATH, SIZE) if _is_encrypted(port) else (PATH, SIZE)


def check_docker_rules(cluster: Cluster) -> Iterator[Case]:
    """Check the rules of Docker on the host: published ports, the addresses of containers, and encryption."""
    published = [
        (f"{port['published']}/{port['protocol']}", service["name"])
        for service in cluster.services
        for port in service["ports"]
        if port["mode"] == "ingress" and port["published"] and port["protocol"] != "sctp"
    ]
    for host in cluster.active:
        if "published" not in host.firewall:
            continue
        missing, rules = [], []
        sandbox = host.sandbox
        own = {address for link in sandbox["links"].values() for address in addresses_of(link)} if sandbox else set()
        for port, service in published:
            found = host.firewall["published"].get(port)
            if found is None or not own:
                continue
            if _is_foreign(found) or found.get("exempt"):
                rules.append((f"port {port}", found["rule"] or found["exempt"]))
            elif found["to"].partition(":")[0] not in own:
                missing.append(f"the one that forwards port {port} of {service}")
            elif found["denied"]:
                rules.append((f"port {port}", found["denied"]))
        missing += [f"the one that forwards port {port}" for port in _host_mode(host, rules)]
        missing += [*_egress(host, rules), *_encryption(host)]
        missing += [f"the one that accepts {what}" for what, rule in rules if rule == DOCKER_POLICY]
        if missing:
            yield _missing_rules(host, missing, cluster.data_path_port)
        yield from _blocking(host, rules)


def _is_foreign(published: Document) -> bool:
    """Return whether another rule than those of Docker forwards a port."""
    return bool(published.get("foreign"))


def _host_mode(host: HostState, rules: list[tuple[str, str]]) -> Iterator[str]:
    """Yield ports of containers on this host that no rule forwards. Adds those that another rule forwards or drops to `rules`."""
    for container in host.evidence["containers"]:
        for port in container["ports"]:
            found = host.firewall["published"].get(port) or {"to": "unknown"}
            if _is_foreign(found) or found.get("exempt"):
                rules.append((f"port {port}", found["rule"] or found["exempt"]))
            elif found.get("denied") and container["task"]:
                rules.append((f"port {port}", found["denied"]))
            elif found["to"] == "":
                yield f"{port} of {container['name'].partition('.')[0]}"


def _egress(host: HostState, rules: list[tuple[str, str]]) -> Iterator[str]:
    found = host.firewall.get("egress") or {}
    if found and not found["translated"] and host.networks.get(GWBRIDGE, {}).get("masquerade"):
        if found.get("exempt"):
            rules.append(("connections of containers to other networks", found["exempt"]))
        else:
            yield "the one that translates the addresses of containers (MASQUERADE)"
    if found and found["denied"]:
        rules.append(("connections of containers to other networks", found["denied"]))


def _encryption(host: HostState) -> Iterator[str]:
    for vni, found in (host.firewall.get("encryption") or {}).items():
        network = next((name for name, known in host.networks.items() if int(vni) in known["vnis"]), vni)
        if not found["marked"]:
            yield f"the one that marks the packets of network {network} for IPsec"
        if not found["guarded"]:
            yield f"the one that drops unencrypted packets of network {network}"


def _missing_rules(host: HostState, missing: Sequence[str], data_path_port: int) -> Case:
    encryption = all("IPsec" in rule_text or "unencrypted" in rule_text for rule_text in missing)
    states: Mapping[str, Document] = host.firewall.get("encryption") or {}
    unmarked = {int(vni): found.get("number") or 0 for vni, found in states.items() if not found["marked"]}
    unguarded = [int(vni) for vni, found in states.items() if not found["guarded"]]
    overruling = next((found["overruled"] for found in states.values() if found.get("overruled")), "")
    change = encryption_rules(data_path_port, unmarked, unguarded, host.version) if encryption and ":" not in host.vtep else RESTART
    impacts = [] if encryption else ["published ports do not answer on this node, and containers do not reach other networks"]
    is_overruled = overruling and not own_rules(host).get("drops_cleartext")
    if is_overruled or set(unmarked) - set(own_rules(host).get("marked_vnis", ())):
        impacts.insert(0, "this node sends the packets of encrypted networks in cleartext")
    elif unmarked:
        impacts.append("only the guard keeps the packets of this node encrypted")
    if unguarded:
        impacts.append("this node accepts unencrypted packets for encrypted networks")
    restart = f"{RESTART_FIX}. Then run {RUN_THE_ROLE}" if own_rules(host).get("lost") else RESTART_FIX
    finding = Finding(
        id="F71" if encryption else "F61",
        host=host.name,
        subject="rules of Docker in iptables",
        seen=f"{len(missing)} rule{' is' if len(missing) == 1 else 's are'} missing: {'; '.join(missing)}",
        expected="dockerd creates them when it starts",
        cause=observed("these packets reach no such rule in iptables"),
        impact="; ".join(impacts),
        fix=text(change, restart),
        repair=change,
    )
    if encryption and overruling:
        finding = replace(finding, cause=observed(f"the rule `-t mangle {overruling}` gives these packets another mark"))
    if encryption and any(found.get("number", 0) is None for found in states.values()):
        fix = f"Exclude UDP port {data_path_port} from the rules that mark packets in the table mangle"
        finding = replace(finding, fix=fix, repair=None)
    if not encryption and (host.evidence.get("settings") or {}).get("without_iptables"):
        cause = '/etc/docker/daemon.json has `"iptables": false`, so a restart of Docker does not create them'
        fix = "Remove the setting with `iptables: null` in engine_daemon, and run the playbook `site`"
        finding = replace(finding, id="F67", cause=cause, fix=fix, repair=None)
    elif not encryption and ((host.evidence.get("units") or {}).get("docker") or {}).get("without_iptables"):
        cause, fix = "dockerd runs with `--iptables=false`", "Remove the option from the unit (`systemctl cat docker`), and restart Docker"
        finding = replace(finding, id="F67", cause=cause, fix=fix, repair=None)
    return Case(finding, RULES, frozenset((host.name,)), causes=frozenset((PORT, PATH, SIZE, TUNNEL, RULES)))


def _blocking(host: HostState, rules: Sequence[tuple[str, str]]) -> Iterator[Case]:
    """Report rules that other programs added, and that deny the traffic of published ports or containers."""
    by_rule: dict[str, list[str]] = {}
    for port, rule in rules:
        if rule != DOCKER_POLICY and not is_ours(rule):
            by_rule.setdefault(rule, []).append(port)
    for rule, ports in by_rule.items():
        subject = ", ".join(dict.fromkeys(ports))
        impact = f"{subject}: the packets do not arrive"
        seen, cause = f"a rule drops or redirects them: {rule}", "this rule decides on the packets, and it is none of Docker's"
        if "the policy" in rule:
            seen, cause = f"no rule accepts them: {rule}", "packets must pass each chain, and Docker has no rules in this one"
        elif rule.endswith(("-j ACCEPT", "-j RETURN")):
            seen = f"a rule keeps them from the rules of Docker that translate their addresses: {rule}"
        # the rule can be intended, so it is not repaired
        case = _case(host, "F63", subject, seen, "the packets are forwarded", cause, impact, None, removal_fix(rule), causes=(PORT,))
        yield replace(case, proven=True)


def is_ours(rule: str) -> bool:
    """Return whether the playbook `site` has created a rule."""
    return OURS in rule or f" {OWN_TABLES[0]} " in rule


def removal_fix(rule: str) -> str:
    """Return the fix for a rule or a policy that denies forwarded packets."""
    name, _colon, found = rule.partition(": ")
    chain = found.removeprefix("the policy of the chain ").removesuffix(" is DROP")
    if chain == found:
        return f"If this is not intended, remove the rule: `{shlex.join(_removal(rule)) or rule}`"
    if name == "nft":
        rules = " and ".join(f"`nft insert rule {chain} {side} {GWBRIDGE} accept`" for side in ("iifname", "oifname"))
        return f"Accept the packets of containers in this chain, and in the file that creates it: {rules}"
    chain, _words, table = chain.partition(" in the table ")
    return f"If this is not intended, run `{name} -t {table or 'filter'} -P {chain} ACCEPT`"
