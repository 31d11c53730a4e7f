# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the images of a host, and what a manager knows about the images of services."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from itertools import zip_longest
from typing import Any, Callable

from .._core.errors import EngineError, EngineUnreachable, OptionErrors, SwarmError
from .._core.plan import Call
from .._core.reconcile import PARALLEL_STEPS
from .._core.table import dig
from .._engine.client import Engine
from .._nodes.read import list_nodes
from .._services.image_references import reference
from .._services.registry import credentials, familiar, registry_of
from .._services.scheduling import Candidates
from .archive import chain_ids
from .plan import Images

IMAGE = ("TaskTemplate", "ContainerSpec", "Image")


def read_images(engine: Engine, with_containers: bool) -> Images:
    """The images of this host."""
    listed = engine.get("/images/json", {"digests": "true"}) or ()
    ids = {name: str(each["Id"]) for each in listed for kind in ("RepoTags", "RepoDigests") for name in each.get(kind) or ()}
    containers = engine.get("/containers/json", {"all": "true"}) or () if with_containers else ()
    used = frozenset(str(each["ImageID"]) for each in containers)
    return Images({name: identity for name, identity in ids.items() if "<none>" not in name}, used)


def read_layers(engine: Engine, info: Mapping[str, Any]) -> list[str]:
    """The chain IDs of all layers of this host. Empty if Docker needs complete archives, because containerd stores its images."""
    if any("containerd" in str(value) for _name, value in info.get("DriverStatus") or ()):
        return []
    found: dict[str, None] = {}
    for image in engine.get("/images/json") or ():
        layers = dig(engine.get(f"/images/{image['Id']}/json"), ("RootFS", "Layers")) or ()
        found.update(dict.fromkeys(chain_ids(layers)))
    return list(found)


def read_references(engine: Engine, options: Mapping[str, Any], warn: Callable[[str], None]) -> dict[str, Any]:
    """The return values of the module `image_references`. Calls `warn` for each image whose digest a registry did not return."""
    control = bool((engine.get("/info").get("Swarm") or {}).get("ControlAvailable"))
    services = sorted(engine.get("/services") or (), key=lambda each: int(each["Version"]["Index"])) if control else []
    used = [str(dig(each, (spec, *IMAGE))) for each in services for spec in ("PreviousSpec", "Spec") if dig(each, (spec, *IMAGE))]
    candidates = Candidates(list_nodes(engine) if control else ())
    tags = [each["name"] for each in options["images"] if options["digests"] and not each["copied"] and "@" not in each["name"]]
    digests = _read_digests(engine, tags, credentials(options["registries"]), warn)
    images = []
    errors = OptionErrors()
    for image in options["images"]:
        placements = zip_longest(image["constraints"], image["platforms"], fillvalue=())
        suitable = [candidates.suitable({"placement.constraints": one, "placement.platforms": other}) for one, other in placements]
        nodes = dict.fromkeys(node.id for group in suitable for node in group)
        with errors.collect():
            known = {name: image[name] for name in ("name", "copied", "id")}
            images.append({**known, "reference": reference(image, digests, used), "nodes": [*nodes]})
    errors.check()
    return {"images": images, "used": [*dict.fromkeys(used)]}


def _read_digests(engine: Engine, names: Sequence[str], auth: Mapping[str, str], warn: Callable[[str], None]) -> dict[str, str]:
    """The digests of images in their registries, by name."""

    def read(name: str) -> str | SwarmError:
        try:
            answer = engine.do(Call("GET", f"/distribution/{familiar(name)}/json", auth=auth.get(registry_of(name), "")))
        except (EngineError, EngineUnreachable) as error:
            return error
        return str(answer["Descriptor"]["digest"])

    with ThreadPoolExecutor(PARALLEL_STEPS) as pool:
        found = dict(zip(names, pool.map(read, names)))
    for name, digest in found.items():
        if isinstance(digest, SwarmError):
            warn(f"image {name}: its digest is unknown, so the nodes can run different versions. {digest}")
    return {name: digest for name, digest in found.items() if isinstance(digest, str)}
