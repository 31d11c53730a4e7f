# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Passes the steps of the module `services` through the rule for data: updates, creations and rollbacks."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace

from ..._base.core.formats import read_json
from ..._base.core.item import STACK_LABEL, Item, grouped
from ..._base.core.plan import Problem, Step
from ..._base.core.table import Document, dig
from ..registries.logins import Logins, registry_for
from ..secrets.use import CAN_ROLL_BACK
from ..spec.auto_pin import with_pin_of, without_auto_pin
from ..spec.image_names import image_name_of, image_of
from ..spec.local_data import AWAITS_LABEL, STOPPED_LABEL, LocalData, Storage, is_pinned, mounts_of, state_of, written_data
from ..spec.model import is_job
from .data_change import Change, requested_tasks, suitable_nodes
from .data_rule import must_stop_first, risks_of, with_order
from .database_mounts import Files
from .homes import labeled_nodes
from .layouts import name_and_tag
from .lost_data import anonymous_volumes, hidden_data, misplaced_volume, other_nodes, spread_data
from .repeats import is_unused_cluster, known_tasks
from .risks import DataReport, Risk, report
from .writers import crowded_database, second_writers

_ENV = ("TaskTemplate", "ContainerSpec", "Env")


@dataclass(frozen=True)
class Backup:
    """An entry of swarm_backups that names a service. `dump` is true if it dumps a database of this service.

    `needs_site` is true unless it has `restore_on_create: false`, if the run is a deploy, which does not open the repository.
    `restores` is true if this option is true, and the run is site.
    """

    name: str
    service: str
    volumes: Sequence[str] = ()
    dump: bool = False
    needs_site: bool = False
    restores: bool = False


@dataclass(frozen=True)
class DataFacts:
    """What the specs do not say about data. `tasks` has those of the requested services with data, by service ID."""

    tasks: Mapping[str, Sequence[Document]] = field(default_factory=dict)
    storage: Storage = field(default_factory=lambda: Storage(is_read=False))
    backups: Sequence[Backup] = ()
    images: Mapping[str, Document] = field(default_factory=dict)
    """The Config of the images that this manager has, by their reference."""
    running_images: Mapping[str, Document] = field(default_factory=dict)
    """The same for the containers that run on this manager, by service ID."""
    settles: bool = False
    """Whether the run has changed services, and waits for them."""
    worked: Mapping[str, Document | None] = field(default_factory=dict)
    """The last release that worked, by the name of each service whose current one has not."""

    def change(self, service: Item, before: Document, after: Document, nodes: Sequence[Item]) -> Change:
        """Return the change that replaces all tasks of a service."""
        running_image = self.running_images.get(service.id)
        return Change(before, after, nodes, self.tasks.get(service.id), self.storage, images=self.images, running_image=running_image)


def judge_steps(
    entries: Sequence[Item],
    steps: Sequence[Step],
    current: Mapping[str, Item],
    nodes: Sequence[Item],
    facts: DataFacts,
    logins: Logins,
    urgent: bool = False,
) -> DataReport:
    """Judge the requested services. `steps` update, create or remove services, and `current` has all services by name.

    A rollback is `urgent`.
    """
    before = {name: service.document["Spec"] for name, service in current.items()}
    planned = {step.name: step.call.body for step in steps if step.action != "remove"}
    created = {step.name for step in steps if step.action == "create"}
    databases_in = _databases_by_source({**planned, **before}.values(), facts.images)
    removed = [before[step.name] for step in steps if step.action == "remove" and step.name not in created]
    first_starts = {name: spec for name, spec in planned.items() if name not in before or _awaits_restore(before[name])}
    in_run = {entry.name for entry in entries} | {step.name for step in steps}
    unlisted = [spec for name, spec in before.items() if name not in in_run and mounts_of(spec)]
    new_specs = list(first_starts.values())
    backups_of = grouped((backup.service, backup) for backup in facts.backups)
    risks: list[tuple[str, Risk]] = []
    flaws: list[tuple[str, Risk]] = []
    for entry in entries:
        after = planned.get(entry.name) or before[entry.name]
        service = current.get(entry.name)
        backups = backups_of.get(entry.name, [])
        risks += [(entry.name, risk) for risk in _unsaved(before.get(entry.name), after, backups)]
        recreated = service is not None and entry.name in created
        tasks = facts.tasks.get(service.id) if service else ()
        running_image = facts.running_images.get(service.id) if service else None
        # the pin of a service that has never run keeps it with no data
        is_unused = service is not None and is_unused_cluster(service.document, tasks or ())
        change = Change(
            without_auto_pin(before[entry.name]) if is_unused else before.get(entry.name),
            after,
            nodes,
            tasks=tasks,
            storage=facts.storage,
            replaces_all=recreated or bool(service and entry.name in planned and _replaces_all(service, after, logins)),
            dumped=any(backup.dump for backup in backups),
            databases_in=databases_in,
            is_recreated=recreated,
            images=facts.images,
            running_image=running_image,
            reverts=bool(service and _reverts(service.document, after)),
            was_updated=bool(service and service.document.get("PreviousSpec")),
            worked=facts.worked.get(entry.name),
            neighbors=() if service else [spec for spec in unlisted if not _stack(after) or _stack(spec) != _stack(after)],
            known_tasks=known_tasks(service.document, after, nodes) if service and not recreated else None,
        )
        if "mounts" in entry.values and not change.replaces_tasks and not is_job({"Spec": after}):
            flaws += [(entry.name, risk) for risk in misplaced_volume(change)]
        if "mounts" in entry.values and not urgent and not is_job({"Spec": after}):
            flaws += [(entry.name, risk) for risk in crowded_database(change)]
        old = predecessor(after, removed, new_specs) if entry.name in first_starts else None
        if old and not is_job({"Spec": after}) and is_renamed(old, after, removed, new_specs):
            risks += [(entry.name, risk) for risk in _risks_of_new_name(change, current[old["Name"]], facts)]
        else:
            risks += [(entry.name, risk) for risk in risks_of(change)]
    return DataReport(report(risks, urgent).problems, faults=report(flaws).problems, judged=frozenset(entry.name for entry in entries))


def _databases_by_source(specs: Iterable[Document], images: Mapping[str, Document]) -> dict[str, list[Files]]:
    """Return the services that can have a database in each volume or folder."""
    services = [Files(spec, images.get(image_of(spec), {})) for spec in specs if written_data(spec)]
    return grouped((source, files) for files in services for source in {mount.source for mount in files.databases})


def _risks_of_new_name(creation: Change, old: Item, facts: DataFacts) -> Iterator[Risk]:
    """Yield the risks of a renamed service.

    For the data, a new name is an update of the old service, whose tasks still run when the new ones start.
    """
    update = replace(creation, before=old.document["Spec"], tasks=facts.tasks.get(old.id, ()), replaces_all=True)
    if not update.never_started:
        yield from hidden_data(update)
    yield from (*anonymous_volumes(update), *other_nodes(update), *spread_data(update))
    yield from second_writers(creation)


def _reverts(service: Document, after: Document) -> bool:
    """Return whether an update reverts the last one.

    A server that crashes counts as running for a moment, which must not block the way to its last version.
    """
    failed = dig(service, ("UpdateStatus", "State")) in CAN_ROLL_BACK
    previous, current = service.get("PreviousSpec") or {}, service["Spec"]
    same_tag = image_name_of(after).tag == image_name_of(previous).tag
    return failed and same_tag and image_of(after) != image_of(current) and mounts_of(after) == mounts_of(previous)


def judge_first_starts(steps: Sequence[Step], known: Mapping[str, Item], nodes: Sequence[Item], backups: Sequence[Backup]) -> DataReport:
    """Judge the steps that start a service before its restore_on_create. `known` also has the services that the run recreates.

    site restores nothing after the first start, so empty data would stay.
    """
    unrestored = {backup.service: backup.name for backup in backups if backup.needs_site}
    problems = []
    for step in steps:
        where = f"service {step.name}"
        own = [backup for backup in backups if backup.service == step.name]
        release = _ended_hold(known[step.name].document["Spec"], step.call.body) if step.name in known else ""
        if release and not any(backup.restores for backup in own):
            reason = "the playbook restore has stopped it, because its node lacks its data"
            restore = "Run `site --tags volume_backups`, and then restore_volume for each of its backups" if own else "Copy its data there"
            problems.append(Problem(where, reason, f"{restore}. To start it as it is, run `docker service update {release} {step.name}`"))
            continue
        if step.name not in unrestored:
            continue
        backup = unrestored[step.name]
        if step.name in known:
            if _awaits_restore(known[step.name].document["Spec"]) and not _awaits_restore(step.call.body):
                fix = "Run the playbook site. To continue without a restore, add --skip-tags volume_backups"
                problems.append(Problem(where, f"it waits for the restore of backup {backup}, which site has not completed", fix))
        elif not (labeled_nodes(step.name, nodes) and is_pinned(step.call.body)):
            reason = f"it would start empty, and only the playbook site can look for snapshots of backup {backup} and restore one"
            problems.append(Problem(where, reason, "Run site. To start it empty, give the backup `restore_on_create: false`"))
    return DataReport(tuple(problems))


def _ended_hold(before: Document, after: Document) -> str:
    """If an update ends the hold of the playbook restore, return the options with which the docker CLI does so."""
    awaited, stopped = _label(before, AWAITS_LABEL), _label(before, STOPPED_LABEL)
    if awaited.get("is_held") and _awaits_restore(before) and requested_tasks(after, ()):
        return f"--label-rm {AWAITS_LABEL} --replicas {awaited.get('replicas', 1)}"
    old, new = (dig(spec, ("TaskTemplate", "Placement", "Constraints")) or () for spec in (before, after))
    constraint = stopped.get("constraint")
    if dig(stopped, ("cause", "purpose")) == "missing" and constraint in old and constraint not in new:
        return f"--label-rm {STOPPED_LABEL} --constraint-rm '{constraint}'"
    return ""


def _label(spec: Document, label: str) -> Document:
    try:
        return read_json("stopped", dig(spec, ("Labels", label)) or "null", f"service {spec['Name']}, label {label}")
    except ValueError:
        return {}


def _awaits_restore(spec: Document) -> bool:
    return AWAITS_LABEL in (spec.get("Labels") or {}) and not requested_tasks(spec, ())


def _replaces_all(service: Item, after: Document, logins: Logins) -> bool:
    """Return whether an update also replaces the tasks on suitable nodes (swarmkit: IsTaskDirty)."""
    template = service.document["Spec"]["TaskTemplate"]
    resumes = dig(service.document, ("UpdateStatus", "State")) in CAN_ROLL_BACK
    # also an empty value counts, such as `init: false`
    if resumes or {**template, "Placement": None} != {**after["TaskTemplate"], "Placement": None}:
        return True
    new_placement = (template.get("Placement") or {}) != (after["TaskTemplate"].get("Placement") or {})
    return new_placement and logins.may_differ(registry_for(service, None), service)


def left_data(removed: Document, remaining: Iterable[Document], nodes: Sequence[Item], storage: Storage) -> list[LocalData]:
    """Return the local data of a removed service that no remaining one keeps in use on the same nodes."""
    own = state_of(removed, storage)
    homes = suitable_nodes(removed, nodes) if own else ()
    sources = {data.source for data in own if "{{" not in data.source}
    kept: set[str] = set()
    for spec in remaining if sources else ():
        shared = sources.intersection(data.source for data in state_of(spec, storage))
        if shared and all(node in suitable_nodes(spec, nodes) for node in homes):
            kept |= shared
    return [data for data in own if data.source not in kept]


def unmounted_volumes(spec: Document, volumes: Sequence[str]) -> list[str]:
    """List the volumes that a service does not mount. Of a name with a template, only the beginning is known."""
    sources = [str(mount.get("Source") or "") for mount in mounts_of(spec)]
    beginnings = tuple(source.partition("{{")[0] for source in sources if "{{" in source)
    return [volume for volume in volumes if volume not in sources and not volume.startswith(beginnings)]


def _unsaved(before: Document | None, after: Document, backups: Sequence[Backup]) -> Iterator[Risk]:
    """Yield the risk of an update that leaves a backup with a volume that no longer changes."""
    for backup in backups if before else ():
        for volume in unmounted_volumes(after, backup.volumes):
            if not unmounted_volumes(before or {}, [volume]):
                yield Risk(f"it stops mounting volume {volume}, which backup {backup.name} saves", "Also change `volumes` of the backup")


def correction_of_rollback(service: Document) -> Document | None:
    """Return the spec for an update that takes the place of a rollback. None if the rollback does no harm to data.

    A rollback follows the orders and the placement of the previous spec. So it would undo a correction
    of these that came with the failed update.
    """
    spec = service["Spec"]
    previous = service.get("PreviousSpec") or spec
    orders = [dig(previous, (section, "Order")) for section in ("UpdateConfig", "RollbackConfig")]
    loses_pin = is_pinned(spec) and not is_pinned(previous)
    if must_stop_first(previous) and "start-first" in orders:
        previous = with_order(previous, "stop-first")
    elif not loses_pin:
        return None
    return dict(with_pin_of(previous, spec))


def predecessor(new: Document, removed: Sequence[Document], created: Sequence[Document]) -> Document | None:
    """Return the spec of the removed service with data that a new one resembles. One with the same volume comes first.

    Docker cannot rename, and the volumes of a stack begin with its name.
    """
    similar = [old for old in removed if _sources(old) and _program(old) == _program(new)]
    similar.sort(key=lambda old: _role(old) != _role(new))
    for old in similar:
        if _sources(old) & _sources(new):
            return old
    for old in similar:
        has_heir = any(_program(spec) == _program(old) and _sources(old) <= _sources(spec) for spec in created)
        same_targets = {data.target for data in written_data(old)} == {data.target for data in written_data(new)}
        if not has_heir and (_role(old) == _role(new) or (same_targets and _stack(old) == _stack(new))):
            return old
    return None


def is_renamed(old: Document, new: Document, removed: Sequence[Document], created: Sequence[Document]) -> bool:
    """Return whether two services belong to the same application. Many applications have a service db with the same image."""
    if _sources(old) & _sources(new):
        return True
    same_env = sorted(dig(old, _ENV) or ()) == sorted(dig(new, _ENV) or ())
    if _stack(old) == _stack(new):
        return same_env
    old_roles = {_role(spec) for spec in removed if _stack(spec) == _stack(old)}
    kept = old_roles & {_role(spec) for spec in created if _stack(spec) == _stack(new)}
    return kept == old_roles or (same_env and 2 * len(kept) > len(old_roles))


def _role(spec: Document) -> tuple[str, str]:
    """Return the name of a service in its Compose file, and that of its image."""
    return spec["Name"].removeprefix(f"{_stack(spec)}_"), _program(spec)


def _program(spec: Document) -> str:
    return name_and_tag(image_of(spec))[0]


def _stack(spec: Document) -> str:
    return str(dig(spec, ("Labels", STACK_LABEL)) or "")


def _sources(spec: Document) -> set[str]:
    return {data.source for data in written_data(spec)}
