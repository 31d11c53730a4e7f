# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbook site on hosts that Ansible reaches through NAT or forwarded ports."""

import pytest

from .conftest import Node, Play


@pytest.mark.parametrize("addresses", [("203.0.113.11", "203.0.113.12"), ("127.0.0.1", "127.0.0.1")], ids=["NAT", "Vagrant"])
def test_the_plan_has_the_addresses_of_the_hosts_themselves(play: Play, addresses: tuple[str, str]) -> None:
    manager, worker = ({"ansible_host": address} for address in addresses)
    done = play("site", {"m1": Node("manager", swarm="", variables=manager), "w1": Node(swarm="", variables=worker)}, "--check")
    assert done.returncode == 0, done.output
    assert "join the swarm as a worker at 10.97.0.12" in done.text
    options = {plan["name"]: plan["options"] for plan in done.of("_host_plan")["m1"]["plans"]}
    assert options["cluster"]["advertise_addr"] == "10.97.0.11"
    assert options["firewall"]["peers"] == ["10.97.0.11", "10.97.0.12"]


def test_a_wrong_swarm_address_is_the_only_problem(play: Play) -> None:
    done = play("site", {"m1": Node("manager", swarm="", variables={"swarm_address": "203.0.113.11"}), "w1": Node(swarm="")})
    assert done.returncode == 2, done.output
    assert done.text.count("203.0.113.11") == 1
    assert "Set `swarm_address: eth0` for this host" in done.text
    assert done.changes == []


def test_a_wrong_swarm_address_of_a_member_is_the_only_problem(play: Play) -> None:
    done = play("site", {"m1": Node("manager"), "w1": Node(variables={"swarm_address": "203.0.113.12"}), "w2": Node(swarm="")})
    assert done.returncode == 2, done.output
    assert done.text.count("203.0.113.12") == 1
    assert "Set `swarm_address: 10.97.0.12` for this host" in done.text
    assert "readdress" not in done.text
    assert done.changes == []
