# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Changes the files in which Docker keeps the swarm state of this node, where its API offers no way."""

from __future__ import annotations

import json
import os
import shutil
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from ..._base.core.commands import WriteFile
from ..._base.core.docker_names import REJOIN_COPY, STATE_FILE
from ..._base.core.errors import CommandFailed, SwarmError, sentence
from ..._base.system.host import Host
from ..._hosts.daemon.apply_service import STOP, control, start_docker
from ..._hosts.daemon.read_service import read_service
from .ipsec_address import IpsecAddress, with_advertised_address
from .read import read_state_file, read_wrong_ipsec_address
from .read_files import data_root

STEPS = ["ipsec", "start", "copy", "discard"]
FAILING = ("failed", "activating")
"""The states of a unit that cannot start. One that the user has stopped is inactive."""


def run_step(module: Any) -> Mapping[str, Any]:
    """Return the results of the module `_node_state`. Raises SwarmError."""
    step, timeout, host = module.params["step"], module.params["wait_timeout"], Host()
    if step == "start" and read_service(host)["ActiveState"] not in FAILING:
        return {"acted": False}
    folder = f"{data_root(host)}/swarm"
    wrong = read_wrong_ipsec_address(read_state_file(folder))
    is_needed = {"ipsec": bool(wrong), "start": bool(wrong and not wrong.next_start)}.get(step, True)
    if module.check_mode or not is_needed:
        return {"acted": is_needed}
    if step == "copy":
        copy_state(folder)
    elif step == "discard":
        discard_state(folder, timeout)
    else:
        store_ipsec_address(folder)
    if step == "start":
        start_docker(timeout)
    return {"acted": True}


def store_ipsec_address(folder: str) -> IpsecAddress | None:
    """Make Docker encrypt with the advertised address from its next start on. Returns what was wrong. Raises CommandFailed."""
    joined = read_state_file(folder)
    found = read_wrong_ipsec_address(joined)
    if found:
        Host().write(WriteFile(f"{folder}/{STATE_FILE}", json.dumps(with_advertised_address(joined, found))), 0o600)
    return found


def copy_state(folder: str) -> None:
    """Copy the state beside its folder, in place of an earlier copy. Only root can read it. Raises CommandFailed."""
    copy = Path(folder).with_name(REJOIN_COPY)
    try:
        if copy.exists():
            shutil.rmtree(copy)
        copy.mkdir(mode=0o700)
        _copy_files(Path(folder), copy)
        os.utime(copy)
    except OSError as error:
        raise CommandFailed(f"Cannot copy {folder} to {copy}: {error}") from None


def discard_state(folder: str, timeout: float) -> None:
    """Start Docker without its swarm state. If it still does not start, it gets the state back. Raises SwarmError."""
    copy = Path(folder).with_name(REJOIN_COPY)
    if not copy.is_dir():
        copy_state(folder)
    control(STOP, timeout)
    try:
        # without this file, Docker is in no swarm, so an interrupted run finds the rest
        for entry in sorted(Path(folder).iterdir(), key=lambda entry: entry.name == STATE_FILE):
            if entry.is_dir():
                shutil.rmtree(entry)
            else:
                entry.unlink()
        try:
            start_docker(timeout)
        except SwarmError as error:
            _copy_files(copy, Path(folder))
            raise SwarmError(f"{sentence(str(error), capital=False)} So its swarm state is not the cause, and is in place again.") from None
    except OSError as error:
        raise CommandFailed(f"Cannot change {folder}: {error}. Its copy is {copy}.") from None


def _copy_files(source: Path, target: Path) -> None:
    """Copy the files and folders, without the sockets of a running Docker."""
    for entry in sorted(source.rglob("*")):
        if entry.is_dir():
            (target / entry.relative_to(source)).mkdir(mode=0o700, exist_ok=True)
        elif entry.is_file():
            shutil.copy2(entry, target / entry.relative_to(source))
