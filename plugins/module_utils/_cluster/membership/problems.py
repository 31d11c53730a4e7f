# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The problems of a host in a swarm that its own Engine reports. Each has its own fix."""

from __future__ import annotations

import re
from dataclasses import dataclass
from datetime import datetime, timezone

from ..._base.core.plan import Problem
from .model import Membership, majority

HALF_JOINED = "half_joined"
LOCKED = "locked"
CERTIFICATE_EXPIRED = "certificate_expired"
FAILED = "failed"
QUORUM_LOST = "quorum_lost"
LEADERLESS = "no_leader"

UNREACHED = ("DeadlineExceeded", "Unavailable")
"""gRPC codes for a manager that cannot be reached. If the host has no certificate either, it has never joined."""
NO_LEADER = "does not have a leader"
"""The error of a manager without a majority (moby daemon/cluster/errors.go). It appears 10 to 20 s after the majority is lost."""
DAMAGED_DATABASE = ("invalid database", "checksum error", "version mismatch", "file size too small")
"""The errors of bbolt. Swarm mode opens only one such file, and reports the error without its name."""
NOT_REACHED = "prospective new cluster member"
"""The error of a promoted node that the leader does not reach (swarmkit manager/state/raft/raft.go)."""

LEAVE = "make the host leave its swarm (meshwork.swarm.membership with state: left and force: true)"
START_MANAGERS = "Start the other managers, or let them reach each other over 2377/tcp"
KEEP_CLUSTER = (
    "Do not force a new cluster, since a majority is running. Let all managers reach each other over 2377/tcp, and read "
    "`journalctl -u docker` on them"
)
RECOVER = "If too few managers can return, run the playbook recover, which continues with a single manager"
RECOVER_FIRST = "Set the new addresses in the inventory, run the playbook recover for one manager, and then the playbook readdress"
DEMOTE_FIRST = (
    "Move a manager with a new address to the group swarm_workers, and run the playbook site with `--tags nodes`. Then run the playbook "
    "readdress, move the host back, and run site"
)
_RAFT_FILES = re.compile(r"\bWAL\b|\b(?:wal|walpb|snap): |snapshot version|raft node: .*(?:decrypt|unmarshal)")
"""The errors about the log and the snapshots of Raft (swarmkit manager/state/raft/storage)."""
_OF_HOST = re.compile(r"no space left|quota exceeded|permission denied|not permitted|read-only|too many open|already locked")
"""With these errors, the files themselves can be intact."""


@dataclass(frozen=True)
class HostProblem:
    """A problem of a host, or of its swarm. `state` is its name, as in `cluster_ignored_states`. A `warning` does not stop the run."""

    state: str
    host: str
    reason: str
    fix: str
    warning: bool = False

    def __str__(self) -> str:
        return str(self.problem(self.host))

    def problem(self, item: str) -> Problem:
        """Return the problem of an item in the plan of a module."""
        return Problem(item, self.reason, self.fix)


def left_state_problems(folder: str, item: str) -> tuple[Problem, ...]:
    """Return a problem if the `folder` has the state of an interrupted recovery, which can be the only copy.

    The Engine deletes the state if it cannot start a node with it (moby daemon/cluster/swarm.go, Init and Join).
    """
    if not folder:
        return ()
    reason = f"this host is in no swarm, but {folder} has the state of one, because a recovery was interrupted"
    return (Problem(item, reason, "Run the playbook recover again. If you do not need this state, delete it"),)


def own_problem(membership: Membership, host: str = "", behind: float = 0.0, only_manager: bool = False) -> HostProblem | None:
    """Return what prevents a host from working as a node of its swarm, or None. `behind` is how many seconds its clock is late."""
    if membership.state == "locked":
        return _locked(membership, host)
    if membership.state == "pending":
        return _joining(membership, host)
    if membership.state == "error":
        return _failed(membership, host, behind, only_manager)
    if leaderless(membership):
        return _without_leader(membership, host)
    return None


def leaderless(membership: Membership) -> bool:
    """Return whether a host is a manager that reaches no leader, or that could not start because there was none."""
    if membership.state == "error":
        return NO_LEADER in membership.error
    return membership.state == "active" and membership.role == "manager" and bool(membership.error)


def can_elect(membership: Membership) -> bool:
    """Return whether the managers can still elect a leader: a majority answers, or it is not known how many answer."""
    return membership.state == "active" and leaderless(membership) and (membership.answering is None or majority_answers(membership))


def restarts(membership: Membership) -> bool:
    """Return whether the node has ended without an error.

    The Engine starts it again after 30 s at most (moby daemon/cluster/noderunner.go).
    """
    return membership.state == "error" and not membership.error


def majority_answers(membership: Membership) -> bool:
    """Return whether a manager reaches so many managers that they can elect a leader."""
    return len(membership.answering or ()) >= majority(len(membership.managers))


def _locked(membership: Membership, host: str) -> HostProblem:
    fix = (
        "Run the role cluster, which reads the unlock key from another live manager. Or set unlock_key of meshwork.swarm.membership; "
        "meshwork.swarm.cluster_info with gather: [unlock_key] returns it on a live manager"
    )
    return HostProblem(LOCKED, host, f"this manager{_node(membership)} is locked since Docker was restarted", fix)


def _joining(membership: Membership, host: str) -> HostProblem:
    manager = ", ".join(address for _id, address in membership.managers) or "its manager"
    error = f": {membership.error}" if membership.error else ""
    # a host gets its certificate when it joins
    if membership.certificate:
        reason = f"this node{_node(membership)} has not reached a manager since Docker started ({manager}){error}"
        fix = "Start the managers, and check the routes to them. To open their firewalls, run the playbook site with `--tags firewall`"
        return HostProblem(HALF_JOINED, host, reason, fix)
    fix = (
        f"Let it reach {manager} over TCP: check the firewall, the routes and the manager. The Engine tries again for about a minute. If "
        f"the host still does not join, {LEAVE}, then run again"
    )
    return HostProblem(HALF_JOINED, host, f"this host has started to join at {manager}, but is not in the swarm yet{error}", fix)


def _gave_up(membership: Membership, host: str) -> HostProblem:
    """Describe a join that failed.

    The Engine gives up 30 to 60 s after the join (seen with Engine 20.10). It no longer shows the address of the manager.
    """
    fix = f"Let it reach the managers over 2377/tcp: check the firewall, the routes and the managers. Then {LEAVE}, and run again"
    return HostProblem(HALF_JOINED, host, f"this host could not join the swarm, and its Engine has given up: {membership.error}", fix)


def _not_promoted(membership: Membership, host: str) -> HostProblem:
    reason = f"this node{_node(membership)} could not become a manager, because the other managers do not reach it at 2377/tcp"
    fix = (
        "Open this port, and restart Docker on this host. The playbook site does both, unless another firewall closes the port. "
        f"But if `docker node ls` lists the host as a worker, keep the port closed, and {LEAVE}"
    )
    return HostProblem(HALF_JOINED, host, reason, fix)


def _failed(membership: Membership, host: str, behind: float, only_manager: bool) -> HostProblem:
    if NO_LEADER in membership.error:
        return _not_started(membership, host)
    if NOT_REACHED in membership.error:
        return _not_promoted(membership, host)
    if membership.certificate is None and any(code in membership.error for code in UNREACHED):
        return _gave_up(membership, host)
    if membership.error.startswith(DAMAGED_DATABASE):
        return _damaged_tasks(membership, host, only_manager)
    if "certificate has expired" not in membership.error and "not valid after" not in membership.error:
        fix = f"Read `journalctl -u docker` on this host. If you cannot repair it, {_rejoin(membership, only_manager)}"
        return HostProblem(FAILED, host, f"the Engine cannot start swarm mode: {membership.error or 'it reports no reason'}", fix)
    return _expired(membership, host, behind, only_manager)


def _damaged_tasks(membership: Membership, host: str, only_manager: bool) -> HostProblem:
    reason = f"the Engine cannot start swarm mode, because its file swarm/worker/tasks.db is damaged: {membership.error}"
    fix = (
        "Run `root=$(docker info | sed -n 's/.*Docker Root Dir: //p'); systemctl stop docker.socket docker; "
        "rm $root/swarm/worker/tasks.db; systemctl start docker` on this host. "
        "The node keeps its identity, and gets its tasks from the managers again. "
        f"Only if that does not help, {_rejoin(membership, only_manager)}"
    )
    return HostProblem(FAILED, host, reason, fix)


def _not_started(membership: Membership, host: str) -> HostProblem:
    reason = f"this manager{_node(membership)} could not start Raft, because the swarm had no leader"
    if majority_answers(membership):
        fix = (
            f"A majority of the managers answers now ({', '.join(membership.answering or ())}). Restart Docker on this host, then run again"
        )
        return HostProblem(LEADERLESS, host, reason, fix)
    return HostProblem(QUORUM_LOST, host, reason, f"{START_MANAGERS}. Then restart Docker on this host, and run again. {RECOVER}")


def _expired(membership: Membership, host: str, behind: float, only_manager: bool) -> HostProblem:
    certificate, clock = membership.certificate, membership.clock
    until = f" (valid until {_time(certificate.not_after)})" if certificate else ""
    reason = f"the swarm certificate of this host{_node(membership)} had expired when Docker started{until}"
    if certificate and clock is not None and certificate.not_after > clock + behind:
        wrong = f", and the clock of the host showed {_time(clock)}" if certificate.not_after <= clock else ""
        if not wrong:
            # Docker has the same error for a certificate that is not valid yet
            reason = f"when Docker started, the clock was outside of the time of the swarm certificate of this host{_node(membership)}"
        fix = "Correct the clock, then restart Docker on this host. The certificate is still valid"
        return HostProblem(CERTIFICATE_EXPIRED, host, f"{reason}{wrong}", fix)
    # the manager that would renew the certificate no longer trusts it (swarmkit ca/server.go)
    return HostProblem(CERTIFICATE_EXPIRED, host, reason, f"The certificate can no longer be renewed: {_rejoin(membership, only_manager)}")


def _rejoin(membership: Membership, only_manager: bool) -> str:
    """Return how a host joins again as a new node. The only manager of a swarm must never leave, since the swarm would be lost."""
    if only_manager:
        return "run the playbook recover. This is the only manager: if it leaves, the swarm is lost"
    node = f" (removal_node={membership.node_id})" if membership.node_id else ""
    text = f"{LEAVE}, then run again: it joins as a new node. Remove the old node with the playbook remove_node{node}"
    if membership.role == "worker":
        return text
    return f"{text}. If this is the only manager, it must not leave, or the swarm is lost: run the playbook recover instead"


def _without_leader(membership: Membership, host: str) -> HostProblem:
    """Describe a manager that reaches no leader. The swarm has lost its majority only if too few managers answer."""
    addresses = [address for _id, address in membership.managers]
    count, answering = len(addresses), membership.answering
    error = "" if NO_LEADER in membership.error else f": {membership.error}"
    if answering is None:
        reason = f"this manager reaches no leader. Its swarm has {_managers(count)} ({', '.join(addresses)}){error}"
        return HostProblem(LEADERLESS, host, reason, f"{START_MANAGERS}. Then run again")
    verb = "answers" if len(answering) == 1 else "answer"
    state = f"{len(answering)} of {_managers(count)} {verb} ({', '.join(answering)})"
    if majority_answers(membership):
        return HostProblem(LEADERLESS, host, f"this manager reaches no leader, although {state}{error}", f"{KEEP_CLUSTER}. Then run again")
    missing = ", ".join(address for address in addresses if address not in answering)
    reason = f"this manager reaches no leader: {state}, and a majority is {majority(count)}. These do not answer: {missing}{error}"
    return HostProblem(QUORUM_LOST, host, reason, f"{START_MANAGERS}, then run again. {RECOVER}")


def _managers(count: int) -> str:
    return "1 manager" if count == 1 else f"{count} managers"


def _node(membership: Membership) -> str:
    return f" (node {membership.node_id})" if membership.node_id else ""


def _time(seconds: float) -> str:
    return datetime.fromtimestamp(seconds, timezone.utc).strftime("%Y-%m-%d %H:%M UTC")


def not_a_live_manager(membership: Membership, item: str) -> Problem:
    """Return why the swarm cannot be managed on this host."""
    own = own_problem(membership)
    if own:
        return own.problem(item)
    if membership.state == "inactive":
        return Problem(item, "this host is not in a swarm", "Run meshwork.swarm.cluster on it first, or run this task on a manager")
    managers = ", ".join(address for _id, address in membership.managers) or "none"
    fix = f"Run this task on a manager. This worker knows these managers: {managers}"
    return Problem(item, "this host is a worker, and only a manager can do this", fix)


def is_unreadable(error: str) -> bool:
    """Return whether an error of the Engine means that its copy of the swarm state is damaged. A new cluster needs the same files."""
    return bool(_RAFT_FILES.search(error)) and not _OF_HOST.search(error)


def restore_fix(host: str = "") -> str:
    """Return how a backup replaces the state of a host."""
    name = host or "HOST"
    return f"run the playbook restore with `-e restore_node={name} -e restore_replace={name} -e restore_archive=ARCHIVE`"


def damaged_state(membership: Membership, host: str, only_manager: bool) -> HostProblem | None:
    """Return the problem of a manager that cannot read its state. Only another copy helps."""
    if membership.state != "error" or not is_unreadable(membership.error):
        return None
    reason = f"the Engine cannot read its copy of the swarm state: {membership.error}"
    if only_manager:
        fix = f"This is the only manager, so {restore_fix(host)}. ARCHIVE is the newest file of the playbook backup"
    else:
        fix = (
            f"If the other managers have a leader, {LEAVE}, and run the playbook site. "
            "Otherwise, run the playbook recover for one of them. "
            f"If no other manager is left, {restore_fix(host)}"
        )
    return HostProblem(FAILED, host, reason, fix)
