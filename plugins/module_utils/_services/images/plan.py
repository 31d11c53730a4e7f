# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plans which images a host pulls, loads and removes."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace

from ..._base.core.image_name import ImageName
from ..._base.core.plan import Call, Plan, Problem, Step
from ..registries.pulls import architecture_of, runs_on
from ..spec.image_names import ID_LENGTH, registry_of

DEPLOYED = re.compile(f":.*-([0-9a-f]{{{ID_LENGTH}}})$")
"""The tag under which services use a copied image."""


@dataclass(frozen=True)
class Image:
    """A requested image. Services use it under its `reference`. `id` is its ID on the host from which it is `copied`.

    `certain` is false if it is not known yet whether a service will run the image on this host.
    """

    name: str
    reference: str
    copied: bool = False
    id: str = ""
    certain: bool = True


@dataclass(frozen=True)
class Images:
    """The images of a host: their IDs by tag ("nginx:1.27") and by digest ("nginx@sha256:..."), and the IDs that containers use.

    `architectures` has those of the copies that no service uses yet, by name. `machines` has the architecture of the host as in
    `uname -m`, and then those that it emulates.
    """

    ids: Mapping[str, str]
    used: frozenset[str] = frozenset()
    architectures: Mapping[str, str] = field(default_factory=dict)
    machines: tuple[str, ...] = ()


def plan_images(
    requested: Sequence[Image], found: Images, removed: Sequence[str] = (), credentials: Mapping[str, str] | None = None
) -> Plan[Images]:
    """Return the plan for a host. `removed` has the names of old images to remove."""
    missing = [image for image in requested if listed_as(image.reference) not in found.ids]
    available = [image for image in missing if image.copied and image.id]
    loaded = missing_copies(requested, found)
    steps = [pull_step(image.reference, credentials or {}) for image in missing if not image.copied]
    if loaded:
        names = ", ".join(image.name for image in loaded)
        steps.append(Step("load", names, f"load {names}", Call("POST", "/images/load"), awaits="loaded"))
    steps += [_tag(image) for image in available]
    steps += [Step("remove", name, f"remove the old image {name}", Call("DELETE", f"/images/{name}"), stage=2) for name in removed]
    after = {name: identity for name, identity in found.ids.items() if name not in removed}
    after.update({listed_as(image.reference): image.id for image in missing if image.id or not image.copied})
    warnings = [
        f"image {image.reference}: this host does not have it, and neither has the host from which it is copied. Its tasks cannot run here."
        for image in missing
        if image.copied and not image.id
    ]
    foreign = [
        (image.certain, _foreign(image, found)) for image in available if not runs_on(found.architectures.get(image.name), found.machines)
    ]
    warnings += [str(problem) for certain, problem in foreign if not certain]
    return Plan(found, replace(found, ids=after), tuple(steps), tuple(problem for certain, problem in foreign if certain), tuple(warnings))


def _foreign(image: Image, found: Images) -> Problem:
    machine = found.machines[0]
    own = architecture_of(machine)
    return Problem(
        f"image {image.name}",
        f"it is built for {found.architectures[image.name]}, and this host is {own}, so its tasks cannot start here",
        f"build it with `--platform linux/{own}`, or give its services the constraint `node.platform.arch != {machine}`",
    )


def missing_copies(requested: Sequence[Image], found: Images) -> list[Image]:
    """Return the images that must be copied to this host. Others are here under their name, and only need a tag."""
    return [
        image
        for image in requested
        if image.copied
        and image.id
        and listed_as(image.reference) not in found.ids
        and found.ids.get(ImageName(image.name).tag) != image.id
    ]


def listed_as(reference: str) -> str:
    """Return the key of an image in Images. With a digest, the tag does not count."""
    return ImageName.parse(reference).key


def pull_step(reference: str, credentials: Mapping[str, str]) -> Step:
    """Return the step that pulls an image. `credentials` has the header for each registry."""
    image = ImageName.parse(reference)
    query = {"fromImage": image.repository, "tag": image.digest or image.tag.rpartition(":")[2]}
    call = Call("POST", "/images/create", query, auth=credentials.get(registry_of(image.name), ""))
    return Step("pull", reference, f"pull {reference}", call, stage=1)


def _tag(image: Image) -> Step:
    name, _colon, tag = image.reference.rpartition(":")
    call = Call("POST", f"/images/{ImageName(image.name).tag}/tag", {"repo": name, "tag": tag})
    return Step("tag", image.reference, f"tag {image.name} as {image.reference}", call)


def old_images(found: Images, images: Sequence[Image], used: Collection[str]) -> Iterator[tuple[str, tuple[str, ...]]]:
    """Yield the names of other versions of these images that no container on the host uses, and that are not in `used`.

    Each comes with its digests, unless it is a copy. Images that only this host can have are left out, such as a new build that is not
    deployed yet.
    """
    kept = {listed_as(name) for name in used}
    kept.update(listed_as(name) for image in images for name in (image.name, image.reference))
    requested = {ImageName.parse(image.name).repository: image for image in images}
    for identity in dict.fromkeys(found.ids.values()):
        names = [name for name, image_id in found.ids.items() if image_id == identity]
        if identity in found.used or kept & {*names}:
            continue
        digests = tuple(name for name in names if ImageName.parse(name).digest)
        # without its last tag, Docker removes the image with its digests
        tags = [name for name in names if name not in digests]
        for name in tags or names:
            image = requested.get(ImageName.parse(name).repository)
            if not image:
                continue
            if image.copied and _deployed(names, identity, image, found):
                yield name, ()
            elif not image.copied and digests:
                yield name, digests


def _deployed(names: Sequence[str], identity: str, image: Image, found: Images) -> bool:
    """Return whether one of the names is a reference that services have used for a copy, and not a tag that ends with a commit of Git.

    The two image stores of Docker give an image different IDs. A host with another ID than the source has only copies.
    """
    endings = [match[1] for match in map(DEPLOYED.search, names) if match]
    only_copies = bool(image.id) and found.ids.get(ImageName(image.name).tag, image.id) != image.id
    return any(only_copies or identity.rpartition(":")[2].startswith(ending) for ending in endings)


def chain_ids(layers: Iterable[str]) -> Iterator[str]:
    """Yield the IDs under which Docker stores the layers of an image.

    They depend on the layers below (OCI image specification, ChainID).
    """
    chain = ""
    for layer in layers:
        chain = f"sha256:{hashlib.sha256(f'{chain} {layer}'.encode()).hexdigest()}" if chain else layer
        yield chain
