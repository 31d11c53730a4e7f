# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Creates and removes networks, and moves services between them."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import asdict, replace
from itertools import takewhile
from typing import Any

from ..._base.core.context import NetworksContext
from ..._base.core.errors import EngineError, InvalidOption, NotReady, OutOfSequence, at
from ..._base.core.item import Item, parse_items
from ..._base.core.lock_holder import Holder, Lock
from ..._base.core.plan import Plan, Step
from ..._base.core.table import Json, check_api, show
from ..._base.core.waiting import look_until
from ..._base.engine.client import Engine
from ..._base.kernel.host_network import interface_names
from ..._cluster.membership.apply_manager import ManagerWork, apply_call
from ..._networks.definitions.address_plan import parse_host_addresses
from ..._networks.definitions.allocation import describe_missing_subnet
from ..._networks.definitions.check import check_network
from ..._networks.definitions.model import NETWORK, POLICY, Networks, OtherTasks, RequestedNetworks, is_allocated, requested_driver
from ..._networks.definitions.parallel import parallel_networks
from ..._networks.definitions.problems import MIN_WINDOWS_VNI
from ..._networks.definitions.read import list_local_networks, list_networks, major_version
from ..._networks.definitions.read_host_addresses import with_own_host
from ..._services.jobs.read_running import read_idle_job, wait_for_jobs
from ..._services.jobs.running import Outage
from ..._services.replacements.read import with_answer
from ..._services.spec.schedule import schedule_of
from ..._services.spec.writes import write_service
from ..._services.waiting.apply_canceled import SentUpdates
from .connectivity_test import ConnectivityTest
from .containers import ContainerMove
from .model import NetworkService, Removals, UsedNetworks, without_removed_jobs
from .plan import find_replacements, plan_networks
from .problems import with_its_order
from .read import PluginCheck, read_network_service, read_used_networks
from .service import ServiceMove, is_possible, moved_spec, saved_order, service_addresses
from .waits import UPDATED, describe_wait, is_settled

READS_BEFORE_JOURNAL = 5
IN_USE = "is in use"


class NetworksWork(ManagerWork[Networks]):
    """The requested networks."""

    def __init__(self, module: Any) -> None:
        scope = module.params["scope"]
        parsed = parse_items((*NETWORK, *POLICY), module.params["networks"], "networks")
        items = tuple(_with_scope(item, scope) for item in parsed)
        for item in items:
            check_network(item)
        services = {name: frozenset(networks) for name, networks in module.params["planned_services"].items()}
        context = NetworksContext.of(module.params)
        self._params = module.params
        others = OtherTasks(**context.site.get("other_tasks", {}))
        self.requested = RequestedNetworks(items, module.params["exclusive"], scope, services, frozenset(context.declared), others)
        self._configs: set[str] = set()
        self.used = UsedNetworks()
        self._moved: Sequence[NetworkService] = ()
        self._may_interrupt = bool(module.params["allow_interruption"])
        self._fixed: Sequence[str] = context.site.get("fixed_addresses", ())
        self._removals = Removals(**context.removals)
        self._former: dict[str, Item] = {}
        self._updated_earlier = frozenset(module.params["services_updated_earlier"] if module.check_mode else ())
        nodes = context.container_nodes
        self._container_nodes = None if nodes is None else frozenset(nodes)
        self._unallocated_reads: Counter[str] = Counter()
        self._reasons: dict[str, str] = {}
        self._for_hosts: ContainerMove | ConnectivityTest | None = None
        self._tested: Mapping[str, Sequence[str]] | None = context.tested_networks
        self._low_vnis = any(vni < MIN_WINDOWS_VNI for item in items for vni in item.values.get("vnis") or ())
        self._host_addresses = parse_host_addresses(module.params)
        self._sent = SentUpdates(self)
        super().__init__(module, "networks")
        has_bridges = any(requested_driver(item) == "bridge" for item in items)
        self._host_addresses = with_own_host(self._host_addresses, module.params, self.engine if has_bridges else None)
        self._plugins = PluginCheck(module, self.engine, self.requested)
        for item in items:
            check_api(NETWORK, item.values, self.engine.api, item.where)

    def read(self) -> Networks:
        found = self._read_networks()
        self._plugins.read(found)
        return found

    def _read_networks(self) -> Networks:
        if self.requested.scope == "local":
            local = list_local_networks(self.engine, interface_names() if self.engine.on_this_host else None)
            self._configs = {item.name for item in local.items if item.values["config_only"]}
            return self._without_earlier_users(local)
        if not self.on_manager():
            return Networks(default_pools=self._host_addresses.new_pools, engine_major=major_version(self.engine.get("/info")))
        found = list_networks(self.engine, self._low_vnis, self.requested.other_tasks.removed_containers)
        found = replace(self._without_earlier_users(found), former=self._former)
        replacements = find_replacements(self.requested, found)
        self._former.update({replacement.requested.name: replacement.existing for replacement in replacements if replacement.existing})
        if replacements:
            used = read_used_networks(self.engine, found, replacements, self._fixed)
            self.used = replace(used, container_nodes=self._container_nodes, may_interrupt=self._may_interrupt)
        if replacements and self._tested is not None:
            # the swarm lists the removed containers of a test for some seconds
            removed = {container for containers in self._tested.values() for container in containers}
            attachments = [attachment for attachment in self.used.attachments if attachment["container_id"] not in removed]
            self.used = replace(self.used, tested=frozenset(self._tested), attachments=attachments)
        return self.used if replacements else found

    def _without_earlier_users(self, found: Networks) -> Networks:
        users = {network: tuple(name for name in names if name not in self._updated_earlier) for network, names in found.users.items()}
        return replace(found, users=users)

    def swarm_locks(self, holder: Holder) -> Sequence[Lock]:
        return super().swarm_locks(holder) if self.requested.scope == "swarm" else ()

    def plan(self, found: Networks) -> Plan[Networks]:
        removals: list[Step] = []
        if isinstance(found, UsedNetworks):
            found, removals = without_removed_jobs(found, self._removals)
        plan = self._plugins.added_to(plan_networks(self.requested, found, self._host_addresses))
        # the steps of a service also include the wait for an update that an interrupted run has left
        items = {step.item for step in plan.steps if step.awaits.startswith(UPDATED) or isinstance(step.call, ServiceMove)}
        self._moved = [service for name, service in self.used.services.items() if f"service {name}" in items]
        plan = replace(plan, steps=(*removals, *plan.steps))
        # only a replacement with a parallel network leaves enough in the swarm for the next run to continue
        self.uninterruptible = not any(isinstance(step.call, (ServiceMove, ContainerMove)) for step in plan.steps)
        if not self._checking:
            # only the hosts can move containers and test a network, so the module ends there, and the role runs it again
            own = tuple(takewhile(lambda step: not isinstance(step.call, (ContainerMove, ConnectivityTest)), plan.steps))
            remaining = plan.steps[len(own) :]
            self._for_hosts = remaining[0].call if remaining else None
            plan = replace(plan, steps=own)
        return self.with_assumption(plan)

    def examine(self, plan: Plan[Networks]) -> Plan[Networks]:
        # an earlier run has chosen start-first for these, when they had room
        own_orders = {
            service.progress.name: {"update_config": {"order": "stop-first"}}
            for service in self._moved
            if saved_order(service.spec) == "stop-first"
        }
        updates = map(with_its_order, self._moved)
        return with_answer(self.engine, self._params, plan, updates, bool(parallel_networks(plan.before)), own_orders)

    def apply(self, step: Step) -> None:
        if isinstance(step.call, ServiceMove):
            self._await_jobs(step.call.service)
            spec = move_service(self.engine, step, step.call, self.used)
            self._sent.note(self.used.services[step.call.service].document, spec)
        elif step.action == "remove" and (step.name in self._configs or self.requested.other_tasks.removed_containers):
            self._remove_when_free(step)
        else:
            super().apply(step)

    def _remove_when_free(self, step: Step) -> None:
        """Remove a network whose users are ending. A manager does not show if its node still has a network of the swarm, so this tries."""

        def refusal() -> str:
            try:
                apply_call(self.engine, step)
            except EngineError as error:
                if IN_USE not in error.message:
                    raise
                return error.message
            return ""

        if message := look_until(refusal, lambda message: not message, self.deadline):
            raise NotReady(
                f"Timed out after {self.deadline:g} s waiting for the users of {step.item} to end: {message}. "
                "`docker ps --all` on this host shows them. Remove their services or containers, and run again."
            )

    def _await_jobs(self, name: str) -> None:
        """Wait for the runs that an update of this service would interrupt. A timer can start one at any time."""
        services = self.used.services
        if name not in services or not any(schedule_of(service.document) for service in services.values()):
            return
        service = services[name]
        if schedule_of(service.document):
            idle = replace(service, document=read_idle_job(self.engine, service.document, self.deadline))
            self.used = replace(self.used, services={**services, name: idle})
        else:
            wait_for_jobs(self.engine, Outage(services=[service.spec]), self.deadline)

    def settled(self, awaited: str, found: Networks) -> bool:
        name = awaited.partition(UPDATED)[2]
        if isinstance(found, UsedNetworks) and name in found.services:
            service = found.services[name]
            continued = replace(service, progress=self._sent.continued(service.document, service.progress))
            found = replace(found, services={**found.services, name: continued})
        return is_settled(awaited, found)

    def quick_check(self, awaited: str) -> str:
        """While a service moves, read only this service."""
        name = awaited.partition(UPDATED)[2]
        if name not in self.used.services:
            return ""
        found = read_network_service(self.engine, self.used, name)
        return "" if self.settled(awaited, found) else describe_wait(awaited, found)

    def wait_status(self, awaited: str, found: Networks) -> str:
        return describe_wait(awaited, found)

    def pending(self, found: Networks) -> Sequence[str]:
        requested = {item.name: item for item in self.requested.items}
        waiting = []
        for item in self._in_scope(found):
            if item.name in requested and not is_allocated(item):
                logged = self._logged_reason(item)
                waiting.append(describe_missing_subnet(requested[item.name], item, found.items, found.default_pools, logged))
        return waiting

    def _logged_reason(self, network: Item) -> str:
        """Return why Docker has not allocated a network. Most networks only need a moment, so the first reads do not ask the journal."""
        self._unallocated_reads[network.id] += 1
        if self._unallocated_reads[network.id] == READS_BEFORE_JOURNAL and self.engine.on_this_host:
            from ..._networks.definitions.read_allocation import read_reason

            self._reasons[network.id] = read_reason(network.id)
        return self._reasons.get(network.id, "")

    def show(self, state: Networks) -> Mapping[str, Any]:
        return {item.name: show(NETWORK, item.values) for item in self._in_scope(state)}

    def results(self, state: Networks) -> Mapping[str, Any]:
        by_name = {item.name: item for item in self._in_scope(state)}
        networks = [by_name[entry.name] for entry in self.requested.items if entry.name in by_name]
        shown: Json = {"networks": [{"name": item.name, **show(NETWORK, item.values)} for item in networks]}
        configs = self.requested.other_tasks.absent_configs
        if any(item.values["config_from"] in configs for item in by_name.values()):
            shown["_needs_configs"] = True
        return shown

    def final_results(self, found: Networks) -> Mapping[str, Any]:
        return self.results(found)

    def apply_results(self) -> Mapping[str, Any]:
        if isinstance(self._for_hosts, ConnectivityTest):
            return {"_test": asdict(self._for_hosts)}
        return {"_move": self._for_hosts.shown(self.used)} if self._for_hosts else {}

    def _in_scope(self, state: Networks) -> list[Item]:
        return [item for item in state.items if item.values["scope"] == self.requested.scope]


def _with_scope(item: Item, scope: str) -> Item:
    if item.values.get("scope", scope) != scope:
        fix = "Manage networks of different scopes in separate tasks, with the option scope of the module"
        raise InvalidOption(at(item.where, "scope"), scope, item.values["scope"], fix)
    return replace(item, values={**item.values, "scope": scope})


def move_service(engine: Engine, step: Step, move: ServiceMove, current: UsedNetworks) -> Json:
    """Apply `move`, and return the new spec. Raises EngineError, or OutOfSequence if the service has changed since it was read."""
    # a local network of the host can have the same name
    ids = {item.name: item.id for item in current.items if item.values["scope"] == "swarm"}
    documents = [service.document for service in current.services.values()]
    document = next((candidate for candidate in documents if candidate["ID"] == move.id), None)
    if document is None:
        raise OutOfSequence(str(move), 404, f"service {move.service} no longer exists")
    if not is_possible(document, move, ids):
        raise OutOfSequence(str(move), 409, f"the networks of service {move.service} have changed")
    hosts = service_addresses(documents, ids[move.known_on], move.known) if move.known else ()
    spec = moved_spec(document, move, ids, hosts)
    apply_call(engine, replace(step, call=write_service(document, spec, step.verdict)))
    return spec
