# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the entries of swarm_published that miss their port, and so leave it open."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from ....module_utils._firewall.rules.model import Published, port_range
from ....module_utils._services.spec.ports import Port
from ..._inventory.source import located, where
from ..._model.run import Run
from ..._model.variables import Variables
from ..services_role.ports import container_ports, requested_ports, swarm_ports
from .limits import limits_for, requested_limits


def missed_limits(run: Run, manager: str) -> list[str]:
    """Return a warning for each limit that has the target port or the wrong protocol of a port without a limit."""
    current = list(swarm_ports(run.info_of(manager)).values())
    limits = {host: requested_limits(run.site[host]) for host in run.active}
    idle = [(host, limit) for host in limits for limit in limits[host] if not limits_for([limit], current)]
    if not idle:
        return []
    ports = list(requested_ports(run.site[manager]).values())
    if not run.selection:
        for host in run.active:
            ports += container_ports(run.site[host].containers_list).values()
    warnings: list[str] = []
    for host, limit in idle:
        if limits_for([limit], ports):
            continue
        unlimited = [port for port in ports if not limits_for(limits[host], [port])]
        warnings += _warnings(run.site[host], limit, unlimited)
    return list(dict.fromkeys(warnings))


def _warnings(own: Variables, limit: Published, unlimited: Sequence[Port]) -> Iterator[str]:
    source = own.source("firewall_published")
    for port in unlimited:
        if port.published in limit.ports:
            fix = f"Set `protocol: {port.protocol}`."
        elif port.target in limit.ports:
            fix = f"A limit needs the published port, not the target port. Set `port: {port.published}`"
            fix += "." if port.protocol == limit.protocol else f" and `protocol: {port.protocol}`."
        else:
            continue
        numbers = [port_range(entry["port"]) for entry in own.value("firewall_published")]
        index = next((index for index, ports in enumerate(numbers) if limit.port in ports), 0)
        problem = f"nothing publishes {limit.subject}, and {port.published}/{port.protocol} is open to any client."
        yield located(where(own.raw, source, index), f"{source}: {problem} {fix}")
