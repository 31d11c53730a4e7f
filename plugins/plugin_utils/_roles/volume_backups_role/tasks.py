# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options of the modules for the timers of backups, and for the option `restore_on_create`."""

from ....module_utils._base.core.formats import write_json
from ....module_utils._base.core.table import Json
from ....module_utils._services.spec.local_data import AWAITS_LABEL
from ..._compose.plan import PREFIX
from ..._model.run import Run
from ..._model.tasks import module_task
from ..._results.common import SITE_HOST_PLAN
from ..._results.operations import VOLUME_BACKUPS_LOCAL, VOLUME_BACKUPS_SNAPSHOTS
from ..._stacks.request import load_stacks
from ..entries import absent, present
from ..firewall_role.limit_verdict import failed_node_problems
from ..services_role.options import services_options
from ..services_role.options import stacks_options as services_stacks
from .backup_problems import backup_problems
from .service_backups import undecided


@module_task(problems=backup_problems)
def install_backup_timers(run: Run) -> Json | None:
    """Return the backups of the host. The only node of a swarm can have the repository on its own disk."""
    backups = run.own.volume_backups_list
    if len(run.site.groups.hosts) < 2:
        backups = [{**entry, "local_repository": True} for entry in backups]
    # `run.check_mode` is also true for the plan of a real run
    preview = {"is_preview": True} if run.own.raw.get("ansible_check_mode") else {}
    return {"backups": backups, **preview} if backups else None


def registries(run: Run) -> Json:
    """Return the credentials with which a node pulls the image of a temporary service."""
    return {"registries": run.own.value("services_registries") or run.own.value("stacks_registries") or []}


def _restored_on_create(run: Run) -> list[Json]:
    if not run.own.is_whole:
        return []
    return [entry for entry in present(run.own.volume_backups_list) if entry.get("restore_on_create") and entry.get("service")]


def _selected_services(run: Run) -> dict[str, Json]:
    """Return the services that the run can create, by name."""
    entries = list(run.own.services_list) if run.selects("services") else []
    if run.selects("stacks"):
        entries += run.own.stack_services
    return {entry["name"]: entry for entry in present(entries)}


def first_start_problems(run: Run) -> list[str]:
    """Return the backups for which `restore_on_create` could do nothing."""
    problems = []
    for entry in _restored_on_create(run):
        where = f"swarm_backups ({entry['name']}).restore_on_create"
        service = _selected_services(run).get(entry["service"])
        if service and service.get("mode", "replicated") != "replicated":
            problems.append(f"{where}: service {entry['service']} is not replicated. Use `pinned: true`, or remove this option.")
        knows_all = run.selects("services") and run.selects("stacks") and len(run.own.stacks) == len(run.own.stacks_list)
        is_absent = any(listed["name"] == entry["service"] for listed in run.own.services_list)
        if not service and knows_all and not is_absent:
            problems.append(f"{where}: site creates no service {entry['service']}. Correct `service`, or remove this option.")
    return problems


@module_task(problems=first_start_problems, on_manager=True)
def find_first_starts(run: Run) -> Json | None:
    """Return the backups that are restored if their service is new, each with this service."""
    backups = {}
    for entry in _restored_on_create(run):
        if entry["service"] in _selected_services(run):
            backups[entry["name"]] = entry["service"]
    unset = {entry["name"]: entry["service"] for entry in _undecided(run) if entry["service"] in _selected_services(run)}
    return {"backups": backups, "undecided": unset} if backups or unset else None


def _undecided(run: Run) -> list[Json]:
    return undecided(run.own.volume_backups_list) if run.own.is_whole else []


@module_task(only_reads=True)
def find_local_snapshots(run: Run) -> Json | None:
    """Return the undecided backups of new services for which each host has a repository of its own."""
    due = run.variable("volume_backups_new").get("due", ())
    backups = [entry["name"] for entry in _undecided(run) if entry.get("local_repository") and entry["name"] in due]
    return {"backups": backups} if backups else None


def unrestored_problems(run: Run) -> list[str]:
    """Refuse the first start of a service beside snapshots that the user has not decided on."""
    results = [run.result(VOLUME_BACKUPS_SNAPSHOTS), *(run.site[host].result(VOLUME_BACKUPS_LOCAL) for host in run.active)]
    saved = [name for result in results for name in result.get("saved", ())]
    return [
        f"swarm_backups ({entry['name']}): service {entry['service']} would start empty, and the repository has snapshots of its data. "
        "To restore the latest one first, set `restore_on_create: true`. To start without it, set `restore_on_create: false`."
        for entry in _undecided(run)
        if entry["name"] in saved
    ]


@module_task(on_manager=True)
def start_restored_services(run: Run) -> Json | None:
    """Return the backups whose service starts right after its restore. With `depends_on`, the deploy of its stack starts it in its turn."""
    waiting = _with_dependencies(run)
    all_backups = (find_first_starts(run) or {}).get("backups", {})
    backups = {name: service for name, service in all_backups.items() if service not in waiting}
    return {"backups": backups} if backups else None


def _with_dependencies(run: Run) -> set[str]:
    """Return the services of stacks that must wait until another one is healthy or has completed."""
    stacks = run.own.stacks if run.selects("stacks") else ()
    return {name for stack in stacks for wave in stack.waves[1:] for name in wave}


def with_restored_pins(run: Run) -> Json | None:
    """Return the options of the module stacks. A restored service keeps its pin in this run, or its first task could start anywhere."""
    options = services_stacks(run)
    restored = _awaiting(run) if len(run.names) > 1 else set()
    if not options or not restored:
        return options
    starting = restored & _with_dependencies(run)
    entries = {entry["name"]: entry for entry in options["stacks"]}
    for stack in run.own.stacks:
        if not any(service["name"] in starting and service.get("pinned") is False for service in stack.services):
            continue
        pinned = [service["name"] for service in stack.services if service["name"] in starting or service.get("pinned")]
        entries[stack.name] = {**entries[stack.name], "pinned": [name.removeprefix(f"{stack.name}_") for name in pinned]}
    return {**options, "stacks": list(entries.values())}


def _awaiting(run: Run) -> set[str]:
    """Return the new services of which the repository has a snapshot."""
    saved = run.result(VOLUME_BACKUPS_SNAPSHOTS).get("saved", ())
    return {entry["service"] for entry in _restored_on_create(run) if entry["name"] in saved}


def _stack_options(run: Run, module: str) -> Json | None:
    """Return the options of a module for the stacks that have an awaiting service."""
    awaiting = _awaiting(run)
    names = [stack.name for stack in run.own.stacks if any(service["name"] in awaiting for service in stack.services)]
    options = services_stacks(run)
    if not names or not options:
        return None
    stacks = [stack for stack in options["stacks"] if stack["name"] in names]
    for entry in load_stacks({**options, "stacks": stacks}, run.own.template).entries:
        if entry["module"] == module and entry["options"][module]:
            return dict(entry["options"])
    return None


@module_task(problems=unrestored_problems, on_manager=True)
def create_awaiting_networks(run: Run) -> Json | None:
    """Return the networks of these stacks. A service needs them also without replicas."""
    return _stack_options(run, "networks")


@module_task(on_manager=True)
def create_awaiting_secrets(run: Run) -> Json | None:
    """Return the secrets of these stacks. A service needs them also without replicas."""
    return _stack_options(run, "secrets")


@module_task(on_manager=True)
def create_awaiting_configs(run: Run) -> Json | None:
    """Return the configs of these stacks. A service needs them also without replicas."""
    return _stack_options(run, "configs")


@module_task(problems=failed_node_problems, on_manager=True)
def create_awaiting_services(run: Run) -> Json | None:
    """Return the options of the module services that create the awaiting services without replicas."""
    awaiting = _awaiting(run)
    plain = services_options(run) or {}
    of_stacks = _stack_options(run, "services") or {}
    entries = []
    for entry in (*plain.get("services", ()), *of_stacks.get("services", ())):
        if entry["name"] in awaiting:
            replicas = 1 if entry.get("replicas") is None else entry["replicas"]
            labels = {**(entry.get("labels") or {}), AWAITS_LABEL: write_json("stopped", {"replicas": replicas})}
            entries.append({**entry, "replicas": 0, "labels": labels})
    if not entries:
        return None
    # the plan removes services before others take their ports
    if any(entry.get("publish") for entry in entries):
        entries += _removed_services(run)
    return {"services": entries, "image_references": plain.get("image_references", {}), **registries(run)}


def _removed_services(run: Run) -> list[Json]:
    """Return the entries of the services that the plan of site removes."""
    plan = run.own.result(SITE_HOST_PLAN).get("plans", {}).get(f"{PREFIX}services", {})
    removed = absent(run.own.services_list) if run.selects("services") else []
    return [*removed, *plan.get("pruned", ())]
