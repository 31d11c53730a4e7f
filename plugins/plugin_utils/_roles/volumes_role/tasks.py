# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options of the module for volumes and folders, with the mounts that it compares with its host."""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence

from ....module_utils._base.core.plan import Problem
from ....module_utils._base.core.table import Json
from ....module_utils._base.core.values import labels
from ....module_utils._services.local_data.risks import LooseDatabase, rescue
from ....module_utils._services.spec.local_data import ABANDON_LABEL, DISPOSABLE_LABEL, label_entries
from ....module_utils._services.volumes.model import service_user
from ..._inventory.variables import parse_variable
from ..._model.run import Run
from ..._model.tasks import module_task
from ..._model.variables import Variables
from ..._results.common import VOLUMES_SERVICES
from ..entries import absent, names, present
from ..nodes_role.availability import availability, listed_node

OF_USER = ("name", "state", "mode", "replicas", "mounts", "placement")


def mounting_services(own: Variables) -> list[Json]:
    """Return the services with mounts, also those of stacks. Each host needs them, so only their few options are parsed.

    The manager reports the mistakes in them.
    """
    raw = own.raw.get(own.source("services_list")) or []
    if isinstance(raw, list):
        raw = _only_mounts(raw)
    services = parse_variable("swarm_services", raw, own.template, only=own.only("services_list")).value or ()
    return [service for service in present([*services, *own.stack_services]) if service.get("mounts")]


def _only_mounts(entries: Iterable[object]) -> list[object]:
    """Return the entries with mounts, without their other options. An entry that is a template stays as it is."""
    kept: list[object] = []
    for entry in entries:
        if not isinstance(entry, Mapping):
            kept.append(entry)
        elif "mounts" in entry:
            kept.append(_reduced(entry))
    return kept


def _reduced(entry: Mapping[str, object]) -> Json:
    return {option: entry[option] for option in OF_USER if option in entry}


@module_task()
def create_volumes(run: Run) -> Json | None:
    """Return the volumes and folders that are created. The plan also has those that are removed, and all mounts."""
    own = run.own
    if not run.planning:
        return _options(run, present(own.volumes_list), {})
    entries = own.volumes_list if run.selects("volumes") else present(own.volumes_list)
    deploys = run.hosts.mounts and any(map(run.selects, ("services", "stacks", "volumes"))) and availability(run, run.host) != "drain"
    users = _users("service", mounting_services(run.site[run.hosts.manager])) if deploys else []
    users += _users("container", present(own.containers_list))
    site: Json = {"users": users, "node": _node(run)} if users else {}
    return _options(run, entries, site)


@module_task()
def remove_volumes(run: Run) -> Json | None:
    """Return the volumes that are removed, after their services and containers have changed."""
    return _options(run, absent(run.own.volumes_list), {})


def _options(run: Run, entries: list[Json], site: Json) -> Json | None:
    if absent(entries):
        changed = _changed_earlier(run) if run.with_plan else []
        defined = mounting_services(run.site[run.hosts.manager]) if run.planning and run.hosts.mounts else []
        site = {**site, "node": _node(run), "changed_earlier": changed, **volume_users(run, defined, changed)}
    return {"volumes": entries, "_site": site, **run.own.options("volumes", "wait_timeout")} if entries or site else None


def _users(kind: str, entries: Iterable[Json]) -> list[Json]:
    return [{**_reduced(entry), "name": f"{kind} {entry['name']}"} for entry in entries if entry.get("mounts")]


def _node(run: Run) -> Json:
    """Return the node of this host, as the role `nodes` will leave it."""
    own = run.own
    kept = listed_node(run, run.host).get("labels", {}) if own.value("nodes_merge_labels") or not own.source("nodes_labels") else {}
    return {
        "role": own.nodes_role or ("manager" if run.host in run.site.groups.managers else "worker"),
        "labels": labels({**kept, **own.nodes_labels}),
    }


def _changed_earlier(run: Run) -> list[str]:
    """Return the services, stacks and containers that the run removes, or whose mounts it sets."""
    acting = run.site[run.hosts.manager or run.host]

    def decided(entries: list[Json]) -> list[str]:
        return names(entry for entry in entries if entry.get("state") == "absent" or entry.get("mounts") is not None)

    found = [f"container {name}" for name in decided(run.own.containers_list)] if run.selects("containers") else []
    if run.changes_swarm and run.selects("services"):
        found += [f"service {name}" for name in decided(acting.services_list)]
    if run.changes_swarm and run.selects("stacks"):
        found += [f"service {name}" for stack in acting.stacks for name in names(stack.services)]
        found += [
            f"stack {entry['name']}" for entry in acting.stacks_list if entry.get("prune") is not False or entry.get("state") == "absent"
        ]
    return found


def loose_databases(run: Run, plans: Mapping[str, Mapping[str, Json]]) -> dict[str, list[str]]:
    """Return the problems and faults of services that miss their volume or their share, as only the hosts of their tasks can see."""
    found: dict[str, list[str]] = {"problems": list(_unmounted_shares(plans, run.hosts.manager)), "faults": []}
    manager = run.hosts.manager
    reports = [own.get("volumes", {}).get("results", {}) for host, own in plans.items() if host != manager]
    databases = {entry["service"]: LooseDatabase(**entry) for report in reports for entry in report.get("_loose_databases", ())}
    if not databases:
        return found
    steps = [step for plan in plans.get(manager, {}).values() for step in plan["steps"]]
    replaced = {step["item"] for step in steps if (step.get("impact") or "").startswith("replaces")}
    acting = run.site[manager]
    for service in present([*acting.services_list, *acting.stack_services]):
        database = databases.get(service["name"])
        spec = {"Labels": labels(service.get("labels") or {})}
        if not database or database.folder in label_entries(spec, DISPOSABLE_LABEL):
            continue
        # this label accepts the move to a volume, and not the loss with each later task
        if database.folder in label_entries(spec, ABANDON_LABEL) and _mounts_at(service, database.target):
            continue
        where = f"service {database.service}"
        reason = (
            f"each new task would start with an empty database. The database is in {database.folder}, on no named volume. "
            f"The mount at {', '.join(database.misplaced)} does not contain it"
        )
        problem = Problem(where, reason, rescue(database.folder, database.target))
        kind = "problems" if where in replaced else "faults"
        found[kind].append(str(problem))
    return found


def _mounts_at(service: Json, target: str) -> bool:
    return any(mount.get("source") and mount.get("target") == target for mount in service.get("mounts") or ())


def _unmounted_shares(plans: Mapping[str, Mapping[str, Json]], manager: str) -> Iterator[str]:
    """Refuse the steps that start a service or a container below a share that is not mounted."""
    for host, own in plans.items():
        for user, point in own.get("volumes", {}).get("results", {}).get("_unmounted", {}).items():
            acting = plans.get(manager, {}) if user.startswith("service ") else own
            steps = [step for plan in acting.values() for step in plan["steps"] if step.get("item") == user and step["action"] != "remove"]
            if any(step["action"] != "update" or step.get("impact") for step in steps):
                reason = f"its share {point} is not mounted on {host}, so it would start on the files in the folder below"
                yield str(Problem(user, reason, f"Run `mount {point}` there"))


def removes_volumes(run: Run) -> bool:
    """Return whether a host of the run has a volume with `state: absent`."""
    return any(absent(run.site[name].volumes_list) for name in run.active)


@module_task(only_reads=True)
def read_volume_users(run: Run) -> Json | None:
    """Return what a manager reads for the volumes of all hosts.

    These services keep a volume with `state: absent` from being removed. A worker does not know them.
    """
    return {"gather": ["services"]} if removes_volumes(run) else None


def volume_users(run: Run, defined: Sequence[Json], changed: Collection[str]) -> Json:
    """Return the services for the module `volumes`, however many tasks they have, and also for a drained node.

    The plan takes those that are `defined` in the inventory in place of those that the run will have `changed`. The run reads them again.
    """
    listed = run.result(VOLUMES_SERVICES).get("services")
    if listed is None:
        return {"needs_services": bool(run.site.groups.managers)}
    if run.planning:
        kept = [
            service for service in listed if f"service {service['name']}" not in changed and f"stack {service.get('stack')}" not in changed
        ]
        listed = [*kept, *defined]
    return {"services": [service for service in map(service_user, listed) if service["mounts"]]}
