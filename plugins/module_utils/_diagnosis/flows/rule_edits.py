# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The commands that delete a rule or insert one before it, in the kernel and in the file that loads it at boot."""

from __future__ import annotations

import re
import shlex
from collections.abc import Iterator, Sequence

from ..._firewall.ruleset.docker_rules import USER_CHAIN
from ..._firewall.ruleset.model import DENIED, NFT, Place, Rule
from .exceptions import Term
from .model import Fix
from .owners import DOCKER, IP6TABLES_FILES, IPTABLES_FILES, NFTABLES_FILES, Installed, owner_of_rule

ACCEPT = "Accept these packets first"
NFT_PLACE = 5
"""The text of a rule of nftables begins with these words: its family, table, chain and handle."""
_IMPLIED = re.compile(r"-m (?:tcp|udp)\b|/32\b|--reject-with \S+|\bcounter\b(?: packets \d+ bytes \d+)?|[\";]")
"""What a file need not have although the kernel lists it, or the other way round."""


def only_closes_port(rule: Rule | None) -> bool:
    """Return whether a rule does nothing but deny one port, so that its removal opens nothing else."""
    if not rule or rule.target not in DENIED or not rule.value("port").isdigit():
        return False
    return len(rule.on("protocol", "port")) == len(rule.matches)


def exception_target(place: Place) -> str:
    """Return the target of an exception. From DOCKER-USER, the packet still passes the rules of Docker."""
    return "RETURN" if place.chain.name == USER_CHAIN else "ACCEPT"


def deletion(place: Place, rule: Rule, installed: Installed) -> Fix:
    """Delete a rule."""
    if place.chain.program == NFT:
        words = [NFT, "delete", "rule", *rule.text.split()[:NFT_PLACE]]
    else:
        words = [*_program(place), "-D", *shlex.split(rule.text)[1:]]
    saved = [shlex.join(("sed", "-i", f"{line}d", file)) for file, line in _saved_lines(place, installed)]
    return Fix(_advice("Delete the rule", place, saved), [shlex.join(words), *saved])


def insertion(place: Place, exceptions: Sequence[Sequence[Term]], installed: Installed, target: str = "", action: str = ACCEPT) -> Fix:
    """Accept packets directly before a rule or a policy, or give them another `target`. All earlier rules still apply to them."""
    insert = _in_nftables if place.chain.program == NFT else _in_iptables
    commands: list[str] = []
    saved: list[str] = []
    for terms in exceptions:
        command, *in_files = insert(place, terms, installed, target)
        commands.append(command)
        saved += in_files
    return Fix(_advice(action, place, saved), [*commands, *saved])


def _advice(action: str, place: Place, saved: Sequence[str]) -> str:
    owner = owner_of_rule(place)
    if saved or owner == DOCKER:
        return action
    origin = f"the configuration of {owner}" if owner else "the script or file that creates the chain's rules"
    return f"{action}. To keep the change, also make it in {origin}"


def _in_iptables(place: Place, terms: Sequence[Term], installed: Installed, target: str) -> Iterator[str]:
    chain = place.chain
    words = [*(word for term in terms for word in term.iptables), "-j", target or exception_target(place)]
    if not place.rule:
        yield shlex.join([*_program(place), "-A", chain.name, *words])
        return
    # the fixes for the ports between the nodes can delete earlier rules
    earlier = () if chain.name in (USER_CHAIN, "FORWARD") else chain.rules[: place.position - 1]
    position = place.position - sum(map(only_closes_port, earlier))
    yield shlex.join([*_program(place), "-I", chain.name, str(position), *words])
    yield from _before_saved(place, ["-A", chain.name, *words], installed)


def _in_nftables(place: Place, terms: Sequence[Term], installed: Installed, target: str) -> Iterator[str]:
    chain = place.chain
    words = [*(word for term in terms for word in term.nft), target.lower() or "accept"]
    if place.rule:
        yield shlex.join([NFT, "insert", "rule", *place.rule.text.split()[:NFT_PLACE], *words])
        yield from _before_saved(place, words, installed)
        return
    addition = ["add", "rule", *chain.title.split(), *words]
    yield shlex.join([NFT, *addition])
    for file in NFTABLES_FILES:
        text = installed.files.get(file, "")
        if all(re.search(rf"^\s*{re.escape(name)}\s", text, re.M) for name in (f"table {chain.table}", f"chain {chain.name}")):
            yield shlex.join(("sed", "-i", f"$a {' '.join(addition)}", file))


def _program(place: Place) -> list[str]:
    chain = place.chain
    return [chain.program] if chain.table == "filter" else [chain.program, "-t", chain.table]


def _before_saved(place: Place, words: Sequence[str], installed: Installed) -> Iterator[str]:
    for file, line in _saved_lines(place, installed):
        yield shlex.join(("sed", "-i", f"{line}i {' '.join(words)}", file))


def _saved_lines(place: Place, installed: Installed) -> Iterator[tuple[str, str]]:
    """Yield each file that has a rule exactly once, with the address of its line for sed."""
    if not place.rule:
        return
    is_nft = place.chain.program == NFT
    text = place.rule.text.split(None, NFT_PLACE)[-1] if is_nft else place.rule.text
    table = f"table {place.chain.table}" if is_nft else f"*{place.chain.table}"
    wanted = _essence(text)
    of_iptables = IP6TABLES_FILES if place.chain.program.startswith("ip6") else IPTABLES_FILES
    for file in NFTABLES_FILES if is_nft else of_iptables:
        saved = installed.files.get(file, "")
        lines = [line for line in saved.splitlines() if _essence(line) == wanted]
        if len(lines) == 1 and table in saved:
            escaped = re.sub(r"[][\\|.*^$]", r"\\\g<0>", lines[0].strip())
            yield file, rf"\|^\s*{escaped}\s*$|"


def _essence(line: str) -> list[str]:
    return sorted(_IMPLIED.sub("", line).split())
