# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The records that pass from task to task of move_volume and restore_volume."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

from ..restic.job import Job
from ..restic.mounts import Mount

MOVE = "move"
UNDO = "undo"
"""Purposes, like those in _backups/restic/job.py."""
MISSING = "missing"
"""The purpose with which the playbook restore stops a global service that lacks its data."""
OPEN = "open"
KEPT = "kept"
VOID = "void"
"""The outcomes of an entry in the history. A void one was reverted, or never replaced data."""

UNCHANGED = "Nothing was changed"
NO_SINGLE_NODE = f"restore_volume_node: no single running node has the service. Set it to the host that gets the data. {UNCHANGED}"


@dataclass(frozen=True)
class DataNode:
    """A node, with its name in the inventory, or else its hostname. All is empty if it is not known."""

    id: str = ""
    host: str = ""
    is_ready: bool = False


@dataclass(frozen=True)
class Use:
    """A volume or a folder that another service has mounted on a node."""

    source: str
    service: str
    host: str


@dataclass(frozen=True)
class Cause:
    """The command that makes a switch, with which the user can repeat it."""

    purpose: str = ""
    backup: str = ""
    snapshot: str = ""
    host: str = ""
    replaced: str = ""
    """An undo puts the folders `replaced-TIME` with this TIME in place."""
    was_running: bool = False
    """The service ran on its old data, so a return to this data is no outage."""


@dataclass(frozen=True)
class Layer:
    """What a backup adds to the data of a service that awaits its restore. See `Layers` in plan_restore.py."""

    service_id: str = ""
    kind: str = ""
    time: float = 0
    command_digest: str = ""


@dataclass(frozen=True)
class Switch:
    """How new data takes the place of the current data. `name` is the service, or the backup without one."""

    name: str
    service: str
    target: DataNode
    source: DataNode = DataNode()
    sources: tuple[str, ...] = ()
    stops: bool = False
    pins: bool = False
    moves: bool = False
    is_shared: bool = False
    is_partial: bool = False
    """The new data has a copy of data that is not in the snapshot."""
    cause: Cause = Cause()
    layer: Layer = Layer()
    after: str = ""
    """The stamp of the last entry in the history, on any node."""
    unconfirmed: tuple[str, ...] = ()
    """The ports and checks that passed on earlier data, until a run has seen them pass on this data."""


NO_SWITCH = Switch("", "", DataNode())


@dataclass(frozen=True)
class Journal:
    """An entry in the history of a service. `stamp` ends the names of the replaced data. Version 1.4.0 wrote no `switch`."""

    sources: tuple[str, ...] = ()
    stamp: str = ""
    is_complete: bool = False
    switch: Switch = NO_SWITCH
    time: float = 0
    saved: tuple[str, ...] = ()
    """The sources that had data."""
    outcome: str = OPEN


@dataclass(frozen=True)
class Undo:
    """The entry that an undo reverts, and the ID of the node with its earlier data, "" for that of the service."""

    entry: Journal = Journal()
    node: str = ""
    returns: bool = False
    """The earlier data is still in place on the node that the service has left."""
    is_done: bool = False
    """The entry is this undo. A repeated command must not bring the restored data back."""
    obstacle: str = ""
    fix: str = ""
    recorded: tuple[str, ...] = ()
    """The stamps of all entries."""


@dataclass(frozen=True)
class LocationRequest:
    """A service and the ID of its new node, which can be "". `hosts` are those of the run, by node ID.

    `other_hosts` are the other hosts of the inventory that SSH can reach, by node ID or by name.
    `history` has the entries of the service on all hosts, beginning with the oldest.
    """

    purpose: str
    service: str
    node: str
    hosts: Mapping[str, str]
    other_hosts: Mapping[str, str]
    backup: str = ""
    replaced: str = ""
    history: tuple[Journal, ...] = ()


@dataclass(frozen=True)
class Location:
    """What a manager knows about a service and its data. `source` has the data, and `target` gets it."""

    service: str
    target: DataNode
    source: DataNode = DataNode()
    exists: bool = False
    is_global: bool = False
    is_pinned: bool = False
    is_movable: bool = False
    """It is replicated on one node, so it can be stopped and pinned."""
    moves: bool = False
    is_stopped: bool = False
    awaits_restore: bool = False
    """The playbook site has created it without replicas, or it `is_held`."""
    is_held: bool = False
    """The playbook restore has stopped it, because its node lacks its data."""
    is_running: bool = False
    is_any_node: bool = False
    """The target is one of several, which is right only for shared storage."""
    service_id: str = ""
    databases: tuple[str, ...] = ()
    """The volumes and folders with the files of a database."""
    undo: Undo = Undo()
    last_stamp: str = ""
    """That of the last entry in the history."""
    lost_host: str = ""
    """The host of a source that is down for the swarm. SSH can still reach it."""
    mounts: tuple[Mount, ...] = ()
    local: tuple[str, ...] = ()
    shared: tuple[str, ...] = ()
    """The volumes and folders that its spec shows to be local or shared. Only a node knows more."""
    bind_sources: tuple[str, ...] = ()
    hosts: tuple[str, ...] = ()
    """All members of the swarm that are in the run."""
    other_uses: tuple[Use, ...] = ()


@dataclass(frozen=True)
class Cargo:
    """A volume or a folder that a move copies. `arguments` create the volume on the new node."""

    source: str
    size: int = 0
    is_empty: bool = False
    arguments: tuple[str, ...] = ()
    digest: str = ""


@dataclass(frozen=True)
class MovePlan:
    """What a move copies."""

    switch: Switch
    cargo: tuple[Cargo, ...] = ()
    bind_sources: tuple[str, ...] = ()
    staged: tuple[str, ...] = ()
    """The sources beside which an interrupted move can have left a copy."""


@dataclass(frozen=True)
class RestoreRequest:
    """The variables of restore_volume. With `keeps_data`, only empty storage is filled."""

    backup: str
    purpose: str
    snapshot: str
    empty: bool = False
    leave_data: bool = False
    keeps_data: bool = False
    other_backups: tuple[str, ...] = ()
    other_dumps: tuple[str, ...] = ()
    """The other backups of the service that this run does not restore, and those of them that are dumps."""
    replaced: str = ""
    is_rolled_back: bool = False
    """This run has just rolled an interrupted restore of this backup back."""


@dataclass(frozen=True)
class RestorePlan:
    """What a restore or a drill does. `lines` and `warnings` say it to the user."""

    job: Job
    switch: Switch
    keeps_data: bool = False
    carries_settings: bool = False
    creates_volumes: bool = False
    needs_task: bool = False
    loads_into_service: bool = False
    lines: tuple[str, ...] = ()
    warnings: tuple[str, ...] = ()
    after_failure: str = ""
    """The state after an error before the switch."""
    newer_snapshot: str = ""
    """The latest snapshot, if the user has chosen an earlier one."""
