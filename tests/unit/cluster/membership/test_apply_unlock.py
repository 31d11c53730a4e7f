# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An unlock after a restart ends only when the manager has its networks."""

from types import SimpleNamespace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import EngineError, NotReady, SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership import apply_unlock


class Manager:
    """Its first `lost` unlocks leave it without networks."""

    on_this_host = True

    def __init__(self, monkeypatch, lost, has_leader=True):
        self.events = []
        monkeypatch.setattr(apply_unlock, "NETWORKS_START_WITHIN", 0)
        monkeypatch.setattr(apply_unlock, "listens", lambda *_: self.events.count("unlock") > lost)
        monkeypatch.setattr(apply_unlock, "own_membership", lambda _: SimpleNamespace(live_manager=has_leader))
        monkeypatch.setattr(apply_unlock, "control", lambda command, _: self.events.append(command.argv[1]))

    def do(self, call, wait):
        assert (call.path, call.body, wait) == ("/swarm/unlock", {"UnlockKey": "key"}, 120)
        self.events.append("unlock")

    def unlock(self):
        apply_unlock.unlock_after_restart(self, "key", 120)


@pytest.mark.parametrize("lost", [0, 1, 3])
def test_docker_restarts_until_the_networks_start(monkeypatch, lost):
    manager = Manager(monkeypatch, lost)
    manager.unlock()
    assert manager.events == ["unlock", *["restart", "unlock"] * lost]


def test_a_manager_whose_networks_never_start_is_an_error_and_stays_unlocked(monkeypatch):
    manager = Manager(monkeypatch, lost=4)
    with pytest.raises(NotReady, match="its networks have not started"):
        manager.unlock()
    assert manager.events[-1] == "unlock"


def test_a_manager_without_a_leader_is_not_restarted(monkeypatch):
    manager = Manager(monkeypatch, lost=1, has_leader=False)
    manager.unlock()
    assert manager.events == ["unlock"]


@pytest.mark.parametrize(("status", "names_the_key"), [(401, True), (500, False)])
def test_only_a_wrong_key_is_blamed_on_the_key(status, names_the_key):
    def refuse(call, wait):
        raise EngineError(str(call), status, "Docker's reason")

    with pytest.raises(SwarmError, match="Docker's reason") as raised:
        apply_unlock.unlock(SimpleNamespace(do=refuse), "key", 120)
    assert ("Set swarm_unlock_key" in str(raised.value)) == names_the_key
