# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ranges of published ports."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.published_ports import open_to_all
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.rules.model import OPTIONS, Desired, parse_firewall, parse_published
from ansible_collections.meshwork.swarm.plugins.module_utils._firewall.rules.ssh_guard import Connection, ssh_problems
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.checks_role.answers import limited_ports
from fakes.compose_files import load_files


def test_each_port_of_a_range_is_limited() -> None:
    entries = [{"port": "20-23", "sources": []}]
    desired = Desired(True, published=parse_published(entries))
    assert open_to_all(frozenset({(23, "tcp"), (24, "tcp"), (23, "udp")}), desired) == ["23/udp", "24/tcp"]
    assert "20-23/tcp would block" in str(ssh_problems(desired, Connection("192.0.2.1", 22))[0])
    assert limited_ports(entries) == [20, 21, 22, 23]


@pytest.mark.parametrize("ports", [["9-1"], ["0-5"], ["1-65536"], ["80-"], ["80:8080"], ["http"], ["10-20", 15], ["10-20", "20-30"]])
def test_ranges_are_valid_and_do_not_overlap(ports: list[object]) -> None:
    with pytest.raises(SwarmError, match=rf"published\[{len(ports) - 1}\].port"):
        parse_published([{"port": port, "sources": []} for port in ports])


def test_a_compose_file_publishes_a_range_in_host_mode() -> None:
    text = "services: {turn: {image: turn, ports: [{target: 40000-40009, published: 50000-50009, protocol: udp, mode: host}]}}"
    ports = load_files({"compose.yml": text}).services["turn"]["ports"]
    assert ports == [{"target": 40000 + step, "published": str(50000 + step), "protocol": "udp", "mode": "host"} for step in range(10)]


@pytest.mark.parametrize(
    ("port", "protocol", "covered"),
    [("1024-65535", "udp", "7946/udp and 4789/udp"), ("2000-3000", "tcp", "2377/tcp"), (7946, "tcp", "7946/tcp")],
)
def test_a_limit_does_not_separate_the_nodes(port: object, protocol: str, covered: str) -> None:
    def parsed(source: str) -> Desired:
        defaults = {name: option.get("default") for name, option in OPTIONS.items()}
        published = [{"port": port, "protocol": protocol, "sources": [source]}]
        return parse_firewall({**defaults, "role": "manager", "peers": ["10.0.0.1", "10.0.0.2"], "published": published})

    with pytest.raises(SwarmError, match=f"other than {covered}"):
        parsed("192.0.2.0/24")
    assert parsed("peers").published and parsed("10.0.0.0/24").published
