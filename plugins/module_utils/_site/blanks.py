# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A deploy reads and plans in one module run. So the controller leaves blanks in the options of the plan, and the manager fills them."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import asdict, dataclass, replace

from .._base.core.table import Document, Json
from .._networks.definitions.address_plan import collect_host_addresses
from .._services.spec.listeners import Listeners
from .needs import Needs
from .running import running_entries


@dataclass(frozen=True)
class Blanks:
    """What the manager must know to fill them. `host` is its name in the inventory.

    A restart and a rollback have the `selection` of their services, and the names of those whose database a backup has `dumped`.
    """

    host: str
    route_mtu: int
    needs: Needs
    selection: Document | None = None
    dumped: Sequence[str] = ()

    @classmethod
    def read(cls, document: Document) -> Blanks:
        """Read the blanks from JSON."""
        return cls(**{**document, "needs": Needs(**document["needs"])})

    def filled(self, plans: Sequence[Json], report: Document) -> list[Json]:
        """Return the option `plans` with the values in the `report` of the manager. It is empty if the manager cannot plan alone."""
        if not report["membership"]["live_manager"] or self.needs.unmet(report):
            return []
        running = None
        if self.selection:
            running = running_entries(self.selection, report["_releases"]["services"], self.dumped)
            if running.problems or not running.services:
                return []
        entries = []
        for entry in plans:
            options = dict(entry["options"])
            if "_listeners" in options:
                options["_listeners"] = self._listeners(options["_listeners"], report)
            if "used_subnets" in options:
                host = {"inventory_hostname": self.host, "live_manager_info": report, "route_mtu": self.route_mtu}
                options.update(collect_host_addresses([host]))
            if running and entry["module"] == "services":
                options["services"] = running.services
            entries.append({**entry, "options": options})
        return entries

    def _listeners(self, hosts: Sequence[Json], report: Document) -> list[Json]:
        membership = report["membership"]
        filled = []
        for host in hosts:
            listeners = Listeners(**host)
            if listeners.name == self.host:
                listeners = Listeners(self.host, membership["node_id"], manager=True, **report["_listeners"])
            port = membership["data_path_port"] or host["data_path_port"]
            filled.append(asdict(replace(listeners, data_path_port=port)))
        return filled
