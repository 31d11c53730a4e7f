# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The modules that the module `_phases` can plan and run. Ansible sends the source of all of them with it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from .._base.core.context import Context
from .._base.core.work import Module
from .read_plans import engine_of, plan_entries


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
    if name in ("daemon_config", "host", "gwbridge", "firewall", "cluster", "ingress_network", "membership"):
        return _node_module(name)
    if name == "_floating":
        from .._hosts.floating_addresses import apply as floating

        return floating.options(), floating.FloatingWork
    return _workload_module(name)


def _node_module(name: str) -> Module:
    """Return a module that makes a host a node."""
    if name == "daemon_config":
        from .._firewall.apply_daemon import DaemonAndRules
        from .._hosts.daemon import apply as daemon

        return daemon.options(), DaemonAndRules
    if name == "host":
        from .._hosts.settings import apply as host

        return host.options(), host.build
    if name == "gwbridge":
        from .._networks.gwbridge import apply as gwbridge

        return gwbridge.options(), gwbridge.GwbridgeWork
    if name == "firewall":
        from .._firewall import apply as firewall

        return firewall.options(), firewall.build
    if name == "cluster":
        from .._operations.swarm import apply as swarm

        return swarm.options(), swarm.ClusterWork
    if name == "ingress_network":
        from .._operations.ingress import apply as ingress

        return ingress.options(), ingress.IngressWork
    from .._cluster.membership import apply as membership

    return membership.options(), membership.MembershipWork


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
    return _object_module(name)


def _object_module(name: str) -> Module:
    """Return a module for services, or for what they use."""
    if name == "_images":
        from .._services.images import apply as images

        return images.options(), images.ImagesWork
    if name == "volumes":
        from .._services.volumes import apply as volumes

        return volumes.options(), volumes.VolumesWork
    if name == "networks":
        from .._operations.network_replacement import apply as networks
        from .._operations.network_replacement.read_options import options

        return options(), networks.NetworksWork
    if name == "services":
        from .._services.rollout import apply as services

        return services.options(), services.ServicesWork
    if name == "_job_timers":
        from .._operations.job_timers import apply as jobs

        return jobs.options(), jobs.TimersWork
    from .._services.secret_rotation import apply as secrets
    from .._services.secrets.model import CONFIG, SECRET

    family = SECRET if name == "secrets" else CONFIG
    return secrets.contents_options(family), lambda module: secrets.ContentsWork(module, family)
