# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Consecutive phases on one host share a module run: the task of one phase also runs the modules of its neighbors.

This needs options that are known before the first module has run. The lock of a deploy keeps its plan true, so that plan lists which old
secrets and configs there will be. A new swarm has no network to replace.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from ....module_utils._base.core.table import Json
from ..model.run import Run
from ..options.services.failed_checks import SERVICES
from ..options.services.services import USERS

SHARED = "_shared"
"""The result of `site_plan` with the files of tasks that the run does not include, and the option of a task with their modules."""
RULES = {"role": "firewall", "tasks": "apply"}
READ_AGAIN = {"role": "live_manager", "tasks": "main"}
CONTENTS = {"role": "services", "tasks": "contents"}


@dataclass(frozen=True)
class Share:
    """A `file` of tasks whose modules can go with the task of the file `target`, on its `side`. `tasks` has the task of each module.

    Only the files of `across` may be between the two, since they do not need these modules.
    """

    file: Json
    target: Json
    side: str
    tasks: Mapping[str, str]
    across: tuple[Json, ...] = ()
    needs_deploy: bool = False


SHARES = (
    Share({"role": "host", "tasks": "kernel"}, RULES, "before", {"host": "host"}, across=(READ_AGAIN,)),
    Share({"role": "networks", "tasks": "swarm"}, SERVICES, "before", {"networks": "networks"}, across=(CONTENTS,)),
    Share(CONTENTS, SERVICES, "before", {kind: kind for kind in USERS}, needs_deploy=True),
    Share({"role": "services", "tasks": "old_contents"}, SERVICES, "after", {kind: f"old_{kind}" for kind in USERS}, needs_deploy=True),
)


def shared_files(run: Run, files: Sequence[Json]) -> list[Json]:
    """Return the files of tasks whose modules go with those of another one."""
    return [share.file for share in SHARES if (run.selection or not share.needs_deploy) and _is_beside_target(share, files)]


def _is_beside_target(share: Share, files: Sequence[Json]) -> bool:
    others = [file for file in files if file not in share.across]
    return share.file in others and share.target in others and abs(others.index(share.file) - others.index(share.target)) == 1


def current_shares(run: Run) -> list[Share]:
    """Return what goes with the file of tasks that the run has reached."""
    if run.planning or not run.in_site:
        return []
    files = run.result("site_plan").get(SHARED, ())
    return [share for share in SHARES if share.file in files and share.target == run.result("site_phase")]
