# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a plan cannot know, so that a run with --check does not promise too much."""

from __future__ import annotations

from .._model.run import Run
from .._roles.checks_role.answers import settings
from .combined import SitePlan


def untested(run: Run, plan: SitePlan) -> list[str]:
    """Return what only the run itself tests."""
    roles = {change.role for change in plan.changes if change.action not in ("wait", "remove")}
    deploys = not roles.isdisjoint(("services", "stacks"))
    texts = []
    if deploys and not run.live_manager:
        texts.append("whether the registries have the images and accept the logins. This needs a running swarm.")
    if "volume_backups" in roles:
        texts.append("whether the repositories of the backups accept their keys and passwords. The run opens them.")
    if deploys and settings(run).value("swarm_checks"):
        texts.append("whether the new tasks become healthy and pass swarm_checks.")
    return texts
