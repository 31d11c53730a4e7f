# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The results that many roles share."""

from ...module_utils._base.core.table import Json
from .result import Registered, Result


class Loop(Registered, total=False):
    """A task with a loop."""

    results: list[Json]


CHECKS_SENT = Result("__checks_sent", Loop)
CLUSTER_TESTED_PATHS = Result("__cluster_tested_paths", Loop)
ENGINE_MANAGERS = Result("__engine_managers", Loop)
FIREWALL_LIMITS = Result("__firewall_limits", Loop)
RESTORE_LIMITS = Result("__restore_limits", Loop)
EDGE_READ = Result("__edge_read", Loop)
EDGE_PROBED = Result("__edge_probed", Loop)
EDGE_WRITTEN = Result("__edge_written", Loop)
VERIFY_OUTSIDE = Result("__verify_outside", Loop)
FLOATING_EDGE = Result("floating_edge", Loop)
MAINTENANCE_MESH = Result("maintenance_mesh", Loop)


class Report(Registered, total=False):
    """What the module cluster_info has read. The fields depend on its option `gather`."""

    membership: Json
    host: Json
    swarm: Json
    nodes: list[Json]
    networks: list[Json]
    local_networks: list[Json]
    services: list[Json]
    tasks: list[Json]
    attachments: list[Json]
    addresses: Json
    interfaces: Json
    overlays: Json
    join_tokens: dict[str, str]
    unlock_key: str
    _machine: Json
    _published: dict[str, str]
    _limits: list[Json]
    _listeners: Json
    _releases: Json
    _volumes: list[str]
    _databases: dict[str, str]
    _service_names: list[str]
    _with_state: list[Json]
    _assumed: bool
    """validate assumes a new host, and does not know what else the real swarm has."""
    _python: str
    _lost: bool
    _call: str
    """The call of the role site in a play of the user that has read this."""
    _updates: list[str]
    """The states of the updates of the services."""
    _host_updates: Json
    _data: list[Json]
    _service_ports: dict[str, list[Json]]
    _owners: list[Json]
    _endpoints: Json
    become_failed: bool


LIVE_MANAGER_INFO = Result("live_manager_info", Report)
ATTACHMENTS_INFO = Result("attachments_info", Report)
CLUSTER_MESH = Result("cluster_mesh", Report)
CLUSTER_TOKENS = Result("cluster_tokens", Report)
BACKUP_KEY = Result("__backup_key", Report)
CLUSTER_UNLOCK_RESULT = Result("cluster_unlock_result", Report)
CLUSTER_MACHINE = Result("__cluster_machine", Report)
EDGE_NODE = Result("edge_node", Report)
EDGE_SWARM = Result("edge_swarm", Report)
EDGE_SWARM_NOW = Result("__edge_swarm", Report)
FLOATING_NODE = Result("floating_node", Report)
NETWORKS_INFO = Result("networks_info", Report)
RESTORE_INFO = Result("restore_info", Report)
RECOVER_LISTED = Result("recover_listed", Report)
REMOVAL_NODES = Result("__removal_nodes", Report)
VOLUMES_SERVICES = Result("__volumes_services", Report)


class Comparison(Registered, total=False):
    """What follows from the reports of all hosts."""

    hosts: Json
    view: Json
    live_manager: str
    before_plan: list[Json]
    read: bool
    prepares: bool
    docker_runs: bool
    call: str
    skipping: list[str]


LIVE_MANAGER_HOSTS = Result("__live_manager_hosts", Comparison)


class View(Registered, total=False):
    """What the run sees of the swarm."""

    managers: list[str]
    all_managers: list[str]
    new_hosts: list[str]
    hidden: list[str]
    unlisted: list[str]
    missing: dict[str, list[str]]


LIVE_MANAGER_VIEW = Result("live_manager_view", View)


class HostPlan(Registered, total=False):
    """The plans of one host by name, and on the manager those of the swarm."""

    plans: dict[str, Json]
    mistakes: list[str]
    notes: list[str]
    _unlisted: list[Json]
    _alone: bool


SITE_HOST_PLAN = Result("site_host_plan", HostPlan)
STACKS_PLAN = Result("__stacks_plan", HostPlan)


class ShownPlan(Registered, total=False):
    """The plan of the site, after it was shown."""

    roles: list[str]
    _includes: list[Json]
    """The files of tasks of all phases with steps."""
    _files: list[Json]
    """The same as the run includes them: one file stands for the phases that share a module run."""
    _call: str
    """Below a `rescue`, the ID that each host records when it has completed the plan."""
    _planned: list[str]
    _unplanned: list[str]
    _awaited: dict[str, list[str]]
    _changed_services: list[str]
    _done: list[str]
    """The result of a run that passes, and then what it has not covered."""
    _notes: list[str]
    _open_ports: list[str]
    _removals: list[str]


SITE_PLAN = Result("site_plan", ShownPlan)


class TaskFile(Registered, total=False):
    """The file of tasks that the run has reached."""

    role: str
    tasks: str
    phases: list[str]
    """Those that share its module run."""


SITE_PHASE = Result("site_phase", TaskFile)
PHASES_OF_HOST = Result("__site_hosts", Registered)


class Drains(Registered, total=False):
    """What the drains of the plan do to the services."""

    downtimes: list[str]


SITE_DRAINS = Result("site_drains", Drains)
