# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads and writes the Engine's configuration file, and reloads or restarts the Engine."""

from __future__ import annotations

import os
import sys
import tempfile
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from ..._base.core.commands import Command, Commands, Finished, WriteFile
from ..._base.core.context import HostContext
from ..._base.core.engine_changes import EngineVersion
from ..._base.core.errors import CommandFailed
from ..._base.core.formats import read_json, write_json
from ..._base.core.own_keys import Place, Record, own_settings
from ..._base.core.plan import Plan, Step
from ..._base.core.venv import POINTER
from ..._base.core.work import Reconciliation
from ..._base.engine.local_addresses import read_local_addresses
from ..._base.system.host import Host
from ..._base.system.packages import installed, libraries
from .apply_start import RolledBack, find_reason, has_credentials, previous_file, remove_previous, restart_or_roll_back, save_previous
from .config_file import DEFAULT_FILE, STATE, Settings, read_settings
from .data_folder import losses
from .default_bridge import can_move, plan_default_bridge
from .image_store import read_choice
from .model import effects, known_keys, merge, render, same_settings
from .own_keys import RECORD_FILE, read_record, record_text, role_settings
from .packages import LIBRARIES, alternatives
from .plan import SERVICE, Daemon, Marker, RequestedDaemon, missing, plan_daemon, show_daemon
from .plan_role import certificate_files, follow_swarm, plan_role, role_results, starts_engine
from .read_data_folder import open_folder, process_arguments, read_containers, read_copy, read_folder, same_folder, stranded_folder
from .read_nested_overlay import read_nested_overlay
from .read_next_start import read_trust, read_zones
from .read_saved_availability import read_saved_availability
from .read_service import configured_folder, read_service
from .read_start_order import read_start_order, read_unit_files
from .read_system import read_candidate, read_repositories, read_system
from .role import SwarmEngines, parse_role

MARKER = "/run/meshwork-swarm/daemon.json"
"""In /run, since the Engine reads the whole file after a boot."""
VALIDATES = (23, 0)
"""The first Engine with `dockerd --validate`."""


class DaemonWork(Reconciliation[Daemon]):
    """The configuration file, and the reload or restart of the Engine."""

    def __init__(self, module: Any, host: Host | None = None) -> None:
        """Take the options from the AnsibleModule."""
        params = module.params
        self._checking = bool(module.check_mode)
        self._host = host or Host(float(params["wait_timeout"]))
        self._restarted = False
        self._rolled_back = False
        self._has_old_file = False
        self._marker = Marker()
        self._version: tuple[int, ...] = ()
        context = HostContext.of(params)
        self._role = None if context.role is None else parse_role(context.role, context.installed)
        self._swarm = SwarmEngines(**(context.role or {}).get("_swarm", {}))
        self._listed = (context.role or {}).get("_listed")
        self._place = Place(*(context.role or {}).get("_place", ()))
        self._first_file: str = (context.role or {}).get("_first_file", "")
        self._left_keys: Sequence[str] = ()
        self._left_by: Mapping[str, str] = {}
        self._given = params["settings"]
        self._needs = context.needs
        self._bridges = context.bridges
        self.requested = RequestedDaemon(
            params["path"], params["settings"], params["swarm"], tuple(params["packages"]), params["libraries"], params["restart"]
        )

    def read(self) -> Daemon:
        """Read the file and the Engine. Raises SwarmError if the file is not valid, or if a program fails."""
        found = self._with_role(self._read_daemon())
        # firewall-cmd is too slow for each run
        after = self._plan(found).after
        if after.restarted != found.restarted or (self._role and starts_engine(self._role, after)):
            settings = merge(found.settings or {}, self.requested.settings)
            return replace(found, zones=read_zones(self._host, settings))
        return found

    def _with_role(self, found: Daemon) -> Daemon:
        if not self._role:
            return found
        files = {path: self._host.read(path) for path in (POINTER, *certificate_files(self._role.registry_cas))}
        if self._needs is not None:
            files.update(read_unit_files(self._host))
            order = read_start_order(self._host, self._role.wait_for, self._needs, found.next_folder.path)
            found = replace(found, order=order)
        system = read_candidate(self._host, self._role, read_system(self._host, self._role), self._checking)
        self._role = follow_swarm(self._role, system, self._swarm)
        system = read_repositories(self._host, self._role, system, found.member, self._checking)
        return replace(found, files=files, system=system)

    def _read_daemon(self) -> Daemon:
        settings = read_settings(self._host.read(self.requested.path), self.requested.path)
        unit = read_service(self._host)
        running = unit["ActiveState"] in ("active", "reloading")
        arguments = self._arguments(unit["ExecStart"], unit["MainPID"] if running else "")
        self._marker = self._read_marker().of(self._process(unit["MainPID"]) if running else "")
        before = settings or {}
        record = read_record(self._host.read(RECORD_FILE))
        has_variables = any("$" in word for word in unit["ExecStart"])
        later = self._request_for_role(before, record, arguments, unit["MainPID"] if running else "", has_variables)
        after = merge(before, self.requested.settings)
        has_engine = self._host.has("dockerd")
        differ = not same_settings(before, after)
        if has_engine and (differ or "firewall-backend" in after):
            self._read_version()
        saved = read_saved_availability(self._host)
        objection = self._objection(after, arguments) if differ and has_engine else ""
        package_names = [name for entry in self.requested.packages for name, _version in alternatives(entry)]
        daemon = Daemon(
            settings=settings,
            installed=has_engine,
            running=running,
            enabled=unit["UnitFileState"] == "enabled",
            disabled=unit["UnitFileState"] in ("disabled", "enabled-runtime"),
            version=self._version,
            arguments=arguments,
            objection=objection,
            reload=self._marker.reload,
            restart=self._marker.restart,
            saved_availability=saved.availability,
            saved_node_id=saved.node_id,
            packages=installed(self._host, package_names),
            libraries=libraries(tuple(LIBRARIES), sys.path) if self.requested.libraries else {},
            python=sys.executable,
            has_previous=self._host.exists(previous_file(self._host)),
            restarted=self._restarted,
            trust=read_trust(after, arguments),
            record=record,
            later=later,
        )
        if can_move(before, after, running):
            local = read_local_addresses(None, self._bridges)
            daemon = replace(daemon, bridge=plan_default_bridge(before, self.requested.settings, arguments, local))
        return self._with_folders(daemon, after, unit["MainPID"])

    def _request_for_role(self, current: Settings, record: Record, arguments: tuple[str, ...], pid: str, has_variables: bool) -> Settings:
        """Request the removal of our former keys, and the limit of the logs. Returns this limit if Docker must not restart for it."""
        if not self._role:
            return {}
        folder = open_folder(pid) or configured_folder(self._host, arguments, current)
        is_member = self._host.exists(f"{folder}/{STATE}")
        # a variable of the unit can choose another log driver, and so can a script that the unit starts
        flags = process_arguments(self._host, pid) if pid else ()
        is_new = self.requested.swarm and bool(flags or not has_variables) and (not is_member or self._takes_over(current, record))
        found = role_settings(self._given, current, record, (*arguments, *flags), listed=self._listed, is_new=is_new, place=self._place)
        self.requested = replace(self.requested, settings=found.settings, record=found.record)
        self._left_keys, self._left_by = found.left, found.left_by
        if is_member:
            return found.limit if "log-opts" not in current else {}
        return found.limit if found.limit and (self._role.restart == "never" or read_containers(self._host, folder)) else {}

    def _takes_over(self, current: Settings, record: Record) -> bool:
        """Return whether this is the first `site` on a node. A program that has keys in the file could undo ours, and restart Docker."""
        return bool(self._first_file) and not self._host.exists(self._first_file) and own_settings(current, record) == current

    def _read_version(self) -> tuple[int, ...]:
        self._version = self._version or read_version(self._host.output(Command(("dockerd", "--version"))))
        return self._version

    def _with_folders(self, daemon: Daemon, after: Mapping[str, Any], pid: str) -> Daemon:
        """Add the data folder that the Engine uses, and the one that it gets with the settings `after`."""
        host = self._host
        before = daemon.settings or {}
        # the unit can start a script that adds flags
        arguments = (*daemon.arguments, *process_arguments(self._host, pid))
        folder = read_folder(host, open_folder(pid) or configured_folder(host, arguments, before))
        next_path = configured_folder(host, arguments, after)
        next_folder = folder if same_folder(folder.path, next_path) else read_copy(host, next_path, folder)
        daemon = replace(daemon, member=folder.member, folder=folder, next_folder=next_folder)
        overlay = read_nested_overlay(host, next_path)
        if overlay:
            daemon = replace(daemon, overlay=overlay, version=self._read_version() if daemon.installed else ())
        if not folder.member:
            return replace(daemon, stranded=stranded_folder(host, next_path))
        if daemon.running and (next_folder != folder or read_choice(before) != read_choice(after)):
            return replace(daemon, containers=read_containers(host, folder.path))
        return daemon

    def _arguments(self, exec_start: Sequence[str], pid: str) -> tuple[str, ...]:
        """Return the arguments of dockerd. If the unit uses variables, only the process shows their values."""
        if any("$" in word for word in exec_start) and pid:
            return process_arguments(self._host, pid) or tuple(exec_start[1:])
        return tuple(word for word in exec_start[1:] if "$" not in word)

    def _process(self, pid: str) -> str:
        """Return the process ID with the start time of the process, since the kernel uses IDs again."""
        stat = self._host.read(f"/proc/{pid}/stat") or ""
        return f"{pid}:{stat.rpartition(')')[2].split()[19]}" if stat else ""

    def _read_marker(self) -> Marker:
        text = self._host.read(MARKER)
        try:
            found = read_json("daemon-marker", text or "{}", MARKER)
            return Marker(str(found["engine"]), tuple(found["reload"]), tuple(found["restart"]))
        except (ValueError, KeyError, TypeError):
            return Marker()

    def _write_marker(self, reload: Sequence[str], restart: Sequence[str]) -> None:
        if not self._marker.engine:
            return
        document = {"engine": self._marker.engine, "reload": list(reload), "restart": list(restart)}
        self._host.write(WriteFile(MARKER, write_json("daemon-marker", document) + "\n"))

    def _objection(self, settings: Mapping[str, Any], arguments: Sequence[str]) -> str:
        """Return why dockerd refuses the settings, "" if it accepts them. For an old dockerd, only the names of the keys are checked."""
        if self._version < VALIDATES:
            known = known_keys(self._host.output(Command(("dockerd", "--help"))))
            unknown = sorted(set(settings) - known)
            return f"it does not support {', '.join(unknown)}" if unknown else ""
        with tempfile.NamedTemporaryFile("w", encoding="utf-8", prefix="meshwork-", suffix=".json") as file:
            file.write(render(settings))
            file.flush()
            done = self._host.run(Command(("dockerd", "--validate", f"--config-file={file.name}", *_without_file(arguments))))
            # the error can contain the password of a proxy
            return "" if done.status == 0 else find_reason(read_objection(done, file.name), render(settings))

    def plan(self, found: Daemon) -> Plan[Daemon]:
        self._planned = self._plan(found)
        return self._planned

    def _plan(self, found: Daemon) -> Plan[Daemon]:
        if self._role:
            return plan_role(self._role, self.requested, found, self._checking)
        return plan_daemon(self.requested, found, self._checking)

    def apply(self, step: Step) -> None:
        """Apply one step. The marker is written first, so that the next run completes an interrupted one."""
        before, after = self._planned.before, self._planned.after
        if isinstance(step.call, Commands):
            self._host.do(step.call)
        elif step.action == "write":
            reload, restart = effects(merge(before.settings or {}, before.later), after.settings or {})
            to_reload = sorted({*before.reload, *reload})
            to_restart = sorted({*before.restart, *restart})
            self._write_marker(to_reload, to_restart)
            # if an earlier change still waits for a restart, the saved file is the one that the Engine runs with
            if before.running and (after.has_previous or after.restarted) and not (before.has_previous and before.restart):
                save_previous(self._host, self._host.read(self.requested.path))
            write_settings(self.requested.path, render(after.settings or {}))
            self._write_record(before.record, after.record)
        elif step.action == "record":
            self._write_record(before.record, after.record)
        elif step.action == "reload":
            self._host.output(Command(("systemctl", "reload", "docker.service")))
            self._write_marker((), after.restart)
        elif step.action == "delete_previous":
            remove_previous(self._host)
        elif step.action == "restart":
            self._restarted = True
            self._restart()
            self._write_marker((), ())

    def _restart(self) -> None:
        written = self._host.read(self.requested.path)
        try:
            restart_or_roll_back(self._host, self.requested.path, write_settings, self._lost)
        except RolledBack:
            self._rolled_back = True
            self._record_restored()
            raise
        finally:
            # also if Docker does not start with the previous file either
            self._has_old_file = self._host.read(self.requested.path) != written

    def _write_record(self, old: Record, new: Record) -> None:
        if old != new:
            self._host.write(WriteFile(RECORD_FILE, record_text(new, old)), 0o600)

    def _record_restored(self) -> None:
        """Record the keys that a rollback has brought back, so that the next run removes them again."""
        text = self._host.read(RECORD_FILE)
        self._write_record(read_record(text), merge(read_record(text), read_record(text, "previous")))

    def _lost(self) -> str:
        """Name what the node had before the restart, and lacks now."""
        before = self._planned.before
        path = open_folder(read_service(self._host)["MainPID"]) or before.next_folder.path
        lost = losses(before.folder, read_folder(self._host, path))
        return lost and f"in the data folder {path}, this node has lost {lost}"

    def apply_results(self) -> Mapping[str, Any]:
        restored = {"_restored": [self.requested.path, SERVICE]} if self._has_old_file else {}
        return {"rolled_back": self._rolled_back, **restored}

    def show(self, state: Daemon) -> Mapping[str, Any]:
        return show_daemon(self.requested, state)

    def results(self, state: Daemon) -> Mapping[str, Any]:
        missing_packages, missing_libraries = missing(self.requested, state)
        return {
            "installed": state.installed,
            "missing_packages": list(missing_packages),
            "missing_libraries": list(missing_libraries),
            "python": state.python,
            "running": state.running,
            "enabled": state.enabled,
            "member": state.member,
            "pending_restart": list(state.restart),
            "saved_availability": state.saved_availability,
            "saved_node_id": state.saved_node_id,
            **({"_left_keys": list(self._left_keys)} if self._left_keys else {}),
            **({"_left_by": dict(self._left_by)} if self._left_by else {}),
            **(role_results(self._role, state) if self._role else {}),
        }


def read_version(output: str) -> tuple[int, ...]:
    """Return (20, 10) for "Docker version 20.10.24+dfsg1, build 297e128", () without a version."""
    return EngineVersion.parse(output)[:2]


def _without_file(arguments: Sequence[str]) -> list[str]:
    """Return the arguments without --config-file, since dockerd validates another file."""
    kept: list[str] = []
    skipping = False
    for word in arguments:
        if not skipping and word != "--config-file" and not word.startswith("--config-file="):
            kept.append(word)
        skipping = word == "--config-file"
    return kept


def read_objection(done: Finished, name: str) -> str:
    """Return the error of `dockerd --validate`, without the name of the temporary file."""
    error = (done.errors.strip() or done.output.strip() or f"status {done.status}").splitlines()[-1]
    return error.replace(f"unable to configure the Docker daemon with file {name}: ", "").strip()


def write_settings(path: str, text: str) -> None:
    """Replace a file atomically. It keeps its mode and owner, and a symbolic link stays a link. Raises CommandFailed.

    Settings can contain credentials of proxies and log drivers. So a new file is readable only by its owner, and a file with credentials
    only by its owner and group.
    """
    target = os.path.realpath(path)
    try:
        before = os.stat(target)
    except FileNotFoundError:
        Host().write(WriteFile(target, text), 0o600)
        return
    except OSError as error:
        raise CommandFailed(f"Cannot write {path}: {error}") from None
    Host().write(WriteFile(target, text), before.st_mode & (0o7770 if has_credentials(text) else 0o7777), (before.st_uid, before.st_gid))


def options() -> dict[str, Any]:
    """Return the argument spec of the module."""
    return {
        "settings": {"type": "dict", "default": {}},
        "path": {"type": "path", "default": DEFAULT_FILE},
        "swarm": {"type": "bool", "default": True},
        "packages": {"type": "list", "elements": "str", "default": []},
        "libraries": {"type": "bool", "default": False},
        "restart": {"type": "bool", "default": False},
        "wait_timeout": {"type": "int", "default": 300},
    }
