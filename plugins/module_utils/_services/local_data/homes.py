# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the node that has the data of a service, or chooses one for a service that has none yet.

A label of the node outlives the service, as its data does, and it leads a pin to a new hostname. Its value is "true". After the removal
of the service, it lists the volumes and folders, for a service that takes them over. If several nodes have it, each has a copy,
and only the user chooses between them.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property

from ..._base.core.constraint import HOSTNAME, Constraint, canonical, named_node
from ..._base.core.errors import about
from ..._base.core.item import Item, grouped
from ..._base.core.plan import Call, Problem, Step
from ..._base.core.table import Document, Values, dig
from ..._cluster.nodes.model import DATA_LABELS, current_nodes, has_rejoined, hostname, name_and_hostname, node_name
from ..spec.auto_pin import has_auto_pin
from ..spec.local_data import (
    AWAITS_LABEL,
    DISPOSABLE_LABEL,
    KEEP_LABEL,
    SHARED_LABEL,
    Storage,
    abandoned,
    is_released,
    label_entries,
    local_data,
    state_of,
)
from ..spec.node_size import fits
from ..spec.placement import matching_nodes, meets
from ..spec.scheduling import Candidates
from ..spec.tasks import is_running, last_created
from .data_change import data_nodes, requested_tasks, started_tasks, suitable_nodes
from .database_mounts import database_mounts, possible_settings
from .repeats import earlier_replicas, is_unused_cluster
from .risks import read_only_first
from .sharing import User
from .users import Users

UNREAD = ""
"""The key in `volume_nodes` of the nodes whose hosts did not answer. No volume has this name."""


def node_label(service: str) -> str:
    """Return the label of the node that has the data of a service."""
    return DATA_LABELS + service


def labeled_nodes(service: str, nodes: Sequence[Item]) -> list[Item]:
    """List the nodes whose label says that they have the data of a service."""
    return current_nodes({node.id for node in nodes if node_label(service) in node.values["labels"]}, nodes)


def _replicas(spec: Document) -> int:
    """Return the replicas of a service. One that awaits its restore counts as started."""
    return requested_tasks(spec, ()) or int(AWAITS_LABEL in (spec.get("Labels") or {}))


def _task_pins(task: Document) -> list[str]:
    """List the constraints of a task that name one node."""
    constraints = dig(task, ("Spec", "Placement", "Constraints")) or ()
    return [canonical(constraint) for constraint in constraints if named_node(constraint)]


@dataclass(frozen=True)
class Subject:
    """A service that needs a node. `spec` and `values` are those after the run, and `values` has only the user's constraints."""

    item: Item
    current: Item | None
    spec: Document
    values: Values
    tasks: Sequence[Document]
    starts: bool
    """Whether the run starts or replaces tasks."""

    @property
    def name(self) -> str:
        return self.item.name

    @property
    def before(self) -> Document:
        return self.current.document["Spec"] if self.current else {}

    @property
    def replicas(self) -> int:
        return _replicas(self.spec)

    @property
    def replicas_before(self) -> int:
        return _replicas(self.before) if self.current else 0

    @property
    def earlier_replicas(self) -> int:
        """The replicas before its last update, if the entry only scales or restarts it. Otherwise 0."""
        return earlier_replicas(self.current.document) if self.current and "image" not in self.item.values else 0

    @property
    def is_unused_cluster(self) -> bool:
        """Whether each of its tasks gets its own volume, and none has run yet."""
        if self.current:
            return is_unused_cluster(self.current.document, self.tasks)
        return is_unused_cluster({"Spec": self.spec}, ())

    @property
    def abandoned(self) -> list[str]:
        return abandoned(self.before, self.spec)

    def abandons(self, node: Item) -> bool:
        return hostname(node) in self.abandoned


@dataclass
class Homes:
    """The nodes of one list of services. `tasks` are by service ID. `labels` has the labels of each node as they will be, by ID."""

    nodes: Sequence[Item]
    tasks: Mapping[str, Sequence[Document]]
    storage: Storage = field(default_factory=Storage)
    planned: Mapping[str, str] = field(default_factory=dict)
    """The `new_pins` of the plan that the user has seen."""
    volume_nodes: Mapping[str, Sequence[str]] = field(default_factory=dict)
    """The IDs of the nodes that have each volume, as far as the run has read them."""
    rolls_back: bool = False
    problems: list[Problem] = field(default_factory=list)
    faults: list[Problem] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)
    settles: bool = False
    """Whether the run has applied its steps. A pin that becomes possible during its wait is left to the next run."""

    def __post_init__(self) -> None:
        self.labels = {node.id: dict(node.values["labels"]) for node in self.nodes}
        self._users = Users()
        self._other_labels = {key: sum(not name.startswith(DATA_LABELS) for name in own) for key, own in self.labels.items()}
        self._undecided: set[str] = set()

    def steps(self) -> list[Step]:
        """Return the updates of the nodes whose labels change."""
        return [_label_step(node, self.labels[node.id]) for node in self.nodes if self.labels[node.id] != node.values["labels"]]

    def named_by(self, *pins: str) -> list[Item]:
        """List the nodes that these pins mean."""
        return [node for pin in pins for node in matching_nodes([pin], self.nodes)]

    def constraint(self, node: Item) -> str:
        """Return the constraint that only this node meets, also if a machine with its hostname is switched on again."""
        by_name = f"node.hostname == {hostname(node)}"
        matching = [other.id for other in self.nodes if meets(by_name, other) and not has_rejoined(other)]
        return by_name if matching == [node.id] else f"node.id == {node.id}"

    def remember(self, service: str, node: Item | None) -> None:
        """Plan the label of a service on this node, and on no other. While its user has not chosen a copy, each keeps the label."""
        if service in self._undecided:
            return
        for labels in self.labels.values():
            labels.pop(node_label(service), None)
        if node:
            self.labels[node.id][node_label(service)] = "true"

    def running_on(self, service: Subject) -> list[Item]:
        return data_nodes(list(filter(is_running, service.tasks)), self.nodes)

    def bound_copies(self, service: Subject, pin: str) -> list[Item]:
        """List the node that a pin means. After a new hostname, that is the one with the label."""
        known = labeled_nodes(service.name, self.nodes)
        if len(known) > 1:
            return _unique([*self.named_by(pin)[:1], *known])
        labeled = next(iter(known), None)
        named = sorted(self.named_by(pin), key=lambda node: node != labeled)[:1]
        if labeled is None:
            # a default pin of version 1 has no label, so only a task shows the new hostname
            return named or (data_nodes(service.tasks, self.nodes)[:1] if has_auto_pin(service.before) else [])
        if meets(pin, labeled) or not Constraint.parse(pin).requires(HOSTNAME):
            return named
        started = started_tasks(service.tasks)
        pins_there = _task_pins(last_created([task for task in started if task.get("NodeID") == labeled.id]))
        if pin not in pins_there and (named or pins_there):
            # another client has pinned the service to another node
            return named
        last_node = last_created(started).get("NodeID", labeled.id)
        if last_node == labeled.id:
            return [labeled]
        # the hostname of the pin belongs to another node
        return [*named, labeled] if named and last_node == named[0].id else named

    def copies(self, service: Subject) -> list[Item]:
        """List the nodes on which a service without a pin has used its data, that of its running task first."""
        running = self.running_on(service)
        if is_released(service.before):
            return running
        known = [node for node in labeled_nodes(service.name, self.nodes) if service.current or self._left_for(service, node)]
        if known:
            return _unique([*running, *known])
        # a constraint of the user has already chosen between the copies
        suitable = Candidates(self.nodes).suitable(service.values)
        earlier = [node for node in self._nodes_of_tasks(service) if node in suitable]
        bound_to = suitable_nodes(service.before, self.nodes) if service.current else ()
        return _unique([*data_nodes(service.tasks, self.nodes), *earlier]) or [node for node in bound_to if len(bound_to) == 1]

    def _left_for(self, service: Subject, node: Item) -> bool:
        """Return whether a new service mounts what a removed one of its name has left on a node."""
        notes = {"true", *(data.source for data in local_data(service.spec, self.storage))}
        return not service.abandons(node) and not notes.isdisjoint(node.values["labels"].get(node_label(service.name), "true").split(","))

    def _nodes_of_tasks(self, service: Subject) -> list[Item]:
        """List the nodes on which tasks have used a volume or the database of a service. Other folders often have logs or settings."""
        databases = database_mounts(service.spec)
        sources = {data.source for data in local_data(service.spec, self.storage) if data.kind == "volume" or data in databases}
        ids = set()
        for task in started_tasks(service.tasks):
            mounts = dig(task, ("Spec", "ContainerSpec", "Mounts")) or ()
            if any(mount.get("Source") in sources for mount in mounts):
                ids.add(task.get("NodeID"))
        return current_nodes(ids, self.nodes)

    def copies_for_first_start(self, service: Subject) -> list[Item]:
        """List the suitable nodes that have the data of a service without tasks: of the services beside it, or of removed ones."""
        group = self._users.group_of(service.name)
        suitable = [node for node in Candidates(self.nodes).suitable(service.values) if not service.abandons(node)]
        homes = self.named_by(self.planned.get(service.name, ""))
        # a service that only reads can run on a node with an empty copy
        homes += [user.home for user in sorted(group, key=lambda user: not user.written) if user.home]
        if homes:
            return [node for node in homes if node in suitable][:1]
        return [node for node in self._left_behind(group) or self._nodes_with_volumes(service.name) if node in suitable]

    def _nodes_with_volumes(self, name: str) -> list[Item]:
        """List the nodes that have the volumes of a service, unless these can belong to another server, such as its primary."""
        user = self._users.by_name.get(name)
        if user is None:
            return []
        others = [other for other in self._users.find(writing=user.written) if other is not user and not other.is_job]
        if any(other.serves or not user.serves for other in others):
            return []
        ids = {node for source in user.written for node in self.volume_nodes.get(source, ())}
        return [node for node in self.nodes if node.id in ids]

    def _left_behind(self, group: Sequence[User]) -> list[Item]:
        """Return the nodes on which removed services have left the data of a group."""
        sources = {source for user in group for source in user.mounted}
        own_labels = {node_label(user.name) for user in group}
        rivals = [user for user in self._users.find(writing=sources) if user.serves and node_label(user.name) not in own_labels]
        ids = {key for key, labels in self.labels.items() if any(label in labels for label in own_labels)}
        for source in sources:
            ids.update(key for key, label in self._notes.get(source, ()) if source in self.labels[key].get(label, "").split(","))
        return [node for node in current_nodes(ids, self.nodes) if not any(rival.home == node for rival in rivals)]

    @cached_property
    def _notes(self) -> dict[str, list[tuple[str, str]]]:
        """The IDs of the nodes and their labels that have listed each source. The plan notes all removals before its first pin."""
        notes = [(key, label, value) for key, own in self.labels.items() for label, value in own.items() if label.startswith(DATA_LABELS)]
        return grouped((source, (key, label)) for key, label, value in notes for source in value.split(","))

    def one_copy(self, service: Subject, copies: Sequence[Item], bound: str = "") -> Item | None:
        """Return the only copy of the data, or the one that the user has named.

        Without an answer, each copy gets the label, since Docker forgets old tasks. A stop then passes. A restart or a rollback
        stays with the copy in use, and a scale can return to the earlier number. Any other run is refused if it starts a task, and
        fails if it does not.
        """
        remaining = self._not_given_up(service, copies)
        if len(remaining) <= 1:
            return next(iter(remaining), None)
        self._undecided.add(service.name)
        for node in remaining if service.current and not self.settles else ():
            self.labels[node.id].setdefault(node_label(service.name), "true")
        if not service.replicas:
            return None
        problem = self._question(service, remaining)
        in_use = self.named_by(bound) if bound else data_nodes(service.tasks if service.replicas_before else (), self.nodes)
        stays = len(in_use) == 1 and (self.rolls_back or "image" not in service.item.values)
        # a stopped service has no copy in use, and Docker can start it on a node without any
        returns = len(in_use) > 1 and service.replicas == service.earlier_replicas
        if stays or returns:
            self.warnings.append(about(service.item.where, f"{problem.reason}. Each deploy fails until you choose. {problem.fix}."))
            return in_use[0] if stays else None
        if service.starts:
            self.problems.append(problem)
        elif self.running_on(service):
            self.faults.append(problem)
        return None

    def _not_given_up(self, service: Subject, copies: Sequence[Item]) -> Sequence[Item]:
        """Apply the labels with which the user chooses. Those of an earlier release, which a rollback brings back, are no choice."""
        if self.rolls_back:
            return copies
        kept = [] if _has_old_answer(service) else [node for node in copies if hostname(node) in label_entries(service.spec, KEEP_LABEL)]
        return kept or [node for node in copies if not service.abandons(node)] or copies

    def _question(self, service: Subject, copies: Sequence[Item]) -> Problem:
        """Ask which copy counts."""
        reason = f"{', '.join(map(name_and_hostname, copies))} each have their own copy of its data"
        fix = f"Name the copy to keep with the service label {KEEP_LABEL}={' or '.join(map(hostname, copies))}"
        running = [node for node in self.running_on(service) if node in copies]
        if service.replicas_before > service.replicas:
            fix += f", in the same deploy as `replicas: {service.replicas}`"
        elif len(running) == 1:
            others = [node for node in copies if node not in running]
            places = ", ".join(map(name_and_hostname, others))
            reason = f"it runs on {name_and_hostname(running[0])} without the data that it had on {places}"
            fix = (
                f"To return to the earlier data, set the service label {KEEP_LABEL}={hostname(others[0])}. "
                f"To keep the current data, set this label to {hostname(running[0])}"
            )
        if _has_old_answer(service):
            fix += ". The value of the label is from an earlier choice. To choose the same node again, add a comma and today's date"
        if service.values.get("pinned") is False:
            fix += ". Also remove `pinned: false`"
        fix += f". No copy is deleted. If the data may be lost, name the mount in the label {DISPOSABLE_LABEL}"
        fix += f". If all nodes have the same files, name the mount in the label {SHARED_LABEL}"
        return Problem(service.item.where, reason, read_only_first(possible_settings(service.spec), fix))

    def check_unread_nodes(self, service: Subject) -> None:
        """Refuse to choose a node for a new service while one that can have its data cannot be read. A restore brings its own data."""
        suitable = Candidates(self.nodes).suitable(service.values)
        unread = [node for node in suitable if node.id in self.volume_nodes.get(UNREAD, ()) and not service.abandons(node)]
        state = state_of(service.spec, self.storage)
        if service.current or AWAITS_LABEL in (service.spec.get("Labels") or {}) or not (unread and state and len(suitable) > 1):
            return
        names = ", ".join(map(name_and_hostname, unread))
        reason = f"{names} did not answer, and can have its {', '.join(map(str, state))}. On another node, it would start empty"
        fix = "Run again when all hosts answer, or choose its node with the constraint `node.hostname == HOSTNAME`"
        self.problems.append(Problem(service.item.where, reason, fix))

    def emptiest(self, service: Subject) -> Item | None:
        """Choose the active node with the fewest pinned services."""
        group = self._users.group_of(service.name)

        def load(node: Item) -> tuple[bool, bool, int, int, bool, str]:
            excluded = sum(node not in user.suitable for user in group)
            pins = len(self.labels[node.id]) - self._other_labels[node.id]
            return service.abandons(node), not fits(service.values, node), excluded, pins, node.values["role"] == "manager", hostname(node)

        return min(Candidates(self.nodes).active(service.values), key=load, default=None)


def _has_old_answer(service: Subject) -> bool:
    """Return whether KEEP_LABEL had its value before the run. Clients have written since, so a value answers only one incident."""
    answer = label_entries(service.spec, KEEP_LABEL)
    return bool(answer) and answer == label_entries(service.before, KEEP_LABEL)


def _unique(nodes: Iterable[Item]) -> list[Item]:
    return list({node.id: node for node in nodes}.values())


def _label_step(node: Item, labels: Mapping[str, str]) -> Step:
    before = node.values["labels"]
    names = sorted(name for name in {*labels, *before} if labels.get(name) != before.get(name))
    notes = [f"{'note' if name in labels else 'forget'} that it has the data of service {name.removeprefix(DATA_LABELS)}" for name in names]
    call = Call("POST", f"/nodes/{node.id}/update", {"version": node.version}, {**node.document["Spec"], "Labels": dict(labels)})
    return Step("update", f"node {node_name(node)}", f"update the labels of node {node_name(node)}: {', '.join(notes)}", call)
