# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Pulls, loads and removes the images of a host."""

from __future__ import annotations

import itertools
import os
import shutil
from collections.abc import Mapping
from typing import Any

from .._core.errors import EngineError, SwarmError
from .._core.plan import Plan, Step
from .._core.work import Reconciliation
from .._engine import client
from .._membership.apply_manager import apply_call
from .._services.registry import credentials, registry_options
from .plan import Image, Images, missing_copies, old_images, plan_images
from .read import read_images, read_layers


class ImagesWork(Reconciliation[Images]):
    """The images that the services of this host need."""

    def __init__(self, module: Any) -> None:
        self.engine = client.connect(module.params)
        self.deadline = float(module.params["wait_timeout"])
        self._info = self.engine.get("/info")
        node = (self._info.get("Swarm") or {}).get("NodeID")
        entries = module.params["images"]
        self._images = [Image(each["name"], each["reference"] or each["name"], each["copied"], each["id"]) for each in entries]
        here = [not node or not each["nodes"] or node in each["nodes"] for each in entries]
        self.requested = [*itertools.compress(self._images, here)]
        self._prune = bool(module.params["prune"])
        self._used = module.params["used"]
        self._credentials = credentials(module.params["registries"])
        self._archive = module.params["archive"]
        self._missing: dict[str, Any] = {}

    def read(self) -> Images:
        found = read_images(self.engine, self._prune)
        missing = [image.name for image in missing_copies(self.requested, found)]
        self._missing = {"missing": missing, "layers": read_layers(self.engine, self._info) if missing else [], "free": self._free()}
        return found

    def plan(self, found: Images) -> Plan[Images]:
        removed = [*old_images(found, self._images, self._used)] if self._prune else []
        return plan_images(self.requested, found, removed, self._credentials)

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
        except EngineError as error:
            raise EngineError(f'"{step.description}" ({step.call})', error.status, error.message) from None
        except OSError as error:
            fix = f"Set it to an archive of `docker image save` with {step.item}."
            raise SwarmError(f"archive: {self._archive} cannot be read ({error.strerror}). {fix}") from None

    def show(self, state: Images) -> Mapping[str, Any]:
        return state.ids

    def results(self, state: Images) -> Mapping[str, Any]:
        return self._missing

    def _free(self) -> int:
        """The free space for images in bytes."""
        folder = str(self._info.get("DockerRootDir") or "/")
        return shutil.disk_usage(folder if os.path.isdir(folder) else "/").free


def options() -> dict[str, Any]:
    """The argument spec of the module."""
    names = {"type": "list", "elements": "str", "default": []}
    image = {
        "name": {"type": "str", "required": True},
        "reference": {"type": "str", "default": ""},
        "copied": {"type": "bool", "default": False},
        "id": {"type": "str", "default": ""},
        "nodes": dict(names),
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
