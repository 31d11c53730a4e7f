# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The nodes whose firewall a run cannot see. The routing mesh opens each port there, too, at the latest when they return."""

from collections.abc import Collection, Mapping, Sequence
from typing import NamedTuple

from ....module_utils._base.core.table import Document, Json
from ....module_utils._base.core.wording import list_names
from ....module_utils._cluster.nodes.stale import without_stale
from ....module_utils._services.spec.ports import Port
from ..._members.placement import service_may_run
from ..._model.node_names import node_names
from ..._model.run import Run
from ..services_role.ports import ports_of

DOWN = "the node is down"


class Nodes(NamedTuple):
    """The nodes of the swarm, by their names in the inventory. Those that it lacks are `unlisted`, and have their hostnames.

    A host that was not read can be any of the unidentified nodes. It is among the `members`, and `down` if one of these nodes is.
    `reported` has the nodes that each name can mean, and `surplus` how many of the unlisted ones certainly have no host.
    """

    members: Collection[str]
    down: Collection[str]
    unlisted: Collection[str]
    reported: Mapping[str, Sequence[Document]]
    surplus: int


def nodes_by_name(run: Run, report: Document) -> dict[str, list[Document]]:
    """Return the nodes in the report of a manager, without the stale ones. Hostnames are not unique."""
    listed = [dict(node) for node in without_stale(report.get("nodes") or ())]
    names = node_names(run, listed)
    found: dict[str, list[Document]] = {}
    for node in listed:
        found.setdefault(names[node["id"]], []).append(node)
    return found


def nodes_of(run: Run, report: Document) -> Nodes:
    """Return the nodes in the report of a manager."""
    by_name = nodes_by_name(run, report)
    unlisted = sorted(set(by_name).difference(run.names))
    unidentified = [node for name in unlisted for node in by_name[name]]
    unread = [name for name in run.names if name not in by_name and name not in run.reports] if unlisted else []
    surplus = max(0, len(unidentified) - len(unread))
    reported = {name: nodes for name, nodes in by_name.items() if surplus or name not in unlisted} | dict.fromkeys(unread, unidentified)
    down = {name for name, nodes in reported.items() if any(map(is_down, nodes))}
    return Nodes(set(reported), down, unlisted if surplus else (), reported, surplus)


def is_down(node: Document) -> bool:
    return bool(node["state"] == "down")


def opening_on(run: Run, name: str, nodes: Sequence[Document], services: Sequence[Json], ports: Sequence[Port]) -> list[Port]:
    """Return those of the ports that can open on the `nodes` of a name. A port in host mode opens only where its service can run."""
    if not nodes or all(port.mode != "host" for port in ports):
        return list(ports)
    if name in run.names:
        # the same run can give the node its role and its labels
        own = run.site[name]
        role = own.value("nodes_role") or ("manager" if name in run.site.groups.managers else "worker")
        labels = own.value("nodes_labels") or {}
        later = [{**node, "role": role, "labels": {**kept, **labels}} for node in nodes for kept in (node.get("labels") or {}, {})]
        nodes = [*nodes, *later]
    suitable = [service for service in services if any(service_may_run(service, node) for node in nodes)]
    elsewhere = ports_of(services).keys() - ports_of(suitable).keys()
    return [port for port in ports if port.mode != "host" or f"{port.published}/{port.protocol}" not in elsewhere]


def absent_problem(names: Collection[str], subjects: Sequence[str], reason: str, fix: str = "") -> str:
    """Return the refusal of new ports whose limits these nodes can lack."""
    nodes = list_names(sorted(names))
    fix = fix or f"Run the playbook site when it reaches {nodes}"
    return (
        f"{nodes}: swarm_published limits {list_names(subjects)}, but this run cannot set the limit: {reason.rstrip('. ')}. "
        f"Any client could reach the new port there. {fix}, "
        "or remove a lost node with the playbook remove_node. "
        "To accept the open port until then, run site with `--tags firewall`, and then this command with `--skip-tags firewall`."
    )
