# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs the modules of a deploy in one process, or its checks with the release of its locks."""

from __future__ import annotations

import time
from collections.abc import Sequence
from contextlib import suppress
from typing import Any

from .._base.core.context import ServicesContext
from .._base.core.errors import SwarmError
from .._base.core.progress import Watch
from .._base.core.table import Document, Json
from .._base.engine.plain import reading_engine
from .apply_inner import read_inner, run_inner
from .apply_plans import LOCAL_ENGINE
from .model import FIRST_ANSWERS, Baseline, DeployReport, ModuleCall

CHECKS = "_answers"


def run_modules(modules: Sequence[ModuleCall], run: Document | None, unlocks: bool, outer: Any) -> DeployReport:
    """Run the modules in their order, until one fails or has progress to show. Returns their `outcomes`.

    After the last one, a deploy that `unlocks` releases its locks, unless the checks have left something to the controller.
    Raises no SwarmError, after which the caller could apply all steps again.
    """
    started = time.monotonic()
    outcomes: list[Json] = []
    for module in modules:
        if module["name"] == FIRST_ANSWERS:
            release = outcomes[-1].get("_release", {})
            of_release = {"only_services": release.get("created", []), "verifies": release.get("unverified", [])}
            outcome: Json = {"baseline": ask_early({**module["options"]["request"], **of_release})}
            is_complete = True
        elif module["name"] != CHECKS:
            options = _with_shorter_pause(module["options"], time.monotonic() - started)
            outcome = _run_changes(module["name"], options, outer)
            is_complete = "until" not in outcome.get("progress", {})
        else:
            outcome = run_checks(module["options"])
            is_complete = bool(outcome.get("check_results", {}).get("verified"))
        outcomes.append(outcome)
        if outcome.get("failed") or not is_complete:
            return {"outcomes": outcomes}
    return {"outcomes": outcomes, "unlocked": bool(unlocks and run and _unlock(run))}


def run_checks(options: Document) -> Json:
    """Return the result of the module `_answers`."""
    from .._services.waiting import send_checks

    return read_inner(CHECKS, send_checks.options(), options, send_checks.run_checks)


def ask_early(request: Json) -> Baseline | None:
    """Return the `check_results` for a later task, with their `request`; None after an error."""
    outcome = run_checks({"request": request})
    # the checks have headers
    return None if outcome.get("failed") else {"request": {**request, "checks": []}, "check_results": outcome["check_results"]}


def _run_changes(name: str, options: Document, outer: Any) -> Json:
    from .read_plans import deploy_module

    return run_inner(name, deploy_module(name), options, outer)


def _with_shorter_pause(options: Document, elapsed: float) -> Document:
    """Count the time of the earlier modules toward the pause before the next progress."""
    progress = ServicesContext.of(options).progress
    if not progress:
        return options
    pause = max(Watch.pause, progress["pause"] - elapsed)
    return {**options, "_progress": {**progress, "pause": pause}}


def _unlock(run: Document) -> bool:
    """Release the locks of a deploy. Returns False after an error, so that the last task of the playbook tries again."""
    from .apply_queue import unlock

    with suppress(SwarmError):
        unlock(reading_engine(LOCAL_ENGINE), run)
        return True
    return False
