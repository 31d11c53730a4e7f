# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The entries of networks: those of the swarm, the ingress network, and those of one host."""

import ipaddress
from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from ...module_utils._base.core.docker_names import VNI_OPTION
from ...module_utils._base.core.errors import SwarmError
from ...module_utils._base.core.item import JOURNAL, Item
from ...module_utils._base.core.table import Json, Table, dig
from ...module_utils._cluster.membership.first_bridge import DOCKER_OPTIONS
from ...module_utils._networks.definitions.check import check_network
from ...module_utils._networks.definitions.model import MTU_OPTION, NETWORK, read_network
from ...module_utils._networks.definitions.subnets import Pool
from ...module_utils._networks.gwbridge import plan as gwbridge
from ...module_utils._operations.ingress.model import INGRESS
from ...module_utils._operations.network_replacement.plan import SUCCESSOR_LABEL
from ...module_utils._operations.swarm.read_documents import NETWORK_SPECS
from .model import Host, accepted, filled, of_compose, without_defaults

FIRST_AUTOMATIC_VNI = 4096
PREDEFINED = ("bridge", "host", "none", "nat", gwbridge.NAME)
IP_VERSIONS = {"com.docker.network.enable_ipv4": "true", "com.docker.network.enable_ipv6": "false"}
"""Engine 28 adds these options to a bridge."""
AUTOMATIC_BRIDGES = (("172.16.0.0/12", 16), ("192.168.0.0/16", 20))
"""The pools from which an Engine takes the subnets of bridges, with their prefix lengths (moby libnetwork/ipamutils)."""


def check_complete(manager: Host) -> None:
    """Raise SwarmError while a run of this collection replaces a network, since services are on temporary networks then."""
    for item in _networks(manager, "swarm"):
        if any(name.startswith(JOURNAL) and name != SUCCESSOR_LABEL for name in item.document.get("Labels") or ()):
            raise SwarmError(f"network {item.name}: the replacement of a network is not complete. Complete it with `site`, and run again.")


def swarm_networks(manager: Host, notes: list[str]) -> dict[str, tuple[Item, Json]]:
    """Return the networks of the swarm with their options in the long form, by name."""
    items = [item for item in _networks(manager, "swarm") if not item.document.get("Ingress")]
    items = [item for item in items if not of_compose(item, f"network {item.name}", notes)]
    specs = manager.get(NETWORK_SPECS)
    return {item.name: (item, _options(NETWORK, item, specs.get(item.id), f"network {item.name}", notes)) for item in items}


def ingress_network(manager: Host, notes: list[str]) -> Json:
    """Return the value of swarm_ingress; empty if the swarm has no ingress network."""
    for item in _networks(manager, "swarm"):
        if item.document.get("Ingress"):
            name = {} if item.name == "ingress" else {"name": item.name}
            return {**name, **short_network(_options(INGRESS, item, None, "ingress network", notes))}
    return {}


def local_networks(name: str, host: Host, notes: list[str]) -> Json:
    """Return the variables for the networks of one host.

    Its docker_gwbridge is among them if it differs from the one that Docker creates.
    """
    entries, bridge = [], {}
    for item in _networks(host, "local"):
        where = f"{name}: network {item.name}"
        if item.name == gwbridge.NAME:
            bridge = _gwbridge(item, where, notes)
        elif item.name not in PREDEFINED and not of_compose(item, where, notes):
            entries.append({"name": item.name, **short_network(_without_daemon(_options(NETWORK, item, None, where, notes), item, host))})
    return filled({"swarm_gwbridge": bridge, "swarm_host_local_networks": entries})


def _networks(host: Host, scope: str) -> list[Item]:
    items = [read_network(document) for document in host.get("/networks") or ()]
    return sorted((item for item in items if item.values["scope"] == scope), key=lambda item: item.name)


def _without_daemon(options: Json, item: Item, host: Host) -> Json:
    """Drop the options that the daemon gives to each network of this driver. `driver_opts` is compared as a whole."""
    added = {**IP_VERSIONS, **(dig(host.defaults, ("default-network-opts", item.values["driver"])) or {})}
    of_daemon = {
        "mtu": str(options.get("mtu")) == added.get(MTU_OPTION),
        "driver_opts": options.get("driver_opts", {}).items() <= added.items(),
    }
    return {option: value for option, value in options.items() if not of_daemon.get(option)}


def _gwbridge(item: Item, where: str, notes: list[str]) -> Json:
    options = _options(gwbridge.TABLE, item, None, where, notes)
    own = {name: value for name, value in options.get("driver_opts", {}).items() if DOCKER_OPTIONS.get(name) != value}
    chosen = [pool for pool in options.get("subnets", ()) if not _automatic_bridge(pool["subnet"])]
    return short_network(filled({**options, "driver_opts": own, "subnets": chosen}))


def _automatic_bridge(subnet: str) -> bool:
    network = ipaddress.ip_network(subnet)
    return any(network.prefixlen == size and network.network_address in ipaddress.ip_network(pool) for pool, size in AUTOMATIC_BRIDGES)


def _options(table: Table, item: Item, spec: Mapping[str, Any] | None, where: str, notes: list[str]) -> Json:
    """Return the options without what Docker has chosen. `spec` is the request that created the network. Without it, the subnets stay."""
    values = item.values
    if values["config_only"]:
        default_driver = "null"
    elif values["scope"] == "local":
        default_driver = "bridge"
    else:
        default_driver = "overlay"
    defaults = {"driver": default_driver, "scope": values["scope"], "encrypted": False}
    if MTU_OPTION not in (item.document.get("Options") or {}):
        defaults["mtu"] = values["mtu"]
    chosen_vnis = VNI_OPTION in (dig(spec, ("DriverConfiguration", "Options")) or {})
    if not chosen_vnis and all(vni >= FIRST_AUTOMATIC_VNI for vni in values["vnis"]):
        defaults["vnis"] = values["vnis"]
    automatic = spec is not None and not dig(spec, ("IPAMOptions", "Configs"))
    needs_gateway = values["config_only"] or values["driver"] in ("macvlan", "ipvlan")
    pools: tuple[Pool, ...]
    if automatic:
        pools = ()
    elif needs_gateway:
        pools = tuple(values["subnets"])
    else:
        pools = tuple(_without_gateway(pool) for pool in values["subnets"])
    # the checks depend on the scope, which the variable defines, and on the driver, which docker_gwbridge has no option for
    known = {"scope": values["scope"], "driver": values["driver"]}
    options = without_defaults(table, {**values, "subnets": pools}, defaults)

    def check(network: Item) -> None:
        check_network(replace(network, values={**known, **network.values}))

    return accepted(table, item, options, check, where, notes)


def _without_gateway(pool: Pool) -> Pool:
    """Drop a gateway that Docker would choose itself.

    Docker takes the first address of a subnet for its gateway. Since Engine 29, macvlan and ipvlan get none unless it is given.
    """
    first = ipaddress.ip_network(pool.subnet).network_address + 1
    return pool._replace(gateway="") if pool.gateway == str(first) and not pool.ip_range else pool


def short_network(options: Json) -> Json:
    """Return the options with `subnet`, `gateway` and `ip_range` in place of a list with one subnet."""
    pools = options.get("subnets", [])
    if len(pools) != 1 or "aux_addresses" in pools[0]:
        return options
    return {
        name: field for option, value in options.items() for name, field in (pools[0] if option == "subnets" else {option: value}).items()
    }
