# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What passes between the controller and the module `_phases`."""

from __future__ import annotations

from typing import TypedDict

from .._base.core.table import Json

REPORT, CHECKS = "cluster_info", "_answers"
"""The modules that only read."""
PLAN, FIRST_ANSWERS, UNLOCK = "_host_plan", "_first_answers", "_unlock"
"""The work that has no module of its own. apply.py says what each does."""


class ModuleCall(TypedDict):
    """One entry in the list of the module `_phases`."""

    name: str
    options: Json


class BaselineRequest(TypedDict):
    """The ports and checks to ask before the first change. `without_steps` asks them also for an empty plan."""

    request: Json
    without_steps: bool


class Baseline(TypedDict):
    """What answered before the first change, and the request for which this counts."""

    request: Json
    check_results: Json
