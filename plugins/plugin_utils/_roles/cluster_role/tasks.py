# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The tasks of the role cluster."""

import math
from collections.abc import Collection
from dataclasses import replace

from ....module_utils._base.core.bridge_subnets import OPTION
from ....module_utils._base.core.table import Json
from ....module_utils._base.core.wording import list_names
from ....module_utils._base.system.docker_process import OF_CLUSTER
from ....module_utils._cluster.membership.leftovers import leftovers
from ....module_utils._cluster.membership.ports import MANAGEMENT_PORT
from ....module_utils._cluster.membership.problems import NOT_REACHED
from ..._members.old_nodes import old_managers
from ..._members.states import ADDRESS_DIFFERS, compare_states, read_cluster
from ..._model.run import Run
from ..._model.tasks import decision, module_task
from ..._results.common import CLUSTER_MESH, CLUSTER_TOKENS, CLUSTER_UNLOCK_RESULT
from ..._results.hosts import CLUSTER_PROCESS, CLUSTER_RESULT, CLUSTER_STATES, HOST_GWBRIDGE_RESULT, MemberStates
from ..engine_role.joining_engines import engine_messages
from ..host_role.bridges import bridge_option, bridge_warnings
from ..host_role.tasks import configure_gwbridge
from .ipsec_addresses import REASON as IPSEC_ADDRESS
from .ipsec_addresses import awaits_restart, ipsec_messages
from .member_addresses import foreign_addresses, member_messages
from .waiting_data import judge_joins, waiting_services

NO_NETWORKS, NO_MESH = "networks that it cannot create", "its missing routing mesh"
MESH_SECONDS = 15
"""A node that can set up the ingress network without a restart needs a few seconds."""


def addresses(run: Run, host: str) -> Json:
    """Return the addresses with which a host joins."""
    own = run.site[host]
    found = {"advertise_addr": run.hosts.addresses.get(host) or run.configured_address(host)}
    if own.cluster_listen_addr:
        found["listen_addr"] = own.cluster_listen_addr
    if own.cluster_data_path_addr:
        found["data_path_addr"] = own.cluster_data_path_addr
    return found


def _usable_addresses(run: Run, host: str) -> Json:
    """Return the addresses of a host without those that have a message of their own."""
    foreign = foreign_addresses(run, host)
    return {option: address for option, address in addresses(run, host).items() if option not in foreign}


def restart_option(run: Run) -> Json:
    """Return the option of the modules cluster and membership that follows engine_restart."""
    return {"restart_docker": False} if run.own.engine_restart == "never" else {}


def first_bridge_option(run: Run) -> Json:
    """Return what a host that enters the swarm must know for its docker_gwbridge."""
    # in check mode, the role host has not created the bridge
    follows_host = run.check_mode and bool(run.own.result(HOST_GWBRIDGE_RESULT))
    if run.planning:
        follows_host = run.selects("host")
    is_planned = follows_host and configure_gwbridge(run) is not None
    return {**bridge_option(run), "gwbridge_is_planned": is_planned}


def _compared_hosts(run: Run) -> list[Json]:
    managers, live = set(run.site.groups.managers), run.live_manager
    hosts = [{"name": name, "info": run.info_of(name), "manager": name in managers, **_usable_addresses(run, name)} for name in run.active]
    # with --limit, the live manager can be outside of this run
    outside = [name for name in dict.fromkeys((live, staying_manager(run, managers))) if name and name not in run.active]
    return [*hosts, *({"name": name, "info": run.info_of(name), "manager": True} for name in outside)]


def staying_manager(run: Run, group: Collection[str]) -> str:
    """Return the first live manager of a group, else the first of all."""
    return next((name for name in run.view.get("managers", ()) if name in group), run.live_manager)


def demoted_nodes(run: Run) -> dict[str, str]:
    """Return the IDs of the managers that hosts of the run were before, each with its host."""
    cluster = read_cluster(_compared_hosts(run), run.live_manager)
    unread = any(name not in run.reports for name in run.site.groups.managers)
    current = {info["membership"]["node_id"] for info in run.reports.values()}
    found = old_managers(cluster, by_hostname=not unread)
    return {node: host for node, host in found.items() if host in run.active and node not in current}


def stranded_hosts(run: Run) -> list[str]:
    """Return the nodes whose swarm mode has stopped since a promotion behind a closed port, and that the role cluster restarts."""
    failed = [name for name in run.active if NOT_REACHED in run.info_of(name)["membership"]["error"]]
    return [name for name in failed if run.site[name].engine_restart != "never"]


@decision()
def judge_member_states(run: Run) -> MemberStates:
    """Return the problems of the hosts as members of the swarm, and the managers that can be unlocked."""
    own, live, hosts = run.own, run.live_manager, _compared_hosts(run)
    missing = run.view["missing"]
    unseen = list(missing["join"])
    # without a manager in the run, no new swarm is created anyway
    if not unseen and not own.cluster_allow_missing_managers:
        unseen += missing["managers"]
    acting = run.site[run.hosts.manager or run.host]
    stranded = stranded_hosts(run) if live and run.check_mode else []
    hosts = [host for host in hosts if host["name"] not in stranded]
    found = compare_states(hosts, live, own.cluster_ignored_states, bool(acting.cluster_unlock_key), demoted_nodes(run))
    losses, doubts = judge_joins(run, joining_hosts(run))
    foreign, ignored = member_messages(run)
    splits, mixes = engine_messages(run)
    # the hosts can have been read again since their comparison
    of_addresses = dict.fromkeys([*run.hosts.address_problems, *run.hosts.join_problems, *foreign])
    problems = [*unseen, *of_addresses, *found["problems"], *losses, *splits, *_without_engine(run)]
    faults, of_ipsec = ipsec_messages(run)
    warnings = [*ignored, *found["warnings"], *doubts, *mixes, *of_ipsec]
    return {"unlock": found["unlock"], "stranded": stranded, "warnings": warnings, "problems": problems, "faults": faults}


def _without_engine(run: Run) -> list[str]:
    """Return a problem for the new hosts whose Docker does not answer, if the tags leave out the role that installs it."""
    if not run.planning or run.selects("engine") or "engine" in run.skipped_tags:
        return []
    hosts = [name for name in run.view["new_hosts"] if not run.info_of(name)["membership"]["engine_version"]]
    return [f"{list_names(hosts)}: a node needs Docker, which does not answer here. Add engine and host to --tags."] if hosts else []


@decision()
def prepare_cluster(run: Run) -> MemberStates:
    """Return the first tasks of the role cluster. It reads the hosts again if the chosen manager failed since, or a host was joining.

    The join of such a host can have succeeded after the firewall has changed. It also reads them if services wait for a lost node.
    """
    if run.live_manager and (stranded := stranded_hosts(run)):
        return {"tasks": ["stranded.yml", "read_again.yml"], "stranded": stranded}
    joining = any(run.info_of(name)["membership"]["state"] in ("pending", "error") for name in run.active)
    can_lack_data = joining_hosts(run) and waiting_services(run, run.live_manager)
    if joining or can_lack_data or (run.hosts.manager in run.targeted and run.hosts.manager not in run.active):
        return {"tasks": ["read_again.yml"]}
    found = judge_member_states(run)
    if not run.in_site:
        for name in run.active:
            found["warnings"] += [f"{name}: {text}" for text in bridge_warnings(replace(run, host=name))]
    return {**found, "tasks": ["unlock.yml"] if found["unlock"] else []}


@module_task()
def unlock_manager(run: Run) -> Json | None:
    """Return the options that unlock a manager. The key comes from a live manager, else from the inventory."""
    if run.host not in run.result(CLUSTER_STATES)["unlock"]:
        return None
    key = run.result(CLUSTER_UNLOCK_RESULT).get("unlock_key") or run.own.cluster_unlock_key
    return {"role": "manager", "unlock_key": key, "wait_timeout": run.own.cluster_wait_timeout}


def after_swarm(run: Run, result: Json) -> Json:
    """Add the next tasks of the role cluster."""
    joining = joining_hosts(run)
    old_nodes = [{"id": node, "name": host, "role": "worker"} for node, host in demoted_nodes(run).items()]
    tasks = []
    if old_nodes:
        tasks.append("old_managers.yml")
    if "manager" in joining.values():
        tasks.append("join_managers.yml")
    if joining:
        tasks.append("join.yml")
    elif not run.check_mode and (old_nodes or result.get("changed")):
        tasks.append("changed.yml")
    elif list_node_repairs(run)["tasks"]:
        tasks.append("repair.yml")
    return {**result, "tasks": tasks, "_old_nodes": old_nodes, "_joining": joining}


@module_task(after=after_swarm, on_manager=True, variables=("cluster_settings", "cluster_signing_ca_key"))
def configure_swarm(run: Run) -> Json:
    """Return the settings of the swarm. In the plan, the comparison of all hosts reports other addresses of a member."""
    own = run.own
    new_states = ("inactive", "unknown") if run.planning else ("inactive",)
    is_new = run.info["membership"]["state"] in new_states
    compares_addresses = is_new or not (run.planning or ADDRESS_DIFFERS in own.cluster_ignored_states)
    key = {"signing_ca_key": own.cluster_signing_ca_key} if own.cluster_signing_ca_key else {}
    options = {**own.cluster_settings, **key, **restart_option(run), **own.options("cluster", "availability", "wait_timeout")}
    if compares_addresses:
        options.update(addresses(run, run.host))
    if is_new:
        options[OPTION] = first_bridge_option(run)
    return options


def joins(run: Run, host: str, manager: str = "") -> str:
    """Return the role with which a host joins the swarm, "" if it is a member or creates the swarm."""
    if run.info_of(host)["membership"]["state"] != "inactive" or host == (manager or run.hosts.manager):
        return ""
    return "manager" if host in run.site.groups.managers else "worker"


def joining_hosts(run: Run, manager: str = "") -> dict[str, str]:
    """Return the hosts that join the swarm, each with its role. The comparison of the hosts names the `manager` itself."""
    return {host: role for host in run.active if (role := joins(run, host, manager))}


def _join_options(run: Run, role: str) -> Json | None:
    """Return the options for the hosts that join with this role."""
    if joins(run, run.host) != role:
        return None
    manager = run.result(CLUSTER_RESULT).get("membership") or run.info_of(run.hosts.manager)["membership"]
    address = str(manager["node_addr"])
    if ":" in address:
        address = f"[{address}]"
    return {
        "role": role,
        "remote_addrs": [f"{address}:{MANAGEMENT_PORT}"],
        "join_token": run.result(CLUSTER_TOKENS).get("join_tokens", {}).get(role, ""),
        OPTION: first_bridge_option(run),
        **addresses(run, run.host),
        **restart_option(run),
        **run.own.options("cluster", "availability", "wait_timeout"),
    }


@module_task()
def join_managers(run: Run) -> Json | None:
    """Return the options for a new manager."""
    return _join_options(run, "manager")


@module_task()
def join_workers(run: Run) -> Json | None:
    """Return the options for a new worker."""
    return _join_options(run, "worker")


def kept(run: Run, host: str) -> str:
    """Return what a member has kept of an earlier swarm, "" if nothing. Only a restart of Docker removes it."""
    own, manager = (run.info_of(name).get("host", {}).get("_held") for name in (host, run.live_manager or host))
    return leftovers(own, manager) if run.info_of(host)["membership"]["state"] == "active" else ""


def must_restart(run: Run, host: str) -> str:
    """Return why the role cluster restarts Docker on a member, "" if it does not."""
    if run.info_of(host)["membership"]["restart_needed"]:
        return NO_NETWORKS
    return IPSEC_ADDRESS if awaits_restart(run, host) else kept(run, host)


@decision()
def list_node_repairs(run: Run) -> Json:
    """Return the hosts on which Docker must restart, with the reason, and the nodes without a routing mesh."""
    reports = {name: run.info_of(name) for name in run.active}
    reasons = {name: must_restart(run, name) for name in reports}
    restarts = {name: reason for name, reason in reasons.items() if reason}
    has_ingress = run.info_of(run.hosts.manager)["host"]["routing_mesh"] is not None
    no_mesh = [info["membership"]["node_id"] for info in reports.values() if has_ingress and info["host"]["routing_mesh"] is False]
    seconds = min(MESH_SECONDS, run.own.cluster_wait_timeout)
    attempts = 1 if run.check_mode else math.ceil(seconds / 3)
    tasks = []
    if restarts:
        tasks.append("restart.yml")
    if no_mesh:
        tasks.append("mesh.yml")
    return {"restarts": restarts, "no_mesh": no_mesh, "attempts": attempts, "tasks": tasks}


@decision()
def list_mesh_restarts(run: Run) -> Json:
    """Return the hosts that have not set up the ingress network without a restart, unless their last restart did not help."""
    untried = [name for name in run.active if OF_CLUSTER not in run.site[name].result(CLUSTER_PROCESS)["state"]["faults"]]
    reports = {name: run.site[name].result(CLUSTER_MESH) for name in untried}
    return {"restarts": {name: NO_MESH for name, info in reports.items() if info["host"]["routing_mesh"] is False}}


def isolated_manager(run: Run) -> list[str]:
    """Return a line if the gossip of the only manager has no other node. The call of a node can still come, so it stops no run.

    It is among the last lines of site, if no node has called this manager since its restart.
    """
    name = run.hosts.manager
    report = run.info_of(name or run.host)
    membership, peers = report.get("membership") or {}, (report.get("overlays") or {}).get("peers")
    if not name or not run.own.is_whole or not peers or len(membership.get("managers") or ()) != 1:
        return []
    if set(peers) - {membership["node_addr"], membership.get("data_path_addr")}:
        return []
    ready = {node["id"] for node in report.get("nodes") or () if node["state"] == "ready"}
    if not any(other["membership"].get("node_id") in ready for host, other in run.reports.items() if host != name):
        return []
    reason = "this manager is outside of the gossip, so its containers reach no other node"
    return [f"{name}: {reason}. If Docker started there more than a minute ago, run the playbook mend."]
