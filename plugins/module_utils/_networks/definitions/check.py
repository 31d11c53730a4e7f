# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Refuses the options of a network that contradict each other, and the names that no network or service can have."""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Sequence

from ..._base.core.errors import InvalidEntry, InvalidOption, at
from ..._base.core.item import Item, check_labels
from .model import NODE_LOCAL, container_mtu, requested_driver, subnets_of, underlay_mtu
from .traits import PREDEFINED_TRAITS

LONGEST_NAME = 63
_NAME = re.compile(r"[a-zA-Z0-9](?:[a-zA-Z0-9_-]*[a-zA-Z0-9])?")
"""swarmkit controlapi/common.go: isValidDNSName"""


def check_network(item: Item) -> None:
    """Check the options that are not valid on any swarm. Raises SwarmError."""
    check_labels(item)
    if item.state == "present":
        _check_name(item)
    driver = requested_driver(item)
    config_only = item.values.get("config_only")
    if config_only:
        _check_config_only(item)
    elif item.values.get("config_from"):
        _check_config_from(item)
    elif driver in NODE_LOCAL and item.values.get("scope") == "swarm":
        reason = f"Docker ignores this option on a {driver} network of the swarm"
        fix = "Set it on a config-only network of each host, and set `config_from` to the name of that network"
        _refuse(item, ("subnets", "ipam_driver", "ipam_opts", "enable_ipv6", "mtu", "driver_opts"), f"{reason}. {fix}.")
    if driver == "overlay" and not config_only:
        if item.values.get("scope") == "local":
            raise InvalidOption(at(item.where, "driver"), "bridge, macvlan or ipvlan for a local network", driver)
        _check_overlay(item)
    else:
        _refuse(item, ("encrypted", "vnis"), "only networks with the driver overlay have this option. Remove it.")
    if driver in ("host", "null") and item.name not in ("host", "none") and not config_only:
        raise InvalidOption(at(item.where, "driver"), f"another driver: Docker allows only one network with the driver {driver}", driver)
    if item.values.get("mtu") is not None and item.values["mtu"] < 68:
        raise InvalidOption(at(item.where, "mtu"), "at least 68, the minimum for IPv4", item.values["mtu"])
    parallel = item.values.get("parallel_subnet")
    if parallel and ipaddress.ip_network(parallel).version != 4:
        raise InvalidOption(at(item.where, "parallel_subnet"), "an IPv4 subnet such as 10.20.250.0/24", parallel)
    _check_subnets(item)


def _check_name(item: Item) -> None:
    """A local network can have almost any name, and its entry can describe a predefined one."""
    in_swarm = item.values.get("scope") == "swarm"
    if item.name == "default" or (item.name in PREDEFINED_TRAITS and in_swarm):
        raise InvalidOption(at(item.where, "name"), "another name: Docker reserves this one", item.name)
    if in_swarm or (requested_driver(item) == "overlay" and not item.values.get("config_only")):
        check_swarm_name(item)


def _refuse(item: Item, options: Sequence[str], message: str) -> None:
    """Raise SwarmError if one of the options is set. The values false, 0 and empty are allowed, because they change nothing."""
    for option in options:
        if item.values.get(option):
            raise InvalidEntry(at(item.where, option), message)


def _check_config_only(item: Item) -> None:
    """Check the same rules as validateConfiguration in moby libnetwork."""
    if item.values.get("scope") == "swarm":
        message = "a config-only network exists on one host, not in the swarm. Set `scope: local`, or use swarm_local_networks."
        raise InvalidEntry(at(item.where, "config_only"), message)
    # the Engine reports the driver null for a config-only network
    driver = () if item.values.get("driver") == "null" else ("driver",)
    message = "a config-only network cannot have this option. Set it on the networks that use this one in `config_from`."
    _refuse(item, ("config_from", "internal", "attachable", *driver), message)


def _check_config_from(item: Item) -> None:
    """Check the same rules as validateConfiguration in moby libnetwork, which also refuses labels."""
    if requested_driver(item) not in NODE_LOCAL:
        raise InvalidOption(
            at(item.where, "driver"), f"{', '.join(NODE_LOCAL[:-1])} or {NODE_LOCAL[-1]} with config_from", requested_driver(item)
        )
    message = "this option is not allowed together with `config_from`. Set it on the config-only network."
    _refuse(item, ("subnets", "ipam_driver", "ipam_opts", "enable_ipv6", "mtu", "driver_opts", "labels"), message)


def _check_overlay(item: Item) -> None:
    mtu = item.values.get("mtu")
    vnis = item.values.get("vnis")
    pools = item.values.get("subnets")
    if item.values.get("encrypted") and mtu is not None and mtu % 4:
        # ESP pads packets to a multiple of 4. Its header needs room, too, if the value is that of a network without encryption
        fitting = max(68, container_mtu(underlay_mtu(mtu, encrypted=False), encrypted=True))
        raise InvalidOption(at(item.where, "mtu"), f"a multiple of 4 on an encrypted network, such as {fitting}", mtu)
    subnet_count = len(pools) if pools else 1
    if vnis and len(vnis) != subnet_count:
        expected = "one VNI for each subnet" if pools else "one VNI for the subnet from the default address pools"
        raise InvalidOption(at(item.where, "vnis"), expected, list(vnis))
    if pools is not None and not pools:
        fix = "Remove this option to get a subnet from the default address pools."
        raise InvalidEntry(at(item.where, "subnets"), f"the list is empty. {fix}")
    if vnis is not None and not vnis:
        raise InvalidEntry(at(item.where, "vnis"), "the list is empty. Remove this option, and Docker chooses a VNI.")
    for pool in pools or ():
        if ipaddress.ip_network(pool.subnet).num_addresses < 8:
            smallest = "/29" if ipaddress.ip_network(pool.subnet).version == 4 else "/125"
            expected = f"a subnet of {smallest} or larger: Docker itself needs 4 addresses"
            raise InvalidOption(at(item.where, "subnets"), expected, pool.subnet)
        if pool.aux_addresses:
            message = "Docker ignores this option on networks of the swarm. Set an `ip_range` without these addresses."
            raise InvalidEntry(at(item.where, "subnets.aux_addresses"), message)


def _check_subnets(item: Item) -> None:
    subnets = subnets_of(item)
    where = at(item.where, "subnets")
    for index, own in enumerate(subnets):
        for other in subnets[index + 1 :]:
            if ipaddress.ip_network(own).overlaps(ipaddress.ip_network(other)):
                raise InvalidEntry(where, f"{own} and {other} overlap. Use subnets that do not overlap.")
    versions = [ipaddress.ip_network(own).version for own in subnets]
    if 6 in versions and not item.values.get("enable_ipv6"):
        raise InvalidEntry(at(item.where, "enable_ipv6"), "the network has an IPv6 subnet. Set `enable_ipv6: true`.")
    # for an overlay network, this depends on the Engine
    if item.values.get("enable_ipv6") and 6 not in versions and subnets and requested_driver(item) != "overlay":
        raise InvalidEntry(where, "enable_ipv6 is true, but there is no IPv6 subnet. Add one, such as fd00:20::/64.")
    if subnets and 4 not in versions and item.values.get("scope") == "local" and item.values.get("enable_ipv4", True):
        raise InvalidEntry(where, "there is no IPv4 subnet, so Docker would add one from its own pool. Add an IPv4 subnet.")
    if requested_driver(item) == "bridge" and not item.values.get("config_only") and versions.count(4) > 1:
        raise InvalidEntry(where, "a bridge network can have only one IPv4 subnet. Remove the others.")


def check_swarm_name(item: Item) -> None:
    """Raise InvalidOption if the swarm refuses the name."""
    if not _NAME.fullmatch(item.name) or len(item.name) > LONGEST_NAME:
        expected = f"up to {LONGEST_NAME} letters and digits, with - and _ between them"
        raise InvalidOption(at(item.where, "name"), expected, item.name)
