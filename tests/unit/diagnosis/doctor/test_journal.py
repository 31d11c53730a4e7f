# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The known errors in the journal."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.evidence.journal import classify

UDP = "memberlist: Was able to connect to 7999a863b204 over TCP but UDP probes failed, network may be misconfigured"
LINES = (
    f'1797512400.5 node1 dockerd[119]: level=warning msg="{UDP}"',
    f'1797512401.0 node1 dockerd[119]: level=warning msg="{UDP}"',
    '1797512402.0 node1 dockerd[119]: level=error msg="pulling image failed" error="Get https://user:planted@registry.example/v2/"',
    "1797512403.0 node1 kernel: neighbour: arp_cache: neighbor table overflow!",
)


def test_errors_are_counted() -> None:
    name = "7999a863b204"
    assert classify(LINES) == {
        "gossip_udp": {
            "count": 2,
            "last": 1797512401.0,
            "values": [name],
            "recent": [[1797512400.5, name], [1797512401.0, name]],
        },
    }


def test_no_message_leaves_the_host() -> None:
    assert "planted" not in str(classify(LINES))


@pytest.mark.parametrize(
    "message",
    [
        "failed to create proxy for port 8080: listen tcp :8080: bind: address already in use",
        "failed to create proxy for port &PortConfig{Name:,Protocol:TCP,TargetPort:80,PublishedPort:8080,}: listen tcp :8080: bind: in use",
        "Failed to add ingress: failed to program ingress ports: failed to bind host port 0.0.0.0:8080/tcp: address already in use",
        "Failed to add ingress: failed to program ingress ports: Bind for 0.0.0.0:8080 failed: port is already allocated",
        "Failed to publish this service's Swarm ingress ports on this node: Bind for 0.0.0.0:8080 failed: port is already allocated",
    ],
    ids=["28", "29.0", "29.8", "of a container with 29.8", "of a container with 29.10"],
)
def test_the_published_port_that_is_in_use(message: str) -> None:
    assert classify([f'1.0 node dockerd[1]: level=warning msg="{message}"'])["port_in_use"]["values"] == ["8080"]
