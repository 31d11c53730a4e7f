# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The tasks of the role networks."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from ....module_utils._base.core.errors import SwarmError
from ....module_utils._base.core.table import Json
from ..._members.local_networks import UNREAD, local_network_problems, parse_host
from ..._members.shared_addresses import SharedAddresses
from ..._model.run import PRUNE, Run
from ..._model.tasks import decision, module_task
from ..._model.variables import Variables
from ..._results.common import NETWORKS_INFO, SITE_PLAN, Report
from ..._results.objects import NETWORKS_RESULT, NETWORKS_VERDICT
from ..._results.result import Result
from ..corrections import with_corrections
from ..earlier_roles import recorded, with_planned
from ..entries import absent, names, present
from ..exclusive import exclusive_options, is_exclusive, prune_follows
from ..host_role.bridges import bridge_option
from ..nodes_role.availability import availability, listed_node
from ..registry_logins import registry_logins
from .addresses import host_addresses
from .fixed_addresses import shared_addresses, without_fixed_pools
from .requested import all_services, encryption_problems, requested_local

USER_ROLES = ("services", "stacks", "containers")


def swarm_network_options(run: Run) -> Json | None:
    """Return the networks of the swarm. Those that services still use are removed later, if the services follow in this run."""
    own = run.own
    if not (own.networks_list or own.networks_exclusive):
        return None
    later = _networks_of_services(own) if _services_follow(run) and (absent(own.networks_list) or own.networks_exclusive) else {}
    options = {"networks": own.networks_list, "planned_services": later, **own.options("networks", "wait_timeout")}
    options.update(exclusive_options(run, "networks"))
    if own.value("networks_allow_interruption"):
        options["allow_interruption"] = True
    can_replace = any(network.get("replace", "never") != "never" for network in own.networks_list)
    if can_replace and _services_follow(run):
        options["_removals"] = {"absent": [service["name"] for service in absent(own.services_list)]}
    rolling = run.active if can_replace else ()
    nodes = [listed_node(run, name).get("id") for name in rolling if availability(run, name) == "active"]
    if rolling and "preflight" not in run.skipped_tags:
        was_tested = "_test" in run.result(NETWORKS_RESULT)
        options["_tested_networks"] = run.result(NETWORKS_VERDICT).get("proved", {}) if was_tested else {}
    addresses = host_addresses(run)
    frees = bool(absent(own.networks_list) or options["exclusive"]) and users_follow(run)
    addresses["_site"].update(_other_tasks(frees=frees, absent_configs=_absent_local(own)))
    if can_replace and (fixed := shared_addresses(run).fixed_networks):
        addresses["_site"]["fixed_addresses"] = fixed
    return {**options, **addresses, "_container_nodes": [node for node in nodes if node]}


@module_task(on_manager=True)
def remove_swarm_networks(run: Run) -> Json | None:
    """Return the networks that services and containers have left in this run. In check mode, these still use them."""
    own, gone = run.own, absent(run.own.networks_list)
    prunes = is_exclusive(run, "networks")
    if not (gone or prunes) or (run.planning and not users_follow(run)):
        return None
    services = [*own.services_list] if can_run(run, "services") else []
    if run.check_mode and can_run(run, "stacks"):
        services += own.stack_services
    options = {"networks": gone, "services_updated_earlier": _leaving(services, gone), **own.options("networks", "wait_timeout")}
    if prunes:
        options.update(exclusive=True, _declared=names(own.networks_list))
    removals = {"absent_configs": _absent_local(own), "removed_containers": _removed_containers(run)}
    return {**options, "_site": _other_tasks(is_last=True, **removals)}


def _other_tasks(**values: Any) -> Json:
    """Return the part of `_site` with these fields of `OtherTasks`."""
    given = {name: value for name, value in values.items() if value}
    return {"other_tasks": given} if given else {}


def _absent_local(own: Variables) -> list[str]:
    return names(absent(requested_local(own)))


def _leaving(users: Sequence[Json], networks: Sequence[Json]) -> list[str]:
    """Return the services or containers that use none of these networks after the run."""
    listing = [user for user in present(users) if user.get("networks") is not None]
    return names([*(user for user in listing if set(names(user["networks"])).isdisjoint(names(networks))), *absent(users)])


def _removed_containers(run: Run) -> list[str]:
    """Return the IDs of the containers that the run removes from hosts with local networks."""
    found = []
    for host in run.active if can_run(run, "containers") else ():
        ids = local_report(run, host).get("host", {}).get("_containers", {})
        found += [ids[name] for name in names(absent(run.site[host].containers_list)) if name in ids] if ids else []
    return found


def local_report(run: Run, host: str) -> Mapping[str, Any]:
    """Return the latest result of cluster_info that can have the local networks of a host."""
    return run.site[host].result(NETWORKS_INFO) or run.info_of(host)


def can_run(run: Run, role: str) -> bool:
    """Return whether a role can be part of the run. A user's play has its own tags."""
    return run.selects(role) or not run.with_plan


def users_follow(run: Run) -> bool:
    """Return whether later tasks of the run can remove services or containers from a network."""
    if run.planning:
        return any(map(run.selects, USER_ROLES))
    if run.in_site:
        return not set(USER_ROLES).isdisjoint(run.result(SITE_PLAN)["roles"])
    # in check mode, the role prune still finds the services that stacks would have removed
    return prune_follows(run) or (PRUNE in run.roles and run.check_mode)


def _services_follow(run: Run) -> bool:
    if run.planning:
        return run.selects("services")
    return "services" in run.result(SITE_PLAN)["roles"] if run.in_site else prune_follows(run)


def _networks_of_services(own: Variables) -> dict[str, list[str]]:
    """Return the services that are removed or get a list of networks, with their networks after that."""
    networks = {}
    for service in own.services_list:
        if service.get("networks") is not None:
            networks[str(service["name"])] = names(service["networks"])
    for name in names(absent(own.services_list)):
        networks[name] = []
    return networks


@module_task()
def create_local_networks(run: Run) -> Json | None:
    """Return the local networks, before the networks of the swarm that depend on them. Those that are needed until later stay."""
    # outside of `site`, the last task of the role removes the others, or refuses to
    frees = users_follow(run) or not run.with_plan
    entries = requested_local(run.own)
    stops_services = run.changes_swarm and any(entry.get("replace", "never") != "never" for entry in entries)
    return _local(run, entries, frees=frees and bool(absent(entries)), removes_configs=bool(absent(entries)), stops_services=stops_services)


@module_task()
def remove_unused_local_networks(run: Run) -> Json | None:
    """Return what the role removes at its end. If services follow, the rest waits for the role prune."""
    if not users_follow(run):
        return _local(run, absent(requested_local(run.own)))
    is_needed = bool(run.result(NETWORKS_RESULT).get("_needs_configs"))
    return _local(run, absent(requested_local(run.own)), frees=True, removes_configs=is_needed)


@module_task()
def remove_local_networks(run: Run) -> Json | None:
    """Return the local networks that are removed last, after their containers and the networks of the swarm that depend on them."""
    gone = absent(requested_local(run.own))
    options = _local(run, gone)
    if not options or not can_run(run, "containers"):
        return options
    return {**options, "services_updated_earlier": _leaving(run.own.containers_list, gone)}


def _local(run: Run, entries: list[Json], **tasks: Any) -> Json | None:
    if not entries:
        return None
    if run.changes_swarm and absent(entries):
        acting = replace(run, host=run.hosts.manager or run.host)
        tasks.update(removed_networks=names(absent(acting.own.networks_list)), removes_unlisted=is_exclusive(acting, "networks"))
    site = {"local": bridge_option(run), **_other_tasks(**tasks)}
    return {"scope": "local", "networks": entries, "_site": site, **run.own.options("networks", "wait_timeout")}


def uses_local_networks(run: Run, manager: str = "") -> bool:
    """Return whether the local networks of all hosts must be compared."""
    depends = any("config_from" in network for network in run.site[manager or run.hosts.manager or run.host].networks_list)
    return depends or any(requested_local(run.site[name]) for name in run.active)


def judge_local_networks(run: Run, report: Result[Report]) -> Json:
    """Return the problems and warnings of the local networks of all hosts. Each has them in its `report`."""
    site = run.site
    read = [name for name in run.active if "local_networks" in site[name].result(report)]
    try:
        hosts = [
            parse_host(name, requested_local(site[name]), site[name].result(report), site[name].nodes_availability == "drain")
            for name in read
        ]
        others = [parse_host(name, requested_local(site[name]), UNREAD, False) for name in site.groups.hosts if name not in run.targeted]
        if not hosts:
            return {"problems": [], "warnings": []}
        acting = site[run.hosts.manager or run.host]
        assigning = without_fixed_pools(run, [*hosts, *others])
        of_run, excluded = assigning[: len(hosts)], assigning[len(hosts) :]
        problems = local_network_problems(of_run, acting.networks_list, excluded, only_unchanged=run.planning)
        shared = SharedAddresses([*hosts, *others], acting.networks_list)
        if shared.fixed:
            problems += shared.second_tasks(all_services(acting))
        return {"problems": problems, "warnings": shared.warnings()}
    except SwarmError as error:
        # the plan of the networks reports an option that is not valid
        return {"problems": [] if run.planning else [str(error)], "warnings": []}


def after_networks(run: Run, result: Json) -> Json:
    """Fail the task if the hosts did not do the last move. The module ends whenever the hosts must move their containers."""
    move = result.get("_move")
    if move and move == run.result(NETWORKS_RESULT).get("_move"):
        network = move["target" if move["action"] == "connect" else "source"]
        message = f"network {network}: the hosts did not {move['action']} these containers: {', '.join(move['containers'])}."
        result = {**result, "failed": True, "msg": f"{message} Check them with `docker ps --all`, restart them, and run again."}
    return recorded(run, "networks", result)


@module_task()
def move_containers(run: Run) -> Json:
    """Return the move of the containers of this host for which the module `networks` ended."""
    move = run.result(NETWORKS_RESULT)["_move"]
    return {"attachments": [], "_move": move, "cluster_info": move["cluster_info"], **run.own.options("networks", "wait_timeout")}


@module_task(
    problems=lambda run: encryption_problems(run, run.own.networks_list),
    after=after_networks,
    on_manager=True,
    variables=("networks_list",),
)
def create_swarm_networks(run: Run) -> Json | None:
    """Return the options of the module networks. Other services share a network, so a deploy only creates those that are missing.

    One with `config_from` needs local networks on all hosts, which only `site` creates.
    """
    options = swarm_network_options(run)
    if options and not run.own.is_whole:
        existing = names(run.info_of(run.live_manager).get("networks", ()))
        new = [network for network in options["networks"] if network["name"] not in existing and "config_from" not in network]
        options = {**options, "networks": new} if new else None
    elif options and any(network.get("replace") for network in options["networks"]):
        options = with_corrections(run, {**options, **registry_logins(run)})
    return with_planned(run, "networks", options)


@decision()
def find_local_networks(run: Run) -> Json:
    """Return whether any host has `used` local networks."""
    return {"used": uses_local_networks(run)}


@decision()
def compare_local_networks(run: Run) -> Json:
    """Return the problems and warnings of the local networks that the role has just read."""
    return judge_local_networks(run, NETWORKS_INFO)
