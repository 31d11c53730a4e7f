# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs ansible-playbook with the collection in a folder, on the simulated hosts."""

import shutil
import socket
import subprocess
import sys
from collections.abc import Sequence
from pathlib import Path

from fakes.playing import Ansible, Ended

HERE = Path(__file__).resolve().parent
PLACEHOLDER = "#!/usr/bin/python\n# WANT_JSON\n"
"""Ansible sends this in place of a module, with its options in a file. shell.py then runs the module itself."""


class Release:
    """The collection in `tree`. Its temporary files are in `folder`."""

    def __init__(self, tree: Path, folder: Path) -> None:
        self.tree = tree
        self._folder = folder
        self._install(folder / "ansible_collections" / "meshwork" / "swarm")
        connections = folder / "ansible_collections" / "tests" / "plays" / "plugins" / "connection"
        connections.mkdir(parents=True)
        (connections / "simulated.py").symlink_to(HERE / "connection.py")
        (connections.parent / "modules").mkdir()
        shutil.copy(HERE / "programs" / "package", connections.parent / "modules")
        with socket.socket(socket.AF_UNIX) as listener:
            listener.bind(str(folder / "shell"))
            listener.listen(64)
            shell = [sys.executable, "-P", str(HERE / "shell.py"), str(tree), str(listener.fileno())]
            self._shell = subprocess.Popen(shell, pass_fds=[listener.fileno()], stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL)
        self._ansible = Ansible(folder, tree)

    def _install(self, collection: Path) -> None:
        modules = collection / "plugins" / "modules"
        modules.mkdir(parents=True)
        for module in (self.tree / "plugins" / "modules").rglob("*.py"):
            placeholder = collection / module.relative_to(self.tree)
            placeholder.parent.mkdir(exist_ok=True)
            placeholder.write_text(PLACEHOLDER)
        plugins = [f"plugins/{path.name}" for path in (self.tree / "plugins").iterdir() if path.name != "modules"]
        for name in ("meta", "roles", "playbooks", *plugins):
            (collection / name).symlink_to(self.tree / name)

    def play(self, arguments: Sequence[str], project: Path, hosts: Path) -> Ended:
        """Run ansible-playbook in the folder `project`."""
        environment = {
            "ANSIBLE_COLLECTIONS_PATH": str(self._folder),
            "ANSIBLE_GATHERING": "explicit",
            "ANSIBLE_REMOTE_TEMP": "/tmp",
            "MESHWORK_SWARM_CACHE": "false",
            "SIMULATED_HOSTS": str(hosts),
            "SIMULATED_SHELL": str(self._folder / "shell"),
        }
        return self._ansible.play(arguments, project, environment, timeout=600)
