# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The modules that `host_plan` can plan. Ansible sends the source of all of them with it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from .._base.core.context import Context
from .._base.core.work import Module
from .read_host_modules import host_module
from .read_plans import deploy_module, engine_of, plan_entries


def plan_modules(entries: Sequence[Mapping[str, Any]]) -> dict[str, dict[str, Any]]:
    """Return the plan of each entry by its name, as `plan_entries` does, for any module."""
    engine = engine_of(entries)
    plans = plan_entries(entries, site_module, engine)
    for entry in entries:
        plan, known = plans[entry["name"]], Context.of(entry["options"]).site.get("new_swarm")
        if known and plan["steps"] and not plan["problems"]:
            from .read_new_swarm import NewSwarm, add_later_problems

            add_later_problems(plans, entries, site_module, NewSwarm(engine, plan["results"]["cluster"], **known))
    return plans


def site_module(name: str) -> Module:
    """Return the module with this name. Imports no others, since Python compiles everything that a module imports, on each run."""
    if name in ("daemon_config", "host", "gwbridge", "firewall", "cluster", "ingress_network"):
        return host_module(name)
    if name == "_floating":
        from .._hosts.floating_addresses import apply as floating

        return floating.options(), floating.FloatingWork
    return _workload_module(name)


def _workload_module(name: str) -> Module:
    """Return a module that manages the containers or the data of a host."""
    if name == "attachments":
        from .._networks.attachments import apply as attachments

        return attachments.options(), attachments.AttachmentsWork
    if name == "containers":
        from .._services.containers import apply as containers
        from .._services.containers.read_options import options

        return options(), containers.ContainersWork
    if name == "_data_manager":
        from .._backups.restore_and_move import apply_first_start as first_start

        return first_start.options(), first_start.FirstStartWork
    if name == "_volume_backups":
        from .._backups.schedules import apply as backups

        return backups.options(), backups.BackupsWork
    return _swarm_module(name)


def _swarm_module(name: str) -> Module:
    """Return a module that changes the swarm."""
    if name == "nodes":
        from .._cluster.nodes import apply as nodes
        from .._operations.maintenance.apply_drain import NodesWork

        return nodes.options(), NodesWork
    if name == "_config_users":
        from .._operations.network_replacement import apply_config_users as users

        return users.options(), users.ConfigUsersWork
    return deploy_module(name)
