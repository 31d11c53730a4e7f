# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The inventory and the Compose file of the application."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

MANAGERS = ("node1", "node2", "node3")
WORKER = "node4"
# A health check costs a node much CPU time, so they are frequent only at the start.
_CHECKED = {"interval": "60s", "timeout": "30s", "start_period": "300s", "start_interval": "3s"}
_FILES = "test -e /data/first || { hostname >/data/first; sync; }; trap exit TERM; sleep 9999d & wait"
_BACKUP = {
    "name": "db",
    "service": "shop_db",
    "database": "postgres",
    "password": "password-of-the-repository",
    # only the steps make snapshots, so that they know the rows of the last one
    "schedule": "yearly",
    # the division fails without rows
    "test_command": ["psql", "--username", "postgres", "--command", "SELECT 1 / count(*) FROM notes"],
}


@dataclass(frozen=True)
class Definition:
    """What the inventory says at one time. `closed` are its earlier ports. `token`, `subnet` and `ingress` count their changes."""

    version: int = 1
    database_version: int = 1
    database_order: str = "stop-first"
    replicas: int = 2
    ports: list[int] = field(default_factory=lambda: [8080])
    closed: list[int] = field(default_factory=list)
    token: int = 0
    subnet: int = 0
    encrypted: bool = False
    ingress: int = 0
    has_worker: bool = False
    drained: str = ""
    restarts: dict[str, int] = field(default_factory=dict)

    @property
    def nodes(self) -> tuple[str, ...]:
        return (*MANAGERS, WORKER) if self.has_worker else MANAGERS

    @property
    def token_text(self) -> str:
        return f"token number {self.token}"

    @property
    def back_subnet(self) -> str:
        return f"10.21.{self.subnet}.0/24"

    @property
    def ingress_subnet(self) -> str:
        return f"10.20.{self.ingress}.0/24"


def compose(definition: Definition) -> dict[str, Any]:
    """The stack shop: a web application that updates without a gap, and its database."""
    web = {
        "image": "meshwork/notes:1",
        "environment": {"VERSION": str(definition.version)},
        "networks": ["back"],
        "secrets": ["db_password", "token"],
        "ports": [f"{port}:8080" for port in definition.ports],
        "healthcheck": {"test": ["CMD", "wget", "-q", "-O", "/dev/null", "http://127.0.0.1:8080/"], **_CHECKED},
        "deploy": {"replicas": definition.replicas, "update_config": {"order": "start-first", "parallelism": 3, "monitor": "2s"}},
    }
    database = {
        "image": "postgres:17",
        "environment": {"POSTGRES_PASSWORD_FILE": "/run/secrets/db_password", "VERSION": str(definition.database_version)},
        "networks": ["back"],
        "secrets": ["db_password"],
        "volumes": ["db:/var/lib/postgresql/data"],
        "healthcheck": {"test": ["CMD", "pg_isready", "--username", "postgres"], **_CHECKED},
        "stop_grace_period": "30s",
        "deploy": {"update_config": {"order": definition.database_order, "monitor": "2s"}},
    }
    return {
        "services": {"web": web, "db": database},
        "networks": {"back": {"external": True}},
        "volumes": {"db": {}},
        "secrets": {"db_password": {"file": "db_password"}, "token": {"file": "token"}},
    }


def inventory(
    definition: Definition, compose_file: str, mirror: str, repository: str, hosts: Mapping[str, Mapping[str, str]]
) -> dict[str, Any]:
    """The inventory. `hosts` has the connection variables of each node.

    The database is pinned to its node, as the manual recommends. The service `files` has a volume too, and is not pinned.
    """

    def host(node: str) -> dict[str, Any]:
        daemon = {"registry-mirrors": [mirror]}
        # Docker reloads the mirrors, and must restart for an option of the log.
        restart = {"log-opts": {"max-size": f"{10 + definition.restarts[node]}m"}} if node in definition.restarts else {}
        return {**hosts[node], "engine_daemon": daemon | restart, "swarm_availability": "drain" if node == definition.drained else "active"}

    variables = {
        "swarm_settings": {"default_addr_pool": ["10.30.0.0/16"]},
        "swarm_ingress": {"subnet": definition.ingress_subnet},
        "swarm_networks": [
            {"name": "back", "subnet": definition.back_subnet, "encrypted": definition.encrypted, "attachable": True, "replace": "rolling"}
        ],
        "swarm_services": [{"name": "files", "image": "meshwork-lab:1", "command": ["sh", "-c", _FILES], "mounts": ["files:/data"]}],
        "swarm_stacks": [{"name": "shop", "files": [compose_file], "pinned": ["db"]}],
        "swarm_backups": [{**_BACKUP, "repository": repository}],
        "swarm_checks": [{"service": "shop_web", "port": 8080, "path": "/health", "contains": "ok", "timeout": 20}],
    }
    groups = {
        "swarm_managers": {"hosts": {node: host(node) for node in MANAGERS}},
        "swarm_workers": {"hosts": {node: host(node) for node in definition.nodes if node not in MANAGERS}},
    }
    return {"swarm": {"children": groups, "vars": variables}}
