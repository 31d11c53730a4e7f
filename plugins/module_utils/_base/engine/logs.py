# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the end of the log of a task, in a form that can be shown."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator

from ..core.errors import SwarmError
from ..core.plan import Call
from ..core.private import HIDDEN
from ..core.sensitive import KNOWN
from ..core.table import Document, dig
from .client import Engine

LOG_LINES, LOG_WIDTH, LOG_SECONDS = 10, 500, 10.0
SHORTEST_CREDENTIAL = 4
PORT_VARIABLE = re.compile(r"(\w+_)?PORT=\d{1,5}")
"""The number of a port is no credential, and often explains the failure."""


def read_log(engine: Engine, task: Document, secrets: Iterable[str] = ()) -> list[str]:
    """Return the last lines of the log of a task, as `printable` shows them."""
    try:
        raw = engine.raw(Call("GET", f"/tasks/{task['ID']}/logs", {"stdout": 1, "stderr": 1, "tail": LOG_LINES}), LOG_SECONDS)
    except SwarmError as error:
        return [f"(the log cannot be read: {error})"]
    if not dig(task, ("Spec", "ContainerSpec", "TTY")):
        raw = b"".join(_frames(raw))
    return printable(raw.decode(errors="replace"), task, secrets)


def printable(text: str, task: Document, secrets: Iterable[str] = ()) -> list[str]:
    """Return the last lines of a task's output without control characters, the values of its environment, and other `secrets`."""
    variables = dig(task, ("Spec", "ContainerSpec", "Env")) or ()
    environment = [entry.partition("=")[2] for entry in variables if not PORT_VARIABLE.fullmatch(entry)]
    for value in sorted([*environment, *secrets, *KNOWN], key=len, reverse=True):
        if len(value) >= SHORTEST_CREDENTIAL:
            text = text.replace(value, HIDDEN)
    return [_plain(line[:LOG_WIDTH]) for line in text.splitlines()[-LOG_LINES:]]


def _plain(line: str) -> str:
    return "".join(char if char.isprintable() else " " for char in line)


def _frames(stream: bytes) -> Iterator[bytes]:
    """Yield the parts of a log without a terminal. Each begins with eight bytes, the last four its length."""
    while stream:
        end = 8 + int.from_bytes(stream[4:8], "big")
        yield stream[8:end]
        stream = stream[end:]
