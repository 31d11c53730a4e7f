# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which build a tag means.

    a deploy, or `force`    an application gets the newest build, and a database keeps its own
    any other run           a service keeps its build, and an application of which none has worked gets the newest one

A return to the tag of the last release that worked gets the build of that release. The services of a stack with one tag share one build.

Only the digest in its image proves which build a service runs. Without one, each new task pulls the newest build, so a release stores
that one. The label of a version 1.x only shows whether the tag has moved since.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from ..._base.core.errors import about
from ..._base.core.image_name import ImageName
from ..._base.core.plan import Problem
from ..._base.core.table import Document, Json
from ..._base.core.wording import list_names
from ..._base.old_formats.images import DEPLOYED_LABEL, labeled_digest
from ..spec.image_names import image_name_of
from .pulls import Answer, Reply, Target


@dataclass(frozen=True)
class TagUser:
    """An entry whose image has no digest, and what the swarm knows about the builds of this tag. Each digest can be empty."""

    name: str
    where: str
    image: ImageName
    stack: str = ""
    follows: bool = False
    """Whether the run is a deploy, or forces the update."""
    is_database: bool = False
    has_tag: bool = False
    """Whether the service has this tag now."""
    starts_tasks: bool = True
    deployed: str = ""
    """The digest in the image of the service."""
    labeled: str = ""
    """Without that one, the digest that the tag had at its last deploy."""
    kept: str = ""
    """The build unless it gets the newest one: its own, that of the release to which it returns, or that of its stack."""
    never_worked: bool = False
    is_local: bool = False
    """Whether the image of the service was built or loaded on the nodes, and comes from no registry."""

    @property
    def wants_newest(self) -> bool:
        return self.never_worked or (self.follows and not self.is_database)

    @property
    def asks(self) -> bool:
        """Whether the choice, or what the run says about it, depends on the registry."""
        return self.wants_newest or (self.follows and self.has_tag) or (self.starts_tasks and not self.kept)


@dataclass(frozen=True)
class Choice:
    """The digest that the entry gets. Without one, the service keeps the image that it has, or gets only the tag."""

    digest: str = ""
    refusal: Problem | None = None
    doubt: Problem | None = None
    """Set if the service should have the newest build, and the registry has not said which one that is."""
    note: str = ""


def choose(user: TagUser, answer: Answer | None, on_nodes: str = "") -> Choice:
    """Return the build of an entry. `answer` is that for its tag if it `asks`. `on_nodes` is the last build of the tag in any task."""
    newest = answer.digest if answer else ""
    if user.wants_newest and newest:
        is_running = newest == user.deployed or (newest == user.labeled and not user.starts_tasks)
        return Choice("" if is_running else newest)
    doubt = _doubt(user, answer, on_nodes) if answer else None
    if user.kept:
        return Choice("" if user.kept == user.deployed else user.kept, doubt=doubt, note=_why_it_stays(user, user.kept, newest))
    if user.deployed or not user.starts_tasks:
        return Choice(doubt=doubt, note=_why_it_stays(user, user.deployed or user.labeled, newest))
    digest = newest or on_nodes
    if user.is_database and user.has_tag and digest not in ("", user.labeled):
        reason = f"it is a database that can have run an older build of {user.image.tag}, and new tasks get the newest one"
        written = f"`image: {user.image.with_digest(digest)}`"
        fix = f"To deploy that one, write {written}. `docker image ls --digests` on the node shows the present one"
        return Choice(refusal=Problem(user.where, reason, fix))
    return Choice(digest, doubt=doubt)


def _doubt(user: TagUser, answer: Answer, on_nodes: str) -> Problem | None:
    if answer.reply is Reply.FOUND or user.is_database or not user.follows or user.is_local:
        return None
    # with a tag that is new to the swarm, each task pulls the newest build, or fails
    if not (user.has_tag or user.kept or on_nodes):
        return None
    fixes = {
        Reply.MISSING: "Push the tag again, or correct `image`",
        Reply.DENIED: "Add the registry to swarm_registries, or correct its credentials there",
        Reply.BLOCKED: "Push a build that the registry accepts, or allow this one there",
    }
    reason = f"it is not known whether the tag {user.image.tag} has moved, because the request to its registry failed ({answer.error})"
    fix = fixes.get(answer.reply, "Run the deploy again when the registry answers")
    if not (user.kept or user.deployed or user.labeled or on_nodes):
        fix += ". If you build or load the image on the nodes, set `check_image: false` in the entry"
    return Problem(user.where, reason, fix)


def uncopied_build(where: str, image: ImageName, targets: Sequence[Target], manager: str) -> Problem | None:
    """Refuse new tasks for an image that was built again on the manager, if other nodes would start them with their own copy."""
    others = sorted(target.name for target in targets if not target.is_here)
    if not others:
        return None
    reason = f"the image {image.tag} was built again on {manager}, and new tasks on {list_names(others)} would not get this build"
    copy = f"To copy it to the nodes, set `swarm_images: {{copy: [{image.repository}], copy_from: {manager}}}`"
    return Problem(where, reason, f"{copy}. If you have loaded it there, set `check_image: false` in the entry")


def _why_it_stays(user: TagUser, kept: str, newest: str) -> str:
    if not (user.is_database and kept and newest) or kept == newest:
        return ""
    fix = f"To deploy the newest one, write `image: {user.image.with_digest(newest)}`."
    return about(f"service {user.name}", f"it is a database, so it keeps its build although the tag has moved. {fix}")


def deployed_digest(spec: Document) -> str:
    """Return the digest with which a service was deployed. It is empty if the spec does not say."""
    image = image_name_of(spec)
    return image.digest or labeled_digest(spec.get("Labels") or {}, image.name)


def with_earlier_build(previous: Document, current: Document) -> Json | None:
    """Return a previous spec without a digest with that of its build, since a rollback would pull the newest one of the same tag."""
    digest, old, new = deployed_digest(previous), image_name_of(previous), image_name_of(current)
    is_unchanged = not new.digest and deployed_digest(current) in ("", digest)
    if not digest or old.digest or is_unchanged or old.tag != new.tag:
        return None
    labels = {name: text for name, text in (previous.get("Labels") or {}).items() if name != DEPLOYED_LABEL}
    container = {**previous["TaskTemplate"]["ContainerSpec"], "Image": str(ImageName(old.name, digest))}
    return {**previous, "Labels": labels, "TaskTemplate": {**previous["TaskTemplate"], "ContainerSpec": container}}
