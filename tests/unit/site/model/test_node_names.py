# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The decisions of roles call a node by its name in the inventory, which differs from its hostname."""

from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.formats import KEY
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.edge_labels import PREFIX
from ansible_collections.meshwork.swarm.plugins.plugin_utils._edge.tasks import plan_haproxy
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.readdress_role.moves import RECORD
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.readdress_role.tasks import plan_address_moves
from ansible_collections.meshwork.swarm.plugins.plugin_utils._verify.tasks import combine_test_results
from fakes.edge import with_defaults
from fakes.site import report, run_of

CHECKOUT = Path(__file__).resolve().parents[4]
HOSTNAMES = {"m1": "ip-1", "w2": "ip-2", "w3": "ip-3"}


def listed(hostnames=HOSTNAMES, **last):
    """Return the nodes of the swarm. `last` are fields of the last one."""
    nodes = []
    for number, hostname in enumerate(hostnames.values(), 1):
        role = {"role": "manager", "reachability": "reachable"} if number == 1 else {"role": "worker", "reachability": ""}
        place = {"id": f"n{number}", "hostname": hostname, "address": f"10.0.0.{number}"}
        nodes.append({**place, **role, "state": "ready", "availability": "active", "labels": {}, "leader": number == 1})
    nodes[-1].update(last)
    return nodes


def limited_run(nodes, **variables):
    """Return a run that has only read the manager."""
    info = {**report(1, "manager", hostname="ip-1"), "nodes": nodes, "networks": [], "services": [], "tasks": []}
    info["interfaces"] = {"eth0": ["10.0.0.1", "10.0.0.21"]}
    return run_of({"m1": {"live_manager_info": info, **variables}, "w2": {}, "w3": {}}, targeted=["m1"], active=["m1"])


def test_the_nodes_outside_of_a_run_have_the_names_that_limit_takes():
    assert limited_run(listed()).view["hidden"] == ["w2 (10.0.0.2)", "w3 (10.0.0.3)"]


def test_the_table_of_verify_has_the_names_of_its_results():
    probe = {"node": {"id": "n1", "hostname": "ip-1"}, "results": []}
    run = limited_run(listed(), verify_probe=probe, groups={"all": list(HOSTNAMES)})
    shown = combine_test_results(run)["report"]
    assert [row["node"] for row in shown["nodes"]] == ["m1", "w2", "w3"]
    assert [row["node"] for row in shown["untested_nodes"]] == ["w2", "w3"]


def test_readdress_names_a_node_that_is_down():
    nodes = listed({"m1": "ip-1", "m2": "ip-2", "m3": "ip-3", "w4": "ip-4"}, state="down")
    hosts = {}
    for number, node in enumerate(nodes[:3], 1):
        node.update(role="manager", reachability="reachable")
        interfaces = {"eth0": [f"10.0.0.{number}", f"10.0.0.2{number}"]}
        info = {**report(number, "manager", hostname=node["hostname"]), "interfaces": interfaces, "nodes": nodes}
        hosts[f"m{number}"] = {"live_manager_info": info}
    hosts["m2"]["swarm_address"] = "10.0.0.22"
    problems = plan_address_moves(run_of({**hosts, "w4": {}}, active=list(hosts)))["problems"]
    assert "these nodes are down and would not find them: w4 (n4)" in " ".join(problems)


def test_readdress_names_the_node_with_a_label_of_a_later_version():
    run = limited_run(listed(labels={RECORD: f"w3 worker active {KEY}=99"}))
    with pytest.raises(SwarmError, match="node w3, label"):
        plan_address_moves(run)


def edge_plan(nodes, addresses):
    ports = [{"protocol": "tcp", "target_port": 80, "published_port": 8000, "mode": "ingress"}]
    swarm = {"nodes": nodes, "services": [{"name": "web", "ports": ports, "labels": {f"{PREFIX}host": "example.org"}}], "tasks": []}
    return plan_haproxy(limited_run(nodes, __edge_variables=with_defaults(addresses=addresses), edge_swarm=swarm))


@pytest.mark.parametrize("key", ["w2", "ip-2"])
def test_edge_addresses_takes_the_name_and_the_hostname(key):
    plan = edge_plan(listed(), {key: "192.0.2.2"})
    assert "server ip-2 192.0.2.2:8000" in plan["configuration"]
    assert plan["warnings"] == []


def test_a_hostname_in_edge_addresses_does_not_also_mean_the_host_with_this_name():
    plan = edge_plan(listed({**HOSTNAMES, "w3": "w2"}), {"w2": "192.0.2.3"})
    assert "server w2 192.0.2.3:8000" in plan["configuration"]
    assert "server ip-2 10.0.0.2:8000" in plan["configuration"]


def test_a_key_of_edge_addresses_that_is_no_node_gets_a_warning():
    (warning,) = edge_plan(listed(), {"w9": "192.0.2.9"})["warnings"]
    assert warning.startswith("edge_addresses: no node is known as w9, so its address is not used.")


def test_the_edge_names_the_node_that_needs_an_address():
    nodes = listed()
    nodes[0]["address"] = ""
    assert edge_plan(nodes, {})["problems"] == ["node 'm1': '' is not an IP address. Set the address of the node in edge_addresses."]
