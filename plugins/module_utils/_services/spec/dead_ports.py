# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The published ports and the aliases that Docker accepts, and by which no client can ever reach the container."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import NamedTuple

from ..._base.core.plan import Problem
from ..._base.core.table import Document, dig
from ..._base.core.wording import list_names
from ..._networks.connectivity.untested_ports import LABEL as UNTESTED_LABEL
from ..._networks.connectivity.untested_ports import parse_entries
from ..._networks.definitions.traits import ON_PARENT, PREDEFINED_TRAITS, Traits, networks_of, traits_of, with_config
from .labels import accepts, labels_of, to_accept
from .names import Aliases, aliases_of
from .ports import Port, port_text, read_port


class Cause(NamedTuple):
    """Why a port or a name never answers."""

    reason: str
    fix: str


class DeadPort(NamedTuple):
    port: Port
    reason: str
    fix: str


def dead_ports(spec: Document, networks: Iterable[Document]) -> list[DeadPort]:
    """Return the ports in the spec of a service that can never work. `networks` are as the Engine returns them.

    The spec can have the ID or the name of a network. One that is not among the `networks` counts as one that works.
    """
    documents = list(networks)
    names: dict[str, str] = {network["Id"]: network["Name"] for network in documents}
    targets = [str(network["Target"]) for network in networks_of(spec)]
    used = [names.get(target, target) for target in targets]
    return dead_service_ports(_ports(spec), used, {network["Name"]: traits_of(network) for network in documents})


def without_bound(dead: Sequence[DeadPort], tasks: Iterable[Document]) -> list[DeadPort]:
    """Return those of the ports that no running task reports as bound. A node can have another config-only network than the manager."""
    running = [task for task in tasks if task["Status"]["State"] == "running"]
    bound = [read_port(raw) for task in running for raw in dig(task, ("Status", "PortStatus", "Ports")) or ()]
    return [
        each for each in dead if not any(each.port == port._replace(published=each.port.published and port.published) for port in bound)
    ]


def dead_port_problems(where: str, spec: Document, known: Mapping[str, Traits]) -> list[Problem]:
    """Return one problem for each cause, except for ports that no client needs. The spec has the names of its networks."""
    unused = parse_entries(labels_of(spec).get(UNTESTED_LABEL, "")).values()
    dead = dead_service_ports(_ports(spec), [network["Target"] for network in networks_of(spec)], known)
    dead = [each for each in dead if not any((each.port.published or each.port.target) in ports for ports in unused)]
    problems = []
    for cause, ports in by_cause(dead):
        numbers = ",".join(str(each.port.published or each.port.target) for each in dead if each.reason == cause.reason)
        fix = f"{cause.fix}. If no client needs it, add the label `{UNTESTED_LABEL}: {numbers}`"
        problems.append(Problem(where, f"{ports} will never answer: {cause.reason}", fix))
    return problems


def dead_alias_problems(where: str, spec: Document, known: Mapping[str, Traits]) -> list[Problem]:
    """Return the problem for the aliases that the user has written. A stack adds the short name of each service."""
    written = {}
    for network, aliases in aliases_of(spec, {}).items():
        written[network] = [alias for alias in aliases if not spec["Name"].endswith(f"_{alias}") and not accepts(spec, alias)]
    drivers = {name: traits.driver for name, traits in _traits_of(written, known).items()}
    cause = dead_aliases(spec["Name"], written, drivers)
    return [Problem(where, cause.reason, f"{cause.fix}. If no client needs it, {to_accept('ALIAS')}")] if cause else []


def has_route_by_port(spec: Document, known: Mapping[str, Traits]) -> bool:
    """Return whether the routing mesh connects a service to docker_gwbridge, although all its networks are internal."""
    names = [network["Target"] for network in networks_of(spec)]
    is_internal = bool(names) and all(name in known and known[name].internal for name in names)
    return is_internal and any(port.mode == "ingress" for port in _ports(spec))


def dead_aliases(service: str, aliases: Aliases, drivers: Mapping[str, str]) -> Cause | None:
    """Name the aliases of a service on bridge networks, which lack service discovery."""
    bridges = [name for name in aliases if drivers.get(name) == "bridge"]
    dead = sorted({alias for name in bridges for alias in aliases[name]})
    if len(bridges) < len(aliases):
        # a stack puts the short name of a service on all its networks
        dead = [alias for alias in dead if not service.endswith(f"_{alias}")]
    reason = f"{list_names(dead)} will never resolve on {', '.join(bridges)}: Docker has no names of services on a bridge network"
    return Cause(reason, "Use an overlay network") if dead else None


def by_cause(dead: Sequence[DeadPort]) -> list[tuple[Cause, str]]:
    """Return each cause with its ports as text."""
    causes: dict[Cause, list[str]] = {}
    for port, reason, fix in dead:
        causes.setdefault(Cause(reason, fix), []).append(port_text(port))
    return [(cause, f"{'port' if len(ports) == 1 else 'ports'} {list_names(ports)}") for cause, ports in causes.items()]


def _ports(spec: Document) -> list[Port]:
    return [read_port(raw) for raw in dig(spec, ("EndpointSpec", "Ports")) or ()]


def dead_service_ports(ports: Sequence[Port], used: Sequence[str], known: Mapping[str, Traits]) -> list[DeadPort]:
    """Return those of the ports, in the order of their spec, that can never work on the `used` networks."""
    in_host_mode = [port for port in ports if port.mode == "host"]
    if "host" in used:
        reason = "Docker maps no ports on the network host, where the program listens on the node itself"
        fix = "Set `published_port` to the target port, or use another network"
        return [DeadPort(port, reason, fix) for port in in_host_mode if port.published != port.target]
    unbound = why_unbound(used, known, in_mesh=len(in_host_mode) < len(ports))
    if unbound:
        fix = f"{unbound.fix}, or publish the port in the routing mesh, with `endpoint_mode: vip`"
        return [DeadPort(port, unbound.reason, fix) for port in in_host_mode]
    # moby executor/container: portBindings
    last = {(port.target, port.protocol): port for port in in_host_mode}
    dead = []
    for port in in_host_mode:
        bound = last[port.target, port.protocol]
        if port != bound:
            reason = f"Docker binds only one port in host mode to each target port, here {bound.published or 'one that it chooses'}"
            dead.append(DeadPort(port, reason, "Give each port its own target port, or publish the others in the routing mesh"))
    return dead


def _traits_of(names: Iterable[str], known: Mapping[str, Traits]) -> dict[str, Traits]:
    return {name: traits for name in names if (traits := PREDEFINED_TRAITS.get(name) or known.get(name))}


def why_unbound(
    used: Sequence[str], known: Mapping[str, Traits], in_mesh: bool = False, priorities: Mapping[str, int] | None = None
) -> Cause | None:
    """Return why Docker binds no port of the host for a container on these networks. None if it does, or if a network is not known.

    Only a bridge binds ports, and only if it is the gateway of the container. Of the networks with a gateway of their own, that with
    the highest priority is used, then one with IPv6, then the first by name. Without one, an overlay network brings docker_gwbridge
    (moby libnetwork: Endpoint.Less, needDefaultGW). Current Engines give a macvlan or ipvlan network without a parent no gateway.
    """
    traits = _traits_of(used, known)
    if not all(name in traits and traits[name].driver in ("overlay", "bridge", *ON_PARENT) for name in used):
        return None
    traits = {name: with_config(traits[name], known) for name in used}
    external = [name for name in used if not traits[name].internal]
    routed = [name for name in external if traits[name].has_parent or traits[name].driver not in ON_PARENT]
    if routed or in_mesh:
        external = routed
    external.sort(key=lambda name: (-(priorities or {}).get(name, 0), not traits[name].enable_ipv6, name))
    if used and not external and not in_mesh:
        reason = f"Docker binds no port of the host for a container that has only internal networks ({list_names(sorted(used))})"
        return Cause(reason, "Add a network that is not internal")
    gateway = next((name for name in external if traits[name].driver != "overlay"), None)
    if gateway and traits[gateway].driver in ON_PARENT:
        reason = f"Docker binds no port of the host for a container whose gateway is on the {traits[gateway].driver} network {gateway}"
        return Cause(reason, f"Remove the port and connect to the container's own address on {gateway}")
    return None
