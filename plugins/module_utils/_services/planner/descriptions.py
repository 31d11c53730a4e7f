# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How a plan describes a new service, the changes of an existing one, and their impact on its tasks."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from copy import deepcopy

from ..._base.core.constraint import named_node
from ..._base.core.image_name import ImageName
from ..._base.core.item import STACK_LABEL, Item
from ..._base.core.table import Difference, Document, dig
from ..._base.core.wording import describe_change
from ..._cluster.nodes.model import node_name
from ..local_data.database_mounts import possible_settings
from ..local_data.pinning import KEEPS_TASKS
from ..registries.logins import Logins
from ..secrets.model import Named
from ..spec.auto_pin import AUTO
from ..spec.model import JOBS
from ..spec.placement import matching_nodes
from ..spec.ports import Port, describe_ports_change, ports_text
from ..spec.schedule import SCHEDULE_LABEL
from ..spec.spec import service_spec

SUPERSEDED = " (superseded)"
TASK_OPTIONS = KEEPS_TASKS | {"mode"}


def describe(item: Item, nodes: Sequence[Item]) -> str:
    """Describe a service in a few words: "service web: nginx:1.27, 3 replicas, networks front, ports 8080->80/tcp (ingress)"."""
    values = item.values
    replicas = values.get("replicas", 1)
    completions = values.get("total_completions", values.get("max_concurrent", 1))
    counts = {
        "global": "one task per node",
        "global-job": "one job task per node",
        "replicated-job": f"job with {completions} completion" + ("" if completions == 1 else "s"),
    }
    if SCHEDULE_LABEL in (values.get("labels") or {}):
        counts["replicated-job"] = f"job with the schedule {values['labels'][SCHEDULE_LABEL]}"
        counts["replicated-job"] += " (paused)" if values.get("max_concurrent") == 0 else ""
    parts = [ImageName.parse(values["image"]).name] if values.get("image") else []
    parts.append(counts.get(values.get("mode", ""), f"{replicas} replica" + ("" if replicas == 1 else "s")))
    if values.get("networks"):
        parts.append("networks " + " ".join(entry["name"] for entry in values["networks"]))
    ports: tuple[Port, ...] = values.get("publish") or ()
    if ports:
        parts.append(f"ports {ports_text(ports)}")
    if values.get("endpoint_mode", "vip") != "vip":
        parts.append(f"endpoint mode {values['endpoint_mode']}")
    constraints = values.get("placement.constraints", ())
    pins = [constraint for constraint in constraints if values.get("pinned") and named_node(constraint)]
    lists = {
        "mounts": " ".join(map(_mount_text, values.get("mounts", ()))),
        **{kind: " ".join(entry["source"] for entry in values.get(kind, ())) for kind in ("secrets", "configs")},
        "constraints": " and ".join(constraint for constraint in constraints if constraint not in pins),
    }
    parts += [f"{name} {text}" for name, text in lists.items() if text]
    if values.get("pinned"):
        names = [node_name(node) for pin in pins for node in matching_nodes([pin], nodes)]
        parts.append(f"pinned to {names[0] if names else 'one node'}{_hint_for_pin(item)}")
    return f"service {item.name}: {', '.join(parts)}"


def _hint_for_pin(item: Item) -> str:
    """Say how a service that only reads its folders does without the default pin."""
    folders = possible_settings(service_spec(item, False)) if item.values["pinned"] == AUTO else ()
    return f" (if it only reads {', '.join(data.target for data in folders)}, `:ro` avoids the pin)" if folders else ""


def _mount_text(mount: Document) -> str:
    source = "tmpfs" if mount.get("type") == "tmpfs" else mount.get("source")
    return ":".join(filter(None, (source, mount["target"], "ro" if mount.get("read_only") else "")))


def describe_changes(changes: Sequence[Difference], secrets: Mapping[str, Named], configs: Mapping[str, Named]) -> str:
    """Describe changes, such as "replicas from 1 to 2, secret db -> db-2". `secrets` and `configs` have the newest object of each name."""
    parts: list[str] = []
    for change in changes:
        if change.option == "publish":
            parts.append(describe_ports_change(change.found or (), change.requested))
        elif change.option in ("secrets", "configs"):
            parts += _files(change, secrets if change.option == "secrets" else configs)
        elif change.option == "mounts":
            parts.append(_mounts(change))
        else:
            parts.append(change.change)
    return ", ".join(parts)


def _mounts(change: Difference) -> str:
    """Return the change of the mounts. A new volume is shown without the label that each volume of a stack gets."""
    known_targets = {mount["target"] for mount in change.found or ()}
    requested = deepcopy(change.requested)
    for mount in requested:
        if mount["target"] not in known_targets:
            labels = dig(mount, ("volume_options", "labels")) or {}
            labels.pop(STACK_LABEL, None)
    return describe_change(change.option, change.found, requested)


def _files(change: Difference, newest: Mapping[str, Named]) -> Iterator[str]:
    """Yield the files that get the content of another object, and then all other changes."""
    sources = {entry["target"]: entry["source"] for entry in change.requested}
    switched = []
    for entry in change.found or ():
        old, new = entry["source"], sources.get(entry["target"], entry["source"])
        switched.append({**entry, "source": new})
        if old != new:
            before = old.removesuffix(SUPERSEDED) if old.endswith(SUPERSEDED) else newest.get(old, ("", old))[1]
            yield f"{change.option[:-1]} {before} -> {newest.get(new, ('', new))[1]}"
    if switched != change.requested:
        yield describe_change(change.option, switched, change.requested)


def update_impact(changes: Sequence[Difference], current: Item, tasks: int, logins: Logins, registry: str) -> str:
    """Describe what users notice of an update. `registry` is that of the image after the update.

    New credentials alone do not replace running tasks, but together with a change of the placement they do: swarmkit ignores
    credentials only after it has checked that nothing but the placement differs (IsTaskDirty).
    """
    if current.values["mode"] in JOBS:
        return _job_impact(changes, current)
    options = {change.option.partition(".")[0] for change in changes}
    if not tasks:
        return ""
    if not options or options - TASK_OPTIONS:
        return f"replaces {tasks_text(tasks)}"
    if "placement" in options and logins.may_differ(registry, current):
        return f"replaces {tasks_text(tasks)} if the credentials of {registry} have changed"
    # a service is pinned to the node of its tasks
    if "pinned" not in options and any(change.option == "placement.constraints" for change in changes):
        return "replaces the tasks on nodes that do not meet the new constraints"
    return ""


def _job_impact(changes: Sequence[Difference], current: Item) -> str:
    """Describe the impact of the update of a job. A job with a schedule has 0 completions, so an update starts no task."""
    completions = next(
        (change.requested for change in changes if change.option == "total_completions"), current.values["total_completions"]
    )
    for change in changes:
        if completions == 0 and change.option == "max_concurrent":
            return "resumes its schedule" if change.requested else "pauses its schedule"
    return "" if completions == 0 else "runs the job again"


def tasks_text(count: int) -> str:
    """Return the number of tasks: "1 task", "2 tasks"."""
    return f"{count} task" + ("" if count == 1 else "s")
