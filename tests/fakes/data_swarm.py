# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Three simulated nodes with real folders, on which the real steps and modules of restores and moves run.

The service db has one volume. It crashes if its file `rows` says "crashes", and fails its check if the file says "wrong".
A dump is the content of one file, which the restore command names.
"""

import functools
import json
import os
import typing
from datetime import UTC, datetime
from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic import (
    apply_files,
    apply_load,
    apply_programs,
    apply_state,
    apply_storage,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic.apply_build import Builder
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic.apply_programs import Ended
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic.model import Settings
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restic.records import read_record
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restore_and_move import (
    apply_move,
    apply_restore,
    apply_service,
    apply_switch,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._backups.restore_and_move.model import OPEN
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.docker_names import SERVICE_LABEL
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.local_data import STOPPED_LABEL
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.run import Run
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.move_volume_role.switch_steps import Operation
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.move_volume_role.switches import next_step
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.move_volume_role.tasks import begin_move
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.restore_volume_role.tasks import begin_drill, begin_restore, begin_undo

from .module import Runner
from .scheduling import SchedulingEngine
from .site import site
from .sweep import Killed, Served, State

HOSTS = ["node1", "node2", "node3"]
SERVICE = {"name": "db", "image": "postgres:17", "pinned": True, "mounts": [{"source": "db", "target": "/var/lib/postgresql/data"}]}
TYPE_HINTS = functools.cache(typing.get_type_hints)
"""A sweep reads the same kinds of records many thousand times."""
MAX_STEPS = 40


def contents(folder: Path) -> str:
    """Join the files of a folder in the order of their names."""
    return " ".join(path.read_text() for path in sorted(folder.glob("*")) if path.is_file())


class DataEngine(SchedulingEngine):
    """Tells the swarm about each start of a task."""

    def get(self, path, query=None):
        # the modules compare the names of networks themselves
        return super().get(path, None if path == "/networks" else query)

    def on_placed(self, task, service, beside) -> None:
        super().on_placed(task, service, beside)
        if service["Spec"]["Name"] == "db":
            self.on_start(task)


class DataSwarm:
    """The service runs on node2. `opened` has the data on which each of its tasks has started."""

    def __init__(self, folder: Path, monkeypatch, is_mounted=False, **service):
        if os.geteuid() != 0:
            pytest.skip("only root can set trusted attributes")
        self.folder = folder
        self.monkeypatch = monkeypatch
        self.runner = Runner(monkeypatch)
        self.engine = DataEngine.with_three_nodes()
        self.engine.on_start = self._start
        self.ids = {host.hostname: host.node_id for host in self.engine.hosts.values()}
        self.entries = {}
        self.snapshots = {}
        self.opened = []
        self.output = []
        self.containers = []
        self.broken_hosts = []
        self.lost_hosts = []
        self.before_task = lambda _module, _options: None
        for host in HOSTS:
            self.volume(host).mkdir(parents=True)
        self._simulate([str(self.volume(host)) for host in HOSTS if is_mounted])
        if service.get("replicas", 1):
            self.write(rows="live", wal="log")
        created = self.runner("services", self.engine, {"services": [SERVICE | service]})
        assert not created["failed"], created

    def _simulate(self, mount_points):
        patch = self.monkeypatch.setattr
        for module in (apply_files, apply_storage):
            patch(module, "mount_points", lambda: mount_points)
        patch(apply_state, "SETTINGS", str(self.folder / "settings"))
        patch(apply_move, "TRANSFER", str(self.folder / "transfer"))
        patch(apply_service, "monotonic", self.runner.clock)
        patch(apply_service, "STEADY_SECONDS", 1)
        patch(apply_switch, "STOP_SECONDS", 0)
        patch(apply_restore, "next_run", lambda _schedule: 0)
        patch(apply_load, "GUESS_SECONDS", 0)
        patch(typing, "get_type_hints", TYPE_HINTS)
        patch(os, "fsync", lambda _file: None)
        patch(Builder, "_download_files", lambda builder, snapshot, part, _options: self._download(builder.staging(part.source), snapshot))
        real = apply_programs.Programs.call

        def call(programs, argv, *arguments, **options):
            simulated = {"docker": self.docker, "restic": self._restic, "sync": lambda *_arguments: ""}.get(argv[0])
            if not simulated:
                return real(programs, argv, *arguments, **options)
            output = simulated(list(argv[1:]), options)
            return Ended(argv[0], int(output is None), output or "", "it has failed")

        patch(apply_programs.Programs, "call", call)

    def volume(self, host="node2") -> Path:
        return self.folder / host / "volumes/db/_data"

    def write(self, host="node2", **files):
        for name, text in files.items():
            (self.volume(host) / name).write_text(text)

    def add_backup(self, name, text, time=1000, dumps="", **settings):
        """Add a snapshot of the file `rows`, or one that `dumps` a file. Returns its ID."""
        settings |= {"command": ["cat", dumps], "restore_command": ["tee", dumps]} if dumps else {"volumes": ["db"]}
        apply_state.store(f"{apply_state.SETTINGS}/{name}.json", Settings(name, "db", repository="/backups", **settings))
        for host in HOSTS:
            (self.folder / host / "state" / name).mkdir(parents=True, exist_ok=True)
        self.entries[name] = {
            "name": name,
            "service": "db",
            "repository": "/backups",
            "password": "x",
            "restore_on_create": True,
            **settings,
        }
        key = f"{len(self.snapshots) + 10:x}" * 8
        self.snapshots[key] = {
            "id": key,
            "time": datetime.fromtimestamp(time, UTC).isoformat(),
            "hostname": "node2",
            "paths": [f"/{name}/output"] if dumps else ["/volumes/db/_data", *settings.get("folders", ())],
            "tags": [f"backup={name}", "origin=one"],
            "text": text,
        }
        return key

    def _download(self, staging, snapshot):
        Path(staging.work, "rows").write_text(self.snapshots[snapshot.id]["text"])
        os.rename(staging.work, staging.ready)

    def _restic(self, words, options):
        if "snapshots" in words:
            return json.dumps([snapshot for snapshot in self.snapshots.values() if snapshot["tags"][0] in words])
        if "dump" in words:
            (key,) = self.snapshots.keys() & words
            options["stdout"].write(self.snapshots[key]["text"].encode())
        return "restic 0.18.0" if "version" in words else '{"total_size": 1}'

    def _start(self, task):
        host = next(host for host, node in self.ids.items() if node == task["NodeID"])
        self.opened.append(contents(self.volume(host)))
        self.engine.managed().failing = {task["Spec"]["ContainerSpec"]["Image"]: 1} if self._crashes(host, self.volume(host)) else {}

    def _crashes(self, host, folder):
        return host in self.broken_hosts or "crashes" in contents(folder)

    def _running(self, host):
        """The containers of a host, by ID."""
        swarm = self.engine.managed()
        containers = {container["Id"]: container for container in self.containers}
        for task in swarm.tasks:
            service = swarm.services.get(task["ServiceID"])
            if not service or task["NodeID"] != self.ids[host] or task["DesiredState"] != "running":
                continue
            name = service["Spec"]["Name"]
            spec = task["Spec"]["ContainerSpec"]
            (mount,) = spec["Mounts"]
            path = str(self.volume(host)) if name == "db" else mount["VolumeOptions"]["DriverConfig"]["Options"]["device"]
            if not self._crashes(host, Path(path)):
                containers[task["ID"]] = container(task["ID"], path, {SERVICE_LABEL: name, **(spec.get("Labels") or {})})
        return containers

    def docker(self, words, options):
        containers = self._running(self.host)
        if words[0] == "ps":
            wanted = {word for word in words if "=" in word}
            labels = {
                key: {f"label={name}={value}" for name, value in found["Config"]["Labels"].items()} for key, found in containers.items()
            }
            return " ".join(key for key in containers if wanted <= labels[key])
        if words[0] == "inspect":
            return json.dumps([containers[key] for key in words[1:]])
        if words[0] == "exec":
            file = Path(containers[words[-3]]["Mounts"][0]["Source"], words[-1])
            if words[-2] == "tee":
                file.write_bytes(options["stdin"].read())
            return "" if file.exists() and file.read_text() != "refused" else None
        if words[:2] == ["volume", "inspect"]:
            return json.dumps([{"Driver": "local", "Mountpoint": str(self.volume(self.host))}])
        return "db" if words == ["volume", "ls", "-q"] else ""

    def call(self, module, options, host, check=False):
        """Run one module."""
        self.before_task(module, options)
        if host in self.lost_hosts:
            return {"failed": True, "is_lost": True, "msg": f"{host} does not answer."}
        self.host = host
        self.monkeypatch.setattr(apply_state, "STATE", str(self.folder / host / "state"))
        result = self.runner(module, self.engine, options, check)
        self.output += self.runner.warnings
        return json.loads(json.dumps(result))

    def _checks(self, step, must_pass=(), restored=""):
        self.before_task("checks", {"step": step})
        if step == "note":
            self._answered = self.served().answers
            return {"passed": ["check"] if self._answered else []}
        if (self._answered or must_pass) and not self.served().answers:
            return {"failed": True, "msg": "The check fails."}
        if restored and self._has_replicas() and not self.served().answers:
            return {"failed": True, "msg": "The check still fails.", "failed_before": True}
        return {}

    def _has_replicas(self):
        """The check of a service that is not meant to run is not sent."""
        modes = [service["Spec"]["Mode"] for service in self.engine.managed().services.values() if service["Spec"]["Name"] == "db"]
        return any(mode.get("Replicated", {}).get("Replicas") != 0 for mode in modes)

    def _run_step(self, step, check):
        options = json.loads(json.dumps(step.options))
        if step.tasks == "checks":
            return self._checks(**options)
        if step.tasks == "show":
            self.output.append(str(options))
            return {}
        return self.call(f"_data_{step.tasks.removeprefix('read_')}", options, step.host, check)

    def _operation(self, playbook, variables):
        """Run the tasks before the first step. Raises SwarmError."""
        check = variables.get("ansible_check_mode", False)
        if playbook not in ("drill", "first_start") and not check:
            answers = [{"name": name, "state": "passed"} for name in self._checks("note")["passed"]]
            variables = {**variables, "__checks_notes": {"notes": {"run": {"answers": answers}}}}
        hosts = {}
        for host, node in self.ids.items():
            hosts[host] = {**variables, "live_manager_info": {"membership": {"state": "active", "node_id": node}}}
            hosts[host]["__move_volume_stored"] = self.call("_data_node", {"step": "read"}, host)
        decide = {"drill": begin_drill, "move_volume": begin_move, "undo_restore": begin_undo}.get(playbook, begin_restore)
        decision = decide(Run(site(hosts), host="node1", targeted=HOSTS, active=HOSTS, check_mode=check))
        return read_record(Operation, json.loads(json.dumps(decision["operation"])))

    def play(self, playbook, **variables) -> bool:
        """Run a playbook. Returns whether its exit code is 0."""
        seconds = variables.get("swarm_wait_timeout", 5)
        usual = {"live_manager_host": "node1", "restore_volume_backup": "db", "move_volume_service": "db"}
        usual |= {"restore_volume_wait_timeout": seconds, "move_volume_wait_timeout": seconds, "swarm_backups": list(self.entries.values())}
        self.output = []
        results = []
        try:
            operation = self._operation(playbook, usual | variables)
            for _number in range(MAX_STEPS):
                step = next_step(operation, results)
                if step is None:
                    return True
                results.append(self._run_step(step, operation.check_mode))
                if step.tasks.startswith("read_") and results[-1]["failed"]:
                    raise SwarmError(results[-1]["msg"])
        except SwarmError as error:
            self.output.append(str(error))
            return False
        raise AssertionError(f"{playbook} does not end")

    def succeeds(self, playbook, **variables):
        assert self.play(playbook, **variables), self.output

    def fails(self, playbook, text, **variables):
        assert not self.play(playbook, **variables), self.output
        assert self.shows(text), self.output

    def first_start(self, *backups) -> bool:
        """Restore these backups and start the service, as site does."""
        options = {"step": "first_start", "backups": dict.fromkeys(backups, "db")}
        due = self.runner("_data_manager", self.engine, options, check=True)["due"]
        if not all(self.play("first_start", volume_backups_restored=name) for name in due):
            return False
        started = self.runner("_data_manager", self.engine, options)
        if started["failed"]:
            self.output.append(started["msg"])
        return not started["failed"]

    def kill(self, before, playbook, count=1, **variables):
        """Kill a playbook before the `count`th task with this step or state."""
        seen = []

        def end(_module, options):
            seen.append(options.get("state") or options.get("step"))
            if seen.count(before) == count:
                raise Killed

        with pytest.MonkeyPatch.context() as patch, pytest.raises(Killed):
            patch.setattr(self, "before_task", end)
            self.play(playbook, **variables)

    def shows(self, text) -> bool:
        return text in " ".join(self.output)

    def _writers(self):
        return [host for host in HOSTS for found in self._running(host).values() if found["Config"]["Labels"].get(SERVICE_LABEL) == "db"]

    def served(self) -> Served:
        """Its version is the node of the task."""
        for host in self._writers():
            text = contents(self.volume(host))
            return Served(host, text, "wrong" not in text)
        return Served("", None, False)

    def read(self) -> State:
        swarm = self.engine.managed()
        paths = list(self.folder.rglob("*"))
        copies = frozenset(path.read_text() for path in paths if path.name in ("rows", "wal"))
        leftovers = [str(path) for path in paths if path.name.endswith(("meshwork-new", ".partial", ".tar.gz", ".switch.json", "-input"))]
        for path in self.folder.glob("*/state/*.history.json"):
            leftovers += [str(path) for entry in json.loads(path.read_text())["switches"] if entry["outcome"] == OPEN]
        for document in (*swarm.services.values(), *swarm.configs.values()):
            if document["Spec"]["Name"] != "db" or STOPPED_LABEL in document["Spec"]["Labels"]:
                leftovers.append(document["Spec"]["Name"])
        return State(self.served(), copies, len(self._writers()), tuple(leftovers))


def container(name, path, labels):
    """An entry of `docker inspect`."""
    mounts = [{"Source": str(path), "Destination": "/var/lib/postgresql/data", "RW": True}]
    return {
        "Id": name,
        "Name": name,
        "State": {"Running": True, "Paused": False},
        "Mounts": mounts,
        "Config": {"Labels": labels},
        "HostConfig": {},
    }
