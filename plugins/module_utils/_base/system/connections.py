# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Names and TCP connections in a process that Ansible has forked on the controller.

On macOS 26, getaddrinfo(3) can abort such a process (ansible/ansible#87125). A newly executed program is safe.
"""

from __future__ import annotations

import ipaddress
import socket
import sys

from ..core.commands import Command
from ..core.errors import CommandFailed
from .host import Host

RESOLVE = "import socket, sys; print(*(found[4][0] for found in socket.getaddrinfo(sys.argv[1], None, type=socket.SOCK_STREAM)))"


def connect(name: str, port: int, seconds: float) -> socket.socket:
    """Return a connection to a name or an address, as socket.create_connection does. Raises OSError."""
    if sys.platform == "darwin":
        return connect_without_resolver(name, port, seconds)
    return socket.create_connection((name, port), seconds)


def connect_without_resolver(name: str, port: int, seconds: float) -> socket.socket:
    """Return a connection, without a call of getaddrinfo in this process. Raises OSError."""
    failure = OSError(socket.EAI_NONAME, "the name has no address")
    for address in _addresses(name, seconds):
        connection = socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET, socket.SOCK_STREAM)
        connection.settimeout(seconds)
        try:
            connection.connect((address, port))
        except OSError as error:
            connection.close()
            failure = error
        else:
            return connection
    raise failure


def _addresses(name: str, seconds: float) -> list[str]:
    try:
        return [str(ipaddress.ip_address(name))]
    except ValueError:
        command = Command((sys.executable, "-I", "-S", "-c", RESOLVE, name))
    try:
        return Host(seconds).run(command).output.split()
    except CommandFailed:
        raise TimeoutError from None
