# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options of the module for the timers of backups."""

from __future__ import annotations

from ...module_utils._core.table import Json
from .run import Run


def timers(run: Run) -> Json | None:
    """The backups of the host."""
    return {"backups": run.own.volume_backups_list} if run.own.volume_backups_list else None
