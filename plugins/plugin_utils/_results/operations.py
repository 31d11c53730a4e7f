# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The results of the roles and playbooks that work on a swarm in use."""

from typing import TypedDict

from ...module_utils._base.core.table import Json
from .result import Registered, Result


class Running(Registered, total=False):
    """What runs in the swarm."""

    nodes: list[Json]
    services: Json
    expected: Json
    together: list[Json]
    published: list[Json]
    host_ports: list[Json]
    down: list[str]


MAINTENANCE_BEFORE = Result("maintenance_before", Running)
MAINTENANCE_INFO = Result("maintenance_info", Running)
BACKUP_SWARM = Result("backup_swarm", Running)
RECOVER_MESH = Result("__recover_mesh", Running)


class OnHost(Registered, total=False):
    """What runs on a host, and what an interrupted run has left there."""

    containers: list[Json]
    sources: Json
    floating: list[str]
    interfaces: dict[str, list[str]]
    foreign_addresses: dict[str, str]


MAINTENANCE_FOUND = Result("maintenance_found", OnHost)


class HostWork(Registered, total=False):
    """What an upgrade or a reboot would do on a host."""

    action: str
    work: str
    engine_version: str


MAINTENANCE_WORK = Result("maintenance_work", HostWork)


class Turns(Registered, total=False):
    """The order in which nodes go out of service."""

    steps: list[Json]
    summary: list[str]
    work: Json
    members: Json
    guards: list[str]
    outdated: list[str]
    resumed: list[str]
    record: str
    rebalance: bool
    require_traffic: bool
    allow_interruption: bool | None
    wait_timeout: int


MAINTENANCE_PLAN = Result("maintenance_plan", Turns)


class Archive(Registered, total=False):
    """A backup of the swarm state."""

    manifest: Json


BACKUP_RESULT = Result("backup_result", Archive)


class BackupChoice(Registered, total=False):
    """The backups of each host, and the service of each backup."""

    backups: dict[str, list[str]]
    services: Json


BACKUP_VOLUME_CHOICE = Result("__backup_volume_choice", BackupChoice)


class BackupsMade(TypedDict, total=False):
    """The backups that a host has tried."""

    attempts: list[Json]


BACKUP_VOLUME_MADE = Result("__backup_volume_made", BackupsMade)


class Snapshots(Registered, total=False):
    """The backups that have a snapshot."""

    saved: list[str]


VOLUME_BACKUPS_LOCAL = Result("__volume_backups_local", Snapshots)
VOLUME_BACKUPS_SNAPSHOTS = Result("volume_backups_snapshots", Snapshots)


class DataOperation(Registered, total=False):
    """A restore or a move: the results of the steps that are `done`, and the next one."""

    operation: Json
    done: list[Json]
    step: Json
    caller: str


MOVE_VOLUME_NEXT = Result("__move_volume_next", DataOperation)


class DataStep(Registered, total=False):
    """The result of one step, or the history that a host has stored."""

    histories: Json


RESTORE_STORED = Result("__restore_stored", DataStep)
MOVE_VOLUME_DONE = Result("__move_volume_done", DataStep)
MOVE_VOLUME_STORED = Result("__move_volume_stored", DataStep)


class Held(Registered, total=False):
    """The services that a restore has stopped, with their replicas."""

    held: dict[str, int]


RESTORE_HELD = Result("restore_held", Held)


class AddressMoves(Registered, total=False):
    """The nodes that get new addresses."""

    changes: bool
    moves: list[Json]
    restarts: list[Json]
    held_nodes: list[Json]
    other_services: list[Json]
    _compared: Json
    _early: list[str]
    _left: list[str]
    _ipsec: list[str]
    _routes: Json
    _split: bool


READDRESS_PLAN = Result("readdress_plan", AddressMoves)


class Rebalanced(Registered, total=False):
    """The moved tasks."""

    summary: list[str]


REBALANCE_RESULT = Result("rebalance_result", Rebalanced)


class RecoveryNode(Registered, total=False):
    """The manager that remains, and how often the role asks it."""

    node: str
    retries: int


RECOVER_WAITS = Result("recover_waits", RecoveryNode)


class Recovery(Registered, total=False):
    """The addresses of the new cluster, and the nodes that are `lost`."""

    addresses: Json
    lost: list[str]
    moved: bool


RECOVER_PLAN = Result("recover_plan", Recovery)


class LostNodes(Registered, total=False):
    """The nodes to remove."""

    nodes: list[Json]
    names: list[str]


RECOVER_LOST = Result("recover_lost", LostNodes)


class Removal(Registered, total=False):
    """How a node leaves the swarm."""

    manager: str
    members: Json
    summary: list[str]
    batches: list[list[str]]
    away: str
    accept_data_loss: list[str]
    servers: list[str]
    drain: list[Json]
    leaving: list[str]
    cleared: list[str]  # the hosts that lose their backups and jobs: those that leave, or have left
    remove: list[Json]
    successors: list[str]
    _kept_addresses: list[str]
    _stays: str  # the state of the node, unless its host leaves the swarm in this run, or has left
    _awaited: list[str]  # the IDs of the ready nodes that must go down before the run can remove them


REMOVAL_PLAN = Result("removal_plan", Removal)


class FoundFiles(Registered, total=False):
    """The result of ansible.builtin.find."""

    files: list[Json]


REMOVAL_SETTINGS = Result("__removal_settings", FoundFiles)


class Rotation(Registered, total=False):
    """The secrets of the swarm to rotate."""

    rotate: list[str]


ROTATE_PLAN = Result("rotate_plan", Rotation)


class Scaling(Registered, total=False):
    """The options of the module services that scale."""

    services: list[Json]
    wait_timeout: int
    _backups: list[Json]


SCALE_PLAN = Result("scale_plan", Scaling)


class ExecTasks(Registered, total=False):
    """The tasks that a host has, or the chosen one."""

    task: Json
    denied: bool


EXEC_AS_USER = Result("__exec_as_user", ExecTasks)
EXEC_AS_ROOT = Result("__exec_as_root", ExecTasks)
EXEC_CHOICE = Result("__exec_choice", ExecTasks)
