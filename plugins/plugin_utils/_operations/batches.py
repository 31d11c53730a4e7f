# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plan of the roles reboot and upgrade: workers in batches, then the managers one at a time, and the leader last."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace

from ...module_utils._core.errors import SwarmError
from ...module_utils._core.table import Json
from ...module_utils._daemon.upgrade import RECORD
from .._hosts.rolling_restart import DRAINED, Node, Restart, has_room, plan_restarts, read_hosts, running_services
from .._site.engine import incompatible_versions
from .._site.run import Run

REASONS = {"reboot": "the reboot", "upgrade": "the upgrade"}


def batch_size(name: str, value: object, workers: int) -> int:
    """The number of workers in a batch, from a number or a share such as "25%". Raises SwarmError."""
    found = re.fullmatch(r"([1-9]\d*)|([1-9]\d?|100) ?%", str(value).strip())
    if not found:
        raise SwarmError(f"{name}: {value!r} is not a number of workers or a share of them. Use a value such as 1, 5 or 25%.")
    return int(found[1]) if found[1] else max(1, workers * int(found[2]) // 100)


def group(restarts: Sequence[Restart], nodes: Sequence[Node], size: int) -> list[list[Restart]]:
    """The restarts in batches, in their order. Another node must remain for the tasks of a batch."""
    workers = {node["id"] for node in nodes if node["role"] == "worker"}
    batches: list[list[Restart]] = []
    for restart in restarts:
        joined = [*(batches[-1] if batches else ()), restart]
        alike = all(each.restart and each.node_id in workers for each in joined)
        if 1 < len(joined) <= size and alike and has_room(nodes, *(each.node_id for each in joined)):
            batches[-1] = joined
        else:
            batches.append([restart])
    return batches


def plan_batches(run: Run, role: str) -> Json:
    """The `steps` with the variables of the role maintenance for each batch, and the plan for the user."""
    swarm, allowed = run.info_of(run.live_manager), run.own.value(f"{role}_allow_interruption")
    nodes, rebalance = swarm["nodes"], bool(run.own.value(f"{role}_rebalance"))
    size = batch_size(f"{role}_batch_size", run.own.value(f"{role}_batch_size"), sum(node["role"] == "worker" for node in nodes))
    found = {name: run.site[name].result("maintenance_work") for name in run.active}
    reasons = {name: REASONS[role] if result["work"] else "" for name, result in found.items()}
    hosts = read_hosts(
        [{**found[name], "host": name, "membership": run.info_of(name)["membership"], "reason": reasons[name]} for name in found]
    )
    plan = plan_restarts(hosts, nodes, DRAINED, allowed, run.view["managers"], role)
    restarts = [_described(each, found[each.host]["work"], nodes) for each in plan.restarts]
    batches = group(restarts, nodes, size)
    lines = [f"{number}. {each.description}" for number, batch in enumerate(batches, 1) for each in batch]
    lines += [f"{host.name}: skipped, because it is not in the swarm" for host in hosts if host.state == "inactive"]
    if role == "reboot":
        lines += [f"{host.name}: an interrupted run has already rebooted it" for host in hosts if not host.reason]
    steps = [_step(batch, previous) for batch, previous in zip(batches, [[], *batches])]
    versions = incompatible_versions(run, {name: result["engine_version"] for name, result in found.items()})
    members = [host.name for host in hosts if host.state != "inactive"]
    return {
        "problems": [*map(str, plan.problems), *versions, *_own_host(run, restarts, found)],
        "summary": [*(lines or ["No host needs an upgrade."]), *(["At the end: spread the tasks evenly"] if rebalance else [])],
        "batches": [[each.node_id for each in batch] for batch in batches if any(each.drain for each in batch)],
        "steps": [] if run.check_mode else steps,
        "services": running_services(swarm["services"]),
        "members": members,
        "rebalance": rebalance,
        "reason": REASONS[role],
        "record": RECORD,
    }


def _described(restart: Restart, work: str, nodes: Sequence[Node]) -> Restart:
    role = next(node["role"] for node in nodes if node["id"] == restart.node_id)
    return replace(restart, description=f"{restart.host} ({role}, {restart.availability}): {work} ({restart.impact})") if work else restart


def _step(batch: Sequence[Restart], previous: Sequence[Restart]) -> Json:
    return {
        "nodes": [{"host": each.host, "node_id": each.node_id, "availability": each.availability} for each in batch],
        "hosts": [each.host for each in batch if each.restart],
        "previous": [each.host for each in previous],
        "manager": batch[0].manager,
        "drain": any(each.drain for each in batch),
    }


def _own_host(run: Run, restarts: Sequence[Restart], found: Mapping[str, Mapping[str, object]]) -> list[str]:
    """Ansible refuses to reboot the controller."""
    local = [each.host for each in restarts if run.site[each.host].text("ansible_connection").rpartition(".")[2] == "local"]
    text = "{0}: Ansible runs on this host, and cannot reboot it. Run the playbook on another host, or add --limit '!{0}'."
    return [text.format(host) for host in local if found[host]["action"] == "reboot"]
