# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Writes the files that a user has asked for on the controller: plans, results and reports."""

from __future__ import annotations

from pathlib import Path

from ..module_utils._core.errors import SwarmError


def write_file(path: str, text: str, what: str) -> None:
    """Raises SwarmError. A name from a host can have characters that UTF-8 lacks."""
    try:
        Path(path).expanduser().write_text(text, encoding="utf-8", errors="replace")
    except OSError as error:
        raise SwarmError(f"Cannot write {what} to {path}: {error.strerror}.") from None
