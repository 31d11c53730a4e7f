# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the plan of a network must know of the rest of the inventory."""

from __future__ import annotations

from collections.abc import Sequence

from ....module_utils._base.core.table import Json
from ....module_utils._networks.definitions.model import BUILT_IN
from ..._model.run import Run
from ..host_role.bridges import named_addresses, ssh_clients


def remote_addresses(run: Run) -> Json:
    """Return the part of the option `_site` with the other machines that the hosts talk to."""
    needed = named_addresses(run.own)
    # each module knows its own SSH client, but the controller chooses the first ingress subnet
    if not run.live_manager and not run.selection:
        needed.update(ssh_clients(run))
    return {"local": {"needed": needed}} if needed else {}


def plugin_users(run: Run, networks: Sequence[Json]) -> Json:
    """Return the part of the option `_site` with the services on the networks that need a plugin."""
    users: dict[str, list[list[object]]] = {str(network["name"]): [] for network in networks if _needs_plugin(network)}
    if not users:
        return {}
    services = []
    if run.selects("services"):
        services += run.own.services_list
    if run.selects("stacks"):
        services += run.own.stack_services
    for service in services:
        if service.get("state") == "absent" or service.get("replicas") == 0:
            continue
        constraints = (service.get("placement") or {}).get("constraints") or []
        for network in service.get("networks") or ():
            if network["name"] in users:
                users[network["name"]].append([service["name"], service.get("mode") == "global", constraints])
    return {"plugin_users": users}


def _needs_plugin(network: Json) -> bool:
    return any(network.get(option) and network[option] not in built_in for option, built_in in BUILT_IN.items())
