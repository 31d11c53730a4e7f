# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The pin: a constraint keeps a service on the node that has its data. One replica with local data gets it by default.

The constraint of the service decides which node that is, so a client that moves the data only replaces the constraint. It names the
hostname, because a host that joins again keeps its data and gets a new ID.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from ..._base.core.constraint import named_node
from ..._base.core.errors import about
from ..._base.core.item import Item
from ..._base.core.plan import Problem
from ..._base.core.table import Document, differences, dig, write
from ..._base.core.wording import quoted
from ..._cluster.nodes.model import hostname, name_and_hostname, node_name, takes_tasks
from ..registries.logins import Logins, registry_for
from ..secrets.use import CAN_ROLL_BACK
from ..spec.auto_pin import AUTO, NEVER
from ..spec.image_names import image_of, registry_of
from ..spec.local_data import (
    ABANDON_LABEL,
    HOLD_LABEL,
    STOPPED_LABEL,
    abandoned,
    label_entries,
    local_data,
    state_of,
    unknown_declarations,
)
from ..spec.model import JOBS, SERVICE, forced_updates
from ..spec.placement import meets
from ..spec.scheduling import Candidates
from ..spec.spec import all_options, service_spec
from ..spec.tasks import same_template
from .data_change import data_nodes, is_global, requested_tasks, suitable_nodes
from .database_mounts import Files
from .default_pin import CONSTRAINTS, DefaultPins
from .homes import Subject, labeled_nodes, node_label
from .sharing import names_one_node, user_of
from .users import splits

KEEPS_TASKS = frozenset({"replicas", "labels", "team", "pinned", "update_config", "rollback_config", "placement"})
"""Options (or sections) whose change alone does not replace running tasks on suitable nodes (swarmkit: IsTaskDirty)."""
_HELD = (CONSTRAINTS, "placement.replicas_max_per_node")


def new_pins(before: Sequence[Item], after: Sequence[Item]) -> dict[str, str]:
    """Return the pin of each new service, and the default one of each job. A run in several waves follows these."""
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
class Pins(DefaultPins):
    """Plans the pins. The run also replaces the tasks of the `stale` services (IDs), and those with a `force` count."""

    force: Mapping[str, int] = field(default_factory=dict)
    stale: Collection[str] = ()
    logins: Logins = field(default_factory=Logins)
    moves: dict[str, str] = field(default_factory=dict)
    """The impact of each pin that takes a running task to another node, by service."""
    doubts: dict[str, str] = field(default_factory=dict)
    """The impact of each first pin that can replace a task."""

    def entries(
        self, items: Sequence[Item], known: Mapping[str, Item], exact: Collection[str], removed: Sequence[Item]
    ) -> tuple[Item, ...]:
        """Return all entries with their pins. `known` has the current services, of which the plan has `removed` some."""
        present = {item.name: item for item in items if item.state == "present"}
        for name in {**known, **present}:
            self._add_user(name, present.get(name), known.get(name), name in exact)
        for service in removed:
            self._note_removal(service)
        for name in sorted(present, key=self._follows_others):
            present[name] = self._entry(present[name], known.get(name), name in exact)
        for service in removed:
            self._users.by_name.pop(service.name, None)
        pinned = {name for name, item in present.items() if item.values.get("pinned")}
        # an entry that only restarts or scales a service has no mounts
        defined = {item.name for item in items if {"image", "mounts"} & set(item.values)}
        for names, problem in splits(pinned, self._users):
            if not set(names) <= known.keys():
                self.problems.append(problem)
            elif defined.intersection(names):
                self.faults.append(problem)
        return tuple(present.get(item.name, item) for item in items)

    def home_of(self, item: Item, current: Item) -> str:
        """Return the constraint for the node on which a service without a pin has its data, if the entry keeps it there."""
        spec = current.document["Spec"]
        homes = data_nodes(self.tasks.get(current.id, ()), self.nodes)
        if current.values["pinned"] or item.values.get("pinned") == NEVER or not state_of(spec, self.storage) or len(homes) != 1:
            return ""
        has_choice = len(suitable_nodes(spec, self.nodes)) > 1 and requested_tasks(spec, self.nodes) <= 1
        return self.constraint(homes[0]) if has_choice else ""

    def _add_user(self, name: str, item: Item | None, current: Item | None, exact: bool) -> None:
        if not any(source and source.values.get("mounts") for source in (item, current)):
            return
        old = current.document["Spec"] if current else {}
        spec = _spec_after(item, current, exact) if item else old
        if not is_global(spec):
            self._users.add(user_of(spec, old, self.tasks.get(current.id, ()) if current else (), self.nodes, self.storage))

    def _note_removal(self, service: Item) -> None:
        """Let the label of its node say what a service leaves there."""
        user = self._users.by_name.get(service.name)
        if not user:
            return
        user.serves = False
        note = ",".join(sorted(user.written))
        homes = [labels for labels in self.labels.values() if node_label(service.name) in labels]
        if not homes and user.home and len(user.suitable) > 1 and service.values["pinned"] != NEVER:
            homes = [self.labels[user.home.id]]
        for labels in homes if note else ():
            labels[node_label(service.name)] = note

    def _entry(self, item: Item, current: Item | None, exact: bool) -> Item:
        """Return the entry with the label and the constraints of its pin. `pinned: true` stays until an entry has `pinned: false`."""
        before = current.values if current else {}
        labels = dig(current.document, ("Spec", "Labels")) or {} if current else {}
        if current and STOPPED_LABEL in labels and not before.get("replicas"):
            self._check_stopped(item, current)
        if current and HOLD_LABEL in labels:
            return self._held(item, current, exact)
        managed = exact or CONSTRAINTS in item.values
        option = _option(item, before, exact)
        if option is True and not managed and "pinned" not in item.values:
            return item
        if option is not True and item.name not in self._users.by_name and not before.get("pinned"):
            return item
        bound = _pin(before)
        own = item.values.get(CONSTRAINTS, ()) if managed else before.get(CONSTRAINTS, ())
        if not managed or item.values.get("pinned") == AUTO:
            own = tuple(constraint for constraint in own if constraint != bound)
        service = self._subject(item, current, exact, {"pinned": option, CONSTRAINTS: own})
        pinned, pin = self._requested_pin(service, bound) if option is True else self._default_pin(service, bound)
        if item.name in self._users.by_name and not pin:
            self._users.by_name[item.name].is_bound = names_one_node(own, self.nodes)
        if not pin and not bound:
            return item if pinned == item.values.get("pinned", False) == before.get("pinned", False) else _with(item, {"pinned": pinned})
        return _with(item, {"pinned": pinned, CONSTRAINTS: tuple(sorted({*own, pin} - {""}))})

    def _subject(self, item: Item, current: Item | None, exact: bool, placement: Mapping[str, Any]) -> Subject:
        spec = _spec_after(item, current, exact)
        values = {**(current.values if current and not exact else {}), **item.values, **placement}
        if current is None:
            return Subject(item, None, spec, values, (), bool(requested_tasks(spec, self.nodes)))
        if "replicas" not in item.values and current.values["replicas"] is not None and "Replicated" in spec["Mode"]:
            spec = {**spec, "Mode": current.document["Spec"]["Mode"]}
        count = requested_tasks(spec, self.nodes)
        changes = differences(SERVICE, all_options(item) if exact else item.values, current.values)
        starts = any(change.option.partition(".")[0] not in KEEPS_TASKS for change in changes)
        starts |= self.force.get(item.name, 0) > forced_updates(current.document) or current.id in self.stale
        count_before = requested_tasks(current.document["Spec"], self.nodes)
        # Docker chooses which of several tasks stays, so the pin can replace it
        starts |= count > count_before or count == 1 < count_before
        return Subject(item, current, spec, values, self.tasks.get(current.id, ()), starts and count > 0)

    def _requested_pin(self, service: Subject, bound: str) -> tuple[bool | str, str]:
        """Return the option and the constraint for `pinned: true`. A pin that is not possible is a problem."""
        where = service.item.where
        running = self.running_on(service)
        if str(service.values.get("mode")).startswith("global"):
            self.problems.append(Problem(where, "a global service cannot be pinned, and its tasks never move", "remove `pinned`"))
            return True, bound
        if not bound and len(running) > 1:
            reason = f"its tasks run on {', '.join(sorted(map(node_name, running)))}, and `pinned` keeps all tasks on one node"
            self.problems.append(Problem(where, reason, "use one service for each node, or `mode: global`"))
            return True, ""
        copies = self._copies(service, bound)
        node = self._choose(service, copies, bound)
        if copies and not node:
            return _unchanged(service, bound)
        if not node and not bound:
            self.check_unread_nodes(service)
            node = self.emptiest(service)
            if self.nodes and not node:
                self.problems.append(Problem(where, "it cannot be pinned, because no active node can run it", "check its `placement`"))
            elif self._has_unknown_data(service):
                self._ask_for_node(service)
        for constraint in service.values[CONSTRAINTS]:
            if node and not meets(constraint, node):
                reason = f"it is pinned to {name_and_hostname(node)}, which has its data and does not meet the constraint {constraint!r}"
                self.problems.append(Problem(where, reason, "change the constraint, or first run the playbook move_volume"))
        return True, self._bind(service, node, bound)

    def _default_pin(self, service: Subject, bound: str) -> tuple[bool | str, str]:
        """Return the option and the constraint without `pinned: true`. The rule for data judges a pin that ends or moves."""
        if not self._needs_node(service):
            self.remember(service.name, None)
            return False, ""
        if service.values["pinned"] is False:
            return self._no_pin(service, bound)
        if service.is_unused_cluster and service.replicas != 1:
            # a later scale would gather all members on one node. Docker can have forgotten a task, so a label keeps the node of a pin
            if bound and not service.replicas:
                self.remember(service.name, next(iter(self.bound_copies(service, bound)), None))
            return False, ""
        if service.replicas > 1 and not self._stay_together(service, bound):
            if not service.current:
                self.remember(service.name, None)
            return False, ""
        if not self.nodes:
            # the plan of a new swarm has no nodes yet
            return _unchanged(service, bound) if service.current else (AUTO, "")
        return self._pin_at_data(service, bound)

    def _pin_at_data(self, service: Subject, bound: str) -> tuple[bool | str, str]:
        """Return the option and the constraint for a service that needs the default pin."""
        copies = self._copies(service, bound)
        node = self._choose(service, copies, bound)
        if service.current and not bound and not service.replicas and service.replicas_before != 1:
            # the next start decides about the pin, and Docker deletes the tasks that show the node
            if node and not self._follows_others(service.name):
                self.remember(service.name, node)
            return False, ""
        if (copies and not node) or (self.settles and service.current and not bound and not service.starts):
            return _unchanged(service, bound)
        if bound and not node and not {named_node(bound), bound} & set(service.abandoned):
            fix = f"Run restore_volume. To start it without its data, add the service label {ABANDON_LABEL}={named_node(bound)}"
            if requested_tasks(service.spec, self.nodes):
                self.faults.append(Problem(service.item.where, "it waits for the node with its data, which has left the swarm", fix))
            return AUTO, bound
        if not node and not bound and self._has_unknown_data(service):
            if service.starts and not service.replicas_before:
                self._ask_for_node(service)
            return False, ""
        if not node or self._must_leave(service, node):
            self.check_unread_nodes(service)
            node = self.emptiest(service)
        if not node or (not bound and self._must_wait(service, node)):
            return _unchanged(service, bound)
        return AUTO, self._bind(service, node, bound)

    def _ask_for_node(self, service: Subject) -> None:
        if len(Candidates(self.nodes).suitable(service.values)) > 1:
            fix = "add the constraint `node.hostname == HOSTNAME` for one run"
            self.problems.append(Problem(service.item.where, "it has no task that shows which node has its data", fix))

    def _copies(self, service: Subject, bound: str) -> list[Item]:
        followed = self._node_of_owners(service) if not (bound and service.values["pinned"] is True) else None
        if followed:
            return [followed]
        if bound:
            return self.bound_copies(service, bound)
        copies = self.copies(service)
        # each run of a job can have had another node, and the last one counts
        return copies[: 1 if service.values.get("mode") in JOBS else None] or self.copies_for_first_start(service)

    def _choose(self, service: Subject, copies: Sequence[Item], bound: str) -> Item | None:
        """Choose the copy. If the user gives it up, find the one that a constraint names, or that of the services with the same data."""
        node = self.one_copy(service, copies, bound)
        if not node or not service.abandons(node):
            return node
        homes = self.named_by(*filter(named_node, service.values[CONSTRAINTS]))
        homes += [user.home for user in self._users.group_of(service.name) if user.home]
        return next((home for home in homes if not service.abandons(home)), node)

    def _has_unknown_data(self, service: Subject) -> bool:
        """Return whether a service of which no task is left can have data on some node."""
        if service.values.get("mode") in JOBS or service.is_unused_cluster:
            return False
        return bool(service.current and (service.values["pinned"] is True or state_of(service.before, self.storage)))

    def _must_leave(self, service: Subject, node: Item) -> bool:
        """Return whether a pin needs another node. The label alone moves nothing: it can be left from an earlier change."""
        is_given_up = service.abandons(node) and not takes_tasks(node)
        return is_given_up or not all(meets(constraint, node) for constraint in service.values[CONSTRAINTS])

    def _must_wait(self, service: Subject, node: Item) -> bool:
        """Return whether the first pin of a running service would cost its task."""
        if not service.current or node not in self.running_on(service):
            return False
        if not takes_tasks(node):
            return True
        if service.starts:
            return False
        if dig(service.current.document, ("UpdateStatus", "State")) in CAN_ROLL_BACK:
            return True
        if dig(service.spec, ("UpdateConfig", "Order")) == "start-first" and self._can_have_old_credentials(service):
            # a new task would be a second writer
            return True
        registry = registry_for(service.item, service.current)
        if self.logins.may_differ(registry, service.current):
            reason = f"it gets its pin with its next deploy, because a pin with new credentials of {registry} replaces its task"
            self.warnings.append(about(service.item.where, f"{reason}. To pin it now, run the playbook restart."))
            return True
        return False

    def _can_have_old_credentials(self, service: Subject) -> bool:
        """Return whether an update has kept the task, and can have changed the credentials, which the API does not show.

        Docker then replaces the task for any change of the placement (swarmkit: IsTaskDirty).
        """
        previous = service.current.document.get("PreviousSpec") if service.current else None
        if not previous or not same_template(previous, service.before):
            return False
        image = image_of(service.before)
        is_official = "/" not in image
        return not is_official or registry_of(image) in self.logins.headers

    def _bind(self, service: Subject, node: Item | None, bound: str) -> str:
        """Note the node of a service, and return its constraint."""
        if node is None:
            return bound
        if service.name in self._users.by_name:
            self._users.by_name[service.name].bind(node)
        if service.values["pinned"] is True or not self._follows_others(service.name):
            self.remember(service.name, node)
        running = self.running_on(service)
        if running and node not in running:
            self.moves[service.name] = f"moves its task to {node_name(node)}"
        elif running and not bound and self._can_have_old_credentials(service):
            self.doubts[service.name] = "replaces its task if the credentials of its registry have changed since this task started"
        return bound if bound and meets(bound, node) else self.constraint(node)

    def _check_stopped(self, item: Item, current: Item) -> None:
        """Refuse a stopped service that is pinned to a node without its data.

        The previous spec of a moved service is the stopped one on its old node, and `docker service rollback` brings it back.

        An update that keeps it stopped is refused, too, since it would move the only label that says where the data is.
        """
        self.warnings.append(about(item.where, "move_volume or restore_volume has stopped it. If that run was interrupted, repeat it."))
        spec = _spec_after(item, current, False)
        if not local_data(spec, self.storage):
            return
        pins = [constraint for constraint in current.values.get(CONSTRAINTS, ()) if named_node(constraint)]
        bound = self.named_by(*pins)
        known = labeled_nodes(item.name, self.nodes)
        given_up = abandoned(current.document["Spec"], spec)
        if not bound or not known or hostname(bound[0]) in map(hostname, known) or hostname(known[0]) in given_up:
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


def _option(item: Item, before: Mapping[str, Any], exact: bool) -> bool | str:
    """Return what the user wants: True, False, or AUTO for the default."""
    option: bool | str | None = item.values.get("pinned")
    if isinstance(option, bool):
        return option
    if before.get("pinned") is True:
        return True
    return False if before.get("pinned") == NEVER and not exact else AUTO


def _unchanged(service: Subject, bound: str) -> tuple[bool | str, str]:
    return service.current.values["pinned"] if service.current else False, bound


def _spec_after(item: Item, current: Item | None, exact: bool) -> Document:
    return write(SERVICE, item.values, current.document)["Spec"] if current and not exact else service_spec(item, False)


def _with(item: Item, values: Mapping[str, Any]) -> Item:
    return replace(item, values={**item.values, **values})


def declaration_problems(item: Item, spec: Document, current: Item | None) -> list[Problem]:
    """Refuse new entries of a label that name no mount. A misspelled entry would leave the mount local data."""
    fix = "Use the name of a volume, a folder of the host or a path in the container, separated by commas"
    # the folder of a database without a volume is no mount
    folder = Files(spec).folder
    unknown = [(label, name) for label, name in unknown_declarations(spec) if name != folder]
    before = current.document["Spec"] if current else {}
    earlier = {label: set(label_entries(before, label)) for label in dict(unknown)}
    new = [(label, name) for label, name in unknown if name not in earlier[label]]
    return [Problem(item.where, f"the label {label} has {quoted(name)}, which is no mount of it", fix) for label, name in new]
