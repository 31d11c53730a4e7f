# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the plan of services must know about their backups."""

import re
from collections.abc import Sequence
from dataclasses import asdict

from ....module_utils._base.core.table import Json
from ....module_utils._services.local_data.data_steps import Backup
from ..._model.partial_entries import partial_entries
from ..._model.variables import Variables

_KEYS = ("name", "service", "volumes", "command", "database", "restore_on_create", "state")
_DUMP = re.compile(r"\b(pg_dump|pg_dumpall|mysqldump|mariadb-dump|mongodump)\b")
_OTHER_HOST = re.compile(r"(\s-h|--host|://|_URL\b)(?![= ]?(localhost|127\.0\.0\.1|/))")


def undecided(entries: Sequence[Json]) -> list[Json]:
    """Return the backups without a value for `restore_on_create`, unless another backup restores their service."""
    of_services = [entry for entry in entries if entry.get("service") and entry.get("state") != "absent"]
    restored = {entry["service"] for entry in of_services if entry.get("restore_on_create")}
    return [entry for entry in of_services if entry.get("restore_on_create") is None and entry["service"] not in restored]


def backups_option(variables: Variables, omits_restores: bool = False) -> Json:
    """Return the option `_backups` of the modules `services` and `stacks`, {} without backups. A deploy `omits_restores`."""
    backups = []
    # their mistakes are left to the phase of the backups
    entries = partial_entries(variables, "volume_backups_list", _KEYS).value or ()
    for entry in entries:
        if not entry.get("service") or entry.get("state") == "absent":
            continue
        command = " ".join(entry.get("command") or ())
        dumps_own_database = _DUMP.search(command) and not _OTHER_HOST.search(command)
        dump = bool(entry.get("database") or dumps_own_database)
        needs_site = omits_restores and bool(entry.get("restore_on_create") or entry in undecided(entries))
        restores = not omits_restores and bool(entry.get("restore_on_create"))
        backups.append(asdict(Backup(entry.get("name", ""), entry["service"], entry.get("volumes") or [], dump, needs_site, restores)))
    return {"_backups": backups} if backups else {}
