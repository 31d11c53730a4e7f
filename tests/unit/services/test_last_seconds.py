# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `services` does not end for progress in the last seconds of its wait."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._services.rollout import work as rollout

from .test_services import WEB, running


@pytest.mark.parametrize(("pause", "is_finished"), [(2, True), (1, False)], ids=["later progress", "first line on a terminal"])
def test_the_monitor_time_takes_no_further_run(run_module, monkeypatch, pause, is_finished):
    engine = running(run_module, WEB)
    began = run_module.clock.now
    get = engine.get
    for task in engine.managed().tasks:
        task["UpdatedAt"] = "2026-01-01T00:00:00Z"

    def read(path, query=None):
        now = {"SystemTime": f"2026-01-01T00:00:{run_module.clock.now - began:04.1f}Z"}
        return {**get(path, query), **now} if path == "/info" else get(path, query)

    monkeypatch.setattr(engine, "get", read)
    monkeypatch.setattr(rollout, "monotonic", run_module.clock)
    result = run_module("services", engine, {"services": [WEB], "_progress": {"pause": pause}})
    assert not result["failed"]
    assert ("until" not in result["progress"]) == is_finished
