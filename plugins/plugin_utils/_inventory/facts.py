# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds out whether values need the facts of hosts. It reads their templates, and evaluates only the paths of files."""

import os
import re
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

from ansible.errors import AnsibleError
from ansible.template import is_trusted_as_template, trust_as_template

from ...module_utils._base.core.errors import SwarmError
from .._compose.model import SUFFIX, TEMPLATE
from .._compose.read_files import read_text

FACTS, PREFIX = "ansible_facts", "ansible_"
OF_ALL_HOSTS = ("hostvars", "groups", "vars")
_SETTING = re.compile(
    r"ansible_(host|port|user|password|connection|timeout|limit|managed|pipelining|private_key_file|python_interpreter"
    r"|(ssh|become|shell|sudo|remote|parent|loop|collection|role|play)(?!_host_key_)\w*)"
)
"""Variables of Ansible that can be undefined, but are no facts."""
_JINJA = re.compile(r"\{[{%](.*?)[%}]\}", re.DOTALL)
_TEMPLATE_LOOKUP = re.compile(r"""['"](?:ansible\.\w+\.)?template['"]\s*,\s*([^(),]+)[,)]""")
_NAMED_TEMPLATE = re.compile(r"[\w./~-]+\.j2\b")
_NAMED_FILE = re.compile(r"""\bfile:\s*['"]?([\w./~-]+)""")


@dataclass(frozen=True)
class FactUse:
    """Whether values use facts, and whether these can be the facts of other hosts."""

    used: bool = False
    of_other_hosts: bool = False


def has_facts(variables: Mapping[str, Any]) -> bool:
    """Return whether an earlier task or the fact cache has all facts of a host."""
    return list(variables.get(FACTS, {}).get("gather_subset") or ()) == ["all"]


def find_fact_use(
    values: Iterable[Any], variables: Mapping[str, Any], template: Callable[[Any], Any] | None = None, stack_files: Iterable[str] = ()
) -> FactUse:
    """Follow values through the variables that they use. With `template`, also through the files of the lookup `template`."""
    waiting = [*values, *templates_in(stack_files)]
    words: set[str] = set()
    lookups: set[str] = set()
    while waiting:
        for expression in _expressions(waiting.pop()):
            new_words = set(re.findall(r"\w+", expression)) - words
            words |= new_words
            waiting += [variables[word] for word in new_words if word in variables and word not in OF_ALL_HOSTS]
            new_lookups = set(_TEMPLATE_LOOKUP.findall(expression)) - lookups
            lookups |= new_lookups
            if not template:
                continue
            for argument in new_lookups:
                waiting += templates_in(_lookup_paths(argument, variables, template), all_are_templates=True)
    used = any(_is_fact(word, variables) for word in words)
    return FactUse(used, used and "hostvars" in words)


def _is_fact(name: str, variables: Mapping[str, Any]) -> bool:
    if not name.startswith(PREFIX):
        return False
    if name == FACTS or name.removeprefix(PREFIX) in variables.get(FACTS, ()):
        return True
    return name not in variables and not _SETTING.fullmatch(name)


def _expressions(value: Any) -> Iterator[str]:
    """Return the Jinja code in a value. Aliases can repeat a list billions of times, so each is read once."""
    waiting, seen = [value], set()
    while waiting:
        value = waiting.pop()
        if isinstance(value, str) and "{" in value and is_trusted_as_template(value):
            yield from _JINJA.findall(value)
        elif isinstance(value, (dict, list)) and id(value) not in seen:
            seen.add(id(value))
            waiting += value.values() if isinstance(value, dict) else value


def _lookup_paths(argument: str, variables: Mapping[str, Any], template: Any) -> list[str]:
    """Return the paths at which the lookup `template` looks for its file."""
    try:
        name = str(template(trust_as_template(f"{{{{ {argument} }}}}")))
    except AnsibleError:
        return []
    folders = [*variables.get("ansible_search_path", ()), variables.get("playbook_dir", "")]
    return [os.path.join(folder, below, name) for folder in folders for below in ("templates", "")]


def templates_in(paths: Iterable[str], all_are_templates: bool = False) -> list[str]:
    """Return the texts of the templates among these files, and of the templates that they name."""
    waiting = [(path, all_are_templates or path.endswith(SUFFIX)) for path in paths]
    texts, seen = [], set()
    while waiting:
        path, is_template = waiting.pop()
        path = os.path.abspath(os.path.expanduser(path))
        if path in seen:
            continue
        seen.add(path)
        # the plan reports a file that cannot be read
        with suppress(OSError, SwarmError):
            text = read_text(path)
            if is_template:
                texts.append(trust_as_template(text))
            named = _NAMED_TEMPLATE.findall(text) if SUFFIX in text else []
            if TEMPLATE in text:
                named += _NAMED_FILE.findall(text)
            waiting += [(os.path.join(os.path.dirname(path), name), True) for name in named]
    return texts
