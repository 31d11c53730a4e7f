# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Ansible masks each value of an encrypted file in all output, also inside of other words."""

from collections.abc import Callable, Iterator, Mapping
from typing import Any

from .._inventory.source import where
from .._runtime.ansible_internals import origin
from .._runtime.known_secrets import is_from_vault_file

SHORT, MAX_DEPTH, MAX_PLACES = 16, 6, 10
"""A longer value is not in a plan by chance."""


def masking_warning(text: str, variables: Mapping[str, Any], mask: Callable[[str], str]) -> str:
    """Return which short values make the text of a plan hard to read, and the fix. Empty if there are none."""
    if mask(text) == text:
        return ""
    short = (value for value in _values(variables, 0) if 0 < len(str(value).strip()) <= SHORT)
    shown = (value for value in short if str(value).strip() in text)
    places = list(dict.fromkeys(where(value) for value in shown if is_from_vault_file(value)))
    if not places:
        return ""
    more = f" and {len(places) - MAX_PLACES} more" if len(places) > MAX_PLACES else ""
    return (
        f"Ansible masks parts of the plan, because short values of encrypted files occur in it: {', '.join(places[:MAX_PLACES])}{more}. "
        "Move the values that are no secrets to a plain file. To read the whole plan, add -e site_plan_markdown_path=plan.md."
    )


def _values(value: Any, depth: int) -> Iterator[Any]:
    """Yield the texts and numbers in a value. Only what Ansible loaded from files has an origin."""
    if isinstance(value, (str, int, float)):
        yield value
    elif depth < MAX_DEPTH and (not depth or (isinstance(value, (dict, list)) and origin(value))):
        children = value.values() if isinstance(value, Mapping) else value
        for child in children:
            yield from _values(child, depth + 1)
