# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The one rule for each step that replaces tasks, whichever operation it belongs to.

Each new task needs a node with room for it, with its ports in host mode free and with its build, and it must do no harm to data.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace

from ..._base.core.item import Item
from ..._base.core.plan import Problem, Step, Verdict
from ..._base.core.table import Document, dig
from ..._base.core.wording import list_names
from ..._cluster.nodes.model import node_name, paused, takes_tasks
from ..local_data.database_mounts import database_mounts
from ..local_data.risks import DataReport
from ..registries.lost_builds import LostBuild
from ..spec.model import is_job
from ..spec.room import Scheduler, Workload
from ..spec.tasks import of_template


@dataclass(frozen=True)
class NewTasks:
    """The tasks that a step gives a `service`. Their `spec` has the update order that applies to the step."""

    where: str
    service: Document
    spec: Document
    without: Collection[str] = ()
    """The nodes (IDs) that get none of them."""
    is_scheduled: bool = False
    """Whether the plan has chosen the tasks with the `Scheduler`, and so moves only those for which there is room."""

    @property
    def name(self) -> str:
        return str(self.spec["Name"])


@dataclass(frozen=True)
class Facts:
    """What the rule needs of the swarm. `running` has the services with new tasks, and those that take room.

    `builds` has the lost ones, by service. A planner has none, since a deploy asks the registries after it.
    """

    nodes: Sequence[Item]
    running: Sequence[Workload] = ()
    data: DataReport = field(default_factory=DataReport)
    builds: Mapping[str, LostBuild] = field(default_factory=dict)
    changing: Collection[str] = ()
    """The services that can give up their room in the same plan."""


@dataclass(frozen=True)
class NoRoom(Problem):
    """A new task of this `service` would wait forever. With `stop_first_helps`, it only waits for the room of its old task."""

    service: str = ""
    stop_first_helps: bool = False


@dataclass(frozen=True)
class Answer:
    problems: tuple[Problem, ...]
    judged: frozenset[str]
    """The items of the services that the rule has seen."""

    def given_to(self, step: Step) -> Step:
        """Return a step with the verdict that `write_service` demands."""
        return replace(step, verdict=Verdict.JUDGED) if step.item in self.judged else step


def judge_new_tasks(requests: Sequence[NewTasks], facts: Facts) -> Answer:
    """Return why these new tasks must not start, or cannot."""
    problems = list(facts.data.problems)
    for request in requests:
        if no_room := find_no_room(request, facts):
            problems.append(no_room)
        if build := facts.builds.get(request.name):
            service = {**request.service, "Spec": request.spec}
            problems.append(build.problem(request.where, service, needs_digest=bool(database_mounts(request.spec))))
    names = {*facts.data.judged, *(request.name for request in requests)}
    return Answer(tuple(problems), frozenset(f"service {name}" for name in names))


def find_no_room(request: NewTasks, facts: Facts) -> NoRoom | None:
    """Return the problem if a running task would get a successor that no node can take."""
    old = next((service for service in facts.running if service.name == request.name), None)
    if old is None or request.is_scheduled or is_job(request.service):
        return None
    new = Workload({"ID": old.id, "Spec": request.spec}, ())
    nodes = [node for node in facts.nodes if node.id not in request.without]
    suitable = new.suitable(nodes)
    # a placement that no node meets, or only drained ones, has a rule of its own
    if all(node.values["availability"] == "drain" for node in nodes if node.id in suitable):
        return None
    lack = _lack(old, new, facts, request.without, new.start_first)
    if lack is None:
        return None
    closed = list_names([node_name(node) for node in nodes if node.id in suitable and not takes_tasks(node)])
    others = [f"make {closed} active"] if closed else []
    if not lack:
        return NoRoom(request.where, "each node for its new tasks is paused or down", f"first {others[0]}", service=new.name)
    others.append("make room on a node")
    lacking = f"{list_names([node_name(node) for node in nodes])} does not have" if request.without else "no node has"
    if new.start_first and _lack(old, new, facts, request.without, starts_first=False) is None:
        reason = f"with start-first, its update would never end, because {lacking} {lack} before an old task stops"
        fix = f"set `update_config.order: stop-first`, or first {' or '.join(others)}"
        return NoRoom(request.where, reason, fix, service=new.name, stop_first_helps=True)
    return NoRoom(request.where, f"a new task would not start, because {lacking} {lack}", f"first {' or '.join(others)}", service=new.name)


def _lack(old: Workload, new: Workload, facts: Facts, without: Collection[str], starts_first: bool) -> str | None:
    """Replace the tasks in the best order that Docker can choose. Returns None if each new one gets a node.

    Otherwise returns what a node lacks, which is "" if none accepts tasks.
    """
    others = [service for service in facts.running if service is not old and service.name not in facts.changing]
    scheduler = Scheduler(facts.nodes, others)
    kept, sources = _nodes_of_tasks(old, new, facts.nodes)
    for node in kept:
        scheduler.add(new, node, 1)
    for node in sources if starts_first else ():
        scheduler.add(old, node, 1)
    candidates = [node for node in scheduler.suitable(new) if node not in without]
    if not new.replicated:
        sources = [node for node in sources if node in candidates]
    elif starts_first:
        # a slot without a running task does not wait for the update
        for _slot in range(_replicas(new) - len(kept) - len(sources)):
            if target := scheduler.target(new, without):
                scheduler.add(new, target, 1)
    for source in sources:
        target = scheduler.target(new, without) if new.replicated else source
        if not candidates:
            return ""
        if lack := scheduler.refusal(new, target or candidates[0]):
            return lack
        scheduler.add(new, target, 1)
        if starts_first:
            scheduler.add(old, source, -1)
    return None


def _nodes_of_tasks(old: Workload, new: Workload, nodes: Sequence[Item]) -> tuple[list[str], list[str]]:
    """Return the node of each task that stays, and of each that is replaced. Those that make room on an active node come first."""
    # a return keeps the tasks that the failed update has not reached
    staying = [task for task in old.tasks if _is_of(task, new) and not _is_of(task, old)]
    active = {node.id for node in nodes if takes_tasks(node)}
    on_pause = {node.id for node in nodes if paused(node)}
    kept = [str(task["NodeID"]) for task in staying if task["NodeID"] in active | on_pause]
    replaced = [str(task["NodeID"]) for task in old.tasks if task not in staying and task["NodeID"] in active | on_pause]
    replaced.sort(key=lambda node: node in on_pause)
    if new.replicated:
        del replaced[max(0, _replicas(new) - len(kept)) :]
    return kept, replaced


def _is_of(task: Document, service: Workload) -> bool:
    """Return whether a task has the template of a service. A plan has the names of networks, and a task their IDs."""
    template = {**service.spec["TaskTemplate"], "Networks": task["Spec"].get("Networks")}
    return bool(of_template({"Spec": {"TaskTemplate": template}}, [task]))


def _replicas(service: Workload) -> int:
    return int(dig(service.spec, ("Mode", "Replicated", "Replicas")) or 0)
