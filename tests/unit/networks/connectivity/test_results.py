# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The result of each kind of probe, for correct and for wrong answers."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity.plan import (
    DnsProbe,
    PingProbe,
    PortProbe,
    Source,
    VipProbe,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity.results import (
    ANSWERED,
    CONNECTED,
    NO_ANSWER,
    REFUSED,
    TIMED_OUT,
    ConnectAnswer,
    PingAnswer,
)
from ansible_collections.meshwork.swarm.plugins.module_utils._networks.connectivity.verdicts import (
    dns_result,
    ping_result,
    port_result,
    vip_result,
)

HERE = Source("api.1 on node1", container_id="0123")
DNS = DnsProbe(HERE, "backend", "tasks.web", (frozenset({"10.0.1.9", "10.0.1.10"}), frozenset({"10.0.2.3"})))
VIP = VipProbe(HERE, "backend", "id", "web", "10.0.1.2", 8080, (("10.0.1.9", "web.1 on node1"), ("10.0.1.10", "web.2 on node2")), 4)
PING = PingProbe(HERE, "backend", "web.2", "node2", "10.0.1.10")
LOCAL = [("10.0.1.7", 40000 + each) for each in range(4)]


@pytest.mark.parametrize("found", [{"10.0.1.9", "10.0.1.10"}, {"10.0.2.3"}])
def test_name_resolves_to_all_addresses_of_one_network(found: set[str]) -> None:
    assert dns_result(DNS, frozenset(found), "").ok


@pytest.mark.parametrize(
    ("found", "error", "message"),
    [
        (set(), "NXDOMAIN", "found NXDOMAIN"),
        (set(), "", "found no address"),
        ({"10.0.1.9"}, "", "found 10.0.1.9, expected"),
        ({"10.0.1.9", "10.0.1.10", "10.0.1.11"}, "", "found 10.0.1.9, 10.0.1.10, 10.0.1.11"),
        ({"10.0.1.9", "10.0.1.10", "10.0.2.3"}, "", "found 10.0.1.9, 10.0.1.10, 10.0.2.3"),
    ],
)
def test_other_addresses_of_a_name_are_a_failure(found: set[str], error: str, message: str) -> None:
    result = dns_result(DNS, frozenset(found), error)
    assert not result.ok
    assert result.detail.startswith("tasks.web from api.1 on node1 on network backend: found ")
    assert "expected 10.0.1.9, 10.0.1.10 or 10.0.2.3. If no update is running, open 7946/tcp+udp" in result.detail
    assert message in result.detail


def chosen(*backends: str) -> dict[tuple[str, int], str]:
    return dict(zip(LOCAL, backends, strict=False))


ALL = [ConnectAnswer(CONNECTED, local) for local in LOCAL]


def test_all_tasks_answer_connections_to_the_vip() -> None:
    result = vip_result(VIP, ALL, chosen("10.0.1.9", "10.0.1.10", "10.0.1.9", "10.0.1.10"))
    assert (result.ok, result.detail) == (True, "10.0.1.10 x2, 10.0.1.9 x2")


def test_vip_passes_if_ipvs_does_not_show_the_backends() -> None:
    result = vip_result(VIP, ALL, {})
    assert (result.ok, result.detail) == (True, "answered, by unknown tasks")


def test_message_names_the_tasks_whose_connections_fail() -> None:
    answers = [*ALL[:2], ConnectAnswer(TIMED_OUT, LOCAL[2]), ConnectAnswer(TIMED_OUT, LOCAL[3])]
    result = vip_result(VIP, answers, chosen("10.0.1.9", "10.0.1.9", "10.0.1.10", "10.0.1.10"))
    assert not result.ok
    assert "2 of 4 connections failed (2 timed out), to web.2 on node2 (10.0.1.10). Packets to these tasks" in result.detail


def test_refused_connections_suggest_to_check_the_port() -> None:
    result = vip_result(VIP, [ConnectAnswer(REFUSED, local) for local in LOCAL], {})
    assert not result.ok
    assert result.detail.endswith("Check that the tasks listen on 8080/tcp.")


@pytest.mark.parametrize(
    ("backends", "message"),
    [
        (("10.0.1.9", "10.0.1.66", "10.0.1.9", "10.0.1.10"), "went to 10.0.1.66, where no task is running"),
        (("10.0.1.9", "10.0.1.9", "10.0.1.9", "10.0.1.9"), "all 4 connections went to one task (10.0.1.9 x4)"),
    ],
)
def test_wrong_distribution_of_connections_is_a_failure(backends: tuple[str, ...], message: str) -> None:
    result = vip_result(VIP, ALL, chosen(*backends))
    assert not result.ok
    assert message in result.detail


@pytest.mark.parametrize(
    ("opens", "outcome", "ok"),
    [
        (True, ANSWERED, True),
        (True, NO_ANSWER, False),
        (True, REFUSED, False),
        (True, TIMED_OUT, False),
        (False, REFUSED, True),
        (False, TIMED_OUT, True),
        (False, CONNECTED, False),
    ],
)
def test_ports_are_open_and_closed_as_expected(opens: bool, outcome: str, ok: bool) -> None:
    probe = PortProbe("host_mode", "web:80/tcp", "node2", "10.97.0.12", 80, opens)
    result = port_result(probe, "node1", ConnectAnswer(outcome))
    assert result.ok is ok
    assert ok or result.detail.startswith("web:80/tcp from node1 to node2 (10.97.0.12): ")


def test_small_and_full_size_pings_get_replies() -> None:
    result = ping_result(PING, PingAnswer(True, 84), PingAnswer(True, 1424), "10.97.0.12")
    assert (result.ok, result.detail) == (True, "84 bytes: reply, 1424 bytes: reply")


@pytest.mark.parametrize(
    ("small", "full", "vtep", "message"),
    [
        (False, False, "", "does not know the VTEP"),
        (False, False, "10.97.0.12", "84 bytes: Message too long. Packets to VTEP 10.97.0.12 or the replies are lost."),
        (
            True,
            False,
            "10.97.0.12",
            "1424 bytes: Message too long. Set a smaller MTU for the network: such packets do not reach VTEP 10.97.0.12.",
        ),
    ],
)
def test_failed_ping_says_where_packets_are_lost(small: bool, full: bool, vtep: str, message: str) -> None:
    result = ping_result(PING, PingAnswer(small, 84, "Message too long"), PingAnswer(full, 1424, "Message too long"), vtep)
    assert not result.ok
    assert message in result.detail
