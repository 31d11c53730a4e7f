# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rules with which Docker closes its bridges, and a copy of them that can only drop packets. Pure.

The copy has Docker's own matches, so each Engine and each mode of a network keeps its exceptions. It also has what the user's rules
accepted before them. It lacks what these denied, because the guard does not notice the end of a ban.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from ..._base.core.docker_names import DOCKER_TABLE
from ..ruleset.docker_rules import BRIDGE_CHAIN, DIRECT_ACCESS_CHAIN, PREFIX, USER_CHAIN
from ..ruleset.iptables import SavedChain, parse_rule, split_table
from ..ruleset.model import NFT
from ..ruleset.nftables import split_listing

CHAIN, TABLE = "MESHWORK-BRIDGES", f"{DOCKER_TABLE}-meshwork"
JUMP = f"-A FORWARD -j {CHAIN}"
LEAVING_CHAIN = "filter-forward-out__"
"""With nftables, Docker's chain for the packets from a bridge. That of an internal network drops them."""
_BAN = re.compile(r"(?!.* -o ).* -j (DROP|REJECT --reject-with \S+)$")


class BridgeRules(NamedTuple):
    """The rules of one address family. `closing` has the kinds of rules that close each bridge. `drops`: the policy of FORWARD is DROP.

    With `lost_policy`, a flush has since removed this chain with its policy, so ACCEPT is not the choice of the user.
    """

    program: str = ""
    closing: Mapping[str, Sequence[str]] = {}
    chains: Mapping[str, Sequence[str]] = {}
    drops: bool = False
    lost_policy: bool = False


def of_nftables(listed: str) -> BridgeRules:
    """Return the rules in the listing of Docker's table."""
    chains: dict[str, list[str]] = {}
    for line in split_listing(listed):
        if line.chain.startswith(BRIDGE_CHAIN) or (line.chain == DIRECT_ACCESS_CHAIN and " drop" in line.text):
            chains.setdefault(line.chain.removeprefix(BRIDGE_CHAIN), []).append(line.text)
    closing = {bridge: [NFT] for bridge in chains if bridge != DIRECT_ACCESS_CHAIN}
    for line in split_listing(listed):
        if line.chain.startswith(LEAVING_CHAIN) and " drop" in line.text:
            chains.setdefault(line.chain, []).append(line.text)
    return BridgeRules(NFT, closing, chains)


def of_iptables(saved: str) -> BridgeRules:
    """Return the rules in the output of iptables-save that a forwarded packet can reach."""
    table = split_table(saved, "filter")
    if "FORWARD" not in table:
        return BridgeRules()
    names, chains = ["FORWARD"], {}
    closing: dict[str, list[str]] = {}
    for name in names:
        chains[name] = list(_deciding(name, table))
        for rule in map(parse_rule, chains[name]):
            if rule.calls and rule.calls not in names:
                names.append(rule.calls)  # pylint: disable=modified-iterating-list
            bridge = rule.value("outgoing")
            if bridge and bridge != rule.value("incoming") and (rule.calls == PREFIX or rule.target == "DROP"):
                closing.setdefault(bridge, []).append(rule.target)
    chains[DIRECT_ACCESS_CHAIN] = list(_direct_access(split_table(saved, "raw"), closing))
    return BridgeRules("iptables", closing, chains, table["FORWARD"].policy == "DROP")


def _deciding(name: str, table: Mapping[str, SavedChain]) -> Iterator[str]:
    """Yield the rules of a chain that can lead to ACCEPT, and Docker's own that drop. A rule can accept by the mark of an earlier one."""
    is_dockers = name.startswith(PREFIX) and name != USER_CHAIN
    for rule in (parse_rule(line) for line in table[name].lines if is_dockers or not _BAN.match(line)):
        is_within_bridge = rule.value("incoming") == rule.value("outgoing") != ""
        is_dockers_drop = rule.target == "DROP" and (is_dockers or is_within_bridge)
        if rule.target == "NFQUEUE":
            yield _with_target(rule.text, "ACCEPT")
        elif is_dockers_drop or rule.target in ("ACCEPT", "RETURN") or rule.calls in table or rule.changes:
            yield rule.text


def _direct_access(raw: Mapping[str, SavedChain], bridges: Collection[str]) -> Iterator[str]:
    """Yield the rules that keep other interfaces from the address of a container (Engine 28), and the exceptions before them."""
    for rule in map(parse_rule, raw["PREROUTING"].lines if "PREROUTING" in raw else ()):
        if rule.target == "DROP" and rule.value("incoming", negated=True) in bridges:
            yield rule.text
        elif rule.target in ("ACCEPT", "RETURN") or rule.calls in raw:
            # the kernel refuses some matches in FORWARD, such as rpfilter
            yield "-A PREROUTING -j RETURN" if rule.on("unknown") else _with_target(rule.text, "RETURN")


def exposed_bridges(rules: BridgeRules, saved: str) -> set[str]:
    """Return the bridges of the containers whose published ports have lost their protection in the table raw.

    Such a rule also ends with its container, but Docker then forwards no port to its address.
    """
    if "Table `raw' is incompatible" in saved:
        return set()
    forwarding = "\n".join(line for name, chain in split_table(saved, "nat").items() if name.startswith(PREFIX) for line in chain.lines)
    in_use = set(re.findall(r"--to-destination \[?([\w.:]+)\]?:\d", forwarding))
    protected = _protected(_direct_access(split_table(saved, "raw"), rules.closing))
    before = _protected(rules.chains.get(DIRECT_ACCESS_CHAIN, ()))
    return {bridge for address, bridge in before.items() if address in in_use and address not in protected}


def _protected(lines: Iterable[str]) -> dict[str, str]:
    """Return the bridge of each address that these rules of the table raw protect."""
    return dict(re.findall(r" -d ([\w.:]+)/\d+ ! -i (\S+) .*-j DROP", "\n".join(lines)))


def _with_target(line: str, target: str) -> str:
    return f"{line[: max(line.rfind(' -j '), line.rfind(' -g '))]} -j {target}"


def iptables_copy(rules: BridgeRules, bridges: Sequence[str], saved: str, sets: Collection[str]) -> dict[str, list[str]]:
    """Return the chains for the table mangle, where ACCEPT overrules no filter. `saved` has the current rules, and `sets` the ipsets."""
    current = split_table(saved, "filter")
    names = {name: f"{CHAIN}-{number}" for number, name in enumerate(sorted(rules.chains))}
    targets = [names[DIRECT_ACCESS_CHAIN], names["FORWARD"], *["DROP"] * rules.drops]
    copy = {CHAIN: [*_leaving_drops(rules, bridges), "-m conntrack --ctstate RELATED,ESTABLISHED,DNAT -j RETURN"]}
    copy[CHAIN] += [f"-o {bridge} -j {target}" for bridge in bridges for target in targets]
    if rules.lost_policy and not ("FORWARD" in current and current["FORWARD"].policy == "DROP"):
        # without the policy, the host would route between all of its networks
        copy[CHAIN] += [f"-j {names['FORWARD']}", "-j DROP"]
    for name, lines in rules.chains.items():
        # Docker and the user can still open ports in a chain that no packet reaches
        opened = current[name].lines if name in (PREFIX, USER_CHAIN, "FORWARD") and name in current else ()
        added = [line for line in opened if line.endswith(" -j ACCEPT") and line not in lines]
        copy[names[name]] = []
        for rule in map(parse_rule, (*added, *lines)):
            text = rule.text.split(" ", 2)[2]
            if all(used in sets for used in re.findall(r"--match-set (\S+)", text)):
                copy[names[name]].append(text.removesuffix(rule.calls) + names.get(rule.calls, ""))
    return copy


def _leaving_drops(rules: BridgeRules, bridges: Collection[str]) -> Iterator[str]:
    """Yield the rules that keep the containers of internal networks on their bridges."""
    for name, lines in rules.chains.items():
        for rule in map(parse_rule, lines if name.startswith(PREFIX) and name != USER_CHAIN else ()):
            if rule.target == "DROP" and rule.value("incoming") in bridges and not rule.value("outgoing"):
                yield rule.text.split(" ", 2)[2]


def needs_policy(old: BridgeRules, new: BridgeRules) -> bool:
    """Return whether the policy DROP must return with the rules of a new Docker, which sets it only if it turns forwarding on.

    It must not while a rule of another program is missing, whose packets pass only because the policy is ACCEPT.
    """
    if not (old.lost_policy and new.closing and new.program == old.program) or new.drops:
        return False
    others = [name for name in old.chains if name == USER_CHAIN or not name.startswith((PREFIX, DIRECT_ACCESS_CHAIN))]
    missing = [parse_rule(line) for name in others for line in old.chains[name] if line not in new.chains.get(name, ())]
    accepting = [rule for rule in missing if rule.target == "ACCEPT"]
    return all({rule.value("incoming"), rule.value("outgoing")}.intersection(old.closing) for rule in accepting)


def nftables_copy(rules: BridgeRules, bridges: Sequence[str], table: str) -> str:
    """Return the input of `nft -f` that replaces a table with the copy."""
    leaving = [f'iifname "{bridge}" {text}' for bridge in bridges for text in rules.chains.get(LEAVING_CHAIN + bridge, ())]
    lines = ["type filter hook forward priority 0;", "ct state established,related accept", *leaving, "ct status dnat accept"]
    for bridge in bridges:
        lines += [f'oifname "{bridge}" {text}' for text in (*rules.chains.get(DIRECT_ACCESS_CHAIN, ()), *rules.chains[bridge])]
    return "\n".join((f"add table {table}", f"delete table {table}", f"table {table} {{", "chain forward {", *lines, "}", "}", ""))
