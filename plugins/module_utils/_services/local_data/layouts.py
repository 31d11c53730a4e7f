# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Where an image keeps the files of its database: as the image says, or else by its name."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Collection, Iterable
from dataclasses import dataclass, replace

from ..._base.core.image_name import ImageName
from ..._base.core.table import Document
from ..spec.image_names import registry_of

POSTGRES_HOME = "/var/lib/postgresql"
FOLDER_FOR_EACH_VERSION = 18
"""From this version on, the VOLUME of PostgreSQL is POSTGRES_HOME, with a folder for each major version."""
_POSTGRES = f"{POSTGRES_HOME}/data"
_MYSQL = "/var/lib/mysql"
MONGO = "/data/db"
MONGO_CONFIG = "/data/configdb"
"""The second VOLUME of the image, and the folder of a config server."""
SERVERS = ("postgres", "mysqld", "mariadbd", "mongod")


@dataclass(frozen=True)
class _Product:
    folder: str
    publisher: str = "library"
    has_volume: bool = True
    major_parts: int = 1
    """How many numbers of a version make up the major one, such as two in MariaDB 10.11."""


_PRODUCTS = {
    "postgres": _Product(_POSTGRES),
    "postgis": _Product(_POSTGRES, "postgis"),
    "pgvector": _Product(_POSTGRES, "pgvector"),
    "timescaledb": _Product(_POSTGRES, "timescale"),
    "timescaledb-ha": _Product("/home/postgres/pgdata/data", "timescale", has_volume=False),
    "postgresql": _Product("/bitnami/postgresql/data", "bitnami", has_volume=False),
    "mariadb": _Product(_MYSQL, major_parts=2),
    "mysql": _Product(_MYSQL, major_parts=2),
    "mysql-server": _Product(_MYSQL, "mysql", major_parts=2),
    "percona": _Product(_MYSQL, major_parts=2),
    "percona-server": _Product(_MYSQL, "percona", major_parts=2),
    "mongo": _Product(MONGO, major_parts=2),
    "mongodb": _Product("/bitnami/mongodb/data", "bitnami", has_volume=False, major_parts=2),
    "cassandra": _Product("/var/lib/cassandra"),
    "clickhouse-server": _Product("/var/lib/clickhouse", "clickhouse"),
    "couchdb": _Product("/opt/couchdb/data"),
    "elasticsearch": _Product("/usr/share/elasticsearch/data", has_volume=False),
    "opensearch": _Product("/usr/share/opensearch/data", "opensearchproject", has_volume=False),
    "influxdb": _Product("/var/lib/influxdb2"),
}
"""By the last part of the name of the image."""
DATA_FOLDERS = tuple(product.folder for product in _PRODUCTS.values())
_VERSION = r"(9\.\d|[12]\d)(?=$|[-._])"


@dataclass(frozen=True)
class Layout:
    """What an image does without any option. `folder` is empty if it starts no known server."""

    folder: str = ""
    volumes: tuple[str, ...] = ()
    """Its VOLUME lines. Each container gets an anonymous volume there, also inside of another mount."""
    major: str = ""
    """The major version of PostgreSQL."""
    certain: bool = False
    """False if only the last part of its name suggests the folder."""


def layout_of(image: str, config: Document, targets: Collection[str]) -> Layout:
    """Return the layout of an image. `config` is its Config, if a node has it. `targets` are those of the service's mounts."""
    by_name = _by_name(image, targets)
    words = [*(config.get("Entrypoint") or ()), *(config.get("Cmd") or ())]
    # images for backups are often built on that of the server, and inherit its variables and volumes
    if not config or not (by_name.folder or any(posixpath.basename(word) in SERVERS for word in words)):
        return by_name
    env = variables(config.get("Env") or ())
    volumes = tuple(map(posixpath.normpath, config.get("Volumes") or ()))
    layout = replace(by_name, volumes=volumes, major=env.get("PG_MAJOR", by_name.major))
    folder = env.get("PGDATA") or next((volume for volume in volumes if volume in DATA_FOLDERS), "")
    return replace(layout, folder=folder, certain=True) if folder else layout


def variables(env: Iterable[str]) -> dict[str, str]:
    """Return the values of a list with NAME=VALUE, by name."""
    return {entry.partition("=")[0]: entry.partition("=")[2] for entry in env}


def name_and_tag(image: str) -> tuple[str, str]:
    """Return the last part of the name of an image, and its tag."""
    name, _colon, tag = posixpath.basename(ImageName.parse(image).name).partition(":")
    return name, tag or "latest"


def is_newest_postgres(image: str) -> bool:
    """Return whether a tag of the official image follows each new major version."""
    return bool(re.fullmatch("postgres:(latest|alpine|trixie|bookworm)", ImageName.parse(image).tag))


def is_older_major(image: str, than: str) -> bool:
    """Return whether the tags of two images of a known server show that the first has an older major version."""
    (name, tag), (other_name, other_tag) = name_and_tag(image), name_and_tag(than)
    if name != other_name or name not in _PRODUCTS:
        return False
    version, other = (_numbers(each)[: _PRODUCTS[name].major_parts] for each in (tag, other_tag))
    # the tag 11 can mean 11.8
    known = min(len(version), len(other))
    return version[:known] < other[:known]


def _numbers(tag: str) -> list[int]:
    """Return the version at the beginning of a tag. The hash of a commit and a date are none."""
    found = re.match(r"v?(\d{1,2}(\.\d+)*)(-|$)", tag)
    return [int(number) for number in found[1].split(".")] if found else []


def _by_name(image: str, targets: Collection[str]) -> Layout:
    name, tag = name_and_tag(image)
    product = _PRODUCTS.get(name)
    if not product:
        return Layout()
    publisher = posixpath.basename(posixpath.dirname(image.removeprefix(f"{registry_of(image)}/"))) or "library"
    major = _major(name, tag)
    if publisher.startswith("bitnami"):
        return Layout(f"/bitnami/{name}/data", major=major, certain=True)
    certain = publisher in (product.publisher, name)
    folder = product.folder
    if folder == _POSTGRES:
        # a tag such as latest has had both layouts, and the new one does not start with the old mount
        has_new_layout = float(major) >= FOLDER_FOR_EACH_VERSION if major else _POSTGRES not in targets
        if has_new_layout:
            return Layout(f"{POSTGRES_HOME}/{major or FOLDER_FOR_EACH_VERSION}/docker", (POSTGRES_HOME,), major, certain)
    if name == "influxdb":
        certain = certain and tag.startswith(("1.", "2"))
        folder = "/var/lib/influxdb" if tag.startswith("1.") else folder
    volumes = (MONGO, MONGO_CONFIG) if folder == MONGO else (folder,)
    return Layout(folder, volumes if product.has_volume else (), major, certain)


def _major(name: str, tag: str) -> str:
    """Return the version of PostgreSQL in a tag such as 17.2-alpine, 18-3.6 or 2.29.0-pg17."""
    found = re.search(rf"\bpg{_VERSION}", tag)
    if not found and name in ("postgres", "postgresql", "postgis"):
        found = re.match(_VERSION, tag)
    return found[1] if found else ""
