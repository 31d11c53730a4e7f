# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Follows a packet through the evidence of all hosts. A pure function."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from ...module_utils._base.core.table import Document
from ...module_utils._diagnosis.evidence.cluster import Cluster, read_cluster
from .._doctor.checks import find_causes
from .._doctor.findings.cases import TASKS
from .inside import paths_inside
from .model import Hop, Path, ends
from .names import Destination, Source, find_destination, find_sources
from .outside import paths_outside


def trace(evidence: Mapping[str, Mapping[str, Any]], source: str, to: str) -> tuple[Path, ...]:
    """Return all paths from a source to a destination, such as "web.1" and "api:8080".

    `evidence` has the evidence of each host by its name in the inventory. Raises SwarmError if a name is not known.
    """
    cluster = read_cluster(evidence)
    destination = find_destination(cluster, to)
    paths = [path for sender in find_sources(cluster, source) for path in _paths(cluster, sender, destination)]
    cases = find_causes(cluster) if not all(path.arrives for path in paths) else ()
    return tuple(path.explained(cases) for path in paths)


def _paths(cluster: Cluster, source: Source, to: Destination) -> Iterable[Path]:
    stopped = source.task or to.task
    if stopped:
        return (Path(source.label, to.label, (_stopped(cluster, stopped),)),)
    if source.container and not source.container.document["host_network"] and not to.hosts:
        return paths_inside(cluster, source.container, to)
    return paths_outside(cluster, source, to)


def _stopped(cluster: Cluster, task: Document) -> Hop:
    """Return the path from a task that does not run. The findings about its service have the cause."""
    name = f"{task['service']}.{task['slot']}"
    seen = f"{name} does not run: its state is {task['state']}" + (f" ({task['error']})" if task["error"] else "")
    host = cluster.host_name(task["node"]) if task["node"] else "swarm"
    return ends(
        host, "task", seen, TASKS, f"Run on a manager: docker service ps --no-trunc {task['service']}", subject=f"service {task['service']}"
    )
