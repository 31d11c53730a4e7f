# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plan of the ingress network. If it differs, it is removed and created again, and the ports of services are suspended in the meantime.

Each step changes the service as it is at that moment. The labels of the services show what is done already. So a run can complete the
replacement after any interruption.
"""

from __future__ import annotations

import ipaddress
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any, Callable

from ..._base.core.item import Item
from ..._base.core.plan import Plan, Problem, Step, Verdict, Wait
from ..._base.core.table import Json, differences
from ..._base.core.values import overlap
from ..._base.core.wording import value_text
from ..._cluster.membership.model import instant
from ..._cluster.nodes.model import has_rejoined, held_by_paused, is_stale, node_name, ready
from ..._networks.definitions.address_plan import HostAddresses, check_host_addresses, overlap_problem, with_chosen_mtu
from ..._networks.definitions.free_subnets import with_ingress_subnet
from ..._networks.definitions.model import DEFAULT_MTU, NETWORK, container_mtu, is_allocated, subnets_of, underlay_mtu
from ..._networks.definitions.problems import name_problems
from ..._networks.definitions.steps import create_step, network_body, predicted_network, remove_step, with_costs
from ..._networks.definitions.subnets import Pool
from ..._services.planner.descriptions import tasks_text
from ..._services.progress.service_progress import Progress
from ..._services.spec.model import is_job, stopping_seconds, update_parts
from ..._services.spec.ports import PUBLISH, Port, port_text
from ..._services.spec.suspended_ports import SUSPENDED_PORTS_LABEL, label_name, mesh_ports, restore_ports, saved_endpoint, suspend_ports
from ..._services.spec.traefik import traefik_gap
from ..._services.spec.writes import ServiceWrite, write_service
from .model import Ingress, RequestedIngress

REMOVED, UNUSED, CREATED = "gone:", "unused", "created"
"""The conditions that steps wait for. The first one is followed by the ID of the network."""
FILE_EXISTS = "error creating vxlan interface: file exists"
ALL_NODES = 1
"""The stage of the steps that run on all nodes in parallel."""
SET_UP_LABEL = "io.meshwork.swarm.set-up"
NOT_READ = HostAddresses()
PORT_CHANGES: Mapping[str, Callable[[Mapping[str, Any]], Json]] = {"suspend": suspend_ports, "restore": restore_ports, "retry": dict}
"""How each kind of update changes the spec of a service. To retry a paused update, Docker needs the unchanged spec."""


@dataclass(frozen=True)
class PortUpdate:
    """An update of the published ports of a service. `change` is a key of PORT_CHANGES."""

    service: str
    change: str

    def __str__(self) -> str:
        return f"POST /services/{self.service}/update"

    def call(self, document: Mapping[str, Any], verdict: Verdict) -> ServiceWrite:
        """Return the call that updates the service from its current document."""
        spec = PORT_CHANGES[self.change](document["Spec"])
        return write_service(document, spec, verdict)


@dataclass(frozen=True)
class NodeRefresh:
    """Two updates of a node, which add a label and remove it. The node sets up the ingress network at each update.

    A node sets up a new ingress network before it has stored its own address on it, and fails: "failed to find a load balancer IP to use
    for network" (moby daemon/cluster/executor/container/executor.go: Configure). It only tries again when its node object changes. With
    Engine 26.1, the manager had no routing mesh after 11 of 11 replacements until then.
    """

    node: str

    def __str__(self) -> str:
        return f"POST /nodes/{self.node}/update"


def read_publisher(document: Mapping[str, Any]) -> Item:
    """Return a service with the ports that it publishes through the ingress network, and its suspended ports."""
    spec = document["Spec"]
    values = {"publish": PUBLISH.read(mesh_ports(spec.get("EndpointSpec"))), "suspended": PUBLISH.read(mesh_ports(saved_endpoint(spec)))}
    return Item(str(spec["Name"]), values, id=str(document["ID"]), version=int(document["Version"]["Index"]), document=document)


def plan_ingress(requested: RequestedIngress, current: Ingress, hosts: HostAddresses = NOT_READ) -> Plan[Ingress]:
    """Create or replace the network if it differs, and restore suspended ports."""
    existing = current.network
    repairs = [_refresh_step(node) for node in current.nodes if ready(node) and node.id in current.broken_nodes]
    if requested.resume_only and current.broken_nodes:
        return Plan(current, replace(current, broken_nodes=()), tuple(repairs))
    if requested.resume_only and not any(service.values["suspended"] for service in current.services):
        return Plan(current, current)

    changes = "" if requested.resume_only else _describe_changes(requested.network, existing)
    services = tuple(_with_restored_ports(service) for service in current.services)
    after = replace(current, services=services, users=(), stuck=(), progress=(), old_ids=(), broken_nodes=())
    restores = [_restore_step(service) for service in current.services if service.values["suspended"]]
    if existing is not None and not changes:
        steps = (repairs + restores) if is_allocated(existing) else []
        found = _check_addresses(requested.network, None, current, hosts)
        faults = () if requested.resume_only else found.faults
        notes = (*_old_network_warnings(current), *found.warnings)
        return Plan(current, after if steps else current, tuple(steps), (), notes, faults)

    asked = requested.network
    chosen = with_ingress_subnet(with_chosen_mtu(asked, hosts), current.others.items, current.others.default_pools, hosts)
    requested = replace(requested, network=chosen)
    after = replace(after, network=predicted_network(requested.network))
    problems = [*_creation_problems(requested.network, current)]
    warnings = []
    create = create_step(requested.network, network_body(requested.network, Ingress=True), awaits=CREATED)
    creation = [create]
    creation += [_refresh_step(node) for node in current.nodes if ready(node)]
    steps = creation + restores
    if existing is not None:
        problems += _replacement_problems(requested, current, changes)
        warnings = [*_warnings(current), *_old_network_warnings(current)]
        creation = with_costs(creation, [*_lost_options(requested.network, existing), *_costs(current)])
        steps = _replacement_steps(existing, creation, current)
    found = _check_addresses(asked, after.network, current, hosts)
    return Plan(current, after, tuple(steps), (*problems, *found.problems), (*warnings, *found.warnings), found.faults)


def _replacement_steps(existing: Item, creation: Sequence[Step], current: Ingress) -> list[Step]:
    """Suspend the ports, wait until no task uses the network, replace it, and restore the ports."""
    steps = [_suspend_step(service) for service in current.publishing]
    paused = {progress.name for progress in current.progress if _needs_retry(progress)}
    steps += [retry_step(service) for service in current.suspended if service.name in paused]
    if steps or current.users:
        # a node with a task on the network cannot remove it, and has no routing mesh until Docker is restarted there
        condition = "no task uses the ingress network on any node"
        # the updates run at the same time, and each replaces its tasks in parts
        parts = max((update_parts(service.document) for service in current.services), default=1)
        stopping = max((stopping_seconds(service.document) for service in current.services), default=0)
        item = f"network {existing.name}"
        steps.append(Step("wait", item, f"wait until {condition}", Wait(condition), awaits=UNUSED, parts=parts, stopping=stopping))
    steps.append(remove_step(existing, awaits=REMOVED + existing.id))
    steps += creation
    steps += [_restore_step(_suspended(service)) for service in current.services]
    return steps


def _needs_retry(progress: Progress) -> bool:
    """Return whether the update of a service has stopped, or is over although old tasks remain."""
    if progress.stopped:
        return True
    return bool(progress.moved and progress.old) and progress.updating != "updating"


def _check_addresses(requested: Item, new: Item | None, current: Ingress, hosts: HostAddresses) -> Plan[None]:
    existing = [current.network] if current.network and not new else []
    local = [item for item in current.others.items if item.values.get("driver") != "overlay"]
    new_networks = {requested.where: new} if new else {}
    return check_host_addresses(new_networks, existing + local, [requested], hosts)


def seconds_suspended(current: Ingress, clock: float | None) -> float:
    """Return for how long ports are suspended, by the clock of the swarm. `clock` is its current time. 0 if it is not known."""
    started = [instant(str((service.document.get("UpdateStatus") or {}).get("StartedAt") or "")) for service in current.suspended]
    known = [start for start in started if start is not None]
    return max(0.0, clock - min(known)) if known and clock is not None else 0.0


def is_settled(awaited: str, current: Ingress) -> bool:
    """Return whether the condition of a step is true."""
    if awaited == UNUSED:
        return not current.users
    if awaited == CREATED:
        return current.network is not None and is_allocated(current.network)
    return current.network is None or REMOVED + current.network.id != awaited


def describe_wait(awaited: str, current: Ingress) -> str:
    """Return why the condition of a step is not true yet, and how to fix it."""
    if awaited == UNUSED:
        failures = [str(progress) for progress in current.progress if progress.failure]
        return "; ".join([f"these tasks still use the ingress network: {', '.join(current.users)}", *failures])
    if awaited.startswith(REMOVED) and current.network:
        return f"the Engine of this manager still has the removed ingress network {current.network.id}. Restart Docker on this host"
    return ""


def _describe_changes(requested: Item, existing: Item | None) -> str:
    if existing is None or not is_allocated(existing):
        return ""
    changes = [str(change) for change in differences(NETWORK, requested.values, existing.values)]
    if existing.name != requested.name:
        changes.append(f"name is {existing.name!r}, not {requested.name!r}")
    return "; ".join(changes)


def _refresh_step(node: Item) -> Step:
    item = f"node {node_name(node)}"
    description = f"update {item}: add and remove a label, so that Docker sets up the ingress network there"
    return Step("update", item, description, NodeRefresh(node.id), stage=ALL_NODES)


def _ports(ports: Sequence[Port]) -> str:
    return ", ".join(port_text(port) for port in ports)


def desired_tasks(service: Item) -> int:
    """Return how many tasks the service should have."""
    return int((service.document.get("ServiceStatus") or {}).get("DesiredTasks") or 0)


def update_impact(service: Item) -> str:
    """Return what users notice of an update of the service."""
    return f"replaces {tasks_text(desired_tasks(service))}"


def _suspend_step(service: Item) -> Step:
    item, ports = f"service {service.name}", _ports(service.values["publish"])
    description = f"update {item}: unpublish {ports}, and save the ports in the label {SUSPENDED_PORTS_LABEL}"
    impact = f"{update_impact(service)}; the ports do not answer until they are published again"
    return Step("unpublish", item, description, PortUpdate(service.id, "suspend"), impact)


def retry_step(service: Item) -> Step:
    """Return the step that retries a paused update. The old tasks use the network until their update is complete."""
    item = f"service {service.name}"
    return Step("update", item, f"update {item}: retry the paused update", PortUpdate(service.id, "retry"), update_impact(service))


def _restore_step(service: Item) -> Step:
    item = f"service {service.name}"
    if service.values["publish"]:
        description = f"update {item}: remove the label {label_name(service.document['Spec'])}, because its ports are published again"
        return Step("update", item, description, PortUpdate(service.id, "restore"))
    description = f"update {item}: publish {_ports(service.values['suspended'])} again"
    return Step("publish", item, description, PortUpdate(service.id, "restore"), update_impact(service))


def _suspended(service: Item) -> Item:
    return replace(service, values={"publish": (), "suspended": service.values["publish"] or service.values["suspended"]})


def _with_restored_ports(service: Item) -> Item:
    return replace(service, values={"publish": service.values["publish"] or service.values["suspended"], "suspended": ()})


def _creation_problems(requested: Item, current: Ingress) -> list[Problem]:
    others = current.others.items
    problems = [problem for other in others for problem in name_problems(requested, other)]
    for other in others:
        for own in subnets_of(requested):
            overlapped = [used for used in subnets_of(other) if overlap(own, used)]
            problems += [overlap_problem(requested.where, own, f"{used} of network {other.name}") for used in overlapped]
    return problems + _size_problems(requested, current)


def _replacement_problems(requested: RequestedIngress, current: Ingress, changes: str) -> list[Problem]:
    where = requested.network.where
    problems = []
    if current.publishing and not requested.in_use:
        problems += _consent_problems(where, current, changes)
    problems += _job_problems(where, current)
    if not current.suspended:
        problems += _node_problems(where, current)
        problems += _task_problems(where, current)
    if current.stuck:
        problems.append(held_by_paused(where, current.stuck))
    return problems


def _consent_problems(where: str, current: Ingress, changes: str) -> list[Problem]:
    names = ", ".join(service.name for service in current.publishing)
    reason = f"{changes}. These services publish ports through the network: {names}"
    fix = (
        "To replace it anyway, set `ingress_replace: in_use` (in the module: `replace: in_use`). Docker then replaces their tasks. "
        "Check mode shows if published ports stop answering"
    )
    if current.suspended:
        suspended = ", ".join(service.name for service in current.suspended)
        fix += (
            f". An interrupted run has suspended the ports of {suspended}. To restore only these, request the current values of the network"
        )
    return [Problem(where, reason, fix)]


def _job_problems(where: str, current: Ingress) -> list[Problem]:
    """Return a problem if jobs publish ports. Each update of a job runs it again from the beginning (swarmkit: JobIteration)."""
    jobs = [service.name for service in current.publishing if is_job(service.document)]
    reason = f"{', '.join(jobs)} publishes ports and is a job, which an update would run again"
    return [Problem(where, reason, "Remove it first, and create it again afterwards")] if jobs else []


def _node_problems(where: str, current: Ingress) -> list[Problem]:
    """Return problems of nodes that could not remove the network.

    They are not checked while ports are suspended, because then the fastest way is to continue.
    """
    # a host that joins in this run has no version yet, and the module plans again after the join
    versions = {node_name(node): _engine_version(node) for node in current.nodes if _engine_version(node) and not is_stale(node)}
    problems = []
    if len(set(versions.values())) > 1:
        shown = ", ".join(f"{name} {version}" for name, version in sorted(versions.items()))
        reason = f"the nodes have different versions of Docker Engine ({shown}), and may fail to remove the network"
        problems.append(Problem(where, reason, "Upgrade all nodes to the same version first"))
    down = _nodes_down(current)
    if down and current.publishing:
        reason = f"{down} is down. It would return with tasks on the removed network, and without a routing mesh"
        problems.append(Problem(where, reason, "Start it, or remove it from the swarm first"))
    return problems


def _task_problems(where: str, current: Ingress) -> list[Problem]:
    """Return a problem if tasks fail. They would fail on the new network, too, while the ports of all services are suspended."""
    failing = [progress for progress in current.progress if progress.failed]
    if not failing:
        return []
    fix = "Fix these services first"
    if any(FILE_EXISTS in progress.failure for progress in failing):
        fix = (
            "An interrupted start of Docker has left a VXLAN interface on that node. Run the role host, or find the interface with "
            "`ip link show type vxlan` and remove it with `ip link delete vx-...`"
        )
    return [Problem(where, f"tasks of services that publish ports fail. {'; '.join(map(str, failing))}", fix)]


def _engine_version(node: Item) -> str:
    return str(((node.document.get("Description") or {}).get("Engine") or {}).get("EngineVersion") or "")


def _nodes_down(current: Ingress) -> str:
    return ", ".join(sorted(node_name(node) for node in current.nodes if not ready(node) and not has_rejoined(node)))


def _lost_options(requested: Item, existing: Item) -> list[str]:
    """Name the options of the current network that are not requested. The new network has their default values."""
    new = predicted_network(requested).values
    defaults = {option: new[option] for option in ("encrypted", "driver_opts", "labels") if option not in requested.values}
    lost = [f"{change.option} {value_text(change.found)}" for change in differences(NETWORK, defaults, existing.values)]
    # the MTU of the containers follows from that between the nodes, and from the encryption
    underlay = underlay_mtu(existing.values["mtu"], existing.values["encrypted"])
    if "mtu" not in requested.values and underlay != DEFAULT_MTU:
        encrypted = requested.values.get("encrypted", existing.values["encrypted"])
        lost.append(f"mtu {container_mtu(underlay, encrypted)}")
    if not lost:
        return []
    return [f"the new network loses these options, unless you set them: {', '.join(lost)}"]


def _costs(current: Ingress) -> Iterator[str]:
    for service in current.services:
        if any(port.published == 0 for port in (*service.values["publish"], *service.values["suspended"])):
            yield f"Docker can choose another published port for service {service.name}"
        if gap := traefik_gap(service.document["Spec"]):
            yield gap


def _warnings(current: Ingress) -> list[str]:
    warnings = []
    down = _nodes_down(current)
    if down:
        warnings.append(f"{down} is down. If published ports do not answer there after its start, restart Docker on it.")
    return warnings


def _old_network_warnings(current: Ingress) -> list[str]:
    return [
        f"the Engine of this manager still has an older ingress network ({identity}). If this does not change, restart Docker on this host."
        for identity in current.old_ids
    ]


def _size_problems(requested: Item, current: Ingress) -> list[Problem]:
    """Return a problem if the subnet is too small. Each node, each service that publishes ports, and each of its tasks needs an address."""
    pools: Sequence[Pool] = requested.values.get("subnets") or ()
    if not pools or any(ipaddress.ip_network(pool.subnet).version != 4 for pool in pools):
        return []
    free = sum(_usable_addresses(pool) for pool in pools)
    nodes = len(current.nodes)
    services = len(current.services)
    tasks = sum(desired_tasks(service) for service in current.services)
    needed = nodes + services + tasks
    if needed <= free:
        return []
    subnets = ", ".join(pool.subnet for pool in pools)
    reason = f"subnet {subnets} has {free} usable addresses, but {nodes} nodes, {services} services and {tasks} tasks need {needed}"
    return [Problem(requested.where, reason, "Use a larger subnet")]


def _usable_addresses(pool: Pool) -> int:
    """Return the number of addresses of a subnet or its range, without the network address, the broadcast address and the gateway."""
    network = ipaddress.ip_network(pool.subnet)
    ip_range = ipaddress.ip_network(pool.ip_range or pool.subnet)
    gateway = ipaddress.ip_address(pool.gateway) if pool.gateway else network.network_address + 1
    reserved = {network.network_address, network.broadcast_address, gateway}
    return ip_range.num_addresses - sum(1 for address in reserved if address in ip_range)
