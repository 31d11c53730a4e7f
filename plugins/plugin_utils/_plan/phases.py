# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The phases of `site` in their order. The plan walks this table, and the run walks the phases that have steps."""

from collections.abc import Collection
from dataclasses import dataclass
from itertools import groupby

from ...module_utils._base.core.table import Json
from .._model.run import Run
from .._model.tasks import ModuleTask
from .._roles.attachments_role.tasks import attach_containers
from .._roles.cluster_role.tasks import configure_swarm
from .._roles.containers_role.tasks import create_containers, create_stack_containers
from .._roles.engine_role.tasks import configure_engine
from .._roles.firewall_role.tasks import apply_firewall_rules
from .._roles.floating_role.tasks import configure_floating_addresses
from .._roles.host_role.tasks import configure_gwbridge, configure_kernel
from .._roles.images_role.tasks import find_missing_images
from .._roles.ingress_role.tasks import configure_ingress
from .._roles.networks_role.config_users import start_config_users, stop_config_users
from .._roles.networks_role.tasks import create_local_networks, create_swarm_networks, remove_local_networks, remove_swarm_networks
from .._roles.nodes_role.tasks import update_nodes
from .._roles.services_role.contents import create_configs, create_secrets, remove_configs, remove_secrets
from .._roles.services_role.jobs import install_job_timers
from .._roles.services_role.tasks import deploy_services
from .._roles.stacks_role.tasks import deploy_stacks
from .._roles.volume_backups_role.tasks import find_first_starts, install_backup_timers
from .._roles.volumes_role.tasks import create_volumes

NO_OPTIONS = ModuleTask(lambda _run: None)


@dataclass(frozen=True)
class Phase:
    """One row of the table. `module` plans it with the `options` of a task; without one, the controller does, or none.

    The run includes the file `tasks` of the `role` if the phase has steps. It also does so if a phase that it `follows` has steps, unless
    the plan has left it out. The changes of a phase on the `manager` belong to the whole swarm. A phase is also selected with the roles
    that it is `needed_by`. batches.py lets neighbors share a module run.
    """

    name: str
    role: str
    tasks: str
    module: str = ""
    options: ModuleTask[Json | None] = NO_OPTIONS
    manager: bool = False
    follows: tuple[str, ...] = ()
    tags: tuple[str, ...] = ()
    needed_by: tuple[str, ...] = ()

    @property
    def file(self) -> Json:
        """Return the file of tasks, as the run includes it."""
        return {"role": self.role, "tasks": self.tasks}


DEMOTE = "demote"
"""In place of a phase, others can follow the steps with this action."""
IMAGE_TAGS = ("images", "services", "stacks")
PHASES = (
    Phase("engine", "engine", "main", "daemon_config", configure_engine),
    Phase("host", "host", "kernel", "host", configure_kernel),
    Phase("gwbridge", "host", "gwbridge", "gwbridge", configure_gwbridge),
    Phase("read_again", "live_manager", "main", follows=("engine", "gwbridge")),
    Phase("firewall", "firewall", "apply", "firewall", apply_firewall_rules),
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
    Phase("networks", "networks", "networks", "networks", create_swarm_networks, manager=True),
    # Docker would create a missing volume without its options
    Phase("volumes", "volumes", "volumes", "volumes", create_volumes, needed_by=("containers", "services", "stacks")),
    # services can need a container to become healthy, and their tasks could take its fixed address
    Phase("containers", "containers", "containers", "containers", create_containers),
    # a deploy that fails at another service leaves no job without its timer
    Phase("job_timers", "services", "timers", "_job_timers", install_job_timers, tags=("services", "stacks")),
    Phase("secrets", "services", "contents", "secrets", create_secrets, manager=True, follows=("services",)),
    Phase("configs", "services", "contents", "configs", create_configs, manager=True, follows=("services",)),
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
BY_NAME = {phase.name: phase for phase in PHASES}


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
