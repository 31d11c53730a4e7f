# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Collects what decides the build of each entry whose image has only a tag."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

from ..._base.core.image_name import ImageName
from ..._base.core.item import STACK_LABEL, Item
from ..._base.core.stack import stack_of
from ..._base.core.table import Document, write
from ..local_data.database_mounts import Files
from ..registries.builds import TagUser, deployed_digest
from ..spec.image_names import image_name_of, image_of
from ..spec.model import SERVICE, is_job
from ..spec.spec import service_spec
from .model import RequestedServices, Services


def tag_of(entry: Item) -> ImageName | None:
    """Return the image of an entry, if that leaves its build open."""
    image = ImageName.parse(entry.values.get("image") or "")
    return image if entry.state == "present" and image.name and not image.digest else None


def find_tag_users(requested: RequestedServices, found: Services, following: Collection[str], failing: Collection[str]) -> list[TagUser]:
    """Return the entries that leave their build open. The tasks of the `failing` services do not run, and waiting does not help."""
    services = {service.name: service for service in found.items}
    users = []
    for entry in requested.items:
        image = tag_of(entry)
        if image and entry.name not in requested.untested:
            user = _user(entry, image, services.get(entry.name), found, entry.name in failing)
            users.append(replace(user, follows=entry.name in following))
    if all(user.has_tag and not user.never_worked for user in users):
        return users
    users = _with_jobs_following(users, services)
    decided = {entry.name for entry in requested.items if entry.state == "absent" or "image" in entry.values}
    others = [service for service in found.items if service.name not in decided and stack_of(service.document)]
    peers = [_user(Item(other.name), image_name_of(other.document["Spec"]), other, found, False) for other in others]
    shared = _shared_builds([*users, *peers], services)
    return [_with_shared(user, shared.get(_group(user), "")) for user in users]


def _user(entry: Item, image: ImageName, service: Item | None, found: Services, is_failing: bool) -> TagUser:
    database = is_database(entry, service, found)
    if service is None:
        stack = (entry.values.get("labels") or {}).get(STACK_LABEL, "")
        return TagUser(entry.name, entry.where, image, stack, is_database=database)
    user = TagUser(entry.name, entry.where, image, stack_of(service.document), is_database=database)
    spec = service.document["Spec"]
    current = image_name_of(spec)
    working = found.worked.get(entry.name, spec)
    if current.tag != image.tag:
        return replace(user, kept=_build_of(working, image))
    user = replace(user, has_tag=True, deployed=current.digest, labeled="" if current.digest else deployed_digest(spec))
    # after an earlier tag, a release that runs or still starts only waits for its verification
    never_worked = working is None or (is_failing and image_name_of(working).tag != image.tag)
    if never_worked and not database:
        return replace(user, never_worked=True)
    return replace(user, kept=current.digest)


def _with_jobs_following(users: Sequence[TagUser], services: Mapping[str, Item]) -> list[TagUser]:
    """A job does not show that a build works, so it must not hold its stack on one that has never worked."""
    groups = {_group(user) for user in users if user.stack and user.never_worked}
    jobs = {name for name, service in services.items() if is_job(service.document)}
    return [replace(user, kept="", never_worked=True) if user.name in jobs and _group(user) in groups else user for user in users]


def _with_shared(user: TagUser, shared: str) -> TagUser:
    """Give the build of its group to a service that is new to the tag, or that has never worked in its stack."""
    if not shared:
        return user
    if user.stack and not user.is_database and (user.never_worked or not user.has_tag):
        return replace(user, kept=shared, never_worked=False)
    return user if user.has_tag or user.kept else replace(user, kept=shared)


def _build_of(spec: Document | None, image: ImageName) -> str:
    """Return the digest in a spec that has this tag."""
    stored = image_name_of(spec or {})
    return stored.digest if stored.tag == image.tag else ""


def is_database(entry: Item, service: Item | None, found: Services) -> bool:
    """Return whether a service is a recognized database, with the image of its entry."""
    dumped = any(backup.dump and backup.service == entry.name for backup in found.data.backups)
    spec = service.document["Spec"] if service else service_spec(entry)
    config = found.data.running_images.get(service.id if service else "") or found.data.images.get(image_of(spec), {})
    files = Files(spec, config, dumped)
    if service and ImageName.parse(entry.values.get("image") or image_of(spec)).tag != image_name_of(spec).tag:
        files = Files(write(SERVICE, {"image": entry.values["image"]}, service.document)["Spec"], dumped=dumped)
    return bool(dumped or files.databases or files.runs_server)


def _group(user: TagUser) -> tuple[str, str, bool]:
    """Return what the services that share a build have in common. The entries without a stack belong together, as a stack does."""
    return user.stack, user.image.tag, user.is_database


def _shared_builds(users: Sequence[TagUser], services: Mapping[str, Item]) -> dict[tuple[str, str, bool], str]:
    """Return the build of each group: that of the service with the latest update, and rather of one that has the tag now."""
    keeping = [user for user in users if user.kept]
    keeping.sort(key=lambda user: (user.has_tag, services[user.name].version))
    return {_group(user): user.kept for user in keeping}
