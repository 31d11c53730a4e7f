# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The warnings about the managers describe the end of the run, also if its last task demotes the manager that made the changes."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._cluster.nodes.plan import LAST_MANAGER
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.nodes_role.tasks import update_nodes
from fakes import versions
from fakes.module import Runner
from fakes.scheduling import SchedulingEngine
from fakes.site import report, run_of


def test_the_manager_that_is_demoted_last_does_not_count(run_module: Runner) -> None:
    engine = SchedulingEngine.with_three_nodes(versions.OLDEST)
    ids = {node["ID"]: node["Spec"]["Role"] for node in engine.get("/nodes")}
    old = next(node for node, role in ids.items() if role == "manager")
    new = next(node for node, role in ids.items() if role == "worker")
    hosts = {"old": report(1, "manager", node_id=old), "m2": report(2, "worker", node_id=new)}
    options = update_nodes(run_of({name: {"live_manager_info": info} for name, info in hosts.items()}))
    result = run_module("nodes", engine, {**options, "_ansible_check_mode": True})
    assert [step["action"] for step in result["steps"]] == ["promote"]
    assert run_module.warnings == [LAST_MANAGER]


@pytest.mark.parametrize(
    ("engines", "warns"), [(("26.1.5", "29.9.3"), True), (("26.1.5", "29.10.2"), False), (("29.10.0", "29.10.2"), False)]
)
def test_only_engines_that_miss_the_last_manager_get_the_warning(run_module: Runner, engines, warns) -> None:
    engine = SchedulingEngine.with_three_nodes()
    workers = [node for node in engine.swarm.nodes.values() if node["Spec"]["Role"] == "worker"]
    for node, version in zip(workers, engines, strict=True):
        node["Description"]["Engine"]["EngineVersion"] = version
    workers[0]["Spec"]["Role"] = "manager"
    workers[0]["ManagerStatus"] = {"Reachability": "reachable", "Addr": "192.0.2.3:2377"}
    run_module("nodes", engine, {"nodes": [{"id": workers[0]["ID"], "role": "worker"}], "_ansible_check_mode": True})
    assert run_module.warnings == ([LAST_MANAGER] if warns else [])
