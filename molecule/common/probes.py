# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the tests of the topologies ask a host, with the docker CLI, ip and busybox."""

import json
from typing import Any

import pytest
from stories.machines import eventually
from testinfra.host import Host

on_each_node = pytest.mark.parametrize("name", ["node1", "node2"])
in_both_directions = pytest.mark.parametrize(("name", "peer"), [("node1", "node2"), ("node2", "node1")])


def task(host: Host, service: str) -> str:
    """The ID of the only container of a service on the host. It is also its hostname."""
    label = f"label=com.docker.swarm.service.name={service}"
    (container,) = host.check_output("docker ps --quiet --filter %s", label).split()
    return container


def address(host: Host, container: str, prefix: str) -> str:
    """The only address with this prefix that the kernel shows in a container."""
    lines = host.check_output("docker exec %s ip -4 -o address", container).splitlines()
    addresses = [line.split()[3].partition("/")[0] for line in lines]
    (found,) = [each for each in addresses if each.startswith(prefix)]
    return found


def fetch(host: Host, container: str, target: str) -> str:
    """The answer that a container gets from port 8080 of a target. A new name needs some seconds to reach all nodes."""
    command = f"docker exec {container} timeout 10 wget -q -O - http://{target}:8080/"
    return eventually(lambda: host.run(command).stdout.strip(), bool, 60, f"{target} answers")


def overlay_namespace(host: Host, network_id: str) -> str:
    """The path of the namespace of a network, or "". Its folder and the rest of its name depend on the Engine."""
    return host.check_output("find /run/docker/netns -name %s", f"*-{network_id[:10]}*")


def vxlan(host: Host, network: str) -> dict[str, Any]:
    """The MTU, the VNI (``id``) and the port of the VXLAN interface of a network."""
    namespace = overlay_namespace(host, host.check_output("docker network inspect --format '{{.Id}}' %s", network))
    (link,) = json.loads(host.check_output(f"nsenter --net={namespace} ip -d -j link show type vxlan"))
    return {"mtu": link["mtu"], **link["linkinfo"]["info_data"]}
