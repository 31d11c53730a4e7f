# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the module `services` asks the registries. It asks only until it writes its first service."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from functools import cache
from typing import Any

from ..._base.core.context import ServicesContext
from ..._base.core.image_name import ImageName
from ..._base.core.item import Item
from ..._base.core.plan import Plan, Problem, Step
from ..._base.core.stack import stack_of
from ..planner.model import RequestedServices, Services
from ..planner.plan import plan_services
from ..planner.returns import is_return
from ..planner.tag_users import find_tag_users, is_database, tag_of
from ..registries.builds import Choice, TagUser, choose, uncopied_build
from ..registries.lost_builds import LostBuild
from ..registries.read_pulls import PULL_SECONDS, PullTests
from ..spec.image_names import image_name_of, image_of
from ..spec.model import forced_updates
from ..spec.tasks import same_template

WRITES = ("create", "update")


class Images:
    """Gives the entries their builds before the planner sees them, and tests the images of its plan."""

    def __init__(
        self, entries: Sequence[Mapping[str, Any]], context: ServicesContext, has_applied: bool, pulls: Callable[[], PullTests]
    ) -> None:
        self.asks = not has_applied
        self._pulls = cache(pulls)
        # the entries of restart and rollback have no image
        self._following = {entry["name"] for entry in entries if entry["image"] and (context.compare_tags or entry["force"])}
        # a wave sees only a part of its stack, and a tag can move between two waves
        self._of_all_waves = context.builds
        self._choices: dict[TagUser, Choice] = {}
        self._built_again: list[str] = []
        self._replaced: dict[str, tuple[Item, Item]] = {}
        """Each entry that has got a digest, without and with it."""
        self._draft: tuple[RequestedServices, Services, Plan[Services]] | None = None

    @property
    def builds(self) -> dict[str, str]:
        """The digest that each entry with a tag has got, which can be empty."""
        return {user.name: choice.digest for user, choice in self._choices.items()}

    def as_written(self, requested: RequestedServices) -> RequestedServices:
        """Return the request without the chosen digests, as long as the choice can change."""
        if not (self.asks and self._replaced):
            return requested
        items = []
        for item in requested.items:
            written, chosen = self._replaced.get(item.name, (item, item))
            items.append(written if item is chosen else item)
        return replace(requested, items=tuple(items))

    def forced_by_builds(self, requested: RequestedServices, found: Services) -> dict[str, int]:
        """Return the forced updates that bring an image which was built again on this node. Without a digest, the spec stays the same."""
        if not self.asks:
            return {}
        services = {service.name: service for service in found.items}
        self._built_again = []
        for entry in requested.items:
            service, image = services.get(entry.name), tag_of(entry)
            if not (service and image and entry.name in self._following) or image.key != image_name_of(service.document["Spec"]).key:
                continue
            if self._pulls().is_built_again(service.document) and not is_database(entry, service, found):
                self._built_again.append(entry.name)
        return {name: forced_updates(services[name].document) + 1 for name in self._built_again}

    def with_builds(self, requested: RequestedServices, found: Services, failing: Collection[str]) -> RequestedServices:
        """Return the request in which each entry that needs another build has its digest."""
        if not self.asks:
            return requested
        requested = self.as_written(requested)
        if self._of_all_waves:
            tags = {entry.name: tag for entry in requested.items if (tag := tag_of(entry))}
            images = {name: tag.with_digest(self._of_all_waves[name]) for name, tag in tags.items() if self._of_all_waves.get(name)}
        else:
            users = self._with_new_tasks(find_tag_users(requested, found, self._following, failing), requested, found)
            self._choices = self._choose(users, found)
            images = {user.name: user.image.with_digest(choice.digest) for user, choice in self._choices.items() if choice.digest}
        self._replaced = {entry.name: (entry, _with_image(entry, images[entry.name])) for entry in requested.items if entry.name in images}
        if not images:
            return requested
        return replace(requested, items=tuple(self._replaced[item.name][1] if item.name in images else item for item in requested.items))

    def with_configs(self, found: Services) -> Services:
        """Return the state in which a chosen build has the Config of its tag, as long as this node has only that one."""
        configs = found.data.images
        tags = {chosen.values["image"]: entry.values.get("image", "") for entry, chosen in self._replaced.values()}
        known = {image: configs[tag] for image, tag in tags.items() if tag in configs}
        return replace(found, data=replace(found.data, images={**known, **configs})) if known else found

    def planned(self, requested: RequestedServices, found: Services, assumed: bool = False) -> Plan[Services]:
        """Return the result of the planner. The choice can have needed the same one."""
        if not (self._draft and self._draft[0] is requested and self._draft[1] is found):
            self._draft = requested, found, plan_services(requested, found, assumed)
        return self._draft[2]

    def _with_new_tasks(self, users: Sequence[TagUser], requested: RequestedServices, found: Services) -> list[TagUser]:
        """Note which services with only a tag get new tasks anyway. A digest alone is no reason to replace them."""
        open_names = {user.name for user in users if user.has_tag and not user.deployed}
        if not open_names:
            return list(users)
        before = {item.name: item.document["Spec"] for item in found.items}
        steps = [step for step in self.planned(requested, found).steps if step.action in WRITES and step.name in open_names]
        starting = {step.name for step in steps if step.action == "create" or not same_template(before[step.name], step.call.body)}
        return [replace(user, starts_tasks=user.name in starting) if user.name in open_names else user for user in users]

    def _choose(self, users: Sequence[TagUser], found: Services) -> dict[TagUser, Choice]:
        services = {service.name: service for service in found.items}
        users = [self._without_lost_build(user, services.get(user.name)) for user in users]
        if not any(user.asks for user in users):
            return {user: choose(user, None) for user in users}
        pulls = self._pulls()
        answers = pulls.answers((user.image.tag for user in users if user.asks), PULL_SECONDS)
        choices = {}
        for user in users:
            answer = answers[user.image.tag] if user.asks else None
            on_nodes = pulls.last_digest(user.image.tag) if answer and user.starts_tasks and not user.deployed else ""
            has_no_digest = user.has_tag and not (user.deployed or user.labeled or user.kept)
            is_local = bool(answer and answer.error) and user.follows and has_no_digest and pulls.is_only_on_nodes(user.image.tag)
            choices[user] = choose(replace(user, is_local=is_local), answer, on_nodes)
        return choices

    def _without_lost_build(self, user: TagUser, service: Item | None) -> TagUser:
        """Forget an earlier build that a node can no longer get, since the run would refuse the return to it."""
        if service is None or user.wants_newest or user.kept in ("", user.deployed):
            return user
        is_lost = self._pulls().lost_build(user.image.with_digest(user.kept), service.values)
        return replace(user, kept=user.deployed) if is_lost else user

    def tested(self, requested: RequestedServices, plan: Plan[Services]) -> Plan[Services]:
        """Return the plan with what the registries say about its images and credentials."""
        if not self.asks or plan.problems:
            return plan
        if refusals := tuple(choice.refusal for choice in self._choices.values() if choice.refusal):
            return replace(plan, problems=refusals)
        writes = [step for step in plan.steps if step.action in WRITES]
        before = {service.name: service for service in plan.before.items}
        returning = {step.name for step in writes if requested.rolls_back or _is_way_back(step, before.get(step.name), plan.before)}
        problems, warnings = self._test_pulls(requested, plan, returning)
        problems += self._uncopied_builds(requested, plan)
        releases = {item.name: stack_of(item.document) or f"service {item.name}" for item in plan.after.items}
        if problems:
            # a doubt about the same registry would repeat them
            return replace(plan, problems=tuple(problems), warnings=(*plan.warnings, *warnings))
        faults = []
        for user, choice in self._choices.items():
            if not choice.doubt:
                continue
            changing = {step.name for step in writes if releases.get(step.name) == releases.get(user.name)}
            if changing & returning:
                warnings.append(str(choice.doubt))
            elif changing:
                # the new settings, or a migration, would meet the old build
                fix = f"{choice.doubt.fix}. The playbook `site` applies the changes with the present build"
                problems.append(replace(choice.doubt, fix=fix))
            else:
                faults.append(choice.doubt)
        notes = tuple(choice.note for choice in self._choices.values() if choice.note)
        plan = replace(plan, faults=(*plan.faults, *faults), notes=(*plan.notes, *notes))
        return replace(plan, problems=tuple(problems), warnings=(*plan.warnings, *warnings))

    def _uncopied_builds(self, requested: RequestedServices, plan: Plan[Services]) -> list[Problem]:
        after = {service.name: service for service in plan.after.items}
        problems = []
        for entry in requested.items:
            image = tag_of(entry)
            if image and entry.name in self._built_again and entry.name not in requested.untested:
                problems.append(uncopied_build(entry.where, image, self._pulls().targets(after[entry.name]), self._pulls().this_node))
        return [problem for problem in problems if problem]

    def _test_pulls(
        self, requested: RequestedServices, plan: Plan[Services], returning: Collection[str]
    ) -> tuple[list[Problem], list[str]]:
        """Return the problems and the warnings about the images of new tasks."""
        tests = self._pulls()
        entries = {item.name: item for item in requested.items if item.state == "present" and item.name not in requested.untested}
        before = {service.name: service for service in plan.before.items}
        after = {service.name: service for service in plan.after.items}
        pulls = tests.pulls([*entries.values()], plan.steps, plan.before.items, plan.after.items)
        starting = {pull.service: pull.image for pull in pulls if pull.starts_tasks}
        for name in entries.keys() & before.keys() & after.keys():
            if (after[name].values["replicas"] or 0) > (before[name].values["replicas"] or 0):
                starting.setdefault(name, before[name].values["image"])
        builds = {name: self._lost(image, before.get(name), after[name], plan.before) for name, image in sorted(starting.items())}
        lost = {name: build for name, build in builds.items() if build}
        problems, warnings = tests.judge([pull for pull in pulls if pull.service not in lost], after, returning)
        for name, build in lost.items():
            written = self._replaced[name][0] if name in self._replaced else entries[name]
            has_digest = "image" in written.values and not tag_of(written) and not requested.rolls_back
            needs_digest = has_digest or is_database(written, before.get(name), plan.before)
            problem = build.problem(written.where, after[name].document, needs_digest, requested.rolls_back)
            if name in before and _may_try(before[name], build, plan.before, tests.runs(before[name].id)):
                warnings.append(str(problem))
            else:
                problems.append(problem)
        return problems, warnings

    def _lost(self, image: str, current: Item | None, planned: Item, found: Services) -> LostBuild | None:
        """Return the build of new tasks if it is lost. One that the swarm has never had is only a wrong name."""
        specs = [current.document.get(key) or {} for key in ("Spec", "PreviousSpec")] if current else []
        specs.append(found.worked.get(planned.name) or {})
        name = ImageName.parse(image)
        if name.digest and (image in map(image_of, specs) or self._pulls().is_known(image)):
            return self._pulls().lost_build(name, planned.values)
        return None


def _is_way_back(step: Step, current: Item | None, found: Services) -> bool:
    """Return whether an update returns to the last release that worked, or to the tag before the present one."""
    if current is None:
        return False
    spec = current.document["Spec"]
    if is_return(found, step.name, step.call.body) and not is_return(found, step.name, spec):
        return True
    earlier = found.worked.get(step.name) or current.document.get("PreviousSpec") or spec
    return image_name_of(step.call.body).tag == image_name_of(earlier).tag != image_name_of(spec).tag


def _may_try(service: Item, build: LostBuild, found: Services, runs: bool) -> bool:
    """Return whether a service has nothing to lose with a lost build. Docker also tries the nodes that have it."""
    worked = image_of(found.worked.get(service.name) or {})
    is_way_back = worked == str(build.image) and worked != service.values["image"]
    if runs:
        return is_way_back and build.may_be_left
    # Docker keeps few old tasks, so it can have forgotten the node on which the build has worked
    return is_way_back or build.may_be_left


def _with_image(entry: Item, image: ImageName) -> Item:
    return replace(entry, values={**entry.values, "image": str(image)})
