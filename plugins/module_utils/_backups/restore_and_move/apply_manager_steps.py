# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_data_manager`: the steps on a manager that find, stop and start a service with data."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from ..._base.core.apply_module import run_reading
from ..._base.core.reconcile import run
from ..._base.core.table import Json
from ..._base.core.work import Reconciliation
from ..._services.registries.registry import registry_options
from . import apply_first_start
from .apply_missing_data import HoldWork, admit_clients, note_volumes
from .apply_service import ON_NEW_DATA, ON_OLD_DATA, STOPPED, ServiceWork
from .apply_temporary import ABSENT, LOADING, VOLUMES, TemporaryWork
from .read_location import await_jobs, read_location

READING = {"locate": read_location, "jobs": await_jobs, "note": note_volumes, "admit": admit_clients}
CHANGING: Mapping[str, Callable[[Any], Reconciliation[Any]]] = {
    "service": ServiceWork,
    "temporary": TemporaryWork,
    "first_start": apply_first_start.FirstStartWork,
    "hold": HoldWork,
}


def run_module(module: Any) -> None:
    """Run the requested step."""
    name = module.params["step"]
    if name in READING:
        run_reading(module, READING[name])
    else:
        run(module, CHANGING[name])


def options() -> Json:
    """Return the argument spec of the module."""
    return {
        **apply_first_start.options(),
        "step": {"type": "str", "required": True, "choices": sorted({*READING, *CHANGING})},
        "state": {"type": "str", "choices": [STOPPED, ON_NEW_DATA, ON_OLD_DATA, LOADING, VOLUMES, ABSENT]},
        "request": {"type": "dict"},
        "switch": {"type": "dict"},
        "plan": {"type": "dict"},
        "prepared": {"type": "dict", "default": {}},
        "registries": {"type": "list", "elements": "dict", "default": [], "options": registry_options()},
        "note": {"type": "dict"},
        "nodes": {"type": "list", "elements": "dict", "default": []},
    }
