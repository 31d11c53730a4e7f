# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A manager does not see the containers of other hosts, so only the plan of all hosts finds a service on the database of one."""

from collections.abc import Iterator, Mapping

from ....module_utils._base.core.constraint import named_node
from ....module_utils._base.core.plan import Problem
from ....module_utils._base.core.table import Document, Json
from ....module_utils._services.local_data.database_mounts import Files
from ....module_utils._services.spec.local_data import CONCURRENT_LABEL, declares
from ..._model.run import Run
from ..entries import present
from ..volume_backups_role.backup_problems import spec_of_entry


def databases_of_containers(run: Run, plans: Mapping[str, Mapping[str, Json]]) -> Iterator[str]:
    """Yield a problem for each new service that can start its server on the files of a container of the inventory."""
    of_manager = plans.get(run.hosts.manager, {}).values()
    created = {step.get("item") for plan in of_manager for step in plan["steps"] if step["action"] == "create"}
    if not created:
        return
    acting = run.site[run.hosts.manager]
    for service in present([*acting.services_list, *acting.stack_services]):
        if f"service {service['name']}" not in created or service.get("replicas") == 0 or not (place := _database_of(service)):
            continue
        files = Files(spec_of_entry(service))
        unshared = [data for data in files.databases if not declares(files.spec, CONCURRENT_LABEL, data)]
        for host in run.active if unshared else ():
            if not _can_run_on(service, run.info_of(host)["membership"]):
                continue
            for container in present(run.site[host].containers_list):
                if container.get("state") != "stopped" and _database_of(container) == place:
                    reason = f"it starts a second database server on {unshared[0]}, to which container {container['name']} on {host} writes"
                    fix = "Use another volume, or remove this container with `state: absent`"
                    yield str(Problem(f"service {service['name']}", f"{reason}. That can destroy the data", fix))


def _database_of(entry: Document) -> str:
    """Return where the server of an entry stores its database. Empty if it runs none."""
    if not entry.get("image"):
        return ""
    files = Files(spec_of_entry(entry))
    return files.place_of(files.folder) if files.runs_server else ""


def _can_run_on(service: Document, node: Document) -> bool:
    named = set(filter(None, map(named_node, (service.get("placement") or {}).get("constraints") or ())))
    return named <= {node["hostname"], node["node_id"]}
