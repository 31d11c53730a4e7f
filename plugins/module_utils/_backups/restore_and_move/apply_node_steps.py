# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_data_node`: the steps on a host that has data, or gets it."""

from __future__ import annotations

from dataclasses import asdict
from typing import Any

from ..._base.core.apply_module import run_reading
from ..._base.core.plan import Plan, Step
from ..._base.core.read_inventory import own_name
from ..._base.core.reconcile import run
from ..._base.core.table import Document, Json
from ..._base.core.work import Reconciliation
from ..restic.job import DRILL, RESTORE
from ..schedules.apply import reported
from ..schedules.apply_now import back_up_now
from ..schedules.read_snapshots import read_snapshots
from . import apply_move, apply_restore, apply_switch, apply_undo
from .apply_history import read_histories
from .model import MOVE, UNDO


def list_histories(_module: Any) -> Json:
    """List the switches of this host."""
    return {"histories": {name: list(map(asdict, entries)) for name, entries in read_histories().items()}}


OF_BACKUPS = {"snapshots": read_snapshots, "back_up": back_up_now}
"""A backup has its own lock, and that of the host would make deploys wait."""
OF_SWITCHES = {"read": list_histories, **apply_switch.STEPS}
OF_PURPOSE = {
    RESTORE: apply_restore.STEPS,
    DRILL: apply_restore.STEPS,
    UNDO: {**apply_restore.STEPS, **apply_undo.STEPS},
    MOVE: apply_move.STEPS,
}
READING = ("read", "plan", "check", "check_lost_node")
"""These also run in check mode."""


def _result(module: Any) -> Json:
    """Run a step of a restore, an undo or a move. Raises SwarmError."""
    steps = {**OF_SWITCHES, **OF_PURPOSE[module.params["purpose"]]}
    where = own_name()
    if module.params["request"]:
        where = f"backup {module.params['request']['backup']} on {where}"
    with reported(where):
        return steps[module.params["step"]](module)


class Once(Reconciliation[bool]):
    """Runs the step once, with the lock of the host."""

    def __init__(self, module: Any) -> None:
        self._module = module
        self._result: Json | None = None

    def read(self) -> bool:
        return self._result is not None

    def plan(self, found: bool) -> Plan[bool]:
        if found:
            return Plan(True, True)
        name = self._module.params["step"]
        return Plan(False, True, (Step(name, "data", f"{name} the data", name),))

    def apply(self, step: Step) -> None:
        self._result = _result(self._module)

    def show(self, state: bool) -> Document:
        return {}

    def apply_results(self) -> Document:
        return self._result or {}


def run_module(module: Any) -> None:
    """Run the requested step."""
    name = module.params["step"]
    if name in OF_BACKUPS:
        run_reading(module, OF_BACKUPS[name])
    elif name in READING:
        run_reading(module, _result)
    else:
        run(module, Once)


def options() -> Json:
    """Return the argument spec of the module."""
    steps = sorted({*OF_BACKUPS, *OF_SWITCHES, *OF_PURPOSE[UNDO], *OF_PURPOSE[MOVE]})
    return {
        "step": {"type": "str", "required": True, "choices": steps},
        "purpose": {"type": "str", "default": RESTORE, "choices": list(OF_PURPOSE)},
        "backups": {"type": "list", "elements": "str", "default": []},
        "request": {"type": "dict"},
        "location": {"type": "dict"},
        "plan": {"type": "dict"},
        "prepared": {"type": "dict"},
        "switch": {"type": "dict"},
        "test_command": {"type": "list", "elements": "str", "default": []},
        "owner": {"type": "int", "default": 0},
        "seconds": {"type": "int", "default": 3600},
        "wait_timeout": {"type": "int", "default": 300},
    }
