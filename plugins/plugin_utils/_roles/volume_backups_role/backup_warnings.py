# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The entries of swarm_backups that cannot work, as far as the inventory shows it. A node also asks the running task."""

from __future__ import annotations

import difflib
from collections.abc import Collection, Iterator, Sequence

from ....module_utils._base.core.table import Document
from ....module_utils._services.spec.image_names import repository
from ..._model.run import Run
from ..checks_role.answers import defined_services
from ..entries import present

DATABASE_OF_IMAGE = {"postgres": "postgres", "mariadb": "mariadb", "mysql": "", "percona": "", "mongo": "", "redis": ""}
"""The option `database` for well-known images, "" if there is none."""
_UNKNOWN_PASSWORD = ("MARIADB_RANDOM_ROOT_PASSWORD", "MYSQL_RANDOM_ROOT_PASSWORD", "MARIADB_ROOT_PASSWORD_HASH")
_OWN_DUMP = "`command` and `restore_command`"


def backup_warnings(run: Run) -> list[str]:
    """Return the warnings of the plan of site."""
    if run.selection or not run.selects("volume_backups") or not run.own.volume_backups_list:
        return []
    running = [service["name"] for service in run.info.get("services") or ()]
    return list(unworkable(present(run.own.volume_backups_list), defined_services(run), running))


def unworkable(backups: Sequence[Document], defined: Sequence[Document], running: Collection[str]) -> Iterator[str]:
    """Compare backups with the services of the inventory, and with the names of those in the swarm."""
    services = {service["name"]: service for service in defined}
    absent = {name for name, service in services.items() if service.get("state") == "absent"}
    names = sorted(set(running).union(services) - absent)
    for backup in backups:
        where = f"swarm_backups ({backup['name']})"
        service = backup.get("service")
        if service and service not in names:
            meant = [name for name in names if name.endswith(f"_{service}")] or difflib.get_close_matches(service, names, 1)
            fix = f"Did you mean {meant[0]}?" if meant else "Deploy the service, or correct `service`."
            yield f"{where}: the swarm has no service {service} after this run, so nothing is saved. {fix}"
        elif backup.get("database") and service in services:
            mistake = _database_mistake(backup["database"], services[service])
            if mistake:
                yield f"{where}: `database: {backup['database']}` cannot save service {service}, {mistake}."


def _database_mistake(database: str, service: Document) -> str:
    image = repository(service.get("image") or "").rpartition("/")[2]
    suitable = DATABASE_OF_IMAGE.get(image, database)
    if suitable != database:
        fix = f"`database: {suitable}`" if suitable else _OWN_DUMP
        return f"whose image is {image}. Use {fix}"
    for name, value in (service.get("env") or {}).items():
        if database == "mariadb" and value and name.removesuffix("_FILE") in _UNKNOWN_PASSWORD:
            return f"because {name} gives it no password. Set MARIADB_ROOT_PASSWORD_FILE, or use {_OWN_DUMP}"
    return ""
