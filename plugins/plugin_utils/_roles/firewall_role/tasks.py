# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options of the modules that configure each host: its Engine, its kernel and its firewall."""

from __future__ import annotations

import time
from collections.abc import Sequence

from ....module_utils._base.core.bridge_subnets import OPTION
from ....module_utils._base.core.table import Json
from ....module_utils._firewall.rules.model import parse_published
from ....module_utils._hosts.daemon.role import VARIABLES as ENGINE_VARIABLES
from ..._members.user_rules import Drop, find_drops
from ..._model.run import Run
from ..engine_role.joining_engines import swarm_engines
from ..engine_role.start_order import start_needs
from ..host_role.bridges import bridge_option
from ..host_role.gwbridge_mtu import fitted_mtu
from ..networks_role.tasks import preflight_networks
from ..preflight_role.checks import site_messages
from ..preflight_role.encryption import member_options, unrelated_checks, untested_hosts
from ..preflight_role.hosts import check_hosts
from ..services_role.ports import HOST_PLAN_RESULT, planned_ports
from .closed_ports import host_warnings
from .hidden_clients import client_warnings
from .limits import limits_for, requested_limits
from .outdated_nodes import role_notes


def engine(run: Run) -> Json:
    """Return the options of daemon_config. The module decides on the host what it lacks."""
    role = run.own.options("engine", *ENGINE_VARIABLES)
    options = {"settings": run.own.engine_daemon, "swarm": run.own.engine_swarm, "_role": role, "_needs": start_needs(run)}
    if run.info.get("membership", {}).get("state") != "active":
        options[OPTION] = bridge_option(run)
        role["_swarm"] = swarm_engines(run)
    return options


def kernel(run: Run) -> Json:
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


def kernel_problems(run: Run) -> list[str]:
    """Return the mistakes in the networks, since the kernel needs more modules if one is encrypted."""
    return [*run.hosts.network_problems] if run.own.host_encrypted is None else []


def gwbridge(run: Run) -> Json | None:
    """Return the options of the module gwbridge. On a member, the module does not replace the bridge: the role drains the node first."""
    own = run.own
    requested = {**(own.host_gwbridge or {}), **fitted_mtu(run)}
    if own.host_state != "present" or not requested:
        return None
    requested[OPTION] = bridge_option(run)
    return {**requested, "replace": own.host_gwbridge_replace if run.check_mode else "never", "wait_timeout": own.host_wait_timeout}


def after_gwbridge(run: Run, result: Json) -> Json:
    """Clear the failure of a bridge that needs a drain, if the role may drain the node."""
    return {**result, "failed": False} if result.get("needs_drain") and run.own.host_gwbridge_replace != "never" else result


def drained_gwbridge(run: Run) -> Json:
    """Return the options of the module gwbridge for a node that is drained now."""
    return {**(gwbridge(run) or {}), "replace": "drained"}


def gwbridge_members(run: Run) -> Json:
    """Return the hosts on which the bridge must be replaced, or on which an interrupted run left the node drained."""
    results = {name: run.site[name].result("host_gwbridge_result") for name in run.active}
    found = [name for key in ("needs_drain", "saved_availability") for name, result in results.items() if result.get(key)]
    return {"hosts": [] if run.check_mode else list(dict.fromkeys(found))}


def other_manager(run: Run, host: str) -> str:
    """Return the manager that changes the node of a host while its Docker restarts: another one, if there is one."""
    return str(next((name for name in run.view.get("managers", ()) if name != host), host))


def firewall(run: Run) -> Json:
    """Return the options of the module firewall. A manager stays one for the firewall until it is demoted."""
    own, hosts, membership = run.own, run.hosts, run.info.get("membership", {})
    manager = _becomes_manager(run) or (membership.get("role") == "manager" and not own.raw.get("nodes_demoted"))
    encrypted = hosts.encrypted if own.firewall_encrypted is None else own.firewall_encrypted
    given = ("state", "backend", "role", "data_path_port", "block_others", "persistent", "published", "block_local_vxlan", "confirm_within")
    peers = hosts.peers if own.firewall_peers is None else own.firewall_peers
    options: Json = {
        "role": "manager" if manager else "worker",
        "peers": list(dict.fromkeys([*peers, *hosts.node_addresses])),
        "exclusive": hosts.complete,
        "data_path_port": hosts.data_path_port,
        "encrypted": encrypted,
        # also where the Engine has its own rule for this, which a flush removes
        "block_local_vxlan": encrypted,
        "start_firewalld": _starts_firewalld(run),
        "_can_install": True,
        "_site": {"uses": hosts.uses},
    }
    if not hosts.complete and run.info.get("host", {}).get("routing_mesh"):
        # only a live manager reports the port of the swarm, so the module reads the one in use
        del options["data_path_port"]
    if hosts.floating and not hosts.floating["problems"]:
        options["vrrp"] = bool(hosts.floating["shared"])
    options.update(own.options("firewall", *given, "keep_rules"))
    return options


def _becomes_manager(run: Run) -> bool:
    """Return whether the role cluster or nodes makes a host a manager. The role nodes validates its variables."""
    groups = (run.site.groups, run.site.groups_of("nodes_managers_group"))
    return any(run.host in each.managers for each in groups) or run.own.text(run.own.source("nodes_role")) == "manager"


def firewall_problems(run: Run) -> list[str]:
    """Return the problems that stop the firewall. It needs the address of each host, and must know if a network is encrypted."""
    problems: list[str] = []
    if run.own.firewall_peers is None:
        problems += run.hosts.address_problems
    if run.own.firewall_encrypted is None:
        problems += run.hosts.network_problems
    return problems


def _starts_firewalld(run: Run) -> bool:
    """Return whether the module can start firewalld now. If Docker must restart as well, the role does both, one host at a time."""
    return bool(run.own.raw.get("firewall_starting") or run.check_mode or not run.own.firewall_restart_docker or not run.info)


def after_firewall(run: Run, result: Json) -> Json:
    """Add what the role must still do: `install` packages, `start` firewalld, or wait for rules of Docker that are `at_risk`."""
    own = run.own
    result = dict(result)
    drops = _user_drops(run, result.pop("_user_rules", ""), result.get("docker_rules", ()))
    restarts = own.firewall_restart_docker and not run.check_mode
    lost = result.get("lost_docker_rules", [])
    at_risk: list[str] = [*lost]
    if restarts:
        at_risk += result.get("missing_docker_rules") or []
        if result.get("changed") and result.get("reloads_firewalld"):
            at_risk += result.get("docker_rules", [])
    install = [] if own.raw.get("firewall_installed") else result.get("missing_packages") or []
    start = bool(result.get("starts_firewalld") and result.get("failed")) and not _starts_firewalld(run)
    left = {"install": install, "start": start, "at_risk": at_risk} if install or start or at_risk else {}
    failed = bool(result.get("failed")) and not (install or start or lost)
    return {**result, "failed": failed, "left": left, "notes": _firewall_notes(run, result, drops, restarts)}


def _firewall_notes(run: Run, result: Json, drops: Sequence[Drop], restarts: bool) -> list[str]:
    """Return the messages that the role firewall prints."""
    notes = role_notes(run) if result.get("changed") else []
    if run.hosts.unlisted and run.host == run.active[0]:
        notes.append(
            f"The swarm has nodes that are not in the inventory: {', '.join(run.hosts.unlisted)}. The firewalls still allow them. "
            "Add them to the inventory, or remove them with the playbook remove_node."
        )
    missing = result.get("missing_docker_rules")
    if missing and not restarts:
        notes.append(
            f"A reload or flush of the firewall has removed rules of Docker: {', '.join(missing)}. "
            "Run `systemctl restart docker` on this host to restore them."
        )
    if run.check_mode and result.get("starts_firewalld"):
        notes.append("firewalld starts, and Docker restarts. The role changes one host at a time.")
    dropped = {port for drop in drops for port in drop.ports}
    open_ports = [port for port in _open_after_run(run, result.get("open_ports") or ()) if port not in dropped]
    if open_ports and run.own.value("firewall_state") != "absent":
        notes.append(f"Any client can reach {', '.join(open_ports)}. To limit the clients, set swarm_published.")
    notes += dict.fromkeys(f"In DOCKER-USER, {drop}." for drop in drops)
    if not run.in_site:
        notes += client_warnings(run, [run.host])
    if result.get("changed") and not run.in_site:
        notes += host_warnings(run, result)
    return notes


def _open_after_run(run: Run, open_now: Sequence[str]) -> Sequence[str]:
    """Correct the open ports by those that later phases of `site` publish or close."""
    if not run.in_site or not open_now:
        return open_now
    own_plans = run.own.result(HOST_PLAN_RESULT).get("plans", {})
    of_manager = run.site[run.hosts.manager or run.host].result(HOST_PLAN_RESULT).get("plans", {})
    plans = [*own_plans.values(), *(plan for plan in of_manager.values() if plan.get("phase") in ("services", "stacks"))]
    before, after = planned_ports(plans, "before"), planned_ports(plans, "after")
    limits = requested_limits(run.own)
    staying = [name for name in open_now if name in after or name not in before]
    opened = [name for name, port in after.items() if name not in before and not limits_for(limits, [port])]
    return list(dict.fromkeys([*staying, *opened]))


def _user_drops(run: Run, rules: str, docker_rules: Sequence[str]) -> list[Drop]:
    if not rules:
        return []
    ports = [name for name in docker_rules if "/" in name]
    limits = parse_published(run.own.options("firewall", "published").get("published") or ())
    return find_drops(rules, ports, limits, run.info.get("addresses", {}))


def docker_rules(run: Run) -> Json | None:
    """Return the options that, in check mode, only read which rules of Docker exist."""
    result = run.result("firewall_result")
    return {"state": "absent", "backend": result["backend"], "_without_swarm": True} if result["left"].get("at_risk") else None


def after_docker_rules(run: Run, result: Json) -> Json:
    """Add the rules of Docker that are still `lost`, and whether others are `returning`, so that a wait can spare the restart."""
    before = run.result("firewall_result")
    if not before["left"].get("at_risk"):
        return {**result, "lost": [], "returning": False, "stops": False}
    existed = before.get("docker_rules", ()) if before.get("reloads_firewalld") else ()
    gone = [rule for rule in existed if rule not in result.get("docker_rules", ())]
    gone += result.get("missing_docker_rules", ())
    removed = before.get("lost_docker_rules", ())
    if not before.get("reloads_firewalld"):
        # Docker restores rules only after the signal of a reload
        gone += removed
    known = {*before.get("missing_docker_rules", ()), *removed}
    stops = bool(gone) and not run.own.firewall_restart_docker
    returning = bool(gone) and set(gone) != known
    return {**result, "changed": False, "lost": list(dict.fromkeys(gone)), "returning": returning, "stops": stops}


def preflight_host(run: Run) -> Json:
    """Return the options with which a host exchanges test packets with all others."""
    seconds = run.own.preflight_seconds or 30 + 2 * len(run.active)
    options = {"own": run.host, "encrypted": run.hosts.encrypted, "seconds": seconds, "reference_clock": time.time()}
    return {**_preflight(run), **options, **member_options(run)}


def preflight(run: Run) -> Json:
    """Return the options for the checks of all hosts together. `--limit` can exclude the managers."""
    acting = run.site[run.hosts.manager or run.host]
    ignored = [*run.own.preflight_ignore, *unrelated_checks(run)]
    if run.limited:
        ignored.append("ManagerCount")
    return {
        **_preflight(run),
        **preflight_networks(run),
        "default_addr_pool": acting.cluster_settings.get("default_addr_pool") or [],
        "ignore": ignored,
    }


def preflight_messages(run: Run) -> Json:
    """Return the problems and warnings of the test before a change. Raises SwarmError."""
    runs_firewall = run.planning and not run.selection and run.selects("firewall")
    opened = [name for name in run.active if runs_firewall and run.site[name].value("firewall_state") != "absent"]
    results = check_hosts(preflight(run), {name: run.site[name].raw for name in run.active}, run.hosts.addresses, opened)
    problems, warnings = site_messages(results)
    return {"problems": problems, "warnings": [*warnings, *untested_hosts(run)]}


def _preflight(run: Run) -> Json:
    return {"peers": run.hosts.preflight_peers, "data_path_port": run.own.preflight_data_path_port or run.hosts.data_path_port}
