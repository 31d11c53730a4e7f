# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Connects Ansible to a simulated host. A host without a folder is down."""

import json
import os
import shutil
import socket
from pathlib import Path

from ansible.errors import AnsibleConnectionFailure
from ansible.plugins.connection import ConnectionBase

DOCUMENTATION = """
name: simulated
short_description: A host of tests/plays
description: Runs commands in the namespaces of a simulated host.
options:
  name:
    description: The host. A delegated task keeps the inventory_hostname of its own host.
    vars: [{name: simulated_host}]
"""


class Connection(ConnectionBase):
    transport = "tests.plays.simulated"

    @property
    def _root(self) -> Path:
        return Path(os.environ["SIMULATED_HOSTS"], self.get_option("name"))

    def _connect(self) -> Connection:
        if not self._root.exists():
            raise AnsibleConnectionFailure("No route to host")
        self._connected = True
        return self

    def exec_command(self, cmd: str, in_data: bytes | None = None, sudoable: bool = True) -> tuple[int, bytes, bytes]:
        super().exec_command(cmd, in_data, sudoable)
        with socket.socket(socket.AF_UNIX) as server:
            server.connect(os.environ["SIMULATED_SHELL"])
            request = {"process": int((self._root / "run/docker.pid").read_text()), "command": cmd}
            server.sendall(json.dumps(request).encode() + b"\n")
            status, output, errors = json.load(server.makefile())
        return status, output.encode(), errors.encode()

    def put_file(self, in_path: str, out_path: str) -> None:
        super().put_file(in_path, out_path)
        shutil.copyfile(in_path, self._root / out_path.lstrip("/"))

    def fetch_file(self, in_path: str, out_path: str) -> None:
        super().fetch_file(in_path, out_path)
        shutil.copyfile(self._root / in_path.lstrip("/"), out_path)

    def reset(self) -> None:
        """Each command has its own connection."""

    def close(self) -> None:
        self._connected = False
