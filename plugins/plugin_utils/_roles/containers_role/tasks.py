# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options of the module for standalone containers."""

from __future__ import annotations

from ....module_utils._base.core.table import Json
from ....module_utils._networks.definitions.traits import planned_traits
from ..._inventory.variables import locate
from ..._model.run import Run
from ..._model.tasks import module_task
from ..attachments_role.tasks import usable_networks
from ..earlier_roles import with_planned
from ..entries import names, present
from ..networks_role import access
from ..networks_role.requested import requested_local, swarm_networks
from ..nodes_role.availability import availability


def _problems(run: Run) -> list[str]:
    """Return the networks that a container may not use, and attachments that would undo its list of networks in each run."""
    own = run.own
    listed = set(names(entry for entry in own.containers_list if entry.get("networks") is not None or entry.get("state") == "absent"))
    attachments = own.attachments_list if listed else []
    lists = [own.raw.get(own.source("attachments_list"))]
    found = []
    for index, attachment in enumerate(attachments):
        name = attachment["container"]
        if name in listed:
            problem = f"attachments[{index}]: container {name} is in swarm_containers. Set its networks there, and remove this entry."
            found.append(locate(problem, lists))
    return found + access.container_problems(run, own.containers_list, "containers_list")


@module_task(problems=_problems)
def create_containers(run: Run) -> Json | None:
    """Return the containers of this host, except for those that wait for a stack."""
    return _options(run, late=False)


@module_task()
def create_stack_containers(run: Run) -> Json | None:
    """Return the containers on a network that a stack creates."""
    return _options(run, late=True)


def _options(run: Run, late: bool) -> Json | None:
    own = run.own
    waiting = []
    for container in present(own.containers_list):
        networks = names(container.get("networks") or ())
        if set(networks) & set(run.hosts.of_stacks):
            waiting.append(str(container["name"]))
    entries = [container for container in own.containers_list if (container["name"] in waiting) == late]
    if not entries:
        return None
    manager = run.site[run.hosts.manager or run.host]
    registries = own.containers_registries or manager.containers_registries
    options: Json = {"containers": entries, "registries": registries, "_availability": availability(run, run.host)}
    if own.value("swarm_require_answer"):
        options["_requires_answer"] = True
    if own.value("swarm_compare") is not False:
        options["_compares"] = True
    if run.check_mode or run.planning:
        local = [{"driver": "bridge", **network} for network in present(requested_local(own))]
        options["_network_traits"] = planned_traits([*(swarm_networks(manager) if late else present(manager.networks_list)), *local])
    return with_planned(run, "containers", {**options, **usable_networks(run), **own.options("containers", "wait_timeout")})
