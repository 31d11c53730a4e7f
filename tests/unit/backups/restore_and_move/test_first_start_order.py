# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""On a new swarm, a restored service of a stack waits for its `depends_on`, and then starts on the node with its data."""

import pytest
import yaml
from ansible_collections.meshwork.swarm.plugins.module_utils._site.read import plan_modules
from ansible_collections.meshwork.swarm.plugins.plugin_utils._model.run import Run
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.volume_backups_role.tasks import (
    create_awaiting_networks,
    create_awaiting_services,
    find_local_snapshots,
    start_restored_services,
    unrestored_problems,
    with_restored_pins,
)
from ansible_collections.meshwork.swarm.plugins.plugin_utils._stacks.request import apply_stacks, load_stacks
from fakes.module import Runner
from fakes.scheduling import SchedulingEngine
from fakes.site import site

SERVICES = {
    "db": {"image": "postgres:17", "volumes": ["db:/var/lib/postgresql/data"]},
    "migrate": {"image": "shop:1", "depends_on": {"db": {"condition": "service_started"}}},
    "web": {"image": "shop:1", "volumes": ["uploads:/uploads"], "depends_on": {"migrate": {"condition": "service_completed_successfully"}}},
}
BACKUPS = [
    {"name": name, "service": service, "volumes": [f"shop_{name}"], "repository": "/backups", "password": "x", "restore_on_create": True}
    for name, service in (("db", "shop_db"), ("uploads", "shop_web"))
]


@pytest.mark.parametrize("pinned", [["db", "web"], ["db"]])
def test_a_restored_service_starts_after_its_migration(tmp_path, monkeypatch, pinned):
    compose = tmp_path / "shop.yml"
    compose.write_text(yaml.safe_dump({"services": SERVICES, "volumes": {"db": {}, "uploads": {}}}))
    variables = {
        "swarm_stacks": [{"name": "shop", "files": [str(compose)], "pinned": pinned}],
        "swarm_backups": BACKUPS,
        "volume_backups_snapshots": {"saved": ["db", "uploads"]},
    }
    hosts = ["node1", "node2", "node3"]
    run = Run(site(dict.fromkeys(hosts, variables)), host="node1", targeted=hosts, active=hosts)
    engine = SchedulingEngine.with_three_nodes()
    runner = Runner(monkeypatch)

    def succeeds(module, options):
        result = runner(module, engine, options)
        assert not result["failed"], result["msg"]
        return result

    def started():
        swarm = engine.managed()
        return [swarm.services[task["ServiceID"]]["Spec"]["Name"] for task in swarm.tasks]

    succeeds("networks", create_awaiting_networks(run))
    succeeds("services", create_awaiting_services(run))
    node = next(host.node_id for host in engine.hosts.values() if host.hostname == "node3")
    switch = {"name": "shop_web", "service": "shop_web", "target": {"id": node}, "stops": True, "pins": True}
    succeeds("_data_manager", {"step": "service", "state": "new", "switch": switch})
    succeeds("_data_manager", {"step": "first_start", **start_restored_services(run)})
    assert started() == ["shop_db"]

    request = load_stacks(with_restored_pins(run))
    apply_stacks(request, plan_modules(request.entries), True, succeeds)
    assert started() == ["shop_db", "shop_migrate", "shop_web"]
    assert engine.managed().tasks[-1]["NodeID"] == node


@pytest.mark.parametrize(("option", "saved", "count"), [(None, ["db"], 1), (None, [], 0), (False, ["db"], 0), (True, ["db"], 0)])
def test_a_first_start_beside_snapshots_needs_a_decision(option, saved, count):
    variables = {"swarm_backups": [{**BACKUPS[0], "restore_on_create": option}], "volume_backups_snapshots": {"saved": saved}}
    run = Run(site({"node1": variables}), host="node1", targeted=["node1"], active=["node1"])
    assert ["shop_db would start empty" in problem for problem in unrestored_problems(run)] == [True] * count


def test_the_snapshots_on_the_disk_of_a_worker_count_too():
    variables = {
        "swarm_backups": [{**BACKUPS[0], "restore_on_create": None, "local_repository": True}],
        "volume_backups_new": {"due": ["db"]},
    }
    hosts = {"node1": variables, "node2": {**variables, "__volume_backups_local": {"saved": ["db"]}}}
    run = Run(site(hosts), host="node1", targeted=[*hosts], active=[*hosts])
    assert find_local_snapshots(run) == {"backups": ["db"]}
    assert ["shop_db would start empty" in problem for problem in unrestored_problems(run)] == [True]
