# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The requests of the roles move_volume and restore_volume, from their variables."""

from __future__ import annotations

from dataclasses import asdict

from ...module_utils._backup_program.job import DRILL, RESTORE
from ...module_utils._backup_program.snapshots import LATEST
from ...module_utils._core.errors import SwarmError
from ...module_utils._core.table import Json
from ...module_utils._volume_transfer.model import MOVE, LocationRequest, RestoreRequest
from .._site.networks import present
from .._site.run import Run


def move_volume(run: Run) -> Json:
    """Check the variables of a move. Raises SwarmError."""
    service = run.own.value("move_volume_service")
    host = run.own.value("move_volume_node")
    if not service or not host:
        raise SwarmError("Name the service and its new node, for example -e move_volume_service=db -e move_volume_node=worker2.")
    node = _node_id(run, "move_volume_node", host)
    return {"location": asdict(LocationRequest(MOVE, service, node, _members(run), {}))}


def restore_volume(run: Run) -> Json:
    """Check the variables of a restore or a drill. In site, the restore is that of a new service. Raises SwarmError."""
    first_start = run.own.text("volume_backups_restored")
    if first_start:
        return _restore(run, RestoreRequest(first_start, RESTORE, LATEST, keeps_data=True), "", [])
    is_drill = run.own.value("restore_volume_test")
    test = run.own.value("restore_volume_test_command")
    if test and not is_drill:
        raise SwarmError("restore_volume_test_command: only a drill runs it. Add -e restore_volume_test=true, or remove it.")
    request = RestoreRequest(
        backup=run.own.value("restore_volume_backup"),
        purpose=DRILL if is_drill else RESTORE,
        snapshot=run.own.value("restore_volume_snapshot"),
        empty=run.own.value("restore_volume_empty"),
        leave_data=run.own.value("restore_volume_leave_data"),
    )
    return _restore(run, request, run.own.value("restore_volume_node"), ["sh", "-c", test] if test else [])


def _restore(run: Run, request: RestoreRequest, host: str, test_command: list[str]) -> Json:
    node = _node_id(run, "restore_volume_node", host)
    backups = {}
    for name in [host] if host else run.active:
        backups.update(_backups(run, name))
    _check_name(request.backup, list(backups))
    location = LocationRequest(request.purpose, backups[request.backup], node, _members(run), _other_hosts(run))
    return {"restore": asdict(request), "location": asdict(location), "test_command": test_command}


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
    return {"backups": backups}


def _backups(run: Run, host: str) -> dict[str, str]:
    """Return the service of each backup of a host."""
    return {entry["name"]: entry.get("service") or "" for entry in present(run.site[host].volume_backups_list)}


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
