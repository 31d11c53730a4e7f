# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Containers and networks that an Engine has kept from an earlier swarm, or from an earlier state of its swarm.

Docker only removes them at a leave if its node is running (moby daemon/cluster/swarm.go: Leave). After a restore, a node keeps an ingress
network that is newer than the backup. A host cannot have two networks with one name, so tasks do not start there. The API cannot remove
these networks, but a restart of Docker does.
"""

from __future__ import annotations

from typing import Any

from ..._base.core.commands import Command
from ..._base.core.plan import Problem, Step
from ..._base.core.table import Document
from .ports import GOSSIP_PORT

RESTART = Command(("systemctl", "restart", "docker.service"))
NEVER = "With engine_restart: never, the collection does not restart it"


def leftovers(own: Document | None, manager: Document | None = None) -> str:
    """Return what a host has kept, such as "the old network front"; "" if nothing. The values are from `held`, on it and on a live manager.

    A node also keeps a removed network for some seconds. So a network of a member only counts if it blocks one of the swarm.
    """
    if not own:
        return ""
    # a manager lists the networks of the swarm before those that only its Engine has
    current = {_purpose(network): network["id"] for network in reversed((manager or {}).get("networks") or ())}
    names = []
    for network in own["networks"]:
        blocks = current.get(_purpose(network), network["id"]) != network["id"]
        if blocks or not own["member"]:
            names.append(network["name"])
    parts = []
    if names:
        noun = "networks" if len(names) > 1 else "network"
        parts.append(f"the old {noun} {', '.join(sorted(names))}")
    if own.get("gossip_port"):
        parts.append(f"port {GOSSIP_PORT}/tcp open")
    if count := len(own["old_tasks"]):
        noun = "containers" if count > 1 else "container"
        parts.append(f"{count} {noun} of an earlier swarm")
    return " and ".join(parts)


def _purpose(network: Document) -> Any:
    """Return what a host can have only once: True for the ingress network, whatever its name, and the name for any other."""
    return network["ingress"] or network["name"]


def plan_restart(own: Document | None, item: str, allowed: bool = True) -> tuple[tuple[Step, ...], tuple[Problem, ...]]:
    """Plan the restart of Docker on a host outside a swarm with leftovers. It is a problem if it is not `allowed`, or stops containers."""
    kept = leftovers(own)
    if not own or not kept:
        return (), ()
    if own["standalone"] or not allowed:
        stops = f"This also stops these containers: {', '.join(own['standalone'])}"
        fix = f"Run `systemctl restart docker` on this host. {stops if own['standalone'] else NEVER}"
        return (), (Problem(item, f"this host is in no swarm, but Docker still has {kept}", fix),)
    impact = "stops the containers of the earlier swarm" if own["old_tasks"] else ""
    return (Step("repair", item, f"restart Docker, which still has {kept}", RESTART, impact),), ()
