# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The tasks of the role host."""

from ....module_utils._base.core.bridge_subnets import GWBRIDGE, OPTION, reported_gwbridge
from ....module_utils._base.core.table import Json
from ....module_utils._networks.definitions.model import DEFAULT_MTU, MTU_OPTION
from ..._members.uplink import uplink
from ..._model.run import Run
from ..._model.tasks import decision, module_task
from ..._results.hosts import HOST_GWBRIDGE_RESULT
from ..maintenance_role.turns import Operation, plan_turns, reason_for_each_host
from .bridges import bridge_option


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


def fitted_mtu(run: Run) -> Json:
    """Return the option `mtu` for the bridge, if it is too large and can change without an interruption.

    The MTU of docker_gwbridge on a host whose default route has less than Docker's 1500, if the inventory sets none.
    """
    mtu = _needed_mtu(run)
    return {"mtu": mtu} if mtu and _can_change(run) else {}


def mtu_faults(run: Run) -> list[str]:
    """Return a fault if the bridge is too large and in use."""
    mtu = _needed_mtu(run)
    if not mtu or GWBRIDGE not in _mtus(run) or _can_change(run):
        return []
    return [
        f"{GWBRIDGE} has an MTU of {_mtus(run)[GWBRIDGE]}, but the default route has only {mtu}. Large packets between containers and "
        f"other networks can be lost. Set `mtu: {mtu}` in `swarm_gwbridge`, and run the playbook site with "
        "`--tags host -e host_gwbridge_replace=drained`. This drains each node, and restarts its Docker. "
        f"If path MTU discovery works in your network, keep the bridge with `mtu: {_mtus(run)[GWBRIDGE]}`."
    ]


def _mtus(run: Run) -> Json:
    """Return the MTU of each interface. That of docker_gwbridge has the name of its network."""
    addresses = run.info.get("addresses", {})
    bridge = reported_gwbridge(addresses)
    return {GWBRIDGE if name == bridge else name: mtu for name, mtu in addresses.get("mtus", {}).items()}


def _needed_mtu(run: Run) -> int:
    """Return the MTU of the default route if the bridge has or would get a larger one, else 0."""
    requested = run.own.host_gwbridge or {}
    if run.own.host_state != "present" or requested.get("mtu") or MTU_OPTION in (requested.get("driver_opts") or {}):
        return 0
    mtus = _mtus(run)
    interface = uplink(run.info.get("addresses", {}).get("routes", ()))
    mtu = int(mtus.get(interface, 0))
    return mtu if mtu < mtus.get(GWBRIDGE, DEFAULT_MTU) else 0


def _can_change(run: Run) -> bool:
    """Return whether the host is in no swarm, will have Docker, and can have no container on a bridge from an earlier swarm."""
    membership, links = run.info["membership"], _mtus(run)
    gets_docker = run.applies("engine")
    can_be_used = GWBRIDGE in links and any(name.startswith("veth") for name in links)
    return membership["state"] == "inactive" and bool(membership["engine_version"] or gets_docker) and not can_be_used
