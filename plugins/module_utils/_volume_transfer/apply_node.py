# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The work of the module `_data_node`, on the node that has the data or gets it."""

from __future__ import annotations

import json
import os
import re
import shutil
from collections.abc import Mapping, Sequence
from contextlib import nullcontext, suppress
from typing import Any

from .._core.plan import Plan, Step
from .._core.reconcile import look_until
from .._core.work import Reconciliation
from .._engine import client
from .._maintenance.read_storage import read_storage
from .._services.local_data import Storage, local_data
from .._volume_backups import apply_backup as program
from .._volume_backups.apply import reported
from .._volume_backups.apply_backup import Backup, Failed, Programs
from . import apply_files as files
from .snapshots import LATEST, Snapshot, choose

TRANSFER = "/var/lib/meshwork-swarm/transfer"
READING = ("measure", "check", "find")
CHANGING = ("pack", "receive", "unpack", "download", "swap", "load", "clean")
Result = dict[str, Any]


class NodeWork(Reconciliation[bool]):
    """Runs the method with the name of the step once. Each entry of `data` has a `source`: the name of a volume, or a path."""

    def __init__(self, module: Any) -> None:
        self._params = module.params
        self._step, self._service = str(module.params["step"]), str(module.params["service"])
        self._data: Sequence[Mapping[str, Any]] = module.params["data"]
        self._programs = Programs(module.params["copy_timeout"])
        self._folder = f"{TRANSFER}/{self._service}"
        self._result: Result | None = None

    def read(self) -> bool:
        if self._step in READING:
            self._run()
        return self._result is not None

    def plan(self, found: bool) -> Plan[bool]:
        return Plan(found, True, () if found else (Step(self._step, "data", f"{self._step} the data", self._step),))

    def apply(self, step: Step) -> None:
        self._run()

    def show(self, state: bool) -> Mapping[str, Any]:
        return {}

    def apply_results(self) -> Mapping[str, Any]:
        return self._result or {}

    def _run(self) -> None:
        with reported(os.uname().nodename):
            self._result = getattr(self, f"_{self._step}")() or {}

    def _paths(self, create: bool = False) -> list[str]:
        """The path of each entry, "" for a missing volume."""
        for entry in self._data if create else ():
            if not self._programs.path(entry["source"]):
                self._programs.run(["docker", "volume", "create", *entry.get("create", ()), entry["source"]])
        return [self._programs.path(entry["source"]) for entry in self._data]

    def _check_unused(self, paths: Sequence[str], stopping: str = "") -> None:
        files.check_unused(self._programs, [*paths, *(each["source"] for each in self._data if each["source"][0] != "/")], stopping)

    def _measure(self) -> Result:
        """The entries that are local data on this host, without those inside of another one."""
        storage, found = Storage(**read_storage(client.connect(self._params))), {}
        for entry, path in zip(self._data, self._paths()):
            source = entry["source"]
            mount = {"Type": "bind" if source.startswith("/") else "volume", "Source": source}
            if local_data({"TaskTemplate": {"ContainerSpec": {"Mounts": [mount]}}}, storage):
                if not os.path.exists(path):
                    raise Failed(f"{source} of service {self._service} does not exist here. Start the service once, or remove the mount")
                found[path] = {"source": source, "size": files.size(path), **self._definition(source)}
        data = [each for path, each in found.items() if not any(files.within(path, other) for other in found.keys() - {path})]
        if not data:
            raise Failed(f"service {self._service} has no local data. To move it, change its placement")
        self._check_unused([*found], self._service)
        files.check_space(TRANSFER, sum(each["size"] for each in data))
        return {"data": data}

    def _definition(self, source: str) -> Result:
        """The arguments that create a volume on another host. A local volume has no credentials in its options."""
        volume = {} if source.startswith("/") else self._programs.volume(source) or {}
        flags = (("--label", "Labels"), ("--opt", "Options"))
        return {"create": [f"{flag}={name}={value}" for flag, key in flags for name, value in (volume.get(key) or {}).items()]}

    def _check(self) -> None:
        """Whether this host can take the data, before the service stops."""
        paths, sources = self._paths(), [each["source"] for each in self._data]
        for needed in self._params["needs"]:
            if not os.path.exists(needed) and not any(files.within(os.path.normpath(needed), os.path.normpath(each)) for each in sources):
                raise Failed(f"the bind source {needed} of service {self._service} does not exist. Create it first")
        self._check_unused(paths, self._service if self._params["stops"] else "")
        total = sum(each.get("size", 0) for each in self._data)
        files.check_space(TRANSFER, total)
        for entry, path in zip(self._data, paths):
            if path:
                files.check_replaceable(path)
            root = path or self._programs.run(["docker", "info", "--format", "{{.DockerRootDir}}"]).strip()
            files.check_space(root, total + entry.get("size", 0))

    def _receive(self) -> Result:
        """A folder for the archives. It belongs to the user who logs in, because Ansible copies files without `become`."""
        self._clean_archives()
        for folder, mode in ((os.path.dirname(TRANSFER), 0o755), (TRANSFER, 0o755), (self._folder, 0o700)):
            os.makedirs(folder, exist_ok=True)
            os.chmod(folder, mode)
        os.chown(self._folder, self._params["owner"], -1)
        return {"archives": [f"{self._folder}/{index}.tar.gz" for index in range(len(self._data))]}

    def _pack(self) -> Result:
        paths, archives, data = self._paths(), self._receive()["archives"], []
        self._check_unused(paths)
        for entry, path, archive in zip(self._data, paths, archives):
            # with the same origin, doctor and the backups know the copy from a new volume
            program.origin_of(path)
            data.append({**entry, "digest": files.pack(self._programs, path, archive)})
            os.chown(archive, self._params["owner"], -1)
        return {"data": data, "archives": archives}

    def _unpack(self) -> None:
        for index, (entry, path) in enumerate(zip(self._data, self._paths(create=True))):
            files.unpack(self._programs, f"{self._folder}/{index}.tar.gz", path, entry["digest"])

    def _backup(self) -> Backup:
        name = self._params["backup"]
        settings = program.load(f"{program.SETTINGS}/{name}.json")
        if settings is None:
            raise Failed(f"this host has no settings for backup {name}. Run the playbook site with --tags volume_backups first")
        return Backup(settings, self._params["copy_timeout"])

    def _snapshot(self, backup: Backup) -> Snapshot:
        listed = json.loads(backup.restic("snapshots", "--no-lock", "--json", "--tag", f"backup={backup.name}"))
        return choose(listed or (), self._params["snapshot"], backup.name, os.uname().nodename)

    def _find(self) -> Result:
        """The snapshot, and what it has of the backup."""
        backup = self._backup()
        snapshot = self._snapshot(backup)
        stored = {source: snapshot.path_of(source, backup.path(source)) for source in backup.sources}
        output = bool(backup.settings["command"]) and snapshot.paths[0].endswith(f"/{backup.name}/{program.OUTPUT}")
        self._data = [{"source": source, "stored": path} for source, path in stored.items() if path]
        if not output and not self._data:
            raise Failed(f"snapshot {snapshot} has only {', '.join(snapshot.paths)}. Choose another one, or change swarm_backups")
        self._check()
        missing = [source for source, path in stored.items() if not path]
        return {"snapshot": snapshot.id, "description": str(snapshot), "data": self._data, "missing": missing}

    def _download(self) -> None:
        backup = self._backup()
        snapshot = self._snapshot(backup)
        for entry, path in zip(self._data, self._paths(create=True)):
            folder, pattern = files.new_staging(path), re.sub(r"([\\*?\[])", r"\\\1", entry["stored"])
            backup.restic("restore", snapshot.id, "--no-lock", "--verify", "--target", folder, "--include", pattern)
            files.mark_ready(path, folder + entry["stored"])
        if not self._data:
            with program.private_file(f"{backup.folder}/input") as file:
                backup.restic("dump", "--no-lock", snapshot.id, snapshot.paths[0], stdout=file)

    def _swap(self) -> Result:
        paths, backup = self._paths(), self._backup() if self._params["backup"] else None
        snapshot = self._snapshot(backup) if backup else None
        with backup.alone() if backup else nullcontext():
            self._check_unused(paths)
            kept = files.swap(self._programs, paths)
            if backup and snapshot:
                self._record(backup, snapshot)
        return {"kept": kept}

    def _load(self) -> Result:
        """Save the current output of the command, and give the old one to restore_command. A new task can need time until it answers."""
        backup = self._backup()
        snapshot, kept = self._snapshot(backup), f"{backup.folder}/{program.OUTPUT}.{files.stamp()}"

        def keep() -> str:
            try:
                backup.dump(self._task(backup), kept)
            except Failed as error:
                with suppress(FileNotFoundError):
                    os.unlink(kept)
                return str(error)
            return ""

        with backup.alone():
            error = look_until(keep, lambda text: not text, self._params["wait_timeout"], 3)
            if error:
                raise Failed(f"the current data cannot be saved, so it was not replaced: {error}. Repair the service, or use another node")
            task = self._task(backup)
            with open(f"{backup.folder}/input", "rb") as file, open(os.devnull, "wb") as nowhere:
                try:
                    backup.run(["docker", "exec", "-i", task["Id"], *backup.settings["restore_command"]], stdin=file, stdout=nowhere)
                except Failed as failure:
                    raise Failed(f"restore_command: {failure}. {kept} has the earlier data") from None
            paths = program.mounted(task)
            # folders of the same data keep their own origins, by which other backups and doctor know them
            if backup.origin(paths) != snapshot.origin:
                for path in paths:
                    program.origin_of(path, snapshot.origin)
            self._record(backup, snapshot)
        return {"kept": [kept]}

    def _task(self, backup: Backup) -> Mapping[str, Any]:
        tasks = backup.containers(backup.service)
        if not tasks:
            raise Failed(f"no task of service {backup.service} runs here")
        return tasks[0]

    def _record(self, backup: Backup, snapshot: Snapshot) -> None:
        """The host that knew the last backup can be lost."""
        if snapshot.time.timestamp() > backup.status().get("last_success", 0):
            due = program.next_run(backup, backup.settings["schedule"])
            backup.record(last_success=snapshot.time.timestamp(), snapshot=snapshot.id[:8], due=due, error="")

    def _clean_archives(self) -> None:
        if self._service:
            shutil.rmtree(self._folder, ignore_errors=True)

    def _clean(self) -> None:
        self._clean_archives()
        for path in filter(None, self._paths()):
            files.discard(path)
        if self._params["backup"]:
            with suppress(FileNotFoundError):
                os.unlink(f"{program.STATE}/{self._params['backup']}/input")


def options() -> dict[str, Any]:
    """The argument spec of the module."""
    return {
        **client.argument_spec(),
        **client.wait_option(),
        "step": {"type": "str", "default": "measure", "choices": [*READING, *CHANGING]},
        **{name: {"type": "str", "default": ""} for name in ("service", "node", "backup")},
        "data": {"type": "list", "elements": "dict", "default": []},
        "needs": {"type": "list", "elements": "str", "default": []},
        "stops": {"type": "bool", "default": True},
        "snapshot": {"type": "str", "default": LATEST},
        "owner": {"type": "int", "default": 0},
        "copy_timeout": {"type": "int", "default": 3600},
    }
