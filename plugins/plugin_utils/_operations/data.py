# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the roles move_volume and restore_volume work on."""

from __future__ import annotations

from ...module_utils._core.errors import SwarmError
from ...module_utils._core.table import Json
from .._site.networks import present
from .._site.run import Run


def move_volume(run: Run) -> Json:
    """The service, the ID of its new node, and the hosts by node ID. Raises SwarmError."""
    service, host = run.own.value("move_volume_service"), run.own.value("move_volume_node")
    if not service or not host:
        raise SwarmError("Name the service and its new node, for example -e move_volume_service=db -e move_volume_node=worker2.")
    return {"service": service, **_nodes(run, "move_volume_node", host)}


def restore_volume(run: Run) -> Json:
    """As `move_volume`, with the service of the backup. The node is "" unless the user has named one. Raises SwarmError."""
    name, host = run.own.value("restore_volume_backup"), run.own.value("restore_volume_node")
    nodes = _nodes(run, "restore_volume_node", host)
    backups = {each["name"]: each for own in ([host] if host else run.active) for each in present(run.site[own].volume_backups_list)}
    if name not in backups:
        known = f"Use one of {', '.join(backups)}" if backups else "Add it there, and run the playbook site"
        raise SwarmError(f"restore_volume_backup: {name!r} is not the name of a backup in swarm_backups. {known}.")
    return {"service": backups[name].get("service", ""), **nodes}


def _nodes(run: Run, variable: str, host: str) -> Json:
    members = {name: run.info_of(name).get("membership", {}) for name in run.active}
    ids = {name: each["node_id"] for name, each in members.items() if each.get("state") == "active"}
    if host and host not in ids:
        raise SwarmError(f"{variable}: {host} is not a host of this run that is in the swarm. Use one of {', '.join(ids)}.")
    return {"node": ids.get(host, ""), "hosts": {node: name for name, node in ids.items()}}
