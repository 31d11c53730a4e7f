# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the module `services` asks the registries. It asks only until it writes its first service."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from functools import cache
from typing import Any

from ..._base.core.context import ServicesContext
from ..._base.core.item import Item
from ..._base.core.plan import Plan, Step
from ..._base.core.table import Document
from ..planner.model import RequestedServices, Services
from ..registries.builds import Build, Decision, decide, find_groups, judge_newest, tag_of, with_image
from ..registries.read_pulls import PullTests
from ..spec.image_names import image_of
from ..spec.tasks import same_template

WRITES = ("create", "update")


class Images:
    """The images of the entries. A deploy follows their tags, and so does a forced update."""

    def __init__(
        self, entries: Sequence[Mapping[str, Any]], context: ServicesContext, has_applied: bool, pulls: Callable[[], PullTests]
    ) -> None:
        self.asks = not has_applied
        self._digests: dict[str, str] = {}
        """For each service whose step has only a tag, and starts tasks."""
        self._pulls = cache(pulls)
        self._untested = {entry["name"] for entry in entries if entry["check_image"] is False}
        present = [entry for entry in entries if entry["state"] == "present" and entry["name"] not in self._untested]
        self._tagged = {entry["name"] for entry in present if entry["image"] and "@" not in entry["image"]}
        self._following = {entry["name"] for entry in entries if context.compare_tags or entry["force"]}
        # a wave sees only a part of its stack, and a tag can move between two waves
        self._of_all_waves = {name: Build(*build) for name, build in context.builds.items()}
        self._decision = Decision()

    @property
    def builds(self) -> dict[str, Build]:
        """What the tested plan has decided, by service."""
        return {**{name: Build(digest) for name, digest in self._digests.items()}, **self._decision.builds}

    def with_releases(self, requested: RequestedServices, found: Services) -> RequestedServices:
        """Decide the builds, and return the request with the digest of each one that is a release."""
        if not self.asks:
            return requested
        if self._of_all_waves:
            self._decision = Decision(self._of_all_waves)
        else:
            groups = find_groups(requested.items, found.items, self._tagged, self._following, found.data.storage)
            self._decision = decide(groups, self._pulls().answers(group.tag for group in groups if group.asks))
        return replace(requested, items=tuple(map(self._released, requested.items)))

    def _released(self, entry: Item) -> Item:
        build = self._decision.builds.get(entry.name)
        if not (build and build.is_release):
            return entry
        return replace(entry, values={**entry.values, "image": f"{tag_of(entry.values['image'])}@{build.digest}"})

    def tested(self, requested: RequestedServices, plan: Plan[Services]) -> Plan[Services]:
        """Return the plan with the builds of its new tasks, and with what the registries say about its images and credentials."""
        if not self.asks or plan.problems:
            return plan
        entries = {item.name: item for item in requested.items if item.state == "present" and item.name not in self._untested}
        before = {item.name: item.document["Spec"] for item in plan.before.items}
        specs = {step.name: step.call.body for step in plan.steps if step.action in WRITES and step.name in entries}
        starting = {name: spec for name, spec in specs.items() if name not in before or not same_template(before[name], spec)}
        digests = self._read_digests({name: spec for name, spec in starting.items() if "@" not in image_of(spec)}, entries)
        self._digests = {name: digest for name, digest in digests.items() if digest}
        unclear = [problem for name, problem in self._decision.problems.items() if name in starting]
        judged = (
            judge_newest(group, name, self._digests[name]) for name, group in self._decision.unproven.items() if name in self._digests
        )
        if refusals := tuple(dict.fromkeys([*unclear, *filter(None, judged)])):
            return replace(plan, problems=refusals)
        steps = [self.with_digest(step) for step in plan.steps]
        problems, warnings = self._pulls().test([*entries.values()], steps, plan.before.items, plan.after.items)
        # a build that was not known is so from now on
        known = {name for name in self._digests if "@" not in image_of(before.get(name, {}))}
        warnings += [warning for name, warning in self._decision.warnings.items() if warning and name not in known]
        shown = tuple(self._shown(step, image_of(before.get(step.name, {}))) for step in plan.steps)
        return replace(plan, steps=shown, problems=tuple(problems), warnings=(*plan.warnings, *warnings))

    def _read_digests(self, specs: Mapping[str, Document], entries: Mapping[str, Item]) -> dict[str, str]:
        """Return the digest for each of these specs, which start tasks and have only a tag. It is empty if none is known."""
        digests = {name: build.digest for name, build in self._decision.builds.items() if name in specs}
        tags = {name: image_of(spec) for name, spec in specs.items() if name not in digests and "image" in entries[name].values}
        newest = self._pulls().digests(tags.values())
        return {**digests, **{name: newest[tag] for name, tag in tags.items()}}

    def _shown(self, step: Step, old_image: str) -> Step:
        """Return a step with the build that it gives to a service which keeps its tag. The planner sees no change in that."""
        if step.action != "update" or step.name not in self._digests or tag_of(old_image) != tag_of(image_of(step.call.body)):
            return step
        return replace(step, description=f"{step.description}; its image gets the digest {self._digests[step.name]}")

    def with_digest(self, step: Step) -> Step:
        """Return a step that writes a service, with the digest of its build."""
        if step.action not in WRITES or step.name not in self._digests:
            return step
        reference = f"{tag_of(image_of(step.call.body))}@{self._digests[step.name]}"
        return replace(step, call=replace(step.call, body=with_image(step.call.body, reference)))
