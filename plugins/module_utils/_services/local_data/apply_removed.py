# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Docker removes a service at once, and stops its tasks later. A service that takes over its files waits for that."""

from __future__ import annotations

from collections.abc import Mapping

from ..._base.core.errors import NotReady
from ..._base.core.table import Document
from ..._base.core.waiting import look_until
from ..._base.engine.client import Engine
from ..._cluster.nodes.read import tasks_held
from ..spec.auto_pin import share_data
from ..spec.local_data import written_data
from .data_change import started_tasks


def await_removed_writers(engine: Engine, spec: Document, removed: Mapping[str, str], seconds: float) -> None:
    """Wait until no task of the `removed` services (names by ID) uses the files of a new one. Raises NotReady."""
    if not (removed and written_data(spec)):
        return

    def writers() -> list[str]:
        # the API cannot filter by a removed service
        tasks = [task for task in engine.get("/tasks") or () if task.get("ServiceID") in removed]
        sharing = [task for task in started_tasks(tasks) if share_data(spec, {"TaskTemplate": task["Spec"]})]
        held, _nodes = tasks_held(engine, sharing)
        return sorted({removed[task["ServiceID"]] for task in held})

    if names := look_until(writers, lambda found: not found, seconds):
        raise NotReady(
            f"Timed out after {seconds:g} s waiting for the tasks of the removed service {', '.join(names)}. "
            f"They still use the files of service {spec['Name']}, which is not created yet. Run again when they have stopped."
        )
