# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The name of an image, as Docker reads it (distribution/reference)."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True)
class ImageName:
    """`name` is all before the digest, as it was written. Only a `digest` says which build it is."""

    name: str
    digest: str = ""

    @classmethod
    def parse(cls, text: str) -> ImageName:
        name, _at, digest = text.partition("@")
        return cls(name, digest)

    def __str__(self) -> str:
        return f"{self.name}@{self.digest}" if self.digest else self.name

    @property
    def has_tag(self) -> bool:
        return ":" in self.name.rpartition("/")[2]

    @property
    def tag(self) -> str:
        """The name in the form that the docker CLI writes: without the host name of Docker Hub, and with a tag."""
        name = self._with_tag
        first, slash, rest = name.partition("/")
        if slash and first in ("docker.io", "index.docker.io"):
            name = rest
        return name.removeprefix("library/") if name.count("/") == 1 else name

    @property
    def repository(self) -> str:
        return self.tag.rpartition(":")[0]

    @property
    def key(self) -> str:
        """The name under which a node has the image. With a digest, the tag does not count."""
        return f"{self.repository}@{self.digest}" if self.digest else self.tag

    @property
    def _with_tag(self) -> str:
        return self.name if self.has_tag else f"{self.name}:latest"

    def with_digest(self, digest: str) -> ImageName:
        """Return one build of this tag."""
        return ImageName(self._with_tag, digest)
