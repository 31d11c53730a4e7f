# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Writes the files that a user asked for on the controller: plans, results and reports."""

import contextlib
import os
import shutil
from pathlib import Path

from ...module_utils._base.core.errors import SwarmError


def write_file(path: str, text: str, what: str) -> None:
    """Write a file. Raises SwarmError. A name from a host can have characters that UTF-8 lacks."""
    try:
        Path(path).expanduser().write_text(text, encoding="utf-8", errors="replace")
    except OSError as error:
        raise SwarmError(f"Cannot write {what} to {path}: {error.strerror}.") from None


def replace_file(path: str, text: str, what: str) -> None:
    """Write a file that another program can read at any time: it gets the old text or the new one. Raises SwarmError."""
    target = Path(os.path.realpath(os.path.expanduser(path)))
    # node-exporter reads each file whose name ends with .prom
    fresh = target.parent / f".{target.name}.{os.getpid()}.new"
    try:
        if target.exists() and not target.is_file():
            raise SwarmError(f"Cannot write {what} to {path}: it is not a regular file. Use the name of a file.")
        with fresh.open("x", encoding="utf-8", errors="replace") as file:
            file.write(text)
            file.flush()
            os.fsync(file.fileno())
        if target.exists():
            shutil.copymode(target, fresh)
        fresh.replace(target)
    except OSError as error:
        with contextlib.suppress(OSError):
            fresh.unlink()
        raise SwarmError(f"Cannot write {what} to {path}: {error.strerror}.") from None
