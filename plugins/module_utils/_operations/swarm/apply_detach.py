# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Restarts an Engine outside of its swarm, so that it can force a new cluster, and reverts this if it cannot."""

from __future__ import annotations

import os
from dataclasses import dataclass, field
from pathlib import Path

from ..._base.core.docker_names import STATE_FILE
from ..._base.core.errors import CommandFailed, SwarmError, sentence
from ..._cluster.archives.apply import StateFolder
from ..._cluster.archives.apply_key import check_unlock_key, read_key, remove_lock, write_key
from ..._cluster.membership.read import DETACHED
from ..._hosts.daemon.apply_service import STOP, control, start_docker
from .recovery import Detach


@dataclass
class Detached:
    """What a restart outside of the swarm has changed in a state folder."""

    folder: str
    is_renamed: bool = False
    locked_key: str = field(default="", repr=False)
    plain_key: str = field(default="", repr=False)


def restart_outside_the_swarm(detach: Detach, unlock_key: str, timeout: float) -> Detached:
    """Restart the Engine without its membership. The swarm state stays on disk. Raises SwarmError after it has reverted its changes."""
    changes = Detached(detach.folder)
    is_member = Path(detach.folder, STATE_FILE).exists()
    if detach.unlock:
        check_unlock_key(detach.folder, unlock_key)
        changes.locked_key = read_key(detach.folder)
    control(STOP, timeout)
    try:
        if detach.unlock:
            remove_lock(detach.folder, unlock_key)
            changes.plain_key = read_key(detach.folder)
        StateFolder(detach.folder).detach()
        changes.is_renamed = is_member
        start_docker(timeout)
    except SwarmError as error:
        raise SwarmError(f"{sentence(str(error), capital=False)} {revert(changes, timeout)}") from None
    return changes


def revert(changes: Detached, timeout: float) -> str:
    """Restart the Engine with its previous files. Returns the result as a sentence."""
    try:
        control(STOP, timeout)
        try:
            _restore_files(changes)
        finally:
            start_docker(timeout)
    except SwarmError as error:
        return f"The return to the previous state has failed, too: {sentence(str(error), capital=False)}"
    return "Docker runs with its previous state again."


def _restore_files(changes: Detached) -> None:
    saved = Path(changes.folder, DETACHED)
    state = Path(changes.folder, STATE_FILE)
    if changes.is_renamed:
        # Docker has saved the addresses of the new cluster before it refused it
        try:
            os.replace(saved, state)
        except OSError as error:
            raise CommandFailed(f"Cannot rename {saved}: {error.strerror}") from None
    # if Docker has written the file since, only its version can decrypt the Raft log
    if changes.plain_key and read_key(changes.folder) == changes.plain_key:
        write_key(changes.folder, changes.locked_key)
