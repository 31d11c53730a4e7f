# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the hosts, and compares their reports once for all of them."""

import time
from collections.abc import Mapping
from dataclasses import asdict, replace
from typing import Any

from ....module_utils._base.core.errors import SwarmError
from ....module_utils._base.core.table import Json
from ....module_utils._base.core.values import host_part
from ....module_utils._cluster.membership.addresses import is_address
from ....module_utils._cluster.membership.ports import DATA_PATH_PORT
from ....module_utils._diagnosis.preflight.peers import list_peers
from ....module_utils._firewall.rules.peers import members, peers, strays, uses
from ....module_utils._networks.definitions.model import is_encrypted
from ..._members.visibility import read_view, show_view
from ..._model.local_hosts import with_local_hosts
from ..._model.node_names import identities
from ..._model.run import Hosts, Run
from ..._model.tasks import decision, module_task
from ..._results.common import LIVE_MANAGER_VIEW, Comparison
from ..._results.hosts import ENGINE_CONFIG
from ..._runtime.output import in_site_of_user
from ..attachments_role.tasks import has_containers
from ..cluster_role.member_addresses import ADDRESSES, join_problems
from ..cluster_role.paths import needed_paths
from ..cluster_role.waiting_data import waiting_services
from ..engine_role.joining_engines import joins_with_taken_port
from ..entries import names, present
from ..firewall_role.kept_limits import leaving_ports
from ..firewall_role.needs import limit_requests
from ..firewall_role.tasks import future_managers
from ..floating_role.tasks import share
from ..networks_role.requested import defined_network, overlay_subnets, requested_ingress, stack_networks, swarm_networks
from ..networks_role.tasks import uses_local_networks
from ..preflight_role.encryption import newly_encrypted
from ..services_role.jobs import schedules
from ..services_role.ports import new_ports, wants_taken_port
from ..volumes_role.tasks import mounting_services, removes_volumes

WORK: Mapping[str, tuple[str, ...]] = {
    "networks": ("networks_list", "networks_exclusive"),
    "services": ("services_list", "services_secrets", "services_configs", "services_exclusive"),
    "stacks": ("stacks_list",),
    "attachments": ("attachments_list",),
    "containers": ("containers_list",),
    "engine": (),
    "host": (),
    "firewall": (),
}
"""These roles need a live manager only if one of these variables has a value. So they also run on hosts without Docker."""
CHECKED = {
    "images": ("images_services", "images_stacks", "images_registries", "swarm_images"),
    "services": ("services_list", "services_secrets", "services_configs"),
}
"""These roles check their variables before their first task: it would skip an invalid entry, or change something before a later one."""
NETWORKS = ("ingress_network", "networks_list", "stacks_list", "cluster_settings")


def _with_call(run: Run, report: Json) -> Json:
    """A host that skips an include keeps the report of an earlier one. Each call of a role has another ID."""
    return {**report, "_call": run.own.raw["role_uuid"]} if in_site_of_user(run.own.raw) else report


@module_task(only_reads=True, after=_with_call)
def read_membership(run: Run) -> Json:
    """Return the options of cluster_info for the role live_manager."""
    own, address = run.own, host_part(run.configured_address(run.host))
    gather = own.live_manager_gather
    if gather is None:
        # also with an empty list: the networks of the swarm can need one that only other hosts have
        local = own.source("networks_local") or own.source("swarm_host_local_networks")
        gather = ["addresses", "overlays", "_data"]
        if run.limited or not run.selects("networks"):
            gather.append("networks")
        if local:
            gather.append("local_networks")
    if run.selection or own.live_manager_gather is None:
        gather = [*gather, "_ports"]
    names_services = own.source("swarm_checks") or (own.source("volume_backups_list") and not run.selection)
    if names_services and (run.selection or own.live_manager_gather is None):
        # the plan names a check or a backup whose service does not exist
        gather = [*gather, "services"]
    if own.source("stacks_list") and run.host in run.site.groups.managers:
        gather = [*gather, "_releases"]
    # the list of nodes shows which hosts are in the same swarm, and the interfaces show whether a host has its address
    gather = list(dict.fromkeys([*gather, "nodes", "interfaces"]))
    options: Json = {"gather": gather, "reference_clock": time.time()}
    if not is_address(address):
        options["_name"] = address
    return options


@decision(before_plan=True)
def compare_reports(run: Run) -> Comparison:
    """Return what the run sees of the swarm, and what follows from all hosts. Its problems are those that `live_manager_needs` names."""
    groups = run.site.groups
    documents = run.documents(run.names)
    view = read_view(documents, run.active, run.targeted, groups.managers)
    hosts = _hosts(run, next(iter(view.live), ""))
    acting = run.site[hosts.manager or run.host]
    hosts = replace(hosts, mounts=not run.in_site and bool(mounting_services(acting)))
    shown = show_view(replace(view, networks=(*acting.networks_list, *requested_ingress(acting))))
    problems = groups.problems or [message for need in run.own.live_manager_needs for message in shown["missing"][need]]
    # Ansible has printed the error of a task that has failed
    printed = [name for name in run.targeted if run.info_of(name).get("unreachable") or run.info_of(name).get("failed")]
    warnings = [f"{name}: {error}" for name, error in view.errors.items() if name not in printed]
    problems, warnings = with_local_hosts(run, problems, warnings, bool(view.live))
    found: Comparison = {"view": shown, "live_manager": next(iter(view.live), ""), "hosts": asdict(hosts)}
    return {**found, "before_plan": _before_plan(run, hosts, shown), "problems": problems, "warnings": warnings}


@decision(before_plan=True)
def compare_for_role(run: Run) -> Comparison:
    """Return what follows from all hosts for a role with its own variables, and whether it must still `read` the hosts."""
    hosts = _hosts(run, run.live_manager)
    role = next((role for role in run.roles if role != "live_manager"), "")
    needed = role not in WORK or any(run.site[host].value(name) for host in run.active for name in WORK[role])
    read = needed and not all(_was_read(run, host) for host in run.active)
    if role in ("services", "stacks") and needed and not read:
        # a task of the user can have stopped the program since an earlier role
        read = bool(run.own_play) and wants_taken_port(run)
    elif role == "cluster" and not read:
        read = bool(run.own_play) and joins_with_taken_port(run)
    checked = run.site[hosts.manager or run.host].problems_of(*CHECKED.get(role, ()))
    problems = [*run.site.groups.problems, *checked]
    prepares = bool(problems or read or hosts.limits or hosts.newly_encrypted or _has_rare_work(run, role, hosts) or run.site.problems)
    # after the role engine, no task must look for Docker
    engines = [run.site[name].result(ENGINE_CONFIG) for name in run.active]
    docker_runs = all(engine.get("running") and not engine.get("changed") for engine in engines)
    return {"hosts": asdict(hosts), "read": read, "prepares": prepares, "docker_runs": docker_runs, "problems": problems}


def _has_rare_work(run: Run, role: str, hosts: Hosts) -> bool:
    """Return whether a role can have work that most runs lack. Each of its tasks costs time, also if Ansible skips it."""
    acting = run.site[hosts.manager or run.host]
    if role == "host":
        # the MTU of docker_gwbridge follows from the report
        return any(run.site[name].host_gwbridge or run.info_of(name) for name in run.active)
    if role == "cluster":
        return any(run.info_of(name)["membership"]["state"] != "active" for name in run.active)
    if role == "networks":
        return uses_local_networks(run, hosts.manager)
    return role == "services" and bool(schedules(acting.services_list))


def _was_read(run: Run, host: str) -> bool:
    """Return whether an earlier role has read a host. One that skipped this role has only its results for all hosts."""
    raw = run.site[host].raw
    has_skipped = LIVE_MANAGER_VIEW.name in raw and "membership" not in run.info_of(host)
    return "live_manager_host" in raw and not (run.own_play and has_skipped)


def _hosts(run: Run, live: str) -> Hosts:
    managers = run.site.groups.managers
    manager = live or next((name for name in managers if name in run.active), "")
    acting = run.site[manager or run.host]
    documents = run.documents(run.site.groups.hosts or run.targeted)
    nodes, networks = members(documents), swarm_networks(acting)
    ports = (int(run.info_of(name).get("membership", {}).get("data_path_port") or 0) for name in (*managers, *run.names))
    addresses, unclear = run.chosen_addresses
    problems = [problem for name in run.names for problem in run.site[name].problems_of(*ADDRESSES)]
    problems += unclear
    # for an earlier role of a user's play, the templates of the services can still be undefined
    deploys = run.in_site or set(run.roles) <= {"live_manager", "services", "stacks"}
    added = new_ports(acting, run.info_of(manager or run.host)) if deploys else []
    can_set_rules = "firewall" in run.roles if run.own_play else run.own.is_whole
    hosts = Hosts(
        manager=manager or next(iter(managers), ""),
        addresses=addresses,
        address_problems=problems,
        join_problems=join_problems(run),
        network_problems=acting.problems_of(*NETWORKS),
        node_addresses=nodes.addresses,
        uses=uses(documents, future_managers(run))._asdict(),
        strays=strays(documents)._asdict(),
        unlisted=nodes.unlisted,
        complete=nodes.complete,
        encrypted=bool(nodes.encrypted) or any(map(is_encrypted, networks)),
        data_path_port=next(filter(None, ports), 0) or int(acting.cluster_settings.get("data_path_port") or DATA_PATH_PORT),
        attachable=[str(network["name"]) for network in present(networks) if network.get("attachable")],
        defined={str(network["name"]): defined_network(network) for network in networks if network.get("attachable")},
        overlay_subnets=overlay_subnets(networks),
        new_udp_ports=[port.published for port in added if (port.protocol, port.mode) == ("udp", "ingress")],
        limits=limit_requests(run, live, deploys),
        leaving_ports=leaving_ports(run, live) if can_set_rules else [],
        newly_encrypted=newly_encrypted(run, live),
        of_stacks=names(stack_networks(acting)),
        floating=share(run, run.site.groups.hosts),
        identities=identities(run),
    )
    if problems:
        return hosts
    not_asked = [name for name in run.names if name not in run.targeted and not run.info_of(name)]
    try:
        return replace(hosts, peers=peers(documents, not_asked), preflight_peers=list_peers(run.documents(run.active), managers))
    except SwarmError as error:
        return replace(hosts, address_problems=[str(error)])


def _before_plan(run: Run, hosts: Hosts, view: Mapping[str, Any]) -> list[Json]:
    """Return the tasks of roles that read more for the plan of the site."""
    attachments = (run.selects("attachments") or run.selects("containers")) and has_containers(run)
    # also with --skip-tags images: without the references, services would get other images
    images = replace(run, skipped_tags=()).selects("images", "services", "stacks")
    refused = hosts.address_problems or (hosts.join_problems and run.selects("cluster"))
    joins = view["new_hosts"] and run.selects("cluster", "preflight") and not refused
    encrypts = hosts.newly_encrypted and not refused
    includes = []
    if view["managers"]:
        if attachments:
            includes.append({"role": "attachments", "tasks": "read"})
        if run.selects("volumes") and removes_volumes(run):
            includes.append({"role": "volumes", "tasks": "read"})
        if images and run.site[hosts.manager].source("swarm_images"):
            includes.append({"role": "images", "tasks": "resolve"})
    if view["new_hosts"] and run.selects("cluster") and waiting_services(run, hosts.manager):
        includes.append({"role": "cluster", "tasks": "read_data"})
    if hosts.limits:
        includes.append({"role": "firewall", "tasks": "read_limits"})
    if not run.own_play and needed_paths(run, hosts):
        includes.append({"role": "cluster", "tasks": "read_paths"})
    if joins or encrypts:
        # all hosts must exchange their test packets at the same time
        has_forks = int(run.own.raw.get("ansible_forks", 0)) >= len(run.active)
        includes.append({"role": "preflight", "tasks": "hosts" if has_forks else "background"})
    return includes
