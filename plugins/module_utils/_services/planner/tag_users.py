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
from ..spec.model import SERVICE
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
        service = services.get(entry.name)
        image = tag_of(entry)
        # a restart must not replace the last tasks that work with a build that has failed
        if service and entry.name in failing and entry.name in requested.force and "image" not in entry.values:
            image = ImageName(image_name_of(service.document["Spec"]).name)
        if image and entry.name not in requested.untested:
            user = _user(entry, image, service, found, entry.name in failing)
            users.append(replace(user, follows=entry.name in following))
    if all(user.has_tag or user.worked for user in users):
        return users
    decided = {entry.name for entry in requested.items if entry.state == "absent" or "image" in entry.values}
    others = [service for service in found.items if service.name not in decided and stack_of(service.document)]
    peers = [_user(Item(other.name), image_name_of(other.document["Spec"]), other, found, other.name in failing) for other in others]
    shared = _shared_builds([*users, *peers], services)
    return [user if user.has_tag or user.worked else replace(user, worked=shared.get(_group(user), "")) for user in users]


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
        return replace(user, worked=_build_of(working, image))
    user = replace(user, has_tag=True, deployed=current.digest, labeled="" if current.digest else deployed_digest(spec))
    if working is None:
        # a database that runs can already have data, although its checks have not passed
        never_worked = is_failing or not database
        return replace(user, never_worked=never_worked, worked="" if never_worked else current.digest)
    # a release that runs, or still starts, only waits for its verification
    if not is_failing:
        return replace(user, worked=current.digest)
    if image_name_of(working).tag != image.tag:
        return replace(user, never_worked=not database, worked=current.digest if database else "")
    return replace(user, worked=_build_of(working, image) or current.digest)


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
    """Return the build of each group: that of the service with the latest update."""
    working = [user for user in users if user.worked]
    return {_group(user): user.worked for user in sorted(working, key=lambda user: services[user.name].version)}
