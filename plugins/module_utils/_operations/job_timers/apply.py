# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Installs and removes the timers of jobs on this host."""

from __future__ import annotations

import os
import shutil
import time
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import Any

from ..._base.core.commands import Command, Commands, RemoveFile, RemoveFolder, WriteFile
from ..._base.core.errors import SwarmError
from ..._base.core.plan import Plan, Problem, Step
from ..._base.core.table import Document, Json
from ..._base.core.work import Reconciliation
from ..._base.engine import client
from ..._base.engine.plain import reading_engine
from ..._base.system.host import Host
from ..._base.system.program_copy import lasting_python, outdated_files, remove_old_copies, sources_of
from ..._base.timers.read_calendar import next_elapse
from ..._base.timers.urls import URL_FIX, is_url
from ..._services.spec.calendar_event import is_malformed
from ..._services.spec.schedule import SCHEDULE_LABEL, Service, schedule_of
from . import apply_run, apply_watch
from .apply_settings import save_settings
from .model import (
    FOLDER,
    LAUNCHER,
    NOTIFICATIONS,
    PACKAGE,
    PROGRAM,
    RELOAD,
    UNITS,
    URLS,
    WATCHER,
    Timer,
    manual_unit,
    scheduled_unit,
    timer_text,
    timer_unit,
    unit_files,
    watcher_files,
)
from .plan import RequestedTimers, Timers, plan_timers, wanted_timers
from .read_timers import active_timers, active_units, installed_timers, settings_file


def program_files() -> dict[str, str]:
    """Return the source of the program of the timers, by its path on the host."""
    return {**sources_of(apply_watch.__name__, f"{FOLDER}/{PACKAGE}"), PROGRAM: LAUNCHER}


def parse_timers(params: Document) -> RequestedTimers:
    """Parse the options of the module. Raises SwarmError."""
    urls = {}
    for entry in params["notifications"] or ():
        where = f"swarm_job_notifications ({entry['name']})"
        if entry["name"] in urls:
            raise SwarmError(f"{where}: the list has this name twice. Put both URLs into one entry.")
        urls[entry["name"]] = {option: (entry[option] or "").strip() for option in URLS}
        for option, url in urls[entry["name"]].items():
            if url and not is_url(url):
                raise SwarmError(f"{where}.{option}: {URL_FIX}.")
    names = ("is_manager", "schedules", "unscheduled", "unchanged", "pruned", "exclusive", "exclusive_team", "only_listed")
    return RequestedTimers(**{name: params[name] for name in names}, urls=urls)


class TimersWork(Reconciliation[Timers]):
    """The timers that this host must have."""

    def __init__(self, module: Any) -> None:
        self.requested = parse_timers(module.params)
        self._params = module.params
        self._host = Host()

    def read(self) -> Timers:
        installed = installed_timers() if os.access(apply_run.SETTINGS, os.R_OK) else {}
        complete = frozenset(name for name in active_timers(self._host, installed) if not self._outdated_files(installed[name]))
        if complete and not active_units(self._host, [f"{WATCHER}.timer"]):
            complete = frozenset()
        current = Timers(installed, complete, self._read_jobs())
        bad_schedules = {}
        past_schedules = set()
        for name, timer in wanted_timers(self.requested, current).items():
            if (name in complete and installed[name] == timer) or is_malformed(timer.schedule):
                continue
            try:
                # the error quotes the command, so a time in it would make one problem for each manager
                if next_elapse(timer.schedule) <= time.time():
                    past_schedules.add(timer.schedule)
            except SwarmError as error:
                bad_schedules[timer.schedule] = str(error)
        return replace(current, bad_schedules=bad_schedules, past_schedules=past_schedules)

    def _read_jobs(self) -> list[Service] | None:
        """List the jobs with a schedule. None if this host is no live manager, for example before it joins."""
        if not self.requested.is_manager:
            return None
        with suppress(SwarmError):
            engine = reading_engine(self._params)
            if engine.get("/info")["Swarm"].get("ControlAvailable"):
                listed = engine.get("/services", {"filters": {"label": [SCHEDULE_LABEL]}})
                return [service for service in listed or () if schedule_of(service)]
        return None

    def _outdated_files(self, timer: Timer) -> list[WriteFile]:
        files = {**program_files(), **unit_files(timer, lasting_python()), **watcher_files(lasting_python())}
        return outdated_files(self._host, files)

    def plan(self, found: Timers) -> Plan[Timers]:
        plan = plan_timers(self.requested, found)
        if not plan.steps or _can_install():
            return plan
        # only root can read the settings, but each user can read the units
        timers = [step.call.timer for step in plan.steps if step.call.timer.name in self.requested.schedules]
        active = active_timers(self._host, [timer.name for timer in timers])
        missing = [timer for timer in timers if timer.name not in active or not self._has_schedule(timer)]
        reason = "it has no timer with its schedule on this host, and only root can install one"
        problems = [Problem(f"service {timer.name}", reason, "Set `become: true`") for timer in missing]
        return Plan(found, found, problems=(*plan.problems, *problems), faults=plan.faults)

    def _has_schedule(self, timer: Timer) -> bool:
        return self._host.read(f"{UNITS}/{timer_unit(timer.name)}") == timer_text(timer)

    def apply(self, step: Step) -> None:
        try:
            if step.call.is_present:
                self._install(step.call.timer)
            else:
                self._remove(step.call.timer.name)
        except OSError as error:
            raise SwarmError(f"{step.item}: {error}.") from None

    def _install(self, timer: Timer) -> None:
        """Install a timer. The settings come first and go last, so that a later run finds what an interrupted one has left."""
        save_settings(timer)
        start = [Command(("systemctl", verb, timer_unit(timer.name), f"{WATCHER}.timer")) for verb in ("enable", "restart")]
        self._host.do(Commands((*self._outdated_files(timer), RELOAD, *start)))
        remove_old_copies(self._host, f"{FOLDER}/{PACKAGE}", program_files(), PROGRAM)

    def _remove(self, name: str) -> None:
        services = (scheduled_unit(name), manual_unit(name))
        # these fail for a unit that does not exist, or has not failed
        for words in (("disable", "--now", timer_unit(name)), ("stop", *services), ("reset-failed", *services)):
            self._host.run(Command(("systemctl", *words)))
        units = [RemoveFile(f"{UNITS}/{unit}") for unit in (timer_unit(name), *services)]
        self._host.do(Commands((*units, RELOAD, RemoveFile(settings_file(name)))))
        if not installed_timers():
            self._host.run(Command(("systemctl", "disable", "--now", f"{WATCHER}.timer")))
            self._host.do(Commands((*map(RemoveFile, watcher_files("")), RELOAD)))
            shutil.rmtree(FOLDER, ignore_errors=True)
            self._host.do(Commands((RemoveFolder(apply_run.SETTINGS),)))

    def show(self, state: Timers) -> Document:
        shown = {}
        for name, timer in state.installed.items():
            # no output shows the values of `env`
            urls = {option: getattr(timer, option) for option in URLS if getattr(timer, option)}
            values: Json = {"schedule": timer.schedule}
            if urls:
                values["env"] = urls
            shown[name] = values
        return shown


def _can_install() -> bool:
    """Return False for a user who only is in the group docker."""
    folder = Path(apply_run.SETTINGS)
    return os.access(next(filter(os.path.exists, (folder, *folder.parents))), os.W_OK)


def options() -> Json:
    """Return the argument spec of the module."""
    names = {"type": "list", "elements": "str", "default": []}
    return {
        **client.argument_spec(),
        "is_manager": {"type": "bool", "default": True},
        "schedules": {"type": "dict", "default": {}},
        "unscheduled": dict(names),
        "unchanged": dict(names),
        "pruned": dict(names),
        "exclusive": {"type": "bool", "default": False},
        "exclusive_team": {"type": "str"},
        "only_listed": {"type": "bool", "default": False},
        "notifications": NOTIFICATIONS,
    }
