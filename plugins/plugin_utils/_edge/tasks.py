# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The decisions of the role edge."""

from ...module_utils._base.core.table import Document, Json
from .._model.node_names import node_names
from .._model.run import Run
from .._model.tasks import decision
from .._results.common import EDGE_NODE, EDGE_SWARM
from .._results.objects import EDGE_CONFIG_FILE, EDGE_HOST
from .role import idle_endpoints, plan_host, refusal


@decision(in_any_play=True)
def plan_haproxy(run: Run) -> Json:
    """Return the files and the ports of HAProxy on this host, or the problems."""
    swarm = with_names(run, run.result(EDGE_SWARM))
    return plan_host(run.variable("__edge_variables"), swarm, run.result(EDGE_NODE), run.result(EDGE_HOST))


@decision(in_any_play=True)
def list_idle_endpoints(run: Run) -> Json:
    """Return the `endpoints` at which only another program can answer."""
    return {"endpoints": idle_endpoints(run.variable("__edge_variables"), with_names(run, run.result(EDGE_SWARM)))}


def with_names(run: Run, swarm: Document) -> Document:
    """Return what the manager listed, with the `name` that each node has in the inventory."""
    if "nodes" not in swarm:
        return swarm
    names = node_names(run, swarm["nodes"])
    hostnames = {node["hostname"] for node in swarm["nodes"]}
    nodes = []
    for node in swarm["nodes"]:
        name = names[node["id"]]
        # in edge_addresses, the hostname of another node means that node
        nodes.append(node if name in hostnames else {**node, "name": name})
    return {**swarm, "nodes": nodes}


@decision(in_any_play=True)
def explain_haproxy_refusal(run: Run) -> Json:
    """Return why the configuration was not written, as a problem."""
    return {"problems": [refusal(run.result(EDGE_CONFIG_FILE))]}


@decision(in_any_play=True)
def check_whole_inventory(_run: Run) -> Json:
    """Return nothing. Each decision first checks that the inventory is complete."""
    return {}
