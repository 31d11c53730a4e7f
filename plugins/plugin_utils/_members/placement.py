# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Placement constraints, held against a node as `cluster_info` lists it, or as the inventory defines it."""

from collections.abc import Collection, Iterable, Mapping

from ...module_utils._base.core.constraint import ARCHITECTURE, ENGINE_LABELS, Constraint
from ...module_utils._base.core.item import Item
from ...module_utils._base.core.table import Document, Json
from ...module_utils._cluster.nodes.model import read_node
from ...module_utils._services.spec.placement import meets

UNREPORTED = (ENGINE_LABELS, ARCHITECTURE)


def may_run(constraints: Iterable[str], node: Json, known_keys: Collection[str]) -> bool:
    """Return whether a node meets the constraints that have one of these keys."""
    spec = {"Role": node["role"], "Labels": node["labels"]}
    item = read_node({"ID": node.get("id", ""), "Version": {"Index": 0}, "Spec": spec, "Description": {"Hostname": node["hostname"]}})
    return all(meets(constraint, item) for constraint in constraints if Constraint.parse(constraint).key in known_keys)


def service_may_run(service: Document, node: Document) -> bool:
    """Return whether no constraint is known to keep a service from a node. The module reports one that is not valid."""
    placement = service.get("placement")
    texts = placement.get("constraints") if isinstance(placement, Mapping) else ()
    parsed = [Constraint.parse(str(text)) for text in texts] if isinstance(texts, (list, tuple)) else []
    document = {
        "Spec": {"Labels": node.get("labels")},
        "Description": {"Hostname": node["hostname"], "Platform": {"OS": node.get("os", "linux")}},
        "Status": {"Addr": node["address"]},
    }
    item = Item(name=node["id"], values={"role": node.get("role", "")}, id=node["id"], document=document)
    return all(meets(str(constraint), item) for constraint in parsed if constraint.has_known_key and constraint.key not in UNREPORTED)
