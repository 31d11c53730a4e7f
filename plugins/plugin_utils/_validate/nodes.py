# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plans the services with the hosts of the inventory as the nodes of the swarm."""

from collections.abc import Sequence

from ...module_utils._base.core.constraint import HOSTNAME, NODE_LABELS, OS, ROLE, Constraint
from ...module_utils._base.core.item import Item
from ...module_utils._base.core.table import Json
from ...module_utils._cluster.nodes.model import read_node
from ...module_utils._networks.definitions.capacity import NetworkSpace
from ...module_utils._networks.definitions.subnets import Pool
from ...module_utils._services.planner.model import Services
from .._inventory.source import located
from .._inventory.templates import UNKNOWN
from .._model.run import Run
from .._roles.services_role.options import shared_volumes
from .._roles.services_role.ports import listeners_option
from .entries import Entry, with_place
from .existing import changes_existing
from .planners import module_messages
from .report import Report

INGRESS = "swarm_ingress"
"""The name of the ingress network among the entries."""
ONLY_MANAGERS = "This counts only the hosts of the inventory, which has no workers."


def check_on_nodes(run: Run, services: Sequence[Entry], networks: Sequence[Entry], report: Report) -> None:
    """Report what the planner finds only if it has nodes."""
    nodes = tuple(_node(run, name) for name in run.active)
    complete = {entry.name: entry for entry in services if not changes_existing(entry.options)}
    entries = []
    for entry in complete.values():
        if not _has_known_placement(entry.options.get("placement") or {}, nodes):
            report.skip(located(entry.place("placement"), f"service {entry.name}: only the nodes know whether they suit its placement."))
        elif entry.lost.isdisjoint(("placement", "mode")):
            entries.append(entry)
    options = {**listeners_option(run), **shared_volumes(run), "services": [entry.options for entry in entries]}
    found = module_messages("services", options, Services(nodes=nodes, spaces=_spaces(networks, len(nodes))))
    known = module_messages("services", options) if found.problems or found.warnings else found

    def placed(messages: Sequence[str], reported: Sequence[str]) -> list[str]:
        old = set(reported)
        return [with_place(entries, "services", text) for text in messages if text not in old]

    report.warn(placed(found.warnings, known.warnings))
    # a warning without nodes depends on what only they know, such as their plugins
    problems = placed(found.problems, [*known.problems, *known.warnings])
    if any(node.values["role"] == "worker" for node in nodes):
        report.refuse(problems)
    else:
        # an inventory that only deploys need not have the other nodes
        for problem in problems:
            report.skip(f"{problem} {ONLY_MANAGERS}")


def _node(run: Run, name: str) -> Item:
    own = run.site[name]
    role = own.nodes_role or ("manager" if name in run.site.groups.managers else "worker")
    labels = {key: str(value) for key, value in (own.nodes_labels or {}).items() if value is not None}
    document = {
        "ID": name,
        "Version": {"Index": 0},
        "Spec": {"Role": role, "Availability": own.nodes_availability or "active", "Labels": labels},
        "Description": {"Hostname": name, "Platform": {"OS": "linux"}},
        "Status": {"State": "ready"},
    }
    return read_node(document)


def _has_known_placement(placement: Json, nodes: Sequence[Item]) -> bool:
    return not placement.get("platforms") and all(_is_known(text, nodes) for text in placement.get("constraints") or ())


def _is_known(text: str, nodes: Sequence[Item]) -> bool:
    """Return whether the inventory says which nodes meet a constraint."""
    if UNKNOWN in text:
        return False
    constraint = Constraint.parse(text)
    if constraint.key == HOSTNAME:
        return any(node.name.lower() == constraint.value.lower() for node in nodes)
    if constraint.key != NODE_LABELS:
        return constraint.key == ROLE or (constraint.key, constraint.value.lower()) == (OS, "linux")
    labels = [node.values["labels"] for node in nodes]
    values = [own.get(constraint.label) for own in labels]
    if any(values):
        return UNKNOWN not in str(values)
    # where the inventory has the other labels, a missing one is worth a warning
    return constraint.operator == "==" and any(labels)


def _spaces(networks: Sequence[Entry], nodes: int) -> dict[str, NetworkSpace]:
    """Return the networks whose subnets the inventory has."""
    spaces = {}
    for network in networks:
        subnets = network.options.get("subnets") or ()
        pools = tuple(Pool(pool["subnet"], gateway=pool.get("gateway", ""), ip_range=pool.get("ip_range", "")) for pool in subnets)
        spaces[network.name] = NetworkSpace(pools, nodes=nodes if network.name == INGRESS else 0)
    return spaces
