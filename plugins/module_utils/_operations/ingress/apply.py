# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Recreates the ingress network."""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from ..._base.core.context import NetworksContext
from ..._base.core.errors import InvalidOption, OutOfSequence
from ..._base.core.item import Item
from ..._base.core.plan import Call, Plan, Step
from ..._base.core.table import argument_spec, parse, show
from ..._base.engine import client
from ..._base.engine.client import Engine
from ..._cluster.membership.apply_manager import ManagerWork
from ..._networks.definitions.address_plan import HostAddresses, parse_host_addresses
from ..._networks.definitions.check import check_network
from ..._networks.definitions.model import NETWORK, Networks, is_allocated
from ..._networks.definitions.pools import read_default_pools
from ..._networks.definitions.read_host_addresses import with_own_host
from ..._services.endpoints.port_change import for_all_tasks
from ..._services.planner.new_tasks import NoRoom
from ..._services.progress.service_progress import Progress, unfinished
from ..._services.replacements.read import with_answer
from ..._services.secrets.use import IN_PROGRESS
from ..._services.spec.ports import show_ports
from ..._services.waiting.apply_canceled import SentUpdates
from . import bypass
from .model import INGRESS, Ingress, RequestedIngress
from .plan import SET_UP_LABEL, NodeRefresh, PortUpdate, describe_wait, is_settled, plan_ingress, seconds_suspended
from .read import read_bypass, read_ingress, read_ingress_users

WHERE = "ingress_network"


class IngressWork(ManagerWork[Ingress]):
    """The requested ingress network.

    `_updated` has the last change of each service that this run updated, by its ID. `_suspended_at` and `_restored_at` are the times of
    the first suspended and of the last restored port. Only the role sets `_bypass`, since the bypass needs a module on each node.
    """

    def __init__(self, module: Any) -> None:
        params = module.params
        network = Item(params["name"] or "ingress", parse(INGRESS, params, WHERE), where=WHERE)
        check_network(network)
        if params["attachable"]:
            raise InvalidOption(f"{WHERE}.attachable", "false", True, "Create another network for standalone containers")
        self.requested = RequestedIngress(network, params["replace"] == "in_use", params["resume_only"])
        addresses = with_own_host(parse_host_addresses(params), params)
        self._host_addresses = HostAddresses() if params["resume_only"] else addresses
        self._repair_nodes: list[str] = params["repair_nodes"]
        self._bypass = bypass.parse_request(NetworksContext.of(params).bypass, NetworksContext.of(params).stage, bool(module.check_mode))
        self._params = params
        self._keeps_name = not params["name"]
        self._refreshed: set[str] = set()
        self._found = Ingress(None)
        self._updated: dict[str, str] = {}
        self._suspended_at: float | None = None
        self._restored_at: float | None = None
        self._sent = SentUpdates(self)
        super().__init__(module, WHERE)

    def read(self) -> Ingress:
        if not self.on_manager():
            return Ingress(None, Networks(default_pools=self._host_addresses.new_pools))
        broken_nodes = tuple(node for node in self._repair_nodes if node not in self._refreshed)
        found = replace(read_ingress(self.engine), broken_nodes=broken_nodes)
        if self._keeps_name and found.network:
            self.requested = replace(self.requested, network=replace(self.requested.network, name=found.network.name))
        plan = plan_ingress(self.requested, found)
        if plan.steps or plan.problems or self._updated or broken_nodes or found.bypass.networks:
            found = read_ingress_users(self.engine, found)
            pools = None
            if self._host_addresses.avoided:
                pools = read_default_pools(self.engine.get("/info")["Swarm"].get("Cluster") or {})
            found = replace(found, others=replace(found.others, default_pools=pools))
            if self._bypass:
                found = read_bypass(self.engine, found)
        self.uninterruptible = not (self._bypass and bypass.can_pause(self._bypass, found))
        if found.suspended and self._suspended_at is None:
            self._suspended_at = time.monotonic() - seconds_suspended(found, self.clock)
        self._found = found
        return found

    def plan(self, found: Ingress) -> Plan[Ingress]:
        plan = plan_ingress(self.requested, found, self._host_addresses)
        if self._bypass:
            plan = bypass.with_bypass(self._bypass, plan, self._host_addresses)
        return self.with_assumption(plan)

    def examine(self, plan: Plan[Ingress]) -> Plan[Ingress]:
        """Each stage asks for the new tasks of the later ones, too, and for the updates that an interrupted run has left."""
        found = plan.before
        whole = plan
        if self._bypass:
            all_stages = replace(self._bypass, stage=bypass.WHOLE)
            whole = bypass.with_bypass(all_stages, plan_ingress(self.requested, found, self._host_addresses), self._host_addresses)
        ids = {step.call.service for step in whole.steps if isinstance(step.call, (PortUpdate, bypass.NetworkUpdate))}
        has_begun = bool(found.suspended or found.bypass.networks)
        updating = {progress.name for progress in found.progress if has_begun and progress.updating in IN_PROGRESS}
        services = [service.document for service in found.all_services if service.id in ids or service.name in updating]
        plan = with_answer(self.engine, self._params, plan, [(service, service["Spec"]) for service in services], has_begun)
        if not found.suspended:
            return plan
        # the ports of the other services must return
        crowded = [problem for problem in plan.problems if isinstance(problem, NoRoom)]
        problems = tuple(problem for problem in plan.problems if problem not in crowded)
        return replace(plan, problems=problems, warnings=(*plan.warnings, *map(str, crowded)))

    def apply(self, step: Step) -> None:
        if isinstance(step.call, NodeRefresh):
            refresh_node(self.engine, step.call.node)
            self._refreshed.add(step.call.node)
            return
        if not isinstance(step.call, (PortUpdate, bypass.NetworkUpdate)):
            super().apply(step)
            return
        service = next((service for service in self._found.all_services if service.id == step.call.service), None)
        if service is None:
            raise OutOfSequence(str(step.call), 404, f"{step.item} no longer exists")
        if self._suspended_at is None and step.call.change == "suspend":
            self._suspended_at = time.monotonic()
        moved = [progress.name for progress in self._found.progress if progress.moved]
        call = for_all_tasks(step.call.call(service.document, step.verdict), service.document, moved)
        super().apply(replace(step, call=call))
        self._sent.note(service.document, call.body)
        self._updated[service.id] = step.call.change

    def settled(self, awaited: str, found: Ingress) -> bool:
        self._check_progress(found)
        # the service has a new version, or soon gets one
        if any(progress.canceled and progress.updating in ("paused", "rollback_completed") for progress in self._progress(found)):
            return False
        if awaited.startswith(bypass.AWAITED):
            return not bypass.waits_for(awaited, found)
        return is_settled(awaited, found)

    def wait_status(self, awaited: str, found: Ingress) -> str:
        return bypass.waits_for(awaited, found) if awaited.startswith(bypass.AWAITED) else describe_wait(awaited, found)

    def pending(self, found: Ingress) -> Sequence[str]:
        network = found.network
        if self._bypass and self._bypass.stage != bypass.REPLACE and found.bypass.networks:
            return self._check_progress(found)
        if network is None or not is_allocated(network):
            nothing_to_do = self.requested.resume_only and not found.suspended
            return () if nothing_to_do else ("the ingress network has no subnet yet",)
        remaining = self._check_progress(found)
        if (
            self._restored_at is None
            and self._updated
            and all(progress.running == progress.requested for progress in self._progress(found))
        ):
            self._restored_at = time.monotonic()
        return remaining

    def _progress(self, found: Ingress) -> list[Progress]:
        """Return the services that this run updated. With a bypass, also those whose update an interrupted run can have started."""
        names = {service.name for service in found.all_services if service.id in self._updated}
        return [
            progress
            for progress in found.progress
            if progress.name in names or (found.bypass.networks and progress.updating in IN_PROGRESS)
        ]

    def _check_progress(self, found: Ingress) -> list[str]:
        """Return the updated services that are not ready yet. Raises NotReady if Docker has paused the update of one."""
        documents = {service.name: service.document for service in found.all_services}
        return unfinished([self._sent.continued(documents[progress.name], progress) for progress in self._progress(found)])

    def apply_results(self) -> Mapping[str, Any]:
        if self._bypass and self._bypass.stage == bypass.PREPARE and self._found.bypass.networks:
            plan = plan_ingress(self.requested, self._found, self._host_addresses)
            return {"_bypass": bypass.for_nodes(self._bypass, plan, self._host_addresses)}
        if self._suspended_at is None or self._restored_at is None:
            return {}
        return {"downtime_seconds": round(self._restored_at - self._suspended_at, 1)}

    def show(self, state: Ingress) -> Mapping[str, Any]:
        shown = {}
        if state.network:
            shown[state.network.name] = show(NETWORK, state.network.values)
        for service in state.services:
            shown[f"service {service.name}"] = {"publish": show_ports(service.values["publish"])}
        return shown

    def results(self, state: Ingress) -> Mapping[str, Any]:
        shown: dict[str, Any] = {"name": state.network.name, **show(NETWORK, state.network.values)} if state.network else {}
        return {"ingress": shown}


def options() -> dict[str, Any]:
    """Return the argument spec of the module."""
    return {
        **client.argument_spec(),
        **client.wait_option(),
        **client.host_address_options(),
        "name": {"type": "str"},
        **argument_spec(INGRESS),
        "attachable": {"type": "bool"},
        "resume_only": {"type": "bool", "default": False},
        "repair_nodes": {"type": "list", "elements": "str", "default": []},
        "replace": {"type": "str", "choices": ["unused", "in_use"], "default": "unused"},
    }


ATTEMPTS = 10


def refresh_node(engine: Engine, node_id: str) -> None:
    """Add a label to a node and remove it. Docker sets up the ingress network of the node at each change.

    Docker itself also changes nodes after the creation of a network. Raises OutOfSequence if all attempts collide with such changes.
    """
    for label in ({SET_UP_LABEL: "true"}, {}):
        for attempt in range(ATTEMPTS):
            node = next((node for node in engine.get("/nodes") if node["ID"] == node_id), None)
            if node is None:
                return
            others = {key: value for key, value in (node["Spec"].get("Labels") or {}).items() if key != SET_UP_LABEL}
            spec = {**node["Spec"], "Labels": {**others, **label}}
            try:
                engine.do(Call("POST", f"/nodes/{node_id}/update", {"version": node["Version"]["Index"]}, spec))
                break
            except OutOfSequence:
                if attempt == ATTEMPTS - 1:
                    raise
