# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""readdress stores the address for IPsec only on the hosts that it may restart, since site restarts a host with a stored one."""

import pytest

from . import conftest
from .conftest import Node, Play


def test_a_host_that_is_left_gets_no_stored_address(play: Play, monkeypatch: pytest.MonkeyPatch) -> None:
    answers = conftest.answers

    def with_wrong_addresses(name, nodes, *others):
        found, own = answers(name, nodes, *others), conftest.address(name, nodes)
        if now := {"m1": "10.9.0.1", "w2": own}.get(name):
            found["cluster_info"]["host"]["_ipsec"] = {"advertised": own, "now": now, "next_start": "10.9.0.1", "is_stored": False}
        return found

    monkeypatch.setattr(conftest, "answers", with_wrong_addresses)
    hosts = {"m1": Node("manager"), "w1": Node(), "w2": Node()}
    nodes = [conftest.listed(name, node, hosts) for name, node in hosts.items()]
    old = {**nodes[1], "id": "old", "state": "down", "labels": {"io.meshwork.swarm.readdress": "w1 worker active - -"}}
    listing = {"nodes": [*nodes, old], "overlays": {"encrypted": ["back"], "peers": []}}

    done = play("readdress", hosts, listing=listing, readdress_firewall=False)

    assert done.returncode != 0 and "m1: it still has the wrong address for IPsec" in done.text, done.output
    assert [call.host for call in done.calls if call.options.get("step") == "ipsec"] == ["w2"]
    assert not done.of("daemon_config")
