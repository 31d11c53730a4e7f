# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the file and the line for a message of a module."""

import re
from collections.abc import Mapping, Sequence
from typing import Any

from .._inventory.source import where
from .._model.facts import evaluated
from .._model.variables import Variables


def mentions(message: str, word: object) -> bool:
    """Return whether a message has a name as a whole word."""
    return position(message, word) >= 0


def position(message: str, word: object) -> int:
    """Return where a message first has a name as a whole word; -1 if nowhere."""
    found = re.search(rf"(?<![\w-]){re.escape(str(word))}(?![\w-])", message)
    return found.start() if found else -1


def has_place(message: str) -> bool:
    """Return whether a message begins with a file and a line."""
    return bool(re.match(r"[^:]+:\d+: ", message))


def typed_value(own: Variables, name: str) -> Any:
    """Return a variable with the origins of its parts, also if a template joins several lists."""
    return evaluated(own, own.raw.get(own.source(name)))


def variable_place(own: Variables, names: Sequence[str], message: str) -> str:
    """Return the place of the variable, or of its key, that a message is about. Without a hint, it is the first one."""
    sources = {name: own.source(name) for name in names if own.source(name)}
    for name, source in sources.items():
        value = typed_value(own, name)
        if not isinstance(value, Mapping):
            continue
        keys = [key for key in value if mentions(message, key)]
        if keys:
            return where(value, min(keys, key=lambda key: message.index(str(key)))) or where(own.raw, source)
    named = [source for name, source in sources.items() if mentions(message, name.partition("_")[2])]
    return next((where(own.raw, source) for source in (*named, *sources.values())), "")
