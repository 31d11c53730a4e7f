# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the certificates and the listening sockets of a host of HAProxy."""

from __future__ import annotations

import hashlib
import json
import os
from pathlib import Path
from typing import Any

from .._core.commands import Command
from .._core.errors import CommandFailed
from .._system.host import Host

CHAIN, KEY = "fullchain.pem", "privkey.pem"
"""The files of a certificate in the directories of certbot."""


def read_sockets() -> str:
    """The output of ss(8). Without it, HAProxy fails at its start if a port is in use."""
    try:
        return Host().run(Command(("ss", "--no-header", "--listening", "--tcp", "--numeric", "--processes", "--cgroup"))).output
    except CommandFailed:
        return ""


def read_certificates(given: str) -> dict[str, Any]:
    """A `digest` that changes with each renewal, and the directories of `certbot` in this file or directory. Raises CommandFailed."""
    path = Path(given)
    try:
        folders = _certbot_folders(path)
        files = [folder / name for folder in folders for name in (CHAIN, KEY)] or _loaded_by_haproxy(path)
        sums = [(str(each), hashlib.sha1(each.read_bytes(), usedforsecurity=False).hexdigest() if each.is_file() else "") for each in files]
    except OSError as error:
        raise CommandFailed(
            f"edge_certificates: cannot read {error.filename} ({error.strerror}). Run the role with `become: true`."
        ) from None
    pairs = [{"name": folder.name, "chain": str(folder / CHAIN), "key": str(folder / KEY)} for folder in folders]
    return {"digest": hashlib.sha256(json.dumps(sorted(sums)).encode()).hexdigest(), "certbot": pairs}


def _loaded_by_haproxy(path: Path) -> list[Path]:
    """The files of a directory without hidden ones, or a file with its key and other additions."""
    if path.is_dir():
        return [each for each in path.iterdir() if not each.name.startswith(".")]
    return [each for each in path.parent.glob("*") if each == path or each.name.startswith(f"{path.name}.")]


def _certbot_folders(path: Path) -> list[Path]:
    """For /etc/letsencrypt, its directory `live`, a directory in it, or a certificate there. Empty if HAProxy can load the path itself."""
    if path.is_file():
        complete = b"PRIVATE KEY" in path.read_bytes() or Path(f"{path}.key").exists()
        candidates = [path.parent] if path.name in (CHAIN, "cert.pem") and not complete else []
    elif (path / CHAIN).is_file():
        candidates = [path]
    elif (path / "live").is_dir() and (path / "renewal").is_dir():
        candidates = sorted(path.glob("live/*"))
    else:
        entries = sorted(path.glob("[!.]*"))
        candidates = [] if any(each.is_file() and each.name != "README" for each in entries) else entries
    return [folder for folder in candidates if os.path.lexists(folder / CHAIN) and os.path.lexists(folder / KEY)]
