# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A state that Docker cannot read needs a backup, and a recovery that fails leaves the host as it was."""

from dataclasses import replace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import EngineError
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.model import Membership
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.problems import damaged_state
from ansible_collections.meshwork.swarm.plugins.module_utils._hosts.daemon.apply_service import START, STOP
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.swarm import apply, apply_detach
from fakes.engine import FakeEngine

DAMAGED = "manager stopped: can't initialize raft node: irreparable WAL error: walpb: crc mismatch"


def test_one_of_several_managers_joins_again():
    problem = damaged_state(Membership(state="error", error=DAMAGED), "one", only_manager=False)
    assert problem.fix.startswith("If the other managers have a leader, make the host leave")


def test_a_full_disk_needs_no_restore():
    membership = Membership(state="error", error="failed to open WAL: no space left on device")
    assert damaged_state(membership, "one", only_manager=True) is None


@pytest.fixture
def recover(run_module, monkeypatch, tmp_path):
    """Run the module on a manager whose Engine shows an error, and refuses a new cluster. Return the result and the calls of systemctl."""
    state = tmp_path / "docker-state.json"
    state.write_text("{}")
    (tmp_path / "raft").mkdir()
    calls = []

    def refuse(call):
        state.write_text('{"AdvertiseAddr": "192.0.2.9:2377"}')
        raise EngineError(str(call), 500, DAMAGED)

    def run(error):
        member = Membership(state="error", error=error)
        monkeypatch.setattr(Membership, "role", "manager")
        monkeypatch.setattr(apply, "own_membership", lambda _engine: replace(member, state="inactive") if calls else member)
        monkeypatch.setattr(apply, "state_folder", lambda _engine: str(tmp_path))
        monkeypatch.setattr(apply_detach, "control", lambda command, _timeout: calls.append(command))
        monkeypatch.setattr(apply_detach, "start_docker", lambda _timeout: calls.append(START))
        engine = FakeEngine()
        monkeypatch.setattr(engine, "do", refuse)
        return run_module("cluster", engine, {"force_new_cluster": True}), calls

    return run


def test_known_damage_is_refused_before_any_change(recover):
    result, calls = recover(DAMAGED)
    assert (result["failed"], result["changed"], calls) == (True, False, [])
    assert "playbook restore" in result["msg"]


def test_a_refused_cluster_puts_the_membership_back(recover, tmp_path):
    result, calls = recover("certificate has expired")
    assert calls == [STOP, START, STOP, START]
    assert {file.name: file.read_text() for file in tmp_path.glob("docker-state*")} == {"docker-state.json": "{}"}
    assert result["msg"].startswith(f"Docker cannot force a new cluster: {DAMAGED}. Docker runs with its previous state again. Choose")
    assert result["membership"]["state"] == "error"
