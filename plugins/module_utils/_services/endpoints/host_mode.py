# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Warns about the nodes on which a port in host mode stops answering."""

from __future__ import annotations

from collections.abc import Iterator

from ..._base.core.table import Document
from ..._base.core.wording import list_names
from ..._cluster.nodes.model import node_name, ready
from ..spec.scheduling import Candidates
from ..spec.spec import service_from_spec
from .conflicts import published
from .stopped import replicas_of


def host_mode_warnings(before: Document, after: Document, candidates: Candidates) -> Iterator[str]:
    """Yield the warnings for an update that replaces the tasks of a service."""
    ports = published(after, "host").keys()
    from_mesh = ports & published(before, "ingress")
    kept = from_mesh | (ports & published(before, "host"))
    if not kept:
        return
    name = after["Name"]
    suitable = candidates.active(service_from_spec(name, dict(after)).values)
    others = [node_name(node) for node in candidates.nodes if ready(node) and node not in suitable]
    if from_mesh and others:
        yield f"service {name}: port {' '.join(sorted(from_mesh))} stops answering on {list_names(others)}, where no task can run."
    replicas = replicas_of(after)
    if replicas and replicas < len(suitable):
        yield (
            f"service {name}: port {' '.join(sorted(kept))} then answers on {replicas} of {len(suitable)} suitable nodes, "
            "which Docker chooses again in each update. If clients use fixed nodes, set `mode: global` or placement constraints."
        )
