# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans a simulated site: ``planning.py HOSTS NETWORKS SERVICES``. Prints the CPU time and the peak memory as JSON.

It plans the site twice: first to create everything, and then with the result of the first plan, where nothing is left to do. It uses only
the planners, without Ansible and without an Engine. Each host plans its own kernel, firewall and Engine, so these are not included.
"""

from __future__ import annotations

import json
import resource
import sys
import time
from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / ".build" / "collections"))

from ansible_collections.meshwork.swarm.plugins.module_utils._core.item import parse_items
from ansible_collections.meshwork.swarm.plugins.module_utils._core.plan import Plan
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.address_plan import collect_host_addresses, parse_host_addresses
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.capacity import NetworkSpace
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.model import NETWORK, Networks, RequestedNetworks
from ansible_collections.meshwork.swarm.plugins.module_utils._nodes.model import NODE, Nodes, read_node
from ansible_collections.meshwork.swarm.plugins.module_utils._nodes.plan import RequestedNodes, plan_nodes
from ansible_collections.meshwork.swarm.plugins.module_utils._recreation.plan import plan_networks
from ansible_collections.meshwork.swarm.plugins.module_utils._services.model import SERVICE
from ansible_collections.meshwork.swarm.plugins.module_utils._services.plan import RequestedServices, Services, plan_services
from ansible_collections.meshwork.swarm.plugins.module_utils._site.plan import SitePlan, plan_membership, plan_site
from ansible_collections.meshwork.swarm.plugins.plugin_utils._hosts.states import Cluster, findings, read_host
from ansible_collections.meshwork.swarm.plugins.plugin_utils._site.table import render

Json = dict[str, Any]
MANAGERS = 5
MIB = 1024


def node(number: int) -> Json:
    """A node as the Engine lists it. Its label is not set yet."""
    return {
        "ID": f"id{number}",
        "Version": {"Index": 1},
        "Spec": {"Role": "manager" if number < MANAGERS else "worker", "Availability": "active", "Labels": {}},
        "Description": {"Hostname": f"host{number}", "Platform": {"OS": "linux", "Architecture": "x86_64"}},
        "Status": {"State": "ready", "Addr": address(number)},
        **({"ManagerStatus": {"Leader": number == 0, "Reachability": "reachable"}} if number < MANAGERS else {}),
    }


def address(number: int) -> str:
    return f"172.20.{number // 250}.{number % 250 + 1}"


def host(number: int) -> Json:
    """A member of the swarm as cluster_info returns it, with its addresses and one local network."""
    own, role = address(number), "manager" if number < MANAGERS else "worker"
    membership = {
        "state": "active",
        "role": role,
        "node_id": f"id{number}",
        "node_addr": own,
        "listen_addr": "0.0.0.0:2377",
        "data_path_addr": own,
        "cluster_id": "swarm" if role == "manager" else "",
        "live_manager": role == "manager",
        "error": "",
        "hostname": f"host{number}",
        "engine_version": "28.5.2",
        "restart_needed": False,
        "managers": [f"{address(manager)}:2377" for manager in range(MANAGERS)],
    }
    facts = {
        "clock": 0.0,
        "clock_offset": 0.0,
        "address_here": True,
        "address_interface": "eth0",
        "manager_addr": f"{own}:2377" if role == "manager" else "",
        "manager_addr_here": True if role == "manager" else None,
        "certificate": None,
        "routing_mesh": True,
    }
    addresses = {
        "networks": [{"name": "bridge", "interface": "docker0", "subnets": ["172.17.0.0/16"]}],
        "routes": [{"subnet": "0.0.0.0/0", "interface": "eth0"}, {"subnet": "172.20.0.0/16", "interface": "eth0"}],
        "addresses": [own, "172.17.0.1"],
        "nameservers": ["172.20.255.1"],
        "mtus": {"eth0": 1500, "docker0": 1500},
    }
    return {"membership": membership, "host": facts, "interfaces": {"eth0": [own]}, "addresses": addresses}


def site_plan(plans: Mapping[str, Plan[Any]], hosts: Mapping[str, Json], nodes: Nodes) -> SitePlan:
    """The plan of the site, and its table. The first host is the manager that has planned the swarm."""
    compared = [
        {"name": name, "info": info, "manager": info["membership"]["role"] == "manager", "advertise_addr": info["membership"]["node_addr"]}
        for name, info in hosts.items()
    ]
    listed = tuple({"id": each.id, "hostname": each.id, "role": each.values["role"], "address": "", "state": "ready"} for each in nodes)
    found = findings(Cluster(tuple(map(read_host, compared)), "host0", listed))
    shown = {
        name: {
            "steps": [step.shown() for step in plan.steps],
            "problems": list(map(str, plan.problems)),
            "warnings": list(plan.warnings),
            "pending": [],
            "results": {},
        }
        for name, plan in plans.items()
    }
    members = {name: plan_membership(info, name != "host0", info["membership"]["role"], False) for name, info in hosts.items()}
    by_host = {name: {**(shown if name == "host0" else {}), "membership": member} for name, member in members.items()}
    planned = plan_site(by_host, [str(each) for each in found])
    render(planned)
    return planned


def simulate(hosts: int, networks: int, services: int) -> None:
    """Plan the site twice. Raises SystemExit if a plan is not the expected one."""
    infos = {f"host{number}": host(number) for number in range(hosts)}
    documents = [node(number) for number in range(hosts)]
    requested_networks = [
        {"name": f"net{number}", "subnets": [{"subnet": f"10.{number // 250}.{number % 250}.0/24"}]} for number in range(networks)
    ]
    requested_services = [
        {"name": f"service{number}", "image": "shop:1", "replicas": 3, "networks": [{"name": f"net{number % networks}"}]}
        for number in range(services)
    ]
    labels = [{"id": each["ID"], "labels": {"zone": "a"}} for each in documents]
    nodes: Nodes = tuple(map(read_node, documents))
    found_networks, found_services = Networks(), Services()
    for expected in (hosts + networks + services, 0):
        variables = [{"inventory_hostname": name, "live_manager_info": info} for name, info in infos.items()]
        addresses = parse_host_addresses(**collect_host_addresses(variables))
        network_plan = plan_networks(RequestedNetworks(parse_items(NETWORK, requested_networks, "networks")), found_networks, addresses)
        current = replace(
            found_services,
            networks=frozenset(item.name for item in network_plan.after.items),
            nodes=nodes,
            spaces={item.name: NetworkSpace(item.values["subnets"], 0, 0) for item in network_plan.after.items},
        )
        plans: dict[str, Plan[Any]] = {
            "nodes": plan_nodes(RequestedNodes(parse_items(NODE, labels, "nodes", key="id")), nodes),
            "networks": network_plan,
            "services": plan_services(RequestedServices(parse_items(SERVICE, requested_services, "services")), current),
        }
        planned = site_plan(plans, infos, nodes)
        if len(planned.changes) != expected or planned.problems:
            sys.exit(f"The plan has {len(planned.changes)} changes, not {expected}. Problems: {planned.problems[:3]}")
        nodes, found_networks, found_services = (plans[name].after for name in ("nodes", "networks", "services"))


if __name__ == "__main__":
    simulate(*map(int, sys.argv[1:]))
    peak = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / MIB
    print(json.dumps({"seconds": round(time.process_time(), 2), "peak_mib": round(peak)}))
