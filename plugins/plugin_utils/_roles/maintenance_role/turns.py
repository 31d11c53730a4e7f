# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plan of every operation that takes nodes away, works on their hosts, and brings them back. The role maintenance follows it.

The contract: no node goes while another operation is incomplete. The run notes what runs, and the next node goes only when all that is
back. Whatever is worse at the end, and was not in the plan, fails the run by name. An operation only says which hosts need which work.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from ....module_utils._base.core.table import Json
from ....module_utils._base.core.wording import list_names
from ....module_utils._firewall.rules import guard
from ....module_utils._hosts.daemon.local_registries import RegistryTrust
from ....module_utils._hosts.daemon.series import release, series
from ....module_utils._hosts.daemon.zones import RESTART, Zones
from ....module_utils._operations.maintenance.standalone import container_notice
from ....module_utils._services.spec.listeners import Listeners
from ..._members.newer_engines import NextEngine, judge_engines
from ..._members.rolling_restart import DRAINED, EngineHost, Node, Restart, has_room, not_back, plan_restarts, read_hosts, show_restarts
from ..._model.run import Run
from ..._model.tasks import decision
from ..._results.operations import MAINTENANCE_BEFORE, MAINTENANCE_FOUND
from ..engine_role.host_updates import update_warnings
from .unlock_key import unsaved_key_problems


@dataclass(frozen=True)
class Operation:
    """What differs between the operations.

    `reasons` has why Docker stops on each host, "" for one that can only have work left from an interrupted run. `descriptions` replace the
    default text of the plan. The file `tasks` of the `role` does the work on a host. Messages name the variables with the `prefix`.
    If `allow_interruption` is None, only one or two managers can lose their majority. With `require_traffic`, a node must answer like the
    managers afterwards, and otherwise as it did before. A `repair` does not wait for what other runs have lost.
    `versions` has the Engine that the work installs on each host, and `starts` how Docker starts there.
    """

    prefix: str
    role: str
    tasks: str
    reasons: Mapping[str, str]
    wait_timeout: int
    descriptions: Mapping[str, str] = field(default_factory=dict)
    method: str = DRAINED
    allow_interruption: bool | None = None
    batch_size: int = 1
    rebalance: bool = False
    require_traffic: bool = False
    repair: bool = False
    versions: Mapping[str, str] = field(default_factory=dict)
    starts: Collection[str] = (RESTART,)


def listed_nodes(run: Run) -> Sequence[Node]:
    """Return the nodes as the live manager last listed them."""
    nodes: Sequence[Node] = run.result(MAINTENANCE_BEFORE).get("nodes") or (
        run.info_of(run.live_manager).get("nodes", ()) if run.live_manager else ()
    )
    return nodes


@decision()
def collect_storage(run: Run) -> Json:
    """Return what the hosts know about their mounts, by the ID of their node, and the overlay networks that are `silent` on one."""
    silent = {network for name in run.active for network in host_report(run, name).get("silent", ())}
    found = {run.info_of(name).get("membership", {}).get("node_id"): host_report(run, name).get("storage") for name in run.active}
    return {"storage": {node: mounts for node, mounts in found.items() if node and mounts}, "silent": sorted(silent)}


def plan_turns(run: Run, operation: Operation) -> Json:
    """Return the `steps` with the nodes of each batch, what the role maintenance needs for them, and the plan for the user."""
    plan = _plan_order(run, operation)
    stopping = [host for host in plan["members"] if operation.reasons[host]]
    engines = changing_engines(run, stopping, operation.versions)
    # a node that needs a repair is worse off without it
    is_accepted = operation.repair or bool(run.own.value("engine_allow_incompatible"))
    problems, warnings = judge_engines(engines, run.result(MAINTENANCE_BEFORE), is_accepted)
    problems += zone_problems(run, stopping, operation.starts, operation.versions)
    problems += unsaved_key_problems(run, stopping)
    warnings += update_warnings(run, {host: operation.versions.get(host, "") for host in stopping})
    guards = [engine.host.name for engine in engines if host_report(run, engine.host.name).get("_has_guard")]
    first = [f"First: update {guard.NAME} on {list_names(guards)} if it is outdated, for the new Engine"] if guards else []
    return {**plan, "problems": [*plan["problems"], *problems], "summary": [*first, *plan["summary"], *warnings], "guards": guards}


def _plan_order(run: Run, operation: Operation) -> Json:
    nodes = listed_nodes(run)
    hosts = [_host(run, name, reason, nodes, operation.repair) for name, reason in operation.reasons.items()]
    # without a value, each batch checks the majority before it goes
    allowed = operation.allow_interruption is not False
    plan = plan_restarts(hosts, nodes, operation.method, allowed, run.view["managers"], operation.prefix)
    restarts = [_described(run, restart, operation.descriptions.get(restart.host, ""), nodes) for restart in plan.restarts]
    batches = group(restarts, nodes, operation.batch_size, run.result(MAINTENANCE_BEFORE).get("together", ()))
    working = [batch for batch in batches if batch[0].restart]
    lines = [f"{number}. {_line(restart)}" for number, batch in enumerate(batches, 1) for restart in batch]
    if plan.outdated:
        lines += show_restarts(replace(plan, restarts=()))["summary"]
    for restart in restarts:
        if restart.restart:
            lines += _notices(run, restart)
    current = {node["id"]: node["availability"] for node in nodes} | {restart.node_id: restart.availability for restart in restarts}
    earlier = [[], *batches] if operation.require_traffic else [[]] * len(batches)
    problems = list(plan.problems)
    if not operation.repair:
        problems += not_back(hosts, nodes)
    node_batches = []
    undrained = []
    for batch in working:
        node_ids = [restart.node_id for restart in batch]
        node_batches.append(node_ids)
        if not any(restart.drain for restart in batch):
            undrained += node_ids
    resumed = [host.node_id for host in hosts if host.saved and not host.outdated]
    steps = [] if run.check_mode else [_step(batch, previous) for batch, previous in zip(batches, earlier, strict=False)]
    members = {host.name: current[host.node_id] for host in hosts if host.state != "inactive" and host.node_id in current}
    return {
        "problems": [str(problem) for problem in problems],
        "summary": lines,
        "batches": node_batches,
        "undrained": undrained,
        "resumed": resumed,
        "outdated": [host.name for host in plan.outdated],
        "steps": steps,
        "members": members,
        "work": {"role": operation.role, "tasks": operation.tasks},
        "rebalance": operation.rebalance and not run.check_mode,
        "allow_interruption": operation.allow_interruption,
        "wait_timeout": operation.wait_timeout,
        "require_traffic": operation.require_traffic,
    }


def _host(run: Run, name: str, reason: str, nodes: Sequence[Node], repair: bool) -> EngineHost:
    """Return a host for the plan of restarts.

    One that still has a baseline goes first, like one whose node is still drained: what ran there is not back yet.
    """
    found, membership = host_report(run, name), run.info_of(name)["membership"]
    (host,) = read_hosts([{**found, "host": name, "membership": membership, "reason": reason, "member": membership["state"] != "inactive"}])
    current = next((str(node["availability"]) for node in nodes if node["id"] == host.node_id), "")
    return replace(host, saved=current) if found.get("noted") and not (host.saved or repair) else host


def group(restarts: Sequence[Restart], nodes: Sequence[Node], size: int, together: Iterable[Collection[str]] = ()) -> list[list[Restart]]:
    """Return the restarts in batches, in their order. Another node must remain for the tasks of a batch.

    The nodes (IDs) that hold the data of a service `together` never share a batch: its tasks could change places, and all would be down.
    """
    workers = {node["id"] for node in nodes if node["role"] == "worker"}
    partners = [set(node_ids) for node_ids in together]
    batches: list[list[Restart]] = []
    for restart in restarts:
        last_batch = batches[-1] if batches else []
        joined = [*last_batch, restart]
        ids = {restart.node_id for restart in joined}
        alike = all(restart.restart for restart in joined) and ids <= workers
        if 1 < len(joined) <= size and alike and has_room(nodes, *ids) and all(len(ids & partner_ids) < 2 for partner_ids in partners):
            batches[-1] = joined
        else:
            batches.append([restart])
    return batches


def _described(run: Run, restart: Restart, work: str, nodes: Sequence[Node]) -> Restart:
    node = next(node for node in nodes if node["id"] == restart.node_id)
    if not restart.restart:
        work = "" if host_report(run, restart.host).get("saved_availability") else "wait for what ran there before an earlier run"
    impact = "it is already drained" if restart.restart and restart.availability == "drain" else restart.impact
    description = f"{restart.host} ({node['role']}, {restart.availability}): {work}" if work else restart.description
    return replace(restart, description=description, impact=impact)


def _line(restart: Restart) -> str:
    return restart.description + (f" ({restart.impact})" if restart.impact else "")


def _floating(run: Run, host: str) -> list[str]:
    addresses = host_report(run, host).get("floating", ())
    return [f"{host}: floating address {address} moves to another host first, which ends its long connections." for address in addresses]


def _notices(run: Run, restart: Restart) -> Iterator[str]:
    yield from _floating(run, restart.host)
    for container in host_report(run, restart.host).get("containers", ()):
        yield f"{restart.host}: container {container['name']} {container_notice(container, restart.availability)}."
    if restart.availability == "pause":
        yield f"{restart.host}: if tasks or containers wait for this node, it is active until they run again. Then it is paused again."


def detached(run: Run, hosts: Iterable[str]) -> list[str]:
    """Return the lines of a plan for the floating addresses and the standalone containers of hosts that leave the swarm."""
    hosts = list(hosts)
    return [line for host in hosts for line in _floating(run, host)] + [
        f"{host}: container {container['name']} loses the network {', '.join(container['overlays'])}."
        for host in hosts
        for container in host_report(run, host).get("containers", ())
        if container["overlays"]
    ]


def _step(batch: Sequence[Restart], previous: Sequence[Restart]) -> Json:
    nodes = [{"host": restart.host, "node_id": restart.node_id, "availability": restart.availability} for restart in batch]
    hosts = [restart.host for restart in batch if restart.restart]
    return {
        "nodes": nodes,
        "hosts": hosts,
        "previous": [restart.host for restart in previous],
        "manager": batch[0].manager,
        "reason": batch[0].reason,
        "drain": any(restart.drain for restart in batch),
    }


def reason_for_each_host(run: Run, reasons: Mapping[str, str]) -> dict[str, str]:
    return {name: reasons.get(name, "") for name in run.active}


def host_report(run: Run, host: str) -> Mapping[str, Any]:
    """Return what the module _maintenance_host has read."""
    return run.site[host].result(MAINTENANCE_FOUND)


def zone_problems(run: Run, hosts: Iterable[str], starts: Collection[str], versions: Mapping[str, str]) -> list[str]:
    """Return the problems of the hosts on which firewalld would keep Docker from one of these starts. `versions` are the new ones.

    What the hosts have reported before the first change shows whether Docker works again where an operation stops it.
    """
    zones = {host: Zones(**host_report(run, host).get("_zones", {})) for host in hosts}
    return [f"{host}: {problem}" for host, own in zones.items() for problem in own.problems(starts, release(versions.get(host, "")))]


def changing_engines(run: Run, hosts: Iterable[str], versions: Mapping[str, str]) -> list[NextEngine]:
    """Return the hosts that start another series of the Engine: one of the new `versions`, or one that is already installed."""
    engines = []
    for host in hosts:
        found = host_report(run, host)
        old = run.info_of(host)["membership"].get("engine_version", "")
        new = versions.get(host) or found.get("_installed_version") or old
        if series(new) != series(old):
            listeners = Listeners(host, **found.get("_listeners", {}))
            trust = RegistryTrust(**found.get("_trust", {}))
            engines.append(NextEngine(listeners, old, new, trust, mesh_address=found.get("_mesh_address", "")))
    return engines
