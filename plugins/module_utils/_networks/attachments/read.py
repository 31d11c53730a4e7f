# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the networks that the containers of this host can use."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from ..._base.core.context import NetworksContext
from ..._base.core.item import Item
from ..._base.engine.client import Engine
from ..._cluster.membership.read import own_membership
from ..definitions.model import NODE_LOCAL, read_network, subnets_of
from ..definitions.read_containers import show_attachments
from ..definitions.traits import planned_traits, traits_of, with_planned
from .plan import NetworkInfo


class NetworkReader:
    """The networks that this Engine lists, those of a manager, and in check mode the planned ones. `params` has the `network_options`.

    After a container has `changed`, the addresses that a manager listed earlier are out of date.
    """

    def __init__(self, engine: Engine, params: Mapping[str, Any], checking: bool) -> None:
        self._engine = engine
        self._cluster_info: Mapping[str, Any] = params["cluster_info"] or {}
        self._defined: Mapping[str, Mapping[str, Any]] = NetworksContext.of(params).swarm_networks if checking else {}
        self._planned = {name: NetworkInfo(True, swarm=name in self._defined) for name in params["planned_networks"] if checking}
        self._traits = NetworksContext.of(params).network_traits if checking else {}
        self.changed = self.on_manager = False

    def read(self) -> tuple[dict[str, NetworkInfo], bool]:
        """Return the networks by name. True if these are all networks."""
        found, complete = self._existing()
        networks = {**self._planned, **found}
        for name, defined in self._defined.items():
            if name in networks and (defined["recreated"] or name not in found):
                subnets = tuple(defined["subnets"]) or networks[name].subnets
                networks[name] = replace(networks[name], attachable=True, subnets=subnets, node_local=defined["driver"] in NODE_LOCAL)
        traits = with_planned({name: info.traits for name, info in found.items() if info.traits}, self._traits)
        # an earlier task creates these, and has not named them as attachable
        networks.update({name: NetworkInfo(False, swarm=True) for name in self._traits if complete and name not in networks})
        return {name: replace(info, traits=traits.get(name)) for name, info in networks.items()}, complete

    def _existing(self) -> tuple[dict[str, NetworkInfo], bool]:
        items = [read_network(document) for document in self._engine.get("/networks") or ()]
        local = {item.name: _info(item) for item in items}
        self.on_manager = own_membership(self._engine).live_manager
        if self.on_manager:
            listed = addresses(show_attachments(self._engine))
            return {name: replace(info, addresses=listed.get(name, {})) if info.swarm else info for name, info in local.items()}, True
        if "networks" not in self._cluster_info:
            return local, False
        attachments = self._cluster_info.get("attachments")
        known = None if self.changed or attachments is None else addresses(attachments)
        of_swarm = {str(network["name"]): _info_from_manager(network, known) for network in self._cluster_info["networks"]}
        return {**local, **of_swarm}, True


def _info_from_manager(network: Mapping[str, Any], known: Mapping[str, Mapping[str, str]] | None) -> NetworkInfo:
    """Convert a network in the result of `cluster_info`. `known` is the result of `addresses`, if it is up to date."""
    return NetworkInfo(
        attachable=bool(network.get("attachable")) and not network.get("ingress"),
        swarm=True,
        subnets=tuple(str(pool["subnet"]) for pool in network.get("subnets") or ()),
        addresses=None if known is None else known.get(str(network["name"]), {}),
        id=str(network.get("id") or ""),
        node_local=network.get("driver") in NODE_LOCAL,
        traits=with_planned({}, planned_traits([network]))[network["name"]],
    )


def _info(network: Item) -> NetworkInfo:
    swarm = swarm_wide(network.document)
    attachable = not swarm or (network.values["attachable"] and not network.document.get("Ingress"))
    node_local = swarm and network.values["driver"] in NODE_LOCAL
    return NetworkInfo(attachable, swarm, subnets_of(network), id=network.id, node_local=node_local, traits=traits_of(network.document))


def swarm_wide(document: Mapping[str, Any]) -> bool:
    """Return whether a network belongs to the swarm."""
    return bool(document.get("Scope") == "swarm")


def addresses(attachments: Sequence[Mapping[str, Any]]) -> dict[str, dict[str, str]]:
    """Return the addresses of containers by the name of the network and the ID of the container."""
    found: dict[str, dict[str, str]] = {}
    for attachment in attachments:
        found.setdefault(str(attachment["network"]), {})[str(attachment["container_id"])] = str(attachment["address"])
    return found


def network_options() -> dict[str, Any]:
    """Return the options of the modules that connect containers (documented in the fragment `container.networks`)."""
    return {
        "cluster_info": {"type": "dict"},
        "planned_networks": {"type": "list", "elements": "str", "default": []},
    }
