# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads a variable of a playbook that has no role."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from .run import Run


def playbook_variable(run: Run, name: str, convert: Callable[[Any], Any]) -> Any:
    """Return a variable of a playbook, which is text after `-e name=value`. None if it is not set or has another type."""
    value = run.own.template(run.own.raw.get(name))
    try:
        return convert(value) if value else None
    except TypeError:
        return None
