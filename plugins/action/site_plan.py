# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Shows the plans of all hosts as one table. Runs on the controller only."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleFilterError
from ansible.plugins.action import ActionBase
from ansible.utils.display import Display
from ansible_collections.meshwork.swarm.plugins.filter.local_network_problems import local_network_problems
from ansible_collections.meshwork.swarm.plugins.filter.swarm_states import swarm_states
from ansible_collections.meshwork.swarm.plugins.module_utils._core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._site.plan import SitePlan, plan_demotion, plan_membership, plan_site
from ansible_collections.meshwork.swarm.plugins.plugin_utils._preflight.checks import site_messages
from ansible_collections.meshwork.swarm.plugins.plugin_utils._preflight.hosts import REGISTERED, check_hosts
from ansible_collections.meshwork.swarm.plugins.plugin_utils._site.nodes import plan_listed_nodes, restart_problems
from ansible_collections.meshwork.swarm.plugins.plugin_utils._site.table import render, summary
from ansible_collections.meshwork.swarm.plugins.plugin_utils.role_options import RoleOptions, requested_nodes

VARIABLE = "site_host_plan"
Results = Mapping[str, Mapping[str, Any]]
"""The results of `host_plan`, by host."""


class ActionModule(ActionBase):
    """Combines the results of `host_plan`."""

    _supports_check_mode = True
    _supports_async = False
    _requires_connection = False
    _VALID_ARGS = frozenset(("path",))

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """The plan. Fails if it has problems."""
        super().run(tmp, task_vars)
        variables = task_vars or {}
        results = {host: variables["hostvars"][host][VARIABLE] for host in variables["ansible_play_hosts"]}
        plan = self._plan(results, variables)
        for line, color in render(plan, calls=Display().verbosity > 0):
            Display().display(line, color=color or None)
        path = self._task.args.get("path")
        if path:
            try:
                Path(path).expanduser().write_text(json.dumps(plan.shown(), indent=2) + "\n", encoding="utf-8")
            except OSError as error:
                return {"failed": True, "msg": f"Cannot write the plan to {path}: {error.strerror}. Nothing was changed."}
        if plan.problems:
            return {"failed": True, "msg": summary(plan)}
        found = [each for result in results.values() for each in result["plans"].values()] if self._task.diff else []
        diffs = [diff for each in found for diff in each["diff"]]
        return {"changed": bool(plan.changes) and self._task.check_mode, "roles": list(plan.roles), "diff": diffs}

    def _plan(self, results: Results, variables: Mapping[str, Any]) -> SitePlan:
        options = RoleOptions(self._loader, variables)
        plans = {host: dict(result["plans"]) for host, result in results.items()}
        problems = [*failures(variables), *(mistake for result in results.values() for mistake in result["mistakes"])]
        first = next(iter(results.values()))
        problems += missing_hosts(first["roles"], options, variables)
        unfit, warnings = preflight(options, variables)
        if "cluster" in first["roles"]:
            states = compare_members(results, options, variables)
            problems += states["problems"]
            warnings += states["warnings"]
            for host, result in results.items():
                member = result["membership"]
                role = "manager" if member["manager"] else "worker"
                plans[host]["membership"] = plan_membership(member["info"], host != result["manager"], role, host in states["unlock"])
        for host, result in results.items():
            if result["demoted_last"]:
                plans[host]["demotion"] = plan_demotion()
        manager = first["manager"]
        if manager and manager not in results:
            warnings.append(f"No manager is in this run, so the swarm itself does not change. To change it, add {manager} to --limit.")
            if "nodes" in first["roles"]:
                listed = variables["hostvars"][manager]["live_manager_info"]["nodes"]
                plans[next(iter(results))]["nodes"] = plan_listed_nodes(requested_nodes(self._loader, variables), listed)
        # with a mistake in a variable, its networks can be incomplete
        problems = problems or compare_local_networks(results, options, variables)
        return plan_site(plans, [*problems, *unfit, *refused_restarts(results, options, variables)], warnings)


def failures(variables: Mapping[str, Any]) -> list[str]:
    """The errors of hosts that answered, but could not be planned. Without them, the plan would not be the one of the whole site."""
    lost = [host for host in variables["ansible_play_hosts_all"] if host not in variables["ansible_play_hosts"]]
    results = [(host, variables["hostvars"][host].get(name) or {}) for host in lost for name in (VARIABLE, *REGISTERED)]
    return [f"{host}: {result['msg']}" for host, result in results if result.get("failed") and not result.get("unreachable")]


def preflight(options: RoleOptions, variables: Mapping[str, Any]) -> tuple[list[str], list[str]]:
    """The problems and warnings of the role `preflight`, if the run has tested new hosts."""
    if not any(name in variables for name in REGISTERED):
        return [], []
    try:
        return site_messages(check_hosts(options.module("preflight", "main", "preflight"), variables))
    except SwarmError as error:
        return [str(error)], []


def missing_hosts(roles: Sequence[str], options: RoleOptions, variables: Mapping[str, Any]) -> list[str]:
    """What the run must see of the swarm, but does not, as the role `live_manager` has found."""
    needs = []
    if "cluster" in roles:
        needs += ["join"] + ([] if options.variable("cluster", "cluster_allow_missing_managers | bool") else ["managers"])
        # with --skip-tags firewall, the user manages the firewalls
        if "firewall" not in (variables.get("ansible_skip_tags") or ()):
            needs.append("firewalls")
    if {"ingress", "networks"} & set(roles):
        needs.append("networks")
    missing = variables["live_manager_view"]["missing"]
    return [message for need in needs for message in missing[need]]


def refused_restarts(results: Results, options: RoleOptions, variables: Mapping[str, Any]) -> list[str]:
    """The restarts that the role `engine` would refuse, after it has changed the settings of all hosts."""
    engines = {host: result["plans"]["engine"]["results"] for host, result in results.items() if "engine" in result["plans"]}
    manager = variables.get("live_manager_host")
    if not manager or options.variable("engine", "engine_allow_interruption | bool or engine_restart == 'never'"):
        return []
    memberships = {host: results[host]["membership"]["info"]["membership"] for host in engines}
    return restart_problems(engines, memberships, variables["hostvars"][manager]["live_manager_info"]["nodes"])


def compare_members(results: Results, options: RoleOptions, variables: Mapping[str, Any]) -> dict[str, Any]:
    """The problems and warnings about the hosts in the swarm, and the managers that can be unlocked, as in the role `cluster`."""
    members = [result["membership"] for result in results.values()]
    manager = next(iter(results.values()))["manager"]
    if manager and manager not in results:
        members.append({"name": manager, "info": variables["hostvars"][manager]["live_manager_info"], "manager": True})
    ignored, unlock_key = (options.variable("cluster", name) for name in ("cluster_ignored_states", "cluster_unlock_key"))
    return swarm_states(members, variables.get("live_manager_host") or "", ignored, bool(unlock_key))


def compare_local_networks(results: Results, options: RoleOptions, variables: Mapping[str, Any]) -> list[str]:
    """The problems of the local networks of all hosts, as in the role `networks`."""
    hosts = [result["local_networks"] for result in results.values() if result["local_networks"]]
    if not hosts:
        return []
    names = variables["groups"].get("swarm") or ()
    others = [variables["hostvars"][host] for host in names if host not in variables["ansible_play_hosts_all"]]
    try:
        return local_network_problems(hosts, options.variable("networks", "networks_list"), others)
    except AnsibleFilterError:
        # an option is not valid, which the plan of the networks reports
        return []
