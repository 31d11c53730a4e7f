# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Networks on a running cluster: differences and removals are refused while services use the network."""

import pytest
from stories.machines import Machines, eventually
from stories.playing import Ansible


def overlay_names(cluster: Machines) -> set[str]:
    return set(cluster.shell(cluster.manager, "docker network ls --filter driver=overlay --format '{{.Name}}'").split())


@pytest.mark.usefixtures("unchanged")
def test_a_difference_is_refused_with_the_services_on_the_network(cluster: Machines, ansible: Ansible) -> None:
    requested = [{"name": "front", "subnets": [{"subnet": "10.20.9.0/24"}], "attachable": True}, {"name": "back", "encrypted": False}]
    message = ansible.module(cluster.manager, "networks", {"networks": requested}).refused()
    front, back = message.splitlines()
    assert front.startswith("networks[0] (front): ") and "10.20.9.0/24" in front and "10.20.1.0/24" in front
    assert "attachable" not in front
    assert "services agent, web" in front
    assert back.startswith("networks[1] (back): ") and "encrypted" in back
    assert "services api, web" in back


@pytest.mark.usefixtures("unchanged")
def test_a_network_in_use_is_not_removed(cluster: Machines, ansible: Ansible) -> None:
    message = ansible.module(cluster.manager, "networks", {"networks": [{"name": "back", "state": "absent"}]}).refused()
    assert message.startswith("network back: ") and "services api, web" in message


@pytest.mark.usefixtures("unchanged")
def test_the_ingress_network_is_not_replaced_while_services_publish_ports(cluster: Machines, ansible: Ansible) -> None:
    requested = {"subnets": [{"subnet": "10.20.8.0/24"}]}
    message = ansible.module(cluster.manager, "ingress_network", requested).refused()
    assert "10.20.8.0/24" in message and "These services publish ports through the network: web." in message
    assert "agent" not in message, "agent publishes its port in host mode"


def test_an_unused_network_is_created_removed_and_created_again(cluster: Machines, ansible: Ansible) -> None:
    def networks(check: bool = False, **options: object) -> bool:
        requested = {"networks": [{"name": "story", **options}]}
        return ansible.module(cluster.manager, "networks", requested, check=check).succeeded().only.changed

    first = {"subnets": [{"subnet": "10.20.7.0/24", "gateway": "10.20.7.254"}], "internal": True, "mtu": 1400, "labels": {"team": "blue"}}
    assert networks(check=True, **first)
    assert "story" not in overlay_names(cluster)
    assert networks(**first)
    created = cluster.inspect("network", "story")
    assert created["IPAM"]["Config"] == [{"Subnet": "10.20.7.0/24", "Gateway": "10.20.7.254"}]
    assert created["Internal"] is True
    assert created["Options"]["com.docker.network.driver.mtu"] == "1450", (
        "the option of the driver is the MTU between the nodes, 50 bytes more"
    )
    assert created["Labels"]["team"] == "blue"
    assert not networks(**first)

    assert networks(state="absent")
    eventually(lambda: overlay_names(cluster), lambda names: "story" not in names, 10, "the network is gone")
    assert not networks(state="absent")

    assert networks(subnets=[{"subnet": "10.20.6.0/24"}])
    recreated = cluster.inspect("network", "story")
    assert [each["Subnet"] for each in recreated["IPAM"]["Config"]] == ["10.20.6.0/24"]
    assert recreated["Internal"] is False and "team" not in recreated["Labels"]
    assert networks(state="absent")


def test_exclusive_removes_only_networks_of_the_collection(cluster: Machines, ansible: Ansible) -> None:
    cluster.shell(cluster.manager, "docker network create --driver overlay --subnet 10.20.5.0/24 foreign")
    listed = [{"name": "front"}, {"name": "back"}]
    try:
        ansible.module(cluster.manager, "networks", {"networks": [*listed, {"name": "story"}]}).succeeded()
        assert {"story", "foreign"} <= overlay_names(cluster)
        ansible.module(cluster.manager, "networks", {"networks": listed, "exclusive": True}).succeeded()
        eventually(
            lambda: overlay_names(cluster),
            lambda names: names == {"front", "back", "ingress", "foreign"},
            10,
            "only the own network is removed",
        )
    finally:
        cluster.shell(cluster.manager, "docker network rm foreign")
