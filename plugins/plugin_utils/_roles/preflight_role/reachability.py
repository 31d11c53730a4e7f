# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The preflight checks whether the hosts have their addresses, and reach each other there."""

from collections import Counter
from collections.abc import Iterator
from dataclasses import replace

from ....module_utils._diagnosis.preflight.peers import DENIED, ESP, Peer
from ..._members.addresses import usable_addresses
from .model import Preflight, PreflightProblem, name_hosts

TUNNEL = "connect the hosts with a private network or a tunnel, and set its interface, such as `swarm_address: wg0`"


def own_addresses(preflight: Preflight) -> Iterator[PreflightProblem]:
    """Find the addresses that are not on an interface of their host, such as those of a NAT router."""
    for peer in preflight.peers:
        own = preflight.facts.get(peer.name, {}).get("addresses", {}).get("addresses") or ()
        missing = sorted({peer.address, peer.data_path} - set(own))
        if own and missing:
            text = f"{peer.name}: no interface has the address {', '.join(missing)}"
            variable = "swarm_address" if peer.address in missing else "swarm_data_path_addr"
            usable = usable_addresses(preflight.facts[peer.name]["addresses"].get("_interfaces", {}))
            yield PreflightProblem(text, f"Set an address of this host, such as `{variable}: {next(iter(usable), own[0])}`")


def port_reachable(preflight: Preflight) -> Iterator[PreflightProblem]:
    """Find the packets that a host sent, and the other one did not receive.

    On a node with encrypted networks, the role firewall lets only the kernel send to the data-path port. This is no problem.
    """
    lost: dict[tuple[str, str], list[str]] = {}
    misrouted: dict[str, PreflightProblem] = {}
    data_path = f"{preflight.data_path_port}/udp"
    missed = _missed_each_other(preflight)
    if missed:
        yield _late_hosts(preflight, missed)
    untested = missed | {(late, early) for early, late in missed}
    separated = _separated(preflight) - untested
    if separated:
        yield _other_network(preflight, separated)
    reported = separated | untested
    for sender in preflight.peers:
        for receiver in preflight.peers:
            if sender is receiver or not {sender.name, receiver.name} <= preflight.facts.keys() or (sender, receiver) in reported:
                continue
            arrived, sent = preflight.facts[receiver.name]["arrived"], preflight.facts[sender.name]["sent"].get(receiver.name, {})
            for port, (source, address) in preflight.needed(sender, receiver).items():
                if port in arrived.get(source, {}) or (port == data_path and sent.get(port) == DENIED):
                    continue
                if port == data_path and sent.get("source", source) != source:
                    text = (
                        f"{sender.name} sends container traffic to {address} from {sent['source']}, but nodes accept it only from {source}"
                    )
                    fix = f"Give all nodes data-path addresses in the same network, or add a route to {address} with `src {source}`"
                    misrouted.setdefault(sender.name, PreflightProblem(text, fix))
                else:
                    lost.setdefault((sender.name, receiver.name), []).append(port)
    yield from misrouted.values()
    unused = {pair: ports for pair, ports in lost.items() if ports == [ESP] and set(pair).intersection(preflight.drained)}
    yield from _lost_packets(preflight, {pair: ports for pair, ports in lost.items() if pair not in unused})
    yield from (replace(problem, warning=True) for problem in _lost_packets(preflight, unused))
    yield from _dropped_esp(preflight)
    yield from _held_back(preflight)


def _held_back(preflight: Preflight) -> Iterator[PreflightProblem]:
    senders = sorted({sender.name for sender, receiver in preflight.pairs if preflight.is_held_back(sender, receiver)})
    if senders:
        text = f"the firewall on {name_hosts(senders, len(preflight.facts))} blocks outgoing packets until this run opens it"
        yield PreflightProblem(f"{text}, so the path is not tested", "Run the playbook verify afterwards", warning=True)


def _lost_packets(preflight: Preflight, lost: dict[tuple[str, str], list[str]]) -> Iterator[PreflightProblem]:
    """Yield problems that name as few hosts as possible: the one with most lost connections first."""
    while lost:
        counts = Counter(host for pair in lost for host in pair)
        worst = max(counts, key=lambda host: (counts[host], host))
        pairs = {pair: ports for pair, ports in lost.items() if worst in pair}
        lost = {pair: ports for pair, ports in lost.items() if worst not in pair}
        others = sorted({host for pair in pairs for host in pair} - {worst})
        ports = sorted({port for lost_ports in pairs.values() for port in lost_ports})
        errors: set[str] = set()
        for (sender, receiver), lost_ports in pairs.items():
            sent = preflight.facts[sender]["sent"].get(receiver, {})
            errors.update(str(sent.get(port)) for port in lost_ports)
        reason = next((f" ({error})" for error in sorted(errors) if "firewall" in error or "route" in error), "")
        partners = name_hosts(others, len(preflight.peers) - 1, "other hosts")
        text = f"{', '.join(ports)} between {worst} and {partners}: packets are lost{reason}"
        what = "ESP (IP protocol 50), which encrypted networks need," if ports == [ESP] else "these ports"
        yield PreflightProblem(text, f"Open {what} in both directions, in each firewall and security group between the hosts")


def _is_silent(preflight: Preflight, sender: Peer, receiver: Peer) -> bool:
    """Return whether packets must arrive from the sender, and none has."""
    arrived = preflight.facts[receiver.name]["arrived"]
    needed = preflight.needed(sender, receiver)
    return bool(needed) and not any(port in arrived.get(source, {}) for port, (source, _address) in needed.items())


def _missed_each_other(preflight: Preflight) -> set[tuple[Peer, Peer]]:
    """Return the pairs of hosts of which the second began its test after the first had given up."""
    found = set()
    for early, late in preflight.pairs:
        ended = preflight.facts[early.name].get("ended")
        began = preflight.facts[late.name].get("began")
        if ended and began and began > ended and _is_silent(preflight, late, early):
            found.add((early, late))
    return found


def _late_hosts(preflight: Preflight, missed: set[tuple[Peer, Peer]]) -> PreflightProblem:
    """Return the one problem of hosts that were too slow for the test, which then says nothing about firewalls."""
    late = name_hosts(sorted({peer.name for _early, peer in missed}), len(preflight.peers))
    early = name_hosts(sorted({peer.name for peer, _late in missed}), len(preflight.peers))
    return PreflightProblem(
        f"the ports are not tested, because {late} began the test after {early} had stopped waiting",
        "Give a slow host more time, such as `preflight_seconds: 120`. If the clocks of these hosts differ, correct them first",
    )


def _separated(preflight: Preflight) -> set[tuple[Peer, Peer]]:
    """Return the senders and receivers between which no packet has arrived, if the run has chosen the address of a new one of them."""
    found = set()
    for sender, receiver in preflight.pairs:
        is_chosen = any(peer.name in preflight.chosen and not peer.member for peer in (sender, receiver))
        if is_chosen and _is_silent(preflight, sender, receiver):
            found.add((sender, receiver))
    return found


def _other_network(preflight: Preflight, separated: set[tuple[Peer, Peer]]) -> PreflightProblem:
    """Return the one problem of hosts that do not reach each other. The cause is a firewall, or the choice of the addresses."""
    involved = {peer for pair in separated for peer in pair}
    peers = [peer for peer in preflight.peers if peer in involved]
    hosts = name_hosts([f"{peer.name} at {peer.address}" for peer in peers], 0)
    ports = sorted({port for pair in separated for port in preflight.needed(*pair)})
    new = next(peer for peer in peers if peer.name in preflight.chosen and not peer.member)
    usable = usable_addresses(preflight.facts[new.name]["addresses"].get("_interfaces", {}))
    others = [interface for interface in usable.values() if interface != usable.get(new.address)]
    line = f"set the interface of their common network, such as `swarm_address: {others[0]}`" if others else TUNNEL
    fix = f"If these addresses are in one network, open {', '.join(ports)} in each firewall and security group. Otherwise, {line}"
    return PreflightProblem(
        f"no packet arrives between {hosts}. The run has chosen the address of {new.name}, since it has no swarm_address", fix
    )


def _dropped_esp(preflight: Preflight) -> Iterator[PreflightProblem]:
    """Find ESP that arrived at a host, but did not pass its own firewall, or that its rules would drop."""
    hosts = []
    for name, facts in preflight.facts.items():
        arrived = {source for source, ports in facts["arrived"].items() if ESP in ports}
        if facts.get("_drops_esp") or arrived.difference(facts.get("accepted", arrived)):
            hosts.append(name)
    if hosts:
        text = f"the firewall on {name_hosts(hosts, len(preflight.facts))} drops ESP (IP protocol 50), which encrypted networks need"
        fix = (
            "Run the role firewall with `firewall_encrypted: true` on all nodes, or the playbook site with "
            "`--tags host,firewall -e firewall_encrypted=true`. Or allow ESP in your own rules"
        )
        yield PreflightProblem(text, fix, warning=set(hosts).issubset(preflight.drained))
