# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Turns the tables of nftables into a ruleset (libnftables-json(5)).

The text of a rule begins with its place, so that `nft delete rule` can remove it:
"inet filter input handle 7 udp dport 4789 drop".
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from functools import partial, reduce
from typing import Any, NamedTuple

from . import nftables_parse as nft
from .changes import ANYWHERE, OPERATORS, Change, NoTrack, SetMark, Term, Translation
from .matches import TRACKED, UNKNOWN, Condition, one_of
from .model import NFT, TRANSLATED, Chain, Rule, Ruleset
from .nftables_matches import Matches, field_of

FAMILIES = {"ip": (4,), "ip6": (6,), "inet": (4, 6)}
VERDICTS = {"accept": "ACCEPT", "drop": "DROP", "reject": "REJECT", "return": "RETURN", "queue": "NFQUEUE", "continue": ""}
OTHER_VERDICTS = ("synproxy", "fwd")
WITHOUT_CONDITION = ("counter", "log", "mangle", "notrack", "ct helper", "ct timeout", "dup", "jump", "goto", *VERDICTS, *OTHER_VERDICTS)
MARKS = ("mark", "connmark")
_FAMILY_OF = {"icmp": 4, "ip": 4, "icmpv6": 6, "ip6": 6}
_STATE = re.compile(r"counter packets \d+ bytes \d+ ?| expires \w+")
_HANDLE = re.compile(r"(.*?)(?: # handle (\d+))?")

Texts = Mapping[tuple[str, str, int], str]


class Line(NamedTuple):
    """A line of a chain as users write it. The line with the hook and the policy has the `handle` 0."""

    table: str
    chain: str
    handle: int
    text: str


def split_listing(listed: str) -> Iterator[Line]:
    """Yield the lines of the chains in the output of `nft -a list ruleset`, without their counters."""
    table = chain = ""
    for line in listed.splitlines():
        # a comment with the handle, and with the program that owns the table, can follow the name
        if line.startswith("table "):
            table, chain = " ".join(line.split()[1:3]), ""
        elif line.startswith("\tchain "):
            chain = line.split()[1]
        elif line == "\t}":
            chain = ""
        elif chain and line.strip():
            found = _HANDLE.fullmatch(line)
            if found:
                yield Line(table, chain, int(found[2] or 0), _STATE.sub("", found[1]).strip())


def from_nft(tables: nft.Ruleset, listed: str = "", skipped: str = "") -> Ruleset:
    """Return the active rules that iptables-save does not show, except those of the tables with the name `skipped`.

    `listed` is the output of `nft -a list ruleset`, for the texts of the rules.
    """
    texts = {(line.table, line.chain, line.handle): line.text for line in split_listing(listed)}
    chains: list[Chain] = []
    for table in tables.values():
        of_iptables = any(chain.of_iptables for chain in table.chains.values())
        if not (table.dormant or of_iptables or table.name == skipped):
            chains += _chains(table, texts)
    return Ruleset(tuple(chains))


def can_block(table: nft.Table, chain: nft.Chain) -> bool:
    """Return whether a base chain, or a chain that it jumps to, can drop or reject packets."""
    chains = {found.name: found for found in _chains(table, {})}
    return Ruleset(tuple(chains.values())).can_deny(chains[chain.name])


def _chains(table: nft.Table, texts: Texts) -> Iterator[Chain]:
    matches = Matches(table)
    families = FAMILIES.get(table.family, ())
    for chain in table.chains.values():
        kind, hook, priority, policy = chain.base or ("", "", 0, "accept")
        rules = partial(_rules, chain, matches, texts)
        yield Chain(NFT, f"{table.family} {table.name}", chain.name, rules, hook.upper(), priority, policy.upper(), kind == "nat", families)


def _rules(chain: nft.Chain, matches: Matches, texts: Texts) -> Iterator[Rule]:
    table = f"{chain.family} {chain.table}"
    for rule in chain.rules:
        text = texts.get((table, chain.name, rule.handle)) or rule.text
        yield _rule(f"{table} {chain.name} handle {rule.handle} {text}", rule.expr, matches)


def _rule(text: str, statements: Sequence[Any], matches: Matches) -> Rule:
    """Return the rule for some statements. The kernel runs them from the left, until a condition fails."""
    conditions: list[Condition] = []
    changes: list[Change] = []
    ending = Rule(text)
    for index, statement in enumerate(statements):
        # nft prints a statement without a form in JSON as text
        kind, value = next(iter(statement.items())) if isinstance(statement, dict) else ("", None)
        needed = _conditions(kind, value, matches)
        if needed and changes:
            ending = Rule(text, branches=(_rule(text, statements[index:], matches),))
            break
        conditions += needed
        changes += _changes(kind, value)
        ending = _ending(text, kind, value, matches) or ending
    return replace(ending, matches=tuple(conditions), changes=tuple(changes))


def _conditions(kind: str, value: Any, matches: Matches) -> list[Condition]:
    """Return what must hold for a statement to run."""
    details = value if isinstance(value, dict) else {}
    if kind == "match":
        return matches.parse(value["left"], value["op"], value["right"])
    if kind == "mangle":
        return _reads(_term(value["value"]))
    if kind == "reject" or kind.upper() in TRANSLATED:
        # in a table inet, nft does not print the match for the family that these statements imply
        family = _FAMILY_OF.get(details.get("family") or details.get("type", ""))
        implied: list[Condition] = [one_of("family", family)] if family else []
        if details.get("type") == "tcp reset":
            implied.append(one_of("protocol", "tcp"))
        return [*implied, UNKNOWN] if _translation(details) == ANYWHERE else implied
    if kind == "limit" and details and not details.get("inv"):
        return []
    if kind == "set" and "stmt" not in details:
        return []
    return [] if kind == "vmap" or kind in WITHOUT_CONDITION else [UNKNOWN]


def _ending(text: str, kind: str, value: Any, matches: Matches) -> Rule | None:
    """Return a rule with the verdict of a statement. None if it has none."""
    if kind in VERDICTS:
        return Rule(text, target=VERDICTS[kind])
    if kind in ("jump", "goto"):
        return Rule(text, target=kind.upper(), calls=value["target"])
    if kind.upper() in TRANSLATED:
        return Rule(text, target=kind.upper(), to=_translation(value or {}))
    if kind in OTHER_VERDICTS:
        return Rule(text, target=kind.upper())
    if kind != "vmap":
        return None
    branches = []
    # the element `*` applies only if no other does
    for key, verdict in sorted(matches.members(value["data"]), key=lambda element: element[0] == "*"):
        match = {"match": {"left": value["key"], "op": "==", "right": {"set": [key]}}}
        branches.append(_rule(text, [match, verdict], matches))
    return Rule(text, branches=tuple(branches))


def _translation(details: Mapping[str, Any]) -> Translation:
    parts = []
    for part in (details.get("addr", ""), details.get("port", "")):
        if isinstance(part, dict) and "range" not in part:
            return ANYWHERE
        parts.append("-".join(map(str, part["range"])) if isinstance(part, dict) else str(part))
    return Translation(*parts)


def _changes(kind: str, value: Any) -> list[Change]:
    if kind == "notrack":
        return [NoTrack()]
    if kind == "mangle" and field_of(value["key"]) in MARKS:
        return [SetMark(field_of(value["key"]), _term(value["value"]))]
    return []


def _term(expression: Any) -> Term:
    if not isinstance(expression, dict):
        return expression if isinstance(expression, int) else None
    ((kind, operands),) = expression.items()
    if kind in OPERATORS:
        return reduce(lambda left, right: (kind, left, right), map(_term, operands))
    field = field_of(expression)
    return field if field in MARKS else None


def _reads(term: Term) -> list[Condition]:
    """Return what must hold for a term to have a value. The lookup in a map can fail."""
    if isinstance(term, tuple):
        return _reads(term[1]) + _reads(term[2])
    if term is None:
        return [UNKNOWN]
    return [TRACKED] if term == "connmark" else []
