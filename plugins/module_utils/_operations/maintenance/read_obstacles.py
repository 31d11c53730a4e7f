# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks the rule for new tasks about those that a drain starts on other nodes."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from ..._base.core.item import Item
from ..._base.core.plan import Problem
from ..._base.engine.client import Engine
from ..._services.planner.new_tasks import NewTasks
from ..._services.replacements.read import find_obstacles
from .data import Away
from .drain import effects
from .workload import Service

CONSENT = "To accept the downtime, add `-e swarm_allow_interruption=true`"


def drain_obstacles(
    engine: Engine, params: Mapping[str, Any], nodes: Sequence[Item], services: Sequence[Service], drains: Sequence[Away]
) -> list[Problem]:
    """Return why tasks that these drains move could fail. Those without room are among the `effects`, and do not move."""
    requests = []
    for away in drains:
        for effect in effects(nodes, services, away):
            service = effect.service
            if sum(task["NodeID"] in away for task in service.tasks) > len(effect.waiting):
                requests.append(NewTasks(f"service {service.name}", service.document, service.spec, without=away, is_scheduled=True))
    problems = find_obstacles(engine, params, requests, nodes)
    return [replace(problem, fix=f"{problem.fix}. {CONSENT}") for problem in dict.fromkeys(problems)]
