# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A manager does not see the containers of other hosts, so the controller gives it those that run a database server."""

from collections.abc import Sequence

from ....module_utils._base.core.table import Json
from ....module_utils._services.local_data.database_mounts import Files
from ..._model.run import Run
from ..volume_backups_role.backup_problems import spec_of_entry


def container_databases(run: Run, services: Sequence[Json]) -> Json:
    """Return the option with which the rule for data keeps these services off the databases of standalone containers."""
    found = []
    for host in run.reports if any(service.get("mounts") for service in services) else ():
        member = run.info_of(host)["membership"]
        # a host that has not joined yet is planned under one of its names
        node = [name for name in (member["node_id"], member["hostname"], host) if name]
        found += [{"name": name, "host": host, "node": node, "place": place} for name, place in _places(run, host).items() if place]
    return {"_container_databases": found} if found else {}


def _places(run: Run, host: str) -> dict[str, str]:
    """Return where each container of a host has its database when the services start. Only `site` changes the containers before."""
    places = dict(run.info_of(host).get("_databases", {}))
    changes_containers = run.applies("containers") and host in run.active
    for entry in run.site[host].containers_list if changes_containers else ():
        if entry.get("state") in ("absent", "stopped"):
            places.pop(entry["name"], None)
        elif entry.get("image"):
            places[entry["name"]] = Files(spec_of_entry(entry)).server_place
    return places
