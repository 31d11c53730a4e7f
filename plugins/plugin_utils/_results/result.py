# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The name and the type of a result."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, TypedDict, cast


class Registered(TypedDict, total=False):
    """What any result can have. Each field is optional, since a task that has not run leaves none."""

    changed: bool
    failed: bool
    skipped: bool
    unreachable: bool
    msg: str
    problems: list[str]
    warnings: list[str]
    attempts: int
    ansible_job_id: str


@dataclass(frozen=True)
class Result[Fields: Mapping[str, Any]]:
    """The `name` under which YAML registers a result, and the type of its `fields`."""

    name: str
    fields: type[Fields]

    def of(self, variables: Mapping[str, Any]) -> Fields:
        """Return the result in the variables of a host, {} if they have none."""
        found = variables.get(self.name)
        return cast(Fields, found if isinstance(found, Mapping) else {})
