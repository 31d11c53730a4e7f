# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which build of its tag a service gets. The services of a stack that share a tag get one: the deployed one, or the newest.

Only the digest in its image proves which build a service runs. Without one, each new task pulls the newest build, so a release stores
that one. The label of a version 1.x only shows whether the tag has moved since.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from ..._base.core.errors import about
from ..._base.core.item import STACK_LABEL, Item, grouped
from ..._base.core.plan import Problem
from ..._base.core.stack import stack_of
from ..._base.core.table import Document, Json
from ..._base.core.wording import list_names
from ..._base.old_formats.images import DEPLOYED_LABEL, labeled_digest
from ..spec.image_names import familiar, image_of
from ..spec.local_data import Storage, state_of
from .pulls import Answer, Reply

FOLLOW_ALL = "With `swarm_images: {digests: true}`, each run follows all tags."


class Build(NamedTuple):
    """The digest for the new tasks of a service. If it `is_release`, it is also a reason for new tasks."""

    digest: str
    is_release: bool = False


@dataclass
class Group:
    """The entries of a stack that have one `tag` and no digest, and the services of this stack that keep the tag."""

    stack: str
    tag: str
    follows: bool
    entries: list[Item] = field(default_factory=list)
    deployed: dict[str, str] = field(default_factory=dict)
    """The digest in the image of each service, which can be empty."""
    labeled: dict[str, str] = field(default_factory=dict)
    """For each service without that digest, the one of its last deploy. It can be empty, too."""
    with_data: set[str] = field(default_factory=set)

    @property
    def digests(self) -> set[str]:
        return set(self.deployed.values()) - {""}

    @property
    def last_digests(self) -> set[str]:
        """What the tag was at the last deploy of each service."""
        return {*self.deployed.values(), *self.labeled.values()} - {""}

    @property
    def asks(self) -> bool:
        """Whether the deploy looks for a newer build. Without a digest to compare, only the tag that usually moves is worth a request."""
        return self.follows and bool(self.last_digests or (self.deployed and self.tag.endswith(":latest")))


@dataclass
class Decision:
    """By the name of the service. An `unproven` one gets the build of the registry. Its problem counts only if it gets new tasks."""

    builds: dict[str, Build] = field(default_factory=dict)
    unproven: dict[str, Group] = field(default_factory=dict)
    problems: dict[str, Problem] = field(default_factory=dict)
    warnings: dict[str, str] = field(default_factory=dict)


def find_groups(
    entries: Sequence[Item], current: Sequence[Item], tagged: Collection[str], following: Collection[str], storage: Storage
) -> list[Group]:
    """Return the groups of the `tagged` entries. Those without a stack belong together, as a stack does."""
    services = {service.name: service for service in current}
    groups: dict[tuple[str, str, bool], Group] = {}
    for entry in entries:
        if entry.name in tagged:
            labels = entry.values.get("labels") or {}
            stack = stack_of(services[entry.name].document) if entry.name in services else labels.get(STACK_LABEL, "")
            key = (stack, tag_of(entry.values["image"]), entry.name in following)
            groups.setdefault(key, Group(*key)).entries.append(entry)
    decided = {entry.name for entry in entries if entry.state == "absent" or "image" in entry.values}
    others = [service for service in current if service.name not in decided]
    for group in groups.values():
        members = [services[entry.name] for entry in group.entries if entry.name in services]
        members += [service for service in others if group.stack and stack_of(service.document) == group.stack]
        specs = {service.name: service.document["Spec"] for service in members if tag_of(service.values["image"]) == group.tag}
        group.deployed = {name: image_of(spec).partition("@")[2] for name, spec in specs.items()}
        group.labeled = {name: deployed_digest(spec) for name, spec in specs.items() if not group.deployed[name]}
        group.with_data = {name for name, spec in specs.items() if state_of(spec, storage)}
    return list(groups.values())


def decide(groups: Sequence[Group], answers: Mapping[str, Answer]) -> Decision:
    """Return the builds of the entries. `answers` has the tag of each group that `asks`."""
    decision = Decision()
    for group in groups:
        answer = answers[group.tag] if group.asks else None
        has_moved = bool(answer and answer.reply is Reply.FOUND and group.last_digests - {answer.digest})
        for entry in group.entries:
            if answer and has_moved and not group.with_data:
                decision.builds[entry.name] = Build(answer.digest, is_release=entry.name in group.deployed)
                continue
            own = group.deployed.get(entry.name, "")
            # services outside of a stack are also deployed one by one, so their builds can differ
            digests = {own} if own and not group.stack else group.digests
            if entry.name in group.labeled:
                decision.unproven[entry.name] = group
            elif len(digests) > 1:
                decision.problems[entry.name] = _several_builds(group, group.deployed)
            elif digests:
                decision.builds[entry.name] = Build(min(digests))
            else:
                decision.unproven[entry.name] = group
            if answer and entry.name in group.deployed:
                decision.warnings[entry.name] = _why_it_stays(entry.where, group.tag, own or group.labeled[entry.name], answer)
    return decision


def judge_newest(group: Group, name: str, newest: str) -> Problem | None:
    """Refuse the newest build for a service if it is new to local data, or to the other services of the stack."""
    affected = group.labeled.keys() if group.stack else group.labeled.keys() & {name}
    if unknown := sorted(other for other in affected & group.with_data if group.labeled[other] != newest):
        reason = f"{list_names(unknown)} can have used local data with an older build of {group.tag}, and new tasks get the newest one"
        fix = f"To deploy that one, write `image: {group.tag}@{newest}`. `docker image ls --digests` on the node shows the present one"
        return Problem(f"stack {group.stack}" if group.stack else f"service {name}", reason, fix)
    if group.stack and group.digests - {newest}:
        return _several_builds(group, {**group.deployed, name: newest})
    return None


def _several_builds(group: Group, deployed: Mapping[str, str]) -> Problem:
    users = grouped((digest, name) for name, digest in sorted(deployed.items()) if digest)
    builds = "; ".join(f"{digest} in {list_names(names)}" for digest, names in sorted(users.items()))
    reason = f"the tag {group.tag} runs as several builds ({builds}), so it is not clear which one new tasks need"
    fix = f"Write `image: {group.tag}@DIGEST` for each service with this tag"
    if group.stack and not group.follows:
        fix += ". Or run the playbook stack, which gives them the newest build unless one has local data"
    return Problem(f"stack {group.stack}" if group.stack else "services", reason, fix)


def _why_it_stays(where: str, tag: str, deployed: str, answer: Answer) -> str:
    """Return the warning for a service that a deploy does not give the newest build of its tag; empty if it has this one."""
    unknown = f"it is not known whether the tag {tag} has moved"
    if answer.reply is not Reply.FOUND:
        return about(where, f"{unknown}, since the request to its registry has failed ({answer.error}).") if deployed else ""
    if answer.digest == deployed:
        return ""
    fix = f"To deploy its newest build, write `image: {tag}@{answer.digest}`."
    if not deployed:
        return about(where, f"{unknown}, until its next update stores a digest. {fix}")
    return about(where, f"the tag {tag} has moved, but the service keeps its build, which runs on local data. {fix} {FOLLOW_ALL}")


def tag_of(image: str) -> str:
    """Return an image without its digest."""
    return familiar(image.partition("@")[0])


def deployed_digest(spec: Document) -> str:
    """Return the digest with which a service was deployed. It is empty if the spec does not say."""
    image, _at, digest = image_of(spec).partition("@")
    return digest or labeled_digest(spec.get("Labels") or {}, image)


def with_image(spec: Json, reference: str) -> Json:
    """Return the spec with this reference of its image, which has a digest."""
    labels = {name: text for name, text in (spec.get("Labels") or {}).items() if name != DEPLOYED_LABEL}
    container = {**spec["TaskTemplate"]["ContainerSpec"], "Image": reference}
    return {**spec, "Labels": labels, "TaskTemplate": {**spec["TaskTemplate"], "ContainerSpec": container}}


def with_earlier_build(previous: Document, current: Document) -> Json | None:
    """Return a previous spec without a digest with that of its build, since a rollback would pull the newest one of the same tag."""
    digest, tag = deployed_digest(previous), image_of(previous)
    is_unchanged = "@" not in image_of(current) and deployed_digest(current) in ("", digest)
    if not digest or "@" in tag or is_unchanged or tag_of(tag) != tag_of(image_of(current)):
        return None
    return with_image(dict(previous), f"{tag}@{digest}")
