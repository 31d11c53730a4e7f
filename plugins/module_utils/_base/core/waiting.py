# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Waits with a deadline. The programs of timers use it, too, so it needs no Ansible."""

from __future__ import annotations

import time
from time import monotonic
from typing import Callable, TypeVar

from .errors import NoLeader

Seen = TypeVar("Seen")
POLL_SECONDS = 0.5
ELECTION = 60.0
"""Seconds within which the managers elect a leader. An election starts 10 to 20 s after the leader is lost."""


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


def despite_elections(act: Callable[[], Seen]) -> Seen:
    """Call `act` again while the swarm has no leader, for up to ELECTION seconds. Raises NoLeader after that.

    The time starts when the leader is lost: `act` can have worked for minutes until then.
    """
    until: float | None = None
    while True:
        try:
            return act()
        except NoLeader:
            until = monotonic() + ELECTION if until is None else until
            if monotonic() >= until:
                raise
        time.sleep(POLL_SECONDS)
