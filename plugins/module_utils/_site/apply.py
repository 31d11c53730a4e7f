# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_phases`: runs the modules of a list of phases in one process. Each reads and plans for itself, as in a task of its own.

Python compiles all that a module imports, so each function imports the code that only it needs.
"""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from contextlib import suppress
from functools import partial
from typing import Any

from .._base.core.commands import Command
from .._base.core.context import ClusterContext, ServicesContext
from .._base.core.errors import CommandFailed, SwarmError
from .._base.core.progress import Watch
from .._base.core.table import Document, Json
from .._base.core.waiting import despite_elections, look_until
from .._base.engine.plain import reading_engine
from .apply_inner import read_inner, run_inner
from .apply_plans import LOCAL_ENGINE, PLAN_OPTIONS, ask_early, plan_with_baseline, run_checks
from .model import CHECKS, FIRST_ANSWERS, PLAN, REPORT, UNLOCK, ModuleCall
from .read import site_module

MESH_SECONDS = 10
"""A node sets up the routing mesh a moment after its join. A report without it would start a repair."""


def run_modules(calls: Sequence[ModuleCall], outer: Any) -> Json:
    """Run the modules in their order, and return their `outcomes`. Ends early after a failure, or if the controller must continue.

    Raises no SwarmError, after which the caller would apply all steps again.
    """
    began = time.monotonic()
    outcomes: list[Json] = []
    for call in calls:
        outcome = _run(call["name"], call["options"], outcomes, time.monotonic() - began, outer)
        outcomes.append(outcome)
        has_progress = "until" in outcome.get("progress", {})
        is_unverified = call["name"] == CHECKS and not outcome.get("check_results", {}).get("verified")
        if outcome.get("failed") or has_progress or is_unverified:
            break
    if any(call["name"] == "host" for call in calls):
        _reload_units()
    return {"outcomes": outcomes}


def _run(name: str, options: Json, earlier: Sequence[Json], elapsed: float, outer: Any) -> Json:
    if name == REPORT:
        return _report(options, elapsed)
    if name == PLAN:
        return read_inner(PLAN, PLAN_OPTIONS, options, plan_with_baseline)
    if name == CHECKS:
        return run_checks(options)
    if name == FIRST_ANSWERS:
        return _first_answers(options, earlier[-1].get("_release", {}))
    if name == UNLOCK:
        return _unlock(options["_run"])
    if name == "host":
        # a reload of systemd takes long, and a later module can reload it anyway
        options = {**options, "_reloads_later": True}
    return run_inner(name, site_module(name), _with_shorter_pause(options, elapsed), outer)


def _report(options: Json, elapsed: float) -> Json:
    """Return the result of the module `cluster_info`."""
    from .._base.engine.balancers import has_ingress_sandbox
    from .._operations.swarm.read_for_task import read_for_task
    from .._operations.swarm.read_info import info_options

    began = time.monotonic() - elapsed

    def read(module: Any) -> Mapping[str, Any]:
        if ClusterContext.of(options).awaits_mesh:
            look_until(partial(has_ingress_sandbox, reading_engine(module.params)), bool, MESH_SECONDS, pause=0.2)
        # the time in this process is no difference between the clocks
        if "reference_clock" in options:
            module.params["reference_clock"] = options["reference_clock"] + time.monotonic() - began
        return read_for_task(module)

    return read_inner(REPORT, info_options(), options, read)


def _first_answers(options: Json, release: Document) -> Json:
    """Ask the services that the module before has created, and return the `baseline`."""
    of_release = {"only_services": release.get("created", []), "verifies": release.get("unverified", [])}
    return {"baseline": ask_early({**options["request"], **of_release})}


def _unlock(run: Document) -> Json:
    """Release the locks of a deploy. After an error, the last task of the playbook tries again, or they expire."""
    from .apply_queue import unlock

    with suppress(SwarmError):
        despite_elections(lambda: unlock(reading_engine(LOCAL_ENGINE), run))
        return {"unlocked": True}
    return {"unlocked": False}


def _with_shorter_pause(options: Json, elapsed: float) -> Json:
    """Count the time of the earlier modules toward the pause before the next progress."""
    progress = ServicesContext.of(options).progress
    if not progress:
        return options
    pause = max(Watch.pause, progress["pause"] - elapsed)
    return {**options, "_progress": {**progress, "pause": pause}}


def _reload_units() -> None:
    """Reload systemd, unless a module has done so since the last change of Docker's unit."""
    from .._base.system.host import Host

    host = Host()
    needs_reload = Command(("systemctl", "show", "--property=NeedDaemonReload", "--value", "docker.service"))
    # an error must not prevent the confirmation of the firewall
    with suppress(CommandFailed):
        if host.output(needs_reload).strip() == "yes":
            host.output(Command(("systemctl", "daemon-reload")))
