# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The modules can create the swarms of the examples in inventories/, and a second run changes nothing."""

from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.meshwork.swarm.plugins.plugin_utils._edge.plan import plan_edge
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.variables import parse_variable
from fakes.engine import FakeEngine
from fakes.module import Runner

FILES = sorted((Path(__file__).resolve().parents[3] / "inventories").glob("*/group_vars/swarm.yml"))
LISTS = ("networks", "secrets", "configs", "services")


@pytest.mark.parametrize("file", FILES, ids=lambda file: file.parents[1].name)
def test_a_second_run_of_an_example_changes_nothing(file: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    engine, run = FakeEngine(), Runner(monkeypatch)
    written: dict[str, Any] = yaml.safe_load(file.read_text())
    parsed = {
        name: parse_variable(name, value, lambda unevaluated: unevaluated) for name, value in written.items() if name.startswith("swarm_")
    }
    assert [message for each in parsed.values() for message in each.problems] == []
    example = {name: each.value for name, each in parsed.items()}
    tasks = [("cluster", {"advertise_addr": "10.0.0.11", **example["swarm_settings"]})]
    tasks.append(("ingress_network", example["swarm_ingress"]))
    tasks += [(name, {name: example[f"swarm_{name}"]}) for name in LISTS if f"swarm_{name}" in example]
    for changed in (True, False):
        for name, options in tasks:
            result = run(name, engine, options)
            assert not result["failed"], result["msg"]
            assert result["changed"] is changed, name
            if changed and name == "cluster":
                engine.add_worker("10.0.0.12", "node2")
    info = run("cluster_info", engine, {"gather": ["nodes", "services", "tasks"]})
    routes = plan_edge(info["nodes"], info["services"], info["tasks"], {}, {})
    assert routes["problems"] == []
    assert len(routes["backends"]) == str(example["swarm_services"]).count("io.meshwork.edge.host")
