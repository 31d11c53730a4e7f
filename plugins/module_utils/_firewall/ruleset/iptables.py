# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Parses the output of iptables-save and of `ipset save` (iptables-extensions(8))."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from functools import lru_cache, partial
from typing import NamedTuple

from .changes import Change, NoTrack, SetMark, Term, Translation
from .iptables_matches import Option, masked, parse_matches
from .matches import ALL_BITS, TRACKED, Sets, Values
from .model import DENIED, DESTINATION_NAT, SOURCE_NAT, TRANSLATED, Chain, Rule, Ruleset

PRIORITIES = {"raw": -300, "mangle": -150, "nat": DESTINATION_NAT, "filter": 0, "security": 50}
"""At each hook, the kernel calls the lowest priority first (linux/netfilter_ipv4.h)."""
VERDICTS = ("ACCEPT", "RETURN", "NFQUEUE", *DENIED)
WITHOUT_VERDICT = (
    *("", "AUDIT", "CHECKSUM", "CLASSIFY", "CONNMARK", "CONNSECMARK", "CT", "DSCP", "ECN", "HL", "HMARK", "IDLETIMER", "LED"),
    *("LOG", "MARK", "NFLOG", "NOTRACK", "RATEEST", "SECMARK", "SET", "TCPMSS", "TCPOPTSTRIP", "TEE", "TOS", "TRACE", "TTL", "ULOG"),
)
ADDRESS_SETS = ("hash:ip", "hash:net", "bitmap:ip")
_WORD = re.compile(r'"(?:[^"\\]|\\.)*"|\S+')
"""iptables-save quotes words with spaces. shlex.split needs a hundred times longer."""
_FREE_TEXT = ("--comment", "--log-prefix", "--nflog-prefix")
_ENDPOINT = re.compile(r"(\[.*\]|[^:]*)(?::([^:]*))?")


class SavedChain(NamedTuple):
    """A chain as text. Only built-in chains have a `policy`."""

    policy: str
    lines: list[str]


def split_tables(saved: str) -> dict[str, dict[str, SavedChain]]:
    """Return the chains of each table."""
    return {table: _split_chains(text) for table, text in _sections(saved).items()}


def split_table(saved: str, table: str) -> dict[str, SavedChain]:
    """Return the chains of one table."""
    return _split_chains(_sections(saved).get(table, ""))


def _sections(saved: str) -> dict[str, str]:
    sections: dict[str, str] = {}
    for section in f"\n\n{saved}".split("\n*"):
        name, _newline, text = section.partition("\n")
        table = name.strip()
        sections[table] = f"{sections.get(table, '')}\n{text}"
    return sections


def _split_chains(text: str) -> dict[str, SavedChain]:
    chains: dict[str, SavedChain] = {}
    for line in text.splitlines():
        if line.startswith("-A "):
            name = line.split(" ", 2)[1]
            if name not in chains:
                chains[name] = SavedChain("", [])
            chains[name].lines.append(line)
        elif line.startswith(":") and " " in line:
            name, policy = line[1:].split(" ")[:2]
            chains.setdefault(name, SavedChain(policy.strip("-"), []))
    return chains


def from_iptables(saved: str, sets: str = "", program: str = "iptables") -> Ruleset:
    """Return the rules in the output of iptables-save or ip6tables-save. `sets` is the output of `ipset save`."""
    chains = []
    for table, saved_chains in split_tables(saved).items():
        for name, (policy, lines) in saved_chains.items():
            is_source_nat = table == "nat" and name in ("INPUT", "POSTROUTING")
            priority = SOURCE_NAT if is_source_nat else PRIORITIES.get(table, 0)
            hook = name if policy else ""
            chains.append(Chain(program, table, name, partial(_parse_lines, lines), hook, priority, policy or "ACCEPT", table == "nat"))
    return Ruleset(tuple(chains), _parse_sets(sets))


def denying(ruleset: Ruleset) -> list[str]:
    """Return the rules and policies that deny packets, as arguments of iptables ("-t filter -A FORWARD -j DROP")."""
    rules = [f"-t {chain.table} {rule.text}" for chain in ruleset.chains for rule in chain.rules if rule.target in DENIED]
    return rules + [f"-t {chain.table} -P {chain.name} {chain.policy}" for chain in ruleset.chains if chain.policy in DENIED]


def _parse_sets(text: str) -> Sets:
    """Return the plain lists of addresses. A match with any other set is unknown."""
    members: dict[str, list[str]] = {}
    for words in map(str.split, text.splitlines()):
        if len(words) < 3:
            continue
        verb, name, value, *flags = words
        if "nomatch" in flags or "netmask" in flags or "bitmask" in flags:
            members.pop(name, None)
        elif verb == "create" and value in ADDRESS_SETS:
            members[name] = []
        elif verb == "add" and name in members:
            members[name].append(value)
    return {name: Values(addresses) for name, addresses in members.items()}


def _parse_lines(lines: list[str]) -> Iterator[Rule]:
    return map(parse_rule, lines)


@lru_cache(maxsize=4096)
def parse_rule(line: str) -> Rule:
    """Parse a line that begins with `-A`. A target that is not known becomes a jump, as its name can be that of a chain."""
    options = _split_options(line)[1:]
    end = next((index for index, option in enumerate(options) if option.name in ("-j", "-g")), len(options))
    matches = tuple(parse_matches(options[:end]))
    settings = {option.name: option.value for option in options[end:]}
    target = settings.get("-j", "")
    if "-g" in settings:
        return Rule(line, matches, "GOTO", settings["-g"])
    if target in VERDICTS:
        return Rule(line, matches, target)
    if target in TRANSLATED:
        return Rule(line, matches, target, to=_translation(settings))
    if target == "CONNMARK":
        matches += (TRACKED,)
    if target in WITHOUT_VERDICT:
        return Rule(line, matches, changes=tuple(_changes(target, settings)))
    return Rule(line, matches, "JUMP", target)


def _split_options(line: str) -> list[Option]:
    """Return the options of a line. Each has the words up to the next one as its value."""
    found: list[tuple[str, list[str], bool]] = []
    values: list[str] = []
    previous = ""
    for word in _WORD.findall(line):
        if previous in _FREE_TEXT and not values:
            values.append(word)
        elif word.startswith("-") and not word[1:2].isdigit():
            values = []
            found.append((word, values, previous == "!"))
        elif word != "!":
            values.append(word.strip('"'))
        previous = word
    return [Option(name, " ".join(words), negated) for name, words, negated in found]


def _translation(settings: Mapping[str, str]) -> Translation:
    text = settings.get("--to-destination") or settings.get("--to-source") or ""
    endpoint = _ENDPOINT.fullmatch(text)
    if not endpoint:
        # an address of IPv6 has brackets only before a port
        return Translation(text)
    return Translation(endpoint[1].strip("[]"), endpoint[2] or settings.get("--to-ports", ""))


def _changes(target: str, settings: Mapping[str, str]) -> Iterator[Change]:
    if target == "NOTRACK" or "--notrack" in settings:
        yield NoTrack()
    elif target in ("MARK", "HMARK") or "--restore-mark" in settings or "--map-mark" in settings:
        yield SetMark("mark", _new_mark("mark", settings))
    elif target == "CONNMARK":
        yield SetMark("connmark", _new_mark("connmark", settings))


def _new_mark(field: str, settings: Mapping[str, str]) -> Term:
    """Return the value of a mark after a rule, which clears the bits of a mask and then flips some."""
    of_packet, of_connection = (int(settings.get(name, str(ALL_BITS)), 0) for name in ("--nfmask", "--ctmask"))
    flipped: Term
    if "--left-shift-mark" in settings or "--right-shift-mark" in settings:
        return None
    if "--restore-mark" in settings:
        flipped, cleared = ("&", "connmark", of_connection), of_packet
    elif "--save-mark" in settings:
        flipped, cleared = ("&", "mark", of_packet), of_connection
    elif "--set-xmark" in settings:
        flipped, cleared = masked(settings["--set-xmark"])
    else:
        return None
    return flipped if cleared == ALL_BITS else ("^", ("&", field, ALL_BITS ^ cleared), flipped)
