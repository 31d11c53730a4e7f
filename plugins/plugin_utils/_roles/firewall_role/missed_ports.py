# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The ports that a limit is meant for, but misses: it names the target port or another protocol, or the port has moved away from it."""

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from ....module_utils._base.core.item import grouped
from ....module_utils._base.core.table import Document, Json, Unfit
from ....module_utils._base.core.wording import list_names
from ....module_utils._firewall.limits import ANY_CLIENT, by_port, named_ports, without
from ....module_utils._firewall.rules.model import Published, parse_published, port_range
from ....module_utils._services.spec.ports import Port, parse_ports
from ..._inventory.source import located, where
from ..._model.partial_entries import partial_entries
from ..._model.run import Run
from ..._model.variables import Variables
from ..entries import present
from ..services_role.ports import container_ports, listening_ports, ports_of, requested_services, swarm_ports
from .daemon_address import unbound_ports
from .limits import can_apply, deploys_services, limit_mistakes, limits_for, requested_limits

PORT_KEYS = ("name", "state", "publish")
SSH = Published("tcp", 22, {})
"""A limit for this port is that of the host, also before a run has read what listens there."""


class Verdict(NamedTuple):
    """The run refuses a port or a limit that it would add, and fails for those that exist."""

    problems: list[str]
    faults: list[str]


class Scope(NamedTuple):
    """The entries that a run applies on a host, and whether it `sets_limits` there."""

    services: Sequence[Json]
    containers: Sequence[Json]
    sets_limits: bool


class Limits(NamedTuple):
    """The limit of each port, by its number and protocol. `known` also has those that the run removes, and `later` does not."""

    known: Mapping[tuple[int, str], Published]
    later: Mapping[tuple[int, str], Published]


def listed_services(own: Variables, *keys: str) -> list[Json]:
    """Return the services of the inventory with their ports. Their other options can still be undefined."""
    return [*(partial_entries(own, "services_list", (*PORT_KEYS, *keys)).value or ()), *own.stack_services]


def listed_containers(own: Variables) -> list[Json]:
    return list(partial_entries(own, "containers_list", PORT_KEYS).value or ())


def judge_ports(run: Run, manager: str) -> Verdict:
    """Return what the limits miss among the ports of this run. A restart or a rollback applies no entry."""
    found = Verdict([], [])
    if run.own.from_swarm or "firewall" in run.skipped_tags:
        return found
    manager = manager or run.host
    if deploys_services(run) and run.changes_swarm:
        found.problems.extend(unbound_ports(run, manager))
    limited = [host for host in run.active if run.site[host].source("firewall_published") or run.info_of(host).get("_limits")]
    if not (limited or run.info_of(manager).get("_limits")):
        return found
    sets_limits = can_apply(run, "firewall")
    services: Sequence[Json] = []
    if deploys_services(run) and run.changes_swarm:
        services = requested_services(run.site[manager])
    elif sets_limits and (_idle_limits(run, manager, manager) or _limits_differ(run)):
        services = listed_services(run.site[manager])
    if deploys_services(run):
        found.problems.extend(moved_services(run.site[manager], run.info_of(manager), services))
    _judge_mesh(found, run, manager, services)
    for host in limited:
        containers = listed_containers(run.site[host]) if sets_limits or can_apply(run, "containers") else []
        _judge_host(found, run, manager, host, Scope(services, containers, sets_limits))
    return Verdict(*(list(dict.fromkeys(texts)) for texts in found))


def _limits_differ(run: Run) -> bool:
    """Return whether the nodes can have different limits, without the cost of their templates."""
    given = [own.raw.get(own.source("firewall_published")) for own in map(run.site.__getitem__, run.site.groups.hosts)]
    return any(limits != given[0] for limits in given)


def _judge_mesh(found: Verdict, run: Run, manager: str, services: Sequence[Json]) -> None:
    """Find the ports of the routing mesh that only some nodes limit. Each node answers them, wherever the tasks run."""
    if not services or not _limits_differ(run):
        return
    limits = {}
    for host in run.site.groups.hosts:
        own = run.site[host]
        # another play or tool can manage the limits of a host that was not read
        if not limit_mistakes(own) and own.value("firewall_state") != "absent" and (own.source("firewall_published") or run.info_of(host)):
            in_force = parse_published(run.info_of(host).get("_limits") or ())
            limits[host] = by_port(requested_limits(own) if own.source("firewall_published") else in_force)
    for name, port in ports_of(services).items():
        of_port = {host: own.get((port.published, port.protocol)) for host, own in limits.items()}
        limiting = [host for host, limit in of_port.items() if limit and not limit.is_public]
        lacking = [host for host, limit in of_port.items() if not limit]
        if port.mode == "host" or not (limiting and lacking):
            continue
        is_open = name in run.info_of(manager).get("_published", ())
        (found.faults if is_open else found.problems).append(
            f"swarm_published limits {name} on {list_names(limiting)}, but the routing mesh also answers on {list_names(lacking)}. "
            f"Move the limit to the group swarm. If that is intended, give these hosts {ANY_CLIENT.format(port.published, port.protocol)}."
        )


def all_ports(service: Json) -> Sequence[Port]:
    """Return also the ports that Docker chooses. The plan of the services reports one that is not valid."""
    try:
        return parse_ports(service.get("publish") or ())
    except Unfit, KeyError:
        return ()


def _judge_host(found: Verdict, run: Run, manager: str, host: str, scope: Scope) -> None:
    report = run.info_of(host)
    if can_apply(run, "containers"):
        found.problems.extend(moved_containers(run.site[host], report, scope.containers))
    ports = {**ports_of(scope.services), **container_ports(scope.containers)}
    existing = {*run.info_of(manager).get("_published", ()), *(listening_ports(report) if report.get("_listeners") else ())}
    in_force = parse_published(report.get("_limits") or ())
    limited = by_port(requested_limits(run.site[host]))
    unlimited = [port for port in ports.values() if (port.published, port.protocol) not in limited]
    numbers = {number for port in unlimited for number in (port.published, port.target)}
    for limit in _unused(_idle_limits(run, manager, host), list(ports.values())):
        if numbers.isdisjoint(limit.ports):
            continue
        is_new = scope.sets_limits and bool(without([limit], in_force))
        for name, text in _missed(run.site[host], limit, unlimited):
            (found.faults if name in existing and not is_new else found.problems).append(text)


def _idle_limits(run: Run, manager: str, host: str) -> list[Published]:
    """Return the limits of a host on whose ports nothing listens, and that the swarm does not publish."""
    report = run.info_of(host)
    listening = dict.fromkeys(listening_ports(report) if report.get("_listeners") else ())
    in_use = [*swarm_ports(run.info_of(manager)).values(), *swarm_ports({"_published": listening}).values()]
    limits = [limit for limit in requested_limits(run.site[host]) if not limit.is_public and limit.subject != SSH.subject]
    return _unused(limits, in_use)


def _unused(limits: Sequence[Published], ports: Sequence[Port]) -> list[Published]:
    """Return the limits that apply to none of these ports."""
    return without(limits, limits_for(limits, ports))


def _missed(own: Variables, limit: Published, unlimited: Sequence[Port]) -> Iterator[tuple[str, str]]:
    """Yield each open port whose target or number an idle limit has, with the message."""
    # a wide range that is reserved for later services has some target port by chance
    names_targets = {port.target for port in unlimited}.issuperset(limit.ports)
    source = own.source("firewall_published")
    for port in unlimited:
        if port.published in limit.ports:
            fix = f"Set `protocol: {port.protocol}`."
        elif names_targets and port.target in limit.ports:
            fix = f"A limit needs the published port, not the target port. Set `port: {port.published}`"
            fix += "." if port.protocol == limit.protocol else f" and `protocol: {port.protocol}`."
        else:
            continue
        # a deploy of single objects does not have the other entries
        if limits_for([limit], list(ports_of(listed_services(Variables(own.raw, own.template))).values())):
            return
        numbers = [port_range(entry["port"]) for entry in own.value("firewall_published")]
        index = next((index for index, listed in enumerate(numbers) if limit.port in listed), 0)
        name = f"{port.published}/{port.protocol}"
        reason = f"nothing publishes {limit.subject}, and {name} is open to any client."
        accept = f"If that is intended, add {ANY_CLIENT.format(port.published, port.protocol)}."
        yield name, located(where(own.raw, source, index), f"{source}: {reason} {fix} {accept}")


def moved_services(own: Variables, report: Document, services: Sequence[Json]) -> Iterator[str]:
    """Yield a problem for each port of these services that leaves its limit. `report` is that of a manager."""
    limits = _limits_of(own, report)
    for service in present(services):
        before = report.get("_service_ports", {}).get(service["name"], ())
        yield from _moves(limits, f"service {service['name']}", before, all_ports(service))


def moved_containers(own: Variables, report: Document, containers: Sequence[Json]) -> Iterator[str]:
    """Yield a problem for each port of these containers that leaves its limit. `report` is that of their host."""
    limits = _limits_of(own, report)
    held = grouped((holder, port) for port, holder in (report.get("_listeners") or {}).get("containers", {}).items())
    for container in present(containers):
        before = named_ports(held.get(container["name"], ()))
        yield from _moves(limits, f"container {container['name']}", before, list(container_ports([container]).values()))


def _limits_of(own: Variables, report: Document) -> Limits:
    listed, in_force = by_port(requested_limits(own)), by_port(parse_published(report.get("_limits") or ()))
    return Limits({**in_force, **listed}, listed if own.source("firewall_published") else in_force)


def _moves(limits: Limits, subject: str, before: Sequence[Json], after: Sequence[Port]) -> Iterator[str]:
    """Yield a problem for each new port without a limit that replaces a limited one."""
    kept = {(port.published, port.protocol) for port in after}
    existing = {(old["port"], old["protocol"]) for old in before}
    opened = [
        port for port in after if (port.published, port.protocol) not in existing and (port.published, port.protocol) not in limits.later
    ]
    for old in before:
        limit = limits.known.get((old["port"], old["protocol"]))
        if not limit or limit.is_public or (old["port"], old["protocol"]) in kept:
            continue
        # a user who deletes a port with its limit can add one for another purpose
        is_retired = (old["port"], old["protocol"]) not in limits.later
        for port in opened:
            if old.get("target") in (None, port.target) or (port.published and not is_retired):
                yield moved_message(subject, f"{old['port']}/{old['protocol']}", port)


def moved_message(subject: str, old: str, port: Port) -> str:
    """Return the refusal of a port that moves away from its limit."""
    if not port.published:
        reason = f"it moves from the limited port {old} to one that Docker chooses, which any client can reach"
        return f"{subject}: {reason}. Give it a fixed port, and add that to swarm_published."
    return (
        f"{subject}: it moves from the limited port {old} to {port.published}/{port.protocol}, which any client can reach. "
        f"Add this port to swarm_published. To open it on purpose, add {ANY_CLIENT.format(port.published, port.protocol)}."
    )


def missed_limits(run: Run) -> list[str]:
    """Return each limit that misses its port, from the inventory alone."""
    return [text for texts in judge_ports(run, run.host) for text in texts]
