# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The distinct errors in a journal, whatever they say: without credentials, shortened, and counted."""

from __future__ import annotations

import re
from collections.abc import Iterable
from typing import Any

from ..._base.core.credentials import without_credentials

MAX_ERRORS, LENGTH = 100, 240
_LINE = re.compile(r"(\d+\.\d+) \S+ ([^\s:\[]+)(?:\[\d+\])?: (\S.*)")
_LEVEL = re.compile(r'^time="[^"]*" level=(\w+) |^\{.*"level":"(\w+)"')
_FIELD = re.compile(r'(?:\b(?:msg|error|err)=|"(?:msg|error)":)(?:"((?:[^"\\]|\\.)*)"|(\S+))')
_NO_ERROR = re.compile(r"^(?:goroutine \d|created by |\S+$|\S+\(.*\)$|\S+\.go:\d|[\d/]+ [\d:]+ (?:INFO|traces export))")
"""Lines without a level are errors, except for those of a stack trace."""
_ID = re.compile(r"\b(?:[0-9a-f]{32,}|(?=[a-z]*\d)[0-9a-z]{25})\b")
_PACKET = re.compile(r"IN=\S* OUT=")
_VARIES = re.compile(r"\bveth\w+|\b\w*\d[\w.:]*")


def shortened(text: str, length: int = LENGTH) -> str:
    """Return a text with short IDs. Of a long one, the beginning says what has failed, and the end why."""
    text = _ID.sub(lambda found: found[0][:12], " ".join(text.split()))
    return text if len(text) <= length else f"{text[: length // 3]} ... {text[-2 * length // 3 :]}"


def pattern_of(text: str) -> str:
    """Return what stays the same if an error repeats with other IDs, addresses and numbers."""
    return _VARIES.sub("#", text)


def distinct_errors(lines: Iterable[str]) -> list[dict[str, Any]]:
    """Return the newest errors in the output of `journalctl --output=short-unix`, each with its `count` and its `first` and `last` time."""
    found: dict[tuple[str, str], dict[str, Any]] = {}
    for parts in filter(None, map(_LINE.match, lines)):
        message = error_in(parts[3])
        if message:
            text, time = shortened(_safe(parts[2], message)), float(parts[1])
            entry = found.setdefault((parts[2], pattern_of(text)), {"source": parts[2], "count": 0, "first": time})
            entry.update(text=text, last=time, count=entry["count"] + 1)
    return sorted(found.values(), key=lambda entry: float(entry["last"]))[-MAX_ERRORS:]


def _safe(source: str, message: str) -> str:
    """Return a message without credentials. The fields of a packet that the kernel has logged only look like variables."""
    if source == "kernel" and _PACKET.search(message):
        return message
    return without_credentials(message)


def error_in(line: str) -> str:
    """Return the message and the error of a line, without its other fields. "" if it is no warning or error."""
    level = _LEVEL.match(line)
    if not level:
        return "" if _NO_ERROR.match(line) else line
    if (level[1] or level[2]) in ("trace", "debug", "info"):
        return ""
    return ": ".join(_unescaped(one or two) for one, two in _FIELD.findall(line))


def _unescaped(text: str) -> str:
    """Remove the backslashes of a field. Line breaks and tabs become spaces."""
    return re.sub(r"\\+(.)", lambda found: " " if found[1] in "nt" else found[1], text)
