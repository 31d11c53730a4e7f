# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a deploy means for the edge, before any edge host is read."""

# pylint checks for Python 3.13, which evaluates annotations at once.
# pylint: disable=undefined-variable

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass

from ...module_utils._base.core.plan import Effects
from ...module_utils._base.core.table import Document, Json
from ...module_utils._services.spec.edge_labels import EdgeRoute
from .._model.run import Run
from .._plan.combined import SitePlan
from .._plan.host_results import host_results
from .._roles.floating_role.tasks import EDGE
from .._runtime.records import effects_of
from .plan import Backend, lost_routes, valid_backends
from .swarm import Swarm

RELEASE_ROLES = ("services", "stacks")
NODE_ROLES = ("cluster", "nodes")
PREPARE, FOLLOW = {"role": "edge", "tasks": "prepare"}, {"role": "edge", "tasks": "follow"}
OUTSIDE_OF_LIMIT = "--limit excludes this host"


def edge_hosts(run: Run) -> Sequence[str]:
    """Return the hosts of the group."""
    return list(run.own.raw["groups"].get(EDGE, ()))


def titles(routes: Iterable[EdgeRoute]) -> str:
    """Return the routes for a message."""
    return ", ".join(sorted({route.title for route in routes}))


def not_updated(host: str, reason: str, routes: str) -> str:
    """Return the warning for a host whose backends stay as they are."""
    return f"{host}: HAProxy does not follow this run ({reason}). These routes can fail until you run the playbook edge: {routes}."


@dataclass(frozen=True)
class Changes:
    """The options of the changed services, by name."""

    before: Document
    after: Document

    @classmethod
    def of_effects(cls, effects: Effects) -> Changes:
        """Return the changes in the record of a plan."""
        before = {service["name"]: service for service in effects.before.services}
        after = {service["name"]: service for service in effects.after.services}
        return cls(before, after)

    @classmethod
    def of_plan(cls, run: Run) -> Changes:
        """Return the changes in the plan of `site`, or of a deploy."""
        plans = [plan for result in host_results(run).values() for plan in result.get("plans", {}).values()]
        return cls.of_effects(effects_of(plan for plan in plans if plan.get("phase") in RELEASE_ROLES))

    @property
    def entries(self) -> list[Json]:
        return _entries(self.after) + [{"name": name, "state": "absent"} for name in self.before if name not in self.after]

    def _has_changed(self, service: str, option: str) -> bool:
        return bool((self.before.get(service, {}).get(option) or None) != (self.after.get(service, {}).get(option) or None))

    def _has_host_port(self, service: str) -> bool:
        return any(port.get("mode") == "host" for port in self.after.get(service, {}).get("publish") or ())

    @property
    def moved_routes(self) -> list[EdgeRoute]:
        """Return the routes that get another port, other nodes, or other labels."""
        later = {backend.name: backend for backend in _backends(self.after)}
        moved = []
        for backend in _backends(self.before):
            service = backend.route.service
            has_new_nodes = self._has_host_port(service) and self._has_changed(service, "placement")
            if has_new_nodes or later.get(backend.name) != backend:
                moved.append(backend.route)
        return moved

    @property
    def displaced_routes(self) -> list[EdgeRoute]:
        """Return the routes whose old port goes to another service. HAProxy cannot tell when, so it gives the port up first."""
        later = _swarm(self.after)
        staying = {backend.name for backend in _backends(self.after)}
        displaced = []
        for backend in _backends(self.before):
            owners = later.publishers(backend.published)
            if backend.name in staying and owners and backend.route.service not in owners:
                displaced.append(backend.route)
        return displaced

    @property
    def new_routes(self) -> list[EdgeRoute]:
        earlier = {backend.route.title for backend in _backends(self.before)}
        return [backend.route for backend in _backends(self.after) if backend.route.title not in earlier]

    @property
    def concern_edge(self) -> bool:
        """Return whether a backend can change. A service without a route can take the port of one with a route."""
        has_ports = any(self._has_changed(name, "publish") or self._has_host_port(name) for name in {*self.before, *self.after})
        return has_ports or bool(self.moved_routes or self.new_routes)


def _entries(services: Document) -> list[Json]:
    return [{"publish": [], "labels": {}, "placement": {}, **options, "name": name} for name, options in services.items()]


def _backends(services: Document) -> list[Backend]:
    return valid_backends(_swarm(services), {})


def _swarm(services: Document) -> Swarm:
    return Swarm((), (), ()).after(_entries(services))


def route_problems(run: Run) -> list[str]:
    """Return the changes in the plan that no edge host can follow."""
    if not edge_hosts(run):
        return []
    changes = Changes.of_plan(run)
    return lost_routes(_swarm(changes.before), _swarm(changes.after))


def planned_entries(run: Run) -> Sequence[Document]:
    """Return the services that the run is about to deploy."""
    if run.plan:
        return Changes.of_plan(run).entries
    if run.applies("stacks"):
        return run.site[run.live_manager].stack_services
    return run.site[run.live_manager].services_list if run.applies("services") else ()


def announce(run: Run, plan: SitePlan, allowed: Collection[str]) -> tuple[list[str], list[str]]:
    """Return the lines and the warnings that the plan has about the edge. `allowed` are the hosts in `--limit`."""
    hosts = edge_hosts(run)
    if not hosts or plan.problems:
        return [], []
    changes = Changes.of_plan(run)
    moved, new = titles(changes.moved_routes), titles(changes.new_routes)
    lines, warnings = [], []
    if moved:
        lines += [f"HAProxy on {host} follows the change of {moved}." for host in hosts if host in allowed]
        warnings += [not_updated(host, OUTSIDE_OF_LIMIT, moved) for host in hosts if host not in allowed]
    if displaced := titles(changes.displaced_routes):
        lines.append(
            f"These routes are down from the start of this run until their new tasks run, because another service takes their port: "
            f"{displaced}. To avoid that, reuse the port in a later run."
        )
    if new:
        lines.append(f"These routes are new. If HAProxy lacks one, it answers after you run the playbook edge: {new}.")
    return lines, warnings


def with_edge(run: Run, plan: SitePlan) -> list[Json]:
    """Return the files of tasks of a plan, with those of the edge around the changes of nodes and services."""
    files = plan.includes
    if not edge_hosts(run) or not run.live_manager:
        return files
    changes_nodes = any(role in NODE_ROLES for role in plan.roles)
    if not changes_nodes and not Changes.of_plan(run).concern_edge:
        return files
    # the nodes that have just joined can get the tasks of the release
    for roles in (NODE_ROLES, RELEASE_ROLES):
        positions = [index for index, file in enumerate(files) if file["role"] in roles]
        if positions:
            files.insert(positions[0], PREPARE)
    return [*files, FOLLOW]


def module_warnings(plans: Iterable[Document]) -> list[str]:
    """Return a warning if a user's task with the module `services` or `stacks` changes a route."""
    moved = titles(Changes.of_effects(effects_of(plans)).moved_routes)
    return [f"A module does not update HAProxy. These routes can fail until you run the playbook edge: {moved}."] if moved else []
