# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The tasks of the role restore."""

from __future__ import annotations

from ....module_utils._backups.restore_and_move.commands import command, start_command
from ....module_utils._base.core.table import Json
from ..._model.run import Run
from ..._model.tasks import decision
from ..._results.operations import RESTORE_HELD
from ..._runtime.vault import is_vault_file
from ..backup_role.tasks import controller_path
from ..entries import present


@decision(in_any_play=True)
def find_archive(run: Run) -> Json:
    """Return the path of the archive to restore, and whether it is in the vault."""
    path = controller_path(run.variable("restore_archive"), run.variable("__restore_current"))
    return {"path": path, "is_vault": is_vault_file(path)}


@decision()
def list_steps_after_restore(run: Run) -> Json:
    """Say what follows the restore of a swarm, beginning with the services that wait for their data."""
    held = run.result(RESTORE_HELD).get("held", {})
    entries = present(run.own.volume_backups_list)
    omitted = []
    commands = []
    for service, replicas in held.items():
        omitted.append(f"Service {service} is stopped, because {run.host} lacks its data.")
        backups = [entry for entry in entries if entry.get("service") == service]
        if not backups:
            commands.append(
                f"Service {service} has no backup. Copy its data, or accept the loss, and run: {start_command(service, replicas)}"
            )
        elif not replicas or not all(entry.get("restore_on_create") for entry in backups):
            commands.append("ansible-playbook meshwork.swarm.site --tags volume_backups")
            commands += [command("restore_volume", entry["name"]) for entry in backups]
    following = [
        "On other managers, and on nodes that joined after the backup: docker swarm leave --force",
        *dict.fromkeys(commands),
        "To join hosts, repair the ingress network, and apply restore_on_create: ansible-playbook meshwork.swarm.site",
        "Remove the nodes of lost hosts with the playbook remove_node and removal_force=true.",
    ]
    return {"omitted": omitted, "next": following}
