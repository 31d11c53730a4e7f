# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Services whose tasks or load balancers have not followed a change of the published ports."""

from collections.abc import Iterator, Sequence

from ....module_utils._base.core.table import Document
from ....module_utils._diagnosis.evidence.cluster import WAITING_SECONDS, Cluster, HostState, addresses_of
from ....module_utils._services.secrets.use import IN_PROGRESS
from ..findings.cases import BALANCER, INTERFACE, NETWORK, PORT, RULES, Case
from ..findings.model import UNKNOWN, Finding, listed


def check_port_changes(cluster: Cluster) -> Iterator[Case]:
    """Report port changes that did not take effect.

    A forced update repairs them, and costs much less than a restart of Docker on each node.
    """
    now = cluster.by_name[cluster.live].evidence["clock"] if cluster.live else 0.0
    for service in cluster.services:
        if service["updating"] in IN_PROGRESS or now - service["updated"] < WAITING_SECONDS or service["updating"].endswith("paused"):
            continue
        stale = {
            cluster.host_name(task["node"]): text for task in cluster.running(service["name"]) for text in _stale(cluster, service, task)
        }
        lost = _lost_everywhere(cluster.active, service)
        if stale:
            seen = f"a task on {listed(sorted(stale))} {stale[min(stale)]}"
            cause = "Docker does not replace a task for a change of the ports if its placement constraints differ from those of its service"
            yield _case(service, seen, cause, "old ports stay open, and new ones do not reach this task")
        elif lost and cluster.running(service["name"]):
            cause = f"{UNKNOWN}. All Engines know the service, and none has its virtual IP"
            if service["order"] == "start-first":
                cause = "the Engines remove the load balancer of a service with the order start-first when its ports change"
            yield _case(service, f"no node forwards port {listed(lost)} to its tasks", cause, "these ports are closed on all nodes")


def _published(service: Document, mode: str) -> set[str]:
    return {f"{port['published']}/{port['protocol']}" for port in service["ports"] if port["mode"] == mode and port["published"]}


def _stale(cluster: Cluster, service: Document, task: Document) -> Iterator[str]:
    """Yield how the ports of a task that a move has left differ from those of its service."""
    host = cluster.by_node.get(task["node"])
    if not task.get("moved") or host is None:
        return
    for container in host.evidence["containers"]:
        if not container["task"].endswith(task["id"]):
            continue
        wanted = _published(service, "ingress")
        _namespace, state = host.container_namespace(container) or ("", {})
        found = state.get("redirected")
        targets = {f"{port['published']}/{port['protocol']}": port["target"] for port in service["ports"]}
        if found is not None and found != {port: targets[port] for port in wanted}:
            yield f"has earlier ports ({listed([f'{port} to {target}' for port, target in sorted(found.items())]) or 'none'})"
        elif all(port["published"] for port in service["ports"]) and set(container["ports"]) != _published(service, "host"):
            yield f"has earlier ports in host mode ({listed(container['ports']) or 'none'})"


def _lost_everywhere(hosts: Sequence[HostState], service: Document) -> list[str]:
    lost = _published(service, "ingress") if hosts else set()
    for host in hosts:
        # a healthy service ends here, so the time does not grow with hosts times services
        if not lost:
            break
        lost &= _lost_ports(host, service)
    return sorted(lost)


def _lost_ports(host: HostState, service: Document) -> set[str]:
    """Return the ports that an Engine has closed together with the virtual IP of a service, although it knows its tasks."""
    known = next((network["services"].get(service["name"]) for network in host.networks.values() if network["ingress"]), None)
    sandbox = host.sandbox
    if not known or not known["vip"] or not known["tasks"] or not sandbox or sandbox.get("ipvs") is None:
        return set()
    if any(known["vip"] in addresses_of(link) for link in sandbox["links"].values()):
        return set()
    ports = _published(service, "ingress")
    if str(known["mark"]) not in sandbox["ipvs"]:
        return ports
    # Engine 29.7 keeps IPVS, and the routing mesh needs no virtual IP
    rules = host.firewall.get("published") or {}
    return {port for port in ports if port in rules and not rules[port]["to"]}


def _case(service: Document, seen: str, cause: str, impact: str) -> Case:
    fix = f"Run `docker service update --force {service['name']}` on a manager, which replaces its tasks"
    finding = Finding("F124", "swarm", f"ports of service {service['name']}", seen, "", cause, impact, fix)
    return Case(finding, NETWORK, causes=frozenset((PORT, RULES, BALANCER, INTERFACE)))
