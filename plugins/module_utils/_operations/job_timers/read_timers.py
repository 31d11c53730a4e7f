# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the timers of jobs that this host has."""

from __future__ import annotations

from collections.abc import Collection
from contextlib import suppress
from dataclasses import fields
from pathlib import Path

from ..._base.core.commands import Command
from ..._base.core.formats import read_json
from ..._base.system.host import Host
from . import apply_run
from .model import FORMAT, Timer, timer_unit


def settings_file(name: str) -> str:
    return f"{apply_run.SETTINGS}/{name}.json"


def installed_timers() -> dict[str, Timer]:
    """Read the settings by the name of the job. A damaged file gives a timer without a schedule. Raises SwarmError."""
    timers = {}
    for path in sorted(Path(apply_run.SETTINGS).glob("*.json")):
        timers[path.stem] = Timer(path.stem, "")
        with suppress(OSError, ValueError, TypeError):
            stored = read_json(FORMAT, path.read_text(encoding="utf-8"), str(path))
            timers[path.stem] = Timer(**{key.name: stored[key.name] for key in fields(Timer) if key.name in stored})
    return timers


def active_timers(host: Host, names: Collection[str]) -> set[str]:
    """Return those of these jobs whose timer runs, now and after a boot."""
    active = active_units(host, [timer_unit(name) for name in names])
    return {name for name in names if timer_unit(name) in active}


def active_units(host: Host, units: Collection[str]) -> set[str]:
    """Return those of these units that are active and enabled."""
    if not units:
        return set()
    shown = host.run(Command(("systemctl", "show", "--property=Id,ActiveState,UnitFileState", *units)))
    states = [set(block.split()) for block in shown.output.split("\n\n")]
    return {unit for unit in units if {f"Id={unit}", "ActiveState=active", "UnitFileState=enabled"} in states}


def running_schedules(host: Host) -> dict[str, str]:
    """Return the schedule of each timer that runs, by the name of its job."""
    timers = installed_timers()
    return {name: timers[name].schedule for name in sorted(active_timers(host, timers))}
