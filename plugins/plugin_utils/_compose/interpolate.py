# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Variables in the text of Compose files and env files: `$NAME`, `${NAME}`, and `${NAME}` with a default, a replacement or an error.

Source: 12-interpolation.md of the Compose specification.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Callable

_VARIABLE = re.compile(r"\$(?:(\$)|([A-Za-z_][A-Za-z0-9_]*)|\{)")
_BRACED = re.compile(r"([A-Za-z_][A-Za-z0-9_]*)(?:(:?)([-+?])(.*))?", re.DOTALL)


def substitute(text: str, variables: Mapping[str, str], unset: Callable[[str], None]) -> str:
    """The text with the values of its variables.

    Calls `unset` with the name of each variable that has neither a value nor a default. Raises ValueError if the text is not valid, or
    if it requires a variable that is not set.
    """
    result, position = "", 0
    while found := _VARIABLE.search(text, position):
        result += text[position : found.start()]
        position = found.end()
        if found[1]:
            result += "$"
        elif found[2]:
            result += _value(found[2], variables, unset)
        else:
            end = _closing_brace(text, position)
            result += _braced(text[position:end], variables, unset)
            position = end + 1
    return result + text[position:]


def _value(name: str, variables: Mapping[str, str], unset: Callable[[str], None]) -> str:
    if name not in variables:
        unset(name)
    return variables.get(name, "")


def _closing_brace(text: str, start: int) -> int:
    """The position of the brace that ends a variable. Its default can contain pairs of braces."""
    depth = 1
    for position in range(start, len(text)):
        depth += {"{": 1, "}": -1}.get(text[position], 0)
        if not depth:
            return position
    if "}" not in text[start:]:
        raise ValueError("a variable that begins with ${ has no closing brace. Add it, or write $$ for a dollar sign.")
    return text.index("}", start)


def _braced(text: str, variables: Mapping[str, str], unset: Callable[[str], None]) -> str:
    found = _BRACED.fullmatch(text)
    if found is None:
        # without the text, which can be a part of a password
        raise ValueError("a variable is not valid. Use a name such as ${TAG}, or write $$ for a dollar sign.")
    name, colon, operator, word = found.groups()
    if operator is None:
        return _value(name, variables, unset)
    value = variables.get(name)
    present = bool(value) if colon else value is not None
    if operator == "?" and not present:
        raise ValueError(f"the variable {name} is {'empty or ' if colon else ''}not set. {word or f'Set {name}.'}")
    if present != (operator == "+"):
        return value or ""
    return substitute(word, variables, unset)
