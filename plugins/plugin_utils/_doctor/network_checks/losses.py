# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Packets between nodes that no state of a host explains: which ones, in which direction, and where they end."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from ....module_utils._diagnosis.evidence.cluster import Cluster, HostState
from ..findings.cases import CONNECT, ESP, GOSSIP, SIZE, UNDERLAY, Case
from ..findings.model import UNKNOWN, Finding, listed
from ..findings.repairs import gossip_join
from .checks_paths import GOSSIP_TCP, GOSSIP_UDP, INSIDE, NO_ROUTE, failed_probes
from .counts import Where, is_mute, where_lost

LARGE = "large packets"
ANSWERS: Mapping[str, str] = {"small": "ping", "full": "large ping", "tcp": "TCP", "udp": "UDP"}
MAX_PAIRS = 4
FORGOTTEN = (
    "{manager} is the only manager, so it calls no other node when Docker starts. The workers call only the managers that they knew at "
    "their own start, and only if they see none of them"
)
RESTART_WORKERS = (
    "Run the playbook mend, which lets the manager call the workers. So that this does not happen at its next start, "
    "restart Docker on the workers, one at a time, if they were managers: the playbook reboot with --limit drains them first"
)


def losses(cluster: Cluster, symptoms: Sequence[Case]) -> list[Case]:
    """Return findings for symptoms that no state of a host explains, for as few hosts as possible."""
    pairs_of: dict[str, dict[frozenset[str], set[str]]] = {}
    for case in symptoms:
        ports = _ports(cluster, case)
        for host in case.hosts:
            pairs_of.setdefault(host, {}).setdefault(case.hosts, set()).update(ports)
    mute = {host for host, pairs in pairs_of.items() if is_mute(cluster, host, frozenset().union(*pairs) - {host})}
    found = []
    while any(pairs_of.values()):
        # a host in the most pairs is the likely place. Of two equal hosts, the one whose packets were lost first is named
        worst = max(pairs_of, key=lambda host: (len(pairs_of[host]), host in mute, host))
        own = pairs_of.pop(worst)
        for pair in own:
            for other in pair - {worst}:
                del pairs_of[other][pair]
        found.append(_loss(cluster, worst, own))
    return found


def _ports(cluster: Cluster, case: Case) -> set[str]:
    """Return which packets a symptom shows to be lost."""
    if case.kind == CONNECT:
        ports = {case.finding.subject}
        if case.finding.seen.endswith(NO_ROUTE):
            ports.add(NO_ROUTE)
        return ports
    if case.kind in (ESP, GOSSIP):
        return {"ESP" if case.kind == ESP else GOSSIP_UDP}
    if case.finding.subject in INSIDE.values():
        return {case.finding.subject}
    if case.kind == SIZE:
        return {LARGE}
    return {"ESP" if case.networks.intersection(cluster.encrypted) else f"{cluster.data_path_port}/udp"}


def _loss(cluster: Cluster, host: str, pairs: dict[frozenset[str], set[str]]) -> Case:
    ports = set().union(*pairs.values())
    # what fails in any case says nothing more
    ports = ports - {LARGE, *INSIDE.values()} or ports
    everything = GOSSIP_TCP in ports and not ports.isdisjoint((f"{cluster.data_path_port}/udp", "ESP", NO_ROUTE))
    ports.discard(NO_ROUTE)
    others = sorted({other for pair in pairs for other in pair if other != host})
    shown = "all other nodes" if len(others) == len(cluster.active) - 1 and len(others) > 1 else ", ".join(others)
    lost = "all packets" if everything else ", ".join(sorted(ports))
    identity, impact, between = _kind(ports, "" if everything else lost)
    where = where_lost(cluster, host, others, LARGE in ports)
    hosts = [host, *others]
    verb = "is" if lost == "ESP" else "are"
    finding = Finding(
        id=identity,
        host=host,
        subject=lost,
        seen=f"{lost} between {host} and {shown} {verb} lost",
        expected="the nodes reach each other on all ports of the swarm",
        cause=where.cause or _unknown(cluster, hosts),
        impact=impact,
        fix=_fix(where, between),
        evidence=(*_directions(cluster, host, others), *where.lines),
    )
    if ports == {GOSSIP_UDP} and not where.between:
        if not where.fix and (manager := _forgotten_manager(cluster, hosts)):
            finding = replace(_interruption(finding, shown), cause=FORGOTTEN.format(manager=manager), fix=RESTART_WORKERS)
            workers = [worker.address for worker in cluster.active if worker.name != manager]
            finding = replace(finding, host=manager, repair=gossip_join(workers))
        elif _was_interrupted(cluster, hosts):
            finding = _interruption(finding, shown)
    scopes = tuple(pairs) if len(others) < len(cluster.active) - 1 else (frozenset((host,)),)
    unanswered = {ping["vtep"] for ping in cluster.by_name[host].evidence.get("pings") or () if not ping["small"]}
    # without counts, a firewall between the hosts is as likely as the node
    blames_node = bool(where.cause) and ((len(others) > 1 and len(unanswered) > 1) or is_mute(cluster, host, others))
    case = Case(finding, CONNECT, frozenset((host,)), causes=UNDERLAY, scopes=scopes, peers=tuple(others), blames_node=blames_node)
    # nothing says which end of the only pair has the fault
    return replace(case, candidates=tuple(hosts) if len(others) == 1 else (host,))


def _kind(ports: set[str], lost: str) -> tuple[str, str, str]:
    """Return the ID, the impact, and the fix if the packets are lost between the hosts."""
    everywhere = "between the nodes in both directions, in each firewall and security group between them"
    if ports == {LARGE}:
        fix = (
            "Raise the MTU of the network between the hosts. Or set a smaller `mtu` in swarm_ingress, "
            "and with `replace: rolling` in swarm_networks, and run `site -e ingress_replace=in_use`"
        )
        return "F07", "connections between these nodes hang as soon as they send much data", fix
    if ports <= {LARGE, *INSIDE.values()}:
        fix = (
            "Some virtual network cards, such as vmxnet3, send VXLAN with wrong checksums: try `ethtool -K INTERFACE "
            "tx-checksum-ip-generic off` on the sender. Also check firewalls that look into VXLAN"
        )
        return "F06", "containers on these nodes can ping each other, but their connections fail", fix
    if ports == {"ESP"}:
        return "F04", "containers on these nodes do not reach each other over encrypted networks", f"Open IP protocol 50 (ESP) {everywhere}"
    if ports == {GOSSIP_UDP}:
        return "F03", "nodes learn late or never of new tasks on other nodes, and names do not resolve", f"Open {lost} {everywhere}"
    fix = f"Open {lost} {everywhere}" if lost else "Check the network between these hosts: cables, switches, routes, and firewalls"
    return "F01", "containers on these nodes do not reach each other", fix


def _fix(where: Where, between: str) -> str:
    if where.between:
        return between
    return where.fix or f"Check the differences between the nodes first. If they do not explain it: {between}"


def _unknown(cluster: Cluster, names: Sequence[str]) -> str:
    unread = [f"{subject} on {name}" for name in names for subject in cluster.by_name[name].firewall.get("unread") or ()]
    return f"{UNKNOWN}. The doctor has not read the {listed(unread)}" if unread else f"{UNKNOWN}. No rule or route that was read drops them"


def _directions(cluster: Cluster, name: str, others: Sequence[str]) -> Iterator[str]:
    """Return what fails and what passes, for each direction. Directions with the same result share a line."""
    groups: dict[str, list[str]] = {}
    for other in others:
        for sender, receiver in ((name, other), (other, name)):
            results = dict(_results(cluster.by_name[sender], cluster.by_name[receiver]))
            failing, passing = (", ".join(test for test in results if results[test] is value) for value in (False, True))
            if results:
                groups.setdefault(f"no answer to {failing or 'no test'}; answers to {passing or 'no test'}", []).append(
                    f"{sender} -> {receiver}"
                )
    return (f"{listed(pairs)}: {text}".replace("no answer to no test; ", "") for text, pairs in list(groups.items())[:MAX_PAIRS])


def _results(sender: HostState, receiver: HostState) -> Iterator[tuple[str, bool]]:
    reached: Mapping[str, Any] = (sender.evidence.get("reach") or {}).get(receiver.address) or {}
    yield from ((port, not error) for port, error in reached.items() if port.endswith("/tcp"))
    pings = [ping for ping in sender.evidence.get("pings") or () if ping["vtep"] == receiver.vtep]
    for encrypted, carrier in ((False, "VXLAN"), (True, "ESP")):
        own = [ping for ping in pings if bool(sender.networks[ping["network"]]["encrypted"]) is encrypted]
        for key, test in ANSWERS.items():
            answers = [ping[key] for ping in own if ping.get(key) is not None and (key == "small" or ping["small"])]
            yield from [(f"{test} in {carrier}", all(answers))] if answers else ()


def _was_interrupted(cluster: Cluster, names: Sequence[str]) -> bool:
    """Return whether the journals show that a node did not answer at all for some time, and no loss of UDP packets now."""
    hosts = [cluster.by_name[name] for name in names]
    suspected = any("gossip_lost" in (host.evidence.get("journal") or {}) for host in hosts)
    return suspected and not any(case for host in hosts for case in failed_probes(cluster, host))


def _forgotten_manager(cluster: Cluster, names: Sequence[str]) -> str:
    """Return the only manager, if it is one of these hosts, has no peer on any network, and no probe of the gossip fails. Otherwise ""."""
    managers = [cluster.by_node.get(node["id"]) for node in cluster.nodes if node["role"] == "manager"]
    manager = managers[0] if len(managers) == 1 else None
    if not manager or manager.name not in names or any(case for name in names for case in failed_probes(cluster, cluster.by_name[name])):
        return ""
    peers = {address for _name, network in manager.overlay_networks for address in network["peers"].values()}
    return manager.name if peers == {manager.address} else ""


def _interruption(finding: Finding, others: str) -> Finding:
    return replace(
        finding,
        id="F46",
        subject="peers of overlay networks",
        seen=f"{finding.host} and {others} reach each other, but do not know all networks of each other",
        expected="each node knows the others on its networks",
        cause=f"{UNKNOWN}. The journals show that a node did not answer in the last hour, after which the others remove it",
        fix="The nodes compare their state every 30 seconds, so wait for two minutes",
    )
