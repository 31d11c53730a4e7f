# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The report of the doctor."""

from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.findings.model import Finding
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.findings.repairs import link_up, parameter
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.report import render
from fakes.evidence import simulate

EVIDENCE = simulate(3)
FINDING = Finding(
    id="F28",
    host="host1",
    subject="net.ipv4.ip_forward",
    seen="0",
    expected="1",
    cause="a program changed it",
    impact="published ports do not answer",
    fix="Run on this host: sysctl -w net.ipv4.ip_forward=1",
    repair=parameter("net/ipv4/ip_forward", "1", "0"),
    explains=("host1: network back: no reply from host2",),
)


def lines(details: bool = False) -> list[str]:
    return [line for line, _color in render([FINDING], EVIDENCE, details)]


def test_no_findings_are_one_line() -> None:
    (line,) = [line for line, _color in render([], EVIDENCE) if line]
    assert line.startswith("No problems found: 3 hosts, 4 networks, 4 services. Examined nodes, overlays, ports and")
    assert line.endswith("No application was asked (see swarm_checks).")


def test_a_finding_has_its_impact_and_fix() -> None:
    assert lines() == [
        "",
        "F28 host1: net.ipv4.ip_forward",
        "  found    0. Expected: 1",
        "  cause    a program changed it",
        "  impact   published ports do not answer",
        "  fix      # on host1",
        "           sysctl -w net.ipv4.ip_forward=1",
        "  explains - host1: network back: no reply from host2",
        "",
        "1 problem found on host1.",
        "Fix first: F28 host1: net.ipv4.ip_forward",
        "  fix      # on host1",
        "           sysctl -w net.ipv4.ip_forward=1",
    ]


def test_details_list_what_a_finding_explains() -> None:
    assert "  explains - host1: network back: no reply from host2" in lines(details=True)


def test_a_repair_can_be_undone() -> None:
    change = link_up("vxlan0", "1-i2oyywwte2")
    assert change
    assert str(change) == "nsenter --net=/var/run/docker/netns/1-i2oyywwte2 ip link set dev vxlan0 up"
    assert change.undo[0][-1] == "down"


def test_the_name_of_an_interface_can_contain_a_dot() -> None:
    assert str(parameter("net/ipv4/conf/eth1.10/forwarding", "1", "0")) == "sysctl -w net/ipv4/conf/eth1.10/forwarding=1"
