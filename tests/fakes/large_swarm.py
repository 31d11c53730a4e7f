# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans the objects of an inventory in this process, as the controller and one manager do, on a simulated Engine."""

import json
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest
from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible.vars.manager import VariableManager
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.sensitive import KNOWN
from ansible_collections.meshwork.swarm.plugins.module_utils._services.secrets.digest import digest
from ansible_collections.meshwork.swarm.plugins.module_utils._site import read_plans
from ansible_collections.meshwork.swarm.plugins.module_utils._site.apply_plans import with_unlisted
from ansible_collections.meshwork.swarm.plugins.module_utils._site.read import site_module
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.on_each_host import explained, requested_plans
from ansible_collections.meshwork.swarm.plugins.plugin_utils._results.common import SITE_HOST_PLAN
from ansible_collections.meshwork.swarm.plugins.plugin_utils._review.gates import reviewed_plan
from ansible_collections.meshwork.swarm.plugins.plugin_utils._review.table import render
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.records import without_effects

from . import containers
from .engine import Delays, FakeEngine, Json
from .module import Runner
from .site import report, run_of

OBJECTS = ("networks", "volumes", "containers", "secrets", "configs", "services", "attachments")
"""The other modules would read this machine."""


class _Engine(FakeEngine):
    """Counts its own CPU `seconds`, which are not those of a plan."""

    seconds = 0.0

    def do(self, call: Call, wait: float = 0) -> Any:
        start = time.process_time()
        try:
            return super().do(call, wait)
        finally:
            self.seconds += time.process_time() - start

    def _pass_time(self) -> None:
        super()._pass_time()
        if self.swarm:
            self.swarm.starting.clear()


class LargeSwarm:
    """A swarm whose only node is the first host of the `inventory`."""

    def __init__(self, inventory: Path) -> None:
        loader = DataLoader()
        hosts = InventoryManager(loader, [str(inventory)])
        self._variables = VariableManager(loader, hosts).get_vars(host=next(iter(hosts.hosts.values())))
        node = {"id": "n1", "hostname": "node1", "role": "manager", "address": "10.0.0.1", "state": "ready", "availability": "active"}
        node.update(labels={}, leader=True, reachability="reachable")
        self._variables.update(ansible_host="10.0.0.1", live_manager_info={**report(1, "manager"), "nodes": [node]})
        self._engine = _Engine(delays=Delays(allocation=0, task_start=0))
        self._engine.do(Call("POST", "/swarm/init", {}, {}))
        self._engine.get("/networks")
        (ingress,) = self._engine.managed().networks.values()
        # each service with a published port needs two addresses
        ingress["IPAM"]["Config"] = [{"Subnet": "10.99.0.0/16", "Gateway": "10.99.0.1"}]
        for entry in self._variables.get("swarm_attachments", ()):
            containers.add(self._engine, str(entry["container"]))
        self._entries: list[Json] = []

    @contextmanager
    def _modules(self) -> Iterator[Runner]:
        with pytest.MonkeyPatch.context() as monkeypatch:
            yield Runner(monkeypatch)

    def plan_seconds(self, has_changes: bool) -> float:
        """The CPU seconds from the variables to the text of the plan."""
        # each run has new processes
        KNOWN.clear()
        digest.cache_clear()
        start = time.process_time() - self._engine.seconds
        run = run_of({"m1": self._variables}, planning=True)
        requested = requested_plans(run)
        self._entries = json.loads(json.dumps([entry for entry in requested.entries if entry["module"] in OBJECTS]))
        with self._modules():
            plans = read_plans.plan_entries(self._entries, site_module, self._engine)
        result = without_effects(json.loads(json.dumps(with_unlisted(plans, self._entries, ()))))
        own = {"plans": explained(run, requested, result["plans"]), "mistakes": requested.problems, "notes": requested.warnings}
        plan = reviewed_plan(run_of({"m1": {**self._variables, SITE_HOST_PLAN.name: own}}, planning=True))
        lines = render(plan)
        assert (plan.problems, bool(plan.changes)) == ((), has_changes), plan.problems[:3] or lines[:9]
        return time.process_time() - self._engine.seconds - start

    def converge(self) -> None:
        """Run the modules of the last plan."""
        with self._modules() as run_module:
            for entry in self._entries:
                result = run_module(entry["module"], self._engine, entry["options"])
                assert not result["failed"], result["msg"][:1000]
