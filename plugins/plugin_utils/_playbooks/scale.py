# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The tasks of the playbook scale."""

from ansible.module_utils.common.validation import check_type_dict

from ...module_utils._base.core.errors import SwarmError
from ...module_utils._base.core.table import Json
from .._model.run import Run, playbook_variable
from .._model.tasks import Outcome, decision, last_lines
from .._results.operations import SCALE_PLAN
from .._roles.networks_role.fixed_addresses import address_problems
from .._roles.services_role.options import volume_nodes
from .._roles.volume_backups_role.service_backups import backups_option


@last_lines()
def scale_outcome(run: Run) -> Outcome:
    """Name the new replicas."""
    counts = ", ".join(f"{service['name']} to {service['replicas']}" for service in run.result(SCALE_PLAN)["services"])
    return Outcome([f"Scaled {counts}."], (), ["If the inventory or a Compose file sets the replicas, change them there, too."])


@decision()
def plan_scaling(run: Run) -> Json:
    """Return the services with their new number of replicas."""
    replicas = playbook_variable(run, "scale_services", check_type_dict)
    if not replicas:
        example = """-e '{"scale_services": {"web": 5}}'"""
        raise SwarmError(f"scale_services: no services are given. Set the services and their replicas, for example {example}.")
    services = [{"name": name, "replicas": count} for name, count in replicas.items()]
    backups = backups_option(run.own, omits_restores="volume_backups" not in run.skipped_tags)
    return {"services": services, **backups, **run.own.options("services", "wait_timeout")}


@decision()
def find_scaled_volumes(run: Run) -> Json:
    """Return the nodes with the volumes of the services, whose entries have no mounts. More tasks also need free addresses."""
    services = run.info_of(run.live_manager).get("services", ())
    current = {service["name"]: service.get("replicas") or 0 for service in services}
    growing = {}
    for entry in run.result(SCALE_PLAN).get("services", ()):
        if str(entry["replicas"]).isdigit() and int(entry["replicas"]) > current.get(entry["name"], 0):
            growing[entry["name"]] = int(entry["replicas"])
    if problems := address_problems(run, growing):
        return {"problems": problems}
    return volume_nodes(run, services)
