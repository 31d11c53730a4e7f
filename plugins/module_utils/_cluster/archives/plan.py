# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plans for a backup of a manager's swarm state, and for its restore on a host."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field, replace

from ..._base.core.bridge_subnets import LocalAddresses
from ..._base.core.commands import Work
from ..._base.core.item import Item
from ..._base.core.plan import Call, Plan, Problem, Step
from ..membership.first_bridge import with_first_bridge
from ..membership.model import Membership, majority
from ..membership.problems import not_a_live_manager
from ..membership.quorum import arithmetic
from ..nodes.model import leader, manager, reachable
from .model import Manifest

BACKUP = "backup"
RESTORE = "restore"
REPLACE = "set restore_replace to the name of this host, or replace: true for the module"
NOT_ENCRYPTED = "this file on the host has the secrets and the CA key in cleartext"


STOP = Work("systemctl stop docker.socket docker.service")
START = Work("systemctl start docker.service")


@dataclass(frozen=True)
class Source:
    """The state for the module backup: the membership of this host and, on a live manager, the manifest and the nodes.

    After the backup, `archived` is true.
    """

    membership: Membership
    manifest: Manifest | None = None
    nodes: tuple[Item, ...] = ()
    archived: bool = False


def plan_backup(path: str, allow_interruption: bool, found: Source) -> Plan[Source]:
    """Stop the Engine, write the archive, start the Engine, and unlock the manager if autolock is on."""
    if found.archived:
        return Plan(found, found)
    if not found.membership.live_manager or found.manifest is None:
        return Plan(found, found, problems=(not_a_live_manager(found.membership, BACKUP),))
    lost = _majority_lost(found.nodes)
    fix = "run the backup while at least three managers are running, or set allow_interruption: true"
    problems = () if allow_interruption or not lost else (Problem(BACKUP, lost, fix),)
    leads = any(leader(node) and node.id == found.membership.node_id for node in found.nodes)
    impact = "the tasks on this host stop"
    if lost:
        impact += ", and the swarm cannot be managed until the Engine runs again"
    elif leads:
        impact += ", and the managers elect another leader"
    cleartext = "" if found.manifest.autolock else NOT_ENCRYPTED
    steps = [
        Step("stop", BACKUP, "stop the Engine on this host", STOP, impact),
        Step("archive", BACKUP, f"write the swarm state to {path}", Work(f"write {path}"), cleartext),
        Step("start", BACKUP, "start the Engine", START),
    ]
    if found.manifest.autolock:
        steps.append(Step("unlock", BACKUP, "unlock this manager", Call("POST", "/swarm/unlock")))
    return Plan(found, replace(found, archived=True), tuple(steps), problems)


def _majority_lost(nodes: Sequence[Item]) -> str:
    """Return why the swarm has no majority while one of its reachable managers is stopped, "" if it has one."""
    managers = [node for node in nodes if manager(node)]
    remaining = sum(1 for node in managers if reachable(node)) - 1
    if remaining >= majority(len(managers)):
        return ""
    if len(managers) == 1:
        return "this is the only manager, and the swarm cannot be managed while its Engine is stopped"
    return f"while its Engine is stopped, the swarm would lose its majority: {arithmetic(len(managers), remaining)}"


@dataclass(frozen=True)
class Target:
    """The state for the module restore: the membership of the host, and the archive. `occupied`: the state folder has other state.

    With `is_from_archive`, the folder has the record of a restore of this archive. With `is_under_way`, that restore has not ended.
    """

    membership: Membership
    manifest: Manifest
    folder: str
    occupied: bool = False
    local: LocalAddresses = field(default_factory=LocalAddresses)
    is_from_archive: bool = False
    is_under_way: bool = False


@dataclass(frozen=True)
class RequestedState:
    """The archive to restore. With `replace`, it can replace other state."""

    path: str
    replace: bool = False
    unlock_key: str = field(default="", repr=False)


def plan_restore(requested: RequestedState, found: Target, old_state: str) -> Plan[Target]:
    """Restore the state of the archive. Other state in the folder is moved to the folder `old_state`."""
    if _is_repeated(requested, found):
        return Plan(found, found)
    after = replace(found, occupied=True, membership=_restored(found), is_from_archive=True, is_under_way=True)
    problems = (*_no_key(requested, found), *_in_use(requested, found))
    steps = [Step("stop", RESTORE, "stop the Engine on this host", STOP, "its containers stop")]
    if found.occupied:
        steps.append(Step("move", RESTORE, f"move the old state from {found.folder} to {old_state}", Work(f"move to {old_state}")))
    manifest = found.manifest
    decrypt = ", and decrypt its key" if manifest.autolock else ""
    description = f"restore the state of node {manifest.hostname} ({manifest.node_id}) from {manifest.created} to {found.folder}{decrypt}"
    steps.append(Step("restore", RESTORE, description, Work(f"extract {requested.path}")))
    steps.append(Step("start", RESTORE, "start the Engine", START))
    return with_first_bridge(Plan(found, after, tuple(steps), problems), found.local)


def _is_repeated(requested: RequestedState, found: Target) -> bool:
    """Return whether this restore is already done. The node ID does not show that: the manager that made the backup has it, too."""
    membership = found.membership
    if not found.is_from_archive or membership.node_id != found.manifest.node_id or membership.state not in ("active", "pending"):
        return False
    if found.is_under_way:
        return True
    # a new cluster would be forced on a swarm that has got other managers since
    return not requested.replace and all(node == membership.node_id for node, _address in membership.managers)


def _restored(found: Target) -> Membership:
    manifest = found.manifest
    return replace(
        found.membership,
        state="active",
        node_id=manifest.node_id,
        node_addr=manifest.node_addr,
        control=True,
        error="",
        managers=tuple((node.id, f"{node.address}:2377") for node in manifest.nodes if node.role == "manager"),
    )


def _no_key(requested: RequestedState, found: Target) -> tuple[Problem, ...]:
    if not found.manifest.autolock or requested.unlock_key:
        return ()
    return (Problem(RESTORE, "autolock was on, so the archive is encrypted with the unlock key", "set unlock_key"),)


def _in_use(requested: RequestedState, found: Target) -> tuple[Problem, ...]:
    if requested.replace or (found.is_from_archive and found.is_under_way):
        return ()
    membership = found.membership
    if membership.state != "inactive":
        reason = f"this host is in a swarm (state {membership.state}, node {membership.node_id or 'unknown'})"
        fix = f"to return to the state of the archive, {REPLACE}. To keep the current state after a lost majority, use the playbook recover"
        return (Problem(RESTORE, reason, fix),)
    if found.occupied:
        return (Problem(RESTORE, f"{found.folder} is not empty", f"to move its contents to another folder, {REPLACE}"),)
    return ()
