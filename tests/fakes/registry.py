# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The registries behind GET /distribution/IMAGE/json of the fake Engine."""

import base64
import hashlib
import json
from dataclasses import dataclass, field
from typing import Any

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.image_names import HUB, registry_of

from .refusal import Refusal


@dataclass
class Registry:
    """Has all images but the `missing` ones. If it has `passwords`, it wants one of them.

    A new entry in `builds` moves a tag. `error` is raised in place of each answer.
    An image of Docker Hub has a digest only if it is in `builds` or with `hub_has_digests`, so that other tests find its plain name.
    """

    passwords: set[str] = field(default_factory=set)
    hub_has_digests: bool = False
    missing: set[str] = field(default_factory=set)
    builds: dict[str, str] = field(default_factory=dict)
    architectures: dict[str, list[str]] = field(default_factory=dict)
    error: Exception | None = None
    asked: list[str] = field(default_factory=list)

    def inspect(self, call: Call) -> dict[str, Any]:
        """Return the descriptor of an image."""
        image = call.path.removeprefix("/distribution/").removesuffix("/json")
        self.asked.append(image)
        if self.error:
            raise self.error
        if self.passwords and not call.auth:
            raise Refusal(500, f'Head "https://{image}": no basic auth credentials')
        if self.passwords and json.loads(base64.urlsafe_b64decode(call.auth))["password"] not in self.passwords:
            raise Refusal(401, "unauthorized: authentication required")
        if image in self.missing:
            raise Refusal(404, "manifest unknown: manifest unknown")
        platforms = [{"architecture": name, "os": "linux"} for name in self.architectures.get(image.partition("@")[0], ())]
        digest = "sha256:" + hashlib.sha256(self.builds.get(image, image).encode()).hexdigest()
        has_digest = self.hub_has_digests or image in self.builds or registry_of(image) != HUB
        return {"Platforms": platforms or None, "Descriptor": {"digest": digest if has_digest else ""}}
