# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks that the nodes have the network and IPAM plugins that networks name.

The leader allocates a network with its plugins, and each node needs them to start a task on it.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from ..._base.core.errors import at
from ..._base.core.item import Item
from ..._base.core.plan import Problem
from ..._base.core.wording import list_names
from ..._cluster.nodes.model import leader, manager, node_name, takes_tasks
from ..._networks.definitions.model import BUILT_IN, Networks
from ..._services.spec.placement import matching_nodes


class User(NamedTuple):
    """A service that the run starts on a network."""

    name: str
    is_global: bool
    constraints: Sequence[str]


@dataclass(frozen=True)
class Plugins:
    """`own` are enabled on this host, whose node is `here`. `users` are by the name of a network."""

    own: frozenset[str]
    nodes: Sequence[Item] = ()
    here: str = ""
    users: Mapping[str, Sequence[User]] = field(default_factory=dict)

    def lacks(self, node: Item, name: str) -> bool:
        """Return whether a node is known to lack a plugin. One that has not joined reports nothing."""
        if node.id == self.here:
            return name not in self.own
        listed = ((node.document.get("Description") or {}).get("Engine") or {}).get("Plugins")
        return bool(listed) and all(plugin["Name"] != name for plugin in listed or ())


def requested_plugins(networks: Sequence[Item]) -> Iterator[tuple[Item, str, str]]:
    """Yield each network that names a plugin, with the option and the name."""
    for network in networks:
        for option, built_in in BUILT_IN.items():
            name = network.values.get(option)
            if name and name not in built_in and network.state == "present":
                yield network, option, name


def check_plugins(requested: Sequence[Item], current: Networks, plugins: Plugins) -> tuple[list[Problem], list[str]]:
    """Return a problem where the run would fail, and a warning for other nodes without a plugin."""
    problems, warnings = [], []
    by_name = {item.name: item for item in current.items}
    for network, option, name in requested_plugins(requested):
        where, existing = at(network.where, option), by_name.get(network.name)
        is_new = existing is None or existing.values[option] != name
        tagged = sorted(own for own in plugins.own if own.rpartition(":")[0] == name)
        if tagged and is_new:
            problems.append(Problem(where, "Docker needs the name of a plugin with its tag", f"Set `{option}: {tagged[0]}`"))
            continue
        # a legacy plugin is a socket with a plain name, and Docker finds it only at its first use
        if ":" not in name and "/" not in name:
            continue
        missing = _missing(where, name, plugins)
        if missing is None:
            continue
        running = current.users.get(existing.id, ()) if existing else ()
        users = [user for user in plugins.users.get(network.name, ()) if user.name not in running]
        blocked = [user.name for user in users if _cannot_start(user, name, plugins)]
        if is_new and _cannot_create(name, plugins):
            problems.append(missing)
        elif blocked:
            reason = f"{missing.reason}, so tasks of {', '.join(blocked)} cannot start"
            problems.append(Problem(where, reason, missing.fix))
        else:
            warnings.append(str(missing))
    return problems, warnings


def _missing(where: str, name: str, plugins: Plugins) -> Problem | None:
    """Name the nodes without a plugin. A drained manager needs it when it becomes the leader."""
    needing = [node for node in plugins.nodes if takes_tasks(node) or manager(node)]
    lacking = sorted(node_name(node) for node in needing if plugins.lacks(node, name))
    if not plugins.nodes and name not in plugins.own:
        lacking = ["this host"]
    if not lacking:
        return None
    fix = f"Run `docker plugin install {name}` or `docker plugin enable {name}` there"
    if ":" not in name.rpartition("/")[2]:
        fix += f", and use the name with its tag: {name}:latest"
    return Problem(where, f"plugin {name} is not enabled on {list_names(lacking)}", fix)


def _cannot_create(name: str, plugins: Plugins) -> bool:
    if not plugins.nodes:
        return name not in plugins.own
    return any(leader(node) and plugins.lacks(node, name) for node in plugins.nodes)


def _cannot_start(user: User, name: str, plugins: Plugins) -> bool:
    nodes = [node for node in plugins.nodes if takes_tasks(node)]
    suitable = matching_nodes(user.constraints, nodes)
    lacking = [node for node in suitable if plugins.lacks(node, name)]
    return bool(lacking) and (user.is_global or len(lacking) == len(suitable))
