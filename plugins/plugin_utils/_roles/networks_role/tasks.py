# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options of the modules for the ingress network, networks and attachments, and the rules that span all networks."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from ipaddress import ip_network
from typing import Any

from ....module_utils._base.core.errors import SwarmError
from ....module_utils._base.core.table import Json
from ....module_utils._base.core.values import subnet
from ....module_utils._base.core.wording import list_names
from ....module_utils._firewall.rules.peers import with_separate_data_path
from ....module_utils._networks.definitions.address_plan import collect_host_addresses, parse_host_addresses
from ....module_utils._networks.definitions.free_subnets import first_ingress_subnet
from ....module_utils._networks.definitions.model import is_encrypted
from ....module_utils._networks.definitions.pools import DEFAULT
from ....module_utils._operations.swarm.model import DEFAULT_SUBNET_SIZE
from ..._members.local_networks import UNREAD, local_network_problems, parse_host
from ..._members.shared_addresses import SharedAddresses
from ..._model.run import Run
from ..._model.variables import Variables
from ..exclusive import exclusive_options, is_exclusive
from ..host_role.bridges import bridge_option
from ..preflight_role.hosts import route_mtu
from .network_needs import plugin_users, remote_addresses

USER_ROLES = ("services", "stacks", "containers")


def present(entries: Iterable[Json]) -> list[Json]:
    """Return the entries of a list that are to exist."""
    return [entry for entry in entries if entry.get("state") != "absent"]


def absent(entries: Iterable[Json]) -> list[Json]:
    """Return the entries of a list that are to be removed."""
    return [entry for entry in entries if entry.get("state") == "absent"]


def names(entries: Iterable[Mapping[str, Any]]) -> list[str]:
    """Return the names of the entries of a list."""
    return [str(entry["name"]) for entry in entries]


def requested_ingress(own: Variables) -> list[Json]:
    """Return the ingress network of the inventory, if it has one."""
    return [{"name": "ingress", **own.ingress_network}] if own.ingress_network else []


def stack_networks(own: Variables) -> list[Json]:
    """Return the networks in the Compose files."""
    return [dict(network) for stack in own.stacks for network in stack.networks]


def swarm_networks(own: Variables) -> list[Json]:
    """Return all networks of the swarm that the inventory defines: the ingress network, its own list, and those of stacks."""
    return present([*requested_ingress(own), *own.networks_list, *stack_networks(own)])


def requested_local(own: Variables) -> list[Json]:
    """Return the networks of one host: those of its groups, and its own."""
    networks = list(own.networks_local)
    if "networks_local" not in own.raw:
        networks += own.swarm_host_local_networks or ()
    return networks


def encryption_problems(run: Run, networks: Sequence[Json]) -> list[str]:
    """Return a problem if Docker would send the traffic of one of these networks in cleartext, although it is encrypted."""
    encrypted = names(filter(is_encrypted, present(networks)))
    if not encrypted or run.own.networks_skip_encryption_check:
        return []
    try:
        hosts = with_separate_data_path(run.documents(run.known_hosts))
    except SwarmError as error:
        return [*run.hosts.address_problems] or [str(error)]
    message = (
        f"{', '.join(encrypted)}: Docker does not encrypt these networks, because the hosts {list_names(hosts)} have a separate address "
        "for container traffic. It sends the traffic unencrypted, and drops it on the other side (moby/moby#41421). Use the same address "
        "for swarm_address and swarm_data_path_addr (playbook readdress), or remove `encrypted`. If your version of Docker Engine encrypts "
        "such networks, set `networks_skip_encryption_check: true`."
    )
    return [message] if hosts else []


def host_addresses(run: Run) -> Json:
    """Return the subnets that networks of the swarm must not overlap, and the MTUs that they must fit."""
    hosts = []
    for name, document in zip(run.known_hosts, run.documents(run.known_hosts)):
        hosts.append({**document, "route_mtu": route_mtu(run.site[name].raw)})
    addresses = collect_host_addresses(hosts)
    earlier = _earlier_phases(run) if run.planning or run.in_site else remote_addresses(run)
    return {**addresses, "_site": earlier}


def _earlier_phases(run: Run) -> Json:
    """Return what the plan of a network must know of the swarm and the networks that the same run creates."""
    own = run.own
    overlays = [network for network in present(own.networks_list) if (network.get("driver") or "overlay") == "overlay"]
    created = names(overlays) if run.selects("networks") else []
    reserved = []
    for network in (*requested_ingress(own), *overlays):
        subnets = defined_network(network)["subnets"]
        # only a network that the run creates without a subnet of its own takes one from the end of the pools
        if subnets or network["name"] in created:
            reserved.append([network["name"], subnets])
    earlier: Json = {"networks": reserved, **remote_addresses(run)}
    if run.planning or run.in_site:
        earlier.update(plugin_users(run, swarm_networks(own)))
    if not run.live_manager:
        earlier.update(_new_pools(own))
    config_only = [network for network in present(requested_local(own)) if network.get("config_only")]
    if config_only:
        earlier["config_only"] = names(config_only)
    return earlier


def _new_pools(own: Variables) -> Json:
    """Return the default address pools of the swarm that the role cluster creates. Its plan reports values that are not valid."""
    pools = own.cluster_settings.get("default_addr_pool") or [DEFAULT]
    size = str(own.cluster_settings.get("subnet_size") or DEFAULT_SUBNET_SIZE)
    valid = size.isdigit() and all(_is_subnet(pool) and ":" not in pool and ip_network(pool).prefixlen <= int(size) <= 32 for pool in pools)
    return {"pools": list(pools), "size": int(size)} if valid else {}


def ingress(run: Run) -> Json | None:
    """Return the options of the ingress network.

    Without a requested network, only an interrupted replacement is completed. That of a new swarm is made to fit its hosts.
    """
    own, hosts = run.own, host_addresses(run)
    requested = dict(own.ingress_network)
    if not run.live_manager:
        addresses = parse_host_addresses({**hosts, "_site": _earlier_phases(run)})
        free = "" if requested.get("subnets") else first_ingress_subnet(addresses)
        requested.update(addresses.chosen_mtu(requested))
        if free:
            requested["subnets"] = [{"subnet": free}]
        hosts["_site"]["ingress_subnet"] = free
    if not (requested or run.live_manager):
        return None
    return {**requested, "resume_only": not requested, **own.options("ingress", "replace", "wait_timeout"), **hosts}


def preflight_networks(run: Run) -> Json:
    """Return the networks that the preflight compares with the hosts. An ingress network that exists keeps its MTU."""
    acting = run.site[run.hosts.manager or run.host]
    mtu = run.info_of(run.live_manager).get("overlays", {}).get("_ingress_mtu") if run.live_manager else None
    existing = [] if requested_ingress(acting) else [{"name": "ingress", "mtu": mtu}]
    return {"networks": [*existing, *swarm_networks(acting)], "encrypted": run.hosts.encrypted}


def networks(run: Run) -> Json | None:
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
        was_tested = "_test" in run.result("networks_result")
        options["_tested_networks"] = run.result("__networks_verdict").get("proved", {}) if was_tested else {}
    addresses = host_addresses(run)
    frees = bool(absent(own.networks_list) or options["exclusive"]) and users_follow(run)
    addresses["_site"].update(_other_tasks(frees=frees, absent_configs=_absent_local(own)))
    return {**options, **addresses, "_container_nodes": [node for node in nodes if node]}


def absent_networks(run: Run) -> Json | None:
    """Return the networks that services and containers have left in this run. In check mode, these still use them."""
    own, gone = run.own, absent(run.own.networks_list)
    if not (gone or is_exclusive(run, "networks")) or (run.planning and not users_follow(run)):
        return None
    services = [*own.services_list] if can_run(run, "services") else []
    if run.check_mode and can_run(run, "stacks"):
        services += own.stack_services
    options = {"networks": gone, "services_updated_earlier": _leaving(services, gone), **own.options("networks", "wait_timeout")}
    if is_exclusive(run, "networks"):
        options.update(exclusive=True, _declared=[*run.declared("networks").names, *names(own.networks_list)])
    # only the plan of `site` knows what `exclusive` and stacks would have removed
    is_uncertain = run.check_mode and not run.planning and bool(own.services_exclusive or own.stacks_list)
    tasks = _other_tasks(is_last=True, frees=is_uncertain, absent_configs=_absent_local(own), removed_containers=_removed_containers(run))
    return {**options, "_site": tasks}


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
    return run.site[host].result("networks_info") or run.info_of(host)


def can_run(run: Run, role: str) -> bool:
    """Return whether a role can be part of the run. A user's play has its own tags."""
    return run.selects(role) or not (run.planning or run.in_site)


def users_follow(run: Run) -> bool:
    """Return whether later tasks of the run can remove services or containers from a network."""
    if run.planning:
        return any(map(run.selects, USER_ROLES))
    return not set(USER_ROLES).isdisjoint(run.result("site_plan")["roles"]) if run.in_site else run.own.networks_services_follow


def _services_follow(run: Run) -> bool:
    if run.planning:
        return run.selects("services")
    return "services" in run.result("site_plan")["roles"] if run.in_site else run.own.networks_services_follow


def _networks_of_services(own: Variables) -> dict[str, list[str]]:
    """Return the services that are removed or get a list of networks, with their networks after that."""
    networks = {}
    for service in own.services_list:
        if service.get("networks") is not None:
            networks[str(service["name"])] = names(service["networks"])
    for name in names(absent(own.services_list)):
        networks[name] = []
    return networks


def local_networks(run: Run) -> Json | None:
    """Return the local networks, before the networks of the swarm that depend on them. Those that are needed until later stay."""
    # outside of `site`, the last task of the role removes the others, or refuses to
    frees = users_follow(run) or not (run.planning or run.in_site)
    entries = requested_local(run.own)
    stops_services = run.changes_swarm and any(entry.get("replace", "never") != "never" for entry in entries)
    return _local(run, entries, frees=frees and bool(absent(entries)), removes_configs=bool(absent(entries)), stops_services=stops_services)


def unused_local_networks(run: Run) -> Json | None:
    """Return what the role removes at its end. If services follow, the rest waits for `tasks_from: removed`."""
    if not users_follow(run):
        return _local(run, absent(requested_local(run.own)))
    is_needed = bool(run.result("networks_result").get("_needs_configs"))
    return _local(run, absent(requested_local(run.own)), frees=True, removes_configs=is_needed)


def absent_local_networks(run: Run) -> Json | None:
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


def uses_local_networks(run: Run) -> bool:
    """Return whether the local networks of all hosts must be compared."""
    depends = any("config_from" in network for network in run.site[run.hosts.manager or run.host].networks_list)
    return depends or any(requested_local(run.site[name]) for name in run.active)


def judge_local_networks(run: Run, variable: str) -> Json:
    """Return the problems and warnings of the local networks of all hosts. Each host has the result of cluster_info in this `variable`."""
    site = run.site
    read = [name for name in run.active if "local_networks" in site[name].result(variable)]
    try:
        hosts = [
            parse_host(name, requested_local(site[name]), site[name].result(variable), site[name].nodes_availability == "drain")
            for name in read
        ]
        others = [parse_host(name, requested_local(site[name]), UNREAD, False) for name in site.groups.hosts if name not in run.targeted]
        if not hosts:
            return {"problems": [], "warnings": []}
        acting = site[run.hosts.manager or run.host]
        problems = local_network_problems(hosts, acting.networks_list, others, only_unchanged=run.planning)
        shared = SharedAddresses([*hosts, *others], acting.networks_list)
        if shared.fixed:
            problems += shared.second_tasks(all_services(acting))
        return {"problems": problems, "warnings": shared.warnings()}
    except SwarmError as error:
        # the plan of the networks reports an option that is not valid
        return {"problems": [] if run.planning else [str(error)], "warnings": []}


def all_services(own: Variables) -> list[Json]:
    """Return the services of the list and of the stacks."""
    return present([*own.services_list, *own.stack_services])


def address_problems(run: Run, replicas: Mapping[str, Any] | None = None) -> list[str]:
    """Return the services whose tasks would need an address that another task or network has. `replicas` replace those of the inventory."""
    # a deploy of single services hides the other entries, and does not report their mistakes
    whole = run.site.changed(lambda own: Variables(own.raw, own.template))
    own = run.own if replicas is None else whole[run.host]
    if not any(network.get("config_from") for network in own.networks_list):
        return []
    hosts = []
    for name in whole.groups.hosts:
        with suppress(SwarmError):
            hosts.append(parse_host(name, requested_local(whole[name]), UNREAD, False))
    shared, services = SharedAddresses(hosts, own.networks_list), all_services(own)
    if replicas is None:
        return [*shared.second_tasks(services), *shared.meeting_services(services)]
    counts = {name: int(count) for name, count in replicas.items() if str(count).isdigit()}
    return shared.second_tasks([{**service, "replicas": counts[service["name"]]} for service in services if service["name"] in counts])


def listed_node(run: Run, host: str) -> Json:
    """Return the node of a host as the live manager listed it, {} if it has none."""
    identity = run.info_of(host).get("membership", {}).get("node_id")
    if not run.live_manager:
        return {}
    listed = run.info_of(run.live_manager).get("nodes") or ()
    return next((node for node in listed if node["id"] == identity), {})


def availability(run: Run, host: str) -> str:
    """Return the availability of the node of a host after the role `nodes`."""
    requested = run.site[host].nodes_availability if run.selects("nodes") and (run.planning or run.in_site) else ""
    return str(requested or listed_node(run, host).get("availability") or "active")


def has_containers(run: Run) -> bool:
    """Return whether a host of the run has standalone containers or attachments."""
    return any(run.site[name].source("attachments_list") or run.site[name].containers_list for name in run.active)


def swarm_containers(run: Run) -> Json | None:
    """Return what a manager reads for the containers of all hosts."""
    return {"gather": ["networks", "attachments"]} if run.live_manager and has_containers(run) else None


def usable_networks(run: Run) -> Json:
    """Return the networks for the containers of this host. A worker does not know those of the swarm, so it gets them from a manager."""
    info = run.result("attachments_info")
    if run.check_mode and run.info_of(run.hosts.manager).get("membership", {}).get("state") == "inactive":
        info = {"networks": [], "attachments": []}
    options: Json = {
        "planned_networks": [*run.hosts.attachable, *names(present(requested_local(run.own)))],
        "_swarm_networks": dict(run.hosts.defined) if run.selects("networks") else {},
    }
    if "networks" in info:
        options["cluster_info"] = {"networks": info["networks"], "attachments": info["attachments"]}
    return options


def attachments(run: Run) -> Json | None:
    """Return the existing containers of this host on networks."""
    own = run.own
    if not own.attachments_list:
        return None
    planned = {} if own.attachments_networks is None else {"planned_networks": own.attachments_networks}
    return {
        "attachments": own.attachments_list,
        **usable_networks(run),
        **planned,
        "exclusive": is_exclusive(run, "attachments"),
        **own.options("attachments", "wait_timeout"),
    }


def defined_network(network: Json) -> Json:
    """Return what the plan of a container must know about a network of the swarm that the run creates or recreates."""
    subnets = [pool["subnet"] for pool in network.get("subnets") or () if _is_subnet(pool.get("subnet"))]
    return {"subnets": subnets, "driver": network.get("driver", "overlay"), "recreated": network.get("replace", "never") != "never"}


def _is_subnet(text: str) -> bool:
    """Return whether a text is a valid subnet. The plan of the networks reports the others."""
    try:
        return bool(subnet(text))
    except ValueError:
        return False


def after_networks(run: Run, result: Json) -> Json:
    """Fail the task if the hosts did not do the last move. The module ends whenever the hosts must move their containers."""
    move = result.get("_move")
    if move and move == run.result("networks_result").get("_move"):
        network = move["target" if move["action"] == "connect" else "source"]
        message = f"network {network}: the hosts did not {move['action']} these containers: {', '.join(move['containers'])}."
        return {**result, "failed": True, "msg": f"{message} Check them with `docker ps --all`, restart them, and run again."}
    return result


def move_containers(run: Run) -> Json:
    """Return the move of the containers of this host for which the module `networks` ended."""
    move = run.result("networks_result")["_move"]
    return {"attachments": [], "_move": move, "cluster_info": move["cluster_info"], **run.own.options("networks", "wait_timeout")}
