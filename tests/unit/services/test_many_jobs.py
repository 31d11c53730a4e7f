# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The Engine asks the leader about each service in a filter of tasks."""

from unittest.mock import Mock, call

from ansible_collections.meshwork.swarm.plugins.module_utils._services.jobs.read_running import read_running_jobs
from ansible_collections.meshwork.swarm.plugins.module_utils._services.jobs.running import Outage


def test_the_tasks_of_many_jobs_are_read_without_a_filter():
    jobs = [{"ID": f"id{number}", "Spec": {"Name": f"job{number}", "Mode": {"ReplicatedJob": {}}}} for number in range(300)]
    engine = Mock()
    engine.get.side_effect = lambda path, *_query: jobs if path == "/services" else []
    assert read_running_jobs(engine, Outage()) == []
    assert [asked for asked in engine.get.mock_calls if asked.args[0] == "/tasks"] == [call("/tasks")]
