# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks the registries, through the Engine of the manager, for the images in a plan of services."""

from __future__ import annotations

import json
from collections.abc import Callable, Collection, Iterable, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from functools import cached_property

from ..._base.core.errors import EngineError, EngineUnreachable
from ..._base.core.item import Item
from ..._base.core.plan import Call, Problem, Step
from ..._base.core.reconcile import PARALLEL_STEPS
from ..._base.core.table import Document, dig
from ..._base.engine.client import Engine
from ..._cluster.nodes.model import node_name
from ..spec.image_names import familiar, image_of, registry_of, repository
from ..spec.scheduling import Candidates
from ..spec.tasks import is_running, same_template
from .logins import Logins
from .pulls import (
    Answer,
    Copies,
    Pull,
    Reply,
    Target,
    deployed_digest,
    judge_architecture,
    judge_pull,
    judge_rate_limit,
    moved_tag_warning,
    new_build_warning,
    read_answer,
    read_refusal,
    with_deployed_digest,
)
from .read_machines import read_machines

ANSWER_SECONDS = 5.0


class PullTests:
    """Tests the images of one run. It asks for each image once. `here` is the ID of this node."""

    def __init__(self, engine: Engine, read_nodes: Callable[[], Candidates], logins: Logins, here: str) -> None:
        self._engine = engine
        self._read_nodes = read_nodes
        self._logins = logins
        self._here = here
        self._answers: dict[str, Answer] = {}
        self._silent: dict[str, Answer] = {}
        self._local_digests: dict[str, list[str] | None] = {}

    def test(
        self, entries: Sequence[Item], steps: Sequence[Step], current: Sequence[Item], planned: Sequence[Item], compare_tags: bool
    ) -> tuple[list[Problem], list[str]]:
        """Return the problems and warnings about the images of these entries. The steps lead to the `planned` services."""
        before = {service.name: service for service in current}
        after = {service.name: service for service in planned}
        specs = {step.item: step.call.body for step in steps if step.action in ("create", "update")}
        pulls = []
        unchanged_tags = {}
        for entry in entries:
            old_spec = before[entry.name].document["Spec"] if entry.name in before else {}
            spec = specs.get(f"service {entry.name}", old_spec)
            replaces_tasks = not old_spec or not same_template(old_spec, spec) or self._moves(before[entry.name], after[entry.name])
            registry = registry_of(image_of(spec))
            pull = Pull(
                entry.name,
                entry.where,
                image_of(spec),
                image_of(old_spec),
                deployed_digest(old_spec),
                has_login=registry in self._logins.headers,
                replaces_login=bool(old_spec) and spec is not old_spec and self._logins.may_differ(registry, before[entry.name]),
                starts_tasks=replaces_tasks and after[entry.name].values.get("replicas") != 0,
                stops_first=bool(old_spec) and dig(spec, ("UpdateConfig", "Order")) != "start-first",
            )
            if replaces_tasks or pull.replaces_login:
                pulls.append(pull)
            # new tasks pull the tag again, unless the service has a digest
            keeps_build = pull.image == pull.old_image and ("@" in pull.image or not replaces_tasks)
            tag = entry.values.get("image") or ""
            if compare_tags and keeps_build and tag and "@" not in tag:
                unchanged_tags[entry.name] = tag
        problems, warnings = self._judge(pulls, after)
        if not problems:
            warnings += self._moved_tags(unchanged_tags, before)
        return problems, warnings

    def _moves(self, before: Item, after: Item) -> bool:
        """Return whether new constraints send a running task to another node."""
        if before.values["placement.constraints"] == after.values["placement.constraints"]:
            return False
        suitable = {node.id for node in self._read_nodes().suitable(after.values)}
        return any(task.get("ServiceID") == before.id and is_running(task) and task["NodeID"] not in suitable for task in self._tasks)

    def _judge(self, pulls: Sequence[Pull], services: dict[str, Item]) -> tuple[list[Problem], list[str]]:
        """Return at most one problem and one warning for each image, since services often share one."""
        self._ask(pull.image for pull in pulls)
        problems: dict[str, Problem] = {}
        warnings: dict[str, str] = {}
        for pull in pulls:
            answer = self._answers[pull.image]
            if answer.reply is Reply.FOUND:
                verdict: Problem | str = self._architecture(pull, answer, services[pull.service]) or new_build_warning(pull, answer)
            elif answer.reply is Reply.LIMITED:
                verdict = judge_rate_limit(pull, answer, self._targets(services[pull.service], self._nodes_with(pull.image)))
            else:
                verdict = judge_pull(pull, answer, self._copies(pull, services[pull.service]))
            if isinstance(verdict, Problem):
                problems.setdefault(pull.image, verdict)
            elif verdict:
                warnings.setdefault(pull.image, verdict)
        return list(problems.values()), list(warnings.values())

    def _architecture(self, pull: Pull, answer: Answer, service: Item) -> Problem | str:
        if not answer.architectures or not pull.starts_tasks:
            return ""
        targets = self._targets(service)
        unfit = [target for target in targets if not target.can_run(answer)]
        if unfit and self._is_emulated(pull, service, answer):
            return ""
        return judge_architecture(pull, answer, targets, unfit) if unfit else ""

    def _is_emulated(self, pull: Pull, service: Item, answer: Answer) -> bool:
        """Return whether a task already runs an image with these architectures on a node of another one."""
        tasks = [task for task in self._tasks if task.get("ServiceID") == service.id and is_running(task)]
        nodes = {task["NodeID"] for task in tasks if dig(task, ("Spec", "ContainerSpec", "Image")) == pull.old_image}
        if not any(target.has_image and not target.can_run(answer) for target in self._targets(service, nodes)):
            return False
        # the tag can have moved to the new build
        old = f"{pull.old_image.partition('@')[0]}@{pull.old_digest}" if pull.old_digest else pull.old_image
        self._ask([old])
        return self._answers[old].architectures == answer.architectures

    def _targets(self, service: Item, with_image: Collection[str] = ()) -> list[Target]:
        targets = []
        for node in self._read_nodes().active(service.values):
            platform = dig(node.document, ("Description", "Platform")) or {}
            machines = read_machines(platform, emulated=node.id == self._here and self._engine.on_this_host)
            targets.append(Target(node_name(node), machines, node.id in with_image, node.id == self._here))
        return targets

    def _nodes_with(self, image: str) -> set[str]:
        """Return the IDs of the nodes that are known to have an image."""
        started = [task for task in self._tasks if dig(task, ("Status", "ContainerStatus", "ContainerID"))]
        nodes = {str(task.get("NodeID")) for task in started if dig(task, ("Spec", "ContainerSpec", "Image")) == image}
        return nodes if self._read_local_digests(image) is None else {*nodes, self._here}

    def labeled(self, step: Step, old_spec: Document) -> Step:
        """Return a step that creates or updates a service, with the digest that its new tasks pull."""
        if old_spec and same_template(old_spec, step.call.body):
            return step
        answer = self._answers.get(image_of(step.call.body), Answer(Reply.SILENT))
        return replace(step, call=replace(step.call, body=with_deployed_digest(step.call.body, answer.digest)))

    def _moved_tags(self, tags: dict[str, str], services: dict[str, Item]) -> list[str]:
        """Return warnings for the services whose tasks have another build than their tag."""
        deployed = {name: self._deployed_digests(services[name].document) for name in tags}
        # without a digest to compare, only the tag that usually moves is worth a request
        asked = {name: tag for name, tag in tags.items() if deployed[name] or familiar(tag).endswith(":latest")}
        self._ask(asked.values())
        warnings = []
        moved: dict[str, list[str]] = {}
        for name, tag in asked.items():
            answer = self._answers[tag]
            unknown = f"image {tag}: it is not known whether the tag has moved"
            if answer.reply is not Reply.FOUND:
                if deployed_digest(services[name].document["Spec"]):
                    warnings.append(f"{unknown}, since the request to its registry has failed ({answer.error}).")
            elif not deployed[name]:
                warnings.append(f"{unknown}. Set `swarm_images: {{digests: true}}` to deploy each new build.")
            elif answer.digest not in deployed[name]:
                moved.setdefault(tag, []).append(name)
        for tag, names in moved.items():
            warnings.append(moved_tag_warning(tag, names))
        return list(dict.fromkeys(warnings))

    def _deployed_digests(self, service: Document) -> Collection[str]:
        """Return the digests of the build that a service runs.

        Each new task pulls its tag, so the label of the last deploy only counts if this node cannot see all containers.
        """
        running = [task for task in self._tasks if task.get("ServiceID") == service["ID"] and is_running(task)]
        here = [task for task in running if task.get("NodeID") == self._here]
        labeled = deployed_digest(service["Spec"])
        if labeled and len(here) < len(running):
            return [labeled]
        builds = [set(digests) for digests in map(self._container_digests, here) if digests]
        if builds and set.intersection(*builds):
            return set.intersection(*builds)
        if labeled:
            return [labeled]
        return builds[0] if builds else ()

    def _container_digests(self, task: Document) -> Collection[str]:
        """Return the digests of the image of a task on this node."""
        image = self._container_images.get(dig(task, ("Status", "ContainerStatus", "ContainerID")))
        if not image:
            return ()
        return self._read_local_digests(image) or ()

    def _ask(self, images: Iterable[str]) -> None:
        unasked = sorted(set(images) - set(self._answers))
        with ThreadPoolExecutor(PARALLEL_STEPS) as pool:
            self._answers.update(zip(unasked, pool.map(self._read_answer, unasked)))

    def _read_answer(self, image: str) -> Answer:
        registry = registry_of(image)
        # one wait for each registry, whatever the number of its images
        if registry in self._silent:
            return self._silent[registry]
        call = Call("GET", f"/distribution/{image}/json", auth=self._logins.headers.get(registry, ""))
        try:
            return read_answer(json.loads(self._engine.raw(call, ANSWER_SECONDS)))
        except EngineError as error:
            return read_refusal(error)
        except EngineUnreachable:
            self._silent[registry] = Answer(Reply.SILENT, error=f"no answer within {ANSWER_SECONDS:g} s")
            return self._silent[registry]

    def _copies(self, pull: Pull, service: Item) -> Copies:
        on_a_node = bool(self._nodes_with(pull.image))
        if on_a_node or self._answers[pull.image].reply is Reply.SILENT:
            return Copies(on_a_node, only_here=False, from_registry=False)
        nodes = [node.id for node in self._read_nodes().suitable(service.values)]
        return Copies(on_a_node, nodes == [self._here], self._came_from_registry(pull))

    def _came_from_registry(self, pull: Pull) -> bool:
        """Return whether the current image of a service came from the repository of its next one."""
        if repository(pull.old_image.partition("@")[0]) != repository(pull.image.partition("@")[0]):
            return False
        # with an expired token, the registry also refuses the current image
        if pull.has_login and pull.old_digest:
            return True
        self._ask([pull.old_image])
        return self._answers[pull.old_image].reply is Reply.FOUND

    def _read_local_digests(self, image: str) -> list[str] | None:
        """Return the digests of an image of this node, or None if the node does not have it."""
        if image not in self._local_digests:
            try:
                references = self._engine.get(f"/images/{image}/json").get("RepoDigests") or ()
                self._local_digests[image] = [reference.partition("@")[2] for reference in references]
            except EngineError:
                self._local_digests[image] = None
        return self._local_digests[image]

    @cached_property
    def _tasks(self) -> Sequence[Document]:
        return self._engine.get("/tasks") or ()

    @cached_property
    def _container_images(self) -> dict[str, str]:
        return {container["Id"]: container.get("ImageID", "") for container in self._engine.get("/containers/json") or ()}
