# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the file and the line for a message of a module or of the Compose parser."""

from __future__ import annotations

import os
import re
from collections.abc import Mapping, Sequence
from contextlib import suppress
from functools import cache
from typing import Any

import yaml
from ansible.errors import AnsibleError

from ...module_utils._base.core.errors import SwarmError
from ...module_utils._base.core.table import Json
from .._compose.read_files import read_text
from .._inventory.source import located, where
from .._site.model.variables import Variables

_OF_COMPOSE = re.compile(r"(?:(?P<file>/.+?): )?(?P<text>(?:stack \S+: )?(?P<path>\S*?):? .*)")


def mentions(message: str, word: object) -> bool:
    """Return whether a message has a name as a whole word."""
    return bool(re.search(rf"(?<![\w-]){re.escape(str(word))}(?![\w-])", message))


def has_place(message: str) -> bool:
    """Return whether a message begins with a file and a line."""
    return bool(re.match(r"[^:]+:\d+: ", message))


def typed_value(own: Variables, name: str) -> Any:
    """Return a variable with the origins of its parts, also if a template joins several lists."""
    raw = own.raw.get(own.source(name))
    if isinstance(raw, str):
        with suppress(AnsibleError):
            return own.template(raw)
    return raw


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


def compose_files(stack: Json) -> list[str]:
    """Return the paths of the Compose files of an entry."""
    return [os.path.abspath(os.path.expanduser(file)) for file in stack.get("files") or ()]


def compose_place(files: Sequence[str], path: str) -> str:
    """Return the place of an option such as "services.web.ports[0]", or of the nearest one around it."""
    place, longest = "", 0
    for file in reversed(files):
        line, rest = _find(_root(file), f".{path}")
        found = len(path) + 1 - len(rest)
        if found > longest:
            place, longest = f"{min(os.path.relpath(file), file, key=len)}:{line}", found
    return place


def with_compose_line(message: str, files: Sequence[str], stack_place: str) -> str:
    """Return a message of the Compose parser with the line of its option, else with the place of its stack."""
    parts = _OF_COMPOSE.fullmatch(message)
    if parts:
        place = compose_place([parts["file"]] if parts["file"] else files, parts["path"])
        if place:
            return located(place, parts["text"])
    return located(stack_place, message)


@cache
def _root(file: str) -> Any:
    """Return the YAML nodes of a file. None if it is no YAML, as many templates."""
    try:
        return yaml.compose(read_text(file), yaml.BaseLoader)
    except (OSError, SwarmError, yaml.YAMLError, RecursionError):
        return None


def _find(node: Any, path: str, line: int = 0) -> tuple[int, str]:
    """Follow a path as far as it exists. Return the last line, and the rest of the path."""
    children = []
    if isinstance(node, yaml.MappingNode):
        children = [(f".{key.value}", key, value) for key, value in node.value if key.id == "scalar"]
    elif isinstance(node, yaml.SequenceNode):
        children = [(f"[{index}]", value, value) for index, value in enumerate(node.value)]
    for step, start, child in children:
        if path == step or path.startswith((f"{step}.", f"{step}[")):
            return _find(child, path.removeprefix(step), start.start_mark.line + 1)
    return line, path
