# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs plays with one release. The runner is a process with its own network, so nothing reaches this machine or another one."""

import copy
import os
import pickle
import shutil
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call

from .catalog import HOSTS, LOST_HOST, PLAYS, WORKLOAD, Play
from .hosts import Swarm, run
from .observe import Played, changes, names_in, state_of
from .release import Release
from .reports import on_controller
from .workload import Workload

CHECKOUT = Path(__file__).resolve().parents[2]
UNSHARE = ("unshare", "--map-root-user", "--net", "--mount", "--pid", "--fork", "--mount-proc", "--kill-child")


class Runner:
    """Asks the process of the runner."""

    def __init__(self, process: subprocess.Popen[bytes]) -> None:
        self._process = process

    def play(self, name: str) -> Played:
        self._process.stdin.write(f"{name}\n".encode())
        self._process.stdin.flush()
        assert self._process.stdout.peek(), "the runner has ended"
        return pickle.load(self._process.stdout)


@contextmanager
def runner_of(tree: Path, folder: Path) -> Iterator[Runner]:
    """Start the runner for the collection in `tree`. The path of the `folder` must be short enough for Unix sockets."""
    paths = os.pathsep.join(str(CHECKOUT / name) for name in ("tests", ".build/collections"))
    environment = {name: value for name, value in os.environ.items() if not name.startswith(("ANSIBLE_", "SSH_", "CI", "GIT"))}
    environment |= {"PYTHONPATH": paths, "PATH": f"{os.environ['PATH']}:/usr/sbin", "PYTHONDONTWRITEBYTECODE": "", "TZ": "UTC"}
    command = [*UNSHARE, sys.executable, "-m", "plays.runner", str(tree), str(folder)]
    with subprocess.Popen(command, env=environment, cwd=folder, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as process:
        yield Runner(process)


class _Stage:
    """Gives each play its own hosts, so the order of the plays does not matter."""

    def __init__(self, tree: Path, folder: Path) -> None:
        self._release = Release(tree, folder)
        self._folder = folder
        self._kept: dict[str, tuple[Played, Swarm]] = {}
        # this process holds the published ports
        Path("/proc/self/comm").write_text("dockerd")
        run("ip", "link", "add", "switch", "up", "type", "bridge")

    def play(self, play: Play) -> Played:
        if any(other.earlier == play for other in PLAYS.values()):
            return self._keep(play)[0]
        folder = self._folder / "hosts"
        shutil.rmtree(folder, ignore_errors=True)
        return self._play(play, self._swarm(play, folder))

    def _keep(self, play: Play) -> tuple[Played, Swarm]:
        """Run a play once, and keep its hosts for the plays that begin on them."""
        if play.name not in self._kept:
            swarm = self._swarm(play, self._folder / f"kept{list(PLAYS).index(play.name)}")
            self._kept[play.name] = self._play(play, swarm), swarm
        return self._kept[play.name]

    def _swarm(self, play: Play, folder: Path) -> Swarm:
        if not play.earlier:
            return (Workload if play.state == WORKLOAD else Swarm).new(folder, HOSTS)
        played, built = self._keep(play.earlier)
        assert played.returncode == 0, played.output
        swarm = copy.deepcopy(built)
        swarm.folder = Path(shutil.copytree(built.folder, folder, symlinks=True))
        # a host stays reserved for some seconds after a run
        for lock in folder.glob("*/run/*.lock"):
            lock.unlink()
        if play.state == "down":
            manager, lost = swarm.engines[HOSTS[0]], swarm.add_engine(LOST_HOST)
            join = {"RemoteAddrs": [manager.address], "JoinToken": manager.managed().cluster["JoinTokens"]["Worker"]}
            lost.do(Call("POST", "/swarm/join", body=join))
            manager.managed().nodes[lost.node_id]["Status"]["State"] = "down"
        return swarm

    def _play(self, play: Play, swarm: Swarm) -> Played:
        project = self._folder / "project"
        shutil.rmtree(project, ignore_errors=True)
        arguments = play.write(project)
        first_write, snapshots = len(swarm.writes), swarm.snapshots()
        with swarm.running([CHECKOUT, self._release.tree]) as hosts:
            before = {name: state_of(host) for name, host in hosts.items()}
            ended = self._release.play(arguments, project, swarm.folder)
            after = {name: state_of(host) for name, host in hosts.items()}
        others = {**on_controller(play, project, ended.output), "snapshots": changes(snapshots, swarm.snapshots())}
        return Played(ended.returncode, ended.output, swarm.writes, first_write, names_in(swarm), before, after, others)


if __name__ == "__main__":
    stage = _Stage(*map(Path, sys.argv[1:]))
    for line in sys.stdin:
        pickle.dump(stage.play(PLAYS[line.strip()]), sys.stdout.buffer)
        sys.stdout.flush()
