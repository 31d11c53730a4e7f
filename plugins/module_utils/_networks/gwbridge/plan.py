# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plan of docker_gwbridge, the local bridge through which tasks reach networks outside of the swarm.

Docker creates it when it is first needed, and uses an existing one. On a member of a swarm, the sandbox of the routing mesh
is connected to it. Docker only makes this connection when it creates the sandbox. So after a replacement of the bridge,
published ports answer only after a restart of Docker (seen with Engine 20.10: `Failed to add ingress: failed to find gateway bridge
interface name`).
"""

from __future__ import annotations

import ipaddress
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import Any

from ..._base.core.bridge_subnets import GWBRIDGE, NAME_OPTION, LocalAddresses
from ..._base.core.errors import InvalidOption
from ..._base.core.item import Item
from ..._base.core.plan import Call, Plan, Problem, Step
from ..._base.core.table import Json, Table, differences, parse
from ..._base.core.values import overlap
from ..._base.core.wording import list_names
from ..._cluster.membership.first_bridge import DOCKER_OPTIONS, SUBNET_OPTION, binding_warnings
from ..._cluster.membership.model import Membership, majority
from ..._cluster.membership.problems import own_problem
from ..._cluster.membership.quorum import arithmetic
from ..._hosts.daemon.zones import Zones
from ..definitions.address_plan import overlap_problem
from ..definitions.bridges import place_bridge
from ..definitions.check import check_network
from ..definitions.model import MTU_OPTION, NETWORK, subnets_of
from ..definitions.steps import create_step, network_body, predicted_network, remove_step

NAME = GWBRIDGE
TABLE: Table = tuple(row for row in NETWORK if row.option in ("subnets", "mtu", "driver_opts", "labels"))
RESTART_MARKER = "/run/meshwork-swarm-gwbridge"
"""This file exists from the start of a replacement until Docker is restarted. A boot removes it, and restarts Docker, too."""
DRAIN = (
    "Drain the node, wait until its tasks have stopped, and run again with `replace: drained`. "
    "The role meshwork.swarm.host does all of this with `host_gwbridge_replace: drained`"
)
SHOWN_NAMES = 5


@dataclass(frozen=True)
class GatewayBridge:
    """The bridge (None if it does not exist) and its users.

    `endpoints` are connected to it, except for that of the routing mesh (`mesh`). `containers` run on this host. `managers` has
    the node IDs of the managers, and whether each is reachable, if this host can read them. `used_subnets` are those of this host by
    their user. `needs_restart` is set after an interrupted replacement. `saved_availability` is the availability of the node before an
    interrupted run drained it. `standalone` are the containers that no drain stops.
    """

    network: Item | None
    membership: Membership = field(default_factory=Membership)
    endpoints: tuple[str, ...] = ()
    mesh: str = ""
    containers: tuple[str, ...] = ()
    managers: Mapping[str, bool] = field(default_factory=dict)
    used_subnets: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    needs_restart: bool = False
    saved_availability: str = ""
    standalone: tuple[str, ...] = ()
    local: LocalAddresses = field(default_factory=LocalAddresses)
    zones: Zones = field(default_factory=Zones)
    """Read only if Docker must restart."""
    is_lost: bool = False
    """Docker lists the network without its interface. After a start at which it could not set up the bridge, no restart changes that."""

    @property
    def in_swarm(self) -> bool:
        return self.membership.state != "inactive"


@dataclass(frozen=True)
class RecordRestart:
    """Create the file that makes the next run complete an interrupted replacement."""

    def __str__(self) -> str:
        return f"write {RESTART_MARKER}"


@dataclass(frozen=True)
class RestartDocker:
    """Restart the Engine."""

    def __str__(self) -> str:
        return "systemctl restart docker.service"


def parse_bridge(options: Mapping[str, Any]) -> Item:
    """Return the requested bridge. Requested driver options are added to those of Docker. Raises SwarmError."""
    values = parse(TABLE, options, "gwbridge")
    if "driver_opts" in values:
        name = values["driver_opts"].get(NAME_OPTION, NAME)
        if name != NAME:
            raise InvalidOption(f"gwbridge.driver_opts[{NAME_OPTION}]", f"{NAME}: Docker finds the bridge by this name", name)
        values["driver_opts"] = {**DOCKER_OPTIONS, **values["driver_opts"]}
    subnets = [pool.subnet for pool in values.get("subnets", ())]
    if len(subnets) > 1:
        raise InvalidOption("gwbridge.subnets", "a single IPv4 subnet", subnets)
    if any(ipaddress.ip_network(subnet).version != 4 for subnet in subnets):
        raise InvalidOption("gwbridge.subnets", "an IPv4 subnet: Docker creates docker_gwbridge without IPv6", subnets[0])
    item = Item(NAME, values, where="gwbridge")
    check_network(replace(item, values={**values, "driver": "bridge"}))
    return item


def plan_bridge(requested: Item, current: GatewayBridge, drained: bool, assume_drained: bool) -> Plan[GatewayBridge]:
    """Create the bridge, or replace it if it differs.

    `drained` allows the replacement on a member of a swarm, if no container runs there. With `assume_drained`, as in check mode, running
    containers cause only a warning.
    """
    existing = current.network
    changes = differences(TABLE, requested.values, existing.values) if existing else ()
    recreates = current.is_lost and (drained or not current.in_swarm)
    create = existing is None or bool(changes) or recreates
    if not create and not current.needs_restart:
        return Plan(current, current)
    if changes:
        reason = "; ".join(map(str, changes))
    elif create:
        reason = "the bridge does not exist"
    else:
        reason = "Docker was not restarted after the last replacement"
    problems = _overlap_problems(requested, current) if create else ()
    warnings: tuple[str, ...] = ()
    if existing is None or (changes and subnets_of(requested)):
        placed = place_bridge(requested, current.local, SUBNET_OPTION)
        requested, warnings = placed.after, placed.warnings
        problems = problems or placed.problems
    if create:
        warnings += binding_warnings(current.local, _complete(requested, existing).values["driver_opts"])
    if current.in_swarm:
        problems = (*problems, *_member_problems(current, reason, drained))
        if drained and (current.containers or current.endpoints):
            if assume_drained and not current.standalone:
                warnings += (f"{NAME}: the plan assumes that the node is drained. Now, {_describe_users(current)}.",)
            else:
                fix = DRAIN
                if current.standalone:
                    fix = f"Stop {list_names(current.standalone, SHOWN_NAMES)} first: a drain does not stop containers without a service"
                problems = (*problems, Problem(NAME, f"the bridge must be replaced, but {_describe_users(current)}", fix))
    elif current.endpoints and changes:
        users = ", ".join(current.endpoints)
        problems = (*problems, Problem(NAME, f"{reason}. These containers are connected: {users}", "Disconnect or remove them first"))
    network = predicted_network(_complete(requested, existing)) if create else existing
    after = replace(current, network=network, needs_restart=False, is_lost=False)
    return Plan(current, after, _steps(requested, current, create), problems, warnings)


def can_replace_when_drained(requested: Item, current: GatewayBridge) -> bool:
    """Return whether the bridge of a member differs, and a drain of the node is all that is missing for its replacement."""
    plan = plan_bridge(requested, replace(current, is_lost=False), drained=True, assume_drained=True)
    return current.in_swarm and plan.changed and not plan.problems


def _steps(requested: Item, current: GatewayBridge, create: bool) -> tuple[Step, ...]:
    steps: list[Step] = []
    existing = current.network
    if create:
        if current.in_swarm and not current.needs_restart:
            description = "record that Docker must be restarted, in case this run is interrupted"
            steps.append(Step("record", NAME, description, RecordRestart()))
        if existing is not None and current.mesh:
            disconnect = Call("POST", f"/networks/{existing.id}/disconnect", body={"Container": current.mesh, "Force": True})
            impact = "published ports do not answer on this node until Docker is restarted"
            steps.append(Step("disconnect", NAME, f"disconnect the routing mesh from {NAME}", disconnect, impact))
        if existing is not None:
            steps.append(remove_step(existing))
        network = _complete(requested, existing)
        old = _body(_complete(replace(requested, values={}), existing)) if existing else None
        steps.append(create_step(network, _body(network), old=old))
    if current.in_swarm:
        outage = "the swarm has no manager" if len(current.managers) == 1 else "this node is down"
        impact = f"{outage} until Docker runs again"
        steps.append(Step("restart", "Docker", f"restart Docker, which connects the routing mesh to {NAME}", RestartDocker(), impact))
    return tuple(steps)


def _body(network: Item) -> Json:
    """Return the body of a new bridge: without the label of this collection, so that `networks` with `exclusive` does not remove it."""
    return network_body(network, Labels={})


def _complete(requested: Item, existing: Item | None) -> Item:
    """Return the options of the new bridge: the requested ones, then those of the current bridge, then those of Docker."""
    kept = {row.option: existing.values[row.option] for row in TABLE} if existing else {}
    if existing and MTU_OPTION not in (existing.document.get("Options") or {}):
        del kept["mtu"]
    return replace(requested, values={"driver_opts": DOCKER_OPTIONS, **kept, **requested.values, "driver": "bridge"})


def _member_problems(current: GatewayBridge, reason: str, drained: bool) -> tuple[Problem, ...]:
    """Return what prevents a replacement on a member of a swarm, even if no container runs there."""
    problems = current.zones.problems()
    membership = current.membership
    if not drained:
        needed = "On a member of a swarm, this needs a node without running containers, and a restart of Docker"
        problems.append(Problem(NAME, f"{reason}. {needed}", DRAIN))
    own = own_problem(membership)
    if membership.state != "active":
        problems.append(
            Problem(NAME, f"the state of this node is {membership.state}, so Docker cannot be restarted safely", "Fix the node first")
        )
    elif own:
        problems.append(own.problem(NAME))
    managers, reachable = len(current.managers), sum(current.managers.values())
    if managers > 2 and current.managers.get(membership.node_id, False) and reachable - 1 < majority(managers):
        detail = f"during a restart of Docker on this manager, the swarm would lose the majority ({arithmetic(managers, reachable)})"
        problems.append(Problem(NAME, detail, "Start the other managers first"))
    return tuple(problems)


def _describe_users(current: GatewayBridge) -> str:
    shown = list_names(current.containers or current.endpoints, SHOWN_NAMES)
    return f"these containers run on this host: {shown}" if current.containers else f"these endpoints are still connected: {shown}"


def _overlap_problems(requested: Item, current: GatewayBridge) -> tuple[Problem, ...]:
    """Find overlaps before the removal of the old bridge: Docker would refuse the new one, or the host would lose a route."""
    return tuple(
        overlap_problem(requested.where, own, f"{subnet} ({user})")
        for own in subnets_of(requested)
        for user, subnets in current.used_subnets.items()
        for subnet in subnets
        if overlap(own, subnet)
    )
