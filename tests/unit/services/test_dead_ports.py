# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The published ports that Docker accepts, although they never answer."""

from __future__ import annotations

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.dead_ports import dead_ports

NETWORKS = [
    {"Id": f"id-{name}", "Name": name, "Driver": driver, "Internal": internal}
    for name, driver, internal in (
        ("front", "overlay", False),
        ("back", "overlay", True),
        ("lan", "macvlan", False),
        ("closed-lan", "macvlan", True),
        ("wire", "ipvlan", False),
        ("nat", "bridge", False),
        ("fabric", "acme/net:latest", False),
    )
]


def host(published, target=8080, protocol="tcp"):
    return {"PublishedPort": published, "TargetPort": target, "Protocol": protocol, "PublishMode": "host"}


MESH = {**host(9000), "PublishMode": "ingress"}


@pytest.mark.parametrize(
    ("networks", "ports", "dead", "reason"),
    [
        ([], [host(80), host(81)], [80], "only one port in host mode to each target port, here 81"),
        ([], [host(81), host(80)], [81], "here 80"),
        ([], [host(80), host(81, protocol="udp"), host(82, 8081), MESH], [], ""),
        (["host"], [host(80), host(8080)], [80], "on the network host"),
        (["id-back"], [host(80)], [80], "only internal networks (back)"),
        (["back"], [host(80), MESH], [], ""),
        (["back", "front"], [host(80)], [], ""),
        (["lan"], [host(80)], [80], "macvlan network lan"),
        (["front", "wire"], [host(80), MESH], [80], "ipvlan network wire"),
        (["front", "closed-lan"], [host(80)], [], ""),
        (["lan", "bridge"], [host(80)], [], ""),
        (["nat", "lan"], [host(80)], [80], "macvlan network lan"),
        (["back", "fabric"], [host(80)], [], ""),
        (["lan", "unknown"], [host(80)], [], ""),
    ],
)
def test_a_port_in_host_mode_needs_a_bridge_as_its_gateway_and_its_own_target(networks, ports, dead, reason):
    spec = {"TaskTemplate": {"Networks": [{"Target": name} for name in networks]}, "EndpointSpec": {"Ports": ports}}
    found = dead_ports(spec, NETWORKS)
    assert [each.port.published for each in found] == dead
    assert all(reason in each.reason for each in found)
