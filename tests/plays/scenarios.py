# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs several plays in a row on the simulated hosts, with a release or with this tree. A scenario is a function that takes a `Stage`."""

import importlib
import os
import pickle
import shutil
import subprocess
import sys
import tempfile
import traceback
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any, NamedTuple

import pytest
import yaml

from .hosts import Host, Swarm, run
from .judge import recorded_commit
from .record import extract
from .release import Release
from .runner import CHECKOUT, UNSHARE

TREE, LAST = "tree", "last-release"
"""This checkout, and the release of record.yml."""
VERSION_1 = "1675cccd"
"""The last version 1.x, for what only it has left behind."""


class Ended(NamedTuple):
    returncode: int
    output: str


class Stage:
    """One release, and the hosts of the current scenario."""

    def __init__(self, tree: Path, folder: Path) -> None:
        self._release, self._folder = Release(tree, folder), folder
        self._releases = {"": self._release}
        self.project = folder / "project"
        Path("/proc/self/comm").write_text("dockerd")
        run("ip", "link", "add", "switch", "up", "type", "bridge")

    @contextmanager
    def hosts(
        self, managers: Sequence[str] = ("node1",), workers: Sequence[str] = ("node2",), kind: type[Swarm] = Swarm
    ) -> Iterator[Mapping[str, Host]]:
        """Start new hosts with Docker, which are in no swarm."""
        for name in ("hosts", "project"):
            shutil.rmtree(self._folder / name, ignore_errors=True)
        self.project.mkdir()
        self.swarm = kind.new(self._folder / "hosts", [*managers, *workers])
        self.groups(managers, workers)
        with self.swarm.running([CHECKOUT, *(release.tree for release in self._releases.values())]) as hosts:
            yield hosts

    def use(self, commit: str = "") -> None:
        """Run the next plays with another release. Without a commit, that is the one of the test."""
        if commit not in self._releases:
            folder = self._folder / commit
            extract(recorded_commit() if commit == LAST else commit, folder / "tree")
            self._releases[commit] = Release(folder / "tree", folder)
        self._release = self._releases[commit]

    def groups(self, managers: Sequence[str], workers: Sequence[str]) -> None:
        """Write the inventory."""

        def group(names: Sequence[str]) -> dict[str, Any]:
            return {"hosts": {name: {"ansible_host": self.swarm.engines[name].address, "simulated_host": name} for name in names}}

        shared = {"ansible_connection": "tests.plays.simulated", "ansible_user": "root", "ansible_python_interpreter": "/usr/bin/python3"}
        self.write(
            "hosts.yml", {"swarm": {"children": {"swarm_managers": group(managers), "swarm_workers": group(workers)}, "vars": shared}}
        )

    def write(self, name: str, content: Any) -> None:
        (self.project / name).parent.mkdir(parents=True, exist_ok=True)
        (self.project / name).write_text(yaml.safe_dump(content, sort_keys=False))

    def play(self, playbook: str | list[Any], variables: Mapping[str, Any], *arguments: str) -> Ended:
        """Run one of our playbooks, or the plays of a user, with these variables of the group swarm."""
        self.write("variables.yml", {"swarm": {"vars": dict(variables)}})
        if not isinstance(playbook, str):
            self.write("play.yml", playbook)
        name = f"meshwork.swarm.{playbook}" if isinstance(playbook, str) else "play.yml"
        # a host stays reserved for some seconds after a run
        for lock in self.swarm.folder.glob("*/run/*.lock"):
            lock.unlink()
        ended = self._release.play(["-i", "hosts.yml", "-i", "variables.yml", name, *arguments], self.project, self.swarm.folder)
        return Ended(ended.returncode, ended.output)

    def prepare(self, playbook: str | list[Any], variables: Mapping[str, Any], *arguments: str) -> None:
        ended = self.play(playbook, variables, *arguments)
        assert ended.returncode == 0, ended.output


def play_scenario(release: str, scenario: Callable[[Stage], Any]) -> Any:
    """Return what a scenario returns. It runs in a process with its own network."""
    if subprocess.run([*UNSHARE, "true"], capture_output=True, check=False).returncode:
        pytest.skip("needs user namespaces")
    paths = os.pathsep.join(str(CHECKOUT / name) for name in ("tests", ".build/collections"))
    environment = {name: value for name, value in os.environ.items() if not name.startswith(("ANSIBLE_", "SSH_", "CI", "GIT"))}
    environment |= {"PYTHONPATH": paths, "PATH": f"{os.environ['PATH']}:/usr/sbin", "PYTHONDONTWRITEBYTECODE": ""}
    with tempfile.TemporaryDirectory(prefix="plays") as folder:
        tree = CHECKOUT
        if release != TREE:
            tree = Path(folder, "tree")
            extract(recorded_commit(), tree)
        module = f"plays.{Path(scenario.__code__.co_filename).stem}"
        command = [*UNSHARE, sys.executable, "-m", "plays.scenarios", str(tree), folder, module, scenario.__name__]
        subprocess.run(command, env=environment, cwd=folder, check=True, timeout=900)
        error, result = pickle.loads(Path(folder, "result").read_bytes())
    if error:
        raise RuntimeError(f"The scenario has not reached its end:\n{error}")
    return result


def main(tree: str, folder: str, module: str, name: str) -> None:
    try:
        outcome = "", getattr(importlib.import_module(module), name)(Stage(Path(tree), Path(folder)))
    except Exception:  # noqa: BLE001
        outcome = traceback.format_exc(), None
    Path(folder, "result").write_bytes(pickle.dumps(outcome))


if __name__ == "__main__":
    importlib.import_module("plays.scenarios").main(*sys.argv[1:])
