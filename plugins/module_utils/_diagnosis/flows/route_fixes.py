# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Chooses the fix for a route. A VPN or a second uplink keeps all other traffic."""

from __future__ import annotations

import ipaddress
import re
import shlex
from collections.abc import Iterator

from ..._base.core.bridge_subnets import GWBRIDGE
from ..._firewall.ruleset.matches import inside
from .follow import Stop
from .model import NOT_FORWARDED, REVERSE_PATH, Fix
from .routes import MAIN, STRICT, Routing, TableEntry

MARK_BITS, FIRST_MARK = 0x0F000000, 0x01000000
"""Docker's IPsec, Tailscale, wg-quick and Kubernetes use lower bits."""
FIRST_TABLE = 7900
AT_BOOT = "To keep the change, also make it in the network configuration of the host"


def parameter_of(stop: Stop) -> str:
    """Return the kernel parameter at which a packet ends, "" for a route."""
    name = {NOT_FORWARDED: "forwarding", REVERSE_PATH: "rp_filter"}.get(stop.kind)
    return _parameter(stop.packet.incoming or "", name, stop.packet.family) if name else ""


def route_fix(stop: Stop, routing: Routing) -> Fix:
    """Return how to give a packet its right route."""
    fix = _fix(stop, routing)
    if not routing.is_ipv6:
        return fix
    return Fix(fix.advice, [re.sub("^iptables", "ip6tables", re.sub("^ip ", "ip -6 ", line)) for line in fix.commands])


def ignored_advertisements(stop: Stop, routing: Routing) -> str:
    """Return why a host has no route at all for a reply, if the kernel has dropped that of its router."""
    if any(stop.choice) or not routing.ignores_routers(stop.expected):
        return ""
    return f"{stop.expected} has no IPv6 default route. With forwarding and accept_ra=1, the kernel ignores router advertisements"


def _fix(stop: Stop, routing: Routing) -> Fix:
    route, rule = stop.choice
    if ignored_advertisements(stop, routing):
        advice = f"Docker turns forwarding on for IPv6 networks, so accept them also then. The next one brings the route. {AT_BOOT}"
        return Fix(advice, [_line(f"sysctl -w {_parameter(stop.expected, 'accept_ra', 6)}=2")])
    if stop.kind == REVERSE_PATH:
        return Fix("Make the filter loose. Set `host_rp_filter: 2` to keep it", [_line(f"sysctl -w {parameter_of(stop)}=2")])
    if stop.kind == NOT_FORWARDED:
        return Fix(f"Turn forwarding on. {AT_BOOT}", [_line(f"sysctl -w {parameter_of(stop)}=1")])
    if route and _is_taken(route, routing):
        advice = "Delete the route. A DHCP client or a network manager takes interfaces of Docker for network cards"
        taken = [other for other in routing.covering(stop.packet.destination) if _is_taken(other, routing)]
        return Fix(f"{advice}, so make it ignore veth*, docker* and br-*", list(map(_deletion, taken)))
    if stop.expected in routing.networks:
        return _to_bridge(stop, routing)
    if route and routing.is_dead_end(route.interface):
        return _overlap(stop, route, routing)
    if route and route.rejects and (route.length > 1 or not stop.expected):
        return Fix(f"Delete the route. {AT_BOOT}", [_deletion(route)])
    if rule and not route:
        return Fix(f"Delete the rule. {AT_BOOT}", [_line(f"ip rule del pref {rule.priority} {rule.text}")])
    if not stop.expected:
        return Fix("Add a route to this address in the network configuration of the host")
    advice = f"Let the replies of published ports leave where their requests arrive. {_to_keep(route, routing)}"
    return Fix(advice, list(_way_back(stop, routing)))


def _is_taken(route: TableEntry, routing: Routing) -> bool:
    """Return whether Docker cannot have added a route to one of its interfaces: it has none to a port, and no default route."""
    if not routing.is_dead_end(route.interface):
        return False
    return routing.links[route.interface]["kind"] == "veth" or (route.interface in routing.networks and not route.length)


def _to_bridge(stop: Stop, routing: Routing) -> Fix:
    address = stop.packet.destination
    subnet = ipaddress.ip_interface(routing.bridge_of(address)[1]).network
    route = stop.choice.route
    if not any(other.interface == stop.expected and other.table == MAIN for other in routing.covering(address)):
        return Fix("Restore the route to the bridge", [_line(f"ip route replace {subnet} dev {stop.expected}")])
    if route and route.table == MAIN:
        return Fix(f"Delete the route, or move {stop.expected} to a free subnet. {_to_keep(route, routing)}", [_deletion(route)])
    command = f"ip rule add pref {_priority(routing)} to {subnet} lookup main"
    return Fix(f"Route the subnet of {stop.expected} by the main table. {_to_keep(route, routing)}", [command])


def _overlap(stop: Stop, route: TableEntry, routing: Routing) -> Fix:
    bridge = route.interface
    network = routing.networks.get(bridge)
    is_empty = all(link["master"] != routing.links[bridge]["index"] for link in routing.links.values())
    if network and is_empty and network not in ("bridge", GWBRIDGE):
        advice = "No running container uses the network. Remove it, and give it a free subnet if you create it again"
        return Fix(advice, [shlex.join(("docker", "network", "rm", network))])
    advice = f"Move {f'network {network}' if network else bridge} to a free subnet"
    if is_empty:
        return Fix(f"{advice}. Until then, delete its route", [_deletion(route)])
    others = (other for other in routing.covering(stop.packet.destination) if other.table == MAIN and not other.kind)
    outward = next((other for other in others if other.interface != bridge and stop.expected in ("", other.interface)), None)
    if outward:
        return Fix(f"{advice}. Until then, route these packets past it", list(_past_bridge(stop, route, outward, routing)))
    if stop.expected:
        return Fix(f"{advice}. Until then, let the replies leave where their requests arrive", list(_way_back(stop, routing)))
    return Fix(advice)


def _past_bridge(stop: Stop, route: TableEntry, outward: TableEntry, routing: Routing) -> Iterator[str]:
    """Send all packets of other containers for the subnet of a bridge outward. The host must still reach new containers on it."""
    packet = stop.packet
    if not packet.incoming:
        yield _line(f"ip route replace {packet.destination} {_next_hop(outward)}")
        return
    yield _line(f"ip route replace {route.subnet} {_next_hop(outward)} table {FIRST_TABLE}")
    # the ports that its containers publish lead to these addresses
    yield from (_line(f"ip route replace throw {own} table {FIRST_TABLE}") for own in routing.containers if inside(own, route.subnet))
    yield _line(f"ip rule add pref {_priority(routing)} iif {packet.incoming} to {route.subnet} lookup {FIRST_TABLE}")


def _way_back(stop: Stop, routing: Routing) -> Iterator[str]:
    """Mark the connections that arrive on an interface, and route their replies by this mark.

    A rule for the address of the host would not match: a reply has that of its container until it is routed.
    """
    interface, bridge = stop.expected, stop.packet.incoming
    cards = [name for name in dict.fromkeys(routing.addresses.values()) if name not in routing.networks]
    number = [*cards, interface].index(interface) % 15 + 1
    mark = f"{number * FIRST_MARK:#x}/{MARK_BITS:#x}"
    table = MAIN
    in_main = routing.best(MAIN, stop.packet.destination)
    if not in_main or in_main.interface != interface:
        table = str(FIRST_TABLE + number)
        own = [route for route in routing.routes if route.interface == interface and not route.kind]
        for route in sorted(own, key=lambda route: -route.length):
            yield _line(f"ip route replace {route.subnet} {_next_hop(route)} table {table}")
    if not bridge:
        # docker-proxy answers from the address of the host
        yield f"ip rule add pref {_priority(routing)} from {stop.packet.source} lookup {table}"
        return
    yield f"ip rule add pref {_priority(routing)} fwmark {mark} lookup {table}"
    yield _line(f"iptables -t mangle -A FORWARD -i {interface} -m conntrack --ctstate DNAT --ctdir ORIGINAL -j CONNMARK --set-mark {mark}")
    yield _line(f"iptables -t mangle -A PREROUTING -i {bridge} -m connmark --mark {mark} -j MARK --set-mark {mark}")
    wrong = stop.choice.route
    # even the loose filter needs some route to the client
    if routing.rp_filter(interface) and (not wrong or wrong.rejects):
        yield _line(f"sysctl -w {_parameter('all', 'rp_filter')}=0 {_parameter(interface, 'rp_filter')}=0")
    elif routing.rp_filter(interface) == STRICT:
        yield _line(f"sysctl -w {_parameter(interface, 'rp_filter')}=2")


def _to_keep(route: TableEntry | None, routing: Routing) -> str:
    if not route or not routing.is_tunnel(route.interface):
        return AT_BOOT
    if routing.links[route.interface]["kind"] == "wireguard":
        return f"To keep the change, add the commands as PostUp to /etc/wireguard/{route.interface}.conf"
    return f"To keep the change, run the commands after each start of {route.interface}"


def _priority(routing: Routing) -> int:
    """Return a priority before all rules of other programs."""
    return min((rule.priority for rule in routing.rules if rule.priority), default=2) - 1


def _parameter(interface: str, name: str, family: int = 4) -> str:
    return f"net.ipv{family}.conf.{interface.replace('.', '/')}.{name}"


def _next_hop(route: TableEntry) -> str:
    return f"via {route.gateway} dev {route.interface} onlink" if route.gateway else f"dev {route.interface}"


def _deletion(route: TableEntry) -> str:
    return _line(f"ip route del {route.text}")


def _line(command: str) -> str:
    """Quote the words of a command. The name of an interface can have any character but a space."""
    return shlex.join(command.split())
