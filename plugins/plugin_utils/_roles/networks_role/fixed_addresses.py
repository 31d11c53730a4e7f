# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keeps two tasks from getting the one address that each host assigns on a macvlan or ipvlan network."""

import ipaddress
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import replace

from ....module_utils._base.core.errors import SwarmError
from ....module_utils._base.core.item import Item
from ....module_utils._base.core.table import Json
from ..._members.local_networks import UNREAD, HostNetworks, parse_host, shared_pools
from ..._members.shared_addresses import SharedAddresses
from ..._model.partial_entries import partial_entries
from ..._model.run import Run
from ..._model.site import Site
from ..._model.variables import Variables
from ..entries import names, present
from .requested import all_services, requested_local


def shared_addresses(run: Run) -> SharedAddresses:
    """Return the networks of the whole inventory, with the local networks of all hosts if one of them depends on these."""
    whole = _whole(run)
    networks, hosts = whole[run.host].networks_list, []
    for name in whole.groups.hosts if any(network.get("config_from") for network in networks) else ():
        with suppress(SwarmError):
            hosts.append(parse_host(name, requested_local(whole[name]), UNREAD, False))
    return SharedAddresses(hosts, networks)


def address_problems(run: Run, replicas: Mapping[str, int] | None = None) -> list[str]:
    """Return the services whose tasks would need an address that another task or network has. `replicas` replace those of the inventory."""
    shared = shared_addresses(run)
    if not shared.hosts:
        return []
    if replicas is None:
        services = all_services(run.own)
        return [*shared.second_tasks(services, [*_other_services(run), *_containers(run)]), *shared.meeting_services(services)]
    scaled: list[Json] = []
    for service in all_services(_whole(run)[run.host]):
        if service["name"] in replicas:
            # a scale replaces no task, so the order of updates does not count
            scaled.append({**service, "replicas": replicas[service["name"]], "update_config": None, "rollback_config": None})
    return shared.second_tasks(scaled)


def _whole(run: Run) -> Site:
    """A deploy of single services hides the other entries, and does not report their mistakes."""
    return run.site.changed(lambda own: Variables(own.raw, own.template))


def _other_services(run: Run) -> list[Json]:
    """Return the services of the swarm that a deploy leaves as they are."""
    if run.own.is_whole:
        return []
    own, stacks = names([*run.own.services_list, *run.own.stack_services]), names(run.own.stacks_list)
    listed = run.info_of(run.live_manager).get("services", ())
    return [service for service in listed if service["name"] not in own and service["stack"] not in stacks]


def _containers(run: Run) -> list[Json]:
    """Return the standalone containers of all hosts."""
    whole = _whole(run)
    containers = [(host, entry) for host in whole.groups.hosts for entry in present(whole[host].containers_list)]
    return [{**entry, "name": f"{entry['name']} (a container on {host})"} for host, entry in containers]


def without_fixed_pools(run: Run, hosts: Sequence[HostNetworks]) -> list[HostNetworks]:
    """Leave out the subnets from which Docker assigns no address, since each container of the inventory has its own fixed one."""
    if not any(pool for host in hosts for pool in shared_pools(host)):
        return list(hosts)
    addresses: dict[tuple[str, int], list[str]] = {}
    for own in (run.site[host.name] for host in hosts):
        containers = present(partial_entries(own, "containers_list", ("name", "state", "networks")).value or ())
        attached = present(partial_entries(own, "attachments_list", ("network", "state", "ipv4_address", "ipv6_address")).value or ())
        endpoints = [network for entry in containers for network in entry.get("networks") or ()]
        for endpoint in (*endpoints, *({**entry, "name": entry.get("network")} for entry in attached)):
            for version in (4, 6):
                addresses.setdefault((endpoint["name"], version), []).append(endpoint.get(f"ipv{version}_address") or "")
    fixed = {key for key, own in addresses.items() if all(own) and len(set(own)) == len(own)}

    def reduced(item: Item) -> Item:
        pools = [pool for pool in item.values.get("subnets") or () if (item.name, ipaddress.ip_network(pool.subnet).version) not in fixed]
        return replace(item, values={**item.values, "subnets": tuple(pools)})

    return [replace(host, networks={name: reduced(item) for name, item in host.networks.items()}) for host in hosts]
