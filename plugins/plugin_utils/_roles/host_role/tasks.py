# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The tasks of the role host."""

from __future__ import annotations

from ....module_utils._base.core.bridge_subnets import OPTION
from ....module_utils._base.core.table import Json
from ..._model.run import Run
from ..._model.tasks import decision, module_task
from ..._results.hosts import HOST_GWBRIDGE_RESULT
from ..maintenance_role.turns import Operation, plan_turns, reason_for_each_host
from .bridges import bridge_option
from .gwbridge_mtu import fitted_mtu


def kernel_problems(run: Run) -> list[str]:
    """Return the mistakes in the networks, since the kernel needs more modules if one is encrypted."""
    return [*run.hosts.network_problems] if run.own.host_encrypted is None else []


@module_task(problems=kernel_problems)
def configure_kernel(run: Run) -> Json:
    """Return the options of the module host.

    A host with a separate address for container traffic needs a loose check of source addresses.
    """
    own = run.own
    rp_filter = own.host_rp_filter
    if rp_filter is None and own.cluster_data_path_addr:
        rp_filter = "2"
    options: Json = {"encrypted": run.hosts.encrypted, "nodes": len(run.site.groups.hosts) or 1}
    if rp_filter:
        options["rp_filter"] = rp_filter
    options.update(
        own.options("host", "state", "encrypted", "nodes", "sysctls", "interfaces_unmanaged", "offload_workaround", "prune_days")
    )
    if run.planning:
        options["_daemon"] = own.engine_daemon
    return options


def after_gwbridge(run: Run, result: Json) -> Json:
    """Clear the failure of a bridge that needs a drain, if the role may drain the node."""
    return {**result, "failed": False} if result.get("needs_drain") and run.own.host_gwbridge_replace != "never" else result


@module_task(after=after_gwbridge)
def configure_gwbridge(run: Run) -> Json | None:
    """Return the options of the module gwbridge. On a member, the module does not replace the bridge: the role drains the node first."""
    own = run.own
    requested = {**(own.host_gwbridge or {}), **fitted_mtu(run)}
    if own.host_state != "present" or not requested:
        return None
    requested[OPTION] = bridge_option(run)
    return {**requested, "replace": own.host_gwbridge_replace if run.check_mode else "never", "wait_timeout": own.host_wait_timeout}


@module_task()
def replace_gwbridge(run: Run) -> Json:
    """Return the options of the module gwbridge for a node that is drained now."""
    return {**(configure_gwbridge(run) or {}), "replace": "drained"}


@decision()
def list_gwbridge_members(run: Run) -> Json:
    """Return the hosts on which the bridge must be replaced, or on which an interrupted run left the node drained."""
    results = {name: run.site[name].result(HOST_GWBRIDGE_RESULT) for name in run.active}
    found = [name for key in ("needs_drain", "saved_availability") for name, result in results.items() if result.get(key)]
    return {"hosts": [] if run.check_mode else list(dict.fromkeys(found))}


@decision()
def plan_gwbridge_replacements(run: Run) -> Json:
    """Plan the replacement of docker_gwbridge.

    The module recreates the bridge only on a drained node, also if no other node accepts its tasks.
    """
    differing = [name for name in run.active if run.site[name].result(HOST_GWBRIDGE_RESULT).get("needs_drain")]
    operation = Operation(
        "maintenance",
        "host",
        "replace",
        reason_for_each_host(run, dict.fromkeys(differing, "the new docker_gwbridge")),
        run.own.host_wait_timeout,
        descriptions=dict.fromkeys(differing, "recreate docker_gwbridge"),
        allow_interruption=run.own.value("maintenance_allow_interruption"),
    )
    plan = plan_turns(run, operation)
    steps = [{**step, "drain": True} for step in plan["steps"]]
    return {**plan, "undrained": [], "steps": steps}
