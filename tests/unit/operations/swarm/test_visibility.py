# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The part of the swarm that a run can read. The tests of the playbooks are in tests/unit/playbooks."""

from collections.abc import Callable
from dataclasses import replace
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._members.visibility import read_view, show_view
from fakes.growth import assert_growth

from .test_compare_hosts import healthy, listed

REQUIREMENTS = ("swarm", "members", "manager", "managers", "join", "firewalls", "nodes", "networks")


def swarm_view(inventory, run, targeted, managers, networks=()):
    return show_view(replace(read_view(inventory, run, targeted, managers), networks=tuple(networks)))


def host(number: int, **membership: Any) -> dict[str, Any]:
    """The variables of node1, the manager, or of a worker."""
    info = healthy(number)["info"]
    info["membership"].update(membership)
    return {"inventory_hostname": f"node{number}", "ansible_host": f"10.97.0.1{number}", "live_manager_info": info}


def swarm(count: int = 3) -> list[dict[str, Any]]:
    hosts = [host(number) for number in range(1, count + 1)]
    hosts[0]["live_manager_info"]["nodes"] = [listed(number) for number in range(1, count + 1)]
    return hosts


def seen(hosts: list[dict[str, Any]], *run: str, **options: Any) -> dict[str, Any]:
    """The view of a run with --limit to the hosts in `run`, or with all hosts."""
    names = list(run) or [each["inventory_hostname"] for each in hosts]
    return swarm_view(hosts, names, names, options.pop("managers", ["node1"]), **options)


def unmet(view: dict[str, Any]) -> set[str]:
    """The requirements that the run does not meet."""
    return {need for need, messages in view["missing"].items() if messages}


def test_a_run_with_all_hosts_meets_all_requirements() -> None:
    view = seen(swarm())
    assert (view["managers"], view["hidden"], set(view["missing"])) == (["node1"], [], set(REQUIREMENTS))
    assert not unmet(view)


def test_a_limited_run_names_the_hosts_to_add() -> None:
    view = seen(swarm(), "node1", "node2", networks=[{"name": "new", "subnets": [{"subnet": "10.1.0.0/24"}]}])
    assert view["hidden"] == ["node3 (10.97.0.13)"]
    assert unmet(view) == {"nodes", "networks"}
    assert all(messages[0].endswith("Add to --limit: node3.") for messages in view["missing"].values() if messages)


def test_the_node_of_a_host_that_has_just_left_is_not_hidden() -> None:
    """The swarm lists it as ready for some seconds, for example after an interrupted readdress."""
    hosts = swarm()
    hosts[2] = host(3, state="inactive", node_id="", node_addr="", managers=[])
    assert seen(hosts)["hidden"] == []


def test_a_manager_that_the_run_has_lost_is_not_blamed_on_a_limit() -> None:
    hosts = [host(1), host(2, state="inactive", node_id="", node_addr="", managers=[])]
    del hosts[0]["live_manager_info"]
    view = swarm_view(hosts, ["node2"], ["node1", "node2"], ["node1"])
    assert view["missing"]["join"] == ["node2: no manager answers, so no host can join. Run again when Ansible reaches node1."]


def test_no_host_joins_while_the_firewall_of_a_running_node_cannot_change() -> None:
    """Ansible does not reach node3. Its node counts only while it is up."""
    hosts = [*swarm(), {**host(4, state="inactive", node_id="", node_addr="", managers=[]), "inventory_hostname": "node4"}]
    names = [each["inventory_hostname"] for each in hosts]
    del hosts[2]["live_manager_info"]
    view = swarm_view(hosts, ["node1", "node2", "node4"], names, ["node1"])
    assert view["missing"]["firewalls"] == [
        "node4: the firewalls of all nodes must accept a new host before it joins. Ansible does not reach node3, but the swarm does. "
        "Correct the connection, or remove these nodes first."
    ]
    hosts[0]["live_manager_info"]["nodes"][2]["state"] = "down"
    assert not swarm_view(hosts, ["node1", "node2", "node4"], names, ["node1"])["missing"]["firewalls"]


def test_a_long_list_of_hosts_is_shortened() -> None:
    (message,) = seen(swarm(30), "node1")["missing"]["nodes"]
    assert "node11 (10.97.0.111) and 19 more. Run without --limit, which excludes 29 hosts." in message


def test_a_manager_that_did_not_answer_could_have_a_swarm() -> None:
    hosts = [{"inventory_hostname": "node1", "ansible_host": "10.97.0.11"}, host(2, state="inactive", role="", node_id="", node_addr="")]
    view = swarm_view(hosts, ["node2"], ["node1", "node2"], ["node1", "node2"])
    assert unmet(view) == {"manager", "managers"}
    assert "did not answer: node1. They could be in a swarm, so no new one is created." in view["missing"]["managers"][0]
    assert "node1 (no answer), node2 (inactive)" in view["missing"]["manager"][0]


def test_the_swarm_with_most_hosts_is_used() -> None:
    """The ansible_host of the first manager is wrong: it is the address of a live manager in another swarm."""
    hosts = swarm()
    hosts.insert(0, host(4, role="manager", live_manager=True, cluster_id="other", node_id="idx"))
    hosts[0]["live_manager_info"]["nodes"] = [{**listed(4), "id": "idx"}]
    view = seen(hosts, managers=["node4", "node1"])
    assert (view["managers"], view["all_managers"]) == (["node1"], ["node4", "node1"])
    (message,) = view["missing"]["swarm"]
    assert message.startswith("node4: this host is in another swarm (node idx")


@pytest.mark.parametrize(
    ("address", "requirements", "unlisted"),
    [
        ({"ansible_host": "10.97.0.11"}, {"members"}, []),
        ({"ansible_host": "10.97.0.99"}, {"swarm"}, ["10.97.0.11"]),
        ({"ansible_host": "manager.example.org"}, {"members"}, []),
    ],
    ids=["manager is down", "manager is not in the inventory", "manager has only a DNS name"],
)
def test_a_worker_whose_manager_does_not_answer(address: dict[str, str], requirements: set[str], unlisted: list[str]) -> None:
    view = swarm_view([{"inventory_hostname": "node1", **address}, host(2)], ["node2"], ["node1", "node2"], ["node1"])
    assert unmet(view) - {"manager", "managers"} == requirements
    assert view["unlisted"] == unlisted


def test_the_time_to_compare_200_hosts_is_linear() -> None:
    def prepare(count: int) -> Callable[[], None]:
        hosts = swarm(count)

        def compare() -> None:
            assert not unmet(seen(hosts))

        return compare

    assert_growth(prepare, 200)


def test_the_error_of_a_manager_that_cannot_be_read_is_in_the_messages() -> None:
    failed = {
        "inventory_hostname": "node1",
        "ansible_host": "10.97.0.11",
        "live_manager_info": {"msg": "No permission to access\n the socket."},
    }
    view = swarm_view([failed, host(2)], ["node2"], ["node2"], ["node1"])
    assert view["errors"] == ["node1: No permission to access the socket."]
    assert "swarm: node1 (No permission to access the socket.). Start one" in view["missing"]["manager"][0]
    assert "did not answer: node1 (No permission to access the socket.). They" in view["missing"]["managers"][0]
