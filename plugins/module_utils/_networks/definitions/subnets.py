# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The option `subnets` of a network, and IPAM/Config in the Engine's JSON."""

from __future__ import annotations

import ipaddress
from collections.abc import Mapping, Sequence
from typing import Any, Callable, NamedTuple

from ..._base.core.table import Kind, Unfit
from ..._base.core.values import address, labels, subnet

Aux = tuple[tuple[str, str], ...]


class Pool(NamedTuple):
    """One subnet of a network. The Engine chooses the parts that are "" or None.

    `aux_addresses` are addresses that other devices use, by name. The Engine does not assign them to containers.
    """

    subnet: str
    gateway: str = ""
    ip_range: str = ""
    aux_addresses: Aux | None = None


def parse_pools(value: Any) -> tuple[Pool, ...]:
    """Return the pools in the order of the option, which is also the order of the VNIs."""
    return tuple(_parse_pool(entry, f"[{index}]") for index, entry in enumerate(value))


def _parse_pool(entry: Any, place: str) -> Pool:
    if not isinstance(entry, Mapping):
        return Pool(*entry)
    network = _part(subnet, entry, "subnet", place)
    gateway = _part(address, entry, "gateway", place)
    ip_range = _part(subnet, entry, "ip_range", place)
    if gateway and ipaddress.ip_address(gateway) not in ipaddress.ip_network(network):
        raise Unfit(f"an address inside {network}", f"{place}.gateway", gateway)
    if ip_range and not _inside(ip_range, network):
        raise Unfit(f"a subnet inside {network}", f"{place}.ip_range", ip_range)
    return Pool(network, gateway, ip_range, _aux(entry, network, place))


def _aux(entry: Mapping[str, Any], network: str, place: str) -> Aux | None:
    if entry.get("aux_addresses") is None:
        return None
    parsed = {}
    for name, text in labels(entry["aux_addresses"]).items():
        where = f"{place}.aux_addresses[{name}]"
        try:
            parsed[name] = address(text)
        except ValueError as error:
            raise Unfit(str(error), where, text) from None
        if ipaddress.ip_address(parsed[name]) not in ipaddress.ip_network(network):
            raise Unfit(f"an address inside {network}", where, text)
    return tuple(sorted(parsed.items()))


def _part(parse: Callable[[Any], str], entry: Mapping[str, Any], name: str, place: str) -> str:
    if not entry.get(name) and name != "subnet":
        return ""
    try:
        return parse(entry.get(name))
    except ValueError as error:
        raise Unfit(str(error), f"{place}.{name}", entry.get(name)) from None


def _inside(inner: str, outer: str) -> bool:
    small, large = ipaddress.ip_network(inner), ipaddress.ip_network(outer)
    return small.version == large.version and small.network_address in large and small.prefixlen >= large.prefixlen


def show_pools(pools: Sequence[Pool]) -> list[dict[str, Any]]:
    """Return the pools in the form of the option."""
    return [_show_pool(pool) for pool in pools]


def _show_pool(pool: Pool) -> dict[str, Any]:
    shown: dict[str, Any] = {name: value for name, value in pool._asdict().items() if value and name != "aux_addresses"}
    return shown if pool.aux_addresses is None else {**shown, "aux_addresses": dict(pool.aux_addresses)}


def same_pools(requested: Sequence[Pool], found: Sequence[Pool]) -> bool:
    """Return whether both have the same subnets, in any order, with the requested gateways, ranges and auxiliary addresses."""
    current = {pool.subnet: pool for pool in found}
    return len(requested) == len(found) and all(pool.subnet in current and _same_pool(pool, current[pool.subnet]) for pool in requested)


def _same_pool(requested: Pool, found: Pool) -> bool:
    if requested.gateway and requested.gateway != found.gateway:
        return False
    if requested.ip_range and requested.ip_range != found.ip_range:
        return False
    return requested.aux_addresses is None or requested.aux_addresses == (found.aux_addresses or ())


def complete_pools(requested: Sequence[Pool], found: Sequence[Pool]) -> tuple[Pool, ...]:
    """Return the requested pools. Gateways and ranges that are not set are taken from the same current subnets."""
    current = {pool.subnet: pool for pool in found}
    return tuple(_complete(pool, current.get(pool.subnet, pool)) for pool in requested)


def _complete(requested: Pool, found: Pool) -> Pool:
    gateway, ip_range = requested.gateway or found.gateway, requested.ip_range or found.ip_range
    return requested._replace(gateway=gateway, ip_range=ip_range)


def read_pools(value: Any) -> tuple[Pool, ...]:
    """Read the pools from the Engine's JSON. The Engine keeps host bits: 10.21.1.7/24 is read as 10.21.1.0/24."""
    return tuple(_read_pool(entry) for entry in value if entry.get("Subnet"))


def _read_pool(entry: Mapping[str, Any]) -> Pool:
    aux = tuple(sorted((name, _canonical_address(text)) for name, text in (entry.get("AuxiliaryAddresses") or {}).items())) or None
    return Pool(_canonical_subnet(entry["Subnet"]), _canonical_address(entry.get("Gateway")), _canonical_subnet(entry.get("IPRange")), aux)


def _canonical_address(text: str | None) -> str:
    """Return an address in its canonical form, since the Engine keeps the form of the user (FD00:0::1). Other text is not changed."""
    try:
        return str(ipaddress.ip_interface(text).ip) if text else ""
    except ValueError:
        return str(text)


def _canonical_subnet(text: str | None) -> str:
    return str(ipaddress.ip_network(text, strict=False)) if text else ""


def write_pools(pools: Sequence[Pool]) -> list[dict[str, Any]]:
    """Return IPAM/Config in the body of a request."""
    return [_write_pool(pool) for pool in pools]


def _write_pool(pool: Pool) -> dict[str, Any]:
    parts = {"Subnet": pool.subnet, "Gateway": pool.gateway, "IPRange": pool.ip_range, "AuxiliaryAddresses": dict(pool.aux_addresses or ())}
    return {name: value for name, value in parts.items() if value}


_PARTS: Mapping[str, Any] = {"subnet": {"type": "str", "required": True}, "gateway": {"type": "str"}, "ip_range": {"type": "str"}}
POOLS = Kind(
    "list",
    parse_pools,
    show_pools,
    read_pools,
    write_pools,
    same_pools,
    elements="dict",
    options={**_PARTS, "aux_addresses": {"type": "dict"}},
)
SWARM_POOLS = Kind("list", parse_pools, show_pools, read_pools, write_pools, same_pools, elements="dict", options=_PARTS)
"""The same for the ingress network. Docker ignores auxiliary addresses on networks of the swarm."""
