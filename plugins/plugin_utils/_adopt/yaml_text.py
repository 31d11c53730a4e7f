# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""YAML as a person writes it, in which each string stays the same string for Ansible and for Docker."""

import re
import sys
from typing import Any

import yaml

from .._inventory.templates import is_template

_TAG = "tag:yaml.org,2002:"
_WORD = re.compile(r"(?![yYnN]$)[A-Za-z_/$].*|(\d+(h|m|s|ms|us|ns))+|\d+[KMGT]|\d+(\.\d+){3}(/\d+)?")
"""Strings that no YAML library reads as a number. PyYAML adds quotes for its own reasons, but Docker's library knows more numbers."""
SHORT_LIST = 80


class Template(str):
    """A Jinja template that Ansible must evaluate. All other strings are text."""


class Octal(int):
    """The mode of a file in a Compose file, which the docker CLI accepts only as a number."""


class _Dumper(yaml.SafeDumper):
    for_ansible = False

    def increase_indent(self, flow: bool = False, indentless: bool = False) -> None:
        super().increase_indent(flow, False)

    def ignore_aliases(self, data: Any) -> bool:
        return True

    def choose_scalar_style(self) -> Any:
        """Use one kind of quotes in the whole file."""
        style = super().choose_scalar_style()
        return '"' if style == "'" else style


class _AnsibleDumper(_Dumper):
    for_ansible = True


def _text(dumper: _Dumper, value: str) -> yaml.Node:
    unsafe = dumper.for_ansible and is_template(value) and not isinstance(value, Template)
    # only double quotes keep control characters, and the line breaks of Unicode
    lines = "\n" in value.strip("\n") and value.replace("\n", "").isprintable() and not value.endswith("\n\n")
    if lines:
        style = "|"
    elif _WORD.fullmatch(value) and value.isprintable():
        style = None
    else:
        style = '"'
    return dumper.represent_scalar("!unsafe" if unsafe else _TAG + "str", str(value), style)


def _list(dumper: _Dumper, value: list[Any]) -> yaml.Node:
    simple = all(isinstance(item, int) or (isinstance(item, str) and item.isprintable()) for item in value)
    return dumper.represent_sequence(_TAG + "seq", value, flow_style=simple and len(str(value)) <= SHORT_LIST)


for _class in (_Dumper, _AnsibleDumper):
    _class.add_representer(str, _text)
    _class.add_multi_representer(str, _text)
    _class.add_representer(list, _list)
    _class.add_representer(Octal, lambda dumper, value: dumper.represent_scalar(_TAG + "int", f"0{value:03o}"))
    _class.add_representer(type(None), lambda dumper, _value: dumper.represent_scalar(_TAG + "null", ""))


def dump(value: Any, for_ansible: bool = True) -> str:
    """Return the text of a value. For Ansible, a text that looks like a template has the tag !unsafe."""
    dumper = _AnsibleDumper if for_ansible else _Dumper
    return yaml.dump(value, Dumper=dumper, sort_keys=False, allow_unicode=True, default_flow_style=False, width=sys.maxsize)
