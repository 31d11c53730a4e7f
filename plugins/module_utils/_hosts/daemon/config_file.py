# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Parses daemon.json and the arguments of dockerd, which also tell where a stopped Engine has its state."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from typing import Any

from ..._base.core.docker_names import STATE_FILE
from ..._base.core.errors import SwarmError
from ..._base.core.private import mask

DATA_ROOT = "/var/lib/docker"
STATE = f"swarm/{STATE_FILE}"
"""With this file, the Engine starts as a node (moby daemon/cluster: loadPersistentState)."""
NEW_IDS = "UID.GID"
"""Stands for the subfolder of userns-remap, until Docker has created its user."""
Settings = Mapping[str, Any]
DEFAULT_FILE = "/etc/docker/daemon.json"


def read_settings(text: str | None, path: str) -> dict[str, Any] | None:
    """Return the settings in the text of the file, None without a file. An empty file has no settings, as for dockerd.

    Raises SwarmError, with line and column if the text is not valid JSON. A duplicate key is an error, too: dockerd uses the last one, and
    a merge would lose the others.
    """
    if text is None:
        return None
    # dockerd accepts a byte order mark since 23.0
    text = text.removeprefix("\ufeff")
    if not text.strip():
        return {}
    try:
        found = json.loads(text, object_pairs_hook=_unique)
    except json.JSONDecodeError as error:
        where = f"{path}, line {error.lineno}, column {error.colno}"
        raise SwarmError(f"{where}: {_shown(text, error.lineno)} is not valid JSON ({error.msg}). Correct the file.") from None
    except _DuplicateKey as error:
        raise SwarmError(f"{path}: the key {error} is in the file twice. Remove one of them.") from None
    if not isinstance(found, dict):
        raise SwarmError(f"{path}: the file contains a {type(found).__name__}, not a JSON object ({{...}}). Correct the file.")
    return found


class _DuplicateKey(ValueError):
    pass


def _unique(pairs: Sequence[tuple[str, Any]]) -> dict[str, Any]:
    result: dict[str, Any] = {}
    for name, value in pairs:
        if name in result:
            raise _DuplicateKey(repr(name))
        result[name] = value
    return result


def _shown(text: str, line: int) -> str:
    lines = text.splitlines()
    return repr(mask(lines[min(line, len(lines)) - 1].strip())[:60])


def argument(arguments: tuple[str, ...], flag: str) -> str:
    """Return the value of a flag, from --flag value or --flag=value. "" if the flag is not set."""
    for index, word in enumerate(arguments):
        if word == flag and index + 1 < len(arguments):
            return arguments[index + 1]
        if word.startswith(f"{flag}="):
            return word.partition("=")[2]
    return ""
