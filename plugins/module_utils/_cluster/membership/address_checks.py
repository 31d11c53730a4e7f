# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compares the requested addresses of a node with its interfaces, and with those that it has in the swarm."""

from __future__ import annotations

import ipaddress
from collections.abc import Sequence
from dataclasses import dataclass

from ..._base.core.engine_changes import EngineVersion
from ..._base.core.plan import Problem
from ..._base.core.values import host_part
from .addresses import Addresses, Interfaces, port_part, resolved, usable_addresses, with_port
from .model import Membership

IPV6_DATA_PATH = (25, 0)
"""The first Engine version with VXLAN over IPv6 (moby/moby#46790)."""
READDRESS = (
    "The addresses of a node are fixed when it joins. Correct the inventory, or run the playbook readdress, which moves the nodes to the "
    "addresses in the inventory, one after the other"
)


@dataclass(frozen=True)
class AddressDifference:
    """An address of a node that differs from the requested one."""

    option: str
    requested: str
    found: str

    def __str__(self) -> str:
        return f"{self.option} is {self.found}, not {self.requested}"


def without_interface_names(addresses: Addresses, interfaces: Interfaces) -> Addresses:
    """Return the addresses for the Engine, with addresses in place of interface names.

    The Engine accepts a name only if its interface has at most one address of each family ("interface eth1 has more than one IPv6
    address", seen with Engine 20.10). But each interface with a global IPv6 address also has a link-local one.
    """

    def resolve(address: str | None) -> str | None:
        if not address or host_part(address) not in interfaces:
            return address
        return with_port(address, interfaces) if port_part(address) else resolved(address, interfaces)

    return Addresses(resolve(addresses.advertise_addr), resolve(addresses.listen_addr), resolve(addresses.data_path_addr))


def address_differences(requested: Addresses, found: Membership, interfaces: Interfaces) -> tuple[AddressDifference, ...]:
    """Return the addresses of a node that differ from the requested ones.

    Addresses that are not set, cannot be read, or are DNS names are not compared. The listen address is compared only on managers: a
    worker has one, too, but accepts no connections there.
    """
    pairs = [("advertise_addr", resolved(requested.advertise_addr or "", interfaces), found.node_addr)]
    if requested.listen_addr and found.listen_addr and found.role == "manager":
        pairs.append(("listen_addr", with_port(requested.listen_addr, interfaces), found.listen_addr))
    if found.data_path_addr:
        pairs.append(("data_path_addr", resolved(requested.data_path_addr or "", interfaces), found.data_path_addr))
    return tuple(AddressDifference(option, new, old) for option, new, old in pairs if new and not _same(new, old))


def knows_a_manager(known: Sequence[str], current: Sequence[str]) -> bool:
    """Return whether one of the addresses at which a node looks for its managers is a current one. True if a list could not be read."""
    return not (known and current) or not set(known).isdisjoint(current)


def _same(requested: str, found: str) -> bool:
    try:
        addresses = {ipaddress.ip_address(host_part(address)) for address in (requested, found)}
    except ValueError:
        return True
    return len(addresses) == 1 and port_part(requested) == port_part(found)


def address_problems(addresses: Addresses, interfaces: Interfaces, engine_version: str, item: str) -> tuple[Problem, ...]:
    """Return the reasons why a host cannot use these addresses when it joins a swarm or creates one.

    The Engine does not report a wrong advertise address when a host joins: it uses the address that the manager sees instead. An empty
    `engine_version` skips the check whether the Engine supports the data path.
    """
    requested: dict[str, str | None] = {
        "advertise_addr": addresses.advertise_addr,
        "listen_addr": addresses.listen_addr,
        "data_path_addr": addresses.data_path_addr,
    }
    problems = [_not_on_host(option, host_part(address), interfaces, item) for option, address in requested.items() if address]
    problems.append(_unsupported_data_path(addresses, interfaces, engine_version, item))
    return tuple(problem for problem in problems if problem is not None)


def _unsupported_data_path(addresses: Addresses, interfaces: Interfaces, engine_version: str, item: str) -> Problem | None:
    """Return a problem if container traffic would use IPv6, and the Engine does not support that.

    Older Engines join, and then fail to add each neighbor: "could not add neighbor entry ... address family not supported by protocol"
    (seen with Engine 20.10). Names resolve, but containers do not reach containers on other nodes.
    """
    address = resolved(addresses.data_path_addr or addresses.advertise_addr or "", interfaces)
    version = EngineVersion.parse(engine_version)
    if ":" not in address or not version or version.newest >= IPV6_DATA_PATH:
        return None
    reason = f"container traffic would use the IPv6 address {address}, but Engine {engine_version} supports only IPv4 for it"
    return Problem(item, reason, "Set data_path_addr to an IPv4 address of this host")


def _not_on_host(option: str, requested: str, interfaces: Interfaces, item: str) -> Problem | None:
    try:
        address = ipaddress.ip_address(requested)
    except ValueError:
        return _unsuitable_interface(option, requested, interfaces, item)
    own = {ipaddress.ip_address(text) for addresses in interfaces.values() for text in addresses}
    if address in own or (address.is_unspecified and option == "listen_addr"):
        return None
    shown = ", ".join(f"{name} ({', '.join(found)})" for name, found in sorted(interfaces.items()) if name != "lo" and found)
    return Problem(item, f"{option} {requested} is not an address of this host", f"Use one of its interfaces or addresses: {shown}")


def _unsuitable_interface(option: str, name: str, interfaces: Interfaces, item: str) -> Problem | None:
    """Return a problem unless the name is an interface with exactly one usable address."""
    if name not in interfaces:
        reason = f"{option} {name} is neither an address nor an interface of this host"
        return Problem(item, reason, f"Use one of its interfaces: {', '.join(sorted(interfaces))}")
    addresses = usable_addresses(interfaces[name])
    if len(addresses) == 1:
        return None
    if not addresses:
        return Problem(item, f"{option} is {name}, but this interface has no address", "Set an address, or another interface")
    return Problem(item, f"{option} is {name}, but this interface has several addresses", f"Set one of them: {', '.join(addresses)}")
