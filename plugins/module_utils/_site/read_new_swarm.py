# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The swarm that a run will create. Its first plan refuses what a plan on that swarm would refuse."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Callable

from .._base.core.constraint import HOSTNAME, NODE_LABELS, OS, ROLE, Constraint
from .._base.core.docker_names import VNI_OPTION
from .._base.core.errors import place_of, placed
from .._base.core.item import Item
from .._base.core.table import Document, Json
from .._base.core.work import Module
from .._networks.definitions.pools import DefaultPools
from .._networks.definitions.steps import predicted_network
from .read_plans import NoEngine, PlannedEngine, plan_each

FIRST_VNI = 4096
"""Docker counts up from here, also after a VNI has become free again (moby ovmanager)."""
OF_SWARM = ("nodes", "ingress_network", "networks", "volumes", "secrets", "configs", "services")
"""The modules that change the swarm, or what the plan of its services reads."""
KNOWN_BEFORE_JOIN = (NODE_LABELS, OS, ROLE)
SWARM_FIRST = "To create the swarm without its services, run with `--skip-tags services,stacks`."


class NewSwarm(PlannedEngine):
    """The Engine of a host as the manager of a swarm that has only its ingress network. The plan of the nodes adds these."""

    def __init__(self, engine: Any, settings: Mapping[str, Any], has_hostnames: bool) -> None:
        super().__init__(engine, {})
        self.on_this_host = engine.on_this_host or isinstance(engine, NoEngine)
        self._pools = DefaultPools(tuple(settings["default_addr_pool"]), settings["subnet_size"])
        self.known_keys = (*KNOWN_BEFORE_JOIN, HOSTNAME) if has_hostnames else KNOWN_BEFORE_JOIN
        self._networks: dict[str, Json] = {}
        subnets = [{"Subnet": self._pools.first_free(())}]
        self._ingress = _listed(predicted_network(Item("ingress", {})), Ingress=True, IPAM={"Config": subnets}, **_with_vni({}, FIRST_VNI))

    def note(self, module: str, after: Any) -> None:
        """Add the networks that the plan of a module creates."""
        if module == "networks":
            self._networks.update({item.name: _listed(item) for item in after.items if "Id" not in item.document})
        elif module == "ingress_network" and "Id" not in after.network.document:
            self._ingress = _listed(after.network, Ingress=True, **_with_vni(after.network.document, FIRST_VNI + 1))

    def get(self, path: str, query: Mapping[str, Any] | None = None) -> Any:
        """Return the answer that the Engine will give."""
        if path == "/info":
            cluster = {"DefaultAddrPool": self._pools.subnets, "SubnetSize": self._pools.size}
            swarm = {"LocalNodeState": "active", "ControlAvailable": True, "NodeID": "", "Cluster": cluster}
            return {**self._engine.get(path), "Swarm": swarm}
        if path == "/swarm":
            return {"ID": "", "JoinTokens": {"Manager": ""}}
        if path == "/networks" and not query:
            existing = [network for network in self._engine.get(path) or () if network["Name"] not in self._networks]
            return [*existing, self._ingress, *self._networks.values()]
        if path.startswith("/networks/"):
            return {}
        return [] if path in ("/nodes", "/services", "/tasks", "/secrets", "/configs") else self._engine.get(path, query)


def _listed(network: Item, **fields: Any) -> Json:
    return {**network.document, "Id": network.id, "Scope": network.values["scope"], **fields}


def _with_vni(network: Mapping[str, Any], vni: int) -> Json:
    return {"Options": {**(network.get("Options") or {}), VNI_OPTION: str(vni)}}


def add_later_problems(plans: Mapping[str, Json], entries: Sequence[Document], module_of: Callable[[str], Module], swarm: NewSwarm) -> None:
    """Plan the entries again on the new swarm. Each of their `plans` without problems gets those that are found there."""
    later = [_before_joins(entry, swarm.known_keys) for entry in entries if entry["module"] in OF_SWARM]
    for entry, plan, after in plan_each(later, module_of, swarm, []):
        first = plans[entry["name"]]
        # the first plan warns where the answer depends on what only a member reports, such as its plugins
        problems = [problem for problem in plan["problems"] if problem not in first["warnings"]]
        if entry["module"] == "services":
            problems = [placed(place_of(problem), f"{problem} {SWARM_FIRST}") for problem in problems]
        first["problems"] = first["problems"] or problems
        if after:
            swarm.note(entry["module"], after)


def _before_joins(entry: Document, known_keys: Sequence[str]) -> Document:
    """Return an entry without what cannot be judged yet. The run can still configure the registries of the Engine."""
    if entry["module"] != "services":
        return entry
    services = []
    for service in entry["options"]["services"]:
        placement = service.get("placement") or {}
        keys = {Constraint.parse(str(text)).key for text in placement.get("constraints") or ()}
        is_known = keys.issubset(known_keys) and not placement.get("platforms")
        # messages name an entry by its position
        services.append({**service, "check_image": False} if is_known else {"name": service.get("name"), "state": "absent"})
    return {**entry, "options": {**entry["options"], "services": services}}
