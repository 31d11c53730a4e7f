# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Follows a packet through the evidence of all hosts. A pure function."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from ...module_utils._base.core.table import Document
from ...module_utils._diagnosis.evidence.cluster import Cluster, read_cluster
from .._doctor.checks import find_causes
from .._doctor.findings.cases import TASKS, Case
from .._doctor.findings.model import HINT, Note
from .._doctor.findings.restarts import restarts_last
from .._doctor.host_checks.checks_flows import flow_hints
from .._doctor.network_checks.checks_published import untested_ports
from .inside import paths_inside
from .model import Hop, Path, ends
from .names import CLIENT, Destination, Source, find_destination, find_sources
from .outside import paths_outside


def trace(evidence: Mapping[str, Mapping[str, Any]], source: str, to: str) -> tuple[Path, ...]:
    """Return all paths from a source to a destination, such as "web.1" and "api:8080".

    `evidence` has the evidence of each host by its name in the inventory. Raises SwarmError if a name is not known.
    """
    cluster = read_cluster(evidence)
    destination = find_destination(cluster, to)
    paths = [path for sender in find_sources(cluster, source) for path in _paths(cluster, sender, destination)]
    if all(path.arrives and not path.entrance for path in paths):
        return tuple(paths)
    notes = list(untested_ports(cluster))
    cases = [replace(case, finding=restarts_last(cluster, [case.finding], notes)[0]) for case in find_causes(cluster)]
    return tuple(_with_diagnosis([path.explained(cases) for path in paths], cases, list(flow_hints(cluster)), source == CLIENT))


def _with_diagnosis(paths: Sequence[Path], cases: Sequence[Case], hints: Sequence[Note], of_client: bool) -> Iterator[Path]:
    """Add the findings and hints of the doctor for the published port of each path, unless a hop shows them."""
    shown = {(path.entrance, path.cause) for path in paths}
    for path in paths:
        ports = {path.entrance, ("", path.entrance[1])} if path.entrance and path.arrives else set()
        against = [case.finding for case in cases if ports & case.ports and (path.entrance, case.finding) not in shown]
        doubts = tuple(hint for hint in hints if ports & hint.ports)
        if against and of_client:
            end = ends(against[0].host, "doctor", against[0].seen)
            yield replace(path, hops=(*path.hops, end), cause=against[0], doubts=doubts)
        else:
            # a finding about clients need not apply to another source
            notes = (Note(HINT, each.host, each.subject, f"{each.seen} ({each.id}). {each.whole_fix}") for each in against)
            yield replace(path, doubts=(*doubts, *notes))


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
