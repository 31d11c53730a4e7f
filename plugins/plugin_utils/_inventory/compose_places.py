# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the file and the line of an option in the Compose files of a stack."""

import re
from collections.abc import Sequence
from functools import cache
from typing import Any, NamedTuple

import yaml

from ...module_utils._base.core.errors import SwarmError
from .._compose.model import SUFFIX, Message
from .._compose.read_files import read_text
from .file_kinds import yaml_root
from .source import located, short_path

COMPOSE_NAMES = {
    "publish": "ports",
    "env": "environment",
    "mounts": "volumes",
    "hosts": "extra_hosts",
    "command": "entrypoint",
    "args": "command",
    "subnets": "ipam",
}
"""The name in a Compose file for an option of our modules."""
_STATEMENT = re.compile(r"\{%.*?%\}|\{#.*?#\}|^ *\{\{[^\n:]*\}\} *$", re.DOTALL | re.MULTILINE)


class Found(NamedTuple):
    """The last `node` on a path that exists, and the `rest` of the path."""

    node: Any
    line: int
    rest: str


def option_place(files: Sequence[str], path: str, options: Sequence[str]) -> str:
    """Return the place of an object such as "services.web", or of one of its options as a module names it."""
    if not options:
        return _place(files, [path])
    inner = ".".join([COMPOSE_NAMES.get(options[0], options[0]), *options[1:]])
    # a later file overrides an option
    return _place(files[::-1], [f"{path}{section}.{inner}" for section in ("", ".deploy", ".deploy.resources")])


def with_compose_line(message: Message, files: Sequence[str], stack_place: str) -> str:
    """Return a message of the Compose parser with the line of its option, else with the place of its stack."""
    place = ""
    if message.line:
        place = f"{short_path(message.file)}:{message.line}"
    elif message.path:
        is_of_all = message.file in ("", ", ".join(files))
        place = _place(files[::-1] if is_of_all else [message.file], [message.path])
    elif message.variable:
        place = _first_use(message.file, message.variable)
    return located(place, message.text) if place else located(stack_place, str(message))


def find_node(node: Any, path: str, line: int = 0) -> Found:
    """Follow a path such as ".services.web.ports[0]" as far as it exists."""
    children = []
    if isinstance(node, yaml.MappingNode):
        children = [(f".{key.value}", key, value) for key, value in node.value if key.id == "scalar"]
    elif isinstance(node, yaml.SequenceNode):
        children = [(f"[{index}]", value, value) for index, value in enumerate(node.value)]
    for step, start, child in children:
        if path == step or path.startswith((f"{step}.", f"{step}[")):
            return find_node(child, path.removeprefix(step), start.start_mark.line + 1)
    return Found(node, line, path)


def _place(files: Sequence[str], paths: Sequence[str]) -> str:
    """Return the first place that has the most of one of the paths."""
    places: dict[int, str] = {}
    for path in paths:
        for file in files:
            found = find_node(_root(file), f".{path}")
            if found.line:
                places.setdefault(len(found.rest), f"{short_path(file)}:{found.line}")
    return places[min(places)] if places else ""


def _first_use(file: str, variable: str) -> str:
    use = re.compile(rf"(\$\{{?|\{{[{{%][^}}]*\b){variable}\b(?!:?[-+])")
    for number, line in enumerate(_text(file).split("\n"), 1):
        if use.search(line) and not line.lstrip().startswith("#"):
            return f"{short_path(file)}:{number}"
    return ""


@cache
def _root(file: str) -> Any:
    """Return the YAML nodes of a file. A template keeps its lines, and loses its Jinja."""
    text = _text(file)
    if file.endswith(SUFFIX):
        text = _STATEMENT.sub(lambda statement: "\n" * statement[0].count("\n"), text)
        text = re.sub(r"\{\{.*?\}\}", "value", text)
    return yaml_root(text)


def _text(file: str) -> str:
    try:
        return read_text(file)
    except OSError, SwarmError:
        return ""
