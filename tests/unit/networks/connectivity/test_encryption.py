# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The encryption test: captured packets of encrypted and of other networks."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity.encryption import (
    CapturedPackets,
    Flow,
    Peer,
    encryption_results,
    loss,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity.model import Result
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity.plan import EncryptionCheck

Flows = dict[Flow, int]
LOCAL, PEER, OTHER = "10.97.0.11", "10.97.0.12", "10.97.0.99"
ENCRYPTED = EncryptionCheck("backend", "id", True, frozenset({4097, 4100}), (("node2", "10.20.1.4"),))
UNENCRYPTED = EncryptionCheck("frontend", "id", False, frozenset({4098}), (("node2", "10.20.2.4"),))


def sent(vni: int | None, to: str = PEER) -> Flow:
    return Flow(True, LOCAL, to, vni)


def received(vni: int | None, sender: str = PEER) -> Flow:
    return Flow(False, sender, LOCAL, vni)


def results(
    check: EncryptionCheck, flows: Flows, answered: int = 2, vtep: str = PEER, dropped: int = 0, early: bool = False
) -> list[Result]:
    return encryption_results(check, [Peer("node2", vtep, answered)], CapturedPackets(flows, dropped, early), "node1")


HEALTHY = {sent(None): 12, received(None): 11, sent(4098): 8, received(4098): 7}


def test_encrypted_network_uses_esp() -> None:
    (result,) = results(ENCRYPTED, HEALTHY)
    assert (result.ok, result.detail) == (True, "encrypted: 12 ESP packets sent, 11 received, 0 sent unencrypted")
    assert result.packets == {"esp_sent": 12, "esp_received": 11, "vxlan_sent": 0, "vxlan_received": 0}


def test_other_network_uses_vxlan() -> None:
    (result,) = results(UNENCRYPTED, HEALTHY)
    assert (result.ok, result.detail) == (True, "not encrypted: 8 VXLAN packets (VNI 4098) sent, 7 received")
    assert result.packets == {"esp_sent": 0, "esp_received": 0, "vxlan_sent": 8, "vxlan_received": 7}


def test_received_packets_can_be_decrypted_before_the_capture() -> None:
    flows = {sent(None): 12, received(4097): 11}
    (result,) = results(ENCRYPTED, flows, early=True)
    assert result.ok
    assert "11 received (11 already decrypted)" in result.detail
    assert result.packets == {"esp_sent": 12, "esp_received": 11, "vxlan_sent": 0, "vxlan_received": 0}
    assert not results(ENCRYPTED, flows)[0].ok


def test_unencrypted_packets_that_leave_the_node_are_always_a_failure() -> None:
    assert not results(ENCRYPTED, {**HEALTHY, sent(4097): 1}, early=True)[0].ok


@pytest.mark.parametrize(
    ("flows", "answered", "message"),
    [
        (
            {**HEALTHY, sent(4097): 1},
            2,
            "unencrypted packets of this encrypted network (VNI 4097, 4100): 1 sent, 0 received. On node1, check",
        ),
        ({**HEALTHY, sent(4100): 1}, 2, "(VNI 4097, 4100): 1 sent, 0 received"),
        ({**HEALTHY, received(4097): 3}, 2, "(VNI 4097, 4100): 0 sent, 3 received. On node2, check"),
        ({}, 0, "no ESP packet was sent. On node1, check"),
        ({sent(None): 12}, 0, "12 ESP packets sent, none received. Open IP protocol 50 (ESP)"),
        ({sent(None): 1, received(None): 1}, 2, "2 pings were answered, but only 1 ESP packets sent"),
    ],
)
def test_problems_of_an_encrypted_network(flows: Flows, answered: int, message: str) -> None:
    (result,) = results(ENCRYPTED, flows, answered)
    assert not result.ok
    assert result.detail.startswith("backend from node1 to node2 (10.97.0.12): ")
    assert message in result.detail


@pytest.mark.parametrize(
    ("flows", "message"),
    [
        ({sent(4097): 5, received(4097): 5}, "no VXLAN packet (VNI 4098) was sent. On node1, check the route to 10.97.0.12"),
        ({sent(4098): 5}, "5 VXLAN packets (VNI 4098) sent, none received. Open the data path port"),
    ],
)
def test_problems_of_an_unencrypted_network(flows: Flows, message: str) -> None:
    (result,) = results(UNENCRYPTED, flows)
    assert not result.ok
    assert message in result.detail


@pytest.mark.parametrize("check", [ENCRYPTED, UNENCRYPTED])
def test_unknown_vtep_is_a_failure(check: EncryptionCheck) -> None:
    (result,) = results(check, HEALTHY, vtep="")
    assert not result.ok
    assert "unknown VTEP" in result.detail


def test_unencrypted_packets_to_other_hosts_are_a_failure() -> None:
    good, bad = results(ENCRYPTED, {**HEALTHY, sent(4097, OTHER): 4})
    assert good.ok
    assert not bad.ok
    assert "backend from node1 to 10.97.0.99: 4 unencrypted packets of this encrypted network (VNI 4097, 4100) sent" in bad.detail


def test_only_failures_mention_packets_that_the_capture_missed() -> None:
    assert "The capture missed 5 packets" in results(ENCRYPTED, {}, dropped=5)[0].detail
    assert "The capture missed 5 packets" not in results(ENCRYPTED, HEALTHY, dropped=5)[0].detail


@pytest.mark.parametrize(
    ("flows", "message"),
    [
        ({sent(None): 6, received(None): 6}, "one of the two hosts drops the packets. Open IP protocol 50 (ESP) in their firewalls."),
        ({sent(None): 6}, "Open IP protocol 50 (ESP) between the two nodes"),
        ({sent(4097): 6}, "0 ESP packets sent, 0 received, and 6 VXLAN packets (VNI 4097, 4100) sent, 0 received"),
    ],
)
def test_captured_packets_show_where_pings_are_lost(flows: Flows, message: str) -> None:
    assert message in loss(ENCRYPTED, PEER, CapturedPackets(flows))
