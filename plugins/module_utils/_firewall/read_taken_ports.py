# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The ports of the routing mesh that have no rule because Docker could not bind them. A restart of Docker is not their fix."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from contextlib import suppress
from typing import NamedTuple

from .._base.core.bridge_subnets import GWBRIDGE, UNBIND
from .._base.core.docker_names import PORT_HOLDERS
from .._base.core.engine_changes import BINDS_MESH_PORTS
from .._base.core.errors import SwarmError
from .._base.engine.balancers import read_mesh_address
from .._base.engine.plain import local_engine, local_version
from .._base.kernel.ports import programs
from .published_ports import LOOPBACK
from .ruleset import docker_rules
from .ruleset.iptables import from_iptables


class Taken(NamedTuple):
    """The `closed` ports of one service, such as "53/udp", and the `port` among them that a `program` still uses.

    With an `address`, they are closed because docker_gwbridge binds them only there.
    """

    closed: tuple[str, ...]
    port: str = ""
    program: str = ""
    address: str = ""

    def __str__(self) -> str:
        if self.address:
            return (
                f"The routing mesh serves {', '.join(self.closed)} on this node only at {self.address}, because of an option of "
                f"{GWBRIDGE}. For all addresses, {UNBIND}."
            )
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
    """Return the services that Docker could not publish. `services` has the ports of each one, and `missing` those without a rule.

    Ports of the routing mesh that have no rule on the host because Docker could not bind one. It tries again with the next task.
    """
    affected = [ports for ports in services if any(port in missing for port in ports)]
    if not affected or local_version() < BINDS_MESH_PORTS:
        return []
    if address := _read_mesh_address():
        return [Taken(tuple(ports), address=address) for ports in affected]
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


def _read_mesh_address() -> str:
    """Return the loopback address of docker_gwbridge. At another address, the ports have their rules."""
    with suppress(SwarmError), local_engine() as engine:
        address = read_mesh_address(engine)
        return address if LOOPBACK.match(address) else ""
    return ""


def mesh_services(mesh: str) -> list[list[str]]:
    """Return the ports of each service in the routing mesh. They have the same mark."""
    by_mark: dict[int, list[str]] = {}
    for port, protocol, rule in docker_rules.mesh_ports(from_iptables(mesh)):
        by_mark.setdefault(docker_rules.mark_of(rule), []).append(f"{port}/{protocol}")
    return list(by_mark.values())
