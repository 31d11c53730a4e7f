# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which mounts of a service hold the files of a database server.

Two servers destroy such files: each is process 1 of its container, so it can take the lock file of
the other for an old one of its own. And on an empty folder, a server starts as if all were well.
"""

from __future__ import annotations

import posixpath
import re

from .._core.table import Document, dig
from .._services.local_data import LocalData, is_within, mounts_of, written_data

_POSTGRES = "/var/lib/postgresql/data"
_MYSQL = "/var/lib/mysql"
DATA_FOLDERS = {
    "postgres": _POSTGRES,
    "postgis": _POSTGRES,
    "pgvector": _POSTGRES,
    "timescaledb": _POSTGRES,
    "postgresql": "/bitnami/postgresql/data",
    "mariadb": _MYSQL,
    "mysql": _MYSQL,
    "mysql-server": _MYSQL,
    "percona": _MYSQL,
    "percona-server": _MYSQL,
    "mongo": "/data/db",
    "mongodb": "/bitnami/mongodb/data",
    "cassandra": "/var/lib/cassandra",
    "clickhouse-server": "/var/lib/clickhouse",
    "couchdb": "/opt/couchdb/data",
    "elasticsearch": "/usr/share/elasticsearch/data",
    "opensearch": "/usr/share/opensearch/data",
    "influxdb": "/var/lib/influxdb2",
}
"""The default data folder, by the last part of the name of the image."""
_DATABASE_PATHS = (
    *DATA_FOLDERS.values(),
    "/var/lib/postgresql",
    "/var/lib/pgsql",
    "/var/opt/mssql",
    "/bitnami/postgresql",
    "/bitnami/mariadb",
    "/bitnami/mysql",
    "/bitnami/mongodb",
)
"""A mount at or below one of these paths belongs to a database, whatever the image is."""
_SERVERS = ("postgres", "mysqld", "mariadbd", "mongod")
_OTHER_FILES = re.compile(r"^/(etc|run|tmp|var/run|var/log)\b|initdb|backup|dump|\.(conf|cnf)$")


def database_mounts(spec: Document, dumped: bool = False) -> list[LocalData]:
    """The mounts with the files of a database. `dumped` says that a backup dumps one in this service."""
    written = written_data(spec)
    holder = _mount_at(spec, data_folder(spec))
    in_data_folder = []
    for data in written:
        usual = any(is_within(data.target, path) for path in _DATABASE_PATHS)
        if data.target == holder.get("Target") or (usual and not _OTHER_FILES.search(data.target)):
            in_data_folder.append(data)
    if in_data_folder or holder or not (dumped or runs_server(spec)):
        return in_data_folder
    # a configuration file can name any folder
    return [data for data in written if not _OTHER_FILES.search(data.target)]


def runs_server(spec: Document) -> bool:
    """Whether a service runs the server of a known image, and not one of its clients."""
    if _image(spec)[0] not in DATA_FOLDERS:
        return False
    words = _command(spec)
    return not words or words[0].startswith("-") or posixpath.basename(words[0]) in _SERVERS


def lacks_volume(spec: Document) -> bool:
    """Whether a server keeps its files in an anonymous volume, which each new task gets empty."""
    if not runs_server(spec):
        return False
    if _mount_at(spec, data_folder(spec)).get("Type") == "tmpfs":
        return False
    for mount in mounts_of(spec):
        if mount.get("Source") and not mount.get("ReadOnly") and not _OTHER_FILES.search(mount["Target"]):
            return False
    return not database_place(spec)


def opens_same_files(data: LocalData, before: Document, after: Document) -> bool:
    """Whether a database finds the files of one of its mounts after a change of its spec."""
    folder = data_folder(before)
    if _mount_at(before, folder).get("Target") != data.target:
        return place_of(before, data.target) == place_of(after, data.target)
    old_place = place_of(before, folder)
    if old_place == place_of(after, data_folder(after)):
        return True
    # the default of another image can be unknown
    same_setting = _configured_folder(before) == _configured_folder(after)
    return same_setting and old_place == place_of(after, folder)


def database_place(spec: Document) -> str:
    """Where the data folder of a database is stored. Empty if that is unknown."""
    return place_of(spec, data_folder(spec))


def place_of(spec: Document, path: str) -> str:
    """Where a path of the container is stored, such as "db/pgdata". Empty if it ends with the task."""
    mount = _mount_at(spec, path)
    if not mount.get("Source"):
        return ""
    subpath = dig(mount, ("VolumeOptions", "Subpath")) or ""
    below = "" if path == mount["Target"] else posixpath.relpath(path, mount["Target"])
    return posixpath.normpath(posixpath.join(str(mount["Source"]), subpath, below))


def _mount_at(spec: Document, path: str) -> Document:
    """The innermost mount that contains a path of the container, {} if there is none."""
    containing = []
    for mount in mounts_of(spec):
        target = mount.get("Target")
        if target and (path == target or is_within(path, target)):
            containing.append(mount)
    return max(containing, key=lambda mount: len(mount["Target"]), default={})


def data_folder(spec: Document) -> str:
    """The folder in which the server keeps its files. Empty if that is unknown."""
    return _configured_folder(spec) or _default_folder(spec)


def _default_folder(spec: Document) -> str:
    name, tag = _image(spec)
    major = re.match(r"\d+", tag)
    if name == "postgres" and major and int(major[0]) >= 18:
        return f"/var/lib/postgresql/{major[0]}/docker"
    # without its journal, Redis is usually a cache
    if name in ("redis", "valkey") and "--appendonly yes" in " ".join(_command(spec)):
        return "/data"
    if name in DATA_FOLDERS:
        return DATA_FOLDERS[name]
    targets = [posixpath.normpath(mount.get("Target") or "") for mount in mounts_of(spec)]
    return next((target for target in targets if target in DATA_FOLDERS.values()), "")


def _configured_folder(spec: Document) -> str:
    """The data folder in the options of the server, or in PGDATA."""
    option = re.search(r"(?:--datadir|--dbpath|data_directory|-D)[= ](/\S+)", " ".join(_command(spec)))
    if option and _default_folder(spec):
        return option[1]
    for variable in _container(spec).get("Env") or ():
        name, _equals, value = str(variable).partition("=")
        if name == "PGDATA":
            return value
    return ""


def _container(spec: Document) -> Document:
    return dig(spec, ("TaskTemplate", "ContainerSpec")) or {}


def _command(spec: Document) -> list[str]:
    container = _container(spec)
    return [*(container.get("Command") or ()), *(container.get("Args") or ())]


def _image(spec: Document) -> tuple[str, str]:
    """The last part of the name of the image, and its tag."""
    reference = str(_container(spec).get("Image") or "").partition("@")[0]
    name, _colon, tag = posixpath.basename(reference).partition(":")
    return name, tag
