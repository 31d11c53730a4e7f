# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A demotion ends on its host, some time after the swarm shows it."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership import read
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.certificate import Certificate
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.membership.model import (
    read_membership,
    read_shown_membership,
    show_membership,
)
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.nodes_role.tasks import list_demoted_restarts
from fakes.engine import FakeEngine
from fakes.module import Runner
from fakes.scheduling import SchedulingEngine
from fakes.site import report, run_of

NO_RAFT = "manager stopped: can't initialize raft node"


def seen(state, certified, control=False, error="", node_id="n3", listed=False):
    managers = [{"NodeID": name, "Addr": "192.0.2.1:2377"} for name in (["n1", "n3"] if listed else ["n1"])]
    swarm = {"LocalNodeState": state, "ControlAvailable": control, "Error": error, "NodeID": node_id, "RemoteManagers": managers}
    return read_membership({"Swarm": swarm}, certificate=Certificate("n3", certified, "swarm", 0, 1))


ON_ITS_WAY = [
    seen("active", "manager", control=True, listed=True),
    seen("active", "manager", control=True, error="rpc error: code = Unavailable"),
    seen("active", "manager"),
    seen("error", "manager", error=NO_RAFT, node_id=""),
    seen("error", "manager", error=NO_RAFT),
    seen("error", "manager", control=True, listed=True),
    seen("error", "worker", control=True, listed=True),
]
"""What Engine 29.10.2 reports after a demotion, if the new certificate comes late."""


@pytest.mark.parametrize(("steps", "state", "restart_needed"), [(3, "active", False), (7, "error", True)])
def test_the_wait_ends_with_the_certificate_of_a_worker(run_module: Runner, monkeypatch, steps, state, restart_needed):
    answers = iter([*ON_ITS_WAY[:steps], seen(state, "worker")])
    monkeypatch.setattr(read, "_membership", lambda _engine: next(answers))
    result = run_module("_wait", FakeEngine(), {"step": "worker"})
    assert not [*answers]
    assert result["is_worker"]
    assert result["membership"]["restart_needed"] is restart_needed


@pytest.mark.parametrize("last", [*ON_ITS_WAY, seen("error", "worker", listed=True)])
def test_a_host_that_is_no_worker_at_the_deadline_is_a_fault(run_module: Runner, monkeypatch, last):
    monkeypatch.setattr(read, "_membership", lambda _engine: last)
    demoted = {"live_manager_info": report(2, "manager"), "nodes_info": run_module("_wait", FakeEngine(), {"step": "worker"})}
    staying = {"live_manager_info": report(1, "manager"), "nodes_info": {"skipped": True}}
    found = list_demoted_restarts(run_of({"m1": staying, "w1": demoted}))
    assert [fault.partition(":")[0] for fault in found["faults"]] == ["w1"]
    assert [*found["restarts"]] == (["w1"] if last.restart_needed else [])


@pytest.mark.parametrize(
    ("reachability", "state", "is_fault"), [("unreachable", "ready", True), ("reachable", "ready", False), ("unreachable", "down", False)]
)
def test_a_worker_that_has_joined_raft_again_is_a_fault(run_module: Runner, reachability, state, is_fault):
    """A reachable member, and one that is down, are about to be removed."""
    engine = SchedulingEngine.with_three_nodes()
    worker = next(node for node in engine.swarm.nodes.values() if node["Spec"]["Role"] == "worker")
    worker["ManagerStatus"] = {"Reachability": reachability, "Addr": "192.0.2.3:2377"}
    worker["Status"]["State"] = state
    result = run_module("nodes", engine, {"nodes": [{"id": worker["ID"], "role": "worker"}]})
    assert bool(result.get("failed")) is is_fault
    assert (f"docker node promote {worker['ID']} && docker node demote {worker['ID']}" in result.get("msg", "")) is is_fault
    removal = run_module("nodes", engine, {"nodes": [{"id": worker["ID"], "role": "worker", "_away": "removal"}]})
    assert not removal.get("failed")


@pytest.mark.parametrize("state", ["active", "error"])
@pytest.mark.parametrize("certified", ["manager", "worker"])
def test_a_demoted_host_that_still_lists_itself_is_no_live_manager(state, certified):
    """Otherwise a run takes it for the manager of another swarm, and recover refuses."""
    shown = show_membership(seen(state, certified, listed=True))
    assert shown["role"] == certified
    assert not read_shown_membership(shown).live_manager
