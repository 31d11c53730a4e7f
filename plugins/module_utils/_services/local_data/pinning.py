# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The option `pinned`: a constraint keeps a service on the node that has its data.

The constraint of the service decides which node that is, so a client that moves the data only replaces the constraint. It names the
hostname, because a host that joins again keeps its data and gets a new ID. A label of the node outlives the service, as its data does,
and it leads the pin to a new hostname. Its value is "true". After the removal of the service, it lists the volumes and folders, for a
service that takes them over.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from ..._base.core.constraint import HOSTNAME, Constraint, canonical, named_node
from ..._base.core.errors import about
from ..._base.core.item import Item
from ..._base.core.plan import Call, Problem, Step
from ..._base.core.table import Document, dig, write
from ..._cluster.nodes.model import DATA_LABELS, current_nodes, has_rejoined, hostname, name_and_hostname, node_name
from ..spec.auto_pin import AUTO
from ..spec.local_data import ABANDON_LABEL, HOLD_LABEL, STOPPED_LABEL, Storage, label_entries, local_data, unknown_declarations
from ..spec.model import JOBS, SERVICE
from ..spec.node_size import fits
from ..spec.placement import matching_nodes, meets
from ..spec.scheduling import Candidates
from ..spec.spec import service_spec
from ..spec.tasks import is_running, last_created
from .data_change import data_nodes, is_global, started_tasks
from .database_mounts import database_mounts
from .sharing import User, group_of, names_one_node, split_warnings, user_of

CONSTRAINTS = "placement.constraints"
_HELD = (CONSTRAINTS, "placement.replicas_max_per_node")


def node_label(service: str) -> str:
    """Return the label of the node that has the data of a service."""
    return DATA_LABELS + service


def labeled_nodes(service: str, nodes: Sequence[Item]) -> list[Item]:
    """List the nodes whose label says that they have the data of a service."""
    return current_nodes({node.id for node in nodes if node_label(service) in node.values["labels"]}, nodes)


def _task_pins(task: Document) -> list[str]:
    """List the constraints of a task that name one node."""
    constraints = dig(task, ("Spec", "Placement", "Constraints")) or ()
    return [canonical(constraint) for constraint in constraints if named_node(constraint)]


def new_pins(before: Sequence[Item], after: Sequence[Item]) -> dict[str, str]:
    """Return the pin of each new service, and the automatic one of each job. A run in several waves follows these."""
    existing = {service.name for service in before}
    pins = {}
    for service in after:
        follows_others = service.values["pinned"] == AUTO and service.values["mode"] in JOBS
        if _pin(service.values) and (follows_others or service.name not in existing):
            pins[service.name] = _pin(service.values)
    return pins


def _pin(values: Mapping[str, Any]) -> str:
    constraints = values.get(CONSTRAINTS, ()) if values.get("pinned") else ()
    return next((str(constraint) for constraint in constraints if named_node(constraint)), "")


@dataclass
class Pins:
    """Plans the pins of one list of services. `tasks` are by service ID. `labels` has the labels of each node as they will be, by ID."""

    nodes: Sequence[Item]
    tasks: Mapping[str, Sequence[Document]]
    storage: Storage = field(default_factory=Storage)
    planned: Mapping[str, str] = field(default_factory=dict)
    """The `new_pins` of the plan that the user has seen."""
    volume_nodes: Mapping[str, Sequence[str]] = field(default_factory=dict)
    """The IDs of the nodes that have each volume, as far as the run has read them."""
    problems: list[Problem] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)

    def __post_init__(self) -> None:
        self.labels = {node.id: dict(node.values["labels"]) for node in self.nodes}
        self._users: dict[str, User] = {}
        self._jobs: set[str] = set()

    def entries(
        self, items: Sequence[Item], known: Mapping[str, Item], exact: Collection[str], removed: Sequence[Item]
    ) -> tuple[Item, ...]:
        """Return all entries with their pins. `known` has the current services, of which the plan has `removed` some."""
        present = {item.name: item for item in items if item.state == "present"}
        services = (*known.values(), *present.values())
        modes = {item.name: item.values["mode"] for item in services if "mode" in item.values}
        self._jobs = {name for name, mode in modes.items() if mode in JOBS}
        if self._jobs or self.volume_nodes or any(item.values.get("pinned") for item in services):
            for name in {**known, **present}:
                self._add_user(name, present.get(name), known.get(name), name in exact)
        for service in removed:
            self.note_removal(service)
        # a job follows the pins of the services
        for name in sorted(present, key=lambda name: name in self._jobs):
            present[name] = self.entry(present[name], known.get(name), name in exact)
        entries = tuple(present.get(item.name, item) for item in items)
        for service in removed:
            self._users.pop(service.name, None)
        self.warnings += split_warnings([item.name for item in entries if item.values.get("pinned")], known, self._users)
        return entries

    def _add_user(self, name: str, item: Item | None, current: Item | None, exact: bool) -> None:
        if not any(source and source.values.get("mounts") for source in (item, current)):
            return
        spec = old = current.document["Spec"] if current else {}
        if item:
            spec = write(SERVICE, item.values, current.document)["Spec"] if current and not exact else service_spec(item, False)
        if not is_global(spec):
            self._users[name] = user_of(spec, old, self.tasks.get(current.id, ()) if current else (), self.nodes, self.storage)

    def note_removal(self, service: Item) -> None:
        """Let the label of a pinned service say what it leaves on its node."""
        user = self._users.get(service.name)
        if not user:
            return
        user.serves = False
        for labels in self.labels.values():
            if user.written and node_label(service.name) in labels:
                labels[node_label(service.name)] = ",".join(sorted(user.written))

    def entry(self, item: Item, current: Item | None, exact: bool) -> Item:
        """Return the entry with the constraints that its option `pinned` needs. Without the option, a pinned service stays pinned."""
        before = current.values if current else {}
        managed = exact or CONSTRAINTS in item.values
        if current and STOPPED_LABEL in (current.document["Spec"].get("Labels") or {}) and not before.get("replicas"):
            self.warnings.append(about(item.where, "move_volume or restore_volume has stopped it. If that run was interrupted, repeat it."))
            self._check_stopped(item, current)
        if current and HOLD_LABEL in (current.document["Spec"].get("Labels") or {}):
            return self._held(item, current, exact)
        pinned = item.values.get("pinned", managed and before.get("pinned"))
        bound = _pin(before)
        if managed:
            own = item.values.get(CONSTRAINTS, ())
        else:
            own = tuple(constraint for constraint in before.get(CONSTRAINTS, ()) if constraint != bound)
        if not pinned:
            if item.name in self._users and bound and "pinned" in item.values:
                self._users[item.name].is_bound = names_one_node(own, self.nodes)
            if "pinned" in item.values:
                self.remember(item.name, None)
            return _with(item, {CONSTRAINTS: own}) if "pinned" in item.values and bound else item
        kept = {} if exact else before
        values = {**kept, **item.values, CONSTRAINTS: own}
        if str(values.get("mode")).startswith("global"):
            self.problems.append(Problem(item.where, "a global service cannot be pinned, and its tasks never move", "remove `pinned`"))
            return item
        node = self._node_of(item, current, bound, values)
        if current and node:
            node = self._next_copy(item, current, node, own) or node
        if node and not meets(bound, node):
            bound = ""
        if node:
            if item.name in self._users:
                self._users[item.name].bind(node)
            self._check(item, node, own)
            self.remember(item.name, node)
        constraint = bound or (self.constraint(node) if node else "")
        return _with(item, {"pinned": True, CONSTRAINTS: tuple(sorted({*own, constraint} - {""}))})

    def _node_of(self, item: Item, current: Item | None, bound: str, values: Mapping[str, Any]) -> Item | None:
        if current and bound:
            return self._bound_node(item, current, bound)
        # the tasks of a job say nothing about its data: they can have run on empty volumes
        return self._node_of_job(item.name, values) or self._choose(item, current, values)

    def _node_of_job(self, name: str, values: Mapping[str, Any]) -> Item | None:
        """Find the node of the pinned services whose data a job mounts, if the job can run there."""
        job = self._users.get(name)
        if name not in self._jobs or job is None:
            return None
        servers = [user for user in self._users.values() if user.name not in self._jobs]
        owners = [user for user in servers if user.is_bound and user.shared_with(job)]
        owners.sort(key=lambda user: (not user.written & job.mounted, user.name))
        homes = self.named_by(self.planned.get(name, ""))
        homes += [user.home for user in owners if user.home]
        suitable = Candidates(self.nodes).suitable(values)
        return next((node for node in homes if node in suitable), None)

    def steps(self) -> list[Step]:
        """Return the updates of the nodes whose labels change."""
        return [_label_step(node, self.labels[node.id]) for node in self.nodes if self.labels[node.id] != node.values["labels"]]

    def _check_stopped(self, item: Item, current: Item) -> None:
        """Refuse a stopped service that is pinned to a node without its data.

        The previous spec of a moved service is the stopped one on its old node, and `docker service rollback` brings it back.

        An update that keeps it stopped is refused, too, since it would move the only label that says where the data is.
        """
        spec = _with_labels(item, current)
        if not local_data(spec, self.storage):
            return
        pins = [constraint for constraint in current.values.get(CONSTRAINTS, ()) if named_node(constraint)]
        bound = self.named_by(*pins)
        known = labeled_nodes(item.name, self.nodes)
        if not bound or not known or hostname(bound[0]) in map(hostname, known) or hostname(known[0]) in label_entries(spec, ABANDON_LABEL):
            return
        pinned_to, data_node = node_name(bound[0]), known[0]
        reason = f"it is stopped and pinned to {pinned_to}, but a restore or a move has put its data on {name_and_hostname(data_node)}"
        fix = (
            f"To undo a rollback and return to {node_name(data_node)}, run `docker service rollback {item.name}`. "
            f"To start on {pinned_to} without that data, set the service label {ABANDON_LABEL}={hostname(data_node)}"
        )
        self.problems.append(Problem(item.where, reason, fix))

    def _held(self, item: Item, current: Item, exact: bool) -> Item:
        if not exact and not {"pinned", *_HELD} & set(item.values):
            return item
        reason = "its placement stays unchanged, because the service waits for the node with its data"
        self.warnings.append(about(item.where, f"{reason}. Run the interrupted playbook again."))
        return _with(item, {option: current.values[option] for option in ("pinned", *_HELD)})

    def _bound_node(self, item: Item, current: Item, pin: str) -> Item | None:
        """Find the node that a pin means. After a new hostname, that is the one with the label."""
        labeled = next(iter(labeled_nodes(item.name, self.nodes)), None)
        named = min(self.named_by(pin), key=lambda node: node != labeled, default=None)
        if labeled is None or meets(pin, labeled) or not Constraint.parse(pin).requires(HOSTNAME):
            return named
        started = started_tasks(self.tasks.get(current.id, ()))
        on_labeled = [task for task in started if task.get("NodeID") == labeled.id]
        pins_there = _task_pins(last_created(on_labeled))
        had_this_name = pin in pins_there
        if not had_this_name and (named or pins_there):
            # another client has pinned the service to another node
            return named
        last_node = last_created(started).get("NodeID", labeled.id)
        if last_node == labeled.id:
            old_name = named_node(pin)
            self.warnings.append(about(item.where, f"its node {old_name} now has the hostname {hostname(labeled)}. The pin follows it."))
            return labeled
        if named and last_node == named.id:
            return self._one_copy(item, current, named, [labeled], "The hostname of its pin now belongs to the other node")
        return named

    def _choose(self, item: Item, current: Item | None, values: Mapping[str, Any]) -> Item | None:
        """Choose the node of the running tasks, else the one that had the service before, else one for a new pin."""
        tasks = self.tasks.get(current.id, ()) if current else ()
        running = data_nodes(list(filter(is_running, tasks)), self.nodes)
        known = labeled_nodes(item.name, self.nodes)
        if len(running) > 1:
            reason = f"its tasks run on {', '.join(sorted(map(node_name, running)))}, and `pinned` keeps all tasks on one node"
            self.problems.append(Problem(item.where, reason, "use one service for each node, or `mode: global`"))
            return None
        if current and running and known and running[0] not in known:
            return self._one_copy(
                item, current, running[0], known[:1], "Another client, such as `docker stack deploy`, has removed the pin"
            )
        homes = running or known or data_nodes(tasks, self.nodes)
        if not homes:
            return self._first_node(item, current, values)
        if current and not known:
            # a constraint of the user has already chosen between the copies
            others = [node for node in Candidates(self.nodes).suitable(values) if node != homes[0]]
            earlier = [node for node in self._nodes_with_copies(current) if node in others]
            return self._one_copy(item, current, homes[0], earlier, "Docker has moved it while it had no pin")
        return homes[0]

    def _nodes_with_copies(self, current: Item) -> list[Item]:
        """List the nodes on which tasks have used a volume or the database of a service. Other folders often have logs or settings."""
        spec = current.document["Spec"]
        databases = database_mounts(spec)
        sources = {data.source for data in local_data(spec, self.storage) if data.kind == "volume" or data in databases}
        ids = set()
        for task in started_tasks(self.tasks.get(current.id, ())):
            mounts = dig(task, ("Spec", "ContainerSpec", "Mounts")) or ()
            if any(mount.get("Source") in sources for mount in mounts):
                ids.add(task.get("NodeID"))
        return current_nodes(ids, self.nodes)

    def _next_copy(self, item: Item, current: Item, node: Item, constraints: Sequence[str]) -> Item | None:
        """If the user gives up the copy on this node, find the one that a constraint names, or that of the services with the same data."""
        abandoned = label_entries(_with_labels(item, current), ABANDON_LABEL)
        if hostname(node) not in abandoned:
            return None
        named = [constraint for constraint in constraints if named_node(constraint)]
        homes = self.named_by(*named)
        homes += [user.home for user in group_of(item.name, self._users) if user.home]
        return next((home for home in homes if hostname(home) not in abandoned), None)

    def _first_node(self, item: Item, current: Item | None, values: Mapping[str, Any]) -> Item | None:
        """Choose the node that has the volumes of a new service, else the one with the fewest pinned services."""
        group = group_of(item.name, self._users)
        homes = self.named_by(self.planned.get(item.name, ""))
        # a service that only reads can run on a node with an empty copy
        homes += [user.home for user in sorted(group, key=lambda user: not user.written) if user.home]
        suitable = Candidates(self.nodes).suitable(values)
        homes = [node for node in homes or self._left_behind(item, group) or self.node_with_volumes(item.name) if node in suitable]
        return homes[0] if homes and not current else self._emptiest(item, current, values, group)

    def node_with_volumes(self, name: str) -> list[Item]:
        """Return the only node that has the volumes of a service. They can be those of another server, such as its primary."""
        user = self._users.get(name)
        if user is None:
            return []
        others = [other for other in self._users.values() if other is not user and other.name not in self._jobs]
        if any(other.written & user.written and (other.serves or not user.serves) for other in others):
            return []
        ids = {node for source in user.written for node in self.volume_nodes.get(source, ())}
        return [node for node in self.nodes if ids == {node.id}]

    def _left_behind(self, item: Item, group: Sequence[User]) -> list[Item]:
        """Return the nodes on which removed services have left the data of a group."""
        sources = {source for user in group for source in user.mounted}
        own_labels = {node_label(user.name) for user in group}
        rivals = [user for user in self._users.values() if user.serves and user not in group and user.written & sources]
        ids = set()
        for node in self.nodes:
            notes = {name: value for name, value in self.labels[node.id].items() if name.startswith(DATA_LABELS)}
            if own_labels.intersection(notes) or sources.intersection(",".join(notes.values()).split(",")):
                ids.add(node.id)
        nodes = [node for node in current_nodes(ids, self.nodes) if not any(rival.home == node for rival in rivals)]
        if len(nodes) > 1:
            reason = f"removed services have left its data on {', '.join(map(name_and_hostname, nodes))}"
            fix = "To choose the copy, add the constraint `node.hostname == HOSTNAME` for one run"
            self.warnings.append(about(item.where, f"{reason}. {fix}."))
        return nodes

    def _one_copy(self, item: Item, current: Item, latest: Item, earlier: Sequence[Item], cause: str) -> Item:
        """Choose the node for a service that has moved without its data. Only the user knows which copy counts."""
        spec = _with_labels(item, current)
        abandoned = label_entries(spec, ABANDON_LABEL)
        remaining = [node for node in (latest, *earlier) if hostname(node) not in abandoned]
        if len(remaining) == 1:
            return remaining[0]
        if earlier and local_data(spec, self.storage):
            names = [hostname(node) for node in earlier]
            places = ", ".join(map(name_and_hostname, earlier))
            reason = f"it was on {places}, which has its data, but runs on {name_and_hostname(latest)}. {cause}"
            all_but_first = ",".join([hostname(latest), *names[1:]])
            fix = (
                f"To return to {node_name(earlier[0])}, set the service label {ABANDON_LABEL}={all_but_first}. "
                f"To stay on {node_name(latest)} without the earlier data, set it to {','.join(names)}"
            )
            self.problems.append(Problem(item.where, reason, fix))
        return latest

    def _emptiest(self, item: Item, current: Item | None, values: Mapping[str, Any], group: Sequence[User]) -> Item | None:
        def load(node: Item) -> tuple[bool, int, int, bool, str]:
            excluded = sum(node not in user.suitable for user in group)
            pins = sum(name.startswith(DATA_LABELS) for name in self.labels[node.id])
            return not fits(values, node), excluded, pins, node.values["role"] == "manager", hostname(node)

        candidates = Candidates(self.nodes)
        if self.nodes and not candidates.active(values):
            self.problems.append(Problem(item.where, "it cannot be pinned, because no active node can run it", "check its `placement`"))
        elif current and len(candidates.suitable(values)) > 1:
            fix = "add the constraint `node.hostname == HOSTNAME` for one run"
            self.problems.append(Problem(item.where, "it has no task that shows which node has its data", fix))
        return min(candidates.active(values), key=load, default=None)

    def _check(self, item: Item, node: Item, constraints: Sequence[str]) -> None:
        for constraint in constraints:
            if not meets(constraint, node):
                reason = f"it is pinned to {name_and_hostname(node)}, which has its data and does not meet the constraint {constraint!r}"
                self.problems.append(Problem(item.where, reason, "change the constraint, or first run the playbook move_volume"))

    def named_by(self, *pins: str) -> list[Item]:
        """List the nodes that these pins mean."""
        return [node for pin in pins for node in matching_nodes([pin], self.nodes)]

    def constraint(self, node: Item) -> str:
        """Return the constraint that only this node meets, also if a machine with its hostname is switched on again."""
        by_name = f"node.hostname == {hostname(node)}"
        matching = [other.id for other in self.nodes if meets(by_name, other) and not has_rejoined(other)]
        return by_name if matching == [node.id] else f"node.id == {node.id}"

    def remember(self, service: str, node: Item | None, value: str = "true") -> None:
        """Plan the label of a service on this node, and on no other."""
        for labels in self.labels.values():
            labels.pop(node_label(service), None)
        if node:
            self.labels[node.id][node_label(service)] = value


def _with(item: Item, values: Mapping[str, Any]) -> Item:
    return replace(item, values={**item.values, **values})


def _with_labels(item: Item, current: Item) -> Document:
    """Return the current spec with the labels of the entry."""
    labels = {option: item.values[option] for option in ("labels", "container_labels") if option in item.values}
    spec: Document = write(SERVICE, labels, current.document)["Spec"]
    return spec


def _label_step(node: Item, labels: Mapping[str, str]) -> Step:
    before = node.values["labels"]
    names = sorted(name for name in {*labels, *before} if labels.get(name) != before.get(name))
    changed = {name.removeprefix(DATA_LABELS): name in labels for name in names}
    notes = [f"{'note' if has else 'forget'} that it has the data of service {name}" for name, has in changed.items()]
    call = Call("POST", f"/nodes/{node.id}/update", {"version": node.version}, {**node.document["Spec"], "Labels": dict(labels)})
    return Step("update", f"node {node_name(node)}", f"update the labels of node {node_name(node)}: {', '.join(notes)}", call)


def declaration_warnings(item: Item, spec: Document) -> list[str]:
    """Warn about entries of a label that name no mount. A misspelled entry would leave the mount local data without a word."""
    fix = "Use the name of a volume, a folder of the host or a path in the container, separated by commas."
    unknown = unknown_declarations(spec)
    return [about(item.where, f"the label {label} has {name!r}, which is no mount of it. {fix}") for label, name in unknown]
