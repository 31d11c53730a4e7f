# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads what the module `image_references` returns."""

from __future__ import annotations

from collections.abc import Mapping
from itertools import zip_longest
from typing import Any, Callable

from ..._base.core.errors import OptionErrors
from ..._base.core.image_name import ImageName
from ..._base.core.table import dig
from ..._base.engine.client import Engine
from ..._cluster.nodes.read import list_nodes
from ..registries.image_references import reference
from ..registries.registry import credentials
from ..spec.image_names import image_name_of
from ..spec.scheduling import Candidates
from .read import read_digests

KEEP, DIFFER = "services keep the digest that they have", "the nodes can run different versions"
IMAGE = ("TaskTemplate", "ContainerSpec", "Image")


def read_references(engine: Engine, options: Mapping[str, Any], warn: Callable[[str], None]) -> dict[str, Any]:
    """Return the results of the module `image_references`. Call `warn` for each image whose digest a registry did not return."""
    control = bool((engine.get("/info").get("Swarm") or {}).get("ControlAvailable"))
    services = []
    if control:
        services = sorted(engine.get("/services") or (), key=lambda service: int(service["Version"]["Index"]))
    of_specs = [dig(service, (spec, *IMAGE)) for service in services for spec in ("PreviousSpec", "Spec")]
    used = [str(name) for name in of_specs if name]
    candidates = Candidates(list_nodes(engine) if control else ())
    names = [image["name"] for image in options["images"] if options["digests"] and not image["copied"]]
    tags = [name for name in names if not ImageName.parse(name).digest]
    digests, failures = read_digests(engine, tags, credentials(options["registries"]))
    current = [image_name_of(service["Spec"]) for service in services]
    pinned = {image.tag for image in current if image.digest}
    kept = [name for name in failures if ImageName(name).tag in pinned]
    for name, error in failures.items():
        warn(f"image {name}: its digest is unknown, so {KEEP if name in kept else DIFFER}. {error}")
    images = []
    errors = OptionErrors()
    for image in options["images"]:
        placements = [*zip_longest(image["constraints"], image["platforms"], fillvalue=())]
        suitable = [candidates.suitable({"placement.constraints": one, "placement.platforms": other}) for one, other in placements]
        nodes = dict.fromkeys(node.id for group in suitable for node in group)
        with errors.collect():
            known = {name: image[name] for name in ("name", "copied", "id")}
            known.update(pull=image["name"] not in kept, constrained=bool(placements) and all(map(any, placements)))
            images.append({**known, "reference": reference(image, digests, used), "nodes": [*nodes]})
    errors.check()
    return {"images": images, "used": [*dict.fromkeys(used)]}
