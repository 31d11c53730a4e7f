# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Single requests that the controller plans and judges. A test of isolation needs the outcomes of several hosts."""

from __future__ import annotations

import ipaddress
import json
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any, NamedTuple

ICMP, TCP, UDP, NAME = "ping", "tcp", "udp", "dns"
_UPSTREAM = re.compile(r"^# ExtServers: \[(.*)\]", re.MULTILINE)


class Attempt(NamedTuple):
    """A request to the `target`, which is an address or a name. It starts in a container, in a namespace of Docker, or on the host.

    A name counts as reached if it resolves to one of the `addresses`. A `contained` request must not leave the containers of this host.
    One that is `expected` to arrive has a longer timeout, and a `required` one is repeated if it fails.
    """

    kind: str
    target: str
    port: int = 0
    container: str = ""
    namespace: str = ""
    addresses: tuple[str, ...] = ()
    contained: bool = False
    expected: bool = False
    required: bool = False

    @property
    def key(self) -> str:
        """Return the attempt as text. The module returns each outcome under this key."""
        return json.dumps(self, separators=(",", ":"))

    def __str__(self) -> str:
        if self.kind in (TCP, UDP):
            host = f"[{self.target}]" if ":" in self.target else self.target
            return f"{host}:{self.port}/{self.kind}"
        return f"ping to {self.target}" if self.kind == ICMP else f"name {self.target}"


@dataclass(frozen=True)
class Outcome:
    """`reached` is None if the request was not sent, or shows nothing. `source` is the address from which a TCP connection started."""

    reached: bool | None
    detail: str
    source: str = ""


def parse_attempts(text: str) -> list[Attempt]:
    """Return the attempts in a JSON list."""
    attempts = [Attempt(*values) for values in json.loads(text or "[]")]
    return [attempt._replace(addresses=tuple(attempt.addresses)) for attempt in attempts]


class NextHop(NamedTuple):
    """`gateway` is empty for a destination on the link."""

    interface: str
    gateway: str


class Routing(NamedTuple):
    """The IPv4 routes of a namespace by their destination, and its interfaces as `netlink.links` returns them."""

    routes: Sequence[tuple[str, NextHop]]
    links: Mapping[str, Mapping[str, Any]]

    def route(self, address: str) -> NextHop | None:
        """Return the route with the longest prefix."""
        target = ipaddress.ip_address(address)
        networks = [(ipaddress.ip_network(destination), route) for destination, route in self.routes]
        matching = [(network.prefixlen, route) for network, route in networks if target in network]
        if not matching:
            return None
        _prefix_length, longest = max(matching, key=lambda match: match[0])
        return longest

    def is_virtual(self, interface: str) -> bool:
        """Return whether only containers are behind an interface: it is a veth pair, or a bridge of such pairs."""
        link = self.links[interface]
        if link["kind"] != "bridge":
            return bool(link["kind"] == "veth")
        ports = [port for port in self.links.values() if port["master"] == link["index"]]
        return all(port["kind"] == "veth" for port in ports)


def hop_limit(address: str, container: Routing, host: Routing) -> int | None:
    """Return the TTL with which a packet of a container reaches every container that has this address, but no network outside of the host.

    The host would forward it to its default gateway like any other. With a TTL of 1 it drops the packet, which shows that it knows no
    other way. None if the first hop is already outside, as on a macvlan network.
    """
    first = container.route(address)
    if first is None:
        return 1
    if not container.is_virtual(first.interface):
        return None
    own = {cidr.partition("/")[0] for link in host.links.values() for cidr in link["addresses"]}
    if first.gateway not in own:
        return 2
    second = host.route(address)
    return 2 if second and not second.gateway and host.is_virtual(second.interface) else 1


def upstream_servers(of_container: str, of_host: str) -> int:
    """Return how many servers Docker asks for a name that it does not know, from the resolv.conf of a container and of its host.

    Since 26.0, Docker lists them in a comment. Before, it takes those of the host, or two public ones.
    """
    listed = _UPSTREAM.search(of_container)
    if listed:
        return max(1, len(listed[1].split()))
    return max(2, len(re.findall(r"^nameserver\s", of_host, re.MULTILINE)))
