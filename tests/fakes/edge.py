# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Nodes and services for the edge, and the configuration that the role writes for them."""

from pathlib import Path

import yaml
from ansible_collections.meshwork.swarm.plugins.plugin_utils._edge.role import plan_host
from ansible_collections.meshwork.swarm.plugins.plugin_utils._edge.swarm import Swarm

CHECKOUT = Path(__file__).resolve().parents[2]
OF_1_7 = (CHECKOUT / "tests/unit/released/edge-1.7.0.cfg").read_text()
"""What version 1.7.0 wrote for `swarm()`."""


def node(number, **fields):
    names = {"id": f"id-node{number}", "hostname": f"node{number}", "address": f"10.97.0.1{number}"}
    return {**names, "state": "ready", "availability": "active", "role": "manager", **fields}


def service(name, port, mode="ingress", *constraints, **labels):
    ports = [{"target_port": 8080, "published_port": port, "protocol": "tcp", "mode": mode}]
    labels = {f"io.meshwork.edge.{key}": value for key, value in labels.items()}
    return {"name": name, "image": "app:1", "ports": ports, "publish": ports, "labels": labels, "placement": {"constraints": constraints}}


API = service("api", 8082, "host", host="api.test")
WIKI = service("wiki", 8081, host="wiki.test")
NODES = (node(1), node(2), node(3))


def swarm(*services, nodes=NODES, **places):
    """Each service has one task, on node3 unless `places` has another number."""
    services = services or (API, WIKI)
    tasks = [{"service": each["name"], "node_id": f"id-node{places.get(each['name'], 3)}"} for each in services]
    return Swarm(nodes, services, tasks)


def with_defaults(**variables):
    """Return the variables of the role without their prefix. One has no default."""
    defaults = yaml.safe_load((CHECKOUT / "roles/edge/defaults/main.yml").read_text())
    return {"redirect_to_https": None} | {name.removeprefix("edge_"): value for name, value in defaults.items()} | variables


def role_plan(state, occupied=(), node_id="", configured=None, **variables):
    variables = with_defaults(**variables)
    listed = {"membership": {"cluster_id": "swarm1"}, "nodes": state.nodes, "services": state.services, "tasks": state.tasks}
    return plan_host(variables, listed, {"membership": {"node_id": node_id}}, {"open": occupied, "configured": configured})


def written(state, **variables):
    return role_plan(state, **variables)["configuration"]
