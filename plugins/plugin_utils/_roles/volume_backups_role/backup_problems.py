# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The entries of swarm_backups that cannot work, as far as the inventory shows it. A node also asks the running task."""

from collections.abc import Iterator, Mapping, Sequence

from ....module_utils._base.core.image_name import ImageName
from ....module_utils._base.core.similar import by_short_name
from ....module_utils._base.core.table import Document, Json
from ....module_utils._services.local_data.data_steps import unmounted_volumes
from ....module_utils._services.local_data.database_mounts import Files
from ....module_utils._services.spec.local_data import is_within
from ..._model.run import Run
from ..checks_role.answers import defined_services
from ..entries import present
from ..exclusive import prune_follows

DATABASE_OF_IMAGE = {"postgres": "postgres", "mariadb": "mariadb", "mysql": "", "percona": "", "mongo": "", "redis": ""}
"""The option `database` for well-known images, "" if there is none."""
VOLUMES = "/var/lib/docker/volumes"
_UNKNOWN_PASSWORD = ("MARIADB_RANDOM_ROOT_PASSWORD", "MYSQL_RANDOM_ROOT_PASSWORD", "MARIADB_ROOT_PASSWORD_HASH")
_OWN_DUMP = "`command` and `restore_command`"


def backup_problems(run: Run) -> list[str]:
    """Return why backups cannot give a usable snapshot. One host judges them, since that needs all services."""
    backups = present(run.own.volume_backups_list)
    if not backups or run.host != (run.hosts.manager or run.host):
        return []
    knows_swarm = run.pending("volume_backups") and run.reports and not run.info.get("_assumed")
    return list(unworkable(backups, defined_services(run), judged_later=bool(knows_swarm or prune_follows(run))))


def unworkable(backups: Sequence[Document], defined: Sequence[Document], judged_later: bool) -> Iterator[str]:
    """Compare backups with the services of the inventory. An unknown service can be `judged_later`, when the swarm has all of them."""
    services = {service["name"]: service for service in defined if service.get("state") != "absent"}
    full_names = by_short_name(frozenset(services))
    for backup in backups:
        where = f"swarm_backups ({backup['name']})"
        service = backup.get("service")
        if service not in services and service in full_names and not judged_later:
            yield f"{where}: the inventory has no service {service}, so nothing is saved. Did you mean {full_names[service]}?"
        elif backup.get("database") and service in services:
            mistake = _database_mistake(backup["database"], services[service])
            if mistake:
                yield f"{where}: `database: {backup['database']}` cannot save service {service}, {mistake}."
        elif backup.get("volumes") or backup.get("folders"):
            yield from (f"{where}: {mistake}." for mistake in _file_mistakes(backup, services))


def _file_mistakes(backup: Document, services: Mapping[str, Document]) -> Iterator[str]:
    volumes, folders = backup.get("volumes") or (), backup.get("folders") or ()
    for name, service in services.items():
        if not service.get("image"):
            continue
        spec = spec_of_entry(service)
        is_own = name == backup.get("service")
        for volume in unmounted_volumes(spec, volumes) if is_own else ():
            yield f"service {name} does not mount volume {volume}, so its snapshots would never change. Correct `volumes`"
        # with a service, only the copy on its node is saved
        if backup.get("restore_only") or (backup.get("pause") if is_own else backup.get("service")):
            continue
        files = Files(spec)
        for data in files.databases if is_own or files.runs_server else ():
            path = f"{VOLUMES}/{data.source}/_data" if data.kind == "volume" else data.source
            if data.source in volumes or any(is_within(path, folder) for folder in folders):
                fix = "Use `database` or `command` for a dump, or set `pause: true`" + ("" if is_own else f". Both need `service: {name}`")
                yield f"it copies the database of service {name} in {data} while that changes, so a snapshot can be damaged. {fix}"


def spec_of_entry(service: Document) -> Json:
    """Return what the rules for data read of an entry."""
    keys = {"Type": "type", "Source": "source", "Target": "target", "ReadOnly": "read_only"}
    mounts = []
    for mount in service.get("mounts") or ():
        mounts.append({"Type": "volume", **{key: mount[name] for key, name in keys.items() if mount.get(name)}})
    container = {"Image": service["image"], "Mounts": mounts, "Command": service.get("command"), "Args": service.get("args")}
    container["Env"] = [f"{name}={value}" for name, value in (service.get("env") or {}).items()]
    return {"Name": service["name"], "Labels": service.get("labels") or {}, "TaskTemplate": {"ContainerSpec": container}}


def _database_mistake(database: str, service: Document) -> str:
    image = ImageName.parse(service.get("image") or "").repository.rpartition("/")[2]
    suitable = DATABASE_OF_IMAGE.get(image, database)
    if suitable != database:
        fix = f"`database: {suitable}`" if suitable else _OWN_DUMP
        return f"whose image is {image}. Use {fix}"
    for name, value in (service.get("env") or {}).items():
        if database == "mariadb" and value and name.removesuffix("_FILE") in _UNKNOWN_PASSWORD:
            return f"because {name} gives it no password. Set MARIADB_ROOT_PASSWORD_FILE, or use {_OWN_DUMP}"
    return ""
