# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""In a deploy, the task of the services also runs the modules for secrets and configs, so that all of them take one module run.

The lock of a deploy keeps its plan true. So the plan lists which old objects there will be, before the first module has run.
"""

from __future__ import annotations

from collections.abc import Sequence

from ....module_utils._base.core.table import Json
from ..model.run import Run
from ..options.services.failed_checks import SERVICES
from ..options.services.services import USERS, Options, contents, old_contents

SHARED = "_shared"
"""The result of `site_plan` with the files of tasks that a deploy does not include, and the option of `services` with their modules."""
BEFORE = {"role": "services", "tasks": "contents"}
AFTER = {"role": "services", "tasks": "old_contents"}


def shared_files(run: Run, files: Sequence[Json]) -> list[Json]:
    """Return the files of tasks whose modules go with the services. No other phase is between them."""
    if not run.selection or SERVICES not in files:
        return []
    position = files.index(SERVICES)
    neighbors = files[max(position - 1, 0) : position + 2]
    return [file for file in neighbors if file in (BEFORE, AFTER)]


def with_shared(options_of: Options) -> Options:
    """Add the options of the modules `before` and `after` the services, by their names. A module with nothing to do has None."""

    def options(run: Run) -> Json | None:
        found = options_of(run)
        files = run.result("site_plan").get(SHARED) if run.in_site else None
        if not (found and files):
            return found
        before = {kind: contents(kind)(run) for kind in USERS if BEFORE in files}
        after = {kind: old_contents(kind)(run) for kind in USERS if AFTER in files}
        return {**found, SHARED: {"before": before, "after": after}}

    return options
