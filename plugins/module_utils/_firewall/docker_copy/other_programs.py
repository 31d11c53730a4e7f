# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a flush has taken from other programs in the chain FORWARD, and the rules that stand in for it. Pure.

The guard restores none of their rules. But Docker's rules alone would open a port that they had limited, and the policy DROP alone would
block what they had accepted.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import product
from typing import NamedTuple

from ..ruleset.docker_rules import OWN_CHAINS, USER_CHAIN
from ..ruleset.iptables import from_iptables, parse_rule, split_table
from ..ruleset.packet import Packet
from ..ruleset.walk import walk
from .listing import Rules
from .subjects import Subject, subject_of

BEFORE, AFTER = "FORWARD", "FORWARD after Docker"
STRANGER = {4: "198.51.99.251", 6: "2001:db9:5eed::fb"}
"""A client that no rule names."""
ANY_INTERFACE = "any-other"
_BAN = re.compile(r"-s (?!.*ports? \d)\S+ .*-j (DROP|REJECT)")
"""A rule that denies certain clients without naming a port is no limit of a port."""
_OWN_INTERFACE = re.compile(r"(?<!! )-i (virbr|lx[cd]br|incusbr|podman|cni|flannel|wg|tun|tap|tailscale|zt)")
"""The interfaces of virtual machines, of other containers and of VPNs."""
_RECEIVER = re.compile(r"ports? \d|(?<!! )-[do] ")


class Client(NamedTuple):
    """The clients on an `interface` from a `source`. Each is "" for any."""

    interface: str
    source: str


class LostLimit(NamedTuple):
    """The `chains` before a flush, and the `ports` that they had limited. These stay closed also while Docker restarts."""

    chains: Rules
    ports: Sequence[Subject] = ()


class Others(NamedTuple):
    """The rules of other programs that forwarded packets meet: the `chains` of the last check, and whether its policy `drops`.

    `limits` are those that they have lost. With `lost_policy`, `accepted` has the matches of their lost ACCEPT rules.
    """

    chains: Mapping[str, Sequence[str]] = {}
    drops: bool = False
    limits: Sequence[LostLimit] = ()
    lost_policy: bool = False
    accepted: Sequence[str] = ()


def chains_of_others(table: Rules) -> dict[str, list[str]]:
    """Return their part of the table filter. BEFORE has what a packet meets before Docker accepts it, also inside of Docker's chains."""
    table = {name: [line for line in lines if not _BAN.match(line)] for name, lines in table.items()}
    forward = table.get("FORWARD", ())
    first = next((number for number, line in enumerate(forward) if _called(line) in OWN_CHAINS), len(forward))
    inside = [line for name in OWN_CHAINS for line in table.get(name, ()) if not subject_of(f"filter {name}", line)]
    before, after = forward[:first], [line for line in forward[first:] if _called(line) not in OWN_CHAINS]
    # what an administrator writes into the chains of Docker is meant for its containers
    for_docker = _reached(table, [f"-j {USER_CHAIN}", *inside])
    chains = {
        name: [line for line in lines if name in for_docker or not _guards_own_interface(name, line)]
        for name, lines in {BEFORE: before, **_reached(table, [*before, *inside, *after])}.items()
    }
    return {**chains, BEFORE: [*chains[BEFORE], *inside], AFTER: after}


def _guards_own_interface(chain: str, line: str) -> bool:
    """Return whether a program denies packets from its own interface, whatever they are for. That is no limit of a port."""
    is_own = chain.startswith("LIBVIRT_") or _OWN_INTERFACE.search(line)
    return bool(is_own and re.search("-j (DROP|REJECT)", line) and not _RECEIVER.search(line))


def _reached(table: Rules, lines: Iterable[str]) -> dict[str, list[str]]:
    """Return the chains of other programs to which these rules lead."""
    chains: dict[str, list[str]] = {}
    waiting = list(lines)
    for line in waiting:
        name = _called(line)
        if name in table and name not in chains and name not in OWN_CHAINS and not name.startswith("MESHWORK"):
            chains[name] = list(table[name])
            waiting += chains[name]  # pylint: disable=modified-iterating-list
    return chains


def filter_table(saved: str) -> dict[str, Sequence[str]]:
    """Return the lines of each chain of the table filter in the output of iptables-save."""
    return {name: [line.split(" ", 2)[-1] for line in chain.lines] for name, chain in split_table(saved, "filter").items()}


def _called(line: str) -> str:
    words = line.rsplit(" ", 2)
    return words[-1] if words[-2:-1] in (["-j"], ["-g"]) else ""


def limited(chains: Rules, ports: Iterable[Subject], family: int, clients: Collection[Client]) -> set[tuple[Subject, Client]]:
    """Return each published port with each of the clients that these chains deny."""
    text = _text(chains)
    if not re.search(r" -j (DROP|REJECT)", text):
        return set()
    declared = "".join(f":{name} {'ACCEPT' if name == BEFORE else '-'} [0:0]\n" for name in chains if name != AFTER)
    # a stranger is in no set
    sets = "".join(f"create {name} hash:net\n" for name in re.findall(r"--match-set (\S+) src", text))
    ruleset = from_iptables(f"*filter\n{declared}{text}\n", sets)
    found = set()
    for port, client in product(ports, clients):
        source = client.source.partition("/")[0] or STRANGER[family]
        packet = Packet(port.protocol, int(port.private), source, port.address, client.interface or ANY_INTERFACE, port.bridge)
        if walk(ruleset, replace(packet, to_host=False, original=(port.host, int(port.public))), ["FORWARD"]).plain.denied:
            found.add((port, client))
    return found


def _text(chains: Rules) -> str:
    return "\n".join(f"-A {name} {line}" for name, lines in chains.items() if name != AFTER for line in lines)


def _clients(chains: Rules) -> list[Client]:
    """Return a stranger and each source that a rule denies a port, on any interface and on each one that a rule names."""
    text = _text(chains)
    sources = re.findall(r"^-A \S+ -s (\S+) .*-j (?:DROP|REJECT)", text, re.MULTILINE)
    return [Client(*pair) for pair in product({"", *re.findall(r"(?<!!) -i (\S+)", text)}, {"", *sources})]


def closing_rules(lost: Rules, chains: Rules, ports: Collection[Subject], family: int) -> Iterator[tuple[Subject, str]]:
    """Yield each port that the `lost` chains had limited and these do not, with a rule that closes it for the same clients."""
    before = limited(lost, ports, family, _clients(lost)) if lost != chains else set()
    now = limited(chains, {port for port, _client in before}, family, _clients(lost) + _clients(chains))
    # A limit for the public interface also replaces one for all interfaces.
    replaced = {(port, Client("", client.source)) for port, client in now}
    opened = before - now - replaced
    for port, client in opened:
        wider = {(port, Client("", client.source)), (port, Client(client.interface, "")), (port, Client("", ""))} - {(port, client)}
        if wider.isdisjoint(before):
            host = f"{port.host}/{32 if family == 4 else 128}" if port.host else ""
            matches = (("-s", client.source), ("-d", host), ("-i", client.interface), ("-p", port.protocol), ("-m", port.protocol))
            yield port, f"{' '.join(f'{option} {value}' for option, value in matches if value)} --dport {port.public} -j DROP"


def accepted_by(chains: Rules, bridges: Collection[str]) -> list[str]:
    """Return the matches of the rules that let other packets pass than those of Docker."""
    found = []
    for matches in dict.fromkeys((*_accepting(chains, BEFORE), *_accepting(chains, AFTER))):
        rule = parse_rule(f"-A FORWARD {matches}")
        # the kernel refuses a rule whose set is gone
        if rule.value("incoming") not in bridges and rule.value("outgoing") not in bridges and "--match-set" not in matches:
            found.append(matches)
    return found


def _accepting(chains: Rules, name: str) -> Iterator[str]:
    """Yield the matches of each accepting rule, or of the jump to one that has none. A VPN can accept by the mark of an earlier rule."""
    for line in chains.get(name, ()):
        matches = line[: max(line.rfind("-j "), line.rfind("-g "))]
        if _called(line) in chains:
            yield from (inner or matches for inner in _accepting(chains, _called(line)))
        elif _called(line) == "ACCEPT" or "-j NFQUEUE" in line or (matches and "-j MARK" in line):
            yield matches


def in_place_of_policy(accepted: Sequence[str], bridges: Iterable[str]) -> list[str]:
    """Return the rules that drop what the policy has dropped."""
    return [*(f"-o {bridge} -j DROP" for bridge in sorted(bridges)), *(f"{matches}-j RETURN" for matches in accepted), "-j DROP"]
