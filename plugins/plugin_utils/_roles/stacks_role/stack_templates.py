# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The templates among the files of stacks, which the manager that deploys renders with its own variables."""

from __future__ import annotations

from collections.abc import Iterator

from ..._inventory.facts import templates_in
from ..._model.facts import stack_files
from ..._model.run import Run


def template_warnings(run: Run) -> Iterator[str]:
    """Return a warning for each stack that would change if another manager deployed it."""
    manager = run.live_manager
    others = [name for name in run.site.groups.managers if name != manager and "membership" in run.info_of(name)]
    if not (manager and others and run.selects("stacks") and templates_in(stack_files(run.site[manager]))):
        return
    for stack in run.site[manager].stacks:
        differing = [name for name in others if stack not in run.site[name].stacks]
        if differing:
            yield (
                f"stack {stack.name}: its templates have another result on {', '.join(differing)} than on {manager}. "
                f"While {manager} is down, a run would deploy that result. Set the variables of the templates once for all managers."
            )
