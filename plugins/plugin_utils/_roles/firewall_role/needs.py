# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which hosts a run asks for their limits, because it publishes a port there without the role firewall."""

from collections.abc import Sequence
from typing import NamedTuple

from ....module_utils._firewall.limits import unenforced
from ....module_utils._firewall.rules.model import parse_published
from ....module_utils._services.spec.ports import Port
from ..._model.partial_entries import partial_entries
from ..._model.run import Run
from ..._results.hosts import FIREWALL_RESULT
from ..services_role.ports import container_ports, listening_ports, ports_of, requested_ports, requested_services, swarm_ports
from .absent_nodes import nodes_of, opening_on
from .limits import (
    NeededLimits,
    cut_to,
    inherited_limits,
    limit_mistakes,
    limits_for,
    misplaced_limits,
    requested_limits,
)
from .missed_ports import judge_ports


class Need(NamedTuple):
    """The `ports` whose limits a host can lack. The run must not open the `new` ones without them."""

    ports: Sequence[Port] = ()
    new: Sequence[Port] = ()


def is_deploying_role(run: Run) -> bool:
    return not run.selection and ("services" in run.roles or "stacks" in run.roles)


def _hosts_without_role(run: Run, manager: str) -> list[str]:
    """Return the nodes on which the run publishes ports without running the role firewall first."""
    if "firewall" in run.skipped_tags:
        return []
    if run.selection or is_deploying_role(run):
        return list(run.site.groups.hosts or run.targeted)
    if manager not in run.targeted or not (run.selects("services") or run.selects("stacks")):
        return []
    covered = set(run.active) if run.selects("firewall") else set()
    return [name for name in run.site.groups.hosts if name not in covered]


def _is_outdated(run: Run, manager: str, ports: Sequence[Port]) -> bool:
    """Return whether the manager can lack a limit of these ports."""
    own = run.site[manager]
    needed = cut_to(requested_limits(own), ports)
    reported = run.info_of(manager).get("_limits")
    # an earlier role of the play can have changed the rules since the report
    if reported is None or own.result(FIREWALL_RESULT).get("changed"):
        return bool(needed) and is_deploying_role(run)
    current = parse_published(reported)
    return bool(unenforced(needed, current))


def _needs_of_services(run: Run, manager: str) -> dict[str, Need]:
    """Return the needs by host. A host has none if no limited port is new, and the live `manager` lacks no limit."""
    published = run.info_of(manager).get("_published") if manager else None
    hosts = _hosts_without_role(run, manager)
    if published is None or not hosts:
        return {}
    services = requested_services(run.site[manager])
    requested = ports_of(services)
    ports = list(requested.values())
    new = [port for name, port in requested.items() if name not in published]
    is_outdated = bool(ports) and _is_outdated(run, manager, ports)
    if not new and not is_outdated:
        return {}
    nodes = nodes_of(run, run.info_of(manager))
    needs = {}
    for host in hosts:
        own = run.site[host]
        if is_outdated or limit_mistakes(own) or limits_for(requested_limits(own), new):
            needs[host] = Need(ports, opening_on(run, host, nodes.reported.get(host, ()), services, new))
    return needs


def _needs_of_excluded(run: Run, manager: str) -> dict[str, Need]:
    """Return the needs of the nodes that `--limit` excludes from `site`. The rules of the manager say nothing about theirs."""
    excluded = [host for host in run.names if host not in run.targeted]
    if not (manager and excluded) or run.own_play or not run.selects("firewall"):
        return {}
    nodes = nodes_of(run, run.info_of(manager))
    ports = list(swarm_ports(run.info_of(manager)).values())
    return {host: Need(ports) for host in excluded if ports and host in nodes.members and host not in nodes.down}


def _hosts_of_role(run: Run, role: str) -> list[str]:
    """Return the hosts on which this role runs, unless `site` runs the role firewall first."""
    if "firewall" in run.skipped_tags:
        return []
    in_site = run.selects(role) and not run.selects("firewall")
    runs_alone = run.own_play.role == role if run.own_play else in_site
    return list(run.active) if runs_alone else []


def _needs_of_containers(run: Run) -> dict[str, Need]:
    needs = {}
    for host in _hosts_of_role(run, "containers"):
        if not run.site[host].source("firewall_published"):
            continue
        entries = partial_entries(run.site[host], "containers_list", ("name", "state", "publish")).value
        ports = container_ports(entries or ())
        in_use = listening_ports(run.info_of(host))
        if ports:
            needs[host] = Need(list(ports.values()), [port for name, port in ports.items() if name not in in_use])
    return needs


def _needs_of_new_nodes(run: Run, manager: str) -> dict[str, Need]:
    """Return the needs of the hosts that join. The ports of the swarm open there at once."""
    hosts = [host for host in _hosts_of_role(run, "cluster") if not run.info_of(host).get("membership", {}).get("node_id")]
    if not hosts:
        return {}
    manager = manager or next(iter(run.site.groups.managers), run.host)
    ports = list(swarm_ports(run.info_of(manager)).values())
    has_limits = any(run.site[host].source("firewall_published") for host in hosts)
    if has_limits and not run.own_play and (run.selects("services") or run.selects("stacks")):
        ports += requested_ports(run.site[manager]).values()
    return dict.fromkeys(hosts, Need(ports, ports))


def _absent_members(run: Run, manager: str) -> set[str]:
    nodes = nodes_of(run, run.info_of(manager))
    return {*nodes.down, *(host for host in run.lost_hosts if host in nodes.members)}


def limit_requests(run: Run, manager: str, deploys: bool) -> list[NeededLimits]:
    """Return what to ask of each host. `manager` is the live one. Only a run that `deploys` can read the entries of the services."""
    of_services = {**_needs_of_excluded(run, manager), **_needs_of_services(run, manager)} if deploys else {}
    of_containers = _needs_of_containers(run)
    of_new_nodes = _needs_of_new_nodes(run, manager)
    absent = _absent_members(run, manager) if of_services else ()
    requests = []
    # The next run judges by the manager, so it comes last.
    for host in sorted({**of_services, **of_containers, **of_new_nodes}, key=lambda name: name == manager):
        needs = [by_host.get(host, Need()) for by_host in (of_services, of_containers, of_new_nodes)]
        new = [port for need in needs for port in need.new]
        limits = cut_to(requested_limits(run.site[host]), [port for need in needs for port in need.ports])
        if manager and host in of_new_nodes:
            limits += inherited_limits(run, manager, host)
        if limits or (new and limit_mistakes(run.site[host])):
            request = NeededLimits(
                host=host,
                limits=[limit.shown() for limit in limits],
                opens=[limit.subject for limit in limits_for(limits, new)],
                without_swarm=host in of_containers or host in of_new_nodes or host in absent,
            )
            requests.append(request)
    if not requests and _role_has_findings(run, manager, deploys):
        # a role asks for the verdict only if it has a request
        requests.append(NeededLimits(host=manager or run.host, limits=[], opens=[], without_swarm=False))
    return requests


def _role_has_findings(run: Run, manager: str, deploys: bool) -> bool:
    if deploys and is_deploying_role(run):
        return bool(misplaced_limits(run, manager)) or any(judge_ports(run, manager))
    return bool(run.own_play) and "containers" in run.roles and any(judge_ports(run, manager))
