# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds in the journal of a failed unit why its last start has ended. The fields are those of systemd.journal-fields(7)."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from ..._base.core.credentials import without_credentials
from .errors import error_in, shortened

Entry = Mapping[str, Any]
LENGTH = 400
OWN_EXIT = "exit-code"
NOTICE = 5
_FAILURE = re.compile(r"error|fail|fatal|panic|unable|cannot|invalid|unknown", re.IGNORECASE)
_LEFT_OVER = re.compile(r"left-over process|unclean termination|remains running|environment variable evaluates")
"""systemd also says this about units that work."""
_PANIC = re.compile(r"^(?P<error>panic: .*)(?s:.*?)^github\.com/(?:moby|docker)/(?P<package>[\w/-]+)\.", re.MULTILINE)
"""A panic names no file. The first package of Docker in its stack says which one is damaged."""
_WARNING = re.compile(r'level(?:=|":")warn')


def last_error(entries: Iterable[Entry]) -> str:
    """Return the last error of the last start that has ended, without credentials. "" if the journal has none."""
    ended = [start for start in _starts(entries) if any(map(_is_end, start))]
    if not ended:
        return ""
    start = ended[-1]
    # after a signal, a time-out or too many starts, the errors of the program are about something else
    own = "" if any(map(_is_forced_end, start)) else _of_program(start)
    return shortened(without_credentials(own or _of_systemd(start)), LENGTH).rstrip(".")


def load_error(errors: Sequence[Entry]) -> str:
    """Return the last of systemd's errors about a unit that it has not loaded, without credentials."""
    return shortened(without_credentials(_of_systemd(errors[-1:])), LENGTH).rstrip(".")


def adds_command(drop_in: str) -> bool:
    """Return whether a drop-in gives its service a second command. Only an empty ExecStart removes the first."""
    commands = re.findall(r"^\s*ExecStart\s*=(.*)", drop_in, re.MULTILINE)
    return len(commands) == 1 and bool(commands[0].strip())


def _starts(entries: Iterable[Entry]) -> Iterable[Sequence[Entry]]:
    """Group the entries by their start. journald can miss the ID for a process that has already ended."""
    starts: dict[str, list[Entry]] = {}
    current = ""
    for entry in entries:
        current = entry.get("INVOCATION_ID") or entry.get("_SYSTEMD_INVOCATION_ID") or current
        if isinstance(entry.get("MESSAGE"), str):
            starts.setdefault(current, []).append(entry)
    return starts.values()


def _is_end(entry: Entry) -> bool:
    return "EXIT_CODE" in entry or _is_forced_end(entry)


def _is_forced_end(entry: Entry) -> bool:
    return bool(entry.get("UNIT_RESULT", OWN_EXIT) != OWN_EXIT)


def _of_program(start: Sequence[Entry]) -> str:
    lines = [entry["MESSAGE"].strip() for entry in start if "UNIT" not in entry]
    panic = _PANIC.search("\n".join(lines))
    if panic:
        return f"{panic['error']} (in {panic['package']})"
    errors = [error for line in lines if not _WARNING.search(line) and (error := error_in(line))]
    # a program can add the faulty line of a file, or its usage
    telling = [error for error in errors if _FAILURE.search(error)] or errors
    return telling[-1] if telling else ""


def _of_systemd(start: Sequence[Entry]) -> str:
    """Return the first complaint of systemd. Its later ones follow from it."""
    for entry in start:
        is_complaint = int(entry.get("PRIORITY", NOTICE)) <= NOTICE
        if "UNIT" in entry and is_complaint and not _LEFT_OVER.search(entry["MESSAGE"]):
            return str(entry["MESSAGE"]).removeprefix(f"{entry['UNIT']}: ")
    return ""
