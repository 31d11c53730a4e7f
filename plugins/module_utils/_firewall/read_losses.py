# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rules of Docker that a change of the firewall removes, and whether they return."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Callable

from .._base.core.commands import Command
from .._base.core.engine_changes import FOLLOWS_FIREWALLD
from .._base.core.waiting import look_until
from .._base.engine.plain import local_version
from .._base.system.docker_process import docker_pid
from .._base.system.host import Host
from .published_ports import ENCRYPTION, FORWARDING, IPSEC, ISOLATION, DockerRules

RELOAD_SECONDS = 20.0
"""firewalld reports a reload to Docker, which then restores its rules one by one."""
SETTLE_SECONDS = 3.0
"""Docker completes a change of its own rules within this time."""
GUARD_SECONDS = 15.0
"""The guard restores them within this time, also on an overloaded host."""


def follows_firewalld(host: Host) -> bool:
    """Return whether the running Docker will notice the start of firewalld. It connects to D-Bus only at its own start."""
    process = docker_pid(host) if host.has("busctl") else ""
    if not process or local_version() < FOLLOWS_FIREWALLD:
        return False
    clients = host.run(Command(("busctl", "list", "--unique", "--no-legend"))).output
    return any(line.split()[1:2] == [process] for line in clients.splitlines())


def lost_rules(before: DockerRules, after: DockerRules, reloaded: bool) -> list[str]:
    """Return the rules that a change has removed. Without a flush, a port that is gone belongs to a container that has stopped."""
    lost = [name for name in after.missing if name not in before.missing and name != IPSEC]
    flushed = before.forwards and not after.forwards
    if flushed or reloaded:
        # Without a swarm, docker0 can be the only bridge. `missing` has the isolation of a node.
        lost += [name for name in before.names if name not in after.names and name != ISOLATION]
    if flushed:
        lost.append(FORWARDING)
    return list(dict.fromkeys(lost))


def read_losses(before: DockerRules, read: Callable[[], DockerRules], reloaded: bool, guarded: bool) -> list[str]:
    """Return the rules that do not return. Those of encryption are up to the guard alone. Raises CommandFailed."""
    if not (before.forwards or before.names):
        return []
    restored = (ENCRYPTION,) if guarded else ()

    def look() -> list[str]:
        return [name for name in lost_rules(before, read(), reloaded) if name not in restored]

    seconds = max(RELOAD_SECONDS if reloaded else SETTLE_SECONDS, GUARD_SECONDS if guarded else 0.0)
    return look_until(look, lambda lost: not lost, seconds, pause=1.0)


def loss_message(lost: Sequence[str]) -> str:
    """Return the message for rules that a change has removed."""
    return (
        f"The firewall has the new rules, but the change removed rules of Docker: {', '.join(lost)}. "
        "Run `systemctl restart docker` on this host, or the role meshwork.swarm.firewall with firewall_restart_docker: true."
    )
