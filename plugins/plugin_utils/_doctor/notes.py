# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a diagnosis says besides its findings: what it has not checked, and what is worth a look. Notes never fail a run."""

from collections import Counter
from collections.abc import Iterator, Sequence

from ...module_utils._base.core.distribution import NO_MEMORY_CGROUP
from ...module_utils._cluster.nodes.model import untested_nodes
from ...module_utils._diagnosis.evidence.cluster import Cluster
from ...module_utils._services.http_checks.answers import Answer
from ...module_utils._services.spec.dead_ports import dead_aliases
from ...module_utils._services.spec.names import shared_names
from .checks import observe_tasks
from .data_checks.checks_backups import backup_notes
from .findings.cases import Case
from .findings.model import HINT, NOT_CHECKED, Note, listed
from .findings.observations import hints
from .host_checks.checks_flows import flow_hints
from .host_checks.checks_gwbridge import bridge_hints
from .host_checks.checks_nameservers import nameserver_hints
from .host_checks.checks_routes import nat_hints
from .host_checks.checks_updates import reload_hints, update_hints
from .host_checks.failed_units import unit_notes
from .network_checks.checks_encryption import ipsec_hints
from .network_checks.checks_networks import ipv6_hints
from .network_checks.checks_overlay import hidden_namespaces
from .network_checks.checks_published import untested_ports
from .network_checks.checks_subnets import wide_route_hints
from .service_checks.checks_applications import untested_checks
from .service_checks.checks_jobs import job_notes
from .service_checks.checks_tasks import accepts, is_paused, runs_as_defined
from .service_checks.task_reach import lookup_hints


def find_notes(cluster: Cluster, cases: Sequence[Case] = (), answers: Sequence[Answer] = ()) -> tuple[Note, ...]:
    """Return all notes, from those about what was not checked. They do not repeat the `cases`."""
    sources = (
        _nodes,
        _unread,
        unit_notes,
        hidden_namespaces,
        untested_ports,
        backup_notes,
        job_notes,
        nameserver_hints,
        lookup_hints,
        ipv6_hints,
        bridge_hints,
        wide_route_hints,
        flow_hints,
        update_hints,
        reload_hints,
        ipsec_hints,
        _unconfined,
        _unlimited,
        _shared_names,
        _dead_aliases,
        _updates,
        _empty_nodes,
    )
    notes = [note for source in sources for note in source(cluster)]
    observations = hints(observe_tasks(cluster, answers), cases)
    return (*untested_checks(answers), *notes, *nat_hints(cluster, cases), *observations)


def _nodes(cluster: Cluster) -> Iterator[Note]:
    if not cluster.live:
        yield Note(NOT_CHECKED, "swarm", "services, tasks and published ports", "no host of this run is a live manager")
    if cluster.swarm.get("history") in (0, 1):
        yield Note(NOT_CHECKED, "swarm", "tasks that have ended", "the swarm keeps none. Set task_history_retention_limit to 3 or more")
    # a host that does not answer has a finding
    failed = (cluster.node_of(host) for host in cluster.hosts if host.evidence.get("error"))
    tested = list(cluster.by_node)
    tested += [node["id"] for node in failed if node and node.get("os") != "windows"]
    groups: dict[str, list[str]] = {}
    for untested in untested_nodes([node for node in cluster.nodes if node["state"] == "ready"], tested):
        groups.setdefault(untested["reason"], []).append(untested["node"])
    yield from (Note(NOT_CHECKED, ", ".join(names), "node", reason) for reason, names in groups.items())


def _unread(cluster: Cluster) -> Iterator[Note]:
    groups: dict[tuple[str, str], list[str]] = {}
    for host in cluster.active:
        unread = {**host.unread, **(host.firewall.get("unread") or {})}
        unread.update({f"namespace {name}": "the module cannot read it" for name in host.evidence.get("unread_namespaces") or ()})
        if host.kernel.get("ipsec") is None and any(network["encrypted"] for _name, network in host.overlay_networks):
            unread["IPsec"] = "the kernel does not list its states"
        for entry in unread.items():
            groups.setdefault(entry, []).append(host.name)
    yield from (Note(NOT_CHECKED, listed(hosts), subject, reason) for (subject, reason), hosts in groups.items())


def _unconfined(cluster: Cluster) -> Iterator[Note]:
    hosts = [host.name for host in cluster.active if (host.evidence.get("settings") or {}).get("lacks_apparmor")]
    if hosts:
        text = "containers run without Docker's profile, since the package apparmor is missing. Install it, and run the playbook reboot"
        yield Note(HINT, listed(hosts), "AppArmor", text)


def _unlimited(cluster: Cluster) -> Iterator[Note]:
    hosts = [host.name for host in cluster.active if host.engine.get("ignores_memory_limits")]
    if hosts:
        yield Note(HINT, listed(hosts), "memory limits", NO_MEMORY_CGROUP)


def _shared_names(cluster: Cluster) -> Iterator[Note]:
    """Name the aliases that lead to several services. Stacks behind one proxy have them, and work."""
    aliases = {}
    for service in cluster.services:
        if cluster.running(service["name"]):
            aliases[service["name"]] = service.get("aliases") or {}
    for shared in shared_names(aliases):
        yield Note(HINT, "swarm", f"name {shared.name}", f"{shared.reason}. {shared.fix}")


def _dead_aliases(cluster: Cluster) -> Iterator[Note]:
    """A stack gives each service an alias, which no client may need."""
    drivers = {network["name"]: network["driver"] for network in cluster.networks}
    for service in cluster.services:
        if cause := dead_aliases(service["name"], service.get("aliases") or {}, drivers):
            yield Note(HINT, "swarm", f"service {service['name']}", f"{cause.reason}. {cause.fix}")


def _updates(cluster: Cluster) -> Iterator[Note]:
    for service in cluster.services:
        subject = f"service {service['name']}"
        if is_paused(service) and runs_as_defined(cluster, service):
            yield Note(HINT, "swarm", subject, "its update is paused, but all tasks run with the current definition")
        elif service["updating"] == "rollback_completed":
            yield Note(HINT, "swarm", subject, "its last update was rolled back, so it runs with the earlier definition")


def _empty_nodes(cluster: Cluster) -> Iterator[Note]:
    """Name the active nodes without a task of a replicated service, while another node has several that could run there."""
    services = [service for service in cluster.services if service["mode"] == "replicated"]
    counts = {service["name"]: Counter(task["node"] for task in cluster.running(service["name"])) for service in services}
    load = sum(counts.values(), Counter())
    used = {task["node"] for service in services for task in cluster.tasks_of[service["name"]] if task["wanted"] == "running"}
    idle = cluster.available - {task["node"] for task in cluster.tasks if task["wanted"] == "running"}
    groups: dict[str, list[str]] = {}
    for node in sorted(cluster.available - used, key=cluster.host_name):
        movable = [counts[service["name"]] for service in services if accepts(cluster, service, node)]
        if any(count > 1 for placed in movable for count in placed.values()):
            groups.setdefault("Run the playbook rebalance", []).append(cluster.host_name(node))
        # the scheduler counts the tasks of global services, too
        elif any(load[other] > (1 if node in idle else 2) for placed in movable for other in placed):
            groups.setdefault("`docker service update --force SERVICE` moves them", []).append(cluster.host_name(node))
    text = "it runs no task of a replicated service, while other nodes run several. Docker does not move running tasks"
    yield from (Note(HINT, listed(names), "node", f"{text}. {fix}") for fix, names in groups.items())
