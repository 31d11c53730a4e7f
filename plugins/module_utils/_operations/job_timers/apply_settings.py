# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Writes the settings of a timer. They have its URLs, so only root can read them."""

from __future__ import annotations

import os

from ..._base.core.commands import WriteFile
from ..._base.system.host import Host
from .model import Timer
from .read_timers import settings_file


def save_settings(timer: Timer) -> None:
    """Replace the file atomically. Raises CommandFailed and OSError."""
    path = settings_file(timer.name)
    os.makedirs(os.path.dirname(path), 0o700, exist_ok=True)
    Host().write(WriteFile(path, timer.settings), mode=0o600)
