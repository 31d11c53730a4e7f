# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Applies the floating addresses of this host, and takes them away for a maintenance."""

from __future__ import annotations

import sys
from collections.abc import Mapping, Sequence
from typing import Any

from ..._base.core.commands import Command, RemoveFile, WriteFile
from ..._base.core.errors import SwarmError
from ..._base.core.plan import Plan, Step
from ..._base.core.waiting import look_until
from ..._base.core.work import Reconciliation
from ..._base.kernel import netlink
from ..._base.system.host import Host
from ..daemon.read_saved_availability import read_saved_availability
from .files import digest
from .model import AWAY, CONFIGURATION, OPTIONS, PROGRAM, SETTINGS, UNIT, UNIT_FILE, parse_floating
from .plan import Observed, plan_floating, unapplied
from .read import read_floating, read_settings, read_status
from .read_foreign import keepalived_files

LEAVE_SECONDS = 30.0
ELECTION_SECONDS = 5.0
"""A host that can take an address does so after this time, unless it hears from another one."""
Report = Mapping[str, Mapping[str, Any]]


class FloatingWork(Reconciliation[Observed]):
    """The files and the unit. The program of the unit decides when the host has an address."""

    def __init__(self, module: Any) -> None:
        self._requested, self._host = parse_floating(module.params), Host()

    def read(self) -> Observed:
        host = self._host
        files = {path: text for path in (PROGRAM, UNIT_FILE, CONFIGURATION, SETTINGS) if (text := host.read(path)) is not None}
        shown = Command(("systemctl", "show", "--property=ActiveState,UnitFileState", UNIT))
        unit = host.output(shown).split() if UNIT_FILE in files else []
        links = {name: link["addresses"] for name, link in netlink.links().items()}
        return Observed(
            links=links,
            files=files,
            settings=read_settings(host),
            status=read_status(host),
            foreign=keepalived_files(),
            python=Observed.python if host.exists(Observed.python) else sys.executable,
            installed=host.has("keepalived"),
            enabled="UnitFileState=enabled" in unit,
            active="ActiveState=active" in unit,
            forgotten=host.exists(AWAY) and not read_saved_availability(host).availability,
        )

    def plan(self, found: Observed) -> Plan[Observed]:
        return plan_floating(self._requested, found)

    def apply(self, step: Step) -> None:
        if step.action == "require":
            raise SwarmError("keepalived is not installed on this host. Install it, or use the role meshwork.swarm.floating.")
        self._host.do(step.call)

    def pending(self, found: Observed) -> Sequence[str]:
        return unapplied(self._requested, found)

    def show(self, state: Observed) -> Mapping[str, Any]:
        return {path: digest(text) if path == PROGRAM else text.splitlines() for path, text in state.files.items()}

    def results(self, state: Observed) -> Mapping[str, Any]:
        return {"missing_packages": ["keepalived"] if self._requested.addresses and not state.installed else []}


def settled(host: Host, seconds: float) -> Report:
    """Return the report of this host, as soon as it shows whether the host takes each address, or after `seconds`."""

    def decided(report: Report) -> bool:
        return all(state["held"] or (not state["reason"] and state["seconds"] > ELECTION_SECONDS) for state in report.values())

    return look_until(lambda: read_floating(host), decided, seconds)


def leave(host: Host) -> None:
    """Hand the addresses over to other hosts, and take none until `come_back`. Raises SwarmError."""

    def held_addresses() -> list[str]:
        return [address for address, state in read_floating(host).items() if state["held"]]

    host.write(WriteFile(AWAY, ""))
    kept = look_until(held_addresses, lambda held: not held, LEAVE_SECONDS)
    if kept:
        host.remove(RemoveFile(AWAY))
        raise SwarmError(f"Timed out after {LEAVE_SECONDS:g} s: this host still has {', '.join(kept)}. See `journalctl -u {UNIT}`.")


def come_back(host: Host) -> None:
    """Let the host take addresses again. It gets some time for that, since the next node can be the only other one."""

    def can_take_all(report: Report) -> bool:
        return not any(state["reason"] for state in report.values())

    host.remove(RemoveFile(AWAY))
    look_until(lambda: read_floating(host), can_take_all, 2 * ELECTION_SECONDS)


def options() -> dict[str, Any]:
    """Return the argument spec of the module."""
    return OPTIONS
