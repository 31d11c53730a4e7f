# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The published ports to which a test opens no connection."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping, Sequence

from ..._base.core.table import Document, dig

LABEL = "meshwork.swarm.untested-ports"
RANGE = 3
"""From so many consecutive ports on, as for FTP or RTP, a program opens them only while it uses them."""
MYSQL_PORTS = (3306, 33060)
"""After max_connect_errors connections without a login, MySQL and MariaDB block the address, which all clients of a node share."""
_MYSQL_IMAGE = re.compile(r"(.*/)?(mysql|mysql-server|mariadb|mariadb-galera|percona|percona-server|percona-xtradb-cluster)([:@][^/]*)?")
_ENTRY = re.compile(r"([0-9]{1,5})(?:-([0-9]{1,5}))?(?:/tcp)?")


def in_range(port: int, ports: Collection[int]) -> bool:
    """Return whether a port is one of RANGE or more consecutive ones."""
    starts = range(port - RANGE + 1, port + 1)
    return any(all(first + step in ports for step in range(RANGE)) for first in starts)


def parse_entries(text: str) -> dict[str, range]:
    """Return the ports of each entry in the label. An entry that is not valid has none."""
    entries = {}
    for entry in text.replace(",", " ").split():
        match = _ENTRY.fullmatch(entry)
        if match:
            entries[entry] = range(int(match[1]), int(match[2] or match[1]) + 1)
        else:
            entries[entry] = range(1, 65536) if entry == "all" else range(0)
    return entries


def untested_reasons(
    ports: Sequence[tuple[int, int]], labels: Mapping[str, str], asks_lowest: bool = False, image: str | None = None
) -> dict[tuple[int, int], str]:
    """Say why some TCP ports of a service are not tested. Each one is its published and its target port.

    A program that opens a range on demand also has a fixed port. So a run, which `asks_lowest`, tests the lowest ports if there is none.
    A test that connects passes the `image`. One that only reads sockets does no harm to a database.
    """
    declared = parse_entries(labels.get(LABEL, "")).values()
    targets = {target for _published, target in ports}
    lowest = sorted(targets)[:RANGE] if asks_lowest and all(in_range(target, targets) for target in targets) else []
    reasons = {}
    for published, target in ports:
        if any(published in entry or target in entry for entry in declared):
            reasons[published, target] = f"the label {LABEL} names this port"
        elif image is not None and (target in MYSQL_PORTS or _MYSQL_IMAGE.fullmatch(image)):
            reasons[published, target] = "MySQL and MariaDB block a client after many connections without a login"
        elif in_range(target, targets) and target not in lowest:
            reasons[published, target] = "a program opens the ports of a range only while it uses them"
    return reasons


def tested_ports(service: Document, asks_lowest: bool = False, connects: bool = True) -> list[Document]:
    """Return the published TCP ports of a service that a test `connects` to, or whose sockets it reads, the lowest first.

    The modules and the playbooks all take their ports from here. A job has none, since its tasks are meant to end.
    """
    if {"ReplicatedJob", "GlobalJob"}.intersection(dig(service, ("Spec", "Mode")) or ()):
        return []
    ports = tcp_endpoints(service)
    numbers = [(port.get("PublishedPort") or 0, port.get("TargetPort") or 0) for port in ports]
    # in a Compose file, labels outside of `deploy` are those of the containers
    of_containers = dig(service, ("Spec", "TaskTemplate", "ContainerSpec", "Labels")) or {}
    image = (dig(service, ("Spec", "TaskTemplate", "ContainerSpec", "Image")) or "") if connects else None
    untested = untested_reasons(numbers, {**of_containers, **(dig(service, ("Spec", "Labels")) or {})}, asks_lowest, image)
    return [port for port, pair in zip(ports, numbers) if pair not in untested]


def tcp_endpoints(service: Document) -> list[Document]:
    """Return all published TCP ports of a service, the lowest first."""
    ports = dig(service, ("Endpoint", "Ports")) or ()
    tcp = [port for port in ports if port.get("Protocol", "tcp") == "tcp"]
    return sorted(tcp, key=lambda port: port.get("PublishedPort") or 0)
