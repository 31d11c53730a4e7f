# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Refuses to stop a task whose successor can lack its image, for the modules other than `services` that replace tasks."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import replace
from typing import Any, TypeVar

from ..._base.core.plan import Plan
from ..._base.core.table import Document
from ..._base.engine.client import Engine
from ..._cluster.nodes.read import list_nodes
from ..local_data.database_mounts import database_mounts
from ..registries.read_builds import RunningBuilds
from ..spec.image_names import image_name_of

State = TypeVar("State")


def with_lost_builds(engine: Engine, params: Mapping[str, Any], here: str, plan: Plan[State], updated: Iterable[Document]) -> Plan[State]:
    """Return the plan with a problem for each of the `updated` services that runs a lost build. `here` is the ID of this node."""
    services = [service for service in updated if image_name_of(service["Spec"]).digest]
    if plan.problems or not services:
        return plan
    builds = RunningBuilds(engine, params, list_nodes(engine), here)
    running = {service["Spec"]["Name"]: service for service in services if builds.tests.runs(service["ID"])}
    problems = [
        build.problem(f"service {name}", running[name], needs_digest=bool(database_mounts(running[name]["Spec"])))
        for name, build in builds.lost(running.values()).items()
    ]
    return replace(plan, problems=tuple(problems))
