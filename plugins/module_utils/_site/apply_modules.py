# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs several modules of the collection in one process. A module run costs a second or two, and each kind of module another one."""

from __future__ import annotations

import time
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import asdict
from typing import Any

from .._base.core import reconcile
from .._base.core.apply_lock import this_process
from .._base.core.errors import SwarmError
from .._base.core.progress import Watch
from .._base.core.read_masking import HAS_MASKING, mask_in_output
from .._base.core.renames import renamed_options
from .._base.core.table import Document, Json
from .._base.engine.lock import SwarmLock
from .._base.engine.plain import reading_engine
from .apply_plans import LOCAL_ENGINE
from .model import DeployReport, ModuleCall

CHECKS = "_answers"
MASK = "********"


class OuterModule(reconcile.AnsibleModule):
    """A module whose options are those of other modules. Only these know which of them are secrets."""

    def _log_invocation(self) -> None:
        """Write nothing to the journal."""


class _Ended(Exception):
    def __init__(self, outcome: Json) -> None:
        super().__init__()
        self.outcome = outcome


class _InnerModule(reconcile.AnsibleModule):
    """A module that gets its options from the outer one. It raises _Ended with its result, and the process continues."""

    def __init__(self, name: str, spec: Mapping[str, Any], options: Document) -> None:
        self._plugin = name
        self._given = {**options, "_ansible_module_name": f"meshwork.swarm.{name}"}
        super().__init__(argument_spec=dict(spec), supports_check_mode=True)

    def _load_params(self) -> None:
        self.params, warnings = renamed_options(self._plugin, self._given)
        for warning in warnings:
            self.warn(warning)

    def exit_json(self, **result: Any) -> None:
        """End this module."""
        raise self._ended(result)

    def fail_json(self, msg: str, **result: Any) -> None:
        """End this module with an error."""
        raise self._ended({**result, "failed": True, "msg": msg})

    def _ended(self, result: Document) -> _Ended:
        outcome = self._returned(result)
        del outcome["invocation"]
        if HAS_MASKING:
            # the result stays whole, also if a password is part of the name of a service
            mask_in_output(self.no_log_values)
            return _Ended(outcome)
        # one secret can contain another
        secrets = sorted(filter(None, self.no_log_values), key=len, reverse=True)
        return _Ended(_masked(outcome, secrets))


def _masked(value: Any, secrets: Sequence[str]) -> Any:
    """Return a result without the values of the options with `no_log`."""
    if isinstance(value, Mapping):
        return {name: _masked(item, secrets) for name, item in value.items()}
    if isinstance(value, (list, tuple)):
        return [_masked(item, secrets) for item in value]
    if isinstance(value, str):
        for secret in secrets:
            value = value.replace(secret, MASK)
    return value


def run_modules(modules: Sequence[ModuleCall], run: Document | None, unlocks: bool, outer: Any) -> DeployReport:
    """Run the modules in their order, until one fails or has progress to show. Returns their `outcomes`.

    After the last one, a deploy that `unlocks` releases its locks, unless the checks have left something to the controller.
    Raises no SwarmError, after which the caller could apply all steps again.
    """
    started = time.monotonic()
    outcomes: list[Json] = []
    for module in modules:
        if module["name"] != CHECKS:
            options = _with_shorter_pause(module["options"], time.monotonic() - started)
            inherited = {"_ansible_check_mode": outer.check_mode, "_ansible_no_log": outer.no_log}
            outcome = _run_changes(module["name"], {**options, **inherited})
            is_complete = "until" not in outcome.get("progress", {})
        elif outcomes and not _has_lock(run):
            # the record of a release can be that of another run
            return {"outcomes": outcomes}
        else:
            outcome = run_checks(_with_releases(module["options"], outcomes))
            is_complete = bool(outcome.get("check_results", {}).get("verified"))
        outcomes.append(outcome)
        if outcome.get("failed") or not is_complete:
            return {"outcomes": outcomes}
    return {"outcomes": outcomes, "unlocked": bool(unlocks and run and _unlock(run))}


def run_checks(options: Document) -> Json:
    """Return the result of the module `_answers`."""
    from .._services.http_checks import send_checks

    def start() -> None:
        # the checks have headers
        module = _InnerModule(CHECKS, send_checks.options(), {**options, "_ansible_no_log": True})
        reconcile.run_reading(module, send_checks.run_checks)

    return _outcome(start)


def _run_changes(name: str, options: Document) -> Json:
    from .read_plans import deploy_module

    spec, build = deploy_module(name)
    return _outcome(lambda: reconcile.run(_InnerModule(name, spec, options), build))


def _outcome(start: Callable[[], None]) -> Json:
    outcome: Json = {}
    try:
        start()
    except _Ended as ended:
        outcome = ended.outcome
    return outcome


def _with_shorter_pause(options: Document, elapsed: float) -> Document:
    """Count the time of the earlier modules toward the pause before the next progress."""
    progress = options.get("_progress")
    if not progress:
        return options
    pause = max(Watch.pause, progress["pause"] - elapsed)
    return {**options, "_progress": {**progress, "pause": pause}}


def _with_releases(options: Document, outcomes: Sequence[Document]) -> Document:
    """Let the checks also cover the releases of the earlier modules."""
    from .._services.http_checks.check_results import Request

    request = Request.read(options["request"]).after_modules(outcomes)
    return {**options, "request": asdict(request)}


def _has_lock(run: Document | None) -> bool:
    """Return False if the run keeps the lock of the swarm, and has lost it or cannot read it."""
    if not run or not run.get("lock"):
        return True
    with suppress(SwarmError):
        lock = SwarmLock(reading_engine(LOCAL_ENGINE), this_process(run, CHECKS))
        lock.resume(run["lock"])
        lock.renew(write=False)
        return True
    return False


def _unlock(run: Document) -> bool:
    """Release the locks of a deploy. Returns False after an error, so that the last task of the playbook tries again."""
    from .apply_queue import unlock

    with suppress(SwarmError):
        unlock(reading_engine(LOCAL_ENGINE), run)
        return True
    return False
