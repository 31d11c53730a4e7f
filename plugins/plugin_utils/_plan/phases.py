# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The phases in their order, and which of them share a module run. The plan walks this table, and the run walks the phases with steps.

A task on all hosts costs a second before it does anything, so neighbors run together. The options of all of them are computed before the
first one runs. So a phase keeps its own tasks if it installs packages, restarts a member, or replaces a network.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import groupby
from typing import Any

from ...module_utils._base.core.table import Json
from .._model.run import Run
from .._model.tasks import ModuleTask, decision
from .._results.common import CLUSTER_TOKENS, LIVE_MANAGER_INFO, SITE_PHASE
from .._results.hosts import ENGINE_CONFIG, FIREWALL_RESULT, HOST_GWBRIDGE_RESULT
from .._results.objects import CONTENTS, NETWORKS_RESULT
from .._results.result import Result
from .._roles.attachments_role.tasks import attach_containers
from .._roles.cluster_role.tasks import configure_swarm, join_workers
from .._roles.containers_role.tasks import create_containers, create_stack_containers
from .._roles.engine_role.tasks import configure_engine, find_engine_work, has_tasks
from .._roles.firewall_role.tasks import apply_firewall_rules
from .._roles.floating_role.tasks import configure_floating_addresses
from .._roles.host_role.tasks import configure_gwbridge, configure_kernel, list_gwbridge_members
from .._roles.images_role.tasks import find_missing_images
from .._roles.ingress_role.tasks import configure_ingress
from .._roles.live_manager_role.joins import first_ingress, read_after_join, read_join_tokens, read_new_nodes
from .._roles.live_manager_role.tasks import read_membership
from .._roles.networks_role.config_users import start_config_users, stop_config_users
from .._roles.networks_role.tasks import create_local_networks, create_swarm_networks, remove_local_networks, remove_swarm_networks
from .._roles.nodes_role.tasks import update_nodes
from .._roles.services_role.contents import (
    create_configs,
    create_secrets,
    remove_configs,
    remove_old_configs,
    remove_old_secrets,
    remove_secrets,
)
from .._roles.services_role.jobs import install_job_timers
from .._roles.services_role.tasks import deploy_services
from .._roles.stacks_role.tasks import deploy_stacks
from .._roles.volume_backups_role.tasks import find_first_starts, install_backup_timers
from .._roles.volumes_role.tasks import create_volumes
from .host_results import host_results

NO_OPTIONS = ModuleTask(lambda _run: None)


@dataclass(frozen=True)
class Phase:
    """One row of the table. `module` plans and applies it with the `options` of a task. Without one, only the controller can plan it.

    The run includes the file `tasks` of the `role` if the phase has steps. It also does so if a phase that it `follows` has steps, unless
    the plan has left it out. The changes of a phase on the `manager` belong to the whole swarm. A phase is also selected with the roles
    that it is `needed_by`. In a list of phases, it registers its `result`. Its module `takes_connection` if it has `docker_host`.
    """

    name: str
    role: str
    tasks: str
    module: str = ""
    options: ModuleTask[Any] = NO_OPTIONS
    manager: bool = False
    follows: tuple[str, ...] = ()
    tags: tuple[str, ...] = ()
    needed_by: tuple[str, ...] = ()
    result: Result[Any] | None = None
    has_tokens: bool = False
    takes_connection: bool = True

    @property
    def has_plan(self) -> bool:
        """Return whether a module plans the phase."""
        return bool(self.module) and not self.options.only_reads

    @property
    def file(self) -> Json:
        """Return the file of tasks, as the run includes it."""
        return {"role": self.role, "tasks": self.tasks}


DEMOTE = "demote"
"""In place of a phase, others can follow the steps with this action."""
IMAGE_TAGS = ("images", "services", "stacks")
PHASES = (
    Phase("engine", "engine", "main", "daemon_config", configure_engine, result=ENGINE_CONFIG, takes_connection=False),
    Phase("host", "host", "kernel", "host", configure_kernel, takes_connection=False),
    Phase("gwbridge", "host", "gwbridge", "gwbridge", configure_gwbridge, result=HOST_GWBRIDGE_RESULT),
    Phase("read_again", "live_manager", "main", "cluster_info", read_membership, follows=("engine", "gwbridge"), result=LIVE_MANAGER_INFO),
    # the last one of its module run, since it pauses the guard until the process ends, and its confirmation needs a new connection
    Phase("firewall", "firewall", "apply", "firewall", apply_firewall_rules, result=FIREWALL_RESULT, takes_connection=False),
    Phase("limits", "firewall", "limits", manager=True, tags=("services", "stacks")),
    # the live manager can have failed in these phases
    Phase("choose_again", "live_manager", "view", follows=("host", "firewall")),
    Phase("images", "images", "apply", "_images", find_missing_images, tags=IMAGE_TAGS),
    # without a live manager, the plan does not know the images
    Phase("first_images", "images", "again", follows=("engine", "cluster", "membership"), tags=IMAGE_TAGS),
    Phase("cluster", "cluster", "apply", "cluster", configure_swarm, manager=True),
    Phase("membership", "cluster", "apply"),
    # an address leaves a node before its drain
    Phase("floating", "floating", "apply", "_floating", configure_floating_addresses, needed_by=("nodes",)),
    Phase("nodes", "nodes", "apply", "nodes", update_nodes, manager=True),
    Phase("last_demotion", "nodes", "apply"),
    Phase("demoted", "nodes", "demoted", follows=(DEMOTE,)),
    Phase("demoted_firewall", "firewall", "demoted", follows=(DEMOTE,), tags=("nodes",)),
    # behind an open port, a node that waits for its certificate can join Raft again, and cost the swarm its majority
    Phase("new_workers", "nodes", "after_demotions", follows=(DEMOTE,)),
    # new labels or roles can let a node run other services
    Phase("moved_images", "images", "again", follows=("nodes", "last_demotion"), tags=IMAGE_TAGS),
    Phase("ingress", "ingress", "ingress", "ingress_network", configure_ingress, manager=True),
    # the plan has compared only the hosts that have a variable for local networks
    Phase("compare_local_networks", "networks", "compare", follows=("local_networks", "networks")),
    Phase("stop_config_users", "networks", "local", "_config_users", stop_config_users, manager=True),
    Phase("local_networks", "networks", "local", "networks", create_local_networks),
    Phase("start_config_users", "networks", "local", "_config_users", start_config_users, manager=True),
    Phase("networks", "networks", "networks", "networks", create_swarm_networks, manager=True, result=NETWORKS_RESULT),
    # Docker would create a missing volume without its options
    Phase("volumes", "volumes", "volumes", "volumes", create_volumes, needed_by=("containers", "services", "stacks")),
    # services can need a container to become healthy, and their tasks could take its fixed address
    Phase("containers", "containers", "containers", "containers", create_containers),
    # a deploy that fails at another service leaves no job without its timer
    Phase("job_timers", "services", "timers", "_job_timers", install_job_timers, tags=("services", "stacks")),
    Phase("secrets", "services", "contents", "secrets", create_secrets, manager=True, follows=("services",), result=CONTENTS["secrets"]),
    Phase("configs", "services", "contents", "configs", create_configs, manager=True, follows=("services",), result=CONTENTS["configs"]),
    Phase(
        "first_start", "volume_backups", "first_start", "_data_manager", find_first_starts, manager=True, needed_by=("services", "stacks")
    ),
    Phase("services", "services", "update", "services", deploy_services, manager=True, follows=("secrets", "configs")),
    Phase("old_contents", "services", "old_contents", follows=("secrets", "configs", "services")),
    Phase("absent_secrets", "services", "absent_contents", "secrets", remove_secrets, manager=True),
    Phase("absent_configs", "services", "absent_contents", "configs", remove_configs, manager=True),
    Phase("stacks", "stacks", "stacks", "stacks", deploy_stacks, manager=True),
    Phase("udp_flows", "ingress", "udp", follows=("services", "stacks"), tags=("services", "stacks")),
    Phase("stack_containers", "containers", "after_stacks", "containers", create_stack_containers),
    # a previous container can need a network or a volume for its return
    Phase("container_ports", "containers", "ports", follows=("containers", "stack_containers")),
    Phase("absent_networks", "networks", "absent", "networks", remove_swarm_networks, manager=True),
    Phase("absent_local_networks", "networks", "absent_local", "networks", remove_local_networks),
    Phase("attachments", "attachments", "attachments", "attachments", attach_containers),
    Phase("absent_volumes", "volumes", "absent", follows=("volumes",)),
    Phase("volume_backups", "volume_backups", "main", "_volume_backups", install_backup_timers),
    Phase("await_services", "services", "await", manager=True),
    Phase("await_stacks", "stacks", "await", manager=True),
    Phase("old_limits", "firewall", "old_limits", follows=("firewall",)),
    Phase("floating_holders", "floating", "check", follows=("floating", "firewall", "nodes", "ingress", "services", "stacks")),
)
INNER_PHASES = (
    Phase("first_ingress", "ingress", "", "ingress_network", first_ingress),
    Phase("join_tokens", "cluster", "", "cluster_info", read_join_tokens, result=CLUSTER_TOKENS, has_tokens=True),
    Phase("join_workers", "cluster", "", "membership", join_workers, has_tokens=True),
    Phase("read_workers", "cluster", "", "cluster_info", read_after_join, result=LIVE_MANAGER_INFO),
    Phase("read_new_nodes", "cluster", "", "cluster_info", read_new_nodes, result=LIVE_MANAGER_INFO),
    Phase("old_secrets", "services", "", "secrets", remove_old_secrets),
    Phase("old_configs", "services", "", "configs", remove_old_configs),
)
"""The files of the phases cluster and old_contents list these. The plan has their steps under other phases."""
BY_NAME = {phase.name: phase for phase in (*PHASES, *INNER_PHASES)}
OF_HOSTS = ("engine", "host", "gwbridge", "read_again", "firewall", "choose_again")
OF_RELEASE = ("networks", "secrets", "configs", "services")
"""The two groups of neighbors that can share a module run."""


def selected(run: Run, phase: Phase) -> bool:
    """Return whether `--tags` and `--skip-tags` select a phase. The hosts are read again whatever the tags are."""
    chosen = run.selects(*(phase.tags or (phase.role,))) or any(map(run.selects, phase.needed_by))
    return phase.role == "live_manager" or (chosen and phase.role not in run.skipped_tags)


def includes(planned: Collection[str], changing: Collection[str]) -> list[Json]:
    """Return the files of tasks that the run includes, for the phases that are part of the plan, and those of them that have steps."""
    files = []
    for phase in PHASES:
        follows_change = phase.name in planned and not set(phase.follows).isdisjoint(changing)
        if phase.name in changing or follows_change:
            files.append(phase.file)
    return [file for file, _same in groupby(files)]


def grouped(run: Run, files: Sequence[Json]) -> list[Json]:
    """Return the files of tasks, with one file and its list of `phases` in place of the neighbors that share a module run."""
    plans = {host: result.get("plans", {}) for host, result in host_results(run).items()}
    groups = {**dict.fromkeys(_sharing_on_hosts(run, plans), OF_HOSTS), **dict.fromkeys(_sharing_in_release(run, plans), OF_RELEASE)}

    def phases_in(file: Json) -> list[str]:
        return [phase.name for phase in PHASES if phase.file == file and phase.name in groups]

    def group_of(file: Json) -> Sequence[str]:
        return next((groups[name] for name in phases_in(file)), ())

    found: list[Json] = []
    for group, members in groupby(files, group_of):
        neighbors = list(members)
        phases = [name for file in neighbors for name in phases_in(file)]
        if group == OF_HOSTS and sum(bool(BY_NAME[name].module) for name in phases) > 1:
            found.append({"role": "site", "tasks": "hosts", "phases": phases})
        elif "services" in phases:
            found.append({**BY_NAME["services"].file, "phases": phases})
        else:
            found += neighbors
    return found


def _sharing_on_hosts(run: Run, plans: Mapping[str, Json]) -> Sequence[str]:
    """Return the phases of the hosts whose plans leave nothing to the tasks of their roles."""
    installs = False
    for host, own in plans.items():
        engine, gwbridge = (own.get(name, {}).get("results", {}) for name in ("engine", "gwbridge"))
        membership = run.info_of(host).get("membership", {})
        # the start of a stopped Engine shows its swarm
        can_change = membership.get("state") != "inactive" and (bool(engine.get("_install")) or not membership.get("engine_version"))
        if can_change or _restarts(engine) or _restarts(gwbridge):
            return ()
        installs = installs or has_tasks(engine) or run.site[host].engine_python == "venv"
    return [name for name in OF_HOSTS if name != "engine"] if installs else OF_HOSTS


def _restarts(results: Mapping[str, Any]) -> bool:
    return any(results.get(name) for name in ("_restart_reason", "needs_drain", "saved_availability"))


def _sharing_in_release(run: Run, plans: Mapping[str, Json]) -> Sequence[str]:
    """Return the phases that can run with the services. The replacement of a network needs tasks on other hosts."""
    manager = run.hosts.manager or run.host
    plan = plans.get(manager, {}).get("networks")
    only_creates = plan is not None and all(step["action"] == "create" for step in plan["steps"])
    if only_creates and all(network.get("replace", "never") == "never" for network in run.site[manager].networks_list):
        return OF_RELEASE
    return [name for name in OF_RELEASE if name != "networks"]


@decision()
def list_left_work(run: Run) -> Json:
    """Return the `files` of tasks that complete the phases of the hosts. All hosts include each, or Ansible would change their order."""
    return {"files": [file for file, _same in groupby(_left_work(run, run.result(SITE_PHASE)["phases"]))]}


def _left_work(run: Run, phases: Sequence[str]) -> Iterator[Json]:
    compare = BY_NAME["choose_again"].file
    if "read_again" in phases:
        yield compare
    if "firewall" in phases and any(run.site[name].result(FIREWALL_RESULT).get("left") for name in run.active):
        yield {"role": "firewall", "tasks": "left"}
    # the plan had none of this, but a host can have changed since
    needs_engine = "engine" in phases and find_engine_work(run)["any"]
    needs_drain = "gwbridge" in phases and list_gwbridge_members(run)["hosts"]
    if needs_engine or needs_drain:
        yield from (BY_NAME[name].file for name in phases)
    elif "choose_again" in phases:
        yield compare
