# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The deployment models in inventories/models are valid, and their services are where the models promise."""

from pathlib import Path
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._stacks.request import load_stacks
from fakes.engine import FakeEngine
from fakes.module import Runner

FOLDER = Path(__file__).resolve().parents[3] / "inventories" / "models"
VARIABLES = {"HOST": "node1", "WEB_HOST": "node1", "DB_HOST": "node2", "DB_ADDRESS": "192.0.2.12"}
NETWORKS = {
    "macvlan": [{"name": "lan", "driver": "macvlan", "config_from": "lan-config"}],
}
PROMISES = {
    "overlay": ("pets_default", "ingress"),
    "hosts": ("bridge", "host"),
    "macvlan": ("lan", None),
}


@pytest.mark.parametrize("model", PROMISES)
def test_a_model_can_be_deployed(model: str, run_module: Runner) -> None:
    request = load_stacks({"stacks": [{"name": "pets", "files": [str(FOLDER / f"{model}.compose.yml")], "env": VARIABLES}]})
    assert request.problems == ()
    (stack,) = request.stacks
    engine = FakeEngine()
    run_module("cluster", engine, {"advertise_addr": "10.0.0.11"})
    for module, objects in (("networks", [*NETWORKS.get(model, ()), *stack.networks]), ("services", [*stack.services])):
        result = run_module(module, engine, {module: objects, **({"wait": False} if module == "services" else {})})
        assert not result["failed"], result["msg"]
    services: dict[str, Any] = {service["name"]: service for service in stack.services}
    network, mode = PROMISES[model]
    assert {each["name"] for service in services.values() for each in service["networks"]} == {network}
    assert [port["mode"] for port in services["pets_web"].get("publish", ())] == ([mode] if mode else [])
