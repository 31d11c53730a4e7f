# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Adds to the plans of the hosts what only the controller can plan, since it spans hosts."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from ...module_utils._base.core.errors import SwarmError
from ...module_utils._base.core.item import parse_items
from ...module_utils._base.core.plan import Plan, planned
from ...module_utils._base.core.table import Json
from ...module_utils._base.core.wording import list_names
from ...module_utils._cluster.membership.first_bridge import with_first_bridge
from ...module_utils._cluster.membership.leftovers import plan_restart
from ...module_utils._cluster.membership.replaced_managers import describe_demotion
from ...module_utils._cluster.nodes.model import NODE, read_node
from ...module_utils._cluster.nodes.plan import RequestedNodes, joining_node, null_labels, plan_nodes
from .._model.groups import CHOICE_VARIABLE
from .._model.node_names import node_names
from .._model.run import Run
from .._results.common import LIVE_MANAGER_HOSTS, LIVE_MANAGER_INFO, SITE_HOST_PLAN
from .._roles.checks_role.unknown_services import site_messages
from .._roles.cluster_role.ipsec_addresses import awaits_restart
from .._roles.cluster_role.tasks import demoted_nodes, first_bridge_option, joins, kept
from .._roles.cluster_role.tasks import judge_member_states as cluster_states
from .._roles.engine_role.restarts import planned_restarts
from .._roles.entries import absent
from .._roles.firewall_role.moved_ports import old_limits, plan_limits
from .._roles.host_role.bridges import reported_addresses
from .._roles.networks_role.parents import judge_parents
from .._roles.networks_role.tasks import judge_local_networks, uses_local_networks
from .._roles.nodes_role.tasks import choose_nodes_manager, update_nodes
from .._roles.preflight_role.tasks import REGISTERED, collect_preflight_messages
from .._roles.volumes_role.folders import empty_folders
from .._roles.volumes_role.tasks import loose_databases
from .combined import SitePlan, plan_site
from .host_results import host_results
from .kept import kept_by_site
from .phases import PHASES, selected
from .warnings import site_warnings, unknown_problems

type Plans = dict[str, dict[str, Json]]
"""The plans of each host, by their names."""


def whole_plan(run: Run) -> SitePlan:
    """Return the plan of the site from the plans of the hosts."""
    results = host_results(run)
    plans: Plans = {name: dict(result["plans"]) for name, result in results.items()}
    manager = run.hosts.manager
    problems = _inventory_problems(run, results)
    warnings = list(site_warnings(run))
    faults = kept_by_site(run)
    unknown = site_messages(run, plans.get(manager, {}).values())
    for found in (unknown, _plan_members(run, plans), _plan_nodes(run, plans), loose_databases(run, plans), plan_limits(run, plans)):
        problems += found.get("problems", ())
        warnings += found.get("warnings", ())
        faults += found.get("faults", ())
    problems += empty_folders(run, plans)
    # with a mistake in a variable, its networks can be incomplete
    if not problems and run.selects("networks"):
        compared = judge_local_networks(run, LIVE_MANAGER_INFO)
        parent_problems, parent_warnings = judge_parents(run, manager or run.host)
        problems = [*compared["problems"], *parent_problems]
        warnings += [*compared["warnings"], *parent_warnings]
    preflight_problems, preflight_warnings = _preflight(run)
    problems += preflight_problems
    if run.own.is_whole:
        restarts = planned_restarts(run)
        problems += restarts["problems"]
        warnings += restarts["warnings"]
    warnings += preflight_warnings
    _judge_backups_later(plans, manager)
    plan = plan_site(plans, _other_phases(run), problems, warnings, faults)
    assumed = not run.live_manager and any(run.info_of(name)["membership"]["state"] == "unknown" for name in run.active)
    return replace(plan, assumed=assumed)


def _judge_backups_later(plans: Plans, manager: str) -> None:
    """Leave the faults of the backups to their module if the run first changes services, since that can mend them."""
    if not any(plan["steps"] for plan in plans.get(manager, {}).values() if plan.get("phase") in ("services", "stacks")):
        return
    for own in plans.values():
        if own.get("volume_backups", {}).get("faults"):
            own["volume_backups"] = {**own["volume_backups"], "faults": [], "pending": ["test the backups again after the deploy"]}


def _inventory_problems(run: Run, results: Mapping[str, Mapping[str, Any]]) -> list[str]:
    """Return the problems with the hosts and their variables."""
    problems = list(_failures(run))
    compared = list(run.active)
    if not run.own.is_whole:
        compared += run.site.groups.managers
    problems += unknown_problems(run)
    for result in results.values():
        problems += result["mistakes"]
    if run.hosts.manager:
        problems += run.site.differences(run.hosts.manager, list(dict.fromkeys(compared)))
    problems += _unseen(run)
    problems += _other_hosts(run)
    return problems


def _other_phases(run: Run) -> list[str]:
    """Return the phases without a plan of their own that the run needs if they follow a change."""
    acting = run.site[run.hosts.manager or run.host]
    images = bool(acting.source("swarm_images"))
    needed = {
        "first_images": images and not run.live_manager,
        "choose_again": len(run.view["managers"]) > 1,
        "moved_images": images,
        "old_limits": any(old_limits(run, name) for name in run.active),
        "udp_flows": bool(run.hosts.new_udp_ports),
        "floating_holders": bool(run.hosts.floating),
        "compare_local_networks": run.own.is_whole and uses_local_networks(run),
        "absent_volumes": any(absent(run.site[name].volumes_list) for name in run.active),
        "old_contents": bool(acting.source("services_secrets") or acting.source("services_configs")),
    }
    return [
        phase.name for phase in PHASES if not phase.has_plan and not phase.manager and selected(run, phase) and needed.get(phase.name, True)
    ]


def _failures(run: Run) -> Iterator[str]:
    """Yield the errors of hosts that answered, but could not be planned. Without them, the plan would not be the one of the whole site."""
    for host in set(run.targeted).difference(run.active):
        for result in (run.site[host].result(SITE_HOST_PLAN), *map(run.site[host].result, REGISTERED)):
            if result.get("failed") and not result.get("unreachable"):
                yield f"{host}: {result['msg']}"


def _other_hosts(run: Run) -> Iterator[str]:
    """Yield a problem if the variables describe another swarm than the play. The playbook chooses its hosts before it sees them."""
    hosts, chosen = set(run.site.groups.hosts), run.own.text(CHOICE_VARIABLE)
    others, lacking = [name for name in run.active if name not in hosts], sorted(hosts.difference(run.targeted))
    if chosen and others:
        yield (
            f"{list_names(others)}: these hosts are not in the group {chosen}, which the inventory sets as {CHOICE_VARIABLE}. "
            f"Remove this variable from the inventory, and run with -e {CHOICE_VARIABLE}={chosen}."
        )
    if lacking and not run.limited:
        yield f"{list_names(lacking)}: these managers or workers are not in the group swarm, so the run would omit them. Add them to it."


def _unseen(run: Run) -> list[str]:
    """Return what the run must see of the swarm, but does not. With --skip-tags firewall, the user manages the firewalls."""
    messages = []
    if run.selects("cluster") and "firewall" not in run.skipped_tags:
        messages += run.view["missing"]["firewalls"]
    if run.selects("ingress") or run.selects("networks"):
        messages += run.view["missing"]["networks"]
    return messages


def _preflight(run: Run) -> tuple[list[str], list[str]]:
    """Return the problems and warnings of the role preflight, if the run has tested new hosts or ESP."""
    if not any(file["role"] == "preflight" for file in run.result(LIVE_MANAGER_HOSTS).get("before_plan", ())):
        return [], []
    try:
        found = collect_preflight_messages(run)
    except SwarmError as error:
        return [str(error)], []
    return found["problems"], found["warnings"]


def _plan_members(run: Run, plans: Plans) -> Mapping[str, Any]:
    """Add what the role cluster does for the membership of each host. Return the problems and warnings."""
    if not run.selects("cluster"):
        return {}
    states, old_nodes = cluster_states(run), demoted_nodes(run)
    for name in run.active:
        info, role = run.info_of(name), joins(run, name)
        address = f" at {run.hosts.addresses[name]}" if name in run.hosts.addresses else ""
        restarts, problems = plan_restart(info["host"].get("_held") if role else None, "membership")
        # the action "demote" would start the phases for a host that has become a worker
        steps = [("repair", describe_demotion(node)) for node, host in old_nodes.items() if host == name]
        steps += [("repair", step.description) for step in restarts]
        leftovers = kept(run, name)
        if leftovers:
            steps.append(("repair", f"restart Docker, which still has {leftovers}"))
        warnings: Sequence[str] = ()
        if role:
            bridge = _first_bridge(replace(run, host=name))
            problems += bridge.problems
            warnings = bridge.warnings
            steps += [(step.action, step.description) for step in bridge.steps]
            steps.append(("join", f"join the swarm as a {role}{address}"))
        if name in states.get("stranded", ()):
            steps.append(("repair", "restart Docker, whose swarm mode has stopped since its promotion"))
        if name in states["unlock"]:
            steps.append(("unlock", "unlock this manager"))
        if info["membership"]["restart_needed"]:
            steps.append(("repair", "restart Docker, which cannot create networks of the swarm on this host"))
        if awaits_restart(run, name):
            steps.append(("repair", "restart Docker, which still uses another address for IPsec"))
        if info["host"]["routing_mesh"] is False:
            steps.append(("repair", "restore the routing mesh, if necessary with a restart of Docker"))
        plans[name]["membership"] = {**planned(steps), "problems": [str(problem) for problem in problems], "warnings": list(warnings)}
    return states


def _first_bridge(run: Run) -> Plan[None]:
    """Return what the module membership will do for docker_gwbridge of a host that joins."""
    local = replace(reported_addresses(run, run.host), **first_bridge_option(run))
    return with_first_bridge(Plan(None, None), local)


def _plan_nodes(run: Run, plans: Plans) -> Mapping[str, Any]:
    """Add the demotion of the manager that changes the other nodes, and their plan if `--limit` excludes it. Return the problems."""
    if not run.selects("nodes"):
        return {}
    choice = choose_nodes_manager(run)
    if choice["demoted_last"]:
        plans[choice["manager"]]["last_demotion"] = planned([("demote", "demote this manager to a worker")])
    if run.live_manager and run.live_manager not in plans:
        listed = run.info_of(run.live_manager)["nodes"]
        names = node_names(run, listed)
        named = [{**node, "hostname": names[node["id"]]} for node in listed]
        requested = update_nodes(run)
        options = {name: requested[name] for name in ("merge_labels", "zone_label") if name in requested}
        plans[run.active[0]]["nodes"] = plan_listed_nodes(requested["nodes"], named, **options)
    return choice


def plan_listed_nodes(requested: Sequence[Json], listed: Sequence[Json], merge_labels: bool = True, zone_label: str = "zone") -> Json:
    """Return the plan of the module `nodes` for the `requested` nodes, from the nodes that `cluster_info` has `listed` on a manager."""
    joining = [joining_node({**node, "id": node["name"]}) for node in requested if not node["id"]]
    entries = [{**node, "id": node["id"] or node["name"]} for node in requested]
    try:
        items = parse_items(NODE, entries, "nodes", key="id")
        wanted = RequestedNodes(items, merge_labels, zone_label=zone_label, removed_labels=null_labels(entries))
        members = [read_node(_document(node)) for node in listed]
        plan = plan_nodes(wanted, (*members, *joining))
    except SwarmError as error:
        return {**planned([]), "problems": str(error).splitlines()}
    problems = [str(problem) for problem in plan.problems]
    shown = {"steps": [step.shown() for step in plan.steps], "problems": problems, "warnings": [*map(str, plan.warnings)]}
    return {**planned([]), **shown}


def _document(node: Mapping[str, Any]) -> Json:
    """Return a node as the Engine lists it."""
    manager = {"ManagerStatus": {"Leader": node["leader"], "Reachability": node["reachability"]}} if node["reachability"] else {}
    return {
        "ID": node["id"],
        "Version": {"Index": 0},
        "Spec": {"Role": node["role"], "Availability": node["availability"], "Labels": node["labels"]},
        "Description": {"Hostname": node["hostname"], "Engine": {"EngineVersion": node.get("engine_version")}},
        "Status": {"State": node["state"]},
        **manager,
    }
