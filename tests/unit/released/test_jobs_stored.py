# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Today's code reads what each release has stored for a job with a schedule, and refuses a newer format."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.job_timers import apply_run
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.job_timers.model import Timer
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.job_timers.read_timers import installed_timers
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.auto_pin import without_auto_pin
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.schedule import JobResult, last_run, result_of

# as 1.6.0 writes them
RUN = (
    '{"ended": 1798599609.5, "error": "node2: exit 3", "format_version": 1, '
    '"next_run": 1798686000, "schedule": "03:00", "started": 1798599600.25}'
)
TIMER = '{"format_version": 1, "healthchecks_url": "https://hc.example.org/a", "name": "cleanup", "ntfy_url": "", "schedule": "03:00"}'


def result(record, **mode):
    labels = {"meshwork.swarm.schedule": "03:00", "io.meshwork.swarm.job-run": record}
    service = {"Spec": {"Name": "cleanup", "Labels": labels, "Mode": {"ReplicatedJob": mode}}}
    return result_of(service, last_run(service), 1798600000)


def test_the_last_run():
    assert result(RUN) == JobResult("cleanup", "03:00", "failed", 1798600000, 1798599600.25, 1798599609.5, 1798686000, "node2: exit 3")
    assert result('{"started": []}').state == "never"
    with pytest.raises(SwarmError, match="Upgrade the collection"):
        result('{"format_version": 2}')


def test_the_settings_of_a_timer(tmp_path, monkeypatch):
    monkeypatch.setattr(apply_run, "SETTINGS", str(tmp_path))
    (tmp_path / "cleanup.json").write_text(TIMER)
    assert installed_timers() == {"cleanup": Timer("cleanup", "03:00", "https://hc.example.org/a")}


def test_a_pause_a_manual_run_and_an_automatic_pin_of_1_7_0():
    assert result(RUN, MaxConcurrent=0, TotalCompletions=0).is_paused
    assert not result(RUN, MaxConcurrent=1, TotalCompletions=0).is_paused
    assert result(RUN.replace('"next_run"', '"is_manual": true, "next_run"')) == result(RUN)
    template = {"Placement": {"Constraints": ["node.hostname == node2"]}}
    spec = {"Labels": {"io.meshwork.swarm.pinned": "auto"}, "TaskTemplate": template}
    assert without_auto_pin(spec) == {"Labels": {}, "TaskTemplate": {"Placement": {}}}
