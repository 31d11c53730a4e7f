# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""docker_gwbridge on hosts that are not in a swarm yet, checked with the docker CLI and ip."""

from collections.abc import Iterator

import pytest
from stories.machines import Machines, eventually
from stories.playing import Ansible

REQUESTED = {"subnets": [{"subnet": "172.31.240.0/24", "gateway": "172.31.240.9"}], "mtu": 1400}


@pytest.fixture
def node(machines: Machines, bare: None) -> Iterator[str]:
    """A host without docker_gwbridge."""
    name = machines.nodes[-1]
    remove = "docker network inspect docker_gwbridge >/dev/null 2>&1 && docker network rm docker_gwbridge || true"
    machines.shell(name, remove)
    yield name
    machines.leave([name])
    machines.shell(name, remove)


def test_docker_uses_a_gwbridge_that_exists_before_the_host_joins(machines: Machines, ansible: Ansible, node: str) -> None:
    ansible.module(node, "gwbridge", {**REQUESTED, "mtu": 1380}).succeeded()
    replaced = ansible.module(node, "gwbridge", {"mtu": 1400}).succeeded().only
    assert [step["action"] for step in replaced.values["steps"]] == ["remove", "create"]
    before = machines.inspect("network", "docker_gwbridge", node)
    assert before["IPAM"]["Config"] == [{"Subnet": "172.31.240.0/24", "Gateway": "172.31.240.9"}], "options that are not set stay"
    assert before["Options"] == {
        "com.docker.network.bridge.name": "docker_gwbridge",
        "com.docker.network.bridge.enable_icc": "false",
        "com.docker.network.bridge.enable_ip_masquerade": "true",
        "com.docker.network.driver.mtu": "1400",
    }

    machines.shell(node, f"docker swarm init --advertise-addr {machines.addresses[node]}")
    assert machines.inspect("network", "docker_gwbridge", node)["Id"] == before["Id"]
    assert "inet 172.31.240.9/24" in machines.shell(node, "ip addr show docker_gwbridge")
    mesh = "nsenter --net=/run/docker/netns/ingress_sbox ip link show eth1"
    eventually(
        lambda: machines.shell(node, mesh, check=False), lambda output: "mtu 1400" in output, 30, "the routing mesh is connected to it"
    )
    assert not ansible.module(node, "gwbridge", REQUESTED).succeeded().only.changed
