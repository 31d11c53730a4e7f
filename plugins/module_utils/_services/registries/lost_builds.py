# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A build that its registry has deleted, as cleanup policies do once its tag has moved. Only a node that has it can start a task."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from ..._base.core.image_name import ImageName
from ..._base.core.plan import Problem
from ..._base.core.stack import stack_of
from ..._base.core.table import Document
from ..._base.core.wording import list_names


@dataclass(frozen=True)
class LostBuild:
    """`lacking` and `having` name the nodes on which a task can start. `newest` is the digest of the tag, if that still exists."""

    image: ImageName
    lacking: Sequence[str]
    having: Sequence[str]
    newest: str = ""

    def problem(self, where: str, service: Document, needs_digest: bool = False, is_return: bool = False) -> Problem:
        """Return the refusal of new tasks. A deploy does not follow the tag of a service that `needs_digest` in its entry.

        For a return to an earlier release, the newest build is the one to get away from.
        """
        nodes = list_names(self.lacking)
        reason = f"the registry no longer has its build {self.image}, and no task has run it on {nodes}, so new tasks can fail there"
        stack = stack_of(service)
        command = f"stack -e stack={stack}" if stack else f"service -e service={service['Spec']['Name']}"
        deploy = f"run `ansible-playbook meshwork.swarm.{command}`"
        if is_return or not self.newest:
            fixes = [f"Push this build again, or set another `image` and {deploy}"]
        elif needs_digest:
            fixes = [f"To deploy the newest build, write `image: {self.image.with_digest(self.newest)}` and {deploy}"]
        else:
            fixes = [f"To deploy the newest build of its tag, {deploy}"]
        if self.having:
            pause = f"To start this build only on {list_names(self.having)}, set the availability of {nodes} to pause"
            fixes.insert(0 if is_return else 1, pause)
        return Problem(where, reason, ". ".join(fixes))
