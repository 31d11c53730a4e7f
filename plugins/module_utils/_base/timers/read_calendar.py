# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks systemd for the times of a schedule."""

from __future__ import annotations

import calendar
import re
import time

from ..core.commands import Command
from ..core.errors import CommandFailed
from ..system.host import Host


def next_run_after(schedule: str, base: float) -> int:
    """Ask systemd when a timer with this schedule fires first after a time, 0 if never. Raises CommandFailed."""
    moment = next_elapse(schedule, f"--base-time=@{int(base)}")
    return moment if moment > base else 0


def next_elapse(schedule: str, *options: str) -> int:
    """Return the next time of a schedule in seconds since 1970, 0 if it has none. Raises CommandFailed."""
    output = Host().output(Command(("systemd-analyze", "calendar", *options, "--", schedule)))
    # in each zone without an offset, such as GMT, systemd leaves the second line out
    times = re.findall(r"(?:Next elapse|\(in UTC\)): \S+ (\d{4}-\d\d-\d\d \d\d:\d\d:\d\d)", output)
    if times:
        return calendar.timegm(time.strptime(times[-1], "%Y-%m-%d %H:%M:%S"))
    if "never" not in output:
        raise CommandFailed(f"`systemd-analyze calendar` names no next time: {' '.join(output.split())}")
    return 0
