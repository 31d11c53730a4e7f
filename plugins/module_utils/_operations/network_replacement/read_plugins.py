# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the plugins of this host and of the nodes, if a network names one."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from ..._base.core.context import Context
from ..._base.core.plan import Plan
from ..._base.core.waiting import look_until
from ..._base.engine.client import OPEN_ENGINE, Engine
from ..._cluster.nodes.read import list_nodes
from ..._networks.definitions.model import Networks, RequestedNetworks
from .plugins import Plugins, User, check_plugins, requested_plugins

REPORTED_WITHIN = 25.0
"""A node reports its plugins every 20 s (swarmkit agent/agent.go), so a new one can be missing."""


class PluginCheck:
    """The plugins of the requested networks, which a module reads once."""

    def __init__(self, module: Any, engine: Engine, requested: RequestedNetworks) -> None:
        self._engine = engine
        self._requested = requested
        users: Mapping[str, Any] = Context.of(module.params).site.get("plugin_users", {})
        self._users = {network: [User(*user) for user in own] for network, own in users.items()}
        # in the check mode of a user's play, an earlier task has not installed the plugin
        self._refuses = not module.check_mode or OPEN_ENGINE in module.params
        self._plugins: Plugins | None = None

    def read(self, current: Networks) -> None:
        """Read the plugins, unless the Engine does not run yet."""
        names = {name for _network, _option, name in requested_plugins(self._requested.items)}
        if self._plugins or not names:
            return
        info = self._engine.get("/info")
        if not info.get("ServerVersion"):
            return
        own = frozenset(plugin["Name"] for plugin in self._engine.get("/plugins") or () if plugin["Enabled"])
        self._plugins = Plugins(own)
        if self._requested.scope == "local" or not info["Swarm"].get("ControlAvailable"):
            return

        def read_nodes() -> Plugins:
            return Plugins(own, list_nodes(self._engine), info["Swarm"]["NodeID"], self._users)

        def is_final(found: Plugins) -> bool:
            problems, _warnings = check_plugins(self._requested.items, current, found)
            return not problems or not names <= own

        self._plugins = look_until(read_nodes, is_final, REPORTED_WITHIN)

    def added_to(self, plan: Plan[Networks]) -> Plan[Networks]:
        """Return the plan with the problems and warnings about plugins."""
        if self._plugins is None:
            return plan
        problems, warnings = check_plugins(self._requested.items, plan.before, self._plugins)
        if not self._refuses:
            return replace(plan, warnings=(*plan.warnings, *map(str, problems), *warnings))
        return replace(plan, problems=(*plan.problems, *problems), warnings=(*plan.warnings, *warnings))
