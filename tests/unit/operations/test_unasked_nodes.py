# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The last test of readdress and remove_node asks only the ready Linux nodes."""

from types import SimpleNamespace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.maintenance import apply_host, send_traffic
from fakes.engine import FakeEngine


@pytest.mark.parametrize("other", ["windows", "down"])
def test_the_only_other_node_is_not_expected_to_answer(run_module, monkeypatch, tmp_path, other):
    engine = FakeEngine()
    run_module("cluster", engine, {})
    worker = FakeEngine("10.0.0.12", "node2", hosts=engine.hosts)
    token = engine.get("/swarm")["JoinTokens"]["Worker"]
    worker.do(Call("POST", "/swarm/join", body={"RemoteAddrs": [engine.address], "JoinToken": token}))
    node = engine.swarm.nodes[worker.node_id]
    if other == "windows":
        node["Description"]["Platform"]["OS"] = "windows"
    else:
        monkeypatch.setattr(send_traffic, "ready", lambda each: each.id != worker.node_id)
    monkeypatch.setattr(apply_host, "BASELINE_FILE", str(tmp_path / "running"))
    monkeypatch.setattr(send_traffic, "has_ingress_sandbox", lambda _engine: False)
    monkeypatch.setattr(send_traffic, "find_balancers", lambda names: {name: name for name in names})
    monkeypatch.setattr(send_traffic, "read_vteps", lambda *_: {"10.0.0.3": "10.0.0.12"})
    monkeypatch.setattr(send_traffic, "docker_namespace", lambda _name: SimpleNamespace(close=lambda: None))
    monkeypatch.setattr(send_traffic, "Ping", lambda *_: SimpleNamespace(answer=SimpleNamespace(answered=False)))
    monkeypatch.setattr(send_traffic, "_run", list)
    monkeypatch.setattr(engine, "on_this_host", True)
    expected = send_traffic.working(engine)
    assert expected["peers"] == [engine.address]
    options = {"step": "overlays", "seconds": 0, "silent": []}
    assert run_module("_maintenance_host", engine, options)["problems"]
    assert not run_module("_maintenance_host", engine, {**options, "expected": expected})["problems"]
