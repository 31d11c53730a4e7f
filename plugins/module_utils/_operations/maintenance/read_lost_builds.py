# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The services that a drain moves to nodes which cannot get their image."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from ..._base.core.item import Item
from ..._base.core.plan import Problem
from ..._base.engine.client import Engine
from ..._services.local_data.database_mounts import database_mounts
from ..._services.registries.read_builds import RunningBuilds
from ..._services.spec.image_names import image_name_of
from .data import Away
from .drain import effects
from .workload import Service

CONSENT = "To accept the downtime, add `-e swarm_allow_interruption=true`"


def lost_builds(
    engine: Engine, params: Mapping[str, Any], nodes: Sequence[Item], services: Sequence[Service], drains: Sequence[Away]
) -> list[Problem]:
    """Return a problem for each service whose tasks start elsewhere in one of these drains, although the registry has lost its build."""
    if not any(image_name_of(service.spec).digest for service in services):
        return []
    builds = RunningBuilds(engine, params, nodes, engine.get("/info")["Swarm"]["NodeID"])
    problems: dict[str, Problem] = {}
    for away in drains:
        moving = {}
        for effect in effects(nodes, services, away):
            service = effect.service
            if sum(task["NodeID"] in away for task in service.tasks) > len(effect.waiting):
                moving[service.name] = {**service.document, "Spec": service.spec}
        for name, build in builds.lost(moving.values(), without=away).items():
            problem = build.problem(f"service {name}", moving[name], needs_digest=bool(database_mounts(moving[name]["Spec"])))
            problems.setdefault(name, replace(problem, fix=f"{problem.fix}. {CONSENT}"))
    return list(problems.values())
