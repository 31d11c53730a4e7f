# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The options that the role firewall passes to its module."""

import json
from collections.abc import Callable, Mapping
from typing import Any

import pytest

Play = Callable[..., tuple[list[str], str]]
TASKS = [{"ansible.builtin.include_role": {"name": "meshwork.swarm.firewall"}}]
ADDRESSES = [f"10.0.0.{number}" for number in (1, 2, 3)]
NODES = [
    {"id": str(number), "hostname": f"manager{number}", "role": "manager", "address": address, "state": "ready"}
    for number, address in enumerate(ADDRESSES, 1)
]


def read(state: str = "active", nodes: list[Any] | None = None, **overlays: list[str]) -> dict[str, Any]:
    """The only host of the inventory, with the result of the role live_manager."""
    membership = {"state": state, "node_id": "1", "node_addr": ADDRESSES[0], "role": "manager", "managers": [], "live_manager": bool(nodes)}
    information = {"membership": membership, "nodes": nodes or [], "overlays": {"peers": [], "encrypted": [], **overlays}}
    return {"one": {"ansible_host": ADDRESSES[0], "live_manager_info": information}}


def module_options(done: list[str]) -> Mapping[str, Any]:
    """The options of the only run of the module."""
    (line,) = [line for line in done if line.startswith("firewall ")]
    return {name: json.loads(value) for name, _sign, value in (word.partition("=") for word in line.replace(", ", ",").split()[2:])}


def test_managers_that_are_not_in_the_inventory_stay_allowed(play: Play) -> None:
    done, output = play(TASKS, hosts=read(nodes=NODES))
    assert module_options(done) == {"peers": ADDRESSES, "exclusive": True, "encrypted": False}, output
    for node in ("manager2 (manager, 10.0.0.2)", "manager3 (manager, 10.0.0.3)"):
        assert f"{node}: this node is in the swarm, but not in the inventory. The firewalls still allow it." in " ".join(output.split())


def test_they_stay_allowed_if_the_user_sets_the_peers(play: Play) -> None:
    done, output = play(TASKS, hosts=read(nodes=NODES), firewall_peers=["192.0.2.1"])
    assert module_options(done)["peers"] == ["192.0.2.1", *ADDRESSES], output


def test_esp_stays_open_for_an_encrypted_network_that_is_not_in_the_inventory(play: Play) -> None:
    done, output = play(TASKS, hosts=read(nodes=NODES, encrypted=["back"]), swarm_networks=[{"name": "front"}])
    assert module_options(done)["encrypted"] is True, output


@pytest.mark.parametrize(("state", "exclusive"), [("locked", False), ("inactive", True)])
def test_nothing_is_blocked_while_no_manager_can_list_the_nodes(play: Play, state: str, exclusive: bool) -> None:
    done, output = play(TASKS, hosts=read(state))
    assert module_options(done) == {"peers": ADDRESSES[:1], "exclusive": exclusive, "encrypted": False}, output


@pytest.mark.parametrize(
    ("variables", "published"),
    [
        ({}, {}),
        ({"swarm_published": None}, {}),
        ({"swarm_published": []}, {"published": []}),
        ({"firewall_published": []}, {"published": []}),
    ],
    ids=["not set", "null", "an empty list", "an empty list for the role"],
)
def test_rules_for_published_ports_change_only_with_a_list(play: Play, variables: dict[str, Any], published: dict[str, Any]) -> None:
    done, output = play(TASKS, hosts=read(nodes=NODES), **variables)
    assert module_options(done) == {"peers": ADDRESSES, "exclusive": True, "encrypted": False, **published}, output
