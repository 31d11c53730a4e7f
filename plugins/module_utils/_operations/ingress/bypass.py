# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plans the bypass that keeps published ports answering while the ingress network is replaced.

A container on each node forwards the ports to the VIPs of the services on another overlay network (node.py). A container can only connect
to an attachable network, so a service without one gets a temporary network.

The role runs the module on a manager in three stages, with the nodes in between:
PREPARE, start the containers, REPLACE, remove the containers, FINISH. Each stage plans from the current state.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass, replace
from typing import Any

from ..._base.core.item import Item
from ..._base.core.plan import Call, Plan, Step, Verdict, Wait
from ..._base.core.table import Json
from ..._base.core.wording import list_names
from ..._cluster.nodes.model import node_name, ready, takes_tasks
from ..._networks.definitions.address_plan import HostAddresses
from ..._networks.definitions.model import is_allocated, subnets_of
from ..._networks.definitions.steps import create_step, network_body
from ..._networks.definitions.subnets import Pool
from ..._networks.definitions.traits import networks_of
from ..._services.local_data.data_rule import must_stop_first
from ..._services.spec.model import SECOND, stopping_seconds, update_parts
from ..._services.spec.ports import PUBLISH
from ..._services.spec.suspended_ports import mesh_ports
from ..._services.spec.writes import ServiceWrite, write_service
from .model import Ingress
from .names import LABEL, NAME
from .node import BypassRoute
from .plan import desired_tasks, retry_step, update_impact

PREPARE, REPLACE, FINISH, WHOLE = "prepare", "replace", "finish", "whole"
AWAITED = "bypass:"
ALLOCATED, NO_CONTAINERS, NO_TASKS = f"{AWAITED}allocated", f"{AWAITED}containers", f"{AWAITED}tasks"
ON_NODES = "the module _ingress_bypass on each node"
TASK_SECONDS, NETWORK_SECONDS = 10, 30
"""For the estimate of a gap: to replace one task, and to recreate the network and start the first task on it."""


@dataclass(frozen=True)
class BypassRequest:
    """What the role asks for. `nodes` are the IDs of the nodes in its play. If it is not `enabled`, only an old bypass is removed."""

    enabled: bool
    nodes: frozenset[str]
    stage: str


def parse_request(option: Mapping[str, Any] | None, stage: str, checking: bool) -> BypassRequest | None:
    """Parse the private options of the module. Check mode shows the steps of all stages."""
    if not option:
        return None
    return BypassRequest(bool(option["enabled"]), frozenset(option["nodes"]), WHOLE if checking else stage)


@dataclass(frozen=True)
class NetworkUpdate:
    """An update that connects a service to a network (by name), or disconnects it (by ID). `change` is "connect" or "disconnect"."""

    service: str
    change: str
    network: str

    def __str__(self) -> str:
        return f"POST /services/{self.service}/update"

    def call(self, document: Mapping[str, Any], verdict: Verdict) -> ServiceWrite:
        """Return the call that updates the service from its current document."""
        spec = {key: value for key, value in document["Spec"].items() if key != "Networks"}
        networks = [network for network in networks_of(document["Spec"]) if network["Target"] != self.network]
        if self.change == "connect":
            networks.append({"Target": self.network})
        template = {key: value for key, value in spec["TaskTemplate"].items() if key != "Networks"}
        spec["TaskTemplate"] = {**template, "Networks": networks} if networks else template
        return write_service(document, spec, verdict)


def with_bypass(request: BypassRequest, plan: Plan[Ingress], hosts: HostAddresses) -> Plan[Ingress]:
    """Return the plan of the ingress network with the steps of the bypass, as far as they belong to the requested stage."""
    current = plan.before
    new = _new_networks(plan, hosts)
    obstacle = _obstacle(request, current, new) if _unpublishes(plan) else ""
    starts = _unpublishes(plan) and not obstacle
    gaps = list(_gaps(request, current)) if starts else []
    if obstacle:
        gaps.append(f"Published ports do not answer for about {_gap(current)} s, because {obstacle}.")
    if request.stage in (PREPARE, WHOLE) and not plan.problems:
        plan = replace(plan, warnings=(*plan.warnings, *gaps))
    if not (starts or current.bypass.networks):
        return plan
    if starts:
        joining = [service for service in current.services if not _network_of(service, current)]
        prepare = _prepare_steps(current, new, joining)
        steps = _with_forwarded_ports(plan)
        finish = _finish_steps(current, new, joining)
    else:
        prepare = []
        steps = list(plan.steps)
        finish = _finish_steps(current, new=[], joining=[])
    if request.stage != WHOLE:
        own = {PREPARE: prepare, REPLACE: steps, FINISH: finish}[request.stage]
        return replace(plan, steps=tuple(own), after=plan.after if request.stage == REPLACE else current)
    if starts:
        nodes = list_names([node_name(node) for node in _covered(request, current)])
        prepare.append(
            Step("create", "bypass", f"start the bypass on {nodes}: the container {NAME} forwards the published ports", ON_NODES)
        )
    remove = Step("remove", "bypass", "remove the bypass from the nodes, with its container, image and iptables rules", ON_NODES)
    return replace(plan, steps=(*prepare, *steps, remove, *finish))


def _with_forwarded_ports(plan: Plan[Ingress]) -> list[Step]:
    """Return the steps of a plan. Those that unpublish ports say that the bypass forwards them."""
    impacts = {f"service {service.name}": f"{update_impact(service)}; the bypass forwards its ports" for service in plan.before.services}
    return [replace(step, impact=impacts[step.item]) if step.action == "unpublish" else step for step in plan.steps]


def for_nodes(request: BypassRequest, plan: Plan[Ingress], hosts: HostAddresses) -> Json:
    """Return what the role needs after PREPARE: the IDs of the nodes that must `start` the bypass, and its `routes`."""
    current = plan.before
    starts = _unpublishes(plan) and not _obstacle(request, current, _new_networks(plan, hosts))
    routes = [asdict(route) for service in current.services for route in _routes(service, current)]
    return {"start": [node.id for node in _covered(request, current)] if starts else [], "routes": routes}


def can_pause(request: BypassRequest, current: Ingress) -> bool:
    """Return whether an interrupted module can stop at once, because the rest of its steps would not make a port answer again."""
    everywhere = all(node.id in current.bypass.containers for node in current.nodes if ready(node))
    return bool(current.bypass.networks) and (request.stage != REPLACE or everywhere)


def waits_for(awaited: str, current: Ingress) -> str:
    """Return why the condition of a step is not true yet. Empty if it is true."""
    bypass = current.bypass
    if awaited == NO_CONTAINERS:
        nodes = list_names([node_name(node) for node in current.nodes if node.id in bypass.containers])
        return f"the container {NAME} still runs on {nodes}. Run the role ingress with these hosts in the play" if nodes else ""
    if awaited == NO_TASKS:
        tasks = ", ".join(f"{service} on {node}" for service, node in bypass.tasks)
        return f"these tasks still use the networks of the bypass: {tasks}" if tasks else ""
    name = awaited.removeprefix(ALLOCATED)
    if any(network.name == name and is_allocated(network) for network in bypass.networks):
        return ""
    return f"network {name} has no subnet yet"


def _unpublishes(plan: Plan[Ingress]) -> bool:
    """Return whether the plan removes an ingress network that services need."""
    return bool(plan.before.services) and any(step.action == "remove" for step in plan.steps)


def _covered(request: BypassRequest, current: Ingress) -> list[Item]:
    """Return the nodes that get the bypass.

    Docker connects a container to an overlay network with a task of the swarm, which only an active node gets.
    """
    return sorted((node for node in current.nodes if node.id in request.nodes and takes_tasks(node)), key=node_name)


def _obstacle(request: BypassRequest, current: Ingress, new: Sequence[Item]) -> str:
    """Return why no node can have a bypass. Empty if some can."""
    if not request.enabled:
        return "ingress_bypass is false"
    if current.suspended and not current.bypass.networks:
        return "an interrupted run has unpublished them without a bypass"
    if current.bypass.nftables:
        return "the bypass needs iptables, and Docker uses its firewall backend nftables"
    if not _covered(request, current):
        return "no host of this run is an active node, which the bypass needs"
    if not all(subnets_of(network) for network in new):
        return f"the default address pools ({current.bypass.pools}) have no free subnet for the bypass"
    return ""


def _gaps(request: BypassRequest, current: Ingress) -> Iterator[str]:
    """Yield warnings about the ports that do not answer in spite of the bypass."""
    others = [node for node in current.nodes if ready(node) and node not in _covered(request, current)]
    reasons = {
        "Docker connects no container to an overlay on a drained or paused node": [node for node in others if not takes_tasks(node)],
        "the bypass starts only on the hosts of this run": [node for node in others if takes_tasks(node)],
    }
    for reason, nodes in reasons.items():
        if nodes:
            names = ", ".join(sorted(map(node_name, nodes)))
            yield f"Published ports do not answer on {names} for about {_gap(current)} s, because {reason}. Send clients to other nodes."
    for service in current.services:
        order = (service.document["Spec"].get("UpdateConfig") or {}).get("Order")
        if desired_tasks(service) and update_parts(service.document) == 1 and order != "start-first":
            fix = "Set `update_config.order: start-first`, or update only some tasks at a time."
            if must_stop_first(service.document["Spec"]):
                fix = "A database needs this order."
            yield (
                f"service {service.name}: its ports do not answer for about {TASK_SECONDS} s in each of its updates, because Docker stops "
                f"all its tasks before it starts new ones. {fix}"
            )


def _gap(current: Ingress) -> int:
    """Return an estimate of the seconds without a routing mesh. The network can only be removed after the slowest update."""
    return NETWORK_SECONDS + max(_update_seconds(service) for service in current.services)


def _update_seconds(service: Item) -> int:
    delay = int((service.document["Spec"].get("UpdateConfig") or {}).get("Delay") or 0) // SECOND
    return update_parts(service.document) * (TASK_SECONDS + delay)


def _own_name(service: Item) -> str:
    """Return the name of a service's temporary network.

    Each has its own, so that services that share no network do not reach each other.
    """
    return f"{NAME}-{service.id[:12]}"


def _network_of(service: Item, current: Ingress) -> Item | None:
    """Return the network over which the bypass reaches a service. It is encrypted if the ingress network is."""
    targets = [attachment["Target"] for attachment in networks_of(service.document["Spec"])]
    needs_encryption = bool(current.network and current.network.values["encrypted"])
    usable = []
    for network in current.others.items:
        if network.id not in targets or network.values["driver"] != "overlay" or not network.values["attachable"]:
            continue
        if network.name == _own_name(service):
            return network
        if network.values["encrypted"] or not needs_encryption:
            usable.append(network)
    return min(usable, key=lambda network: network.name, default=None)


def _new_networks(plan: Plan[Ingress], hosts: HostAddresses) -> list[Item]:
    """Return the temporary networks that do not exist yet. One for which the pools have no room has no subnet."""
    current = plan.before
    if current.network is None or not _unpublishes(plan):
        return []
    tasks = {NAME: 0}
    for service in current.services:
        if not _network_of(service, current):
            tasks[_own_name(service)] = desired_tasks(service)
    networks = (*current.others.items, current.network, plan.after.network or current.network)
    used = [subnet for network in networks for subnet in subnets_of(network)]
    used += [host_subnet.subnet for host_subnet in hosts.used_subnets]
    used += [address for address in hosts.remote if "/" not in address]
    like_ingress = {option: current.network.values[option] for option in ("encrypted", "mtu")}
    new = []
    for name in sorted(tasks.keys() - {network.name for network in current.bypass.networks}):
        # on each node a container and a load balancer. Docker frees the address of an old task only some time after its end
        addresses = 2 * len(current.nodes) + 4 * tasks[name] + 8
        subnet = current.bypass.pools.last_free(32 - addresses.bit_length(), used)
        if subnet:
            used.append(subnet)
        new.append(Item(name, {**like_ingress, "attachable": True, "subnets": (Pool(subnet),) if subnet else ()}))
    return new


def _prepare_steps(current: Ingress, new: Sequence[Item], joining: Sequence[Item]) -> list[Step]:
    steps = [create_step(network, network_body(network, Labels={LABEL: "true"}), awaits=ALLOCATED + network.name) for network in new]
    for service in joining:
        item, name = f"service {service.name}", _own_name(service)
        description = f"update {item}: connect to network {name}, because it has no attachable network that the bypass can use"
        steps.append(Step("update", item, description, NetworkUpdate(service.id, "connect", name), update_impact(service)))
    joined_earlier = [service for service in current.bypass.services if service not in joining]
    return steps + _retries(current, joined_earlier)


def _retries(current: Ingress, services: Sequence[Item]) -> list[Step]:
    paused = {progress.name for progress in current.progress if progress.stopped}
    return [retry_step(service) for service in services if service.name in paused]


def _finish_steps(current: Ingress, new: Sequence[Item], joining: Sequence[Item]) -> list[Step]:
    """Disconnect the services, and remove the networks. The one that shows an interrupted run to the next run is the last."""
    # a network that does not exist yet has no ID
    networks = {network.name: network.name for network in new}
    networks.update({network.name: network.id for network in current.bypass.networks})
    connected = {service.id: service for service in (*current.bypass.services, *joining)}
    steps = []
    if current.bypass.containers:
        # a node outside of the play still sends its traffic over these networks
        steps.append(_wait("no node runs the bypass", NO_CONTAINERS))
    for service in connected.values():
        item, name = f"service {service.name}", _own_name(service)
        call = NetworkUpdate(service.id, "disconnect", networks.get(name, name))
        steps.append(Step("update", item, f"update {item}: disconnect from network {name}", call, update_impact(service)))
    leaving = [service for service in current.services if service.id not in connected and service.name in dict(current.bypass.tasks)]
    steps += _retries(current, leaving)
    if connected or current.bypass.tasks:
        steps.append(_wait("no task uses the networks of the bypass", NO_TASKS, [*connected.values(), *leaving]))
    for name in sorted(networks, reverse=True):
        steps.append(Step("remove", f"network {name}", f"remove network {name}", Call("DELETE", f"/networks/{networks[name]}")))
    return steps


def _wait(condition: str, awaits: str, updated: Sequence[Item] = ()) -> Step:
    parts = max((update_parts(service.document) for service in updated), default=1)
    stopping = max((stopping_seconds(service.document) for service in updated), default=0)
    return Step("wait", "bypass", f"wait until {condition}", Wait(condition), awaits=awaits, parts=parts, stopping=stopping)


def _routes(service: Item, current: Ingress) -> Iterator[BypassRoute]:
    network = _network_of(service, current)
    endpoint = service.document.get("Endpoint") or {}
    vips = []
    if network:
        vips = [entry["Addr"] for entry in endpoint.get("VirtualIPs") or () if entry["NetworkID"] == network.id and entry.get("Addr")]
    requested = service.values["publish"] or service.values["suspended"]
    fixed = {(port.published, port.protocol) for port in requested}
    tasks = int((service.document.get("ServiceStatus") or {}).get("RunningTasks") or 0)
    # only the endpoint has the ports that Docker has chosen
    all_ports = (*requested, *PUBLISH.read(mesh_ports(endpoint)))
    ports = {(port.published, port.protocol): port.target for port in all_ports if port.published}
    name = vip = ""
    if network and vips:
        name = network.name
        vip = vips[0].partition("/")[0]
    for (published, protocol), target in sorted(ports.items()):
        yield BypassRoute(service.name, protocol, published, target, name, vip, tasks, (published, protocol) in fixed)
