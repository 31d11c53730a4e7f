# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Where the data of an image really is, and how the plan words its warnings."""

from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._site.read import plan_modules
from fakes.module import Runner

from .test_data_rule import ABANDON, DB, FREE_DB, NEW_ENV, NFS, PGDATA, Swarm, mount

HOME = "/var/lib/postgresql"
OWN_IMAGE = {"Cmd": ["postgres"], "Env": [f"PGDATA={PGDATA}", "PG_MAJOR=17"], "Volumes": {PGDATA: {}}}


@pytest.fixture
def swarm(run_module: Runner) -> Swarm:
    return Swarm(run_module)


def server(image: str, target: str) -> dict[str, Any]:
    return DB | {"image": image} | mount("db", target)


@pytest.mark.parametrize(
    ("image", "target", "folder"),
    [
        ("postgres:17", HOME, PGDATA),
        ("mirror.example.org/library/postgres:17.1", "/var/lib/postgres/data", PGDATA),
        ("postgres:18", PGDATA, f"{HOME}/18/docker"),
        ("mongo:8", "/data", "/data/db"),
        ("bitnami/mariadb:11", "/var/lib/mysql", "/bitnami/mariadb/data"),
        ("elasticsearch:7.14.0", "/bitnami/elasticsearch/data", "/usr/share/elasticsearch/data"),
        ("ours:1", HOME, PGDATA),
    ],
)
def test_database_beside_its_volume(swarm: Swarm, image: str, target: str, folder: str) -> None:
    swarm.engine.images["ours:1"] = {"Id": "sha256:1", "Config": OWN_IMAGE}
    entry = server(image, target)
    both_paths = f"is in {folder}, on no named volume. The mount of volume db at {target} "
    outcome = swarm.deploy(entry)
    assert outcome.startswith("refused: service db: ") and both_paths in outcome and "Mount a volume at" in outcome
    swarm.create(entry)
    outcome = swarm.deploy(entry)
    assert "service db: " in outcome and both_paths in outcome
    assert swarm.deploy({"name": "db", "replicas": 1}) == "silent"
    outcome = swarm.deploy(entry | NEW_ENV)
    assert outcome.startswith("refused: service db: ") and both_paths in outcome and "Save a dump first" in outcome
    assert swarm.deploy(server(image, folder)).startswith("refused")
    assert swarm.deploy(server(image, folder) | {"labels": {ABANDON: folder}}) == "silent"


@pytest.mark.parametrize(
    "entry",
    [
        server("postgres:18-alpine", HOME),
        server("postgres", HOME),
        server("postgres", PGDATA),
        server("postgres:17", f"{PGDATA}/"),
        server("postgres:17", HOME) | {"env": {"PGDATA": f"{HOME}/pgdata"}},
        server("mariadb:11", "/var/lib/mysql") | {"env": {"PGDATA": "/pg"}},
        server("bitnamilegacy/mariadb:11", "/bitnami"),
        server("linuxserver/mariadb:11", "/config"),
        server("influxdb:1.8", "/var/lib/influxdb"),
        server("cassandra:5", "/var/lib/cassandra/data"),
        server("elasticsearch:8", "/es") | {"env": {"path.data": "/es"}},
    ],
    ids=lambda entry: entry["image"],
)
def test_database_in_its_volume(swarm: Swarm, entry: dict[str, Any]) -> None:
    assert swarm.deploy(entry) == swarm.deploy(entry | {"force": True}) == "silent"


def test_configuration_file_can_name_the_folder(swarm: Swarm) -> None:
    entry = server("mongo:8", "/store") | {"args": ["--config", "/etc/mongod.conf"]}
    swarm.create(entry)
    assert swarm.deploy(entry) == "silent"
    assert swarm.deploy(entry | NEW_ENV) == "silent"


def test_drain_does_not_delete_a_database_beside_its_volume(swarm: Swarm) -> None:
    swarm.create(server("postgres:17", HOME))
    outcome = swarm.run("nodes", nodes=[{"id": swarm.node("node2"), "availability": "drain"}])
    assert outcome.startswith("refused") and "on no named volume" in outcome


@pytest.mark.parametrize(
    ("image", "target", "change", "text"),
    [
        ("bitnami/postgresql:16", "/bitnami/postgresql", {"image": "postgres:16"}, f"expects the database in {PGDATA}"),
        ("bitnami/mongodb:7", "/bitnami/mongodb", {"image": "mongo:7"}, "expects the database in /data/db"),
        ("bitnami/mariadb:11", "/bitnami/mariadb", {"image": "mariadb:11"}, "expects the database in /var/lib/mysql"),
        ("linuxserver/mariadb:11", "/config", {"image": "mariadb:11"}, "start without its database"),
        ("postgres:17", PGDATA, {"image": "postgres:18"}, "Upgrade PostgreSQL"),
        ("postgres:16", PGDATA, {"image": "postgres:17", "labels": {ABANDON: "db"}}, "Upgrade PostgreSQL"),
        ("postgres:17", PGDATA, server("postgres:18", HOME), "Upgrade PostgreSQL"),
        ("postgres:17", PGDATA, {"image": "postgres:latest"}, "PostgreSQL 18 or newer"),
        ("postgres:16.4-alpine", PGDATA, {"image": "postgis/postgis:17-3.5"}, "are from PostgreSQL 16"),
        ("timescale/timescaledb-ha:pg16", "/home/postgres/pgdata", {"image": "timescale/timescaledb-ha:pg17"}, "PostgreSQL 17"),
        ("pgvector/pgvector:pg18", HOME, {"env": {"PGDATA": PGDATA}}, "start without its database"),
        ("postgres:latest", HOME, {"env": {"PGDATA": PGDATA}}, "start without its database"),
        ("pgvector/pgvector:pg18", HOME, {"env": {"PGDATA": f"{HOME}/18/docker"}}, ""),
        ("postgres:17.1", PGDATA, {"image": "pgvector/pgvector:0.8.0-pg17"}, ""),
        ("postgres:16", PGDATA, {"image": "pgautoupgrade/pgautoupgrade:17-alpine"}, ""),
        ("bitnami/postgresql:16", "/bitnami/postgresql", {"image": "postgres:16", "env": {"PGDATA": "/bitnami/postgresql/data"}}, ""),
        ("postgres:17", PGDATA, {"image": "postgres:18", "labels": {ABANDON: "db"}} | mount("db18", HOME), ""),
    ],
)
def test_other_image_or_folder(swarm: Swarm, image: str, target: str, change: dict[str, Any], text: str) -> None:
    swarm.create(server(image, target))
    outcome = swarm.deploy(server(image, target) | change)
    assert outcome.startswith("refused" if text else "silent") and text in outcome, outcome


def test_version_comes_from_the_image(swarm: Swarm) -> None:
    swarm.engine.images["ours:1"] = {"Id": "sha256:1", "Config": OWN_IMAGE}
    swarm.engine.images["ours:2"] = {"Id": "sha256:2", "Config": OWN_IMAGE | {"Env": [f"PGDATA={PGDATA}", "PG_MAJOR=18"]}}
    swarm.create(server("ours:1", PGDATA))
    outcome = swarm.deploy(server("ours:2", PGDATA))
    assert outcome.startswith("refused: service db: ") and "volume db" in outcome
    assert "from PostgreSQL 17" in outcome and "Keep version 17" in outcome


def test_failed_upgrade_can_be_reverted(swarm: Swarm) -> None:
    swarm.create(DB | {"replicas": 0})
    swarm.create(DB | {"image": "postgres:18", "replicas": 1})
    (service,) = swarm.engine.managed().services.values()
    service["UpdateStatus"] = {"State": "paused"}
    assert swarm.deploy(DB, wait=False) == "silent"


@pytest.mark.parametrize("image", ["busybox:1", "our-backup:1"])
def test_sidecar_is_no_database(swarm: Swarm, image: str) -> None:
    sidecar = DB | {"name": "fix", "image": image}
    assert swarm.deploy(DB, sidecar) == "silent"
    assert swarm.deploy(DB | NEW_ENV, sidecar | NEW_ENV) == "silent"
    assert swarm.deploy(DB, sidecar | {"mounts": []}) == "silent"


def test_share_that_the_same_run_creates_is_no_local_data(swarm: Swarm) -> None:
    swarm.deploy()
    host = {"docker_host": "tcp://127.0.0.1:9"}
    volumes = {"name": "volumes", "module": "volumes", "options": {"volumes": [{"name": "db", **NFS}], **host}}
    services = {"name": "services", "module": "services", "options": {"services": [FREE_DB], **host}}
    assert "pinned to" in plan_modules([services])["services"]["steps"][-1]["description"]
    assert "pinned to" not in plan_modules([volumes, services])["services"]["steps"][-1]["description"]
