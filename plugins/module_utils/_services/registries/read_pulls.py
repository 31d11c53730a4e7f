# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks the registries, through the Engine of the manager, for the images in a plan of services."""

from __future__ import annotations

import json
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from functools import cached_property, partial
from typing import Any

from ..._base.core.errors import EngineError, EngineUnreachable
from ..._base.core.image_name import ImageName
from ..._base.core.item import Item, grouped
from ..._base.core.plan import Call, Problem, Step
from ..._base.core.reconcile import PARALLEL_STEPS
from ..._base.core.table import Document, dig
from ..._base.engine.client import Engine
from ..._cluster.membership.model import instant
from ..._cluster.nodes.model import node_name
from ..spec.image_names import HUB, image_name_of, image_of, in_containerd, registry_of
from ..spec.model import is_job
from ..spec.scheduling import Candidates
from ..spec.tasks import created, is_running, of_iteration, same_template
from .builds import deployed_digest
from .logins import Logins
from .lost_builds import LostBuild
from .pulls import (
    Answer,
    Copies,
    Pull,
    Reply,
    Target,
    judge_architecture,
    judge_pull,
    judge_rate_limit,
    read_answer,
    read_refusal,
)
from .read_machines import read_machines

ANSWER_SECONDS = 5.0
PULL_SECONDS = 65.0
"""The wait for an image that the nodes must pull. The Engine first pings each mirror and endpoint of a registry, for up to 15 s."""


class PullTests:
    """Tests the images of one run, and knows their digests. It asks for each image once. `here` is the ID of this node."""

    def __init__(self, engine: Engine, read_nodes: Callable[[], Candidates], logins: Logins, here: str) -> None:
        self._engine = engine
        self._read_nodes = read_nodes
        self._logins = logins
        self._here = here
        self._answers: dict[str, Answer] = {}
        self._silent: dict[str, Answer] = {}
        self._on_this_node: dict[str, Document | None] = {}

    def answers(self, images: Iterable[str], seconds: float = ANSWER_SECONDS) -> Mapping[str, Answer]:
        """Ask for these images, and return all answers so far."""
        unasked = sorted(set(images) - set(self._answers))
        with ThreadPoolExecutor(PARALLEL_STEPS) as pool:
            self._answers.update(zip(unasked, pool.map(partial(self._read_answer, seconds=seconds), unasked)))
        # the registry need not be asked again for the build that it has just named
        for image in unasked:
            name, digest = ImageName.parse(image), self._answers[image].digest
            if digest and not name.digest:
                self._answers[str(name.with_digest(digest))] = self._answers[image]
        return self._answers

    def last_digest(self, tag: str) -> str:
        """Return the last build of a tag in any task, if its registry does not name one. A node that has pulled a digest lacks the tag."""
        if self.answers([tag])[tag].reply is Reply.FOUND:
            return ""
        images = [_image_of_task(task) for task in sorted(self._started, key=lambda task: str(task.get("CreatedAt")))]
        digests = [image.digest for image in images if image.digest and image.tag == tag]
        return digests[-1] if digests and not self._is_here(tag) else ""

    def lost_build(self, image: ImageName, values: Mapping[str, Any], without: Collection[str] = ()) -> LostBuild | None:
        """Return a build that the registry no longer has, if a node for a service with these values lacks it, `without` these IDs."""
        if not image.digest:
            return None
        nodes = [node for node in self._read_nodes().active(values) if node.id not in without]
        holders = self._nodes_with(str(image))
        lacking = sorted(node_name(node) for node in nodes if node.id not in holders)
        if not lacking or not self.answers([str(image)])[str(image)].is_lost:
            return None
        answer = self._answers[str(image)]
        having = sorted(node_name(node) for node in nodes if node.id in holders)
        newest = self.answers([image.tag])[image.tag].digest if image.has_tag else ""
        may_be_left = any(node.id in self._nodes_with(str(image), or_ended=True) for node in nodes)
        return LostBuild(image, lacking, having, newest, may_be_left, answer.error if answer.reply is Reply.BLOCKED else "")

    def is_known(self, image: str) -> bool:
        """Return whether a node has had an image, so that its name is no typo."""
        return bool(self._nodes_with(image, or_ended=True))

    def is_only_on_nodes(self, tag: str) -> bool:
        """Return whether an image comes from no registry, if the request for its tag has named no build."""
        answer, image = self._answers[tag], self._image_here(tag)
        if answer.reply is Reply.MISSING:
            return True
        if image is not None:
            repository = ImageName(tag).repository
            if not any(ImageName.parse(name).repository == repository for name in image.get("RepoDigests") or ()):
                return True
            # containerd also gives a digest to an image that was built or loaded
            if not in_containerd(self._engine.get("/info")):
                return False
        # the name of a local build means Docker Hub, which denies it, or which a host without internet cannot reach
        return registry_of(tag) == HUB and answer.reply in (Reply.DENIED, Reply.SILENT) and not answer.has_timed_out

    def is_built_again(self, service: Document) -> bool:
        """Return whether this node has a newer image under the tag of a service than one of its tasks."""
        name = image_name_of(service["Spec"])
        image = None if name.digest else self._image_here(name.tag)
        if image is None:
            return False
        tasks = [task for task in self._started if task.get("ServiceID") == service["ID"] and _image_of_task(task).key == name.key]
        current = of_iteration(service, tasks) if is_job(service) else filter(is_running, tasks)
        return any(self._has_older_image(task, image) for task in current)

    def _has_older_image(self, task: Document, image: Document) -> bool:
        if task.get("NodeID") == self._here:
            with suppress(EngineError):
                container = self._engine.get(f"/containers/{task['Status']['ContainerStatus']['ContainerID']}/json")
                return bool(container["Image"] != image["Id"])
        # only its own node knows the image of a container
        return created(task) < (instant(str(image.get("Created") or "")) or 0.0)

    def targets(self, service: Item, with_image: Collection[str] = ()) -> list[Target]:
        """Return the nodes on which a task of a service can start. `with_image` has the IDs of those that have its image."""
        targets = []
        for node in self._read_nodes().active(service.values):
            platform = dig(node.document, ("Description", "Platform")) or {}
            machines = read_machines(platform, emulated=node.id == self._here and self._engine.on_this_host)
            targets.append(Target(node_name(node), machines, node.id in with_image, node.id == self._here))
        return targets

    @property
    def this_node(self) -> str:
        return next(node_name(node) for node in self._read_nodes().nodes if node.id == self._here)

    def runs(self, service_id: str) -> bool:
        """Return whether a service has a task to lose."""
        return any(task.get("ServiceID") == service_id and is_running(task) for task in self._tasks)

    def pulls(self, entries: Sequence[Item], steps: Sequence[Step], current: Sequence[Item], planned: Sequence[Item]) -> list[Pull]:
        """Return the images of those entries that get new tasks or credentials. The steps lead to the `planned` services."""
        before = {service.name: service for service in current}
        after = {service.name: service for service in planned}
        specs = {step.item: step.call.body for step in steps if step.action in ("create", "update")}
        pulls = []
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
        return pulls

    def _moves(self, before: Item, after: Item) -> bool:
        """Return whether new constraints send a running task to another node."""
        if before.values["placement.constraints"] == after.values["placement.constraints"]:
            return False
        suitable = {node.id for node in self._read_nodes().suitable(after.values)}
        return any(task.get("ServiceID") == before.id and is_running(task) and task["NodeID"] not in suitable for task in self._tasks)

    def judge(self, pulls: Sequence[Pull], services: Mapping[str, Item], returning: Collection[str]) -> tuple[list[Problem], list[str]]:
        """Return at most one problem and one warning for each image, since services often share one.

        The services that are `returning` to an earlier release may try the image that its ended tasks can have left.
        """
        unasked = [pull.image for pull in pulls if pull.starts_tasks and pull.image not in self._answers]
        self.answers((image for image in unasked if not self.is_known(image)), PULL_SECONDS)
        self.answers(pull.image for pull in pulls)
        problems: dict[str, Problem] = {}
        warnings: dict[str, str] = {}
        for pull in pulls:
            verdict = self._verdict(pull, services[pull.service], pull.service in returning)
            if isinstance(verdict, Problem):
                problems.setdefault(pull.image, verdict)
            elif verdict:
                warnings.setdefault(pull.image, verdict)
        return list(problems.values()), list(warnings.values())

    def _verdict(self, pull: Pull, service: Item, is_returning: bool) -> Problem | str:
        answer = self._answers[pull.image]
        if answer.reply is Reply.FOUND:
            return self._architecture(pull, answer, service)
        holders = self._nodes_with(pull.image, or_ended=is_returning)
        if answer.reply is Reply.LIMITED:
            return judge_rate_limit(pull, answer, self.targets(service, holders))
        is_open = not holders and (answer.reply in (Reply.MISSING, Reply.DENIED) or answer.is_untrusted)
        return judge_pull(pull, answer, Copies(bool(holders), is_open and self._may_be_loaded(pull, service)))

    def _architecture(self, pull: Pull, answer: Answer, service: Item) -> Problem | str:
        if not answer.architectures or not pull.starts_tasks:
            return ""
        targets = self.targets(service)
        unfit = [target for target in targets if not target.can_run(answer)]
        if unfit and self._is_emulated(pull, service, answer):
            return ""
        return judge_architecture(pull, answer, targets, unfit) if unfit else ""

    def _is_emulated(self, pull: Pull, service: Item, answer: Answer) -> bool:
        """Return whether a task already runs an image with these architectures on a node of another one."""
        tasks = [task for task in self._tasks if task.get("ServiceID") == service.id and is_running(task)]
        nodes = {task["NodeID"] for task in tasks if str(_image_of_task(task)) == pull.old_image}
        if not any(target.has_image and not target.can_run(answer) for target in self.targets(service, nodes)):
            return False
        # the tag can have moved to the new build
        old = str(ImageName(ImageName.parse(pull.old_image).name, pull.old_digest))
        self.answers([old])
        return self._answers[old].architectures == answer.architectures

    def _nodes_with(self, image: str, or_ended: bool = False) -> set[str]:
        """Return the IDs of the nodes that have an image. After a task has ended, `docker system prune` can have removed it."""
        tasks = self._started_by_image.get(ImageName.parse(image).key, ())
        nodes = {task["NodeID"] for task in tasks if task["Status"]["State"] == "running"}
        if or_ended:
            nodes.update(task["NodeID"] for task in tasks if task["NodeID"] != self._here)
        return {*nodes, self._here} if self._is_here(image) else nodes

    def _read_answer(self, image: str, seconds: float) -> Answer:
        registry = registry_of(image)
        # one wait for each registry, whatever the number of its images
        if registry in self._silent:
            return self._silent[registry]
        call = Call("GET", f"/distribution/{image}/json", auth=self._logins.headers.get(registry, ""))
        try:
            return read_answer(json.loads(self._engine.raw(call, seconds)))
        except EngineError as error:
            answer = read_refusal(error)
        except EngineUnreachable:
            answer = Answer(Reply.SILENT, error=f"no answer within {seconds:g} s")
        if answer.has_timed_out:
            self._silent[registry] = answer
        return answer

    def _may_be_loaded(self, pull: Pull, service: Item) -> bool:
        """Return whether the tasks can get an image that the registry refuses. A manager cannot see the images of other nodes."""
        is_next_release = ImageName.parse(pull.old_image).repository == ImageName.parse(pull.image).repository
        if is_next_release and self._came_from_registry(pull):
            return False
        is_denied = self._answers[pull.image].reply is Reply.DENIED
        if is_denied and pull.inherits_login and (is_next_release or pull.registry != HUB):
            return True
        if [node.id for node in self._read_nodes().suitable(service.values)] == [self._here]:
            return False
        if is_next_release:
            return not self._is_here(pull.old_image)
        # Docker Hub denies the name of a local build. If that is a typo, the run fails later, which must cost no task
        return is_denied and not pull.stops_first

    def _came_from_registry(self, pull: Pull) -> bool:
        # with an expired token, the registry also refuses the current image
        if pull.has_login and pull.old_digest:
            return True
        self.answers([pull.old_image])
        return self._answers[pull.old_image].reply is Reply.FOUND

    def _is_here(self, image: str) -> bool:
        return self._image_here(image) is not None

    def _image_here(self, image: str) -> Document | None:
        """Return an image of this node, if it has it."""
        if image not in self._on_this_node:
            try:
                self._on_this_node[image] = self._engine.get(f"/images/{image}/json")
            except EngineError:
                self._on_this_node[image] = None
        return self._on_this_node[image]

    @cached_property
    def _tasks(self) -> Sequence[Document]:
        return self._engine.get("/tasks") or ()

    @cached_property
    def _started(self) -> Sequence[Document]:
        return [task for task in self._tasks if dig(task, ("Status", "ContainerStatus", "ContainerID"))]

    @cached_property
    def _started_by_image(self) -> Mapping[str, Sequence[Document]]:
        return grouped((_image_of_task(task).key, task) for task in self._started)


def _image_of_task(task: Document) -> ImageName:
    return ImageName.parse(str(dig(task, ("Spec", "ContainerSpec", "Image")) or ""))
