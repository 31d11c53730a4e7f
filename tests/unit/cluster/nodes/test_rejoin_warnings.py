# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""While readdress lets a host leave and join again, the module nodes does not warn of what returns with this host."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.nodes.model import DATA_LABELS
from fakes.engine import FakeEngine


@pytest.fixture
def engine():
    found = FakeEngine()
    found.do(Call("POST", "/swarm/init", body={"Spec": {"Name": "default"}, "SubnetSize": 24}))
    return found


def add(engine, node_id, role, state, labels):
    document = {"ID": node_id, "Version": {"Index": 1}, "Description": {"Hostname": node_id}, "Status": {"State": state, "Addr": ""}}
    document["Spec"] = {"Role": role, "Availability": "drain", "Labels": labels}
    if role == "manager":
        document["ManagerStatus"] = {"Reachability": "reachable", "Addr": f"{node_id}:2377"}
    engine.managed().nodes[node_id] = document


def warnings(run_module, engine, entry):
    result = run_module("nodes", engine, {"nodes": [entry]}, check=True)
    assert not result["failed"], result["msg"]
    return " ".join(run_module.warnings)


def test_the_old_node_of_a_moved_host_has_lost_no_data(run_module, engine):
    add(engine, "old", "worker", "down", {f"{DATA_LABELS}store": "true"})
    assert "it had the data of store" in warnings(run_module, engine, {"id": "old", "state": "absent"})
    assert not warnings(run_module, engine, {"id": "old", "state": "absent", "_away": "rejoin"})


def test_a_moving_manager_does_not_leave_its_zone_for_good(run_module, engine):
    for name in ("m2", "m3"):
        add(engine, name, "manager", "ready", {})
    for node_id, node in engine.managed().nodes.items():
        node["Spec"]["Labels"] = {"zone": node_id}
    assert "If this zone fails" in warnings(run_module, engine, {"id": "m3", "role": "worker"})
    assert not warnings(run_module, engine, {"id": "m3", "role": "worker", "_away": "rejoin"})
