# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Whether a port is closed, with the rules of a real kernel in a network namespace of the test."""

import os
import socket

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.preflight import send_connections

from .doctor.own_network import own_network, shell

pytestmark = [pytest.mark.namespaces, pytest.mark.skipif(os.geteuid() != 0, reason="needs root"), pytest.mark.programs("ip", "nft")]


@pytest.mark.parametrize("address", ["10.97.0.13", "::1"])
@pytest.mark.parametrize(
    ("hook", "verdict", "is_closed"),
    [
        ("input", "accept", False),
        ("input", "drop", True),
        ("input", "reject", True),
        ("input", "reject with icmpx type admin-prohibited", True),
        ("output", "drop", True),
    ],
)
def test_a_port_without_a_listener(monkeypatch: pytest.MonkeyPatch, address: str, hook: str, verdict: str, is_closed: bool) -> None:
    if verdict == "drop":
        monkeypatch.setattr(send_connections, "CONNECT_SECONDS", 0.1)
    with own_network():
        chain = f"add chain inet own rules {{ type filter hook {hook} priority 0; }}"
        shell(f"nft 'add table inet own; {chain}; add rule inet own rules tcp dport 2377 {verdict}'")
        assert send_connections.is_closed(address, 2377) == is_closed


def test_a_port_with_a_listener_is_open() -> None:
    with own_network(), socket.create_server(("10.97.0.13", 7946)):
        assert not send_connections.is_closed("10.97.0.13", 7946)
