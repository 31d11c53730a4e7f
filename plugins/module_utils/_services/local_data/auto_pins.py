# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Pins without the option `pinned`: of a database whose task a run replaces or starts again, and of a job on pinned data.

Such a pin stays after the run, since its removal would overwrite the spec that a rollback needs.
Each plan tests its reason again, and removes a pin that has none.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace

from ..._base.core.constraint import named_node
from ..._base.core.item import Item
from ..._base.core.table import Document, Values, differences, write
from ..._cluster.nodes.model import current_nodes, has_rejoined, hostname, node_name, takes_tasks
from ..spec.auto_pin import AUTO, has_auto_pin, pin_of, without_auto_pin
from ..spec.local_data import ABANDON_LABEL, DISPOSABLE_LABEL, HOLD_LABEL, SHARED_LABEL, LocalData, label_entries, local_data, written_data
from ..spec.model import SERVICE, forced_updates
from ..spec.placement import meets
from ..spec.spec import all_options, service_spec
from .data_change import Change, data_nodes, started_tasks
from .data_steps import DataFacts
from .pinning import CONSTRAINTS, Pins, labeled_nodes, node_label
from .sharing import names_one_node

KEEPS_TASKS = frozenset({"replicas", "labels", "team", "pinned", "update_config", "rollback_config", "placement"})
"""Options (or sections) whose change alone does not replace running tasks on suitable nodes (swarmkit: IsTaskDirty)."""


@dataclass
class AutoPins(Pins):
    """Plans pins of both kinds. The run also replaces the tasks of the `stale` services (IDs), and those with a `force` count."""

    facts: DataFacts = field(default_factory=DataFacts)
    force: Mapping[str, int] = field(default_factory=dict)
    stale: Collection[str] = ()

    def note_removal(self, service: Item) -> None:
        """Also note where a database without a pin leaves its data."""
        super().note_removal(service)
        spec = service.document["Spec"]
        if service.values["pinned"] is True or not service.values["mounts"]:
            return
        change = self.change_of(service.id, spec, spec)
        sources = sorted(data.source for data in _kept_data(change) if data in change.new.databases)
        homes = self.named_by(pin_of(spec))
        if len(homes) != 1:
            homes = data_nodes(change.tasks, self.nodes)
        if sources and len(homes) == 1 and len(change.suitable) > 1:
            self.remember(service.name, homes[0], ",".join(sources))

    def entry(self, item: Item, current: Item | None, exact: bool) -> Item:
        spec = current.document["Spec"] if current else {}
        if has_auto_pin(spec) and _repeats_pin(item, pin_of(spec)) and not labeled_nodes(item.name, self.nodes):
            entry = super().entry(item, current, exact)
            self.remember(item.name, None)
            return entry
        if item.values.get("pinned") is True or HOLD_LABEL in (spec.get("Labels") or {}):
            return super().entry(item, current, exact)
        if has_auto_pin(spec):
            item = _unpinned(item, pin_of(spec))
        item = super().entry(item, current, exact)
        kept = current.values if current and not exact else {}
        values = {**kept, **item.values}
        own = values.get(CONSTRAINTS, ())
        if values.get("pinned") or names_one_node(own, self.nodes):
            return item
        pin = ""
        if values.get("mode") == "replicated-job":
            pin = self._pin_of_job(item, values)
        elif current and current.values["mounts"]:
            pin = self._pin_of_database(item, current, exact)
        elif not current and values.get("mounts"):
            pin = self._pin_of_return(item, exact)
        if not pin:
            return item
        self._note_pin(item.name, pin)
        return replace(item, values={**item.values, "pinned": AUTO, CONSTRAINTS: tuple(sorted({*own, pin}))})

    def home_of(self, item: Item, current: Item) -> str:
        """Return the constraint for the node on which a database, or a service that the entry pins, has its data without a pin."""
        if current.values["pinned"] or not current.values["mounts"]:
            return ""
        spec = current.document["Spec"]
        change = self.change_of(current.id, spec, spec)
        kept = [data for data in _kept_data(change) if item.values.get("pinned") or data in change.new.databases]
        homes = data_nodes(change.tasks, self.nodes)
        if not kept or len(homes) != 1 or len(change.suitable) < 2 or not _may_stay(change, homes[0]):
            return ""
        return self.constraint(homes[0])

    def _note_pin(self, name: str, pin: str) -> None:
        """Let jobs follow a pin, and keep the label that a restore or the option has given its node."""
        for node in self.named_by(pin):
            if name in self._users:
                self._users[name].bind(node)
            if node in labeled_nodes(name, self.nodes):
                self.remember(name, node)

    def _pin_of_job(self, item: Item, values: Values) -> str:
        node = self._node_of_job(item.name, values)
        if node:
            return self.constraint(node)
        job = self._users.get(item.name)
        if job is None or len(job.suitable) < 2:
            return ""
        for user in self._users.values():
            # a folder of the host often exists on each node
            volumes = sorted(source for source in user.shared_with(job) if not source.startswith("/"))
            if volumes and user.name not in self._jobs:
                self.warnings.append(
                    f"job {item.name}: it can run on a node where volume {volumes[0]} of service {user.name} is empty or old. "
                    f"Set `pinned` for {user.name}, and let the constraints of the job allow its node."
                )
                break
        return ""

    def _pin_of_database(self, item: Item, current: Item, exact: bool) -> str:
        values = all_options(item) if exact else item.values
        changed = {change.option for change in differences(SERVICE, values, current.values)}
        after = write(SERVICE, {option: values[option] for option in changed}, current.document)["Spec"]
        change = self.change_of(current.id, current.document["Spec"], after)
        if has_auto_pin(current.document["Spec"]):
            return self._kept_pin(change)
        is_forced = self.force.get(item.name, 0) > forced_updates(current.document)
        is_updated = any(option.partition(".")[0] not in KEEPS_TASKS for option in changed)
        # Docker deletes the tasks of a service without replicas, and nothing else names their node
        is_stopped = "replicas" in changed and not change.tasks_after
        # the rule for data judges a start that ends the option `pinned`
        is_started = "replicas" in changed and not change.tasks_before and not current.values["pinned"]
        if not (is_forced or is_updated or is_stopped or is_started or current.id in self.stale):
            return ""
        pin = self.new_pin(change, () if started_tasks(change.tasks) else self.node_with_volumes(item.name))
        if pin and (earlier := [node_name(node) for node in self._nodes_with_copies(current) if not meets(pin, node)]):
            self.warnings.append(
                f"service {item.name}: Docker has moved it, and its earlier data is on {', '.join(earlier)}. "
                'To return, see "If the pin is lost" in docs/data/databases.md.'
            )
        return pin

    def _pin_of_return(self, item: Item, exact: bool) -> str:
        """Return the pin of a new service to the node on which a removed one has left its database."""
        spec = service_spec(item, exact)
        change = self.change_of("", spec, spec)
        notes = {"true", *(data.source for data in change.new.databases)}
        label = node_label(item.name)
        ids = {node.id for node in self.nodes if notes.intersection(node.values["labels"].get(label, "").split(","))}
        return self.new_pin(change, current_nodes(ids, self.nodes) or self.node_with_volumes(item.name))

    def change_of(self, identity: str, before: Document, after: Document) -> Change:
        """Describe an update with all that can show a database."""
        name = before["Name"]
        return Change(
            before,
            without_auto_pin(after),
            self.nodes,
            tasks=self.tasks.get(identity, ()),
            storage=self.storage,
            dumped=any(backup.dump and backup.service == name for backup in self.facts.backups),
            images=self.facts.images,
            running_image=self.facts.running_images.get(identity),
        )

    def new_pin(self, change: Change, homes: Sequence[Item] = ()) -> str:
        """Return the constraint that keeps a database on its node, "" if it needs none. Without `homes`, its tasks show the node."""
        databases = [data for data in _kept_data(change) if data in change.new.databases]
        homes = homes or data_nodes(change.tasks, self.nodes)
        if databases and not homes:
            self._warn_of_copies(change, databases[0])
        if not databases or len(homes) != 1 or len(change.suitable) < 2:
            return ""
        (home,) = homes
        # the plan refuses to move a task from a node that takes none. A new service waits for that node
        if (started_tasks(change.tasks) and not takes_tasks(home)) or not _may_stay(change, home):
            return ""
        self.warnings.append(
            f"service {change.name}: its database is in {databases[0]} on {node_name(home)}, so this run pins it there. "
            "The pin stays, so the service is down while this node is down or drained. "
            f"If it may start on other nodes, name the mount in the label {DISPOSABLE_LABEL} or {SHARED_LABEL}."
        )
        return self.constraint(home)

    def _warn_of_copies(self, change: Change, database: LocalData) -> None:
        copies = [hostname(node) for node in change.suitable if node.id in self.volume_nodes.get(database.source, ())]
        if len(copies) > 1:
            self.warnings.append(
                f"service {change.name}: {', '.join(copies)} each have their own {database}, and Docker starts the database on any node. "
                "To choose the copy, set `pinned` and the constraint `node.hostname == HOSTNAME`."
            )

    def _kept_pin(self, change: Change) -> str:
        """Return the pin if its data is still in use. Not each run can see that this data is a database."""
        pin = pin_of(change.old.spec)
        if not _kept_data(change):
            return ""
        # while a host is down, nothing shows which of its nodes is the old one
        if named := self.named_by(pin):
            return pin if any(_may_stay(change, node) for node in named) else ""
        # the node can have a new hostname
        for home in data_nodes(change.tasks, self.nodes):
            return self.constraint(home) if _may_stay(change, home) else ""
        # the label can have the whole constraint of a pin by ID
        if {named_node(pin), pin} & set(label_entries(change.after, ABANDON_LABEL)):
            return ""
        self.warnings.append(
            f"service {change.name}: it waits for the node with its database, which has left the swarm. Run restore_volume. "
            f"To start it without its data, add the service label {ABANDON_LABEL}={named_node(pin)}."
        )
        return pin


def _repeats_pin(item: Item, pin: str) -> bool:
    """Return whether an entry only describes an automatic pin, as `cluster_info` shows it. Its node then needs no label."""
    return item.values.get("pinned") is True and pin in item.values.get(CONSTRAINTS, ())


def _unpinned(item: Item, pin: str) -> Item:
    """Return an entry that removes the pin. That of a rollback can have it among its constraints."""
    values = {**item.values, "pinned": False}
    if item.values.get("pinned") == AUTO and CONSTRAINTS in values:
        values[CONSTRAINTS] = tuple(text for text in item.values[CONSTRAINTS] if text != pin)
    return replace(item, values=values)


def _kept_data(change: Change) -> list[LocalData]:
    """List the local data that a service with one task has before and after a change, and the successor of its database."""
    if "Replicated" not in change.after["Mode"] or change.tasks_after > 1:
        return []
    sources = {data.source for data in written_data(change.old.spec)}
    if _leaves_old_database(change):
        sources.update(data.source for data in change.new.databases)
    return [data for data in local_data(change.after, change.storage) if data.source in sources]


def _leaves_old_database(change: Change) -> bool:
    """Return whether an active node has the current database. A new volume belongs there, since a return needs the old one."""
    homes = data_nodes(change.tasks, change.nodes)
    is_local = any(data in change.old.databases for data in local_data(change.old.spec, change.storage))
    return is_local and len(homes) == 1 and takes_tasks(homes[0])


def _may_stay(change: Change, node: Item) -> bool:
    # a pin to the ID of an old node waits until the user decides
    is_possible = node in change.suitable or has_rejoined(node)
    return is_possible and hostname(node) not in label_entries(change.after, ABANDON_LABEL)
