# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks that the requested rules do not block the SSH connection of the run."""

from __future__ import annotations

import ipaddress
from dataclasses import dataclass

from ..._base.core.plan import Problem
from .model import Desired


@dataclass(frozen=True)
class Connection:
    """An SSH connection: the address of the client, and the port of the server."""

    client: str
    port: int

    def __str__(self) -> str:
        return f"the SSH connection of this run (from {self.client} to port {self.port})"


def read_connection(text: str | None) -> Connection | None:
    """Parse the variable SSH_CONNECTION (client address, client port, server address, server port; sshd(8))."""
    words = (text or "").split()
    if len(words) != 4 or not words[3].isdigit():
        return None
    return Connection(words[0].partition("%")[0], int(words[3]))


def ssh_problems(desired: Desired, connection: Connection | None, starts_firewalld: bool = False) -> tuple[Problem, ...]:
    """Return a problem if the requested rules would block this connection, or if firewalld starts, whose zones could block it."""
    if connection is None:
        return ()
    if starts_firewalld and not desired.confirm_within:
        fix = "set confirm_within=60, so that the host stops firewalld again if no new SSH connection succeeds"
        return (Problem("confirm_within", f"firewalld starts, and its zones could block {connection}", fix),)
    try:
        client = ipaddress.ip_address(connection.client)
    except ValueError:
        return ()
    peer = any(ipaddress.ip_address(address) == client for address in desired.peers.get(client.version, ()))
    for published in desired.published:
        if published.protocol != "tcp" or connection.port not in published.ports or (peer and published.peers):
            continue
        if not any(client in ipaddress.ip_network(source) for source in published.sources[client.version]):
            reason = f"the rule for {published.subject} would block {connection}"
            return (Problem("published", reason, f"add {client} or its subnet to the sources of this port"),)
    if ("tcp", connection.port) in desired.restricted and not peer:
        reason = f"the rules of the swarm, which allow only peers, would block {connection}"
        return (Problem("block_others", reason, f"configure another port for sshd, or add {client} to peers"),)
    return ()
