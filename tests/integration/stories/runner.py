# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The project of a team, with the collection from its archive and a node of the lab as the Docker of its runner."""

import shlex
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

from .machines import CHECKOUT, LAB, Machines, run
from .playing import LOGS

NODE = "node1"
DEADLINE = 3 * 3600
"""Enough for an emulated processor."""


@dataclass
class Project:
    """A folder in which the team types commands."""

    machines: Machines
    folder: Path
    environment: dict[str, str]

    @property
    def scenario(self) -> Path:
        return self.folder / "molecule" / "default"

    def types(self, script: str, status: int = 0) -> str:
        """Run commands, and return their output. They run in the namespace of the lab, where a capture sees what they send."""
        log = LOGS / f"scenario-{self.folder.name}.log"
        log.parent.mkdir(parents=True, exist_ok=True)
        command = ["ip", "netns", "exec", self.machines.netns, "sh", "-ec", script]
        with log.open("ab") as output:
            start = output.tell()
            done = subprocess.run(command, cwd=self.folder, env=self.environment, input=b"", stdout=output, stderr=output, timeout=DEADLINE)
        text = log.read_bytes()[start:].decode()
        assert done.returncode == status, text[-5000:]
        return text

    def on_host(self, host: str, line: str) -> str:
        """Run a shell command in the container of a host."""
        return self.machines.shell(NODE, f"docker exec molecule-swarm-{host} sh -c {shlex.quote(line)}").strip()


def prepare_home(machines: Machines, home: Path) -> Project:
    """Prepare the runner, and install the archive in `home`. The environment has no setting of the checkout."""
    printed = run([str(LAB), "--name", machines.name, "runner"], timeout=DEADLINE).stdout
    environment = dict(line.split("=", 1) for line in printed.splitlines())
    programs = f"{Path(sys.executable).parent}:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
    environment.update(PATH=programs, HOME=str(home), LANG="C.UTF-8", NO_COLOR="1", ANSIBLE_INTERNAL_POLL_INTERVAL="0.01")
    user = Project(machines, home, environment)
    user.types(f"ansible-galaxy collection build {shlex.quote(str(CHECKOUT))}")
    user.types("ansible-galaxy collection install meshwork-swarm-*.tar.gz")
    return user
