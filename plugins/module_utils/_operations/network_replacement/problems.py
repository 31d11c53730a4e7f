# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Why a network cannot be recreated, and which services can lose requests while it is."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from ..._base.core.errors import at
from ..._base.core.item import Item
from ..._base.core.plan import Problem
from ..._base.core.table import Document, differences
from ..._base.core.values import overlap
from ..._cluster.nodes.model import held_by_paused
from ..._networks.definitions.address_plan import DRAIN_FIRST, HostAddresses, overlap_problem
from ..._networks.definitions.model import NETWORK, requested_driver, subnets_of
from ..._networks.definitions.problems import USE_SWARM_INGRESS, replace_option, vni_problems, windows_problems
from ..._services.local_data.data_change import publishes_host_port
from ..._services.local_data.data_rule import must_stop_first
from ..._services.spec.model import is_job
from ..._services.spec.schedule import schedule_of
from ..._services.spec.traefik import traefik_gap
from .model import NetworkService, Replacement, UsedNetworks
from .service import exclusive_data, update_settings_for_move
from .stages import NEW, OLD, Stage


def replacement_problems(replacement: Replacement, stage: Stage, current: UsedNetworks) -> list[Problem]:
    """Return why the network or its services cannot be changed. A replacement that has started always continues."""
    where, existing, changes = replacement.requested.where, replacement.existing, replacement.changes
    names = [service.name for service in stage.services]
    if replacement.parallel and replacement.policy != "rolling":
        users = f" Services on its parallel network {replacement.parallel.name}: {', '.join(names)}." if names else ""
        return [Problem(where, f"a replacement of this network was interrupted.{users}", "Set `replace: rolling` until it is complete")]
    if existing is None or stage.network != OLD:
        return []
    if existing.document.get("Ingress"):
        return [Problem(where, f"{changes}. This is the ingress network", USE_SWARM_INGRESS)]
    if existing.values["driver"] != "overlay" or requested_driver(replacement.requested) != "overlay" or existing.values["config_from"]:
        return [Problem(where, f"{changes}. Only overlay networks can be replaced", "Remove the network (`state: absent`) and run again")]
    problems: list[Problem] = []
    if names and replacement.policy != "rolling":
        reason = f"{changes}. The network is in use by {', '.join(names)}"
        fix = f"Set {replace_option(replacement.requested)} to recreate it with rolling updates of these services"
        problems.append(Problem(where, reason, fix))
    unknown = [name for name in replacement.requested.values.get("replace_order") or () if name not in names]
    if unknown and replacement.policy == "rolling" and not replacement.parallel:
        fix = f"Use only services on this network: {', '.join(names)}" if names else "Remove this option: no service uses the network"
        problems.append(Problem(at(where, "replace_order"), f"{', '.join(unknown)} does not use the network", fix))
    if not replacement.parallel:
        problems += [problem for name in names for problem in _service_problems(where, current.services[name], stage)]
    return problems


def _service_problems(where: str, service: NetworkService, stage: Stage) -> list[Problem]:
    if schedule_of(service.document):
        return []
    if is_job(service.document):
        return [Problem(where, f"service {service.progress.name} is a job, and an update would run it again", "Remove it first")]
    if service.stuck_nodes:
        return [held_by_paused(where, [(node, service.progress.name) for node in service.stuck_nodes])]
    if stage.is_direct and service.lacks_addresses:
        return []
    if not service.settled:
        fix = f"Fix this service first. If it fails because of the old network, {DRAIN_FIRST}"
        return [Problem(where, f"all services on the network must run all their tasks before the replacement. {service}", fix)]
    return []


def subnet_problems(replacement: Replacement, others: Sequence[Item], hosts: HostAddresses) -> list[Problem]:
    """Return the overlaps of the new subnets with other networks, and of `parallel_subnet` with other networks and with hosts.

    The new subnets are compared with the hosts together with those of all other new networks (`check_host_addresses`).
    """
    where, parallel = replacement.requested.where, replacement.requested.values.get("parallel_subnet")
    requested = subnets_of(replacement.requested)
    used = [(subnet, f"network {item.name}") for item in others for subnet in subnets_of(item)]
    problems = [overlap_problem(where, own, f"{subnet} of {owner}") for own in requested for subnet, owner in used if overlap(own, subnet)]
    if not parallel or replacement.parallel:
        return problems
    reported = {subnet for subnet, _owner in used}
    existing = subnets_of(replacement.existing) if replacement.existing else ()
    conflicts = [f"{subnet} of {owner}" for subnet, owner in used if overlap(parallel, subnet)]
    own_subnets = dict.fromkeys(existing + requested)
    conflicts += [f"{subnet} of this network" for subnet in own_subnets if overlap(parallel, subnet)]
    conflicts += [
        str(host_subnet)
        for host_subnet in hosts.used_subnets
        if host_subnet.subnet not in reported and overlap(parallel, host_subnet.subnet)
    ]
    fix = "Use a subnet that is free on every host, or remove this option to use one from the default address pools"
    return problems + [Problem(at(where, "parallel_subnet"), f"{parallel} overlaps {conflict}", fix) for conflict in conflicts]


def option_problems(
    replacement: Replacement, stage: Stage, current: UsedNetworks, new_network: Item, others: Sequence[Item]
) -> list[Problem]:
    """Return why Docker could not create the new network, or would create a different one."""
    requested = replacement.requested
    if stage.network == NEW:
        return []
    problems = [problem for other in others for problem in vni_problems(requested, other)]
    problems += windows_problems(requested, current.windows_nodes)
    changes = differences(NETWORK, requested.values, new_network.values)
    if changes:
        reason = f"the new network would still differ from the requested one: {'; '.join(map(str, changes))}"
        problems.append(Problem(requested.where, reason, "Use values that Docker supports"))
    return problems


def lost_requests(stage: Stage, current: UsedNetworks) -> Iterator[str]:
    """Yield the services that can lose requests when their tasks are replaced."""
    for service in stage.services:
        found = current.services[service.name]
        spec = found.spec
        if is_job({"Spec": spec}):
            continue
        if publishes_host_port(spec):
            can_move = "Replicated" in spec["Mode"] and found.progress.requested < current.nodes
            yield f"the port of {service.name} in host mode closes for each new task" + ", and can move to other nodes" * can_move
        if found.has_fixed_address:
            yield f"{service.name} has a fixed address, so its old task stops first"
        elif found.lacks_room and not publishes_host_port(spec):
            yield f"no node has room for one more task of {service.name}, so each old task stops first"
        if data := exclusive_data(spec):
            fix = "" if must_stop_first(spec) else ", unless you set `update_config.order: start-first`"
            yield f"{service.name} writes to {data}, so each old task stops first{fix}"
        if gap := traefik_gap(spec):
            yield gap


def with_its_order(service: NetworkService) -> tuple[Document, Document]:
    """Return a service, and its spec with the order that it has during the move."""
    settings = update_settings_for_move(service.spec, service.keeps_order)
    return service.document, service.spec if settings is None else {**service.spec, "UpdateConfig": settings}
