# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Services that a change of their publishing modes has left with wrong names, a blocked port, or no task."""

from collections.abc import Iterator

from ....module_utils._base.core.table import Document
from ....module_utils._diagnosis.evidence.cluster import WAITING_SECONDS, Cluster, HostState
from ....module_utils._services.endpoints.conflicts import PORT_IN_USE
from ....module_utils._services.endpoints.stopped import NO_NODE
from ....module_utils._services.secrets.use import IN_PROGRESS
from ..findings.cases import BALANCER, CHECK, NETWORK, PORT, RULES, TASKS, Case
from ..findings.model import Finding, listed
from ..findings.repairs import RESTART, RESTART_FIX

type Names = dict[str, set[str]]
"""Names that are wrong, with the hosts on which they are."""


def check_modes(cluster: Cluster) -> Iterator[Case]:
    """Report the services whose data plane has not followed their spec."""
    missing = unresolved_names(cluster)
    for service in cluster.services:
        if service.get("cutover"):
            yield _stopped(service)
        elif blocks_own_port(cluster, service):
            yield _blocked(service)
        elif service["name"] in missing:
            yield _unresolved(service, missing[service["name"]])


def unresolved_names(cluster: Cluster) -> dict[str, Names]:
    """Return the names that do not resolve although the DNS server knows the tasks, by service."""
    missing: dict[str, Names] = {}
    for host, record in _records(cluster):
        for name, addresses in record["names"].items():
            if not addresses:
                missing.setdefault(record["service"], {}).setdefault(name, set()).add(host.name)
    return missing


def check_old_virtual_ips(cluster: Cluster) -> Iterator[Case]:
    """Report names of services without a virtual IP that still resolve to one. Only a restart of Docker deletes such a record."""
    without_vip = {service["name"] for service in cluster.services if not service.get("vips")}
    aliases = {alias for service in cluster.services for alias in _aliases_besides_name(service)}
    hostnames = {name for service in cluster.services for name in _hostname_besides_name(service)}
    stale: dict[str, list[str]] = {}
    for host, record in _records(cluster):
        name = record["service"]
        if name not in without_vip or (record["network"], name) in aliases or name.lower() in hostnames:
            continue
        # the gossip lists standalone containers without a service. They can have this name, too
        containers = host.networks[record["network"]]["services"].get("", {}).get("tasks", ())
        for address in sorted(set(record["names"].get(name, ())).difference(record["addresses"], containers)):
            stale.setdefault(host.name, []).append(f"{name} on network {record['network']} returns {address}")
    for host_name, texts in stale.items():
        finding = Finding(
            id="F193",
            host=host_name,
            subject="DNS server of the Engine",
            seen=f"{'; '.join(texts)}, which belongs to no task of the service",
            expected="with dnsrr, a name returns only the addresses of its tasks",
            cause="the Engine keeps the old virtual IP if endpoint_mode changes to dnsrr in a rolling update",
            impact="Docker gives this address to another service, which then gets a part of the requests",
            fix=RESTART_FIX,
            repair=RESTART,
        )
        yield Case(finding, BALANCER, frozenset((host_name,)), causes=frozenset((BALANCER,)))


def blocks_own_port(cluster: Cluster, service: Document) -> bool:
    """Return whether new tasks fail at a port in host mode that the routing mesh keeps for the old ones."""
    if not any(PORT_IN_USE.search(task["error"]) for task in cluster.tasks_of[service["name"]]):
        return False
    announced = set()
    for host in cluster.active:
        for network in host.networks.values():
            announced.update(network["services"].get(service["name"], {}).get("ports", ()))
    numbers = {int(text.rpartition(" ")[2]) for text in announced}
    numbers -= {port["published"] for port in service["ports"] if port["mode"] == "ingress"}
    return any(port["published"] in numbers for port in service["ports"])


def _aliases_besides_name(service: Document) -> Iterator[tuple[str, str]]:
    for network, aliases in (service.get("aliases") or {}).items():
        yield from ((network, alias) for alias in aliases if alias != service["name"])


def _hostname_besides_name(service: Document) -> list[str]:
    """Return the hostname of its tasks, if it is the name of another service. DNS answers it as it does an alias."""
    overrides = service.get("overrides") or {}
    return [name for name, address in overrides.items() if not address and name != service["name"].lower()]


def _records(cluster: Cluster) -> Iterator[tuple[HostState, Document]]:
    """Yield the answers of DNS about the services whose tasks do not change now."""
    steady = {service["name"] for service in cluster.services if service["updating"] not in (*IN_PROGRESS, "paused")}
    steady -= {task["service"] for task in cluster.tasks if task["age"] < WAITING_SECONDS}
    for host in cluster.active:
        for record in host.evidence.get("dns") or ():
            if record["service"] in steady and record["addresses"] and record.get("names"):
                yield host, record


def _unresolved(service: Document, names: Names) -> Case:
    hosts = sorted(set().union(*names.values()))
    finding = Finding(
        id="F192",
        host="swarm",
        subject=f"names of service {service['name']}",
        seen=f"DNS has no address for {listed(sorted(names))} on {listed(hosts)}, although it knows the tasks",
        expected="",
        cause="the Engines do not follow a rolling update of endpoint_mode, and before 29.5 of aliases",
        impact="containers on these nodes cannot reach the service by this name",
        fix=_stop_and_start(service),
    )
    return Case(finding, NETWORK, causes=frozenset((CHECK,)), services=frozenset((service["name"],)))


def _blocked(service: Document) -> Case:
    finding = Finding(
        id="F124",
        host="swarm",
        subject=f"ports of service {service['name']}",
        seen="its new tasks cannot open their port in host mode",
        expected="",
        cause="the routing mesh keeps this port on all nodes while an old task of the service runs",
        impact="the update cannot complete, and the service lacks tasks",
        fix=_stop_and_start(service),
    )
    return Case(finding, NETWORK, causes=frozenset((PORT, RULES, TASKS, CHECK)), services=frozenset((service["name"],)))


def _stopped(service: Document) -> Case:
    finding = Finding(
        id="F194",
        host="swarm",
        subject=f"service {service['name']}",
        seen="it is stopped for a change of its ports or names",
        expected="",
        cause="a run was interrupted during this change, or `docker service rollback` has returned to this state",
        impact="the service has no task",
        fix="Deploy it again, with the old or the new entry",
    )
    return Case(finding, TASKS, causes=frozenset((TASKS, CHECK)), proven=True, services=frozenset((service["name"],)))


def _stop_and_start(service: Document) -> str:
    name = service["name"]
    stop = f"docker service scale {name}=0"
    start = f"docker service scale {name}={service['replicas']}"
    if service["mode"] == "global":
        stop = f"docker service update --detach --constraint-add {NO_NODE} {name}"
        start = f"docker service update --constraint-rm {NO_NODE} {name}"
    return f"Stop all its tasks with `{stop}` on a manager. When `docker service ps {name}` shows none as running, run `{start}`"
