# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The tasks of the role restore."""

from __future__ import annotations

from ....module_utils._backups.restic.records import read_record
from ....module_utils._backups.restore_and_move.commands import command, start_command
from ....module_utils._backups.restore_and_move.history import in_order, kept_entries
from ....module_utils._backups.restore_and_move.model import Journal
from ....module_utils._base.core.table import Json
from ....module_utils._cluster.membership.model import instant
from ....module_utils._firewall.limits import limit_of
from ..._model.run import Run
from ..._model.tasks import decision
from ..._results.common import RESTORE_INFO
from ..._results.operations import RESTORE_HELD, RESTORE_STORED
from ..._runtime.vault import is_vault_file
from ..backup_role.tasks import controller_path
from ..entries import present
from ..firewall_role.limits import requested_limits
from ..firewall_role.missed_ports import listed_services
from ..services_role.ports import ports_of


@decision(in_any_play=True)
def find_archive(run: Run) -> Json:
    """Return the path of the archive to restore, and whether it is in the vault."""
    path = controller_path(run.variable("restore_archive"), run.variable("__restore_current"))
    return {"path": path, "is_vault": is_vault_file(path)}


@decision(in_any_play=True)
def find_moved_data(run: Run) -> Json:
    """Return the node of each service whose data a move or a restore has put there after the backup of the swarm."""
    created = instant(run.variable("restore_result").get("manifest", {}).get("created") or "") or 0
    histories: dict[str, list[Journal]] = {}
    for host in run.active:
        for name, entries in run.site[host].result(RESTORE_STORED).get("histories", {}).items():
            histories.setdefault(name, []).extend(read_record(Journal, entry) for entry in entries)
    last = [entry for entries in histories.values() for entry in in_order(kept_entries(entries))[-1:]]
    return {"moved": {entry.switch.service: entry.switch.target.id for entry in last if entry.time > created and entry.switch.pins}}


def _reopened_ports(run: Run) -> list[str]:
    """Return a fault for each port of the archive that the inventory has retired since. Its limit can be gone."""
    if not run.own.source("firewall_published"):
        return []
    entries = {entry["name"]: entry for entry in listed_services(run.own)}
    limits, faults = requested_limits(run.own), []
    for service, ports in run.result(RESTORE_INFO).get("_service_ports", {}).items():
        for port in ports if service in entries else ():
            name = f"{port['port']}/{port['protocol']}"
            if name not in ports_of([entries[service]]) and not limit_of(limits, port["port"], port["protocol"]):
                faults.append(f"service {service}: the archive has opened {name} again to any client. Run site now, which closes it.")
    return faults


@decision()
def list_steps_after_restore(run: Run) -> Json:
    """Say what follows the restore of a swarm, beginning with the services that wait for their data."""
    held = run.result(RESTORE_HELD).get("held", {})
    entries = present(run.own.volume_backups_list)
    omitted = []
    commands = []
    for service, replicas in held.items():
        omitted.append(f"Service {service} is stopped, because its node lacks its data.")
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
    return {"omitted": omitted, "next": following, "faults": _reopened_ports(run)}
