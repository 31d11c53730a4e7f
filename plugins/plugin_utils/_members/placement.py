# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Placement constraints, held against a node as `cluster_info` lists it, or as the inventory defines it."""

from __future__ import annotations

from collections.abc import Collection, Iterable

from ...module_utils._base.core.constraint import Constraint
from ...module_utils._base.core.table import Json
from ...module_utils._cluster.nodes.model import read_node
from ...module_utils._services.spec.placement import meets


def may_run(constraints: Iterable[str], node: Json, known_keys: Collection[str]) -> bool:
    """Return whether a node meets the constraints that have one of these keys."""
    spec = {"Role": node["role"], "Labels": node["labels"]}
    item = read_node({"ID": node.get("id", ""), "Version": {"Index": 0}, "Spec": spec, "Description": {"Hostname": node["hostname"]}})
    return all(meets(constraint, item) for constraint in constraints if Constraint.parse(constraint).key in known_keys)
