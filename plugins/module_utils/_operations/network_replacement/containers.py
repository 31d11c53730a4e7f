# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The standalone containers on a network that is recreated. Only their own hosts can move them, so the role `networks` does."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import asdict, dataclass

from ..._base.core.errors import about
from ..._base.core.item import Item
from ..._base.core.plan import Problem, Step
from ..._base.core.table import Json
from ..._networks.definitions.model import SHORT_ID, subnets_of
from ..._networks.definitions.problems import replace_option
from .model import Replacement, UsedNetworks
from .stages import CONNECT, OLD, Stage


@dataclass(frozen=True)
class ContainerMove:
    """On each host, the `containers` on the network `source` connect to `target`, or disconnect from `source`."""

    action: str
    source: str
    target: str
    containers: tuple[str, ...]
    to_parallel: bool

    def __str__(self) -> str:
        return f"POST /networks/{self.target if self.action == CONNECT else self.source}/{self.action}, on the hosts of the containers"

    def shown(self, current: UsedNetworks) -> Json:
        """Return the option `_move` of the module `attachments`, with what a worker does not know about the target."""
        found = [item for item in current.items if item.name == self.target and item.values["scope"] == "swarm"]
        subnets = [subnet for item in found for subnet in subnets_of(item)]
        networks = [{"name": item.name, "id": item.id, "attachable": True} for item in found]
        attachments = [dict(attachment) for attachment in current.attachments if attachment["network"] == self.target]
        move = {**asdict(self), "containers": [*self.containers]}
        return {**move, "subnets": subnets, "cluster_info": {"networks": networks, "attachments": attachments}}


def containers_on(network: Item | None, current: UsedNetworks) -> frozenset[str]:
    """Return the IDs of the running containers on a network."""
    if not network:
        return frozenset()
    return frozenset(attachment["container_id"] for attachment in current.attachments if attachment["network"] == network.name)


def _short(identities: Iterable[str]) -> tuple[str, ...]:
    return tuple(sorted(identity[:SHORT_ID] for identity in identities))


def container_step(stage: Stage, action: str, network: Item, parallel: Item) -> Step:
    """Return the step for CONNECT or DISCONNECT."""
    to_parallel = stage.network == OLD
    if to_parallel:
        source, on_source = network.name, stage.on_network
        target, on_target = parallel.name, stage.on_parallel
    else:
        source, on_source = parallel.name, stage.on_parallel
        target, on_target = network.name, stage.on_network
    moved = on_source - on_target if action == CONNECT else on_source
    noun = "container" if len(moved) == 1 else "containers"
    what = f"{len(moved)} standalone {noun}"
    move = ContainerMove(action, source, target, _short(moved), to_parallel)
    if action == CONNECT:
        return Step(action, f"network {target}", f"connect {what} to network {target}", move)
    return Step(action, f"network {source}", f"disconnect {what} from network {source}", move, "open connections over this network end")


def container_problems(replacement: Replacement, stage: Stage, current: UsedNetworks, new_network: Item) -> list[Problem]:
    """Return why the containers cannot move."""
    where, name = replacement.requested.where, replacement.requested.name
    names = ", ".join(container for identity in replacement.ids for container in current.containers.get(identity, ()))
    moving = stage.on_network | stage.on_parallel if stage.network == OLD else stage.on_parallel
    if current.container_nodes is None and (moving or (names and stage.network == OLD)):
        fix = f"Use the playbook site with the network in swarm_networks, or run `docker network disconnect {name} CONTAINER` first"
        return [Problem(where, f"standalone containers are connected, and this module cannot move them: {names}", fix)]
    if not moving:
        return []
    if replacement.policy != "rolling" and not replacement.parallel:
        fix = f"Set {replace_option(replacement.requested)} to move the containers"
        return [Problem(where, f"{replacement.changes}. The network is in use by {names}", fix)]
    if not new_network.values["attachable"]:
        return [Problem(where, f"the new network is not attachable, but has containers: {names}", "Remove them from the network first")]
    reachable_nodes = current.container_nodes or ()
    outside = moving & {attachment["container_id"] for attachment in current.attachments if attachment["node_id"] not in reachable_nodes}
    reason = f"the nodes of these containers are not in this run, or are not active: {', '.join(_short(outside))}. All: {names}"
    return [Problem(where, reason, "Run without --limit, when their nodes answer and are active")] if outside else []


def container_warnings(replacement: Replacement, stage: Stage, current: UsedNetworks) -> list[str]:
    """Warn about stopped containers. The swarm does not know them, and a manager sees only its own."""
    known = current.containers.get(replacement.existing.id, ()) if replacement.existing and stage.network == OLD else ()
    if not known or stage.on_network or current.container_nodes is None:
        return []
    fix = "Those in swarm_containers get the new one. Disconnect and connect the others before you start them."
    return [about(replacement.requested.where, f"stopped containers keep the ID of the old network: {', '.join(known)}. {fix}")]
