# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks the nodes for the name of a service whose endpoint mode has changed.

A node keeps the old mode if it starts a new task before it has handled the end of the old ones on other nodes. No manager can see that.
"""

from __future__ import annotations

import os
import socket
from collections.abc import Collection, Mapping, Sequence
from contextlib import closing
from dataclasses import replace

from ..._base.core.errors import SwarmError
from ..._base.core.table import Document
from ..._base.engine.plain import local_engine
from ..._base.kernel.namespaces import Namespace
from ..._networks.connectivity import dns
from .answers import FAILED, PASSED, UNSENT, Answer
from .check_results import NameTarget, virtual_ips
from .read_health import container_of
from .send import Sender
from .targets import Swarm, Target, overlay_addresses, running_tasks

QUERY_SECONDS = 3.0
KEEPS_MODE = "Docker has kept the old endpoint_mode there"


def name_targets(swarm: Swarm, service: Document, old_ips: Mapping[str, str]) -> list[Target]:
    """Return one query for each network on each node with a task. The other nodes handle the old and the new tasks in their order."""
    name = service["Spec"]["Name"]
    tasks = running_tasks(swarm, service)
    taken = {address for task in tasks for address in overlay_addresses(task).values()}.union(virtual_ips(service).values())
    released = {network: address for network, address in old_ips.items() if address not in taken}
    targets: list[Target] = []
    for task in {task["NodeID"]: task for task in tasks}.values():
        node = swarm.nodes[task["NodeID"]]
        answer = Answer(f"the name of service {name}", name, node.name, node_id=node.id, sender=node.id)
        networks = {each["Network"]["ID"]: each["Network"]["Spec"]["Name"] for each in task.get("NetworksAttachments") or ()}
        for network, own_address in overlay_addresses(task).items():
            target = NameTarget(answer, virtual_ips(service).get(network, own_address), container=container_of(task))
            targets.append(replace(target, name=f"{name}.{networks[network]}", old_address=released.get(network, "")))
    return targets


def judge_name(target: NameTarget, addresses: Collection[str]) -> Answer:
    """Return the answer for the addresses in a response."""
    if target.old_address in addresses:
        return replace(target.answer, state=FAILED, detail=f"it still leads to its old virtual IP: {KEEPS_MODE}")
    if target.address not in addresses:
        return replace(target.answer, state=FAILED, detail=f"it does not lead to the service: {KEEPS_MODE}")
    return replace(target.answer, state=PASSED)


def resolve(container: str, name: str) -> frozenset[str]:
    """Ask the DNS server of Docker as a container of this host does. Raises SwarmError and OSError."""
    with local_engine() as engine:
        path = engine.get(f"/containers/{container}/json")["NetworkSettings"]["SandboxKey"]
    identifier = int.from_bytes(os.urandom(2), "big")
    with closing(Namespace(path)) as namespace, namespace.socket(socket.AF_INET, socket.SOCK_DGRAM) as client:
        client.settimeout(QUERY_SECONDS)
        client.sendto(dns.query(identifier, name, dns.MAX_SIGNATURES), dns.EMBEDDED_DNS)
        response = dns.parse_response(identifier, client.recv(dns.RESPONSE_SIZE))
    if response is None or (response.addresses and response.error):
        raise SwarmError("the response is incomplete")
    return response.addresses


class SenderWithNames(Sender):
    """Also sends the queries for names."""

    def send(self, targets: Sequence[Target]) -> list[Answer]:
        others = iter(super().send([target for target in targets if not isinstance(target, NameTarget)]))
        return [_ask(target) if isinstance(target, NameTarget) else next(others) for target in targets]


def _ask(target: NameTarget) -> Answer:
    try:
        return judge_name(target, resolve(target.container, target.name))
    except (SwarmError, OSError) as error:
        return replace(target.answer, state=UNSENT, detail=str(error))
