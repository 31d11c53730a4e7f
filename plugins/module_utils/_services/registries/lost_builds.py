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
    """`lacking` and `having` name the nodes on which a task can start. `newest` is the digest of the tag, if that still exists.

    Only a running task shows that another node has the build. With `may_be_left`, a task that has ended can have left it on a node.
    `blocked` has the words of a registry that has the build, and refuses it.
    """

    image: ImageName
    lacking: Sequence[str]
    having: Sequence[str]
    newest: str = ""
    may_be_left: bool = False
    blocked: str = ""

    def problem(self, where: str, service: Document, needs_digest: bool = False, is_return: bool = False) -> Problem:
        """Return the refusal of new tasks. A deploy does not follow the tag of a service that `needs_digest` in its entry.

        For a return to an earlier release, the newest build is the one to get away from.
        """
        nodes = list_names(self.lacking)
        loss = f"blocks its build {self.image} ({self.blocked})" if self.blocked else f"no longer has its build {self.image}"
        reason = f"new tasks could fail on {nodes}. The registry {loss}, and no task runs this build there"
        stack = stack_of(service)
        command = f"stack -e stack={stack}" if stack else f"service -e service={service['Spec']['Name']}"
        digest = f"write `image: {self.image.with_digest(self.newest)}` and deploy it"
        if is_return or not self.newest:
            mend = "Allow this build in the registry" if self.blocked else "Push this build again"
            fixes = [f"{mend}, or set another `image` and deploy it"]
        elif needs_digest:
            fixes = [f"To deploy the newest build, {digest}"]
        else:
            # the playbook has only the entries of the inventory
            deploy = f"run `ansible-playbook meshwork.swarm.{command}`"
            fixes = [f"To deploy the newest build of its tag, {deploy}. If the entry is in a play or a role, {digest}"]
        if self.having:
            pause = f"To start this build only on {list_names(self.having)}, set the availability of {nodes} to pause"
            fixes.insert(0 if is_return else 1, pause)
        if is_return and self.may_be_left:
            fixes.append("If `docker image ls --digests` shows this build on the nodes, set `check_image: false` in the entry")
        return Problem(where, reason, ". ".join(fixes))
