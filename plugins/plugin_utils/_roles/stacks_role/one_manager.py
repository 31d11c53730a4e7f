# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A deploy of selected objects needs one manager. It reads the other hosts only if their state can change its plan."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from ....module_utils._base.core.constraint import canonical
from ....module_utils._base.core.table import Document
from ..._model.run import Run
from ..._model.tasks import decision
from ..._results.objects import STACKS_FIRST, STACKS_MANAGERS, NeededHosts
from ..entries import names, present
from ..networks_role.requested import stack_networks
from ..services_role.jobs import has_schedules
from ..services_role.ports import requested_ports
from .selection import Running

NEW_NETWORK = "a network is new"


@dataclass(frozen=True)
class Needs:
    """The `networks` of a deploy, the mounts and the placement of its `services`, the mode of its `ports`, and the number of `nodes`.

    A deploy must find these in the swarm, so that its plan needs no other host than the manager.
    """

    networks: Sequence[str] = ()
    services: Sequence[Document] = ()
    ports: Mapping[str, str] = field(default_factory=dict)
    nodes: int = 0

    def unmet(self, report: Document) -> list[str]:
        """Return why the plan needs the other hosts. `report` is that of the manager."""
        reasons = []
        existing = {network["name"] for network in report.get("networks", ())}
        if not existing.issuperset(self.networks):
            reasons.append(NEW_NETWORK)
        listed = {service["name"]: service for service in report.get("services", ())}
        if any(_needs_other_mounts(service, listed.get(service["name"], {})) for service in self.services):
            reasons.append("a service has new mounts")
        if any(_has_no_node(listed.get(service["name"], {})) for service in self.services):
            reasons.append("only the hosts know where a stopped service has its data")
        published = report.get("_published", self.ports)
        if any(published.get(port) != mode for port, mode in self.ports.items()):
            reasons.append("a published port is new")
        if len(report.get("nodes", ())) < self.nodes:
            reasons.append("the swarm has fewer nodes than the inventory")
        return reasons


def _needs_other_mounts(requested: Document, found: Document) -> bool:
    """Return whether a task can need a volume or a folder that no task has needed on its node."""
    if _sources(requested) - _sources(found):
        return True
    if not _sources(requested) or "placement" not in requested or requested.get("pinned"):
        return False
    return bool(_constraints(found) - _constraints(requested))


def _has_no_node(found: Document) -> bool:
    return bool(_sources(found)) and found.get("replicas") == 0 and not found.get("pinned")


def _sources(service: Document) -> set[str]:
    return {str(mount["source"]) for mount in service.get("mounts") or () if mount.get("source")}


def _constraints(service: Document) -> set[str]:
    placement = service.get("placement") or {}
    return set(map(canonical, placement.get("constraints") or ()))


@decision(before_plan=True)
def choose_needed_hosts(run: Run) -> NeededHosts:
    """Return the hosts that stay in the play, and those of them that it must still `read`.

    The `first` runs the tasks for the manager, also if `--limit` excludes this one.
    """
    tried = dict(run.result(STACKS_FIRST).get("reports", {}))
    for report in run.result(STACKS_MANAGERS).get("results", ()):
        tried[report["stacks_host"]] = report
    manager = next((name for name, info in tried.items() if info.get("membership", {}).get("live_manager")), "")
    first = manager if manager in run.active else run.active[0]
    # a restart or a rollback needs nothing new on a host
    reasons = []
    if manager and not run.own.from_swarm:
        reasons = list(dict.fromkeys(_reasons(run, manager, tried[manager])))
    unread = [name for name in run.active if name not in tried] if reasons else []
    kept = [first]
    # without a live manager, the message has the state of each one
    if reasons or not manager:
        kept += [name for name in run.active if "membership" in tried.get(name, {})]
    kept += unread
    # two plans at the same time would choose the same subnet
    claims = ["free subnets"] if NEW_NETWORK in reasons else []
    return {"first": first, "kept": kept, "read": unread, "all": bool(reasons), "reason": " and ".join(reasons), "claims": claims}


def _reasons(run: Run, manager: str, info: Mapping[str, Any]) -> list[str]:
    return [*inventory_reasons(run, manager), *deploy_needs(run, manager).unmet(info)]


def inventory_reasons(run: Run, manager: str) -> Iterator[str]:
    """Yield why a deploy needs the other hosts, whatever the swarm has."""
    own = run.site[manager]
    if own.source("swarm_images") and "images" not in run.skipped_tags:
        yield "swarm_images is set"
    if any(network.get("replace", "never") != "never" for network in stack_networks(own)):
        yield NEW_NETWORK
    if len(run.site.groups.managers) > 1 and has_schedules(own):
        yield "each manager has the timer of a job"


def deploy_needs(run: Run, manager: str) -> Needs:
    """Return what the swarm must have already, so that a deploy needs no other host."""
    own = run.site[manager]
    ports = {name: port.mode for name, port in requested_ports(own).items()}
    nodes = len(run.site.groups.hosts)
    if not run.selection:
        # site judges its networks and mounts by the plan
        return Needs(ports=ports, nodes=nodes)
    services: list[dict[str, Any]] = []
    for service in present([*own.services_list, *own.stack_services]):
        services.append({key: service[key] for key in ("name", "mounts", "placement", "pinned") if key in service})
    return Needs(names([*own.networks_list, *stack_networks(own)]), services, ports, nodes)


def deploy_warnings(run: Run, hosts: Mapping[str, Any]) -> list[str]:
    """Return for the plan what the run overrides, and the hosts that it did not see. `hosts` is the result of `needed_hosts`."""
    own = run.site[run.live_manager or run.host]
    warnings = list(run.selection["notes"])
    if isinstance(own, Running):
        warnings += own.entries.notes
    if not hosts["all"]:
        return warnings
    unread = [name for name in run.targeted if name not in run.active or "membership" not in run.info_of(name)]
    if unread:
        warnings.append(f"{', '.join(unread)}: these hosts did not answer, so the plan does not cover them, although {hosts['reason']}.")
    return warnings
