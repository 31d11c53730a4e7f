# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The changes to the limits of published ports that would block an edge host."""

from collections.abc import Collection, Iterable
from contextlib import suppress
from ipaddress import ip_address, ip_network

from ...module_utils._base.core.errors import SwarmError
from ...module_utils._base.core.table import Unfit
from ...module_utils._firewall.limits import is_enforced, limit_of
from ...module_utils._firewall.rules.model import Published, is_address, parse_published
from .._model.partial_entries import partial_entries
from .._model.run import Run
from .._model.variables import Variables
from .._results.common import SITE_HOST_PLAN
from .._roles.firewall_role.limits import requested_limits
from .._runtime.records import effects_of
from .deploys import edge_hosts
from .plan import Backend, valid_backends
from .swarm import Swarm

LAN_PREFIX = 16
"""A route to a larger subnet can lead through NAT."""


def blocked_edges(run: Run) -> tuple[list[str], list[str]]:
    """Return the problems and the warnings. Without a common subnet, a host can send from another address than that of the inventory."""
    problems: list[str] = []
    warnings: list[str] = []
    manager = run.live_manager
    if not manager or not edge_hosts(run):
        return problems, warnings
    own = run.site[manager]
    current = parse_published(run.info_of(manager).get("_limits") or ())
    leaving = _leaving_peers(run, manager)
    limits = [limit for limit in requested_limits(own) if leaving or not is_enforced(limit, current)]
    # a node always reaches its own ports
    outside = [host for host in edge_hosts(run) if host not in run.site.groups.hosts]
    peers = own.firewall_peers or ()
    for backend in _backends(own) if limits else ():
        limit = limit_of(limits, backend.published, "tcp")
        for host in outside:
            address = run.site[host].text("ansible_host") or host
            if limit is None or _is_in(address, _sources(limit, peers)):
                continue
            if is_enforced(limit, current) and not (limit.peers and address in leaving):
                continue
            is_certain = not _sources(limit, peers) or _is_in(address, _local_subnets(run, manager))
            messages = problems if is_certain else warnings
            messages.append(
                f"swarm_published: the sources of {limit.subject} lack the edge host {host} ({address}), which {backend.route.title} "
                "needs. Add the address from which this host reaches the nodes."
            )
    return problems, warnings


def _leaving_peers(run: Run, manager: str) -> set[str]:
    """Return the peers that the plan of `site` removes. A former node can still be an edge host."""
    plan = run.site[manager].result(SITE_HOST_PLAN).get("plans", {}).get("firewall", {})
    effects = effects_of([plan])
    if not effects.after.peers:
        return set()
    return set(effects.before.peers).difference(effects.after.peers)


def _backends(own: Variables) -> list[Backend]:
    """Return the backends of the services in the inventory. The deploy itself reports an entry that is not valid."""
    entries = partial_entries(own, "services_list", ("name", "state", "publish", "labels")).value or ()
    with suppress(SwarmError, Unfit, KeyError):
        return valid_backends(Swarm((), (), ()).after([*entries, *own.stack_services]), {})
    return []


def _sources(limit: Published, peers: Collection[str]) -> list[str]:
    sources = [source for of_family in limit.sources.values() for source in of_family]
    return [*sources, *filter(is_address, peers)] if limit.peers else sources


def _local_subnets(run: Run, host: str) -> list[str]:
    routes = run.info_of(host).get("addresses", {}).get("routes", ())
    subnets = [route["subnet"] for route in routes if ip_network(route["subnet"], strict=False).prefixlen >= LAN_PREFIX]
    return [subnet for subnet in subnets if _is_in(run.hosts.addresses.get(host, ""), [subnet])]


def _is_in(address: str, subnets: Iterable[str]) -> bool:
    return is_address(address) and any(ip_address(address) in ip_network(subnet, strict=False) for subnet in subnets)
