# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options of the module `_floating`, and the paths that it shares with its program, roles/floating/files/floating.py."""

from __future__ import annotations

import ipaddress
from collections.abc import Mapping
from dataclasses import dataclass
from posixpath import dirname
from typing import Any

from ..._base.core.errors import InvalidOption
from ..._base.core.formats import FLOATING_SETTINGS

VARIABLE = "swarm_floating_addresses"
UNIT = "meshwork-swarm-floating.service"
SETTINGS = FLOATING_SETTINGS
FOLDER = dirname(SETTINGS)
CONFIGURATION = f"{FOLDER}/keepalived.conf"
PROGRAM = f"{FOLDER}/floating.py"
UNIT_FILE = f"/etc/systemd/system/{UNIT}"
RUNTIME = "/run/keepalived-meshwork-swarm"
"""SELinux lets keepalived write only to paths that begin with /run/keepalived."""
AWAY = "/var/lib/meshwork-swarm/floating-away"
"""While this file exists, the host takes no address, also after a reboot."""

ADDRESSES: dict[str, Any] = {
    "type": "list",
    "elements": "dict",
    "options": {
        "address": {"type": "str", "required": True},
        "service": {"type": "str"},
        "port": {"type": "int"},
        "interface": {"type": "str"},
        "router_id": {"type": "int"},
    },
}
OPTIONS: dict[str, Any] = {
    "addresses": ADDRESSES,
    "shared": {"type": "dict", "default": {}},
    "host": {"type": "str", "default": ""},
    "drained": {"type": "bool", "default": False},
    "program": {"type": "str", "default": ""},
    "start": {"type": "bool", "default": True},
    "seconds": {"type": "int", "default": 0},
}


@dataclass(frozen=True)
class Address:
    """One floating address. `hosts` has the own address of each host that can take it. On the `edge`, HAProxy must answer."""

    address: str
    router_id: int
    hosts: Mapping[str, str]
    edge: bool = False
    service: str = ""
    port: int = 0
    interface: str = ""

    @property
    def condition(self) -> str:
        """Return what a host needs to take the address."""
        if self.service:
            return f"runs service {self.service}"
        return "has a running HAProxy" if self.edge else "answers through the routing mesh"


@dataclass(frozen=True)
class Requested:
    """The addresses of `host`. A `drained` node takes none. Without `start`, only a keepalived that already runs gets the changes."""

    addresses: tuple[Address, ...] = ()
    host: str = ""
    drained: bool = False
    program: str = ""
    start: bool = True


def parse_address(entry: Mapping[str, Any], item: str, hosts: Mapping[str, str], edge: bool = False) -> Address:
    """Parse one entry of the variable. Raises InvalidOption."""
    try:
        address = ipaddress.IPv4Address(entry["address"])
    except ValueError:
        raise InvalidOption(f"{item}.address", "one IPv4 address without a prefix length, such as 192.0.2.100", entry["address"]) from None
    if address.is_loopback or address.is_multicast or address.is_unspecified or address.is_reserved:
        raise InvalidOption(f"{item}.address", "a free address in the network of the hosts", entry["address"])
    for option, highest in (("port", 65535), ("router_id", 255)):
        if entry.get(option) is not None and not 1 <= entry[option] <= highest:
            raise InvalidOption(f"{item}.{option}", f"a number from 1 to {highest}", entry[option])
    router_id = entry.get("router_id") or address.packed[-1] or 255
    return Address(str(address), router_id, hosts, edge, entry.get("service") or "", entry.get("port") or 0, entry.get("interface") or "")


def parse_floating(options: Mapping[str, Any]) -> Requested:
    """Parse the options of the module. Raises InvalidOption."""
    addresses = tuple(
        parse_address(entry, f"addresses[{index}]", **options["shared"][entry["address"]])
        for index, entry in enumerate(options["addresses"])
    )
    return Requested(addresses, options["host"], options["drained"], options["program"], options["start"])
