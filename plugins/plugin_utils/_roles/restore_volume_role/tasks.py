# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The requests of the roles move_volume and restore_volume, from their variables, and their next step."""

from __future__ import annotations

from dataclasses import asdict, replace

from ....module_utils._backups.restic.job import DRILL, RESTORE
from ....module_utils._backups.restic.records import read_record
from ....module_utils._backups.restic.snapshots import LATEST
from ....module_utils._backups.restore_and_move.commands import command, start_command
from ....module_utils._backups.restore_and_move.model import MOVE, UNDO, LocationRequest, RestoreRequest
from ....module_utils._base.core.errors import SwarmError
from ....module_utils._base.core.table import Json
from ..._model.run import Run
from ..._runtime.ansible_internals import extra_variables
from ..move_volume_role.switch_baseline import passed_checks
from ..move_volume_role.switch_steps import Operation, Step
from ..move_volume_role.switches import next_step
from ..move_volume_role.switching import with_history_of
from ..networks_role.tasks import present

OF_ANSIBLE = ("invocation", "diff", "steps", "exception", "warnings", "deprecations")
"""The parts of a result that no later step needs."""


def move_volume(run: Run) -> Json:
    """Check the variables of a move. Raises SwarmError."""
    service = run.own.value("move_volume_service")
    host = run.own.value("move_volume_node")
    if not service or not host:
        raise SwarmError("Name the service and its new node, for example -e move_volume_service=db -e move_volume_node=worker2.")
    node = _node_id(run, "move_volume_node", host)
    location = _with_history(run, LocationRequest(MOVE, service, node, _members(run), {}))
    seconds = run.own.value("move_volume_timeout")
    operation = Operation(
        location, run.live_manager, seconds, run.own.value("move_volume_wait_timeout"), check_mode=run.check_mode, passed=passed_checks(run)
    )
    return {"operation": asdict(operation), "done": []}


def data_step(run: Run) -> Json:
    """Add the result of the last step to the earlier ones, and choose the next step. Raises SwarmError at the end of a failed run."""
    earlier = run.result("__move_volume_next")
    results = list(earlier["done"])
    last = run.result("__move_volume_done")
    # a drill imports the tasks of each step that it can need
    if "step" in earlier and not last.get("skipped"):
        results.append({name: value for name, value in last.items() if name not in OF_ANSIBLE})
        if earlier["step"]["tasks"] == "checks":
            results[-1]["passed"] = list(passed_checks(run))
    step = next_step(read_record(Operation, earlier["operation"]), results) or Step("", "End", run.caller)
    return {"operation": earlier["operation"], "done": results, "caller": run.caller, "step": asdict(step)}


def restore_volume(run: Run) -> Json:
    """Check the variables of a restore or a drill. In site, the restore is that of a new service. Raises SwarmError."""
    first_start = run.own.text("volume_backups_restored")
    if first_start:
        return _restore(run, RestoreRequest(first_start, RESTORE, LATEST, keeps_data=True), "", [])
    if run.own.value("restore_volume_test"):
        return drill(run)
    if run.own.value("restore_volume_test_command"):
        raise SwarmError("restore_volume_test_command: only a drill runs it. Use the playbook drill, or remove it.")
    if run.own.value("restore_volume_replaced"):
        raise SwarmError("restore_volume_replaced: only the playbook undo_restore returns to replaced data. Use that, or remove it.")
    return _restore(run, _request(run, RESTORE), run.own.value("restore_volume_node"), [])


def drill(run: Run) -> Json:
    """Check the variables of a drill. None of them makes it a restore. Raises SwarmError."""
    test = run.own.value("restore_volume_test_command")
    decision = _restore(run, _request(run, DRILL), run.own.value("restore_volume_node"), ["sh", "-c", test] if test else [])
    return {**decision, "warnings": _ignored("a drill", "undo_restore", "replaced")}


def undo_restore(run: Run) -> Json:
    """Check the variables of an undo. Raises SwarmError."""
    if run.own.value("restore_volume_test") or run.own.value("restore_volume_test_command"):
        raise SwarmError("restore_volume_test: an undo has no drill. To see its plan, use --check.")
    if run.own.value("restore_volume_snapshot") != LATEST:
        raise SwarmError("restore_volume_snapshot: an undo takes no snapshot. Remove it, or use the playbook restore_volume.")
    replaced = run.own.value("restore_volume_replaced").rstrip("/").rpartition("replaced-")[2]
    host = run.own.value("restore_volume_node")
    if host and not replaced:
        raise SwarmError("restore_volume_node: an undo finds the node of the earlier data. Remove it, or also set restore_volume_replaced.")
    decision = _restore(run, replace(_request(run, UNDO), replaced=replaced), host, [])
    return {**decision, "warnings": _ignored("an undo", "restore_volume", "snapshot", "empty", "leave_data")}


def _ignored(work: str, playbook: str, *options: str) -> list[str]:
    """Warn about the extra variables of the role restore_volume that only another `playbook` reads."""
    typed = [f"restore_volume_{option}" for option in options if f"restore_volume_{option}" in extra_variables()]
    return [f"{variable}: {work} ignores this variable. Remove it, or use the playbook {playbook}." for variable in typed]


def _request(run: Run, purpose: str) -> RestoreRequest:
    return RestoreRequest(
        backup=run.own.value("restore_volume_backup"),
        purpose=purpose,
        snapshot=run.own.value("restore_volume_snapshot"),
        empty=run.own.value("restore_volume_empty"),
        leave_data=run.own.value("restore_volume_leave_data"),
    )


def _restore(run: Run, request: RestoreRequest, host: str, test_command: list[str]) -> Json:
    node = _node_id(run, "restore_volume_node", host)
    entries = {}
    for name in [host] if host else run.active:
        entries.update({entry["name"]: entry for entry in present(run.site[name].volume_backups_list)})
    _check_name(request.backup, list(entries))
    service = entries.pop(request.backup).get("service") or ""
    others = [entry for entry in entries.values() if service and entry.get("service") == service]
    if request.keeps_data:
        others = [entry for entry in others if not entry.get("restore_on_create")]
    request = replace(
        request,
        other_backups=tuple(entry["name"] for entry in others),
        other_dumps=tuple(entry["name"] for entry in others if entry.get("command") or entry.get("database")),
    )
    location = LocationRequest(request.purpose, service, node, _members(run), _other_hosts(run), request.backup, request.replaced)
    operation = Operation(
        location=_with_history(run, location),
        manager=run.live_manager,
        seconds=run.own.value("restore_volume_timeout"),
        wait_timeout=run.own.value("restore_volume_wait_timeout"),
        restore=request,
        test_command=tuple(test_command),
        check_mode=run.check_mode,
        passed=passed_checks(run),
    )
    return {"operation": asdict(operation), "done": []}


def _with_history(run: Run, request: LocationRequest) -> LocationRequest:
    """Add the entries that the hosts have stored for this service."""
    for node, host in request.hosts.items():
        request = with_history_of(request, node, run.site[host].result("__move_volume_stored").get("histories", {}))
    return request


def list_snapshots(run: Run) -> Json:
    """Choose the backups whose snapshots each host lists. Raises SwarmError."""
    wanted = run.own.value("restore_volume_backup")
    seen: set[tuple[str, str]] = set()
    backups: dict[str, list[str]] = {}
    for host in run.active:
        for entry in present(run.site[host].volume_backups_list):
            name = entry["name"]
            repository = entry.get("repository") or ""
            # a path can be another repository on each host
            is_unread = repository.startswith(("/", "local:")) or (name, repository) not in seen
            seen.add((name, repository))
            if is_unread and wanted in ("", name):
                backups.setdefault(host, []).append(name)
    if wanted:
        _check_name(wanted, sorted({name for name, _repository in seen}))
    if not backups:
        raise SwarmError("swarm_backups: no host of this run has a backup. Add one, and run the playbook site.")
    warnings = _ignored("the list of snapshots", "restore_volume", "snapshot", "node", "empty", "leave_data")
    warnings += _ignored("the list of snapshots", "drill", "test", "test_command")
    warnings += _ignored("the list of snapshots", "undo_restore", "replaced")
    return {"backups": backups, "warnings": warnings}


def restored_services(run: Run) -> Json:
    """Say what follows the restore of a swarm, beginning with the services that wait for their data."""
    held = run.result("restore_held").get("held", {})
    entries = present(run.own.volume_backups_list)
    omitted = []
    commands = []
    for service, replicas in held.items():
        omitted.append(f"Service {service} is stopped, because {run.host} lacks its data.")
        backups = [entry for entry in entries if entry.get("service") == service]
        if not backups:
            commands.append(
                f"Service {service} has no backup. Copy its data, or accept the loss, and run: {start_command(service, replicas)}"
            )
        elif not replicas or not all(entry.get("restore_on_create") for entry in backups):
            commands.append("ansible-playbook meshwork.swarm.site --tags volume_backups")
            commands += [command("restore_volume", entry["name"]) for entry in backups]
    following = [
        "On other managers, and on nodes that joined after the backup: docker swarm leave --force",
        *dict.fromkeys(commands),
        "To join hosts, repair the ingress network, and apply restore_on_create: ansible-playbook meshwork.swarm.site",
        "Remove the nodes of lost hosts with the playbook remove_node and removal_force=true.",
    ]
    return {"omitted": omitted, "next": following}


def _check_name(name: str, known: list[str]) -> None:
    if name not in known:
        fix = f"Use one of {', '.join(known)}" if known else "Add it there, and run the playbook site"
        raise SwarmError(f"restore_volume_backup: {name!r} is not the name of a backup in swarm_backups. {fix}.")


def _members(run: Run) -> dict[str, str]:
    """Return the hosts of the run that are in the swarm, by node ID."""
    members = {}
    for host in run.active:
        membership = run.info_of(host).get("membership", {})
        if membership.get("state") == "active":
            members[membership["node_id"]] = host
    return members


def _other_hosts(run: Run) -> dict[str, str]:
    """Return the hosts that SSH may reach, also outside of --limit, by node ID, or else by name."""
    hosts = {}
    for host in run.names:
        info = run.info_of(host)
        has_failed = host in run.targeted and host not in run.active
        if not has_failed and not info.get("unreachable"):
            hosts[info.get("membership", {}).get("node_id") or host] = host
    return hosts


def _node_id(run: Run, variable: str, host: str) -> str:
    ids = {name: node for node, name in _members(run).items()}
    if host and host not in ids:
        raise SwarmError(f"{variable}: {host} is not a host of this run that is in the swarm. Use one of {', '.join(ids)}.")
    return ids.get(host, "")
