# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Suspends the published ports of a service while the ingress network is replaced, or the service gets a new virtual IP.

A label of the service holds its ports in the meantime. So another run can restore them, even long after an interruption.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ..._base.core.formats import read_json, write_json
from ..._base.core.item import OUR_LABELS
from ..._base.core.table import Json, dig
from ..._base.old_formats.names import stored_name, stored_names

SUSPENDED_PORTS_LABEL = OUR_LABELS + "suspended-ports"
"""The label of a service that holds its EndpointSpec as JSON."""
HOLDING = "node.id!=meshwork.swarm.ports"
"""A constraint that each node meets. While it is all that differs in the template, Docker replaces no task (swarmkit: IsTaskDirty)."""


def mesh_ports(endpoint: Mapping[str, Any] | None) -> list[Json]:
    """Return the ports of an EndpointSpec that are published through the ingress network."""
    return [dict(port) for port in (endpoint or {}).get("Ports") or () if _in_mesh(port)]


def _in_mesh(port: Mapping[str, Any]) -> bool:
    return (port.get("PublishMode") or "ingress") == "ingress"


def label_name(spec: Mapping[str, Any]) -> str:
    """Return the name of the label on this service. An earlier version can have set it under another name."""
    return stored_name(SUSPENDED_PORTS_LABEL, (spec.get("Labels") or {}).__contains__)


def saved_endpoint(spec: Mapping[str, Any]) -> Json | None:
    """Return the EndpointSpec in the label. None without a label, or if it has other contents. Raises SwarmError for a newer format."""
    name = label_name(spec)
    try:
        endpoint = read_json("suspended-ports", (spec.get("Labels") or {}).get(name) or "", f"service {spec.get('Name')}, label {name}")
    except ValueError:
        return None
    return endpoint if mesh_ports(endpoint) else None


def has_suspended_ports(spec: Mapping[str, Any]) -> bool:
    """Return whether the ports of a service are suspended, and not restored yet."""
    return saved_endpoint(spec) is not None and not mesh_ports(spec.get("EndpointSpec"))


def suspend_ports(spec: Mapping[str, Any]) -> Json:
    """Return the spec without the ports on the ingress network, and with its EndpointSpec in the label."""
    endpoint = spec.get("EndpointSpec") or {}
    labels = {**_other_labels(spec), SUSPENDED_PORTS_LABEL: write_json("suspended-ports", endpoint)}
    return {**spec, "Labels": labels, "EndpointSpec": _without_mesh_ports(endpoint)}


def hold_tasks(spec: Mapping[str, Any]) -> Json:
    """Return the spec with suspended ports, for which Docker replaces no task. So the ports still answer."""
    return with_constraints(suspend_ports(spec), [*constraints_of(spec), HOLDING])


def holds_tasks(spec: Mapping[str, Any]) -> bool:
    """Return whether this is a spec of `hold_tasks`."""
    return HOLDING in constraints_of(spec)


def constraints_of(spec: Mapping[str, Any]) -> Sequence[str]:
    return dig(spec, ("TaskTemplate", "Placement", "Constraints")) or ()


def with_constraints(spec: Mapping[str, Any], constraints: Sequence[str]) -> Json:
    placement = {**(spec["TaskTemplate"].get("Placement") or {}), "Constraints": constraints}
    placement = {key: value for key, value in placement.items() if value}
    return {**spec, "TaskTemplate": {**spec["TaskTemplate"], "Placement": placement}}


def restore_ports(spec: Mapping[str, Any]) -> Json:
    """Return the spec with its suspended ports, and without the label.

    Ports that another client has published through the ingress network in the meantime are newer than the label, and stay.
    """
    if holds_tasks(spec):
        spec = with_constraints(spec, [constraint for constraint in constraints_of(spec) if constraint != HOLDING])
    labels = _other_labels(spec)
    endpoint, saved = spec.get("EndpointSpec") or {}, saved_endpoint(spec)
    if saved is None or mesh_ports(endpoint):
        return {**spec, "Labels": labels}
    if endpoint != _without_mesh_ports(saved):
        ports = [*(endpoint.get("Ports") or ()), *mesh_ports(saved)]
        saved = {**endpoint, "Ports": ports}
    return {**spec, "Labels": labels, "EndpointSpec": saved}


def _other_labels(spec: Mapping[str, Any]) -> dict[str, str]:
    return {name: value for name, value in (spec.get("Labels") or {}).items() if name not in stored_names(SUSPENDED_PORTS_LABEL)}


def _without_mesh_ports(endpoint: Mapping[str, Any]) -> Json:
    ports = [port for port in endpoint.get("Ports") or () if not _in_mesh(port)]
    remaining = {key: value for key, value in endpoint.items() if key != "Ports"}
    if ports:
        remaining["Ports"] = ports
    return remaining
