# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""In a deploy, the task of the services also runs the modules for their secrets and configs.

This needs options that are known before the first module has run. The lock of a deploy keeps its plan true, so that plan lists which old
secrets and configs there will be.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from ....module_utils._base.core.table import Json
from ..._model.run import Run
from ..._model.tasks import ModuleTask
from ..._results.common import SITE_PHASE, SITE_PLAN
from ..checks_role.failed_checks import SERVICES
from ..services_role.contents import create_configs, create_secrets, remove_old_configs, remove_old_secrets

SHARED = "_shared"
"""The result of `site_plan` with the files of tasks that the run does not include, and the option of a task with their modules."""


@dataclass(frozen=True)
class Share:
    """A `file` of tasks whose modules can run on one `side` of the module services. `tasks` has the task of each module."""

    file: Json
    side: str
    tasks: Mapping[str, ModuleTask[Json | None]]


SHARES = (
    Share({"role": "services", "tasks": "contents"}, "before", {"secrets": create_secrets, "configs": create_configs}),
    Share({"role": "services", "tasks": "old_contents"}, "after", {"secrets": remove_old_secrets, "configs": remove_old_configs}),
)


def shared_files(run: Run, files: Sequence[Json]) -> list[Json]:
    """Return the files of tasks whose modules go with the services."""
    if not run.selection or SERVICES not in files:
        return []
    included = [share.file for share in SHARES if share.file in files]
    return [file for file in included if abs(files.index(file) - files.index(SERVICES)) == 1]


def current_shares(run: Run) -> list[Share]:
    """Return what goes with the file of tasks that the run has reached."""
    if run.planning or not run.in_site or run.result(SITE_PHASE) != SERVICES:
        return []
    files = run.result(SITE_PLAN).get("_shared", ())
    return [share for share in SHARES if share.file in files]
