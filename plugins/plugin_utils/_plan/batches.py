# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The neighboring phases that `site` applies in one module run. A task on all hosts costs a second before it does anything.

The options of all parts are computed before the first one runs. So a phase keeps its own tasks if it installs packages, restarts a
member, or can change what the run knows about the swarm.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import groupby
from typing import Any

from ...module_utils._base.core.table import Json
from .._model.run import Run
from .._model.tasks import ModuleTask, decision
from .._results.common import CLUSTER_TOKENS, LIVE_MANAGER_INFO, SITE_HOST_PLAN, SITE_PHASE
from .._results.hosts import CLUSTER_RESULT, ENGINE_CONFIG, FIREWALL_RESULT, HOST_GWBRIDGE_RESULT
from .._results.result import Result
from .._roles.cluster_role.tasks import configure_swarm, join_workers
from .._roles.engine_role.tasks import configure_engine, find_engine_work, has_tasks
from .._roles.firewall_role.tasks import apply_firewall_rules
from .._roles.host_role.tasks import configure_gwbridge, configure_kernel, list_gwbridge_members
from .._roles.live_manager_role.joins import first_ingress, read_after_join, read_join_tokens, read_new_nodes
from .._roles.live_manager_role.tasks import read_membership
from .phases import BY_NAME, PHASES


@dataclass(frozen=True)
class Part:
    """One module of a batch. An error names its `phase`. Its own task would register the `result`, and wait for `timeout`."""

    phase: str
    module: str
    task: ModuleTask[Any]
    result: Result[Any] | None = None
    timeout: str = ""


@dataclass(frozen=True)
class Batch:
    """One task. Its `parts` run in their order, each with another module. Afterwards, no host has the results that it `forgets`."""

    parts: Callable[[Run], Sequence[Part]]
    has_tokens: bool = False
    forgets: Sequence[Result[Any]] = ()


OF_HOSTS = {
    "engine": Part("engine", "daemon_config", configure_engine, ENGINE_CONFIG, "engine_wait_timeout"),
    "host": Part("host", "host", replace(configure_kernel, function=lambda run: {**configure_kernel(run), "_reloads_later": True})),
    "gwbridge": Part("host", "gwbridge", configure_gwbridge, HOST_GWBRIDGE_RESULT, "host_wait_timeout"),
    "read_again": Part("host", "cluster_info", read_membership, LIVE_MANAGER_INFO),
    # the last one, since it pauses the guard until the process ends, and its confirmation needs a new connection
    "firewall": Part("firewall", "firewall", apply_firewall_rules, FIREWALL_RESULT),
}
SWARM = (
    Part("cluster", "cluster", configure_swarm, CLUSTER_RESULT, "cluster_wait_timeout"),
    Part("ingress", "ingress_network", first_ingress, timeout="ingress_wait_timeout"),
    Part("cluster", "cluster_info", read_join_tokens, CLUSTER_TOKENS),
)
JOIN = (
    Part("cluster", "membership", join_workers, timeout="cluster_wait_timeout"),
    Part("cluster", "cluster_info", read_after_join, LIVE_MANAGER_INFO),
)
NODES = Part("cluster", "cluster_info", read_new_nodes, LIVE_MANAGER_INFO)
BATCHES = {
    "hosts": Batch(lambda run: [OF_HOSTS[name] for name in run.result(SITE_PHASE)["phases"] if name in OF_HOSTS]),
    "swarm": Batch(lambda _run: SWARM, has_tokens=True),
    "join": Batch(lambda _run: JOIN, has_tokens=True, forgets=(CLUSTER_TOKENS,)),
    "nodes": Batch(lambda _run: [NODES]),
}
COMPARE = BY_NAME["choose_again"].file
FINISH_FIREWALL = {"role": "firewall", "tasks": "left"}


def with_host_batch(run: Run, files: Sequence[Json]) -> list[Json]:
    """Return the files of tasks, with one batch in place of the neighboring phases of the hosts."""
    names = _batched_phases(run)

    def phase_of(file: Json) -> str:
        return next((phase.name for phase in PHASES if phase.name in names and phase.file == file), "")

    found: list[Json] = []
    for is_batch, neighbors in groupby(files, lambda file: bool(phase_of(file))):
        group = list(neighbors)
        phases = list(map(phase_of, group))
        if is_batch and len(OF_HOSTS.keys() & phases) > 1:
            found.append({"role": "site", "tasks": "hosts", "phases": phases})
        else:
            found += group
    return found


def _batched_phases(run: Run) -> set[str]:
    """Return the phases whose plans leave nothing to the tasks of their roles."""
    names = {*OF_HOSTS, "choose_again"}
    for host in run.active:
        plans = run.site[host].result(SITE_HOST_PLAN).get("plans", {})
        engine, gwbridge = (plans.get(name, {}).get("results", {}) for name in ("engine", "gwbridge"))
        membership = run.info_of(host).get("membership", {})
        installs = has_tasks(engine) or run.site[host].engine_python == "venv"
        # the start of a stopped Engine shows its swarm
        can_change = membership.get("state") != "inactive" and (bool(engine.get("_install")) or not membership.get("engine_version"))
        if can_change or _restarts(engine) or _restarts(gwbridge):
            return set()
        if installs:
            names.discard("engine")
    return names


def _restarts(results: Mapping[str, Any]) -> bool:
    return any(results.get(name) for name in ("_restart_reason", "needs_drain", "saved_availability"))


@decision()
def list_left_work(run: Run) -> Json:
    """Return the `files` of tasks that complete the batch of the hosts. All hosts include each one, or Ansible would change their order."""
    return {"files": [file for file, _same in groupby(_left_work(run, run.result(SITE_PHASE)["phases"]))]}


def _left_work(run: Run, phases: Sequence[str]) -> Iterator[Json]:
    if "read_again" in phases:
        yield COMPARE
    if "firewall" in phases and any(run.site[name].result(FIREWALL_RESULT).get("left") for name in run.active):
        yield FINISH_FIREWALL
    # the plan had none of this, but a host can have changed since
    needs_engine = "engine" in phases and find_engine_work(run)["any"]
    needs_drain = "gwbridge" in phases and list_gwbridge_members(run)["hosts"]
    if needs_engine or needs_drain:
        yield from (BY_NAME[name].file for name in phases)
    elif "choose_again" in phases:
        yield COMPARE
