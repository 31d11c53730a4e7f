# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What has happened in the earlier plays of this run."""

import inspect
import traceback

from .changes import expect, needed_to

QUEUE_MANAGER = "ansible.executor.task_queue_manager"


@needed_to("tell whether a host has failed in an earlier play")
def failed_hosts() -> list[str]:
    """Return the hosts that have had a failure, also a rescued one, or were unreachable. Ansible then skips tasks, and whole plays."""
    # the process of a task is a fork, so the frames of the main process are still below its own
    callers = traceback.walk_stack(inspect.currentframe())
    frames = [frame for frame, _line in callers if frame.f_globals.get("__name__") == QUEUE_MANAGER]
    expect(frames, "no task queue manager has started this task")
    stats = frames[-1].f_locals.get("self")._stats  # type: ignore[union-attr]
    return sorted({*stats.failures, *stats.rescued, *stats.dark})
