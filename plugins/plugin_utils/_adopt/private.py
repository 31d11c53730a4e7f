# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Values that can be credentials. They go to one file, and the other files refer to them as variables."""

import itertools
import re
from collections.abc import Callable, Mapping
from typing import Any

from ...module_utils._base.core.harmless import is_harmless
from ...module_utils._base.core.private import hide
from ...module_utils._base.core.sensitive import is_rare
from .yaml_text import Template

FREE = ("command", "args", "entrypoint", "test", "labels", "container_labels")
"""In these options, a short credential counts, too."""


class Private(str):
    """A value that can be a credential. `name` is the proposal for its variable."""

    name = ""


class Mixed(str):
    """A text with credentials. Its `parts` alternate between public and Private."""

    parts: tuple[str, ...] = ()


def private(value: str, name: str) -> Private:
    """Return the value with the proposal for its variable."""
    found = Private(value)
    found.name = name
    return found


def marked(options: Any, name: str) -> Any:
    """Return the options of the object `name`, in which each value is Private that the modules would hide, unless it is harmless."""

    def mark(value: Any, hidden: Any, key: str) -> Any:
        if isinstance(value, Mapping):
            return {option: mark(item, hidden[option], option) for option, item in value.items()}
        if isinstance(value, list):
            return [mark(item, other, key) for item, other in zip(value, hidden, strict=False)]
        hides = isinstance(value, str) and value not in ("", hidden) and not isinstance(value, Private)
        return private(value, f"{name}_{key}") if hides and not is_harmless(key, value) else value

    return mark(options, hide(options), "")


def with_secrets(value: Any, secrets: Mapping[str, str], is_free: bool = False) -> Any:
    """Return the value in which each text is Mixed that has one of the `secrets`. These map to the proposals for their variables."""
    if isinstance(value, Mapping):
        found = dict(value)
        for key in value.keys() - {"name"}:
            found[key] = with_secrets(value[key], secrets, is_free or key in FREE)
        return found
    if isinstance(value, list):
        return [with_secrets(item, secrets, is_free) for item in value]
    if isinstance(value, Private):
        return private(value, secrets[value]) if is_free and value in secrets else value
    return _mixed(value, secrets, is_free) if isinstance(value, str) and not isinstance(value, Template) else value


def _mixed(text: str, secrets: Mapping[str, str], is_free: bool) -> str:
    patterns = []
    for secret in sorted((secret for secret in secrets if secret in text), key=len, reverse=True):
        if is_rare(secret):
            patterns.append(re.escape(secret))
        elif is_free:
            # also as in `mysql -p1234`
            patterns.append(rf"(?:(?<![^\W_])|(?<=\B-\w)){re.escape(secret)}(?![^\W_])")
    parts = re.split(f"({'|'.join(patterns)})", text) if patterns else [text]
    if len(parts) == 1:
        return text
    parts[1::2] = [private(secret, secrets[secret]) for secret in parts[1::2]]
    mixed = Mixed(text)
    mixed.parts = tuple(parts)
    return mixed


def public_part(text: str) -> str:
    """Return a text without what goes to the vault."""
    if isinstance(text, Mixed):
        return "$".join(text.parts[::2])
    return "" if isinstance(text, Private) else text


def with_texts(value: Any, change: Callable[[str], Any]) -> Any:
    """Return the value with `change` applied to all its strings, except for the keys of mappings."""
    if isinstance(value, Mapping):
        return {key: with_texts(item, change) for key, item in value.items()}
    if isinstance(value, list):
        return [with_texts(item, change) for item in value]
    return change(value) if isinstance(value, str) else value


def free_name(taken: Mapping[str, Any], name: str, value: Any) -> str:
    """Return the name, with a number if another value has it already."""
    candidates = itertools.chain([name], (f"{name}_{number}" for number in itertools.count(2)))
    return next(candidate for candidate in candidates if taken.get(candidate, value) == value)


def add_variable(variables: dict[str, str], proposal: str, value: str) -> str:
    """Add a variable whose name is valid for Ansible and Compose, and return the name."""
    name = free_name(variables, re.sub(r"\W|^(?=\d)", "_", proposal, flags=re.ASCII), value)
    variables[name] = str(value)
    return name
