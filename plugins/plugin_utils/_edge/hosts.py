# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The edge hosts in a run of another role: what the tasks have read on them, their updates, and what remains to do."""

from collections.abc import Collection, Iterator
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cached_property

from ...module_utils._base.core.errors import SwarmError
from ...module_utils._base.core.table import Document, Json, Unfit
from ...module_utils._hosts.haproxy.model import FILE, Configured
from ...module_utils._services.spec.edge_labels import EdgeRoute
from .._model.run import Run
from .._results.common import EDGE_PROBED, EDGE_READ, EDGE_SWARM_NOW, EDGE_WRITTEN
from .._results.objects import EDGE_REPORT
from .deploys import OUTSIDE_OF_LIMIT, not_updated, planned_entries, titles
from .follow import Edge, leads_to, other_addresses
from .plan import invalid_routes, lost_routes, shared_ports, valid_backends
from .swarm import Swarm
from .tasks import with_names

RUN_EDGE = "ansible-playbook meshwork.swarm.edge"


def by_host(registered: Document) -> dict[str, Document]:
    """Return the results of a loop over edge hosts."""
    return {result["__edge_host"]: result for result in registered.get("results", ())}


def error_of(result: Document) -> str:
    """Return in one line why a module has no result."""
    if result.get("unreachable"):
        return "Ansible cannot reach this host"
    return " ".join(str(result.get("msg") or "no answer").split()).rstrip(".")


@dataclass
class Report:
    """The `lines` about updated hosts, the `warnings` and `faults`, and the commands that the user must run next."""

    lines: list[str] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)
    faults: list[str] = field(default_factory=list)
    following: list[str] = field(default_factory=list)


class EdgeHosts:
    """`allowed` are the hosts in `--limit`. If the run `prepares`, its changes are still to come."""

    def __init__(self, run: Run, allowed: Collection[str], prepares: bool) -> None:
        self._run = run
        self._allowed = allowed
        self._prepares = prepares
        listed = with_names(run, run.result(EDGE_SWARM_NOW))
        self.has_swarm = "services" in listed
        self.swarm_id = listed.get("membership", {}).get("cluster_id", "")
        self.swarm = Swarm(listed.get("nodes", ()), listed.get("services", ()), listed.get("tasks", ()))
        self.read = by_host(run.result(EDGE_READ))

    @cached_property
    def _later(self) -> Swarm:
        """Return the swarm after the run. The deploy itself reports an entry that is not valid."""
        with suppress(SwarmError, Unfit):
            if self._prepares:
                return self.swarm.after(planned_entries(self._run))
        return self.swarm

    def _addresses(self, host: str) -> Document:
        return self._run.site[host].value("edge_addresses") or {}

    @cached_property
    def edges(self) -> dict[str, Edge]:
        """Return the hosts that have a configuration. Without the state of the swarm, nothing follows from it."""
        probed = by_host(self._run.result(EDGE_PROBED))
        edges = {}
        for host, result in self.read.items():
            if self.has_swarm and result.get("configured"):
                configured = Configured(**result["configured"])
                addresses = other_addresses(configured, self.swarm, self._addresses(host))
                edges[host] = Edge(configured, self.swarm, addresses, probed.get(host, {}).get("open", ()))
        return edges

    def idle_endpoints(self) -> dict[str, list[str]]:
        """Return for each host the endpoints at which only another program can answer."""
        found = {}
        for host, edge in self.edges.items():
            idle = {place for backend in valid_backends(self._later, edge.addresses) for place in backend.idle(self._later)}
            serving = {place for backend in valid_backends(self.swarm, edge.addresses) for place in backend.serving(self.swarm)}
            if idle - serving:
                found[host] = sorted(idle - serving)
        return found

    def _obstacle(self, host: str) -> str:
        """Return why the run must not change a host, "" if it may."""
        configured = self.edges[host].configured
        if host not in self._allowed:
            return OUTSIDE_OF_LIMIT
        if configured.is_edited:
            return f"{FILE} was edited"
        if not leads_to(configured, self.swarm_id, self.swarm, self._addresses(host)):
            return "its configuration is not for the nodes of this swarm"
        return ""

    def problems(self) -> list[str]:
        """Return the coming changes that no host can follow."""
        problems = lost_routes(self.swarm, self._later) if self.edges else []
        for host, edge in self.edges.items():
            if host in self._run.site.groups.hosts:
                problems += edge.covered_listeners(self._later)
        return list(dict.fromkeys(problems))

    def updates(self) -> dict[str, Json]:
        """Return the option `update` of the module `_edge_reload`, for each host that needs it."""
        updates = {}
        for host, edge in self.edges.items():
            if self._obstacle(host):
                continue
            digest = edge.configured.digest
            backends = edge.backends(replace(edge, swarm=self._later))
            if backends != edge.configured.backends or self.read[host]["running"] not in ("", digest):
                updates[host] = {"digest": digest, "backends": backends, "swarm": self.swarm_id, "addresses": edge.addresses}
        return updates

    def serving(self) -> dict[str, list[str]]:
        """Return where each backend answers at the beginning of the run."""
        if not self._prepares:
            return dict(self._run.result(EDGE_REPORT).get("serving", {}))
        return {backend.name: sorted(backend.serving(self.swarm)) for backend in valid_backends(self.swarm, {})}

    def _moved_routes(self) -> Iterator[EdgeRoute]:
        """Yield the routes that answer at new endpoints, which a host that was not read can lack."""
        before = self.serving()
        for backend in valid_backends(self._later, {}):
            if not backend.serving(self._later).issubset(before.get(backend.name, ())):
                yield backend.route

    def _left_behind(self, written: Document) -> Iterator[tuple[str, str, str]]:
        """Yield each host that the run has not updated, with the reason and the routes that this can break."""
        for host, result in self.read.items():
            if "configured" not in result:
                yield host, error_of(result), titles(self._moved_routes())
            elif result["configured"] and not self.has_swarm:
                yield host, "no manager has listed the services", "all"
        for host, edge in self.edges.items():
            reason = error_of(written[host]) if "msg" in written.get(host, ()) else self._obstacle(host)
            if reason and edge.configured.swarm in ("", self.swarm_id):
                yield host, reason, titles(replace(edge, swarm=self._later).stale_routes())

    def report(self) -> Report:
        """Return what has become of the updates."""
        report = Report()
        written = by_host(self._run.result(EDGE_WRITTEN))
        for host, reason, routes in self._left_behind(written):
            if routes:
                # a host that is down or outside of the limit is a passing state
                is_refused = host in self.edges and reason != OUTSIDE_OF_LIMIT and not written.get(host, {}).get("unreachable")
                (report.faults if is_refused and not self._prepares else report.warnings).append(not_updated(host, reason, routes))
                report.following.append(f"Update the routes that can fail on {host} ({routes}): {RUN_EDGE}")
        for host, edge in self.edges.items():
            if written.get(host, {}).get("changed"):
                verb = "would update" if self._run.check_mode else "has updated"
                report.lines.append(f"{host}: the run {verb} the backends of HAProxy.")
            if self._prepares or edge.configured.swarm not in ("", self.swarm_id):
                continue
            report.warnings += invalid_routes(self.swarm).values()
            report.warnings += shared_ports(self.swarm, edge.requested)
            if missing := titles(edge.missing_routes()):
                report.warnings.append(f"{host}: HAProxy lacks these routes until you run the playbook edge: {missing}.")
                report.following.append(f"Add the new routes ({missing}): {RUN_EDGE}")
        return report
