# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_config_users`. See config_users.py."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ..._base.core.plan import Plan, Step
from ..._base.core.table import Document
from ..._base.engine import client
from ..._base.engine.tasks import list_tasks
from ..._cluster.membership.apply_manager import ManagerWork
from ..._cluster.nodes.model import node_name, ready, takes_tasks
from ..._cluster.nodes.read import HELD_STATES, list_nodes
from ..._networks.definitions.model import read_network
from ..._networks.definitions.read_overlays import attachments
from ..._networks.definitions.traits import networks_of
from ..._services.endpoints.apply import forget_stop
from ..._services.local_data.data_change import suitable_nodes
from ..._services.local_data.data_rule import with_order
from ..._services.progress.convergence import progress
from ..._services.progress.service_progress import Progress
from ..._services.replacements.read import with_answer
from .config_users import Config, ConfigUsers, name_of, plan_start, plan_stop
from .model import Removals


class ConfigUsersWork(ManagerWork[ConfigUsers]):
    """The services on networks from the config-only networks that the hosts replace."""

    def __init__(self, module: Any) -> None:
        super().__init__(module, "networks")
        self._configs = [Config(**entry) for entry in module.params["configs"]]
        self._removals = Removals(module.params["absent_services"], module.params["absent_stacks"])
        self._params = module.params
        self._starts = module.params["step"] == "start"
        self._failing = set(module.params["failing"])
        self._changed: set[str] = set()
        self._found = ConfigUsers()
        self.uninterruptible = self._starts

    def read(self) -> ConfigUsers:
        if not self.on_manager():
            return ConfigUsers()
        networks = map(read_network, self.engine.get("/networks", {"filters": {"scope": ["swarm"]}}) or ())
        configs = {network.id: network.values["config_from"] for network in networks if network.values["config_from"]}
        listed = self.engine.get("/services", {"status": "true"}) or ()
        services = [service for service in listed if any(attachment["Target"] in configs for attachment in networks_of(service["Spec"]))]
        tasks = list_tasks(self.engine, "service", [service["ID"] for service in services]) or ()
        self._found = ConfigUsers(configs, services, tasks, attachments(self.engine), list_nodes(self.engine))
        return self._found

    def plan(self, found: ConfigUsers) -> Plan[ConfigUsers]:
        if self._starts:
            return plan_start(self._configs, self._removals, found, self._checking)
        return plan_stop(self._configs, self._removals, found)

    def examine(self, plan: Plan[ConfigUsers]) -> Plan[ConfigUsers]:
        names = set() if self._starts else {step.name for step in plan.steps}
        returning = [service for service in plan.before.services if name_of(service) in names and not self._removals.includes(service)]
        updates = [(service, with_order(service["Spec"], "stop-first")) for service in returning]
        return with_answer(self.engine, self._params, plan, updates)

    def apply(self, step: Step) -> None:
        super().apply(step)
        for service in self._found.services:
            if name_of(service) != step.name:
                continue
            self._changed.add(step.name)
            if self._starts:
                forget_stop(self.engine, service["ID"])
            elif not _progress(service, self._found).done:
                self._failing.add(step.name)

    def pending(self, found: ConfigUsers) -> Sequence[str]:
        changed = [service for service in found.services if name_of(service) in self._changed]
        if self._starts:
            # a later task of the run can have the fix for a service that has failed before
            states = [_progress(service, found) for service in changed if name_of(service) not in self._failing]
            return [str(state) for state in states if not state.done]
        nodes = {node.id: node_name(node) for node in found.nodes if ready(node)}
        return [
            f"a task of service {name_of(service)} has not stopped on {nodes[task['NodeID']]}"
            for service in changed
            for task in found.tasks_of(service)
            if task["Status"]["State"] in HELD_STATES and task.get("NodeID") in nodes
        ]

    def show(self, state: ConfigUsers) -> Mapping[str, Any]:
        return {}

    def apply_results(self) -> Mapping[str, Any]:
        return {"failing": sorted(self._failing)}


def _progress(service: Document, found: ConfigUsers) -> Progress:
    names = {node.id: node_name(node) for node in found.nodes}
    eligible = sum(map(takes_tasks, suitable_nodes(service["Spec"], found.nodes)))
    return progress(service, found.tasks_of(service), names, eligible_nodes=eligible)


def options() -> dict[str, Any]:
    """Return the argument spec of the module."""
    names = {"type": "list", "elements": "str", "default": []}
    return {
        **client.argument_spec(),
        **client.wait_option(),
        "step": {"type": "str", "choices": ["stop", "start"], "required": True},
        "configs": {"type": "list", "elements": "dict", "required": True},
        "absent_services": names,
        "absent_stacks": names,
        "failing": names,
    }
