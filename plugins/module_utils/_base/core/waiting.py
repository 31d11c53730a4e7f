# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Waits with a deadline. The programs of timers use it, too, so it needs no Ansible."""

from __future__ import annotations

import time
from time import monotonic
from typing import Callable, TypeVar

Seen = TypeVar("Seen")
POLL_SECONDS = 0.5


def look_until(look: Callable[[], Seen], holds: Callable[[Seen], bool], seconds: float, pause: float = POLL_SECONDS) -> Seen:
    """Call `look` until `holds` accepts its result, for up to `seconds`. Returns the last result."""
    until = monotonic() + seconds
    while True:
        seen = look()
        if holds(seen) or monotonic() >= until:
            return seen
        time.sleep(pause)


def pause_for(seconds: float) -> None:
    """Wait for something that cannot be read."""
    time.sleep(seconds)
