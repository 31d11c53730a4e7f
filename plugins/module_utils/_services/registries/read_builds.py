# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks the registries for the builds of running services, for the modules that do not define these."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import Any

from ..._base.core.context import Context
from ..._base.core.item import Item
from ..._base.core.table import Document, Json
from ..._base.engine.client import Engine
from ..spec.image_names import image_name_of
from ..spec.model import read_service
from ..spec.scheduling import Candidates
from .logins import Logins
from .lost_builds import LostBuild
from .pulls import Reply
from .read_pulls import PullTests
from .registry import credentials


class RunningBuilds:
    """`params` are the options of the module, and `here` is the ID of this node."""

    def __init__(self, engine: Engine, params: Mapping[str, Any], nodes: Sequence[Item], here: str) -> None:
        candidates = Candidates(nodes)
        self.tests = PullTests(engine, lambda: candidates, Logins(credentials(Context.of(params).registries)), here)

    def lost(self, services: Iterable[Document], without: Collection[str] = ()) -> dict[str, LostBuild]:
        """Return the builds that the registry has lost and a node lacks, by service. The nodes `without` get no task."""
        items = [read_service(service) for service in services]
        builds = {item.name: self.tests.lost_build(image_name_of(item.document["Spec"]), item.values, without) for item in items}
        return {name: build for name, build in builds.items() if build}

    def states(self, services: Sequence[Document]) -> dict[str, Json]:
        """Return what the registries say about each service with a digest, unless that is the newest build of its tag."""
        images = {service["Spec"]["Name"]: image_name_of(service["Spec"]) for service in services}
        stored = {name: image for name, image in images.items() if image.digest}
        tags = {name: image.tag if image.has_tag else str(image) for name, image in stored.items()}
        answers = self.tests.answers(tags.values())
        old = {name: image for name, image in stored.items() if answers[tags[name]].digest != image.digest}
        # a registry that does not answer for the tag is not asked again
        answered = [name for name in old if answers[tags[name]].reply is Reply.FOUND or answers[tags[name]].is_lost]
        answers = self.tests.answers(str(old[name]) for name in answered)
        lost = self.lost(service for service in services if service["Spec"]["Name"] in answered)
        return {
            name: {
                "is_unknown": name not in answered,
                "has_moved": image.has_tag and bool(answers[tags[name]].digest),
                "is_lost": name in answered and answers[str(image)].is_lost,
                "lacking": list(lost[name].lacking) if name in lost else [],
            }
            for name, image in old.items()
        }
