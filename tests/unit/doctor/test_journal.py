# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The known errors in the journal."""

from __future__ import annotations

from ansible_collections.meshwork.swarm.plugins.module_utils._evidence.journal import classify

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
        "neighbors_full": {"count": 1, "last": 1797512403.0, "values": [], "recent": [[1797512403.0, ""]]},
    }


def test_no_message_leaves_the_host() -> None:
    assert "planted" not in str(classify(LINES))
