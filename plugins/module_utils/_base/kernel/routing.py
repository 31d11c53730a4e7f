# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Describes routes and rules as `ip` does, and changes routes. Each function works in the namespace of its thread.

Rules and changes raise MissingLibrary without pyroute2. All raise OSError if the kernel does not answer.
"""

from __future__ import annotations

import errno
import ipaddress
import socket
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from typing import Any, NamedTuple

from ..core.errors import MissingLibrary
from .routes import MAIN, Route, all_routes, route_to, table_name

INVERTED = 0x2
ACTIONS = {2: "goto", 3: "nop", 6: "blackhole", 7: "unreachable", 8: "prohibit"}
"""The flag `not` of a rule, and its actions other than a lookup (linux/fib_rules.h)."""
KINDS = {2: "local", 3: "broadcast", 6: "blackhole", 7: "unreachable", 8: "prohibit", 9: "throw"}
BY_KERNEL = 2
"""The types of routes other than unicast, and RTPROT_KERNEL."""
ONLINK = 4
"""RTNH_F_ONLINK: the gateway is on the link, although no subnet of the interface contains it."""
RANGES = {"uidrange": "FRA_UID_RANGE", "sport": "FRA_SPORT_RANGE", "dport": "FRA_DPORT_RANGE"}
UNSET = (None, 0xFFFFFFFF, -1)


class PolicyRule(NamedTuple):
    """`table` is empty if the rule looks up none. `text` has its selectors and its action as `ip rule` shows them."""

    priority: int
    table: str
    text: str
    selectors: Mapping[str, str]
    action: str


@contextmanager
def _kernel() -> Iterator[Any]:
    try:
        # the import takes longer than everything else that most modules do
        from pyroute2 import IPRoute, NetlinkError
    except ImportError:
        raise MissingLibrary("pyroute2", "python3-pyroute2") from None
    try:
        with IPRoute() as kernel:
            yield kernel
    except NetlinkError as error:
        raise OSError(error.code, "the kernel refused a netlink request") from None


def described_routes() -> list[str]:
    """Describe the IPv4 routes of all tables as `ip route` does, except the kernel's for the host's addresses."""
    names = dict(socket.if_nameindex())
    routes = all_routes(socket.AF_INET)
    return [described(route, names) for route in routes if (route.protocol, table_name(route.table)) != (BY_KERNEL, "local")]


def described(route: Route, names: Mapping[int, str]) -> str:
    """Describe a route. `names` are the interfaces by their index."""
    parts = {
        "via": " and ".join(filter(None, route.gateways)),
        "dev": len(route.gateways) == 1 and names.get(route.interface_index),
        "table": route.table != MAIN and table_name(route.table),
        "src": route.source,
        "metric": route.metric,
        "mtu": route.mtu,
        "advmss": route.advmss,
    }
    subnet = "default" if route.subnet.endswith("/0") else route.subnet
    words = [f"{name} {value}" for name, value in parts.items() if value]
    return " ".join((KINDS.get(route.kind, ""), subnet, *words)).strip()


def rules(family: int = socket.AF_INET) -> list[PolicyRule]:
    """Return the rules in order."""
    with _kernel() as kernel:
        return _rules(kernel, family)


def _rules(kernel: Any, family: int) -> list[PolicyRule]:
    """Return a family's rules; none without policy routing."""
    from pyroute2 import NetlinkError

    try:
        return [_rule(rule) for rule in kernel.get_rules(family=family) if rule["family"] == family]
    except NetlinkError:
        return []


def _rule(rule: Any) -> PolicyRule:
    def subnet(name: str, length: str) -> str:
        address = rule.get_attr(name)
        host_length = 128 if address and ":" in address else 32
        return f"{address}/{rule[length]}" if address and rule[length] != host_length else address

    mark, mask, suppressed = (rule.get_attr(name) for name in ("FRA_FWMARK", "FRA_FWMASK", "FRA_SUPPRESS_PREFIXLEN"))
    # the rule of a VRF takes the table from the interface
    table = "" if rule["action"] in ACTIONS or rule.get_attr("FRA_L3MDEV") else table_name(rule.get_attr("FRA_TABLE") or rule["table"])
    source = "not from" if rule["flags"] & INVERTED else "from"
    mask_text = "" if mask in UNSET else f"/{mask:#x}"
    parts = {
        source: subnet("FRA_SRC", "src_len") or "all",
        "to": subnet("FRA_DST", "dst_len"),
        "tos": rule["tos"] and hex(rule["tos"]),
        "fwmark": (mark or mask) and f"{mark or 0:#x}{mask_text}",
        "iif": rule.get_attr("FRA_IIFNAME"),
        "oif": rule.get_attr("FRA_OIFNAME"),
        "ipproto": rule.get_attr("FRA_IP_PROTO"),
        **{name: _range(rule.get_attr(attribute)) for name, attribute in RANGES.items()},
        "l3mdev": rule.get_attr("FRA_L3MDEV"),
        "lookup": table,
        "suppress_prefixlength": "" if suppressed in UNSET else str(suppressed),
    }
    selectors = {name: str(value) for name, value in parts.items() if value}
    action = ACTIONS.get(rule["action"], "")
    words = [*(f"{name} {value}" for name, value in selectors.items()), action]
    return PolicyRule(rule.get_attr("FRA_PRIORITY") or 0, table, " ".join(words).strip(), selectors, action)


def _range(numbers: str | None) -> str:
    """Convert pyroute2's FIRST:LAST."""
    return "-".join(dict.fromkeys(str(numbers or "").split(":")))


def set_source(address: str, source: str) -> None:
    """Add a route to one address that takes the same way as before, with another source address. Raises OSError."""
    route = route_to(address)
    if route is None:
        raise OSError(f"there is no route to {address}")
    way: dict[str, Any] = {"dst": str(ipaddress.ip_network(address)), "prefsrc": source, "oif": route.interface_index, "table": route.table}
    if ":" in route.gateway and ":" not in address:
        way["via"] = {"family": socket.AF_INET6, "addr": route.gateway}
    elif route.gateway:
        way["gateway"] = route.gateway
    if route.mtu:
        way["metrics"] = {"mtu": route.mtu}
    try:
        _replace_route(way)
    except OSError as error:
        if not route.gateway or error.errno not in (errno.ENETUNREACH, errno.EHOSTUNREACH):
            raise
        # the kernel uses this gateway, and a lookup does not show the flag that allows it
        _replace_route({**way, "flags": ONLINK})


def _replace_route(way: Mapping[str, Any]) -> None:
    with _kernel() as kernel:
        from pyroute2 import NetlinkError

        try:
            kernel.route("replace", **way)
        except NetlinkError as error:
            raise OSError(*error.args) from None
