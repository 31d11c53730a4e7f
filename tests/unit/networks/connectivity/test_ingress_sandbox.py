# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The ingress sandbox of a node: its problems and their fixes."""

from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.kernel.ipvs import parse_services
from ansible_collections.meshwork.swarm.plugins.module_utils._base.kernel.namespaces import has_namespace
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.ingress_sandbox import Sandbox, sandbox_problem

HEADINGS = """IP Virtual Server version 1.2.1 (size=4096)
Prot LocalAddress:Port Scheduler Flags
  -> RemoteAddress:Port Forward Weight ActiveConn InActConn
"""
SERVICES = """FWM  00000100 rr
  -> 0A000006:0000      Masq    1      0          0
  -> 0A000007:0000      Masq    1      0          0
FWM  00000101 rr
"""


@pytest.mark.parametrize(
    ("found", "problem"),
    [
        (Sandbox(False), "The ingress sandbox is missing"),
        (Sandbox(True, host_forwards=False, services=1), "net.ipv4.ip_forward is 0 on the host"),
        (Sandbox(True, forwards=False, services=1), "net.ipv4.ip_forward is 0 in the ingress sandbox"),
        (Sandbox(True, services=0), "IPVS has no services in the ingress sandbox"),
    ],
)
def test_message_has_the_cause_and_the_fix(found: Sandbox, problem: str) -> None:
    message = sandbox_problem(found, uses_ipvs=True)
    assert message.startswith(problem) and (" Run " in message or "restart Docker" in message)


def test_healthy_node_and_node_without_published_ports_have_no_problem() -> None:
    assert sandbox_problem(Sandbox(True, services=2), uses_ipvs=True) == ""
    assert sandbox_problem(Sandbox(True, services=None), uses_ipvs=True) == "", "an unknown number of services is not a problem"
    assert sandbox_problem(Sandbox(True, services=0), uses_ipvs=False) == ""


def test_ipvs_services_are_counted_without_their_backends() -> None:
    assert (len(parse_services(HEADINGS)), len(parse_services(HEADINGS + SERVICES))) == (0, 2)


def test_file_without_a_mount_is_not_a_namespace(tmp_path: Path) -> None:
    """Docker keeps the file for a while after it has removed the namespace."""
    (tmp_path / "ingress_sbox").write_text("")
    assert not has_namespace(str(tmp_path / "ingress_sbox"))
    assert not has_namespace(str(tmp_path / "nothing"))
    assert has_namespace("/proc/self") is False and has_namespace("/proc") is True
