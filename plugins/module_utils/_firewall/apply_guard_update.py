# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The work of the module `_update_guard`. The guard of an earlier version can miss the networks of a newer Engine."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from .._base.core.plan import Plan, Step
from .._base.core.work import Reconciliation
from .._base.system.host import Host
from .apply_guard_setup import read_guard
from .rules.guard import Guard, guard_steps


class GuardUpdate(Reconciliation[Guard]):
    """An enabled guard runs the code of this version. Whether a host has a guard is up to the role firewall."""

    def __init__(self, _module: Any) -> None:
        self._host = Host()

    def read(self) -> Guard:
        return read_guard(self._host, requested=True)

    def plan(self, found: Guard) -> Plan[Guard]:
        if not found.enabled:
            return Plan(found, found)
        return Plan(found, replace(found, running=True, outdated={}), guard_steps(True, found, ()))

    def apply(self, step: Step) -> None:
        self._host.do(step.call)

    def show(self, state: Guard) -> Mapping[str, Any]:
        return {}
