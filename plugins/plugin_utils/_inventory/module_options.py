# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The short forms of the inventory in the options of a task."""

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from ...module_utils._base.core.errors import SwarmError
from ...module_utils._cluster.nodes import apply as nodes
from . import entry_rules, short_forms
from .reader import AMOUNTS
from .source import Sources
from .variables import VARIABLES, Spec

LISTS = ("services", "containers", "networks", "volumes", "secrets", "configs", "attachments", "stacks")
"""Each module has a list with its own name, whose entries are those of swarm_NAME."""
MODULES: Mapping[str, Mapping[str, Spec]] = {
    **{name: {name: VARIABLES[f"swarm_{name}"]} for name in LISTS},
    "nodes": {"nodes": nodes.options()["nodes"]},
    "cluster": VARIABLES["swarm_settings"]["options"],
    "gwbridge": VARIABLES["swarm_gwbridge"]["options"],
    "ingress_network": VARIABLES["swarm_ingress"]["options"],
    "host": {"sysctls": {"type": "dict"}},
}
"""The options that can have short forms."""
NESTED = (list, tuple, Mapping)
NOT_SINGLE = "must be a single value, not a list or a mapping."
_PAIRS = re.compile(r"\{|\w+=")
"""Ansible reads such a text as a mapping."""


def long_forms(module: str, options: Mapping[str, Any]) -> dict[str, Any]:
    """Return the options with long forms in place of the short ones.

    Raises SwarmError with the place of a value that is not valid.
    """
    if module not in MODULES:
        return dict(options)
    return _Expansion(module).mapping(options, MODULES[module], "")


@dataclass(frozen=True)
class _Expansion:
    module: str
    sources: Sources = field(default_factory=Sources)

    def mapping(self, entry: Mapping[str, Any], options: Mapping[str, Spec], place: str) -> dict[str, Any]:
        found = dict(entry_rules.without_status(entry, options))
        for name, value in found.items():
            if name in options and value is not None:
                found[name] = self._value(value, options[name], name, f"{place}.{name}".lstrip("."))
        if problem := entry_rules.ignored_driver_option(found, options):
            raise SwarmError(f"{place or self.module}: {problem}")
        if "subnet" in found and "subnets" in options and found.get("subnets") is None:
            found["subnets"] = [{name: found.pop(name) for name in short_forms.SUBNET if name in found}]
        return found

    def _value(self, value: Any, spec: Spec, option: str, place: str) -> Any:
        kind, suboptions = spec.get("type"), spec.get("options")
        if kind == "dict" and isinstance(value, list) and short_forms.is_pairs(option):
            return self._pairs(value, option, place)
        if suboptions and isinstance(value, Mapping):
            return self.mapping(value, suboptions, place)
        if kind == "list" and suboptions:
            return self._entries(value, suboptions, option, place)
        if kind == "list" and spec.get("elements") == "str":
            return self._words(value, option, place)
        if kind == "str" and not spec.get("choices"):
            self._check_text(value, place)
        # the variables of a stack stay on the controller, which takes them as they were typed
        if option not in AMOUNTS and (self.module, option) != ("stacks", "env"):
            self._check_numbers(value, kind, option, place)
        return value

    def _typed(self, value: Any) -> str:
        """Return a single value as the user typed it. YAML reads 80:22 as 4822."""
        is_number = isinstance(value, (int, float)) and not isinstance(value, bool)
        typed = self.sources.number(value) if is_number else None
        return typed or str(value)

    def _check_numbers(self, value: Any, kind: str | None, option: str, place: str) -> None:
        if kind == "str":
            self._check_number(value, place)
        elif isinstance(value, Mapping) and short_forms.is_pairs(option):
            for name, inner in value.items():
                self._check_number(inner, f"{place}.{name}")

    def _check_number(self, value: Any, place: str) -> None:
        if isinstance(value, (int, float)) and self._typed(value) != str(value):
            raise SwarmError(f"{place}: YAML reads this value as a number, so the module would get a different text. Put it in quotes.")

    def _pairs(self, texts: list[Any], option: str, place: str) -> dict[str, str]:
        if self.module == "nodes":
            option = "nodes_labels"
        pairs = []
        for index, text in enumerate(texts):
            if isinstance(text, NESTED):
                raise SwarmError(f"{place}[{index}]: {NOT_SINGLE} Write NAME=value, in quotes.")
            pairs.append(_short(f"{place}[{index}]", short_forms.pair, option, str(text)))
        return dict(pairs)

    def _entries(self, value: Any, suboptions: Mapping[str, Spec], option: str, place: str) -> Any:
        if _is_short(value):
            value = [value]
        if not isinstance(value, list):
            return value
        found = []
        for index, entry in enumerate(value):
            if isinstance(entry, Mapping):
                found.append(self.mapping(entry, suboptions, f"{place}[{index}]"))
            elif _is_short(entry):
                found += _long_entries(self._typed(entry), suboptions, option, f"{place}[{index}]")
            else:
                found.append(entry)
        return found

    def _words(self, value: Any, option: str, place: str) -> Any:
        if isinstance(value, str) and value and option in short_forms.WORDS:
            return _short(place, short_forms.WORDS[option], value)
        words = value if isinstance(value, (list, tuple)) else [value]
        for index, word in enumerate(words):
            self._check_text(word, f"{place}[{index}]")
            self._check_number(word, f"{place}[{index}]")
        return value

    def _check_text(self, value: Any, place: str) -> None:
        if isinstance(value, bool):
            raise SwarmError(f"{place}: {entry_rules.BOOLEAN}")
        if isinstance(value, NESTED):
            raise SwarmError(f"{place}: {NOT_SINGLE} Put it in quotes, or add `| to_json`.")


def _is_short(entry: Any) -> bool:
    return isinstance(entry, (str, int)) and not _PAIRS.match(str(entry))


def _long_entries(text: str, suboptions: Mapping[str, Spec], option: str, place: str) -> list[Any]:
    expand = short_forms.entries(option, suboptions)
    if expand is None:
        example = next((name for name, spec in suboptions.items() if spec.get("required")), next(iter(suboptions)))
        raise SwarmError(f"{place}: must be a mapping of options, not a single value. Write {{{example}: ...}}.")
    return list(_short(place, expand, text))


def _short(place: str, expand: Any, *arguments: str) -> Any:
    try:
        return expand(*arguments)
    except (SwarmError, ValueError) as error:
        raise SwarmError(f"{place}: {error}") from None
