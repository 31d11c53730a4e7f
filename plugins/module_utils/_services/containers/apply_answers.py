# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Demands that a new container serves its published ports, in each run until it does.

The labels of a container cannot change, so a file on the host says that its ports are not verified yet.
"""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress

from ..._base.core.commands import RemoveFile, WriteFile
from ..._base.core.errors import SwarmError
from ..._base.core.formats import read_json, write_json
from ..._base.core.item import Item
from ..._base.core.plan import Step
from ..._base.engine.client import Engine
from ..._base.system.host import Host
from ..http_checks.silent_ports import SilentPort
from .plan import is_running
from .read_silent_ports import find_silent_ports, port_key

FOLDER = "/var/lib/meshwork-swarm/unverified-containers"
FORMAT = "unused-ports"


def is_unverified(name: str) -> bool:
    """Return whether a run has created this container, and none has seen that it serves its ports."""
    return Host().exists(f"{FOLDER}/{name}")


def note_release(engine: Engine, step: Step) -> None:
    """Record a container before a step creates it, with the ports that the one before it has not used either."""
    if step.action == "remove":
        end_release(step.name)
    if step.action not in ("create", "replace") or is_unverified(step.name):
        return
    old: Item | None = step.call.old
    if step.call.entry.values.get("publish") or (old and old.values["publish"]):
        dead = find_silent_ports(engine, [old], 0) if old and old.name == step.name and is_running(old) else []
        # without root, the sockets of a container cannot be read either
        with suppress(SwarmError):
            Host().write(WriteFile(f"{FOLDER}/{step.name}", write_json(FORMAT, {"ports": [port_key(port) for port in dead]})))


def owed_ports(engine: Engine, containers: Sequence[Item], seconds: float, start_seconds: float) -> list[SilentPort]:
    """Return the dead ports of unverified containers, and end that state for the others."""
    unused = set()
    for container in containers:
        path = f"{FOLDER}/{container.name}"
        unused.update(read_json(FORMAT, Host().read(path) or "{}", path).get("ports", ()))
    dead = find_silent_ports(engine, containers, seconds, start_seconds, unused)
    for container in containers:
        if all(port.owner != f"container {container.name}" for port in dead):
            end_release(container.name)
    return dead


def end_release(name: str) -> None:
    with suppress(SwarmError):
        Host().remove(RemoveFile(f"{FOLDER}/{name}"))
