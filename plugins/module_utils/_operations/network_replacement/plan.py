# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plan for networks that are recreated: directly if nothing uses them, otherwise by way of a parallel network."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace
from typing import Any

from ..._base.core.docker_names import VNI_OPTION
from ..._base.core.formats import read_json, write_json
from ..._base.core.item import JOURNAL, OWNER_LABEL, Item, owner_label
from ..._base.core.plan import Call, Plan, Problem, Step
from ..._base.core.table import Json, read, write
from ..._networks.definitions.address_plan import HostAddresses
from ..._networks.definitions.model import NETWORK, Networks, RequestedNetworks, is_allocated, subnets_of
from ..._networks.definitions.parallel import PARALLEL_LABEL, parallel_networks
from ..._networks.definitions.plan import plan_around
from ..._networks.definitions.pools import DefaultPools
from ..._networks.definitions.steps import create_step, describe_network, remove_step, with_costs
from ..._networks.definitions.subnets import complete_pools
from ..._networks.definitions.successors import kept_vnis
from ..._networks.definitions.traits import networks_of
from .capacity import INTERRUPTION, capacity_problems, is_full
from .connectivity_test import connectivity_test_steps, nodes_to_test
from .containers import container_problems, container_step, container_warnings, containers_on
from .model import NetworkService, Replacement, UsedNetworks, with_services
from .problems import lost_requests, option_problems, replacement_problems, subnet_problems
from .service import ServiceMove, has_saved_settings, names_in_hosts, update_settings_for_move
from .stages import (
    CONNECT,
    CREATE,
    CREATE_PARALLEL,
    DISCONNECT,
    JOIN,
    LEAVE,
    MISSING,
    NEW,
    OLD,
    REMOVE,
    REMOVE_PARALLEL,
    SWITCH,
    Action,
    ServiceNetworks,
    Stage,
    known_after_join,
    parallel_name,
    remaining_actions,
)
from .waits import ALLOCATED, REMOVED, ROLLED_BACK, subnet_wait, update_wait, with_wait

SUCCESSOR_LABEL = JOURNAL + "successor"
"""The label of a parallel network with the body that creates the new network. The old network is gone by then."""
DIRECT_LABEL = JOURNAL + "direct"
"""The label of a parallel network to which the services move in one update. The old network is no longer full by then."""
UPDATES = 4
"""The number of updates of each service: it joins and leaves a network, on the way to the parallel network and on the way back."""
NOT_READ = HostAddresses()


def find_replacements(requested: RequestedNetworks, current: Networks) -> list[Replacement]:
    """Return the networks that differ and can be recreated, and those with an interrupted replacement."""
    if requested.scope != "swarm":
        return []
    by_name = {item.name: item for item in current.items if item.values["scope"] == "swarm"}
    parallel = parallel_networks(current)
    found = []
    for item in requested.items:
        if item.state != "present":
            continue
        existing = by_name.get(item.name)
        beside = parallel.get(item.name)
        former = None if existing or beside else current.former.get(item.name)
        replacement = Replacement(item, existing, beside, former)
        differs = existing is not None and is_allocated(existing) and bool(replacement.changes)
        if beside or former or (differs and replacement.policy != "never"):
            found.append(replacement)
    return found


def plan_networks(requested: RequestedNetworks, current: Networks, host_addresses: HostAddresses = NOT_READ) -> Plan[Networks]:
    """Return the plan of the module `networks`: networks that are removed, recreated and created."""
    return plan_around(plan_replacements(requested, current, host_addresses), requested, host_addresses)


def plan_replacements(requested: RequestedNetworks, current: Networks, hosts: HostAddresses) -> Plan[Networks]:
    """Recreate one network after the other. The subnets of parallel networks overlap no address of `hosts`."""
    state = current
    steps: list[Step] = []
    problems: list[Problem] = []
    warnings = _interrupted_warnings(requested, current)
    for replacement in find_replacements(requested, current):
        if replacement.existing and replacement.parallel and not is_allocated(replacement.existing):
            # Only the allocated subnet shows if this is the old or the new network. So the plan waits for it first.
            state = replace(state, items=tuple(item for item in state.items if item is not replacement.parallel))
            continue
        plan = _plan_replacement(replacement, state if isinstance(state, UsedNetworks) else with_services(state), hosts)
        state = plan.after
        steps += plan.steps
        problems += plan.problems
        warnings += plan.warnings
    return Plan(current, state, tuple(steps), tuple(problems), tuple(warnings))


def _interrupted_warnings(requested: RequestedNetworks, current: Networks) -> list[str]:
    """Warn about interrupted replacements of networks that are not in the list."""
    names = {item.name for item in requested.items if item.state == "present"}
    return [
        f"network {name}: its replacement is not complete, and the network is not in the list. "
        f"Unless another run is replacing it now, add it with `replace: rolling` to move its services back and to remove {parallel.name}."
        for name, parallel in parallel_networks(current).items()
        if name not in names and requested.scope == "swarm"
    ]


def _plan_replacement(replacement: Replacement, current: UsedNetworks, hosts: HostAddresses) -> Plan[Networks]:
    new_network = _new_network(replacement)
    others = [item for item in current.items if item.id not in replacement.ids]
    users = tuple(sorted({name for network_id in replacement.ids for name in current.users.get(network_id, ())}))
    after = replace(current, items=(*others, new_network), users={**current.users, new_network.id: users})
    stage = find_stage(replacement, current)
    problems = [*container_problems(replacement, stage, current, new_network), *replacement_problems(replacement, stage, current)]
    problems += subnet_problems(replacement, others, hosts) or option_problems(replacement, stage, current, new_network, others)
    parallel = replacement.parallel
    if parallel is None and (stage.services or stage.on_network):
        parallel = _parallel_network(replacement, current, new_network, hosts)
        if parallel is None:
            reason = "the default address pools have no free subnet for the parallel network"
            problems.append(Problem(replacement.requested.where, reason, "Set `parallel_subnet` to a subnet outside of the pools"))
    problems = problems or capacity_problems(replacement, stage, current, parallel, new_network)
    steps = [] if problems else _steps(stage, replacement, parallel, new_network, current)
    steps = with_costs(steps, lost_requests(stage, current))
    return Plan(current, after, tuple(steps), tuple(problems), tuple(container_warnings(replacement, stage, current)))


def _steps(stage: Stage, replacement: Replacement, parallel: Item | None, new_network: Item, current: UsedNetworks) -> list[Step]:
    actions = remaining_actions(stage)
    steps = [_step(before, action, replacement, parallel or new_network, new_network, current) for before, action in actions]
    first_move = 0 if stage.parallel else 1
    steps[first_move:first_move] = connectivity_test_steps(stage, parallel, current)
    # a service can need the others to start, so all switch before the first wait
    switches = {step.call.service: index for index, step in enumerate(steps) if isinstance(step.call, ServiceMove) and step.call.switches}
    first_wait = max(switches.values(), default=-1) + 1
    waits = [update_wait(current.services[name]) for name in switches]
    steps[first_wait:first_wait] = [*_resume_steps(replacement, current, switches), *waits]
    if replacement.parallel and not is_allocated(replacement.parallel):
        steps.insert(0, subnet_wait(replacement.parallel))
    return steps


def find_stage(replacement: Replacement, current: UsedNetworks) -> Stage:
    """Return the stage of a replacement, from the state of the swarm."""
    if replacement.existing is None:
        network = MISSING
    elif replacement.changes:
        network = OLD
    else:
        network = NEW
    services = [_service_networks(service, replacement) for service in current.services.values()]
    order = replacement.requested.values.get("replace_order") or ()

    def rank(service: ServiceNetworks) -> tuple[int, bool, str]:
        """Sort first by `replace_order`, then services that publish ports, because they usually call the others."""
        ports = (current.services[service.name].spec.get("EndpointSpec") or {}).get("Ports")
        position = order.index(service.name) if service.name in order else len(order)
        return position, not ports, service.name

    affected = [service for service in services if service.on_network or service.on_parallel]
    stage = Stage(
        network,
        parallel=replacement.parallel is not None,
        services=tuple(sorted(affected, key=rank)),
        on_network=containers_on(replacement.existing, current),
        on_parallel=containers_on(replacement.parallel, current),
    )
    return replace(stage, is_direct=network == OLD and _is_direct(replacement, stage, current))


def _is_direct(replacement: Replacement, stage: Stage, current: UsedNetworks) -> bool:
    if replacement.parallel and DIRECT_LABEL in replacement.parallel.document["Labels"]:
        return True
    if replacement.parallel and not current.may_interrupt:
        return False
    return replacement.existing is not None and is_full(replacement.existing, stage, current)


def _service_networks(service: NetworkService, replacement: Replacement) -> ServiceNetworks:
    spec = service.spec
    targets = {str(attachment["Target"]) for attachment in networks_of(spec)}
    return ServiceNetworks(
        str(spec["Name"]),
        on_network=replacement.existing is not None and replacement.existing.id in targets,
        on_parallel=replacement.parallel is not None and replacement.parallel.id in targets,
        known=names_in_hosts(spec),
        settings_saved=has_saved_settings(spec),
        suitable=update_settings_for_move(spec, service.keeps_order) is None,
        vip=(spec.get("EndpointSpec") or {}).get("Mode") != "dnsrr",
        has_aliases=any(attachment.get("Aliases") for attachment in networks_of(spec) if attachment["Target"] in replacement.ids),
    )


def _new_network(replacement: Replacement) -> Item:
    """Return the network after the replacement. Options that are not requested keep their values."""
    body = _new_network_body(replacement)
    return Item(replacement.requested.name, read(NETWORK, body), id=f"(new network {replacement.requested.name})", document=body)


def _new_network_body(replacement: Replacement) -> Json:
    """Return the body of POST /networks/create. After the removal of the old network, the label of the parallel one has the body."""
    existing, parallel = replacement.existing or replacement.former, replacement.parallel
    labels = (existing.document.get("Labels") or {}) if existing else {}
    owner = owner_label({**labels, **(replacement.requested.values.get("labels") or {})})
    base: Json = {"Name": replacement.requested.name, "CheckDuplicate": True, "Driver": "overlay", "Labels": owner}
    if existing:
        document = existing.document
        base.update({key: document[key] for key in ("Driver", "Scope", "Internal", "Attachable", "EnableIPv6") if document.get(key)})
        base["Options"] = _options_without_vnis(document)
        base["Labels"] = {**labels, **owner}
        base["IPAM"] = {"Config": (document.get("IPAM") or {}).get("Config") or []}
        if existing.values["ipam_driver"] != "default" or existing.values["ipam_opts"]:
            base["IPAM"].update(Driver=existing.values["ipam_driver"], Options=dict(existing.values["ipam_opts"]))
    elif parallel:
        base = saved_successor(parallel)
    values = dict(replacement.requested.values)
    vnis = kept_vnis(replacement.requested, existing) if existing else ()
    if vnis:
        values.setdefault("vnis", vnis)
    if "subnets" in values:
        values["subnets"] = complete_pools(values["subnets"], read(NETWORK, base)["subnets"])
    return write(NETWORK, values, base)


def saved_successor(parallel: Item) -> Json:
    """Return the body of the new network, from the label of the parallel one. Raises SwarmError for a newer format."""
    return read_json("successor", parallel.document["Labels"][SUCCESSOR_LABEL], f"network {parallel.name}, label {SUCCESSOR_LABEL}")


def _old_network_body(replacement: Replacement) -> Json:
    """Return the body that creates the removed network again."""
    old = replacement.existing or replacement.former
    body = _new_network_body(replace(replacement, requested=replace(replacement.requested, values={})))
    labels = old.document.get("Labels") if old else None
    return {**body, "Labels": dict(labels or {})}


def _options_without_vnis(document: Mapping[str, Any]) -> Json:
    """Return the driver options without the VNIs, which two networks cannot share."""
    return {name: value for name, value in (document.get("Options") or {}).items() if name != VNI_OPTION}


def _parallel_network(replacement: Replacement, current: UsedNetworks, new_network: Item, hosts: HostAddresses) -> Item | None:
    """Return the parallel network: like the new network, but with its own subnet. None if the default pools have no free subnet.

    It is internal if the old network is, because containers resolve names on non-internal networks first.
    """
    existing = replacement.existing or new_network
    subnet = replacement.requested.values.get("parallel_subnet")
    if not subnet and current.default_pools:
        used = [taken for item in (*current.items, new_network) for taken in subnets_of(item)]
        used += [host_subnet.subnet for host_subnet in hosts.used_subnets]
        used += [address for address in hosts.remote if "/" not in address]
        subnet = current.default_pools.last_free(_prefix_length(current, current.default_pools), used)
    if not subnet:
        return None
    stage = find_stage(replacement, current)
    attachable = containers_on(existing, current) or nodes_to_test(stage, current)
    body: Json = {
        "Name": parallel_name(replacement.requested.name),
        "CheckDuplicate": True,
        "Driver": "overlay",
        "Internal": bool(existing.document.get("Internal")),
        **({"Attachable": True} if attachable else {}),
        "Options": _options_without_vnis(new_network.document),
        "IPAM": {"Config": [{"Subnet": subnet}]},
        "Labels": {
            OWNER_LABEL: "true",
            PARALLEL_LABEL: replacement.requested.name,
            SUCCESSOR_LABEL: write_json("successor", new_network.document),
        },
    }
    if stage.is_direct:
        body["Labels"][DIRECT_LABEL] = "true"
    return Item(body["Name"], read(NETWORK, {"Scope": "swarm", **body}), id=f"(new network {body['Name']})", document=body)


def _prefix_length(current: UsedNetworks, pools: DefaultPools) -> int:
    """Return the prefix length of a subnet with room for the gateway, each node and service, and the old and new tasks."""
    needed = 3 + current.nodes + len(current.attachments) + sum(1 + 2 * service.progress.requested for service in current.services.values())
    for_test = 3 + 2 * current.nodes
    return min(pools.size, 32 - max(needed, for_test).bit_length())


def _resume_steps(replacement: Replacement, current: UsedNetworks, switched: Collection[str]) -> list[Step]:
    """After an interruption: wait for running updates, and retry paused ones. The `switched` services get a new update instead."""
    if not replacement.parallel:
        return []
    steps = []
    for name, service in current.services.items():
        # a service with a completed rollback continues from its current networks, and its next step waits for its old tasks
        if name in switched or service.settled or service.progress.updating == ROLLED_BACK[0]:
            continue
        if not any(attachment["Target"] in replacement.ids for attachment in networks_of(service.spec)):
            continue
        item = f"service {name}"
        if service.progress.stopped:
            move = ServiceMove(name, str(service.document["ID"]))
            steps.append(with_wait(Step("update", item, f"update {item}: retry the paused update", move, _impact(service)), service))
        else:
            steps.append(update_wait(service))
    return steps


def _step(stage: Stage, action: Action, replacement: Replacement, parallel: Item, new_network: Item, current: UsedNetworks) -> Step:
    """Return the step for an action."""
    if action.kind == CREATE_PARALLEL:
        step = create_step(parallel, dict(parallel.document), awaits=ALLOCATED + parallel.name)
        return replace(step, impact=_total_impact(stage, current))
    if action.kind == REMOVE and replacement.existing:
        return remove_step(replacement.existing, awaits=REMOVED + replacement.existing.id)
    if action.kind == CREATE:
        old = None if stage.parallel else _old_network_body(replacement)
        return create_step(new_network, dict(new_network.document), awaits=ALLOCATED + new_network.name, old=old)
    if action.kind == REMOVE_PARALLEL:
        call = Call("DELETE", f"/networks/{parallel.id}" if replacement.parallel else f"/networks/{parallel.name}")
        return Step("remove", f"network {parallel.name}", f"remove {describe_network(parallel)}", call, awaits=REMOVED + parallel.name)
    if action.kind in (CONNECT, DISCONNECT):
        return container_step(stage, action.kind, new_network, parallel)
    return _update_step(stage, action, current.services[action.service], new_network.name, parallel.name)


def _update_step(stage: Stage, action: Action, service: NetworkService, network: str, parallel: str) -> Step:
    name, identity, item = action.service, str(service.document["ID"]), f"service {action.service}"
    to_parallel = stage.network == OLD
    unmoved = ServiceMove(name, identity, keeps_order=service.keeps_order)
    if action.kind == SWITCH:
        move = replace(unmoved, joins=parallel, other=network, leaves=network)
        return Step("update", item, f"update {item}: move from network {network} to {parallel}", move, _impact(service))
    if action.kind == JOIN:
        joins, other = (parallel, network) if to_parallel else (network, parallel)
        known = known_after_join(name, stage)
        description = f"connect to network {joins}"
        if known:
            description += ", with the addresses of the other services in its hosts file"
        move = replace(unmoved, joins=joins, other=other, known=known, known_on=network)
    elif action.kind == LEAVE:
        leaves, other = (network, parallel) if to_parallel else (parallel, network)
        description = f"disconnect from network {leaves}"
        move = replace(unmoved, leaves=leaves, other=other)
    else:
        return Step("update", item, f"update {item}: restore its update_config", ServiceMove(name, identity, restores_settings=True))
    return with_wait(Step("update", item, f"update {item}: {description}", move, _impact(service)), service)


def _impact(service: NetworkService) -> str:
    order = "stop-first" if service.stops_first else "start-first"
    return f"replaces {_tasks(service)}, {order}" if service.progress.requested else ""


def _total_impact(stage: Stage, current: UsedNetworks) -> str:
    services = ", ".join(f"{service.name} ({_tasks(current.services[service.name])})" for service in stage.services)
    if stage.is_direct:
        return f"{INTERRUPTION}. {UPDATES - 1} rolling updates follow for each service: {services}"
    return f"{UPDATES * len(stage.services)} rolling updates follow, {UPDATES} for each service: {services}" if services else ""


def _tasks(service: NetworkService) -> str:
    count = service.progress.requested
    return "1 task" if count == 1 else f"{count} tasks"
