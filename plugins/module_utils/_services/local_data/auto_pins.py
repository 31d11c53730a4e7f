# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The name under which the plan of services knows the pins."""

from __future__ import annotations

from dataclasses import dataclass, field

from .data_steps import DataFacts
from .pinning import KEEPS_TASKS, Pins

__all__ = ["KEEPS_TASKS", "AutoPins"]


@dataclass
class AutoPins(Pins):
    facts: DataFacts = field(default_factory=DataFacts)

    def __post_init__(self) -> None:
        super().__post_init__()
        self.settles = self.facts.settles
