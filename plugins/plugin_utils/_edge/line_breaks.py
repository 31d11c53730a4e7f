# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The variables of the role `edge` become parts of lines of HAProxy's configuration. A line break would begin a directive."""

from collections.abc import Mapping
from typing import Any

SECTIONS = "edge_extra_config"
"""The one variable that has whole lines."""


def has_line_break(value: Any) -> bool:
    """Return whether a text, or one in a list or a dictionary, has several lines. A break at its end, as from YAML's `>`, is dropped."""
    if isinstance(value, Mapping):
        return any(map(has_line_break, value.values()))
    if isinstance(value, list | tuple):
        return any(map(has_line_break, value))
    return len(str(value).strip().splitlines()) > 1


def line_break_problem(name: str, value: Any) -> str:
    """Return the problem of a variable, "" if it has none."""
    if name == SECTIONS or not has_line_break(value):
        return ""
    return f"{name}: a value has a line break, which HAProxy would read as a new directive. Remove it. Own sections belong in {SECTIONS}."
