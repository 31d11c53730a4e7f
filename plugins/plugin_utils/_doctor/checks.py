# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the causes of problems in the evidence of all hosts. A pure function."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import cache

from ...module_utils._base.core.values import host_part
from ...module_utils._diagnosis.evidence.cluster import Cluster, addresses_of
from ...module_utils._services.http_checks.answers import Answer
from .data_checks import checks_backups, checks_data, checks_restores
from .findings.cases import Case, fold, fold_dependents
from .findings.observations import Group, faults, grouped, with_observations
from .host_checks import (
    checks_engines,
    checks_flows,
    checks_gwbridge,
    checks_hosts,
    checks_nameservers,
    checks_nodes,
    checks_routes,
    checks_ways,
)
from .network_checks import (
    checks_balancers,
    checks_containers,
    checks_destinations,
    checks_encryption,
    checks_modes,
    checks_networks,
    checks_overlay,
    checks_paths,
    checks_port_changes,
    checks_published,
    checks_subnets,
)
from .network_checks.losses import losses
from .next_steps import with_next_steps
from .service_checks import checks_jobs, checks_tasks
from .service_checks.checks_applications import check_answers, check_certificates, working_services
from .service_checks.task_reach import observe_reach
from .service_checks.task_waits import observe_waits

type Check = Callable[[Cluster], Iterator[Case]]
CAUSES: tuple[Check, ...] = (
    checks_engines.check_quorum,
    checks_engines.check_engines,
    checks_routes.check_host_interfaces,
    checks_nodes.check_members,
    checks_nodes.check_membership,
    checks_routes.check_translated,
    checks_networks.check_leftovers,
    checks_networks.check_bypass,
    checks_containers.check_shaping,
    checks_hosts.check_ports,
    checks_routes.check_duplicate_addresses,
    checks_routes.check_duplicate_macs,
    checks_routes.check_advertised_addresses,
    checks_ways.check_ways,
    checks_routes.check_default_routes,
    checks_routes.check_rules,
    checks_routes.check_filters,
    checks_networks.check_allocation,
    checks_networks.check_names,
    checks_networks.check_duplicate_names,
    checks_networks.check_node_local_networks,
    checks_subnets.check_addresses,
    checks_networks.check_mtu,
    checks_destinations.check_virtual_ips,
    checks_gwbridge.check_gwbridge,
    checks_gwbridge.check_bridge_ports,
    checks_hosts.check_parameters,
    checks_overlay.check_stale_interfaces,
    checks_overlay.check_interfaces,
    checks_paths.check_own_gossip,
    checks_published.check_listeners,
    checks_modes.check_modes,
    checks_port_changes.check_port_changes,
    checks_flows.check_flows,
    checks_hosts.check_docker_rules,
    checks_encryption.check_tunnels,
)
"""What nothing else on the hosts explains. A check can explain the findings of those after it."""
STATES: tuple[Check, ...] = (
    checks_modes.check_old_virtual_ips,
    checks_balancers.check_balancers,
    checks_balancers.check_dns,
    checks_containers.check_containers,
    checks_overlay.check_forwarding,
)
"""What is also wrong if the nodes do not learn of each other."""
CONSEQUENCES: tuple[Check, ...] = (
    checks_nodes.check_isolation,
    checks_nodes.check_nodes,
    checks_nodes.check_hostnames,
    checks_nodes.check_gossip_keys,
    checks_nameservers.check_nameservers,
    checks_restores.check_restores,
    checks_tasks.check_tasks,
    checks_tasks.check_mounts,
    checks_data.check_volumes,
    checks_data.check_covered,
    checks_data.check_databases,
    checks_data.check_pins,
    checks_published.check_dead_ports,
    checks_published.check_programs,
    checks_destinations.check_udp_flows,
    checks_backups.check_backups,
    checks_jobs.check_jobs,
)
BETWEEN_HOSTS: tuple[Check, ...] = (checks_paths.check_connections, checks_paths.check_gossip, checks_paths.check_esp)
BETWEEN_CONTAINERS: tuple[Check, ...] = (checks_paths.check_pings,)
PROBES: tuple[Check, ...] = (
    *BETWEEN_HOSTS,
    *BETWEEN_CONTAINERS,
    checks_published.check_requests,
    checks_balancers.check_dns,
    checks_modes.check_old_virtual_ips,
    checks_nameservers.check_nameservers,
    checks_nodes.check_nodes,
    checks_tasks.check_tasks,
)
"""The checks of what was tried and has failed: packets, queries, heartbeats and tasks. The others draw conclusions from a state."""


def observe_tasks(cluster: Cluster, answers: Sequence[Answer]) -> list[Group]:
    """Return what the tasks wait for, and whom they try to reach."""
    return grouped([*observe_waits(cluster, working_services(answers)), *observe_reach(cluster)])


def find_causes(cluster: Cluster, answers: Sequence[Answer] = (), undeployed: Mapping[str, str] | None = None) -> tuple[Case, ...]:
    """Return the findings with what they can explain. `undeployed` has the missing owner of each check of a URL."""

    @cache
    def cases_of(check: Check) -> list[Case]:
        return [case for case in check(cluster) if case.closes not in cluster.passed]

    def run(checks: tuple[Check, ...]) -> list[Case]:
        return [case for check in checks for case in cases_of(check)]

    causes, states, underlay, overlay = run(CAUSES), run(STATES), run(BETWEEN_HOSTS), run(BETWEEN_CONTAINERS)
    folded = fold(causes + underlay) + fold(causes + states + overlay)
    unexplained = [case for case in folded if not case.finding.id]
    lost = losses(cluster, unexplained)
    observed = observe_tasks(cluster, answers)
    symptoms = [*cases_of(checks_published.check_requests), *check_answers(cluster, answers, undeployed or {})]
    cases = fold([*causes, *lost, *states, *faults(observed), *run(CONSEQUENCES), *underlay, *overlay, *symptoms])
    cases = fold_dependents(cases, lambda case: _lost_managers(cluster, case))
    cases.extend(check_certificates(answers))
    named = with_next_steps(cluster, [case for case in cases if case.finding.id], run(PROBES))
    troubled = {service for case in named for service in case.services}
    return tuple(with_observations(case, observed, troubled) for case in named)


def _lost_managers(cluster: Cluster, case: Case) -> set[str]:
    """Return the managers of a worker that reaches no leader."""
    worker = cluster.by_name.get(case.finding.host)
    if case.finding.id != "F40" or not worker or worker.membership.get("role") != "worker":
        return set()
    addresses = {host_part(address) for address in worker.membership.get("managers") or ()}
    managers = set()
    for host in cluster.hosts:
        # a host without an Engine does not report its node, and one that does not answer has only the address of the inventory
        own = [address for link in host.links.values() for address in addresses_of(link)]
        if not addresses.isdisjoint((host.address, host.evidence.get("address"), *own)):
            managers.add(host.name)
    return managers
