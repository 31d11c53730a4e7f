# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the requests that an Engine before 29.0 has lost through its own fault (Moby commit c68671d908).

A node that learns of a stop from the periodic bulk sync, before the gossip arrives, sends requests to the task until it has ended. This
happens in any rolling update, and no client of the Engine can prevent it. docs/deploy/updates.md describes it.
"""

from .machines import Machines

MISSED_STOP = "addServiceBinding .* possible transient state ok:false entries:1 "
"""What the Engine logs if it takes the message that a task stops for the start of this task."""
STOPPING = 15
"""The seconds from this message to the end of the task: 2 of the Engine, 6 in which the program answers, and a reserve."""


class MissedStops:
    """The times at which each node has missed the stop of a task, from its journal."""

    def __init__(self, machines: Machines) -> None:
        journals = machines.everywhere(f"journalctl --unit docker --output short-unix | grep '{MISSED_STOP}'", check=False)
        self._times = {node: [float(line.split()[0]) for line in text.splitlines()] for node, text in journals.items()}

    def explain(self, node: str, at: float) -> bool:
        """Whether one of them can have lost a request that this node has balanced, at these seconds since the epoch."""
        return any(0 < at - moment < STOPPING for moment in self._times[node])
