# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keeps clients away from the containers of a restored manager, until the services without data are stopped.

Unless the node was drained for the backup, Docker starts its tasks before the API answers. A reboot also ends the isolation.
"""

# run_command has no deadline, and needs a module.
# pylint: disable=ansible-bad-function

from __future__ import annotations

import shlex
import shutil
import subprocess
from contextlib import suppress
from pathlib import Path

from ..._base.core.errors import CommandFailed
from ..._base.core.formats import read_json, write_json
from ..._base.core.table import Document, Json
from ..membership.read import RESTORE_NOTE

COMMENT = "meshwork-swarm-restore"
BRIDGES = ("docker_gwbridge", "docker0")
"""Each answer on a published port leaves through one of these."""


def _raw_table(program: str, *words: str) -> str:
    """Run iptables on the table raw, since Docker puts its rules first in other tables."""
    path = shutil.which(program) or f"/usr/sbin/{program}"
    try:
        ended = subprocess.run([path, "--wait", "--table", "raw", *words], capture_output=True, text=True, timeout=60, check=False)
    except (OSError, subprocess.TimeoutExpired) as error:
        raise CommandFailed(f"Cannot run {program}: {error}") from None
    if ended.returncode:
        raise CommandFailed(f"{program} has failed: {ended.stderr.strip()}")
    return ended.stdout


def _listings() -> dict[str, str]:
    """List the rules of each IP version for which this host has the table."""
    listings = {}
    for program in ("iptables", "ip6tables"):
        with suppress(CommandFailed):
            listings[program] = _raw_table(program, "--list-rules", "PREROUTING")
    return listings


def interrupted_note() -> Json:
    """Return what an incomplete restore recorded, if any. Since then, its tasks can have filled new volumes."""
    try:
        return read_json("restore", Path(RESTORE_NOTE).read_text(encoding="utf-8"), RESTORE_NOTE)
    except (FileNotFoundError, ValueError):
        return {}


def isolate(data_path_port: int, note: Document, gwbridge: str = "") -> None:
    """Drop what containers send through the host, and the overlay traffic of other nodes. Raises CommandFailed."""
    Path(RESTORE_NOTE).write_text(write_json("restore", note), encoding="utf-8")
    matches = [["-i", bridge] for bridge in dict.fromkeys((*BRIDGES, gwbridge)) if bridge]
    matches.append(["-p", "udp", "--dport", str(data_path_port)])
    for program in dict.fromkeys(["iptables", *_listings()]):
        for match in matches:
            _raw_table(program, "--insert", "PREROUTING", *match, "-m", "comment", "--comment", COMMENT, "-j", "DROP")


def is_isolated() -> bool:
    return Path(RESTORE_NOTE).exists()


def end_isolation() -> None:
    """Remove these rules, also those of an interrupted run. Raises CommandFailed."""
    for program, listing in _listings().items():
        for words in map(shlex.split, listing.splitlines()):
            if COMMENT in words:
                _raw_table(program, "--delete", *words[1:])
    Path(RESTORE_NOTE).unlink()
