# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rules as a policy of firewalld: rendered as rich rules and as XML, and read from both. Pure.

A policy from the zone ANY to the zone HOST applies to all interfaces and does not change the zones. Its negative priority places it before
them. For the formats, see firewalld.policy(5), firewalld.richlanguage(5) and firewalld.ipset(5).
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from types import MappingProxyType
from xml.etree import ElementTree
from xml.sax.saxutils import escape

from ..._base.core.errors import CommandFailed
from ..rules.model import Desired, Entry, Opening, PeerRule, port_range

POLICY = "meshwork-swarm"
SETS = {4: "meshwork-swarm-4", 6: "meshwork-swarm-6"}
POLICY_FILE = f"/etc/firewalld/policies/{POLICY}.xml"
SET_FILE = {family: f"/etc/firewalld/ipsets/{name}.xml" for family, name in SETS.items()}
SET_FAMILY = {4: "inet", 6: "inet6"}
FAMILY = {4: "ipv4", 6: "ipv6"}
REJECT = {4: "icmp-admin-prohibited", 6: "icmp6-adm-prohibited"}
ALLOW_PRIORITY = -20
BLOCK_PRIORITY = -10
ATTRIBUTES = MappingProxyType({"priority": "-100", "target": "CONTINUE", "ingress-zones": "ANY", "egress-zones": "HOST"})
LISTS = {
    "interfaces": "interface",
    "sources": "source",
    "services": "service",
    "ports": "port",
    "protocols": "protocol",
    "forward-ports": "forward-port",
    "source-ports": "source-port",
    "icmp-blocks": "icmp-block",
    "rich rules": "rich-rule",
}
"""The lists of a zone or policy, with the word in the options --add-* and --remove-* of firewall-cmd."""
SWITCHES = {"forward": "forward", "masquerade": "masquerade", "icmp-block-inversion": "icmp-block-inversion"}

Listing = dict[str, dict[str, tuple[str, ...]]]


def render_policy(desired: Desired, family: int) -> tuple[Entry, ...]:
    """Return the rich rules for one address family.

    firewalld cannot match an IPsec policy, but the rule for the data path port also matches decrypted packets.
    """
    entries = [allow_peers(rule, family, "source") for rule in desired.rules if not rule.ipsec]
    for protocol, port in desired.restricted:
        text = f'rule priority="{BLOCK_PRIORITY}" family="{FAMILY[family]}" port port="{port}" protocol="{protocol}"'
        text += f' reject type="{REJECT[family]}"'
        entries.append(Entry(text, "block", f"{port}/{protocol}"))
    return sort_entries(entries)


def allow_peers(rule: PeerRule, family: int, side: str, address: str = "") -> Entry:
    """Return the rich rule that accepts packets whose "source" or "destination" is a peer, or only the one with this `address`."""
    peers = f'address="{address}"' if address else f'ipset="{SETS[family]}"'
    return _read_rich(f'rule priority="{ALLOW_PRIORITY}" family="{FAMILY[family]}" {side} {peers} {_element(rule)} accept')


def sort_entries(entries: Sequence[Entry]) -> tuple[Entry, ...]:
    """Sort the entries by priority, as firewalld applies them, and then by text."""
    return tuple(sorted(entries, key=lambda entry: (f'priority="{ALLOW_PRIORITY}"' not in entry.text, entry.text)))


def _element(rule: PeerRule) -> str:
    if rule.port is None:
        return f'protocol value="{rule.protocol}"'
    return f'port port="{rule.port}" protocol="{rule.protocol}"'


def read_listing(text: str) -> Listing:
    """Parse the output of --list-all-zones or --list-all-policies into values by name and field.

    The values of a field follow on the same line, or on separate lines that start with a tab.
    """
    found: Listing = {}
    fields: dict[str, tuple[str, ...]] = {}
    name = ""
    for line in text.splitlines():
        if line.startswith("\t"):
            fields[name] = (*fields.get(name, ()), line.strip())
        elif line.startswith("  "):
            name, _colon, values = line.strip().partition(":")
            fields[name] = tuple(values.split())
        elif line.strip():
            fields = found.setdefault(line.split()[0], {})
    return found


def read_runtime(
    policy: Mapping[str, tuple[str, ...]], families: Sequence[int], attributes: Mapping[str, str] = ATTRIBUTES
) -> tuple[dict[int, tuple[Entry, ...]], bool]:
    """Parse the entries of the policy by address family, from its listing, and whether its attributes are correct."""
    entries = []
    for name, values in policy.items():
        if name in LISTS:
            entries += [_read_rich(value) if name == "rich rules" else Entry(f"{LISTS[name]} {value}") for value in values]
        elif name in SWITCHES and values == ("yes",):
            entries.append(Entry(SWITCHES[name]))
    valid = all(policy.get(name) == (value,) for name, value in attributes.items())
    return _by_family(entries, families), valid


def _by_family(entries: Sequence[Entry], families: Sequence[int]) -> dict[int, tuple[Entry, ...]]:
    parts: dict[int, list[Entry]] = {family: [] for family in families}
    for entry in entries:
        family = 6 if 'family="ipv6"' in entry.text and 6 in parts else 4
        parts[family].append(entry)
    return {family: sort_entries(part) for family, part in parts.items()}


_OWN_RULE = re.compile(
    rf'rule priority="-\d+" family="ipv[46]" '
    rf'(?P<peers>(?:source|destination) ipset="{POLICY}-[46]" |destination address="(?P<address>[^"]+)" )?'
    r'(?:port port="(?P<port>[\d-]+)" protocol="(?P<protocol>\w+)"|protocol value="(?P<bare>\w+)") (?P<action>accept|reject type="\S+")'
)


def _read_rich(text: str) -> Entry:
    match = _OWN_RULE.fullmatch(text)
    if match is None or (match["action"] == "accept") != bool(match["peers"]):
        return Entry(text)
    subject = match["bare"].upper() if match["bare"] else f"{match['port']}/{match['protocol']}"
    if " destination " in text:
        return Opening(subject, match["address"] or "").entry(text)
    if match["action"] == "accept":
        return Entry(text, "allow", subject)
    ports = port_range(match["port"])
    return Entry(text, "block", subject, (ports, match["protocol"]) if ports else None)


def policy_xml(entries: Sequence[Entry], attributes: Mapping[str, str] = ATTRIBUTES) -> str:
    """Return the text of the policy's file."""
    lines = [
        '<?xml version="1.0" encoding="utf-8"?>',
        f'<policy priority="{attributes["priority"]}" target="{attributes["target"]}">',
        "  <short>meshwork.swarm</short>",
        "  <description>Ports of Docker Swarm. Managed by the Ansible module meshwork.swarm.firewall.</description>",
        f'  <ingress-zone name="{attributes["ingress-zones"]}"/>',
        f'  <egress-zone name="{attributes["egress-zones"]}"/>',
        *(_rule_xml(entry.text) for entry in sort_entries(entries)),
        "</policy>",
    ]
    return "\n".join(lines) + "\n"


def _rule_xml(text: str) -> str:
    """Return a rich rule as XML. Each element is a word, followed by its attributes."""
    head, *elements = re.findall(r'(\w+)((?: \w+="[^"]*")*)', text)
    inside = "".join(f"<{name}{attributes}/>" for name, attributes in elements)
    return f"  <{head[0]}{head[1]}>{inside}</{head[0]}>"


def read_policy_xml(
    text: str, families: Sequence[int], path: str = POLICY_FILE, attributes: Mapping[str, str] = ATTRIBUTES
) -> tuple[dict[int, tuple[Entry, ...]], bool]:
    """Parse the entries by address family from the policy's file, and whether its attributes are correct. Raises CommandFailed."""
    root = _parse_xml(text, path)
    found = {
        "priority": root.get("priority", ""),
        "target": root.get("target", ""),
        "ingress-zones": " ".join(zone.get("name", "") for zone in root.findall("ingress-zone")),
        "egress-zones": " ".join(zone.get("name", "") for zone in root.findall("egress-zone")),
    }
    entries = []
    for element in root:
        if element.tag == "rule":
            words = [_words(element), *(_words(child) for child in element)]
            entries.append(_read_rich(" ".join(words)))
        elif element.tag not in ("short", "description", "ingress-zone", "egress-zone"):
            entries.append(Entry(_words(element)))
    return _by_family(entries, families), found == attributes


_ORDER = ("priority", "family")


def _words(element: ElementTree.Element) -> str:
    names = sorted(element.keys(), key=lambda name: (_ORDER.index(name) if name in _ORDER else len(_ORDER), name))
    return " ".join([element.tag, *(f'{name}="{element.get(name)}"' for name in names)])


def set_xml(family: int, peers: Sequence[str]) -> str:
    """Return the text of the file for one set of peers."""
    lines = [
        '<?xml version="1.0" encoding="utf-8"?>',
        '<ipset type="hash:ip">',
        "  <short>meshwork.swarm peers</short>",
        f'  <option name="family" value="{SET_FAMILY[family]}"/>',
        *(f"  <entry>{escape(peer)}</entry>" for peer in peers),
        "</ipset>",
    ]
    return "\n".join(lines) + "\n"


def read_set_xml(text: str | None, family: int) -> tuple[tuple[str, ...] | None, bool]:
    """Return the members from the file of a set (None without a file), and whether the set has the correct type. Raises CommandFailed."""
    if text is None:
        return None, True
    root = _parse_xml(text, SET_FILE[family])
    options = {option.get("name"): option.get("value") for option in root.findall("option")}
    valid = root.get("type") == "hash:ip" and options.get("family", "inet") == SET_FAMILY[family]
    return tuple((entry.text or "").strip() for entry in root.findall("entry")), valid


def _parse_xml(text: str, path: str) -> ElementTree.Element:
    try:
        return ElementTree.fromstring(text)
    except ElementTree.ParseError as error:
        raise CommandFailed(f"{path} is not valid XML: {error}. Correct or remove the file.") from None


def changes(name: str, before: Mapping[str, tuple[str, ...]], after: Mapping[str, tuple[str, ...]]) -> list[tuple[str, ...]]:
    """Return the calls of firewall-cmd that change the runtime settings of a zone from `before` to `after`: one for each kind of change."""
    calls: list[tuple[str, ...]] = []
    for fields, word in LISTS.items():
        old, new = before.get(fields, ()), after.get(fields, ())
        verb = "change" if word == "interface" else "add"
        added = tuple(f"--{verb}-{word}={value}" for value in new if value not in old)
        removed = tuple(f"--remove-{word}={value}" for value in old if value not in new)
        calls += [("firewall-cmd", f"--zone={name}", *options) for options in (added, removed) if options]
    for fields, word in SWITCHES.items():
        if fields in after and before.get(fields) != after[fields]:
            calls.append(("firewall-cmd", f"--zone={name}", f"--{'add' if after[fields] == ('yes',) else 'remove'}-{word}"))
    return calls


def removal(entry: Entry) -> str:
    """Return the option of firewall-cmd that removes an entry from the runtime configuration of the policy."""
    if entry.text.startswith("rule "):
        return f"--remove-rich-rule={entry.text}"
    word, _blank, value = entry.text.partition(" ")
    return f"--remove-{word}={value}" if value else f"--remove-{word}"
