# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the health check of a task from its container."""

from __future__ import annotations

from collections.abc import Sequence

from ..._base.core.errors import SwarmError
from ..._base.core.table import Document, dig
from ..._base.engine.client import Engine
from ..._base.engine.logs import LOG_WIDTH, printable
from .health import Health, health_check

KILLED = 137


def container_of(task: Document) -> str:
    """Return the ID of the container of a task, "" if it has none."""
    return str(dig(task, ("Status", "ContainerStatus", "ContainerID")) or "")


def read_health(engine: Engine, task: Document, here: str) -> Health | None:
    """Return the health check of a task, None if it has none. Only the node `here` shows a check of the image, and the output."""
    is_local = task.get("NodeID") == here and container_of(task)
    health = read_container_health(engine, container_of(task)) if is_local else None
    return health or _health(health_check(task["Spec"]), {}, task)


def read_container_health(engine: Engine, container_id: str) -> Health | None:
    """Return the health check of a container on this node, None if it has none or is gone."""
    try:
        container = engine.get(f"/containers/{container_id}/json")
    except SwarmError:
        return None
    config = container["Config"]
    runs = dig(container, ("State", "Health", "Log")) or [{}]
    # the stop of an unhealthy container kills the check that runs at this moment
    last_run = next((run for run in reversed(runs) if run.get("ExitCode") != KILLED), runs[-1])
    task = {"Spec": {"ContainerSpec": {"Env": config.get("Env")}}}
    return _health(dig(config, ("Healthcheck", "Test")) or (), last_run, task)


def _health(test: Sequence[str], last_run: Document, task: Document) -> Health | None:
    # the first word is CMD, CMD-SHELL or NONE. Compose can have put a value of the environment into the others
    command = " ".join(printable(" ".join(test[1:]), task))
    if not command:
        return None
    if not last_run.get("ExitCode"):
        return Health(command)
    output = " ".join(printable(str(last_run.get("Output") or ""), task)).strip()[-LOG_WIDTH:]
    result = f"exit code {last_run['ExitCode']}"
    return Health(command, f"{result}: {output}" if output else result)
