# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Hosts with a workload: tasks with data, the real restic with a shared repository, and units that run."""

import json
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from types import SimpleNamespace
from typing import Any

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from fakes.backup_node import ENTRY, use_cheap_key
from fakes.engine import ANSWERING

from .hosts import PROGRAMS, Host, Swarm, of_machine, run
from .mesh import Mesh
from .ports import published_on
from .workload_engine import WorkloadEngine

REAL = ("restic", "gzip", "id", "sync", "tar", "tee")
FILES = {"kernel/sys/fs/file-nr": "1000 0 1000000\n"}
GATEWAY = "10.97.0.1/24"
REPOSITORY = "share/backups"
"""Each host has this folder as /mnt/backups."""


class Workload(Swarm):
    """Hosts on which the data playbooks and those that diagnose have something to work on."""

    engine_type = WorkloadEngine

    @classmethod
    def new(cls, folder: Path, names: Sequence[str]) -> Swarm:
        swarm = super().new(folder, names)
        links = {name: of_machine(name) for name in REAL} | {name: PROGRAMS / name for name in ("docker", "run-unit")}
        for host in names:
            for name, target in links.items():
                (folder / host / "usr/sbin" / name).unlink(missing_ok=True)
                (folder / host / "usr/sbin" / name).symlink_to(target)
            for name, text in FILES.items():
                (folder / host / name).parent.mkdir(exist_ok=True)
                (folder / host / name).write_text(text)
        _create_repository(folder / REPOSITORY)
        return swarm

    def snapshots(self) -> list[str]:
        snapshots = json.loads(_restic(self.folder / REPOSITORY, "snapshots", "--json"))
        return sorted(" ".join((each["hostname"], *each["paths"], *each["tags"])) for each in snapshots)

    @contextmanager
    def running(self, visible: Sequence[Path]) -> Iterator[Mapping[str, Host]]:
        """Also start the gateway, for which a diagnosis would wait."""
        self._meshes: dict[Path, Mesh] = {}
        run("ip", "address", "add", GATEWAY, "dev", "switch")
        try:
            with super().running(visible) as hosts:
                yield hosts
        finally:
            self._meshes = {}
            run("ip", "address", "delete", GATEWAY, "dev", "switch")

    def _publish(self, hosts: Mapping[str, Host]) -> None:
        for host in hosts.values():
            host.ports.open_only(published_on(host.engine) | host.engine.own_ports)

    def _connect(self, host: Host) -> None:
        super()._connect(host)
        host.engine.root = host.root
        self._meshes[host.root] = Mesh(host)
        self._meshes[host.root].settle()

    def _answer(self, host: Host, call: Call, hosts: Mapping[str, Host]) -> Any:
        with ANSWERING:
            host.engine.load_swarm()
            answer = super()._answer(host, call, hosts)
            for each in hosts.values():
                each.engine.settle()
                self._meshes[each.root].settle()
            return answer

    def _follow(self, host: Host) -> None:
        host.engine.store_swarm()


def _restic(repository: Path, *words: str) -> str:
    return run("restic", "--no-cache", "--repo", str(repository), "--password-file", "/dev/stdin", *words, stdin=ENTRY["password"])


def _create_repository(path: Path) -> None:
    _restic(path, "init")
    use_cheap_key(SimpleNamespace(restic=partial(_restic, path), settings=SimpleNamespace(repository=path)))
