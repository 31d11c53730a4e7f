# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the module `services` asks the registries. It asks only until it writes its first service."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from functools import cache
from typing import Any

from ..._base.core.plan import Plan, Step
from ..registries.read_pulls import PullTests
from .model import RequestedServices, Services


class Images:
    """The images of the entries. A deploy `follows_tags`, and so does a forced update."""

    def __init__(self, entries: Sequence[Mapping[str, Any]], follows_tags: bool, has_applied: bool, pulls: Callable[[], PullTests]) -> None:
        self.asks = not has_applied
        self._pulls = cache(pulls)
        self._untested = {entry["name"] for entry in entries if entry["check_image"] is False}
        self._following = {entry["name"] for entry in entries if entry["image"] and (follows_tags or entry["force"])} - self._untested

    def with_moved_tags(self, requested: RequestedServices, found: Services) -> RequestedServices:
        """Return the request with the new build of each tag that has moved."""
        if not (self.asks and self._following):
            return requested
        items = self._pulls().with_moved_tags(requested.items, self._following, found.items, found.data.storage)
        return replace(requested, items=tuple(items))

    def tested(self, requested: RequestedServices, plan: Plan[Services]) -> Plan[Services]:
        """Return the plan with what the registries say about its images and credentials."""
        if not self.asks or plan.problems:
            return plan
        entries = [item for item in requested.items if item.state == "present" and item.name not in self._untested]
        problems, warnings = self._pulls().test(entries, plan.steps, plan.before.items, plan.after.items)
        return replace(plan, problems=(*plan.problems, *problems), warnings=(*plan.warnings, *warnings))

    def with_digest(self, step: Step) -> Step:
        """Return a step that writes a service, with the digest of its image."""
        return self._pulls().with_digest(step)
