# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The health check that Docker runs in the containers of a service."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from ..._base.core.table import Document, dig


@dataclass(frozen=True)
class Health:
    """The health check of a task. `output` is that of its last failed run. Only the node of the task knows it."""

    command: str
    output: str = ""

    def __str__(self) -> str:
        text = f"health check `{self.command}` has not passed"
        return f"{text}: {self.output}" if self.output else text


def health_check(template: Document) -> Sequence[str]:
    """Return the test of the health check in a template. Empty if it has none; the image can still have one."""
    test: Sequence[str] = dig(template, ("ContainerSpec", "Healthcheck", "Test")) or ()
    return () if [*test] == ["NONE"] else test
