# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Takes nodes out of a running HAProxy and back, with its runtime API. The configuration file stays as it is."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ..._base.core.errors import CommandFailed
from ..._base.core.plan import Plan, Step
from ..._base.core.waiting import look_until
from ..._base.core.work import Reconciliation
from .send import ask, server_rows

CONNECTION_SECONDS = 30.0
"""How long current connections get to end. A WebSocket can stay open for days."""
Servers = Sequence[Mapping[str, str]]


class ServersWork(Reconciliation[Servers]):
    """The servers with the names of some nodes, in the backends of services."""

    def __init__(self, module: Any) -> None:
        self._names, self._state = module.params["names"], str(module.params["state"])
        self._stopped = False

    def read(self) -> Servers:
        def look() -> Servers:
            # during a change of its port, a node has a second server, NAME:PORT
            return [row for row in server_rows() if row["svname"].partition(":")[0] in self._names]

        def idle(rows: Servers) -> bool:
            return all(row["scur"] == "0" for row in rows)

        seconds = CONNECTION_SECONDS if self._stopped else 0
        return look_until(look, idle, seconds)

    def plan(self, found: Servers) -> Plan[Servers]:
        differing = [row for row in found if row["status"].startswith("MAINT") != (self._state == "maint")]
        commands: dict[str, list[str]] = {row["svname"]: [] for row in differing}
        for row in differing:
            commands[row["svname"]].append(f"set server {row['pxname']}/{row['svname']} state {self._state}")
        steps = [Step("update", name, f"set the state of {name} to {self._state}", "\n".join(lines)) for name, lines in commands.items()]
        return Plan(found, found, tuple(steps))

    def apply(self, step: Step) -> None:
        for command in step.call.splitlines():
            refusal = ask(command)
            if refusal:
                raise CommandFailed(f"HAProxy refuses `{command}`: {refusal}")
        self._stopped = self._state == "maint"

    def show(self, state: Servers) -> Mapping[str, Any]:
        return {}
