# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Distinguishes an inventory file from the other files in its folder, also if its syntax is wrong."""

import re
from collections.abc import Collection, Iterator
from pathlib import PurePath
from typing import Any

import yaml

YAML_SUFFIXES = ("", ".yml", ".yaml", ".json")
SUFFIXES = (*YAML_SUFFIXES, ".ini", ".toml")
OUR_GROUPS = ("swarm", "swarm_managers", "swarm_workers")
SECTIONS = frozenset(("hosts", "vars", "children"))
MAX_DEPTH = 20
COPY = re.compile(r"[._-](backup|bak|copy|disabled|off|old|orig|save|\d[\d_-]{5,})$|\.(dist|example|sample)\b|#$")
NOT_IN_USE = re.compile(
    rf"{COPY.pattern}|\.(ini|ya?ml)\.|\.(j2|template|tftpl|tmpl|tpl)\b|^(README|NOTES|TODO|Makefile|justfile)", re.IGNORECASE
)
"""The names of copies, templates, notes and build files."""
PLUGIN = re.compile(r"""^\{?["']?plugin["']?\s*:""", re.MULTILINE)
_INI = re.compile(r"^\[?[\w-]+[:.](vars|children|hosts)\]?\s*$|^\S+[ \t]+(ansible|swarm)_\w+=", re.MULTILINE)
_INI_GROUP = re.compile(r"^\[([\w-]+)\S*\s*\n(?!\s|(?!ansible_|swarm_)\S+ *=)", re.MULTILINE)
"""A section that does not begin with the setting of another program."""
_INI_START = re.compile(r"\[|\S+[ \t]*$|.*\w=|<{7}", re.MULTILINE)
_YAML_SECTION = re.compile(r"""(^[ \t]+|[{,]\s*)["']?(hosts|vars|children)["']?\s*:""", re.MULTILINE)
_OUR_YAML_GROUP = re.compile(rf"^(- )?({'|'.join(OUR_GROUPS)})(:? *$|:? *\{{)", re.MULTILINE)
_COMPOSE_OR_PLAYBOOK = re.compile(r"^(services:|- (name|hosts):)", re.MULTILINE)
_SCRIPT = re.compile(r"""\b_meta\b|["'](--list|hosts|vars)["']""")
_NO_CONTENT = re.compile(r"^[ \t]*([#;].*|---|\.\.\.|\{\}|\[\])?[ \t]*(\n|\Z)", re.MULTILINE)


def content(text: str) -> str:
    """Return a text without its comments and empty lines."""
    return _NO_CONTENT.sub("", text)


def meant_parser(path: str, text: str, groups: Collection[str]) -> str:
    """Return the inventory plugin for which a file was written. Empty if it is plainly no inventory."""
    suffix = PurePath(path).suffix
    if text.startswith("#!"):
        return "script" if _SCRIPT.search(text) else ""
    if suffix in YAML_SUFFIXES and PLUGIN.search(text):
        return "auto"
    if suffix in YAML_SUFFIXES and _is_yaml_inventory(text):
        return "yaml"
    lines = re.sub(r"(?m)^[ \t]+", "", content(text))
    has_group = any(name in groups for name in _INI_GROUP.findall(lines))
    if _INI_START.match(lines) and (has_group or _INI.search(lines)):
        return "toml" if suffix == ".toml" else "ini"
    return ""


def _is_yaml_inventory(text: str) -> bool:
    # only the output of an inventory script has _meta
    if '"_meta"' in text or _COMPOSE_OR_PLAYBOOK.match(content(text)):
        return False
    if _OUR_YAML_GROUP.search(text):
        return True
    root = yaml_root(text)
    if root is None:
        return bool(_YAML_SECTION.search(text)) and not _COMPOSE_OR_PLAYBOOK.search(text)
    # the settings of other programs have `hosts`, too, as in `output.logstash`
    groups = [keys(value) for key, value in pairs(root) if "." not in key.value]
    return any(sections and sections <= SECTIONS for sections in groups)


def yaml_root(text: str) -> Any:
    """Return the YAML nodes of a text. None if it is no YAML."""
    try:
        return yaml.compose(text, getattr(yaml, "CBaseLoader", yaml.BaseLoader))
    except yaml.YAMLError, RecursionError, UnicodeError:
        return None


def yaml_groups(node: Any, depth: int = 0) -> Iterator[tuple[str, Any]]:
    """Yield the name and the node of each group of a YAML inventory."""
    for name, group in pairs(node):
        yield name.value, group
        for key, children in pairs(group):
            if key.value == "children" and depth < MAX_DEPTH:
                yield from yaml_groups(children, depth + 1)


def pairs(node: Any) -> list[tuple[Any, Any]]:
    """Return the nodes of the keys and the values of a mapping, also of repeated keys."""
    if not isinstance(node, yaml.MappingNode):
        return []
    return [(key, value) for key, value in node.value if key.id == "scalar"]


def keys(node: Any) -> set[str]:
    """Return the keys of a mapping."""
    return {key.value for key, _value in pairs(node)}
