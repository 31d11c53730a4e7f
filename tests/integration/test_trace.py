# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbooks trace and mend after a node has lost the way to a task, judged by curl in the namespace of the source."""

import re
from collections.abc import Iterator
from dataclasses import dataclass

import pytest
from stories.machines import Machines
from stories.playing import Ansible

REQUESTS = 6


@dataclass(frozen=True)
class Connection:
    """A task of the service web, and the virtual IP of the service agent. The node of the task reaches one task of agent over VXLAN."""

    cluster: Machines
    node: str
    container: str
    address: str
    mac: str
    bridge: str
    entry: str

    def answered(self) -> int:
        """How many requests of the task get an answer."""
        process = self.cluster.shell(self.node, f"docker inspect -f '{{{{.State.Pid}}}}' {self.container}").strip()
        request = f"nsenter --target {process} --net curl --silent --fail --output /dev/null --max-time 5 http://{self.address}:8080/"
        return int(self.cluster.shell(self.node, f"for try in $(seq {REQUESTS}); do {request} && echo yes; done | wc -l"))

    def forget(self) -> None:
        """Delete the forwarding entry of the task on the other node."""
        self.cluster.shell(self.node, f"{self.bridge} delete {self.entry}")


@pytest.fixture
def connection(cluster: Machines) -> Iterator[Connection]:
    node, container = cluster.container("web")
    address = cluster.inspect("service", "agent")["Endpoint"]["VirtualIPs"][0]["Addr"].partition("/")[0]
    other, *_rest = (each for each in cluster.workers if each != node)
    task = cluster.containers("agent", other)[0]
    mac = cluster.shell(other, f"docker inspect -f '{{{{.NetworkSettings.Networks.front.MacAddress}}}}' {task}").strip()
    bridge = f"nsenter --net=$(find /run/docker/netns -name '*-{cluster.inspect('network', 'front')['Id'][:10]}*') bridge fdb"
    found = Connection(cluster, node, container, address, mac, bridge, f"{mac} dev vxlan0 dst {cluster.addresses[other]} self permanent")
    yield found
    cluster.shell(node, f"{bridge} replace {found.entry}")


def test_trace_ends_at_the_broken_hop_and_its_fix_works(cluster: Machines, ansible: Ansible, connection: Connection) -> None:
    """The commands that the trace shows repair the connection."""
    node = connection.node
    source = cluster.shell(node, f"docker inspect -f '{{{{.Name}}}}' {connection.container}").strip().lstrip("/")
    arguments = ("-e", f"from={source}", "-e", "to=agent:8080")

    assert connection.answered() == REQUESTS
    healthy = ansible.playbook("trace.yml", *arguments, "-e", "probe=true").succeeded()
    assert "The packet arrives on all 2 paths." in healthy.output
    assert f"to {connection.address}:8080: all answered" in healthy.output

    connection.forget()
    assert connection.answered() < REQUESTS
    broken = ansible.playbook("trace.yml", *arguments)
    assert broken.returncode
    assert re.search(rf"{node} +FDB +no entry for {connection.mac}", broken.output)
    assert f"on {node}, hop FDB (F106)" in broken.output
    fix = [line.strip() for line in broken.output.splitlines() if line.strip().startswith("nsenter ")]
    cluster.shell(node, "; ".join(fix))
    assert connection.answered() == REQUESTS


def test_mend_repairs_the_connection(ansible: Ansible, connection: Connection) -> None:
    connection.forget()
    assert connection.answered() < REQUESTS
    ansible.playbook("mend.yml").succeeded()
    assert connection.answered() == REQUESTS
