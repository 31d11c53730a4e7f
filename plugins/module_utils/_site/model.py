# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What passes between the controller and the module `_deploy`. The module `host_plan` has the part for plans."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import TypedDict

from .._base.core.table import Json

FIRST_ANSWERS = "_first_answers"
"""In place of a module after `services`: asks the services that it has created, and returns the `baseline`."""


class ModuleCall(TypedDict):
    """One module that runs inside of `_deploy` or `_batch`."""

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


class DeployRequest(TypedDict, total=False):
    """The options of one run. It reads if `read` is set, else runs `modules`, else unlocks, and else plans."""

    read: Json
    """The options of `cluster_info`."""
    plans: Sequence[Json]
    """The modules to plan, with their options."""
    _unlisted: Sequence[str]
    """The kinds of objects in which to look for those without an entry."""
    test_packets: Json | None
    """The options of `_preflight_host`, which only `_host_plan` runs before the plans."""
    baseline: BaselineRequest | None
    modules: Sequence[ModuleCall]
    unlock: bool
    _run: Json
    """The holder of the locks. Without it, the run takes none."""


class DeployReport(TypedDict, total=False):
    """The result of a run that plans or applies."""

    plans: Mapping[str, Json]
    _unlisted: Sequence[Json]
    _tested: Json
    """The result of the `test_packets`."""
    baseline: Baseline | None
    locked: bool
    waits_for: str
    """The run before this one in the queue. There are no plans then."""
    neighbors: Mapping[str, int]
    """The processes of the idle deploys of the same controller."""
    outcomes: Sequence[Json]
    """The results of the `modules`, up to the first that has failed or has progress to show."""
    unlocked: bool
    failed: bool
    msg: str
