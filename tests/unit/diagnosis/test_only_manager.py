# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""After its restart, the only manager calls the other nodes if none of them calls it."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core import waiting
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._diagnosis.repair.read_gossip import nodes_to_call
from fakes import documents
from fakes.engine import FakeEngine
from fakes.module import Clock


class Gossip:
    """A swarm whose manager has no peer before the time `called_at`."""

    def __init__(self, monkeypatch):
        self.clock, self.called_at = Clock(), float("inf")
        self.manager = FakeEngine()
        self.manager.do(Call("POST", "/swarm/init", body={"AdvertiseAddr": self.manager.address, "ListenAddr": "0.0.0.0:2377"}))
        verbose = documents.verbose
        monkeypatch.setattr(documents, "verbose", lambda *given: self._heard(verbose(*given)))
        monkeypatch.setattr(waiting, "monotonic", self.clock)
        monkeypatch.setattr(waiting.time, "sleep", self.clock.sleep)

    def _heard(self, network):
        return network if self.clock() >= self.called_at else {**network, "Peers": [{"IP": self.manager.address}]}

    def add(self, address, state="ready", role="Worker"):
        engine = FakeEngine(address, f"host-{address}", hosts=self.manager.hosts)
        token = self.manager.get("/swarm")["JoinTokens"][role]
        engine.do(Call("POST", "/swarm/join", body={"AdvertiseAddr": address, "RemoteAddrs": ["10.0.0.11:2377"], "JoinToken": token}))
        for _moment in range(20):
            self.manager.get("/info")
        self.manager.swarm.nodes[engine.node_id]["Status"]["State"] = state


@pytest.fixture
def gossip(monkeypatch):
    return Gossip(monkeypatch)


def test_a_forgotten_manager_calls_the_nodes_that_are_up(gossip):
    gossip.add("10.0.0.12")
    gossip.add("10.0.0.13", "down")
    assert nodes_to_call(gossip.manager) == ["10.0.0.12"]


@pytest.mark.parametrize("seconds", [0, 60])
def test_a_manager_that_a_node_calls_does_nothing(gossip, seconds):
    gossip.add("10.0.0.12")
    gossip.called_at = seconds
    assert (nodes_to_call(gossip.manager), gossip.clock()) == ([], seconds)


@pytest.mark.parametrize("other", [{"state": "down"}, {"role": "Manager"}])
def test_nothing_waits_without_a_node_to_call_or_with_another_manager(gossip, other):
    gossip.add("10.0.0.12", **other)
    assert (nodes_to_call(gossip.manager), gossip.clock()) == ([], 0)
