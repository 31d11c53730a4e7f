# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes the result of each task on each host as a line of JSON. STORY_RESULTS is the path of the file.

The run waits for its interruption before a task whose heading contains STORY_INTERRUPT_AT.
"""

import json
import os
import sys
import time

from ansible.plugins.callback import CallbackBase

DOCUMENTATION = """
name: story_results
type: notification
short_description: write results as lines of JSON, for the tests of this collection
description:
  - Writes one line for each task and host to a file. The environment variable E(STORY_RESULTS) has its path.
requirements:
  - enable it in C(callbacks_enabled)
"""
INTERRUPTION_SECONDS = 300


class CallbackModule(CallbackBase):
    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "notification"
    CALLBACK_NAME = "story_results"
    CALLBACK_NEEDS_ENABLED = True

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        self._started = {}
        self._path = os.environ["STORY_RESULTS"]
        self._interrupt_at = os.environ.get("STORY_INTERRUPT_AT")

    def v2_playbook_on_task_start(self, task, is_conditional):
        # otherwise, the speed of the machine decides whether the module starts before the signal arrives
        if self._interrupt_at and self._interrupt_at in f"[{task.get_name()}]":
            sys.stdout.flush()
            time.sleep(INTERRUPTION_SECONDS)

    def v2_runner_on_start(self, host, task):
        self._started[host.get_name(), task._uuid] = time.monotonic()

    def _write(self, result, status):
        task, host = result.task, result.host.get_name()
        values = dict(result.result)
        line = {
            "host": (values.get("_ansible_delegated_vars") or {}).get("ansible_delegated_host") or host,
            "task": task.get_name(),
            "action": task.resolved_action or task.action,
            "status": "skipped" if values.get("nothing_to_do") else status,
            "seconds": time.monotonic() - self._started.get((host, task._uuid), time.monotonic()),
            "values": values,
        }
        with open(self._path, "a", encoding="utf-8") as file:
            file.write(json.dumps(line, default=str) + "\n")

    def v2_runner_on_ok(self, result):
        self._write(result, "ok")

    def v2_runner_on_failed(self, result, ignore_errors=False):
        self._write(result, "failed")

    def v2_runner_on_skipped(self, result):
        self._write(result, "skipped")

    def v2_runner_on_unreachable(self, result):
        self._write(result, "unreachable")
