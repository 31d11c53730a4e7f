# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""After a plan, the task of the services also runs the modules of the neighboring phases: new networks, secrets and configs.

This needs options that are known before the first module has run. Only the lock of a deploy keeps its plan so true that it lists which old
secrets and configs there will be.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from itertools import takewhile

from ....module_utils._base.core.table import Json
from ..._model.run import Run
from ..._model.tasks import ModuleTask
from ..._results.common import SITE_HOST_PLAN, SITE_PHASE, SITE_PLAN
from ..checks_role.failed_checks import SERVICES
from ..networks_role.tasks import create_swarm_networks
from ..services_role.contents import create_configs, create_secrets, remove_old_configs, remove_old_secrets

SHARED = "_shared"
"""The result of `site_plan` with the files of tasks that the run does not include, and the option of a task with their modules."""


@dataclass(frozen=True)
class Share:
    """A `file` of tasks whose modules can run on one `side` of the module services, if it `fits`. `tasks` has the task of each module."""

    file: Json
    side: str
    tasks: Mapping[str, ModuleTask[Json | None]]
    fits: Callable[[Run], bool] = lambda _run: True


def _only_creates_networks(run: Run) -> bool:
    """Return whether the networks need no task on other hosts, as a replacement does."""
    acting = run.site[run.hosts.manager or run.host]
    if run.selection or any(network.get("replace", "never") != "never" for network in acting.networks_list):
        return False
    plan = acting.result(SITE_HOST_PLAN).get("plans", {}).get("networks")
    return plan is not None and all(step["action"] == "create" for step in plan["steps"])


SHARES = (
    Share({"role": "networks", "tasks": "networks"}, "before", {"networks": create_swarm_networks}, _only_creates_networks),
    Share({"role": "services", "tasks": "contents"}, "before", {"secrets": create_secrets, "configs": create_configs}),
    Share(
        {"role": "services", "tasks": "old_contents"},
        "after",
        {"secrets": remove_old_secrets, "configs": remove_old_configs},
        lambda run: bool(run.selection),
    ),
)


def shared_files(run: Run, files: Sequence[Json]) -> list[Json]:
    """Return the files of tasks whose modules go with the services."""
    if SERVICES not in files:
        return []
    fitting = [share.file for share in SHARES if share.file in files and share.fits(run)]
    position = files.index(SERVICES)
    sides = (reversed(files[:position]), files[position + 1 :])
    return [file for neighbors in sides for file in takewhile(fitting.__contains__, neighbors)]


def current_shares(run: Run) -> list[Share]:
    """Return what goes with the file of tasks that the run has reached."""
    if run.planning or not run.in_site or run.result(SITE_PHASE) != SERVICES:
        return []
    files = run.result(SITE_PLAN).get("_shared", ())
    return [share for share in SHARES if share.file in files]
