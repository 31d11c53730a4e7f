# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Pulls, loads and removes the images of a host."""

from __future__ import annotations

import itertools
from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from ..._base.core.errors import EngineError, SwarmError
from ..._base.core.image_name import ImageName
from ..._base.core.plan import Plan, Step
from ..._base.core.work import Reconciliation
from ..._base.engine import client
from ..._cluster.membership.apply_manager import apply_call
from ..registries.read_machines import read_machines
from ..registries.registry import credentials, registry_options
from ..spec.image_names import in_containerd
from .plan import Image, Images, listed_as, missing_copies, old_images, plan_images
from .read import read_digests, read_free_space, read_images, read_layers


class ImagesWork(Reconciliation[Images]):
    """The images that the services of this host need."""

    def __init__(self, module: Any) -> None:
        self.engine = client.connect(module.params)
        self.deadline = float(module.params["wait_timeout"])
        self._info = self.engine.get("/info")
        node = (self._info.get("Swarm") or {}).get("NodeID")
        entries = module.params["images"]
        self._images = [_image(entry, node) for entry in entries]
        here = [entry["pull"] and (not node or not entry["nodes"] or node in entry["nodes"]) for entry in entries]
        self.requested = [*itertools.compress(self._images, here)]
        self._prune = bool(module.params["prune"])
        self._used = module.params["used"]
        self._credentials = credentials(module.params["registries"])
        self._archive = module.params["archive"]
        self._missing: dict[str, Any] = {}
        self._loaded = False
        self._old: list[str] = []
        self._in_registry: dict[str, bool] = {}

    def read(self) -> Images:
        found = read_images(self.engine, self._prune)
        missing = [image.name for image in missing_copies(self.requested, found)]
        layers = read_layers(self.engine, self._info) if missing else []
        self._missing = {"missing": missing, "layers": layers, "free": read_free_space(self._info)}
        self._old = self._read_old(found) if self._prune else []
        untagged = [image.name for image in self.requested if image.copied and image.id and listed_as(image.reference) not in found.ids]
        arrived = [name for name in untagged if ImageName(name).tag in found.ids and (self._loaded or name not in missing)]
        architectures = {name: str(self.engine.get(f"/images/{ImageName(name).tag}/json").get("Architecture") or "") for name in arrived}
        return replace(found, architectures=architectures, machines=read_machines(self._info))

    def _read_old(self, found: Images) -> list[str]:
        """Return the old images to remove. In containerd, a build has a digest before it is pushed, so the registry must confirm it."""
        old = dict(old_images(found, self._images, self._used))
        if not in_containerd(self._info):
            return [*old]
        unknown = sorted({digest for digests in old.values() for digest in digests} - {*self._in_registry})
        confirmed, _errors = read_digests(self.engine, unknown, self._credentials)
        self._in_registry.update({digest: digest in confirmed for digest in unknown})
        return [name for name, digests in old.items() if not digests or any(map(self._in_registry.get, digests))]

    def plan(self, found: Images) -> Plan[Images]:
        return plan_images(self.requested, found, self._old, self._credentials)

    def apply(self, step: Step) -> None:
        """Apply one step. Raises SwarmError."""
        if step.action not in ("pull", "load"):
            apply_call(self.engine, step)
            return
        try:
            if step.action == "pull":
                self.engine.transfer(step.call, self.deadline)
                return
            with open(self._archive or "", "rb") as archive:
                self.engine.transfer(step.call, self.deadline, archive)
            self._loaded = True
        except EngineError as error:
            raise EngineError(f'"{step.description}" ({step.call})', error.status, error.message) from None
        except OSError as error:
            fix = f"Set it to an archive of `docker image save` with {step.item}."
            raise SwarmError(f"archive: {self._archive} cannot be read ({error.strerror}). {fix}") from None

    def show(self, state: Images) -> Mapping[str, Any]:
        return state.ids

    def results(self, state: Images) -> Mapping[str, Any]:
        return self._missing


def _image(entry: Mapping[str, Any], node: str | None) -> Image:
    """Parse an entry of `images`. Before a host has joined, it is not known whether it meets the constraints of services."""
    certain = node in entry["nodes"] or not entry["constrained"]
    return Image(entry["name"], entry["reference"] or entry["name"], entry["copied"], entry["id"], certain)


def options() -> dict[str, Any]:
    """Return the argument spec of the module."""
    names = {"type": "list", "elements": "str", "default": []}
    image = {
        "name": {"type": "str", "required": True},
        "reference": {"type": "str", "default": ""},
        "copied": {"type": "bool", "default": False},
        "id": {"type": "str", "default": ""},
        "nodes": dict(names),
        "pull": {"type": "bool", "default": True},
        "constrained": {"type": "bool", "default": False},
    }
    return {
        **client.argument_spec(),
        **client.wait_option(),
        "images": {"type": "list", "elements": "dict", "required": True, "options": image},
        "used": dict(names),
        "prune": {"type": "bool", "default": False},
        "archive": {"type": "path"},
        "layers": dict(names),
        "free": {"type": "int"},
        "registries": {"type": "list", "elements": "dict", "default": [], "options": registry_options()},
    }
