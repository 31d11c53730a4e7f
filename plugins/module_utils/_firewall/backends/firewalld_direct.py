# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rules for published ports as direct rules of firewalld: rendered, and read from its output and its file. Pure.

A policy cannot limit published ports. It sees packets after Docker's DNAT, when they no longer have the published port, and firewalld
accepts everything for Docker's zone. Direct rules (firewalld.direct(5)) come first, and survive a reload. They are for its backend
iptables; see apply_firewalld_nftables.py for the other one.
"""

from __future__ import annotations

import shlex
from collections.abc import Mapping, Sequence
from typing import Optional
from xml.etree import ElementTree

from ..._base.core.commands import Action, Command, Commands, RemoveFile, WriteFile
from ..._base.core.errors import CommandFailed
from ..._base.core.plan import Step
from ..rules.model import PEERS, Desired, Entry, Layer, Published, port_range, range_text
from ..rules.plan import DIRECT_RULES, describe_rules, join_words
from .iptables_chain import MARK, OUTPUT, PUBLISHED, canonical, render_output

FILE = "/etc/firewalld/direct.xml"
FAMILY = {4: "ipv4", 6: "ipv6"}
ALLOW, DROP = 0, 1
"""The priorities of the rules. The lower one comes first."""
FOR_PEERS = f"{MARK}published, peers"
"""The comment of the rule with the addresses of all peers. Direct rules cannot use sets with both backends of firewalld."""
_HOOK = PUBLISHED.match.partition(" -m comment")[0]

Parts = tuple[Optional[tuple[Entry, ...]], Optional[tuple[Entry, ...]]]
"""The rules for published ports, and those for packets that this host sends. None if there are none."""


def render(desired: Desired, family: int) -> Parts:
    """Return the rules for one address family."""
    entries = [entry for published in desired.published for entry in _render(desired, published, family)]
    return tuple(entries) or None, _render_output(desired, family)


def _render(desired: Desired, published: Published, family: int) -> list[Entry]:
    match = f"{_HOOK} -p {published.protocol} -m {published.protocol} --dport {range_text(published.ports, ':')}"
    # firewalld creates one rule of iptables for each source of the list.
    allowed = [
        (ALLOW, f"-s {','.join(sources)} {match}", comment, "RETURN")
        for sources, comment in (
            (desired.peers[family] if published.peers else (), FOR_PEERS),
            (published.sources[family], f"{MARK}published"),
        )
        if sources
    ]
    return [
        _entry(f"{FAMILY[family]} {PUBLISHED.table} {PUBLISHED.hook} {priority} {match} -m comment --comment '{comment}' -j {target}")
        for priority, match, comment, target in [*allowed, (DROP, match, f"{MARK}published, other clients", "DROP")]
    ]


def _render_output(desired: Desired, family: int) -> tuple[Entry, ...] | None:
    if not desired.kernel_only_port:
        return None
    rules = (entry.text.partition(f"-A {OUTPUT.name} ")[2] for entry in render_output(desired))
    return tuple(_entry(f"{FAMILY[family]} {OUTPUT.table} {OUTPUT.hook} {ALLOW} {rule}") for rule in rules)


def _entry(line: str) -> Entry:
    """Parse a rule from its text. Without the mark of this collection, it has no verb."""
    text = canonical(line)
    words = shlex.split(text)
    comment = next((word for word in words if word.startswith(MARK)), "")
    if not comment or "--dport" not in words or "-p" not in words:
        return Entry(text)
    port = (port_range(words[words.index("--dport") + 1]), words[words.index("-p") + 1])
    subject = f"{range_text(port[0])}/{port[1]}"
    if words[-1] == "DROP":
        return Entry(text, "block", subject, port)
    sources = tuple(words[words.index("-s") + 1].split(",")) if "-s" in words else ("",)
    allowed = (PEERS,) if comment == FOR_PEERS else sources
    return Entry(text, "allow", f"{subject} from {join_words(allowed) if allowed[0] else 'any client'}", port, allowed)


def read_runtime(text: str) -> tuple[Entry, ...]:
    """Parse the rules of this module in the output of `firewall-cmd --direct --get-all-rules`."""
    return tuple(entry for entry in map(_entry, text.splitlines()) if entry.verb)


def read_file(text: str | None) -> tuple[Entry, ...]:
    """Parse the rules of this module in direct.xml. Raises CommandFailed if it is not XML."""
    return tuple(entry for entry in map(_of_element, _parse(text).iter("rule")) if entry.verb)


_NAMES = ("ipv", "table", "chain", "priority")


def _of_element(rule: ElementTree.Element) -> Entry:
    return _entry(" ".join([*(rule.get(name, "") for name in _NAMES), rule.text or ""]))


def _parse(text: str | None) -> ElementTree.Element:
    try:
        return ElementTree.fromstring(text or "<direct/>", ElementTree.XMLParser(target=ElementTree.TreeBuilder(insert_comments=True)))
    except ElementTree.ParseError as error:
        raise CommandFailed(f"{FILE} is not valid XML: {error}. Correct or remove the file.") from None


def write_file(text: str | None, layers: Mapping[int, Layer]) -> str | None:
    """Return direct.xml with the rules of these layers, and all rules of others. None if it would be empty.

    firewalld notices the change of its file. A call of `firewall-cmd --permanent` for each rule would take seconds.
    """
    root = _parse(text)
    for rule in root.findall("rule"):
        if _of_element(rule).verb:
            root.remove(rule)
    for entry in _rules(layers):
        *values, rest = entry.text.split(" ", len(_NAMES))
        rule = ElementTree.SubElement(root, "rule", dict(zip(_NAMES, values)))
        rule.text, rule.tail = rest, "\n"
    if not len(root):
        return None
    root.text = root.text or "\n"
    return f'<?xml version="1.0" encoding="utf-8"?>\n{ElementTree.tostring(root, encoding="unicode")}\n'


def of_family(entries: Sequence[Entry], family: int) -> Parts:
    """Return the rules of one address family, in their order."""
    starts = (f"{FAMILY[family]} {chain.table} {chain.hook} " for chain in (PUBLISHED, OUTPUT))
    published, output = (tuple(sorted((entry for entry in entries if entry.text.startswith(start)), key=_order)) for start in starts)
    return published or None, output or None


def _order(entry: Entry) -> tuple[int, int, bool, str]:
    number = entry.port[0].start if entry.port else 0
    return number, int(entry.text.split(" ", len(_NAMES))[3]), entry.sources != (PEERS,), entry.text


def permanent_steps(desired: Desired, found: Mapping[int, Layer], requested: Mapping[int, Layer], text: str | None) -> list[Step]:
    """Return the step that changes the permanent rules. `text` is the new content of the file."""
    write: Action = RemoveFile(FILE) if text is None else WriteFile(FILE, text)
    changes = _describe(desired, found, requested)
    return [Step(DIRECT_RULES, "firewalld", f"permanent: {changes}", Commands((write,)))] if changes else []


def runtime_steps(desired: Desired, found: Mapping[int, Layer], requested: Mapping[int, Layer]) -> list[Step]:
    """Return the step that changes the rules in force. It allows clients before it blocks others."""
    added, removed = _changes(found, requested)
    actions: list[Action] = [
        Command(("firewall-cmd", "--direct", f"--{verb}-rule", *shlex.split(entry.text)))
        for verb, entries in (("add", added), ("remove", reversed(removed)))
        for entry in entries
    ]
    changes = _describe(desired, found, requested)
    return [Step(DIRECT_RULES, "firewalld", f"runtime: {changes}", Commands(tuple(actions)))] if changes else []


def _describe(desired: Desired, found: Mapping[int, Layer], requested: Mapping[int, Layer]) -> str:
    added, removed = _changes(found, requested)
    return "; ".join(dict.fromkeys(describe_rules(desired, _layer(removed), _layer(added)))) if added or removed else ""


def _changes(found: Mapping[int, Layer], requested: Mapping[int, Layer]) -> tuple[list[Entry], list[Entry]]:
    """Return the added and the removed rules."""
    before, after = _rules(found), _rules(requested)
    return [entry for entry in after if entry not in before], [entry for entry in before if entry not in after]


def _rules(layers: Mapping[int, Layer]) -> list[Entry]:
    rules: list[Entry] = []
    for layer in layers.values():
        rules += layer.published or ()
        rules += layer.output or ()
    return sorted(rules, key=lambda entry: _order(entry)[1])


def _layer(entries: Sequence[Entry]) -> Layer:
    output = tuple(entry for entry in entries if f" {OUTPUT.table} {OUTPUT.hook} " in entry.text)
    return Layer(published=tuple(entry for entry in entries if entry not in output), output=output)
