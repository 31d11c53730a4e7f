# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""readdress knows from the routes of the hosts whether their containers reach each other during and after the moves."""

from typing import Any

from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.readdress_role.tasks import plan_address_moves
from fakes.site import report, run_of

NAMES = {"m1": 1, "w2": 2, "w3": 3}


def plan(wanted: dict[str, str], second: str = "", **sources: dict[str, str]) -> dict[str, Any]:
    """Each host has 10.0.0.n on eth0 and 10.0.1.n on eth1, and w2 also `second` on eth0. `sources` are routes of the user."""
    hosts, nodes = {}, []
    for name, number in NAMES.items():
        role = "manager" if number == 1 else "worker"
        info = report(number, role, managers=["10.0.0.1:2377"], hostname=name, data_path_addr=f"10.0.0.{number}")
        interfaces = {"eth0": [f"10.0.0.{number}", *([second] if second and number == 2 else [])], "eth1": [f"10.0.1.{number}"]}
        info.update(interfaces=interfaces, nodes=nodes)
        place = {"id": f"n{number}", "hostname": name, "address": f"10.0.0.{number}", "role": role, "state": "ready", "labels": {}}
        nodes.append({**place, "availability": "active", "leader": number == 1, "reachability": "reachable" if number == 1 else ""})
        routed = {f"10.0.{net}.{other}": f"10.0.{net}.{number}" for net in (0, 1) for other in (1, 2, 3, 22)}
        found = {"sources": {**routed, **sources.get(name, {})}}
        hosts[name] = {"ansible_host": f"10.0.0.{number}", "live_manager_info": info, "maintenance_found": found}
        hosts[name].update({"swarm_data_path_addr": wanted[name]} if name in wanted else {})
    return plan_address_moves(run_of(hosts, common={"readdress_allow_interruption": True}))


def test_one_node_cannot_move_to_another_network() -> None:
    problems = plan({"w2": "eth1"})["problems"]
    assert [each.partition(":")[0] for each in problems] == ["w2", "m1", "w3"]
    assert problems[0].startswith("w2: its packets to 10.0.0.1 leave with the source address 10.0.0.2, and m1 would drop")


def test_routes_of_the_user_connect_two_networks() -> None:
    routes = {"m1": {"10.0.1.2": "10.0.0.1"}, "w3": {"10.0.1.2": "10.0.0.3"}, "w2": {"10.0.0.1": "10.0.1.2", "10.0.0.3": "10.0.1.2"}}
    found = plan({"w2": "eth1"}, **routes)
    assert (found["problems"], found["_split"], found["_routes"]) == ([], False, {})


def test_the_plan_names_the_interruption_if_all_nodes_move_to_another_network() -> None:
    found = plan(dict.fromkeys(NAMES, "eth1"))
    assert (found["problems"], found["_split"], found["_routes"]) == ([], True, {})
    assert found["summary"][3].startswith("Until the last node has moved")


def test_a_second_address_of_an_interface_gets_routes() -> None:
    found = plan({"w2": "10.0.0.22"}, second="10.0.0.22")
    assert (found["problems"], found["_split"]) == ([], False)
    assert found["_routes"] == {"w2": {"10.0.0.1": "10.0.0.22", "10.0.0.3": "10.0.0.22"}}
    assert "so make this address the first one of its interface" in found["summary"][-1]
