# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The manager chooses the node of a new service, and only the hosts see which of them has files in its folder."""

import posixpath
from collections.abc import Iterator, Mapping

from ....module_utils._base.core.constraint import named_node
from ....module_utils._base.core.plan import Problem
from ....module_utils._base.core.table import Json
from ....module_utils._base.core.wording import list_names
from ....module_utils._services.spec.local_data import DISPOSABLE_LABEL, state_of
from ..._model.run import Run
from ..entries import present
from ..volume_backups_role.backup_problems import spec_of_entry


def empty_folders(run: Run, plans: Mapping[str, Mapping[str, Json]]) -> Iterator[str]:
    """Yield a problem for each new service that gets its pin on a host with an empty folder, while another host has files there."""
    of_manager = plans.get(run.hosts.manager, {}).values()
    created = {step.get("item") for plan in of_manager for step in plan["steps"] if step["action"] == "create"}
    reports = {host: own.get("volumes", {}).get("results", {}).get("_has_files", {}) for host, own in plans.items()}
    if not any(created.intersection(report) for report in reports.values()):
        return
    pins = {name: named_node(pin) for plan in of_manager for name, pin in plan.get("_pins", {}).items()}
    acting = run.site[run.hosts.manager]
    for service in present([*acting.services_list, *acting.stack_services]):
        item = f"service {service['name']}"
        is_single = service.get("mode") in (None, "replicated") and service.get("replicas") in (None, 1)
        if item not in created or not is_single or service.get("pinned") is False or not service.get("image"):
            continue
        for data in state_of(spec_of_entry(service)):
            has_files = {host: report.get(item, {}).get(posixpath.normpath(data.source)) for host, report in reports.items()}
            filled = {host: run.info_of(host)["membership"] for host, has in has_files.items() if has}
            is_there = any(pins.get(service["name"]) in (node["hostname"], node["node_id"]) for node in filled.values())
            if filled and False in has_files.values() and not is_there:
                reason = f"only {list_names(sorted(filled))} can give it the files in {data.source}, and it would start on another node"
                hostname = filled[min(filled)]["hostname"] or "HOSTNAME"
                fix = f"Add the constraint `node.hostname == {hostname}`. If the files do not matter, add the service label"
                yield str(Problem(item, reason, f"{fix} {DISPOSABLE_LABEL}={data.source}"))
