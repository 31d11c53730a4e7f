# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The results of the roles that configure hosts and members."""

from ...module_utils._base.core.table import Json
from .result import Registered, Result


class EngineConfig(Registered, total=False):
    """What the module daemon_config has found or done."""

    member: bool
    running: bool
    python: str
    _ask: list[str]
    _holds: Json
    _install: Json
    _restart_reason: str
    _users: list[str]


ENGINE_CONFIG = Result("engine_config", EngineConfig)


class Gwbridge(Registered, total=False):
    """What the module gwbridge has left to the role."""

    needs_drain: bool
    saved_availability: str


HOST_GWBRIDGE_RESULT = Result("host_gwbridge_result", Gwbridge)


class Firewall(Registered, total=False):
    """What the module firewall has done, and what is `left` to the role."""

    backend: str
    left: Json
    docker_rules: list[str]
    missing_docker_rules: list[str]
    lost_docker_rules: list[str]
    reloads_firewalld: bool
    notes: list[str]


FIREWALL_RESULT = Result("firewall_result", Firewall)


class DockerRules(Registered, total=False):
    """The rules of Docker that are still `lost`."""

    lost: list[str]
    returning: bool
    stops: bool


FIREWALL_DOCKER = Result("firewall_docker", DockerRules)


class MemberStates(Registered, total=False):
    """What the hosts need before the swarm changes."""

    faults: list[str]
    unlock: list[str]
    stranded: list[str]
    tasks: list[str]


CLUSTER_STATES = Result("cluster_states", MemberStates)


class ClusterResult(Registered, total=False):
    """What the module cluster has done, and the next `tasks`."""

    membership: Json
    tasks: list[str]
    _old_nodes: list[Json]
    _joining: dict[str, str]
    """The hosts that join, each with its role."""


CLUSTER_RESULT = Result("cluster_result", ClusterResult)


class DockerProcess(Registered, total=False):
    """Which process of Docker runs, and which faults its start has not repaired."""

    state: Json


CLUSTER_PROCESS = Result("__cluster_process", DockerProcess)


class NodesChoice(Registered, total=False):
    """The manager that changes the nodes, and the hosts whose role changes."""

    manager: str
    demoted_last: bool
    leaving: list[str]
    promoted: list[str]


NODES_CHOICE = Result("nodes_choice", NodesChoice)


class DemotedHost(Registered, total=False):
    """What a host has become after its demotion."""

    membership: Json
    is_worker: bool


NODES_INFO = Result("nodes_info", DemotedHost)


class FloatingState(Registered, total=False):
    """The state of each floating address on a host."""

    addresses: Json


FLOATING_STATE = Result("floating_state", FloatingState)
