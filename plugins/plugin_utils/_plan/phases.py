# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The phases of `site` in their order. The plan walks this table, and the run walks the phases that have steps."""

from __future__ import annotations

from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass, replace
from itertools import groupby

from ...module_utils._base.core.table import Json
from .._model.run import Run
from .._roles import earlier_roles
from .._roles.checks_role.failed_checks import with_unchecked
from .._roles.cluster_role import waiting_data
from .._roles.cluster_role.tasks import after_swarm, join, last_demotion, nodes, swarm, unlock
from .._roles.containers_role.tasks import after_stacks, before_services
from .._roles.containers_role.tasks import problems as containers_problems
from .._roles.engine_role import joining_engines
from .._roles.firewall_role import limit_verdict, limits, moved_ports
from .._roles.firewall_role.tasks import (
    after_docker_rules,
    after_firewall,
    after_gwbridge,
    docker_rules,
    drained_gwbridge,
    engine,
    firewall_problems,
    gwbridge,
    kernel,
    kernel_problems,
    preflight,
    preflight_host,
)
from .._roles.floating_role.tasks import addresses, edge_firewall, edge_problems, problems, state
from .._roles.ingress_role.tasks import network, remove_bypass, start_bypass
from .._roles.live_manager_role.tasks import read_options
from .._roles.networks_role import access, config_users, network_test
from .._roles.networks_role.tasks import (
    absent_local_networks,
    absent_networks,
    address_problems,
    after_networks,
    attachments,
    encryption_problems,
    local_networks,
    move_containers,
    requested_ingress,
    stack_networks,
    swarm_containers,
    unused_local_networks,
)
from .._roles.services_role import jobs, ports, role_timers, waits
from .._roles.services_role.options import USERS, absent_contents, contents, image_references, images, load_images, old_contents, services
from .._roles.stacks_role import one_manager
from .._roles.stacks_role.shared_run import SHARED, current_shares
from .._roles.volume_backups_role.tasks import (
    awaiting_services,
    data_step,
    first_start,
    first_start_problems,
    restored_start,
    stack_objects,
    stacks,
    timers,
)
from .._roles.volumes_role import volume_users
from .._roles.volumes_role.tasks import absent_volumes, volumes


@dataclass(frozen=True)
class Task:
    """What a task with the option `_phase` does.

    `options` returns those of its module, or None if there is nothing to do. `problems` refuses it before the module runs. `after` adds to
    the result what the next tasks need. A task for the whole `swarm` runs on one manager, with the `variables` of this manager.
    """

    options: Callable[[Run], Json | None]
    problems: Callable[[Run], Sequence[str]] = lambda _run: ()
    after: Callable[[Run, Json], Json] = lambda _run, result: result
    swarm: bool = False
    variables: tuple[str, ...] = ()
    reads: bool = False
    """A task that only reads continues with the valid variables. The plan reports the others later, all at once."""


def _swarm(
    options: Callable[[Run], Json | None],
    *variables: str,
    encrypted: Callable[..., list[Json]] = lambda _own: [],
    refused: Callable[[Run], list[str]] = lambda _run: [],
) -> Task:
    def problems(run: Run) -> list[str]:
        return [*encryption_problems(run, encrypted(run.own)), *refused(run)]

    return Task(options, problems, swarm=True, variables=variables)


def _stack_problems(run: Run) -> list[str]:
    # the plan of the services also covers those of stacks
    is_covered = run.planning and run.selects("services")
    return [*access.stack_problems(run), *([] if is_covered else address_problems(run))]


TASKS = {
    "read": Task(read_options, reads=True),
    "preflight_host": Task(preflight_host, lambda run: run.hosts.address_problems, reads=True),
    "preflight": Task(preflight),
    "engine": Task(engine, after=joining_engines.after_engine),
    "host": Task(kernel, kernel_problems),
    "gwbridge": Task(gwbridge, after=after_gwbridge),
    "drained_gwbridge": Task(drained_gwbridge),
    "firewall": Task(moved_ports.firewall_with_old_limits, firewall_problems, after_firewall),
    "read_limits": Task(limits.limit_options, after=limits.after_check, reads=True),
    "limits": Task(limits.limit_options),
    "docker_rules": Task(docker_rules, after=after_docker_rules),
    "image_references": Task(image_references, reads=True),
    "images": Task(images),
    "load_images": Task(load_images),
    "waiting_data": Task(waiting_data.read_options, reads=True),
    "unlock": Task(unlock),
    "cluster": Task(swarm, after=after_swarm, swarm=True, variables=("cluster_settings", "cluster_signing_ca_key")),
    "join_managers": Task(join("manager")),
    "join_workers": Task(join("worker")),
    "floating": Task(addresses, problems),
    "floating_firewall": Task(edge_firewall, edge_problems),
    "floating_state": Task(state),
    "nodes": Task(nodes),
    "last_demotion": Task(last_demotion),
    "ingress": _swarm(network, "ingress_network", encrypted=requested_ingress),
    "start_bypass": Task(start_bypass),
    "remove_bypass": Task(remove_bypass),
    "stop_config_users": _swarm(config_users.stop),
    "local_networks": Task(local_networks),
    "start_config_users": _swarm(config_users.start),
    "networks": replace(_swarm(one_manager.swarm_networks, "networks_list", encrypted=lambda own: own.networks_list), after=after_networks),
    "network_test": Task(network_test.node_options),
    "discard_network": Task(network_test.options),
    "udp_flows": Task(ports.udp_flows),
    "move_containers": Task(move_containers),
    "unused_local_networks": Task(unused_local_networks),
    "absent_local_networks": Task(absent_local_networks),
    "absent_networks": _swarm(absent_networks),
    **{kind: _swarm(contents(kind), f"services_{kind}") for kind in USERS},
    "services": _swarm(
        waits.without_waits("services", services),
        "services_list",
        "services_registries",
        refused=lambda run: [*access.service_problems(run), *address_problems(run)],
    ),
    "await_services": _swarm(waits.await_services),
    "await_stacks": _swarm(waits.await_stacks),
    **{f"old_{kind}": _swarm(old_contents(kind)) for kind in USERS},
    **{f"absent_{kind}": _swarm(absent_contents(kind)) for kind in USERS},
    "stacks": _swarm(
        waits.without_waits("stacks", stacks),
        "stacks_list",
        encrypted=stack_networks,
        refused=_stack_problems,
    ),
    "swarm_containers": Task(swarm_containers, reads=True),
    "volumes": Task(volumes),
    "volume_users": Task(volume_users.swarm_services, reads=True),
    "absent_volumes": Task(absent_volumes),
    "job_timers": Task(jobs.timers),
    "role_timers": Task(role_timers.timers),
    "volume_backups": Task(timers),
    "first_start": _swarm(first_start, refused=first_start_problems),
    **{f"awaiting_{kind}": _swarm(stack_objects(kind)) for kind in ("networks", *USERS)},
    "awaiting_services": _swarm(awaiting_services),
    "restored_start": _swarm(restored_start),
    "data_step": Task(data_step),
    "containers": Task(before_services, containers_problems),
    "stack_containers": Task(after_stacks),
    "attachments": Task(attachments, access.attachment_problems),
}


def _after_services(run: Run, result: Json) -> Json:
    """Add whether the role has secrets or configs to remove. In `site`, the plan knows that."""
    result = with_unchecked(run, result)
    removals = [TASKS[f"{state}_{kind}"] for state in ("old", "absent") for kind in USERS]
    if not run.in_site and any(task.options(run) for task in removals):
        return {**result, "_removes_contents": True}
    return result


TASKS["services"] = replace(TASKS["services"], after=_after_services)
TASKS["stacks"] = replace(TASKS["stacks"], after=with_unchecked)


def _publishing(task: Task) -> Task:
    """Return a task that opens no port whose limit a failed node lacks."""
    return replace(task, problems=lambda run: [*task.problems(run), *limit_verdict.failed_node_problems(run)])


TASKS.update({name: _publishing(TASKS[name]) for name in ("awaiting_services", "services", "stacks")})


def _in_check_mode(name: str, task: Task) -> Task:
    """Return a task that records its planned changes for later roles, and that reads those of the earlier ones."""
    return replace(
        task,
        options=lambda run: earlier_roles.with_planned(run, name, task.options(run)),
        after=lambda run, result: earlier_roles.recorded(run, name, task.after(run, result)),
    )


TASKS.update({name: _in_check_mode(name, TASKS[name]) for name in earlier_roles.TASKS})


def _with_shared(task: Task) -> Task:
    """Return a task with the options and the problems of the tasks that share its module run. A module with nothing to do has None."""

    def options(run: Run) -> Json | None:
        found = task.options(run)
        shared: dict[str, Json] = {}
        for share in current_shares(run):
            for module, name in share.tasks.items():
                shared.setdefault(share.side, {})[module] = TASKS[name].options(run)
        return {**found, SHARED: shared} if found and shared else found

    def problems(run: Run) -> list[str]:
        others = [TASKS[name] for share in current_shares(run) for name in share.tasks.values()]
        return [problem for each in (*others, task) for problem in each.problems(run)]

    return replace(task, options=options, problems=problems)


TASKS["services"] = _with_shared(TASKS["services"])


@dataclass(frozen=True)
class Phase:
    """One row of the table. `module` plans it with the options of the task of the same name; without one, the controller does, or none.

    The run includes the file `tasks` of the `role` if the phase has steps. It also does so if a phase that it `follows` has steps, unless
    the plan has left it out. The changes of a phase on the `manager` belong to the whole swarm. A phase is also selected with the roles
    that it is `needed_by`. A new swarm has nothing to replace, so the file `first_tasks` is enough for it.
    """

    name: str
    role: str
    tasks: str
    module: str = ""
    manager: bool = False
    follows: tuple[str, ...] = ()
    tags: tuple[str, ...] = ()
    needed_by: tuple[str, ...] = ()
    first_tasks: str = ""


DEMOTE = "demote"
"""In place of a phase, others can follow the steps with this action."""
IMAGE_TAGS = ("images", "services", "stacks")
PHASES = (
    Phase("engine", "engine", "main", "daemon_config"),
    Phase("host", "host", "kernel", "host"),
    Phase("gwbridge", "host", "gwbridge", "gwbridge"),
    Phase("read_again", "live_manager", "main", follows=("engine", "gwbridge")),
    Phase("firewall", "firewall", "apply", "firewall"),
    Phase("limits", "firewall", "limits", manager=True, tags=("services", "stacks")),
    # the live manager can have failed in these phases
    Phase("choose_again", "live_manager", "view", follows=("host", "firewall")),
    Phase("images", "images", "apply", "images", tags=IMAGE_TAGS),
    # without a live manager, the plan does not know the images
    Phase("first_images", "images", "again", follows=("engine", "cluster", "membership"), tags=IMAGE_TAGS),
    Phase("cluster", "cluster", "apply", "cluster", manager=True),
    Phase("membership", "cluster", "apply"),
    # an address leaves a node before its drain
    Phase("floating", "floating", "apply", "_floating", needed_by=("nodes",)),
    Phase("nodes", "nodes", "apply", "nodes", manager=True),
    Phase("last_demotion", "nodes", "apply"),
    Phase("demoted", "nodes", "demoted", follows=(DEMOTE,)),
    Phase("demoted_firewall", "firewall", "demoted", follows=(DEMOTE,), tags=("nodes",)),
    # new labels or roles can let a node run other services
    Phase("moved_images", "images", "again", follows=("nodes", "last_demotion"), tags=IMAGE_TAGS),
    Phase("ingress", "ingress", "ingress", "ingress_network", manager=True),
    # the plan has compared only the hosts that have a variable for local networks
    Phase("compare_local_networks", "networks", "compare", follows=("local_networks", "networks")),
    Phase("stop_config_users", "networks", "local", "_config_users", manager=True),
    Phase("local_networks", "networks", "local", "networks"),
    Phase("start_config_users", "networks", "local", "_config_users", manager=True),
    Phase("networks", "networks", "networks", "networks", manager=True, first_tasks="swarm"),
    # Docker would create a missing volume without its options
    Phase("volumes", "volumes", "volumes", "volumes", needed_by=("containers", "services", "stacks")),
    # services can need a container to become healthy, and their tasks could take its fixed address
    Phase("containers", "containers", "containers", "containers"),
    # a deploy that fails at another service leaves no job without its timer
    Phase("job_timers", "services", "timers", "_job_timers", tags=("services", "stacks")),
    Phase("secrets", "services", "contents", "secrets", manager=True, follows=("services",)),
    Phase("configs", "services", "contents", "configs", manager=True, follows=("services",)),
    Phase("first_start", "volume_backups", "first_start", "_data_manager", manager=True, needed_by=("services", "stacks")),
    Phase("services", "services", "update", "services", manager=True, follows=("secrets", "configs")),
    Phase("old_contents", "services", "old_contents", follows=("secrets", "configs", "services")),
    Phase("absent_secrets", "services", "absent_contents", "secrets", manager=True),
    Phase("absent_configs", "services", "absent_contents", "configs", manager=True),
    Phase("stacks", "stacks", "stacks", "stacks", manager=True),
    Phase("udp_flows", "ingress", "udp", follows=("services", "stacks"), tags=("services", "stacks")),
    Phase("stack_containers", "containers", "after_stacks", "containers"),
    Phase("absent_networks", "networks", "absent", "networks", manager=True),
    Phase("absent_local_networks", "networks", "absent_local", "networks"),
    Phase("attachments", "attachments", "attachments", "attachments"),
    Phase("absent_volumes", "volumes", "absent", follows=("volumes",)),
    Phase("volume_backups", "volume_backups", "main", "_volume_backups"),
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


def includes(planned: Collection[str], changing: Collection[str], new_swarm: bool = False) -> list[Json]:
    """Return the files of tasks that the run includes, for the phases that are part of the plan, and those of them that have steps."""
    files = []
    for phase in PHASES:
        follows_change = phase.name in planned and not set(phase.follows).isdisjoint(changing)
        if phase.name in changing or follows_change:
            tasks = phase.first_tasks if new_swarm and phase.first_tasks else phase.tasks
            files.append((phase.role, tasks))
    return [{"role": role, "tasks": tasks} for (role, tasks), _same in groupby(files)]
