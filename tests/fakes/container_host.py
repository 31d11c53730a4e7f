# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A host with a fake Engine, on which tests run the module containers with entries of an inventory."""

import json
from typing import Any

from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.plugin_utils._inventory.variables import parse_variable

from . import containers
from .engine import FakeEngine
from .module import Runner

FRONT = {"name": "front", "attachable": True, "subnets": [{"subnet": "10.71.0.0/24"}]}
WEB = {"name": "web", "image": "shop:1"}


class Host:
    """A manager with the attachable network front."""

    def __init__(self, run_module: Runner) -> None:
        self.run, self.engine = run_module, FakeEngine()
        self.engine.do(Call("POST", "/swarm/init", body={"Spec": {"Name": "default"}, "SubnetSize": 24}))
        assert run_module("networks", self.engine, {"networks": [FRONT]})["changed"]

    def attempt(self, *entries: dict[str, Any], check: bool = False) -> dict[str, Any]:
        """The result for entries of an inventory."""
        parsed = parse_variable("swarm_containers", [*entries], lambda value: value)
        assert not parsed.problems
        return self.run("containers", self.engine, {"containers": parsed.value}, check=check)

    def apply(self, *entries: dict[str, Any]) -> list[str]:
        """The steps, which check mode predicts, and after which nothing is left."""
        planned, result = self.attempt(*entries, check=True), self.attempt(*entries)
        assert not result["failed"], result["msg"]
        assert planned["steps"] == result["steps"] and "hunter2" not in json.dumps([planned["steps"], planned["diff"]])
        assert self.attempt(*entries)["steps"] == []
        return [step["description"] for step in result["steps"]]

    def __getitem__(self, name: str) -> dict[str, Any]:
        return containers.read(self.engine, f"/containers/{name}/json")

    def docker_run(self, name: str = "web", **host_config: Any) -> None:
        containers.pull(self.engine, "shop:1")
        containers.create(self.engine, name, {"Image": "shop:1", "HostConfig": {"NetworkMode": "default", **host_config}})
        containers.start(self.engine, name)

    @property
    def names(self) -> list[str]:
        return sorted(each["Name"][1:] for each in self.engine.containers.values())
