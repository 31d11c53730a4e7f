# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the controller needs to know of a plan. Unlike the diff, it has the real values, so no output may show it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass
from typing import Any, TypedDict

EFFECTS = "_effects"
ROUTE_LABELS = "io.meshwork.edge."


class Workload(TypedDict):
    """The options that decide where a service or a container answers."""

    name: str
    publish: Sequence[Mapping[str, Any]]
    labels: Mapping[str, str]
    placement: Mapping[str, Any]


@dataclass(frozen=True)
class Side:
    """The changed objects at one end of a plan. The `peers` are those in force."""

    services: Sequence[Workload] = ()
    containers: Sequence[Workload] = ()
    peers: Sequence[str] = ()


@dataclass(frozen=True)
class Effects:
    """The record of one or more plans."""

    before: Side = Side()
    after: Side = Side()


def returned_effects(module: str, before: Mapping[str, Any], after: Mapping[str, Any]) -> dict[str, Any]:
    """Return what a module adds to its result for these changed objects."""
    effects = Effects(_side(module, before), _side(module, after))
    return {} if effects == Effects() else {EFFECTS: asdict(effects)}


def _side(module: str, objects: Mapping[str, Any]) -> Side:
    if module == "firewall" and "in force" in objects:
        return Side(peers=objects["in force"]["peers"])
    if module == "services":
        return Side(services=tuple(map(_workload, objects, objects.values())))
    if module == "containers":
        return Side(containers=tuple(map(_workload, objects, objects.values())))
    return Side()


def _workload(name: str, options: Mapping[str, Any]) -> Workload:
    labels = options.get("labels") or {}
    routes = {label: str(text) for label, text in labels.items() if label.startswith(ROUTE_LABELS)}
    return Workload(name=name, publish=options.get("publish") or [], labels=routes, placement=options.get("placement") or {})
