# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks of docker_gwbridge, through which containers reach other networks, and of the number of ports that a bridge has."""

import shlex
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from ipaddress import ip_network

from ....module_utils._base.core.bridge_subnets import SMALLEST_SUMMARY
from ....module_utils._base.core.values import overlap
from ....module_utils._diagnosis.evidence.cluster import GWBRIDGE, MESH, Cluster, HostState, addresses_of
from ....module_utils._firewall.ruleset.matches import inside
from ....module_utils._hosts.settings import files
from ..._members.uplink import DEFAULT_ROUTES, uplink
from ..findings.cases import BALANCER, INTERFACE, NAMES, PORT, SIZE, TASKS, Case
from ..findings.model import HINT, Command, Finding, Note, Repair, listed, observed, run_on, run_playbook, variables
from ..findings.repairs import RESTART, RESTART_FIX, link_up, repair, text

MAX_PORTS = 1000
"""A Linux bridge has 1024 ports (BR_PORT_BITS in net/bridge/br_private.h)."""
BROKEN = observed("the host cannot forward packets through the bridge")
SPARE_SUBNETS = tuple(f"{prefix}.{third}.0/22" for prefix in ("172.31", "192.168", "10.255", "198.18") for third in range(240, 200, -4))
"""Each has an address for all ports of a bridge."""


def _case(host: HostState, identity: str, seen: str, expected: str, cause: str, impact: str, change: Repair | None, fix: str = "") -> Case:
    finding = Finding(identity, host.name, GWBRIDGE, seen, expected, cause, impact, text(change, fix), change)
    if identity == "F08":
        # a smaller MTU of the overlay networks does not change this bridge
        return Case(finding, SIZE, frozenset((host.name,)), frozenset((GWBRIDGE,)))
    # the rules of Docker are tested with packets from the address of the bridge
    effects = frozenset(("F61",) if identity == "F21" else ())
    return Case(finding, INTERFACE, frozenset((host.name,)), causes=frozenset((PORT, INTERFACE, BALANCER, TASKS, NAMES)), effects=effects)


def check_gwbridge(cluster: Cluster) -> Iterator[Case]:
    """Check the state, the address, the MTU and the subnet of docker_gwbridge."""
    for host in cluster.active:
        yield from _taken_ports(host)
        yield from (replace(case, closes=(host.name, MESH)) for case in bridge_faults(host))
        if host.gwbridge in host.links:
            subnets = host.networks.get(GWBRIDGE, {}).get("subnets", ())
            yield from _surroundings(cluster, host, host.links[host.gwbridge]["mtu"], subnets)


def _managed_ports(host: HostState) -> list[str]:
    """Return the interfaces that belong in docker_gwbridge, and that a network manager has taken."""
    subnets = host.networks.get(GWBRIDGE, {}).get("subnets", ())
    legs = (leg for state in host.namespaces.values() for leg in state["links"].values())
    ends = {(leg["peer"], leg["index"]) for leg in legs if any(inside(own, subnet) for own in addresses_of(leg) for subnet in subnets)}
    return [name for name in sorted(host.kernel.get("managed") or ()) if (host.links[name]["index"], host.links[name]["peer"]) in ends]


def _taken_ports(host: HostState) -> Iterator[Case]:
    """Report the network manager that removes interfaces from the bridge. It would also remove that of each new task."""
    managed = _managed_ports(host)
    removed = [name for name in managed if not host.links[name]["master"]]
    if not removed or host.gwbridge not in host.links:
        return
    cause, fix, commands = _exclusion(host, removed[0], managed)
    returns = [("ip", "link", "set", "dev", name, "master", host.gwbridge) for name in removed]
    impact = "containers do not reach other networks, and published ports do not answer"
    seen = f"the interfaces {listed(removed)} of containers are not in the bridge"
    case = _case(host, "F105", seen, "", cause, impact, repair(*returns))
    yield replace(case, finding=replace(case.finding, fix=fix, commands=commands + run_on(host.name, *returns), outside_docker=True))


def _exclusion(host: HostState, name: str, managed: Sequence[str]) -> tuple[str, str, tuple[Command, ...]]:
    """Return the manager of an interface as a cause, and the fix with the file that the role host writes."""
    manager = host.kernel["managed"][name]
    program = manager["unit"].removesuffix(".service")
    cause = f"{program} manages the interfaces of containers" + (f", because {manager['file']} matches them" if manager["file"] else "")
    fix = f"Make {program} ignore the interfaces of Docker, and keep `host_interfaces_unmanaged: true`"
    path, content = files.NETWORKMANAGER_FILE, files.networkmanager_text()
    reload = [("systemctl", "reload", program), *(("nmcli", "device", "set", each, "managed", "no") for each in managed)]
    if manager["unit"] == files.NETWORKD:
        path, content, reload = files.NETWORKD_FILE, files.networkd_text(), [("networkctl", "reload")]
        fix += ". The reload also applies other changed files, which can remove the addresses of keepalived"
    write = Command((host.name,), f"printf '%s\\n' {shlex.join(content.splitlines())} > {path}")
    return cause, fix, (write, *run_on(host.name, *reload))


def bridge_faults(host: HostState) -> Iterator[Case]:
    """Yield why no packet passes docker_gwbridge."""
    impact = "containers do not reach other networks, ports that services publish do not answer, and new tasks can fail"
    link, settings = host.links.get(host.gwbridge), host.networks.get(GWBRIDGE)
    if link is None:
        yield _case(host, "F21", "the bridge is missing", "each node has it", BROKEN, impact, RESTART, RESTART_FIX)
    elif not link["up"]:
        yield _case(host, "F21", "the bridge is down", "it is up", BROKEN, impact, link_up(host.gwbridge))
    elif settings and any(settings["gateways"][:1]) and settings["gateways"][0] not in addresses_of(link):
        address = f"{settings['gateways'][0]}/{settings['subnets'][0].rpartition('/')[2]}"
        change = repair(("ip", "address", "add", address, "dev", host.gwbridge))
        yield _case(host, "F21", f"it does not have the address {address}", address, BROKEN, impact, change)
    elif settings:
        yield from _routes(host, settings["subnets"], impact)


def _routes(host: HostState, subnets: Sequence[str], impact: str) -> Iterator[Case]:
    """Check the route of the host to its containers."""
    routes = host.kernel["routes"]
    for subnet in subnets:
        if ":" in subnet or subnet in routes:
            continue
        change = repair(("ip", "route", "add", subnet, "dev", host.gwbridge))
        yield _case(host, "F21", f"the host has no route to its subnet {subnet}", "a route", BROKEN, impact, change)


def _surroundings(cluster: Cluster, host: HostState, mtu: int, subnets: Sequence[str]) -> Iterator[Case]:
    """Check the interface and the routes to other networks."""
    routes = (host.evidence.get("addresses") or {}).get("routes") or ()
    outward = uplink(routes)
    smaller = host.links[outward]["mtu"] if outward in host.links else mtu
    if smaller < mtu:
        seen, expected = f"its MTU is {mtu}, but {outward} has only {smaller}", f"{smaller} or less"
        cause, impact = "Docker creates the bridge with an MTU of 1500", "large packets from containers to other networks can be lost"
        yield _recreated(_case(host, "F08", seen, expected, cause, impact, None), "mtu", smaller)
    taken = [route for route, is_wide in _overlapping_routes(host) if not is_wide]
    if taken:
        seen = f"its subnet {', '.join(subnets)} overlaps the route to {listed(taken)}"
        cause = "Docker checks the routes only when it creates the bridge"
        impact = "containers or this host do not reach these addresses"
        case = _case(host, "F20", seen, "a subnet that no route uses", cause, impact, None, "Remove the route, or make it narrower")
        free = _free_subnet(cluster)
        yield _recreated(case, "subnet", free) if free else case


def _overlapping_routes(host: HostState) -> Iterator[tuple[str, bool]]:
    """Yield each route that overlaps the bridge, and whether it is a wide one around it, such as 172.16.0.0/12."""
    subnets = host.networks.get(GWBRIDGE, {}).get("subnets", ())
    for route in (host.evidence.get("addresses") or {}).get("routes") or ():
        sizes = [ip_network(own, strict=False).num_addresses for own in subnets if overlap(route["subnet"], own)]
        if sizes and route["interface"] != host.gwbridge and route["subnet"] not in DEFAULT_ROUTES:
            size = ip_network(route["subnet"]).num_addresses
            yield f"{route['subnet']} on {route['interface']}", size >= SMALLEST_SUMMARY and size > max(sizes)


def bridge_hints(cluster: Cluster) -> Iterator[Note]:
    """Name the bridges inside of a wide route, most of whose addresses are not in use, and those whose ports another program manages."""
    hosts: dict[str, list[str]] = {}
    for host in cluster.active:
        managed = _managed_ports(host)
        if managed and all(host.links[name]["master"] for name in managed):
            cause, fix, commands = _exclusion(host, managed[0], managed)
            yield Note(HINT, host.name, GWBRIDGE, f"{cause}, and can remove new ones from the bridge. {fix}", commands=commands)
        for route in (route for route, is_wide in _overlapping_routes(host) if is_wide):
            hosts.setdefault(route, []).append(host.name)
    for route, names in hosts.items():
        effect = "If another machine is in its subnet, set a free `subnet` in swarm_gwbridge, and `host_gwbridge_replace: drained`"
        yield Note(HINT, listed(names), GWBRIDGE, f"inside of the route to {route}. {effect}")


def _free_subnet(cluster: Cluster) -> str:
    used = {route["subnet"] for host in cluster.active for route in (host.evidence.get("addresses") or {}).get("routes") or ()}
    used.difference_update(DEFAULT_ROUTES)
    used.update(cluster.swarm.get("pools") or (), *(network["subnets"] for network in cluster.networks))
    return next((subnet for subnet in SPARE_SUBNETS if not any(overlap(subnet, other) for other in used)), "")


def _recreated(case: Case, option: str, value: object) -> Case:
    """Give a case the fix that recreates the bridge with another value."""
    fix = f"Recreate the bridge, which drains the node and restarts Docker. Also set `{option}: {value}` in `swarm_gwbridge` of this host"
    settings = variables(host_gwbridge={option: value}, host_gwbridge_replace="drained")
    commands = run_playbook("site", "--tags", "host", "--limit", case.finding.host, *settings)
    return replace(case, finding=replace(case.finding, fix=fix, commands=commands))


def check_bridge_ports(cluster: Cluster) -> Iterator[Case]:
    """Report bridges without a free port for another container."""
    for host in cluster.active:
        for namespace, links in (("", host.links), *((name, state["links"]) for name, state in host.namespaces.items())):
            names = {link["index"]: name for name, link in links.items() if link["kind"] == "bridge"}
            for bridge, count in Counter(link["master"] for link in links.values() if link["master"] in names).items():
                if count >= MAX_PORTS:
                    finding = Finding(
                        id="F22",
                        host=host.name,
                        subject=f"bridge {names[bridge]}" + (f" in {namespace}" if namespace else ""),
                        seen=f"{count} interfaces are connected to it",
                        expected=f"fewer than {MAX_PORTS}, since a Linux bridge has 1024 ports",
                        cause=f"each container needs a port, and the host runs {len(host.evidence['containers'])}",
                        impact="new containers on this host do not start, or have no network",
                        fix="Run fewer containers on this host: add a node, or set `placement.replicas_max_per_node`",
                    )
                    yield Case(finding, INTERFACE, frozenset((host.name,)), causes=frozenset((TASKS,)))
