# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Services that share a volume, or take it over from a renamed stack."""

from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.meshwork.swarm.plugins.module_utils._site.read import plan_modules
from ansible_collections.meshwork.swarm.plugins.plugin_utils._stacks.request import apply_stacks, load_stacks
from fakes.module import Runner

from .test_data_rule import ABANDON, PGDATA, Swarm, on

APP = {"image": "app:1", "volumes": ["files:/srv/files"]}
POSTGRES = {"image": "postgres:17", "volumes": [f"db:{PGDATA}"]}
SHOP = {"db": POSTGRES, "web": APP | {"depends_on": ["db"]}}
NO_SHOP = {"name": "shop", "state": "absent"}


class Stacks(Swarm):
    def __init__(self, run_module: Runner, folder: Path) -> None:
        super().__init__(run_module)
        self.folder = folder
        self.deploy()

    def stack(self, name: str, services: dict[str, Any], volumes_of: str = "") -> dict[str, Any]:
        """The entry of a stack whose services are all pinned."""
        volumes = {volume: {"name": f"{volumes_of or name}_{volume}"} for volume in ("db", "files", "more")}
        path = self.folder / f"{name}.yml"
        path.write_text(yaml.safe_dump({"services": services, "volumes": volumes}))
        return {"name": name, "files": [str(path)], "pinned": list(services)}

    def apply(self, *stacks: dict[str, Any]) -> str:
        names = [stack["name"] for stack in stacks]
        request = load_stacks(
            {"stacks": stacks, "_stack_owners": dict.fromkeys(names, "inventory"), "docker_host": "tcp://127.0.0.1:9", "wait_timeout": 30}
        )
        assert request.problems == ()
        plans = plan_modules(request.entries)
        plan = plans["stack_services"]
        if plan["problems"]:
            return f"refused: {' '.join(plan['problems'])}"
        if plan.get("faults"):
            return f"failed: {' '.join(plan['faults'])}"
        result = apply_stacks(request, plans, True, lambda name, options: self.run_module(name, self.engine, options))
        assert not result.get("failed"), result["msg"]
        created = {step["description"] for step in plan["steps"] if step["action"] == "create"}
        assert created <= {step["description"] for step in result["steps"]}
        return f"warned: {' '.join(plan['warnings'])}" if plan["warnings"] else "silent"

    def homes(self) -> dict[str, str]:
        swarm = self.engine.managed()
        running = [task for task in swarm.tasks if task["DesiredState"] == "running"]
        return {
            swarm.services[task["ServiceID"]]["Spec"]["Name"]: swarm.nodes[task["NodeID"]]["Description"]["Hostname"] for task in running
        }


@pytest.fixture
def swarm(run_module: Runner, tmp_path: Path) -> Stacks:
    return Stacks(run_module, tmp_path)


@pytest.mark.parametrize(
    ("others", "node"),
    [
        ({"worker": APP}, "node2"),
        ({"worker": APP | {"depends_on": ["app"], "deploy": {"placement": {"constraints": ["node.role == manager"]}}}}, "node1"),
        ({"b": APP | {"volumes": ["more:/more"]}, "c": APP | {"volumes": ["more:/more", "files:/files:ro"], "depends_on": ["b"]}}, "node2"),
    ],
    ids=["pair", "constraint in a later wave", "chain"],
)
def test_new_pins_stay_together(swarm: Stacks, others: dict[str, Any], node: str) -> None:
    assert swarm.apply(swarm.stack("shop", {"app": APP, **others})) == "silent"
    assert set(swarm.homes().values()) == {node}


def test_later_reader_joins_the_writer(swarm: Stacks) -> None:
    swarm.apply(swarm.stack("shop", SHOP))
    assert swarm.apply(swarm.stack("save", {"files": APP | {"volumes": ["files:/files:ro"]}}, "shop")) == "silent"
    assert swarm.homes() == {"shop_db": "node2", "shop_web": "node3", "save_files": "node3"}


def test_two_servers_stay_apart(swarm: Stacks) -> None:
    stack = swarm.stack("shop", {"primary": POSTGRES, "replica": POSTGRES})
    assert swarm.apply(stack) == "silent"
    assert len(set(swarm.homes().values())) == 2
    assert swarm.apply(stack) == "silent"


def test_pins_that_are_apart_stay_until_one_copy_is_abandoned(swarm: Stacks) -> None:
    app, worker = APP | {"deploy": on("node2")}, APP | {"image": "worker:1", "deploy": on("node3")}
    apart = swarm.stack("shop", {"app": app, "worker": worker})
    assert swarm.apply(apart).startswith("refused: services shop_app on node2, shop_worker on node3")
    assert swarm.apply(apart | {"service_labels": {"worker": {"meshwork.swarm.disposable": "files"}}}) == "silent"
    outcome = swarm.apply(swarm.stack("shop", {"app": APP, "worker": APP}))
    assert outcome.startswith("failed: services shop_app on node2, shop_worker on node3: they mount shop_files"), outcome
    assert swarm.homes() == {"shop_app": "node2", "shop_worker": "node3"}
    assert swarm.apply(swarm.stack("shop", {"app": APP, "worker": APP | {"deploy": {"labels": {ABANDON: "node3"}}}})) == "silent"
    assert set(swarm.homes().values()) == {"node2"}


def test_renamed_stack_does_not_leave_its_database(swarm: Stacks) -> None:
    swarm.apply(swarm.stack("shop", SHOP))
    outcome = swarm.apply(NO_SHOP, swarm.stack("store", SHOP))
    assert outcome.startswith("refused: service store_db: it takes the place of service shop_db") and "`name: shop_db`" in outcome
    assert "shop_db still writes" in swarm.apply(NO_SHOP, swarm.stack("store", SHOP, "shop"))
    outcome = swarm.apply(NO_SHOP, swarm.stack("store", SHOP | {"db": POSTGRES | {"deploy": {"labels": {ABANDON: "shop_db"}}}}))
    assert outcome.startswith("refused: service store_web") and "without its files in volume shop_files" in outcome


@pytest.mark.parametrize("first", ["removed", "stopped"])
def test_renamed_stack_returns_to_the_nodes_of_its_volumes(swarm: Stacks, first: str) -> None:
    swarm.apply(swarm.stack("shop", SHOP))
    swarm.apply(NO_SHOP if first == "removed" else swarm.stack("shop", SHOP | {"db": POSTGRES | {"deploy": {"replicas": 0}}}))
    assert swarm.apply(NO_SHOP, swarm.stack("store", SHOP, "shop")) == "silent"
    assert swarm.homes() == {"store_db": "node2", "store_web": "node3"}


def test_other_application_is_no_renamed_stack(swarm: Stacks) -> None:
    swarm.apply(swarm.stack("shop", SHOP))
    assert swarm.apply(NO_SHOP, swarm.stack("wiki", {"db": POSTGRES, "web": {"image": "wiki:1"}})) == "silent"
