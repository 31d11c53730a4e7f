# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The standalone containers of a node: which of them must return after a restart of Docker, and what the plan says about them."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from ..._base.core.table import Document

RESTARTED = ("always", "unless-stopped")
"""A container with another restart policy can be a job, which must not run twice."""


def container_baseline(document: Document, overlays: Sequence[str]) -> dict[str, Any]:
    """Return a running container (GET /containers/ID/json). `overlays` are the names of the networks of the swarm."""
    return {
        "name": str(document["Name"]).lstrip("/"),
        "policy": str((document["HostConfig"].get("RestartPolicy") or {}).get("Name") or "no"),
        "healthy": _health(document) == "healthy",
        "overlays": sorted(set(overlays) & set((document.get("NetworkSettings") or {}).get("Networks") or {})),
    }


def _health(document: Document) -> str:
    return str((document["State"].get("Health") or {}).get("Status") or "")


def returns(recorded: Document, availability: str) -> bool:
    """Return whether a container runs again when its node has this availability. Docker attaches none to an overlay on a drained node."""
    return recorded["policy"] in RESTARTED and not (recorded["overlays"] and availability == "drain")


def is_stopped(document: Document) -> bool:
    """Return whether Docker neither runs the container nor restarts it."""
    return document["State"]["Status"] in ("exited", "created")


def missing_containers(recorded: Sequence[Document], current: Mapping[str, Document], availability: str) -> Iterator[str]:
    """Yield what is worse than in the baseline. `current` has the containers by name. One that the user removed is not missing."""
    for container in recorded:
        name = container["name"]
        if name not in current:
            continue
        document = current[name]
        state = document["State"]
        if state["Status"] != "running" and returns(container, availability):
            reason = state.get("Error") or f"exit code {state.get('ExitCode')}"
            yield f"container {name} is {state['Status']} ({reason})"
        elif state["Status"] == "running" and container["healthy"] and _health(document) not in ("healthy", ""):
            yield f"container {name} is not healthy ({_health(document)})"


def container_notice(recorded: Document, availability: str) -> str:
    """Return what a restart of Docker does to a container."""
    if returns(recorded, availability):
        return f"is down until the node is back. The run waits until it {'is healthy' if recorded['healthy'] else 'runs'} again"
    if recorded["policy"] in RESTARTED:
        return f"stays stopped, because a drained node cannot attach it to the network {', '.join(recorded['overlays'])}"
    return f"stops, and the run does not start it again, because its restart policy is {recorded['policy']}"
