# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The tasks of the role firewall."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace

from ansible.errors import AnsibleError

from ....module_utils._base.core.table import Json
from ....module_utils._firewall.rules.model import parse_published
from ..._members.user_rules import Drop, find_drops
from ..._model.removals import kept_faults
from ..._model.run import Run
from ..._model.tasks import module_task
from ..._results.common import SITE_HOST_PLAN, SITE_PHASE
from ..nodes_role.availability import listed_node
from ..services_role.ports import planned_ports
from .hidden_clients import client_warnings
from .kept_limits import kept_by, kept_message, limit_names, with_kept_limits
from .limit_verdict import host_warnings
from .limits import limits_for, requested_limits
from .missed_ports import Verdict, judge_ports
from .moved_ports import closing_limits
from .outdated_nodes import role_notes
from .unlisted_nodes import stray_warnings, unlisted_nodes

REMOVES_LATER = {"role": "firewall", "tasks": "old_limits"}


def rule_options(run: Run) -> Json:
    """Return the options of the module firewall. A manager stays one for the firewall until it is demoted."""
    own, hosts, membership = run.own, run.hosts, run.info.get("membership", {})
    manager = _becomes_manager(run, run.host) or (membership.get("role") == "manager" and not _is_demoted(run))
    encrypted = hosts.encrypted if own.firewall_encrypted is None else own.firewall_encrypted
    given = ("state", "backend", "role", "data_path_port", "block_others", "persistent", "published", "block_local_vxlan", "confirm_within")
    peers = hosts.peers if own.firewall_peers is None else own.firewall_peers
    options: Json = {
        "role": "manager" if manager else "worker",
        "peers": list(dict.fromkeys([*peers, *hosts.node_addresses])),
        "exclusive": hosts.complete and not hosts.strays.get("silent"),
        "data_path_port": hosts.data_path_port,
        "encrypted": encrypted,
        # also where the Engine has its own rule for this, which a flush removes
        "block_local_vxlan": encrypted,
        "start_firewalld": _starts_firewalld(run),
        "_can_install": True,
        "_can_restart": True,
        "_site": {"uses": hosts.uses},
    }
    if not hosts.complete and hosts.strays.get("doubtful"):
        options["_site"]["doubtful_peers"] = [address for address in hosts.strays["doubtful"] if address not in peers]
    if not hosts.complete and run.info.get("host", {}).get("routing_mesh"):
        # only a live manager reports the port of the swarm, so the module reads the one in use
        del options["data_path_port"]
    if hosts.floating and not hosts.floating["problems"]:
        options["vrrp"] = bool(hosts.floating["shared"])
    options.update(own.options("firewall", *given, "keep_rules"))
    return options


def _is_demoted(run: Run) -> bool:
    """Return whether this run or an earlier one has demoted the host. The host itself learns that only with its new certificate."""
    node = listed_node(run, run.host)
    return bool(run.own.raw.get("nodes_demoted")) or (node.get("role") == "worker" and not node.get("reachability"))


def _becomes_manager(run: Run, host: str) -> bool:
    """Return whether the role cluster or nodes makes a host a manager. The role nodes validates its variables."""
    groups = (run.site.groups, run.site.groups_of("nodes_managers_group"))
    own = run.site[host]
    return any(host in each.managers for each in groups) or own.text(own.source("nodes_role")) == "manager"


def future_managers(run: Run) -> list[str]:
    """Return the hosts that were read, and that the inventory makes managers."""
    found = []
    for host in run.reports:
        # a template can still be undefined in a run that does not need it
        with suppress(AnsibleError):
            if _becomes_manager(run, host):
                found.append(host)
    return found


def _verdict_of_role(run: Run) -> Verdict:
    """Return for the role alone what the plan of `site` would say about the limits of this host."""
    if not run.own_play or run.with_plan or run.own.value("firewall_state") == "absent":
        return Verdict([], [])
    problems, faults = judge_ports(replace(run, active=[run.host]), run.hosts.manager)
    return Verdict(problems, [*faults, *(unlisted_nodes(run, sets_limits=True).faults if run.host == run.active[0] else ())])


def firewall_problems(run: Run) -> list[str]:
    """Return the problems that stop the firewall. It needs the address of each host, and must know if a network is encrypted."""
    problems: list[str] = []
    if run.own.firewall_peers is None:
        problems += run.hosts.address_problems
    if run.own.firewall_encrypted is None:
        problems += run.hosts.network_problems
    return [*problems, *_verdict_of_role(run).problems]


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
    kept = () if run.in_site else kept_faults(run.own, limit_names([result]))
    if faults := [*_verdict_of_role(run).faults, *kept]:
        result["faults"] = [*result.get("faults", ()), *faults]
    return {**result, "failed": failed, "left": left, "notes": _firewall_notes(run, result, drops, restarts)}


def _firewall_notes(run: Run, result: Json, drops: Sequence[Drop], restarts: bool) -> list[str]:
    """Return the messages that the role firewall prints."""
    notes = role_notes(run) if result.get("changed") and not run.in_site else []
    if not run.in_site and run.host == run.active[0]:
        unlisted = unlisted_nodes(run, sets_limits=bool(run.own_play))
        notes += [*unlisted.warnings, *unlisted.open_ports, *stray_warnings(run)]
    if not run.in_site:
        notes += map(kept_message, kept_by(run, result))
    elif run.variable(SITE_PHASE.name) == REMOVES_LATER:
        notes += map(kept_message, closing_limits(run, run.host, result))
    missing = result.get("missing_docker_rules")
    if missing and not restarts:
        notes.append(
            f"A reload or flush of the firewall has removed rules of Docker: {', '.join(missing)}. "
            "Run `systemctl restart docker` on this host to restore them."
        )
    if run.check_mode and result.get("_restarts_docker"):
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
    own_plans = run.own.result(SITE_HOST_PLAN).get("plans", {})
    of_manager = run.site[run.hosts.manager or run.host].result(SITE_HOST_PLAN).get("plans", {})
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


@module_task(problems=firewall_problems, after=after_firewall)
def apply_firewall_rules(run: Run) -> Json:
    """Return the options of the module firewall. A port keeps its limit until it has closed."""
    return with_kept_limits(run, rule_options(run))


@module_task()
def close_management_port(run: Run) -> Json | None:
    """Return the options for a host that the role nodes has demoted. The variables of the role firewall can be out of its sight."""
    given = run.own.options("firewall", "role", "confirm_within")
    if given.get("role") == "manager" or "firewall" in run.skipped_tags:
        return None
    return {**given, "role": "worker", "peers": run.hosts.peers, "_only_demotion": True}


def after_closed_ports(run: Run, result: Json) -> Json:
    """Return whether a port is still `closing` on the host."""
    return {"changed": False, "closing": bool(closing_limits(run, run.host, result))}


@module_task(after=after_closed_ports, only_reads=True)
def await_closed_ports(run: Run) -> Json:
    """Return the same options, for a task in check mode."""
    return with_kept_limits(run, rule_options(run))
