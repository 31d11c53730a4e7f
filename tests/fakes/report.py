# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the page of the playbook report is made of: the answers of the lab, and swarms of any size in their form."""

import json
import random
from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any

from ansible_collections.meshwork.swarm.plugins.plugin_utils._report.sources import Sources

RECORDED = Path(__file__).resolve().parents[1] / "unit" / "report" / "recorded.json"
MARKUP = "<img src=x onerror=alert(1)>\"'</style></title>{{ 7 * 191 }}"
STACKS = ("shop", "billing", "search", "auth", "mail", "media", "reports", "chat", "ledger", "catalog")
PARTS = ("web", "api", "worker", "db", "cache", "queue", "scheduler", "gateway", "exporter", "importer")
DAY = 86_400


def recorded() -> Sources:
    """The cluster of inventories/lab with zones, a stack on a nearly full network, a container, and a service that no node can run."""
    return Sources(**json.loads(RECORDED.read_text()))


def with_markup(sources: Sources) -> Sources:
    """Markup in the names of a node, a zone, a network and a service, wherever they occur."""
    text = json.dumps(vars(replace(sources, title="node2")))
    for name in ("node2", "fra-1", "tiny", "stuck", "legacy", "ssd"):
        text = text.replace(name, name + json.dumps(MARKUP)[1:-1])
    return Sources(**json.loads(text))


def generated(nodes: int, services: int) -> Sources:
    """A swarm in three zones, with a stack and a network for each ten services. The last node is down, and the one before is drained."""
    chance, now = random.Random(1), 1_800_000_000
    listed = [_node(number, nodes) for number in range(nodes)]
    names = [f"{STACKS[each % 10]}{each // 10 or ''}" for each in range(-(-services // 10))]
    networks = [_network(name, number, chance) for number, name in enumerate(["ingress", "proxy", *names])]
    objects = [_service(number, names[number // 10], chance) for number in range(services)]
    tasks = [{"service": each["name"], "node_id": chance.choice(listed[:-2])["id"]} for each in objects for _task in range(each["running"])]
    evidence = {node["hostname"]: _evidence(node, now + chance.randint(25, 90) * DAY) for node in listed}
    results = [{"test": "dns", "subject": each["name"], "ok": True, "skipped": False, "detail": ""} for each in objects]
    rows = [{"test": "dns", "subject": each["name"], "passed": "1 of 1", "details": "from tasks on 4 nodes"} for each in objects]
    info = {"nodes": listed, "networks": networks, "services": objects, "tasks": tasks}
    return Sources(info, evidence, {"results": results, "tests": rows, "failed": [], "skipped": []}, now=now, title="Production")


def _node(number: int, nodes: int) -> dict[str, Any]:
    manager = number < (5 if nodes > 20 else 3)
    return {
        "id": f"id{number}",
        "hostname": f"{'manager' if manager else 'worker'}{number + 1}",
        "role": "manager" if manager else "worker",
        "availability": "drain" if number == nodes - 2 else "active",
        "labels": {"zone": f"eu-west-{'abc'[number % 3]}", "disk": "ssd"},
        "address": f"192.0.2.{number + 1}",
        "state": "down" if number == nodes - 1 else "ready",
        "leader": not number,
        "reachability": "reachable" if manager else "",
        "engine_version": "28.5.2",
    }


def _network(name: str, number: int, chance: random.Random) -> dict[str, Any]:
    used = chance.randint(20, 215)
    own = {"name": name, "driver": "overlay", "ingress": not number, "encrypted": number % 3 == 2, "mtu": 1450}
    return {**own, "subnets": [{"subnet": f"10.20.{number}.0/24"}], "capacity": {"size": 254, "used": used, "free": 254 - used}}


def _service(number: int, stack: str, chance: random.Random) -> dict[str, Any]:
    part, desired = PARTS[number % 10], chance.randint(1, 5)
    port = {"published_port": 8000 + number, "target_port": 80, "protocol": "tcp", "mode": "ingress"}
    return {
        "name": f"{stack}_{part}",
        "stack": stack,
        "image": f"registry.example.org/{stack}/{part}:1.{number % 17}@sha256:{'0' * 64}",
        "networks": [{"name": name} for name in ((stack, "proxy") if part in ("web", "api") else (stack,))],
        "ports": [port] if part == "web" else [],
        "running": desired - (number % 97 == 13),
        "desired": desired,
    }


def _evidence(node: Mapping[str, Any], expiry: float) -> dict[str, Any]:
    return {"membership": {"node_id": node["id"]}, "host": {"certificate": {"not_before": expiry - 90 * DAY, "not_after": expiry}}}
