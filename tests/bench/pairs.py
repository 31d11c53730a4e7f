# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Times this checkout against an earlier commit, in pairs: ``pairs.py LAB COMMIT``. Prints the rows as JSON.

Each version has a lab of its own, since each would replace the files that the other has put on the hosts. Their runs alternate, so that
a change of the machine's speed affects both.
"""

import json
import os
import shutil
import subprocess
import sys
import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path
from statistics import median

CHECKOUT = Path(__file__).resolve().parents[2]
FOLDER = CHECKOUT / ".build" / "bench" / "pairs"
PAIRS = 5
IMAGE = "meshwork-lab:1"
VARIABLES = {
    "swarm_networks": [{"name": "front"}],
    "swarm_services": [{"name": "web", "image": IMAGE, "networks": [{"name": "front"}], "publish": ["8080:8080"]}],
}
COMPOSE = "services: {app: {image: '" + IMAGE + "', environment: {RELEASE: '${RELEASE}'}}}"
BYTECODE = "/usr/lib/python3/dist-packages/meshlab_bytecode.pth"
"""Turns on the cache of the lab. Real hosts compile the modules on each run."""


def run(*command: str | Path, **environment: str) -> bytes:
    done = subprocess.run(command, cwd=CHECKOUT, env=os.environ | environment, capture_output=True, check=False, timeout=900)
    if done.returncode:
        sys.exit(f"{' '.join(map(str, command))} has failed:\n{(done.stdout + done.stderr).decode()[-3000:]}")
    return done.stdout


@dataclass(frozen=True)
class Version:
    """A commit of the collection with its lab."""

    lab: str
    commit: str

    @property
    def folder(self) -> Path:
        return FOLDER / self.lab

    def in_lab(self, *words: str) -> bytes:
        return run("tests/lab/lab", "--name", self.lab, *words)

    def prepare(self) -> None:
        collection = self.folder / "ansible_collections" / "meshwork" / "swarm"
        collection.mkdir(parents=True)
        run("git", "archive", "--output", self.folder / "code.tar", self.commit, "meta", "playbooks", "plugins", "roles")
        run("tar", "-xf", self.folder / "code.tar", "-C", collection)
        self.in_lab("down")
        self.in_lab("up", "--nodes", "3")
        for number in (1, 2, 3):
            self.in_lab("exec", f"node{number}", "--", "rm", BYTECODE)
        (self.folder / "group_vars").mkdir()
        (self.folder / "group_vars" / "swarm.json").write_text(json.dumps(VARIABLES))
        (self.folder / "hosts.yml").write_bytes(self.in_lab("inventory", "--managers", "1"))
        (self.folder / "compose.yml").write_text(COMPOSE)

    def seconds(self, arguments: Sequence[str]) -> float:
        places = {"ANSIBLE_COLLECTIONS_PATH": str(self.folder), "ANSIBLE_HOME": str(self.folder / "home")}
        began = time.monotonic()
        sockets = str(Path.home() / ".ansible" / "cp" / self.lab)
        run("ansible-playbook", "-i", self.folder / "hosts.yml", *arguments, ANSIBLE_SSH_CONTROL_PATH_DIR=sockets, **places)
        return time.monotonic() - began


def deploy(version: Version, number: int) -> list[str]:
    variables = {"stack": "shop", "file": str(version.folder / "compose.yml"), "stack_options": {"env": {"RELEASE": str(number)}}}
    return ["meshwork.swarm.stack", "-e", json.dumps(variables)]


JOBS: dict[str, Callable[[Version, int], list[str]]] = {
    "site, converged": lambda _version, _number: ["meshwork.swarm.site"],
    "six roles, converged": lambda _version, _number: ["tests/bench/roles.yml"],
    "stack, a changed variable": deploy,
}


def compare(job: str, versions: Sequence[Version]) -> dict[str, str]:
    """The first pair builds the swarm or the stack, and fills the caches. So it does not count."""
    pairs = [[version.seconds(JOBS[job](version, number)) for version in versions] for number in range(PAIRS + 1)][1:]
    ratios = sorted(new / old for old, new in pairs)
    times = {version.commit: f"{median(seconds):.1f} s" for version, seconds in zip(versions, zip(*pairs, strict=True), strict=True)}
    return {"job": job, **times, "ratio": f"{median(ratios):.2f}", "range": f"{ratios[0]:.2f} to {ratios[-1]:.2f}"}


def main() -> None:
    lab, commit = sys.argv[1:]
    versions = [Version(f"{lab}-old", commit), Version(lab, "HEAD")]
    shutil.rmtree(FOLDER, ignore_errors=True)
    try:
        for version in versions:
            version.prepare()
        print(json.dumps([compare(job, versions) for job in JOBS]))
    finally:
        for version in versions:
            version.in_lab("down")


if __name__ == "__main__":
    main()
