# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the networks of the swarm must fit: the subnets and MTUs of the hosts, and the rest of the inventory."""

from collections.abc import Sequence
from ipaddress import ip_network

from ....module_utils._base.core.table import Json
from ....module_utils._networks.definitions.address_plan import collect_host_addresses
from ....module_utils._networks.definitions.model import BUILT_IN
from ....module_utils._networks.definitions.pools import DEFAULT
from ....module_utils._operations.swarm.model import DEFAULT_SUBNET_SIZE
from ..._model.run import Run
from ..._model.variables import Variables
from ..._results.common import LIVE_MANAGER_INFO
from ..entries import names, present
from ..host_role.bridges import named_addresses, planned_bridges, ssh_clients
from ..preflight_role.tasks import route_mtu
from .requested import defined_network, is_subnet, requested_ingress, requested_local, swarm_networks


def host_addresses(run: Run) -> Json:
    """Return the subnets that networks of the swarm must not overlap, and the MTUs that they must fit."""
    hosts = []
    bridges: set[str] = set()
    for name, document in zip(run.known_hosts, run.documents(run.known_hosts), strict=False):
        report = document[LIVE_MANAGER_INFO.name]
        if report.get("addresses"):
            networks = [*report["addresses"]["networks"], *(planned_bridges(run, name) if run.planning else ())]
            bridges.update(subnet for network in networks for subnet in network["subnets"])
            report = {**report, "addresses": {**report["addresses"], "networks": networks}}
        hosts.append({**document, LIVE_MANAGER_INFO.name: report, "route_mtu": route_mtu(run.site[name].raw)})
    addresses = collect_host_addresses(hosts)
    earlier = earlier_phases(run) if run.with_plan else remote_addresses(run)
    if bridges:
        earlier["bridges"] = sorted(bridges)
    return {**addresses, "_site": earlier}


def earlier_phases(run: Run) -> Json:
    """Return what the plan of a network must know of the swarm and the networks that the same run creates."""
    own = run.own
    overlays = [network for network in present(own.networks_list) if (network.get("driver") or "overlay") == "overlay"]
    created = names(overlays) if run.selects("networks") else []
    reserved = []
    for network in (*requested_ingress(own), *overlays):
        subnets = defined_network(network)["subnets"]
        # only a network that the run creates without a subnet of its own takes one from the end of the pools
        if subnets or network["name"] in created:
            reserved.append([network["name"], subnets])
    earlier: Json = {"networks": reserved, **remote_addresses(run)}
    if run.with_plan:
        earlier.update(plugin_users(run, swarm_networks(own)))
    if not run.live_manager:
        earlier.update(_new_pools(own))
    config_only = [network for network in present(requested_local(own)) if network.get("config_only")]
    if config_only:
        earlier["config_only"] = names(config_only)
    return earlier


def _new_pools(own: Variables) -> Json:
    """Return the default address pools of the swarm that the role cluster creates. Its plan reports values that are not valid."""
    pools = own.cluster_settings.get("default_addr_pool") or [DEFAULT]
    size = str(own.cluster_settings.get("subnet_size") or DEFAULT_SUBNET_SIZE)
    valid = size.isdigit() and all(is_subnet(pool) and ":" not in pool and ip_network(pool).prefixlen <= int(size) <= 32 for pool in pools)
    return {"pools": list(pools), "size": int(size)} if valid else {}


def remote_addresses(run: Run) -> Json:
    """Return the part of the option `_site` with the other machines that the hosts talk to."""
    needed = named_addresses(run.own)
    # each module knows its own SSH client, but the controller chooses the first ingress subnet
    if not run.live_manager:
        needed.update(ssh_clients(run))
    return {"local": {"needed": needed}} if needed else {}


def plugin_users(run: Run, networks: Sequence[Json]) -> Json:
    """Return the part of the option `_site` with the services on the networks that need a plugin."""
    users: dict[str, list[list[object]]] = {str(network["name"]): [] for network in networks if _needs_plugin(network)}
    if not users:
        return {}
    services = []
    if run.selects("services"):
        services += run.own.services_list
    if run.selects("stacks"):
        services += run.own.stack_services
    for service in services:
        if service.get("state") == "absent" or service.get("replicas") == 0:
            continue
        constraints = (service.get("placement") or {}).get("constraints") or []
        for network in service.get("networks") or ():
            if network["name"] in users:
                users[network["name"]].append([service["name"], service.get("mode") == "global", constraints])
    return {"plugin_users": users}


def _needs_plugin(network: Json) -> bool:
    return any(network.get(option) and network[option] not in built_in for option, built_in in BUILT_IN.items())
