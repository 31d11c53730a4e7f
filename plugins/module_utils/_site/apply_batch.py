# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs the modules of neighboring phases in one process. Each reads and plans for itself, as in a task of its own."""

from __future__ import annotations

import time
from collections.abc import Sequence
from typing import Any

from .._base.core.table import Document, Json
from .apply_inner import read_inner, run_inner
from .model import DeployReport, ModuleCall
from .read_host_modules import host_module

REPORT = "cluster_info"


def run_batch(modules: Sequence[ModuleCall], outer: Any) -> DeployReport:
    """Run the modules in their order, until one fails. Returns their `outcomes`."""
    began = time.monotonic()
    outcomes: list[Json] = []
    for module in modules:
        if module["name"] == REPORT:
            outcome = _report(module["options"], time.monotonic() - began)
        else:
            outcome = run_inner(module["name"], host_module(module["name"]), module["options"], outer)
        outcomes.append(outcome)
        if outcome.get("failed"):
            break
    return {"outcomes": outcomes}


def _report(options: Document, elapsed: float) -> Json:
    from .._operations.swarm.read_for_task import read_for_task
    from .._operations.swarm.read_info import info_options

    # the time of the earlier modules is no difference between the clocks
    if "reference_clock" in options:
        options = {**options, "reference_clock": options["reference_clock"] + elapsed}
    return read_inner(REPORT, info_options(), options, read_for_task)
