# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A manager whose copy of the swarm state is damaged."""

from __future__ import annotations

import re

from .model import Membership
from .problems import FAILED, LEAVE, HostProblem

_RAFT_FILES = re.compile(r"\bWAL\b|\b(?:wal|walpb|snap): |snapshot version|raft node: .*(?:decrypt|unmarshal)")
"""The errors about the log and the snapshots of Raft (swarmkit manager/state/raft/storage)."""
_OF_HOST = re.compile(r"no space left|quota exceeded|permission denied|not permitted|read-only|too many open|already locked")
"""With these errors, the files themselves can be intact."""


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
