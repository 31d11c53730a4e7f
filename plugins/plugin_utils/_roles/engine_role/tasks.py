# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The tasks of the role engine."""

import posixpath
from collections.abc import Mapping
from typing import Any

from ....module_utils._base.core.bridge_subnets import OPTION
from ....module_utils._base.core.own_keys import record_of
from ....module_utils._base.core.table import Json
from ....module_utils._base.core.values import host_part
from ....module_utils._hosts.daemon.role import VARIABLES
from ....module_utils._hosts.settings.files import SYSCTL_FILE
from ....module_utils._services.volumes.model import bound_path, parse_users, volume_of
from ..._members.rolling_restart import DRAINED
from ..._model.owners import place_of_keys
from ..._model.removals import notes_by_folder, with_kept, with_warnings
from ..._model.run import Run
from ..._model.tasks import decision, module_task
from ..._results.hosts import ENGINE_CONFIG
from ..entries import present
from ..host_role.bridges import bridge_option
from ..maintenance_role.turns import Operation, plan_turns
from ..volumes_role.tasks import mounting_services
from ..whole_entries import keys_of_inventory
from .joining_engines import after_engine, swarm_engines
from .nftables_needs import nftables_needs
from .restarts import incompatible_versions


def engine_hosts(run: Run) -> list[Json]:
    """Return what daemon_config returned on each host, with the `reason` for its restart.

    Other roles give theirs in `engine_repairs`.
    """
    repairs = run.own.template(run.own.raw.get("engine_repairs") or {})
    hosts = []
    for name in run.active:
        found = run.site[name].result(ENGINE_CONFIG)
        can_repair = repairs and found["member"] and run.site[name].engine_restart != "never"
        repair = repairs.get(name, "") if can_repair else ""
        hosts.append({**found, "host": name, "reason": found.get("_restart_reason", repair)})
    return hosts


@decision()
def find_waiting_engines(run: Run) -> Json:
    """Return whether `any` node must restart, or has an availability to restore.

    The role does the latter also with engine_restart: never.
    """
    return {"any": any(host["reason"] or host.get("saved_availability") for host in engine_hosts(run))}


def _with_kept_keys(run: Run, result: Json) -> Json:
    """Add the fault or the warning for the keys that the role may not remove."""
    if "_left_by" in result:
        left = {f"daemon.json key {key} on {run.host}": folder for key, folder in result["_left_by"].items()}
        return with_warnings(result, notes_by_folder(left))
    return with_kept(run.own, result, [f"daemon.json key {key}" for key in result.get("_left_keys", ())])


@module_task(without_plan=_with_kept_keys, after=after_engine)
def configure_engine(run: Run) -> Json:
    """Return the options of daemon_config. The module decides on the host what it lacks."""
    role = run.own.options("engine", *VARIABLES)
    listed = keys_of_inventory(run, run.host, "engine_daemon")
    if listed is not None:
        role["_listed"] = record_of(listed)
        if any(place := place_of_keys(run.own, "engine_daemon")):
            role["_place"] = list(place)
    # `run.check_mode` is also true for the plan of a real run
    if run.own.raw.get("ansible_check_mode") and run.own.value("engine_users") and run.has_own_plays():
        role["_users_can_follow"] = True
    if run.applies("host"):
        # each host that `site` has configured has this file
        role["_first_file"] = SYSCTL_FILE
    options = {"settings": run.own.engine_daemon, "swarm": run.own.engine_swarm, "_role": role, "_needs": start_needs(run)}
    # an approved plan covers all options of this module, and must not depend on a timeout
    if not run.pending("engine"):
        options.update(run.own.options("engine", "wait_timeout"))
    if run.info.get("membership", {}).get("state") != "active":
        options[OPTION] = bridge_option(run)
        role["_swarm"] = swarm_engines(run)
    if run.own.engine_daemon.get("firewall-backend") == "nftables":
        role["_nftables"] = nftables_needs(run)
    return options


def after_holds(_run: Run, result: Json) -> Json:
    """Fail only if the module could not read the packages. The role has already judged all else."""
    return {**result, "failed": "_install" not in result}


@module_task(after=after_holds, only_reads=True)
def read_holds(run: Run) -> Json:
    """Return the options of daemon_config for a task in check mode, after the packages have changed."""
    return {"_role": run.own.options("engine", *VARIABLES), "_installed": "up_to_date", "swarm": False}


@decision()
def plan_engine_restarts(run: Run) -> Json:
    """Plan the restarts for new settings or packages of the Engine, and for the repairs of other roles."""
    hosts = engine_hosts(run)
    own = run.own
    repair = "engine_repairs" in own.raw
    reasons = {host["host"]: host["reason"] for host in hosts}
    operation = Operation(
        "engine",
        "engine",
        "upgrade",
        reasons,
        own.value("engine_wait_timeout"),
        method=own.engine_restart,
        allow_interruption=bool(own.engine_allow_interruption),
        # during repairs, tasks may not start on other nodes yet
        rebalance=bool(own.value("engine_rebalance")) and own.engine_restart == DRAINED and not repair,
        repair=repair,
        versions={host["host"]: host.get("_next_engine", "") for host in hosts},
    )
    plan = plan_turns(run, operation)
    versions = {host["host"]: host.get("_engine_version", "") for host in hosts if host["reason"]}
    # a node that needs a repair is worse off without it
    problems, warnings = incompatible_versions(run, {name: version for name, version in versions.items() if version or not repair})
    summary = [*plan["summary"], *warnings]
    return {
        **plan,
        "problems": plan["problems"] + list(problems),
        "summary": summary or ["No Engine in the swarm needs a restart."],
        "rebalance": plan["rebalance"] and bool(plan["steps"]),
    }


def has_tasks(results: Mapping[str, Any]) -> bool:
    """Return whether daemon_config has left packages, users or holds to the modules of Ansible."""
    return any(results.get(name) for name in ("_install", "_users", "_holds"))


@decision()
def find_engine_work(run: Run) -> Json:
    """Return whether `any` host needs packages or a restart. All hosts take part in a restart."""
    results = [run.site[name].result(ENGINE_CONFIG) for name in run.active]
    installs = any(result.get("_ask") or has_tasks(result) for result in results)
    return {"any": installs or find_waiting_engines(run)["any"]}


def start_needs(run: Run) -> Json:
    """Return the option `_needs` of daemon_config. Only `site` knows all bind sources: the role alone can run without their variables.

    What Docker needs on a host before it starts. The host finds out which of its mounts and interfaces these are.
    """
    addresses = (run.hosts.addresses.get(run.host) or run.configured_address(run.host), run.own.cluster_data_path_addr)
    sources = {"sources": _bind_sources(run)} if run.with_plan else {}
    return {"addresses": [host_part(address) for address in addresses if address], **sources}


def _bind_sources(run: Run) -> list[str]:
    """Return the paths that services, containers and volumes bind.

    Placement does not count, since the labels and roles of nodes can change without a run.
    """
    # the comparison of all hosts looks for mounts only before the plan
    services = mounting_services(run.site[run.hosts.manager or run.host]) if run.hosts.mounts or not run.pending("engine") else []
    users = [*services, *present(run.own.containers_list)]
    entries = [{"name": "", "mounts": user["mounts"]} for user in users if user.get("mounts")]
    mounts = [mount for user in parse_users(entries) for mount in user.values.get("mounts") or ()]
    paths = [str(mount.get("source") or "") for mount in mounts if mount.get("type") == "bind"]
    paths += [bound_path(volume_of(mount)) for mount in mounts]
    paths += [bound_path(volume) for volume in present(run.own.volumes_list) if volume.get("driver_opts")]
    return sorted({posixpath.normpath(path) for path in paths if path.startswith("/")})
