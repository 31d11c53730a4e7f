# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Ports of the routing mesh that have no rule on the host because Docker could not bind one. It tries again with the next task."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from typing import NamedTuple

from .._base.core.docker_names import PORT_HOLDERS
from .._base.core.engine_changes import BINDS_MESH_PORTS, EngineVersion
from .._base.core.errors import SwarmError
from .._base.engine.plain import local_engine
from .._base.kernel.ports import programs


class Taken(NamedTuple):
    """The `closed` ports of one service, such as "53/udp", and the `port` among them that a `program` still uses."""

    closed: tuple[str, ...]
    port: str = ""
    program: str = ""

    def __str__(self) -> str:
        if not self.port:
            return (
                f"The routing mesh does not serve {', '.join(self.closed)} on this node, because Docker could not bind a port. "
                "No program uses it now, so replace a task of the service with the playbook restart."
            )
        return (
            f"The routing mesh does not serve {', '.join(self.closed)} on this node, because {self.program} uses {self.port}. "
            "Publish another port, or free this one and replace a task of the service with the playbook restart."
        )


def read_taken(services: Iterable[Collection[str]], missing: Collection[str]) -> list[Taken]:
    """Return the services that Docker could not publish. `services` has the ports of each one, and `missing` those without a rule."""
    affected = [ports for ports in services if any(port in missing for port in ports)]
    if not affected or _read_version() < BINDS_MESH_PORTS:
        return []
    reachable = programs()
    users = {**reachable, **programs(on_loopback=True)}
    found = []
    for ports in affected:
        # Docker binds all ports of a service, or none
        is_bound = all(reachable.get(port) in PORT_HOLDERS for port in ports)
        port = next((port for port in ports if port in users), "")
        if not port:
            # after a flush, Docker would still listen
            found.append(Taken(tuple(ports)))
        elif not is_bound:
            program = "a container" if users[port] in PORT_HOLDERS else users[port]
            found.append(Taken(tuple(ports), port, program or "a program"))
    return found


def _read_version() -> tuple[int, ...]:
    try:
        with local_engine() as engine:
            return EngineVersion.parse(engine.get("/version")["Version"])
    except SwarmError:
        return ()
