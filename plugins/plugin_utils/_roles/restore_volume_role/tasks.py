# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The tasks of the role restore_volume."""

from dataclasses import asdict, replace

from ....module_utils._backups.restic.job import DRILL, RESTORE
from ....module_utils._backups.restic.snapshots import LATEST
from ....module_utils._backups.restore_and_move.model import UNDO, LocationRequest, RestoreRequest
from ....module_utils._base.core.errors import SwarmError
from ....module_utils._base.core.table import Json
from ..._model.run import Run
from ..._model.tasks import decision
from ..._results.operations import DataOperation
from ..._runtime.ansible_internals import extra_variables
from ..entries import present
from ..move_volume_role.switch_steps import Operation
from ..move_volume_role.tasks import member_hosts, member_id, passed_checks, with_history


@decision()
def begin_restore(run: Run) -> DataOperation:
    """Check the variables of a restore or a drill. In site, the restore is that of a new service. Raises SwarmError."""
    first_start = run.own.text("volume_backups_restored")
    if first_start:
        return _restore(run, RestoreRequest(first_start, RESTORE, LATEST, keeps_data=True), "", [])
    if run.own.value("restore_volume_test"):
        return begin_drill(run)
    if run.own.value("restore_volume_test_command"):
        raise SwarmError("restore_volume_test_command: only a drill runs it. Use the playbook drill, or remove it.")
    if run.own.value("restore_volume_replaced"):
        raise SwarmError("restore_volume_replaced: only the playbook undo_restore returns to replaced data. Use that, or remove it.")
    return _restore(run, _request(run, RESTORE), run.own.value("restore_volume_node"), [])


@decision()
def begin_drill(run: Run) -> DataOperation:
    """Check the variables of a drill. None of them makes it a restore. Raises SwarmError."""
    test = run.own.value("restore_volume_test_command")
    _refuse_variables("a drill", "undo_restore", "replaced")
    return _restore(run, _request(run, DRILL), run.own.value("restore_volume_node"), ["sh", "-c", test] if test else [])


@decision()
def begin_undo(run: Run) -> DataOperation:
    """Check the variables of an undo. Raises SwarmError."""
    if run.own.value("restore_volume_test") or run.own.value("restore_volume_test_command"):
        raise SwarmError("restore_volume_test: an undo has no drill. To see its plan, use --check.")
    if run.own.value("restore_volume_snapshot") != LATEST:
        raise SwarmError("restore_volume_snapshot: an undo takes no snapshot. Remove it, or use the playbook restore_volume.")
    replaced = run.own.value("restore_volume_replaced").rstrip("/").rpartition("replaced-")[2]
    host = run.own.value("restore_volume_node")
    if host and not replaced:
        raise SwarmError("restore_volume_node: an undo finds the node of the earlier data. Remove it, or also set restore_volume_replaced.")
    _refuse_variables("an undo", "restore_volume", "snapshot", "empty", "leave_data")
    return _restore(run, replace(_request(run, UNDO), replaced=replaced), host, [])


def _refuse_variables(work: str, playbook: str, *options: str) -> None:
    """Raises SwarmError for an extra variable of the role restore_volume that only another `playbook` reads."""
    for variable in (f"restore_volume_{option}" for option in options):
        if variable in extra_variables():
            raise SwarmError(f"{variable}: {work} would ignore this variable. Remove it, or use the playbook {playbook}.")


def _request(run: Run, purpose: str) -> RestoreRequest:
    return RestoreRequest(
        backup=run.own.value("restore_volume_backup"),
        purpose=purpose,
        snapshot=run.own.value("restore_volume_snapshot"),
        empty=run.own.value("restore_volume_empty"),
        leave_data=run.own.value("restore_volume_leave_data"),
    )


def _restore(run: Run, request: RestoreRequest, host: str, test_command: list[str]) -> DataOperation:
    node = member_id(run, "restore_volume_node", host)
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
    location = LocationRequest(request.purpose, service, node, member_hosts(run), _other_hosts(run), request.backup, request.replaced)
    operation = Operation(
        location=with_history(run, location),
        manager=run.live_manager,
        seconds=run.own.value("restore_volume_timeout"),
        wait_timeout=run.own.value("restore_volume_wait_timeout"),
        restore=request,
        test_command=tuple(test_command),
        check_mode=run.check_mode,
        passed=passed_checks(run),
    )
    return {"operation": asdict(operation), "done": []}


@decision()
def choose_snapshot_hosts(run: Run) -> Json:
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
    return {"backups": backups}


def _check_name(name: str, known: list[str]) -> None:
    if name not in known:
        fix = f"Use one of {', '.join(known)}" if known else "Add it there, and run the playbook site"
        raise SwarmError(f"restore_volume_backup: {name!r} is not the name of a backup in swarm_backups. {fix}.")


def _other_hosts(run: Run) -> dict[str, str]:
    """Return the hosts that SSH may reach, also outside of --limit, by node ID, or else by name."""
    hosts = {}
    for host in run.names:
        info = run.info_of(host)
        has_failed = host in run.targeted and host not in run.active
        if not has_failed and not info.get("unreachable"):
            hosts[info.get("membership", {}).get("node_id") or host] = host
    return hosts
