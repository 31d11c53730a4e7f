# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Counts the few messages from which a check concludes something. `errors` has all others, as evidence."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from typing import Any

MAX_VALUES = RECENT = 5
MAX_NAMES = 50
_LOOKUP = re.compile(r'\[resolver\] failed to query .*question=";([\w.-]{1,253})\.\\tIN\\t A"', re.ASCII)
_VALUE = r"([\w.:-]{1,64})"
PATTERNS: Mapping[str, str] = {
    "gossip_key": rf"(?i:no installed keys could decrypt the message)(?:.* from={_VALUE})?",
    "gossip_udp": rf"Was able to (?:connect to|reach) {_VALUE} .*(?:UDP|other) probes failed",
    "gossip_lost": rf"memberlist: Suspect {_VALUE} has failed",
    "peer_entry": "failed to add peer entry",
    # up to 28, from 29.0, from 29.8, and from 29.10. "Bind for" means that a container has the port.
    "port_in_use": r"failed to create proxy for port (?:&PortConfig.*PublishedPort:)?(\d+)"
    r"|Failed to (?:add ingress: |publish .* ingress ports ).*(?:host port|Bind for) \S*:(\d+)(?:/| failed)",
}
"""What the doctor knows of the messages (moby 20.10 to 29, hashicorp/memberlist, Linux). A group is a value to keep."""
_PATTERNS = {name: re.compile(pattern) for name, pattern in PATTERNS.items()}
_ANY = re.compile("|".join(re.sub(r"\((?!\?)", "(?:", pattern) for pattern in PATTERNS.values()))
"""One search for the many messages that match nothing."""


def classify(lines: Iterable[str]) -> dict[str, dict[str, Any]]:
    """Return the number of messages of each kind, the time of the last one, their values, and the `recent` ones with their time and value.

    Each line starts with its time in seconds since 1970, as `journalctl --output=short-unix` shows it.
    """
    found: dict[str, dict[str, Any]] = {}
    for line in lines:
        if not _ANY.search(line):
            continue
        for name, pattern in _PATTERNS.items():
            match = pattern.search(line)
            if match:
                entry = found.setdefault(name, {"count": 0, "last": 0.0, "values": [], "recent": []})
                entry["count"] += 1
                entry["last"] = _time(line)
                value = next((group for group in match.groups() if group), "")
                if value and value not in entry["values"] and len(entry["values"]) < MAX_VALUES:
                    entry["values"].append(value)
                entry["recent"] = [*entry["recent"], [entry["last"], value]][-RECENT:]
    return found


def failed_lookups(lines: Iterable[str]) -> dict[str, float]:
    """Return the newest names that dockerd has forwarded without an answer, with the last time.

    dockerd does not log the container, nor a name for which a nameserver answers "not found".
    """
    times = {}
    for line in lines:
        match = _LOOKUP.search(line)
        # the playbook verify signs its queries, so that dockerd cannot forward them
        if match and "no secrets" not in line:
            times[match[1].lower()] = _time(line)
    return dict(sorted(times.items(), key=lambda entry: entry[1])[-MAX_NAMES:])


def _time(line: str) -> float:
    text = line.partition(" ")[0]
    return float(text) if re.fullmatch(r"\d+(\.\d+)?", text) else 0.0
