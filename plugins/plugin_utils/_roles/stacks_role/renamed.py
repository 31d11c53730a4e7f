# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Docker cannot rename. So after a new name in an entry, the old service or stack still runs beside the new one."""

from collections.abc import Iterator, Sequence

from ....module_utils._base.core.plan import Problem
from ....module_utils._base.core.table import Json
from ....module_utils._services.spec.local_data import ABANDON_LABEL, CONCURRENT_LABEL, Storage, declares, label_entries, state_of
from ....module_utils._services.spec.takeover import INVENTORY
from ..._model.owners import variable_owner
from ..._model.partial_entries import partial_entries
from ..._model.run import Run
from ..._model.variables import Variables
from ..entries import names, present
from ..exclusive import is_exclusive
from ..services_role.options import shared_volumes
from ..volume_backups_role.backup_problems import spec_of_entry


def renamed_stacks(run: Run) -> Iterator[str]:
    """Yield a problem for each new stack with data that has the services of a stack without an entry. Volumes begin with its name."""
    lost: dict[str, set[str]] = {}
    for found in _without_entry(run):
        # pipelines deploy one file under many names, so a deploy minds only what has had an entry
        if found["stack"] and not found["team"] and (found["of_inventory"] or not (run.selection or run.own_play)):
            lost.setdefault(found["stack"], set()).add(found["name"].removeprefix(f"{found['stack']}_"))
    for stack in run.own.stacks if lost else ():
        created = _new(run, stack.services) if stack.name in (_entries(run, "stacks_list") or ()) else []
        new = {service["name"].removeprefix(f"{stack.name}_") for service in created}
        old = next((name for name, services in lost.items() if services == new), "")
        for service in created if old else ():
            spec = spec_of_entry(service)
            sources = [data.source for data in state_of(spec) if data.is_for_one_task]
            is_new_volume = any(source.startswith(f"{stack.name}_") or ".Service.Name" in source for source in sources)
            if is_new_volume and old not in label_entries(spec, ABANDON_LABEL):
                reason = f"it starts on new volumes, while stack {old} has the same services and no entry"
                fix = (
                    'To rename it, see "Rename a stack" in docs/data/databases.md. '
                    f"If it is another application, add the service label {ABANDON_LABEL}={old}"
                )
                yield str(Problem(f"service {service['name']}", reason, fix))


def renamed_services(run: Run, services: Sequence[Json]) -> Iterator[str]:
    """Yield a problem for each new service with a mount of a service that has lost its entry."""
    lost = [found for found in _without_entry(run) if found["of_inventory"]]
    storage = Storage(shared=shared_volumes(run).get("_shared_volumes", ())) if lost else None
    for service in _new(run, services) if lost else ():
        spec = spec_of_entry(service)
        for data in state_of(spec, storage):
            for old in lost:
                if data.source not in old["sources"]:
                    continue
                name = f"stack {old['stack']}" if old["stack"] else f"service {old['name']}"
                can_be_renamed = not old["stack"] and old["team"] in ("", service.get("team"))
                if ".Service.Name" in data.source and can_be_renamed and old["name"] not in label_entries(spec, ABANDON_LABEL):
                    reason = f"its {data} is a new one, while {name} has the same mount and no entry"
                    fix = f"To keep the data, write {old['name']} in place of the template. Otherwise, add the service label"
                    yield str(Problem(f"service {service['name']}", reason, f"{fix} {ABANDON_LABEL}={old['name']}"))
                elif "{{" not in data.source and old["runs"] and not declares(spec, CONCURRENT_LABEL, data):
                    reason = f"it would write to {data} at the same time as service {old['name']}, which has no entry"
                    fix = (
                        f"If this is its new name, first remove {name} with `state: absent`. "
                        f"If the program allows several writers, add the service label {CONCURRENT_LABEL}={data.source}"
                    )
                    yield str(Problem(f"service {service['name']}", reason, fix))


def _new(run: Run, services: Sequence[Json]) -> list[Json]:
    existing = set(run.info_of(run.live_manager).get("_service_names", ()))
    return [service for service in present(services) if service.get("image") and service["name"] not in existing]


def _without_entry(run: Run) -> list[Json]:
    """Return the services with local data, and the others of their stacks, that have no entry and that stay."""
    listed = run.info_of(run.live_manager).get("_with_state", ()) if run.live_manager else ()
    if not listed or run.own.from_swarm:
        return []
    stacks, services = _entries(run, "stacks_list"), _entries(run, "services_list")
    lost = []
    if stacks is not None:
        lost += [found for found in listed if found["stack"] and found["stack"] not in stacks]
    if services is not None and not is_exclusive(run, "services"):
        lost += [found for found in listed if not found["stack"] and found["name"] not in services]
    return lost


def _entries(run: Run, variable: str) -> list[str] | None:
    """Return the names in a list of the inventory, also those that a deploy has not selected. None if they are unknown."""
    if run.own_play and variable_owner(run, run.host, variable) != INVENTORY:
        # another call of the role can have the other entries
        return None
    parsed = partial_entries(Variables(run.own.raw, run.own.template), variable, ("name",))
    return None if parsed.undefined else names(parsed.value or ())
