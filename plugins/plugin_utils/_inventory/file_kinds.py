# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Distinguishes an inventory file from the other files in its folder, also if its syntax is wrong."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator
from pathlib import PurePath
from typing import Any, NamedTuple

import yaml

YAML_SUFFIXES = ("", ".yml", ".yaml", ".json")
SUFFIXES = (*YAML_SUFFIXES, ".ini", ".toml")
_COPIES = ("~", ".bak", ".disabled", ".off", ".old", ".orig", ".swp")
_TEMPLATES = (".dist", ".example", ".j2", ".sample", ".tftpl", ".tpl")
NOT_IN_USE = (*_COPIES, *_TEMPLATES, ".md", ".rst")
"""The endings of copies, templates and documents."""
SECTIONS = frozenset(("hosts", "vars", "children"))
MAX_DEPTH = 20
PLUGIN = re.compile(r"""^\{?["']?plugin["']?\s*:""", re.MULTILINE)
_INI = re.compile(r"^\s*\[?[\w-]+[:.](vars|children|hosts)\]?\s*$|^(\S+[ \t]+)?(ansible|swarm)_\w+ ?=", re.MULTILINE)
_INI_GROUP = re.compile(r"^\s*\[([\w-]+)(?:[:.]\S*|\])?\s*$", re.MULTILINE)
_YAML_SECTION = re.compile(r"""(^[ \t]+|[{,]\s*)["']?(hosts|vars|children)["']?\s*:""", re.MULTILINE)
_YAML_GROUP = re.compile(r"""^(?:- |\{\s*)?["']?([\w-]+)["']?(?::[ \t]*(?:[#&].*)?$|\s+(?:hosts|vars|children):?$|:?\s*\{)""", re.MULTILINE)
_COMPOSE_OR_PLAYBOOK = re.compile(r"^(services:|- (name|hosts):)", re.MULTILINE)
_SCRIPT = re.compile(r"--list\b|\b_meta\b|\bswarm_\w+|\"(hosts|vars)\"")
_CONTENT = re.compile(r"^[ \t]*(?!(?:---|\.\.\.|\{\}|\[\])\s*$)([^#;\s]\S*)", re.MULTILINE)


class SkippedKey(NamedTuple):
    """A key of a group that is none of the SECTIONS."""

    group: str
    name: str
    line: int


def first_words(text: str) -> list[str]:
    """Return the first word of each line with content. The INI parser takes them for hosts."""
    return _CONTENT.findall(text)


def yaml_root(text: str) -> Any:
    """Return the YAML nodes of a text. None if it is no YAML."""
    try:
        return yaml.compose(text, getattr(yaml, "CBaseLoader", yaml.BaseLoader))
    except (yaml.YAMLError, RecursionError, UnicodeError):
        return None


def meant_parser(path: str, text: str, groups: Collection[str]) -> str:
    """Return the inventory plugin for which a file was written. Empty if it is plainly no inventory."""
    suffix = PurePath(path).suffix
    if path.endswith(NOT_IN_USE):
        return ""
    if text.startswith("#!"):
        return "script" if _SCRIPT.search(text) else ""
    if suffix in YAML_SUFFIXES and _is_yaml_inventory(text, groups):
        return "yaml"
    if _INI.search(text) or any(name in groups for name in _INI_GROUP.findall(text)):
        return "toml" if suffix == ".toml" else "ini"
    return ""


def skipped_keys(text: str, groups: Collection[str]) -> Iterator[SkippedKey]:
    """Yield the lists and mappings that Ansible skips in these groups of a YAML inventory, as after a wrong indentation."""
    lines = text.split("\n")
    for group, node in _groups(yaml_root(text)):
        for key, value in pairs(node):
            if key.value in SECTIONS or key.value == "<<" or value.id == "scalar" or not value.value:
                continue
            # an alias can use the value elsewhere
            has_anchor = re.search(r":\s+&", "".join(lines[key.start_mark.line :][:1]))
            if (group in groups or group in SECTIONS) and not has_anchor:
                yield SkippedKey(group, key.value, key.start_mark.line + 1)


def _is_yaml_inventory(text: str, groups: Collection[str]) -> bool:
    if PLUGIN.search(text):
        return True
    # a Compose file is no inventory, even if a group has the name of one of its sections
    if any(name in groups for name in _YAML_GROUP.findall(text) if name not in ("services", "volumes", "networks")):
        return True
    root = yaml_root(text)
    if root is None:
        return bool(_YAML_SECTION.search(text)) and not _COMPOSE_OR_PLAYBOOK.search(text)
    return any(_is_group(key.value, value) for key, value in pairs(root))


def _is_group(name: str, node: Any) -> bool:
    """Return whether a value is a group. The settings of other programs have `hosts`, too, as in `output.logstash`."""
    keys = {key.value for key, _value in pairs(node)}
    return bool(keys) and keys <= SECTIONS and "." not in name


def _groups(node: Any, depth: int = 0) -> Iterator[tuple[str, Any]]:
    for name, group in pairs(node):
        yield name.value, group
        for key, children in pairs(group):
            if key.value == "children" and depth < MAX_DEPTH:
                yield from _groups(children, depth + 1)


def pairs(node: Any) -> list[tuple[Any, Any]]:
    """Return the nodes of the keys and the values of a mapping, also of repeated keys."""
    if not isinstance(node, yaml.MappingNode):
        return []
    return [(key, value) for key, value in node.value if key.id == "scalar"]
