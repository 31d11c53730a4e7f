# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What an operator edits and runs for each step."""

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from .application import MANAGERS, WORKER, Definition
from .sequence import Step

_ENGINE_START = "systemctl show docker.service --property=InvocationID"
WITNESSES = {"reboot": "cat /proc/sys/kernel/random/boot_id", "restart": _ENGINE_START, "backup": _ENGINE_START}
"""For operations that leave the swarm as it was: a command on their node, whose output must change."""


@dataclass(frozen=True)
class Command:
    """A playbook with its arguments, and the inventory that it runs with. `result` is the state after it, if that is another one.

    With `refusal`, the playbook must fail with this text.
    """

    definition: Definition
    words: tuple[str, ...] = ("site.yml",)
    result: Definition | None = None
    refusal: str = ""


def node_of(variant: str, tasks: Mapping[str, Sequence[str]], leader: str) -> str:
    """The node that a variant names. `tasks` has the node of each task, by service."""
    database, files = tasks["shop_db"][0], tasks["files"][0]
    without_data = max((node for node in MANAGERS if node not in (database, files)), key=tasks["shop_web"].count)
    return {"db": database, "files": files, "leader": leader, "web": without_data}.get(variant, "")


def commands(step: Step, now: Definition, node: str, backups: str) -> list[Command]:
    """The commands of a step, in their order. A dump has none: systemd runs it."""
    replicas = 2 if now.replicas == 3 else 3
    scale = ("scale.yml", "-e", json.dumps({"scale_services": {"shop_web": replicas}}))
    network = replace(now, encrypted=not now.encrypted) if step.variant == "encryption" else replace(now, subnet=now.subnet + 1)
    without_worker = replace(now, has_worker=False)
    newer_database = replace(now, database_version=now.database_version + 1)
    stack = ("stack.yml", "-e", "stack=shop")
    two_servers = Command(replace(newer_database, database_order="start-first"), stack, refusal="a second database server")
    restore = ("restore_volume.yml", "-e", "restore_volume_backup=db")
    return {
        "database": [two_servers, Command(newer_database, stack)],
        "dump": [],
        "drill": [Command(now, (*restore, "-e", "restore_volume_test=true"))],
        "restore": [Command(now, (*restore, "-e", f"restore_volume_node={node}"))],
        "move": [Command(now, ("move_volume.yml", "-e", "move_volume_service=shop_db", "-e", f"move_volume_node={node}"))],
        "deploy": [Command(replace(now, version=now.version + 1))],
        "port": [Command(_other_ports(now, step.variant))],
        "scale": [Command(replace(now, replicas=replicas), scale)],
        "secret": [Command(replace(now, token=now.token + 1))],
        "drain": [Command(replace(now, drained=node)), Command(now)],
        "reboot": [Command(now, ("reboot.yml", "--limit", node))],
        "rebalance": [Command(now, ("rebalance.yml",))],
        "backup": [Command(now, ("backup.yml", "-e", f"backup_node={node} backup_folder={backups} backup_encrypt=false"))],
        "restart": [Command(replace(now, restarts={**now.restarts, node: now.restarts.get(node, 0) + 1}))],
        "network": [Command(network)],
        "ingress": [Command(replace(now, ingress=now.ingress + 1), ("site.yml", "-e", "ingress_replace=in_use"))],
        "add": [Command(replace(now, has_worker=True))],
        "remove": [Command(now, ("remove_node.yml", "-e", f"removal_node={WORKER}"), without_worker), Command(without_worker)],
    }[step.operation]


def _other_ports(now: Definition, variant: str) -> Definition:
    """`change` replaces the first port. `second` adds a second port, or removes it."""
    new = max(now.ports + now.closed) + 1
    second = now.ports[:1] if now.ports[1:] else [*now.ports, new]
    ports = [new, *now.ports[1:]] if variant == "change" else second
    return replace(now, ports=ports, closed=now.closed + [port for port in now.ports if port not in ports])
