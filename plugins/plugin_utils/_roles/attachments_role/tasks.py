# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The tasks of the role attachments."""

from ....module_utils._base.core.table import Json
from ..._model.run import Run
from ..._model.tasks import module_task
from ..._results.common import ATTACHMENTS_INFO
from ..earlier_roles import with_planned
from ..entries import names, present
from ..exclusive import gap_option, wants_exclusive
from ..networks_role.access import attachment_problems
from ..networks_role.requested import requested_local


def has_containers(run: Run) -> bool:
    """Return whether a host of the run has standalone containers or attachments."""
    return any(run.site[name].source("attachments_list") or run.site[name].containers_list for name in run.active)


@module_task(only_reads=True)
def read_swarm_containers(run: Run) -> Json | None:
    """Return what a manager reads for the containers of all hosts."""
    return {"gather": ["networks", "attachments"]} if run.live_manager and has_containers(run) else None


def usable_networks(run: Run) -> Json:
    """Return the networks for the containers of this host. A worker does not know those of the swarm, so it gets them from a manager."""
    info = run.result(ATTACHMENTS_INFO)
    if run.check_mode and run.info_of(run.hosts.manager).get("membership", {}).get("state") == "inactive":
        info = {"networks": [], "attachments": []}
    options: Json = {
        "planned_networks": [*run.hosts.attachable, *names(present(requested_local(run.own)))],
        "_swarm_networks": dict(run.hosts.defined) if run.selects("networks") else {},
    }
    if "networks" in info:
        options["cluster_info"] = {"networks": info["networks"], "attachments": info["attachments"]}
    return options


@module_task(problems=attachment_problems)
def attach_containers(run: Run) -> Json | None:
    """Return the existing containers of this host on networks."""
    own = run.own
    if not own.attachments_list:
        return None
    planned = {} if own.attachments_networks is None else {"planned_networks": own.attachments_networks}
    options = {
        "attachments": own.attachments_list,
        **usable_networks(run),
        **planned,
        "exclusive": wants_exclusive(run, "attachments"),
        **gap_option(run),
        **own.options("attachments", "wait_timeout"),
    }
    return with_planned(run, "attachments", options)
