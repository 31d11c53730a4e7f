# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The addresses in the inventory that the hosts talk to. No subnet of Docker may cover them."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Any

from ....module_utils._base.core.bridge_subnets import (
    DOCKER0,
    GWBRIDGE,
    POOLS_SETTING,
    SMALLEST_SUMMARY,
    SSH_CLIENT,
    LocalAddresses,
    covered,
    describe,
    ipv4,
    parse_pools,
)
from ....module_utils._base.core.table import Json
from ....module_utils._base.core.values import overlap
from ....module_utils._hosts.daemon.default_bridge import SUBNET_KEYS
from ..._members import hidden_clients
from ..._model.run import Run
from ..._model.variables import Variables

ADDRESS = re.compile(r"(?<![\w.])\d{1,3}(?:\.\d{1,3}){3}(?:/\d{1,2})?(?![\w.])")
REMOTE = {
    "firewall_peers": (),
    "firewall_published": ("sources",),
    "engine_daemon": ("dns", "registry-mirrors", "insecure-registries", "http-proxy", "https-proxy", "log-opts"),
    "services_registries": ("server",),
    "volumes_list": ("driver_opts",),
    "volume_backups_list": ("repository",),
}
"""The variables that name other machines, each with the keys that do."""
NETWORKS = ("ingress_network", "networks_list", "networks_local", "swarm_host_local_networks", "host_gwbridge")
OWN_GATEWAYS = ("172.17.0.1", "172.18.0.1")
"""With these addresses of Docker's bridges, a setting means the host itself."""
FIXES = {
    DOCKER0: "Set another `bip` in engine_daemon",
    GWBRIDGE: hidden_clients.FIXES[GWBRIDGE],
}
LOCAL_FIX = "Recreate it with another subnet (swarm_local_networks)"


def _addresses_in(value: Any, keys: tuple[str, ...] = ()) -> Iterator[str]:
    """Yield the IPv4 addresses and subnets in a value: all, or those below one of the `keys`."""
    if isinstance(value, Mapping):
        for key, inner in value.items():
            yield from _addresses_in(inner, () if key in keys else keys)
    elif isinstance(value, (list, tuple)):
        for inner in value:
            yield from _addresses_in(inner, keys)
    elif not keys:
        for network in ipv4(ADDRESS.findall(str(value))):
            yield str(network).removesuffix("/32")


def _quiet(own: Variables) -> Variables:
    """Return a copy whose mistakes do not stop the task. The role of each variable reports them."""
    return Variables(own.raw, own.template)


def requested_subnets(own: Variables, variable: str) -> list[str]:
    """Return the IPv4 subnets in the variable of a network."""
    return list(_addresses_in(_quiet(own).value(variable), ("subnet",)))


def named_addresses(own: Variables, without: str = "") -> dict[str, str]:
    """Return the addresses of other machines in the variables of a host, each with its variable."""
    own = _quiet(own)
    # with the subnet of docker_gwbridge, a limit admits the containers of this host
    local = (*OWN_GATEWAYS, *requested_subnets(own, "host_gwbridge"))
    found = {}
    for name, keys in REMOTE.items():
        if name == without:
            continue
        for address in _addresses_in(own.value(name), keys):
            if address not in local and ipv4([address])[0].num_addresses < SMALLEST_SUMMARY:
                found[address] = f"in {own.source(name)}"
    return found


def _host_addresses(run: Run) -> dict[str, str]:
    return dict.fromkeys(_addresses_in([run.hosts.peers, run.hosts.node_addresses]), "a host of the swarm")


def _overlay_subnets(run: Run) -> dict[str, str]:
    """Return the subnets of overlay networks that Docker could give to a bridge of this host. It would then reject their tasks."""
    pools = [*parse_pools(_quiet(run.own).engine_daemon.get(POOLS_SETTING)), *reported_addresses(run, run.host).pools]
    subnets = run.hosts.overlay_subnets
    return {subnet: f"network {name}" for subnet, name in subnets.items() if any(overlap(subnet, base) for base, _size in pools)}


def planned_bridges(run: Run, host: str) -> list[Json]:
    """Return the bridges to which the run gives a subnet of the inventory before it reads the host again."""
    own = _quiet(run.site[host])
    bridges = []
    if run.selects("engine"):
        bridges.append({"name": "bridge", "interface": DOCKER0, "subnets": list(_addresses_in(own.engine_daemon, ("bip",)))})
    if run.selects("host") and own.host_state == "present":
        bridges.append({"name": GWBRIDGE, "interface": GWBRIDGE, "subnets": requested_subnets(own, "host_gwbridge")})
    return [bridge for bridge in bridges if bridge["subnets"]]


def bridge_option(run: Run) -> Json:
    """Return the fields of LocalAddresses that follow from the inventory."""
    own = _quiet(run.own)
    subnets = {
        DOCKER0: list(_addresses_in(own.engine_daemon, SUBNET_KEYS)),
        GWBRIDGE: requested_subnets(own, "host_gwbridge"),
    }
    networks = _addresses_in([own.value(name) for name in NETWORKS], ("subnet",))
    option: Json = {
        "needed": {**named_addresses(own), **_host_addresses(run)},
        "reserved": [*subnets[DOCKER0], *networks],
        "fixed": [bridge for bridge, own_subnets in subnets.items() if own_subnets],
    }
    if overlays := _overlay_subnets(run):
        option["overlays"] = overlays
    if run.pending("engine") and POOLS_SETTING in own.engine_daemon:
        option["pools"] = parse_pools(own.engine_daemon[POOLS_SETTING])
    return option


def reported_addresses(run: Run, host: str) -> LocalAddresses:
    """Return what a host has reported about its routes."""
    return LocalAddresses(**run.info_of(host).get("addresses", {}).get("_local", {}))


def ssh_clients(run: Run) -> dict[str, str]:
    """Return the addresses from which the hosts see this run, each with its origin."""
    clients = (reported_addresses(run, host).ssh_client for host in run.active)
    return dict.fromkeys(filter(None, clients), SSH_CLIENT)


def bridge_warnings(run: Run) -> list[str]:
    """Name the existing bridges of this host that cover an address of the inventory."""
    report = run.info.get("addresses", {})
    if not report.get("networks"):
        return []
    # this run has reached the host, so an SSH client on a bridge is one of its containers
    host = replace(reported_addresses(run, run.host), ssh_client="")
    warnings = []
    for network in report["networks"]:
        # hidden_clients.py names these, with their ports
        without = "firewall_published" if network["name"] == GWBRIDGE else ""
        needed = {**named_addresses(run.own, without), **_host_addresses(run)}
        for subnet in network["subnets"]:
            lost = covered(subnet, replace(host, needed=needed))
            # with the subnet itself or its gateway, the inventory means this bridge
            for address in (subnet, *report["addresses"]):
                lost.pop(address, None)
            if lost:
                fix = FIXES.get(network["interface"], LOCAL_FIX)
                reason = f"its subnet {subnet} contains {describe(lost)}, which this host cannot reach"
                warnings.append(f"network {network['name']}: {reason}. {fix}.")
    return warnings
