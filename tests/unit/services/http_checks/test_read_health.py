# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which run of a health check a failure shows."""

from types import SimpleNamespace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks.read_health import read_container_health

FAILED, KILLED = {"ExitCode": 1, "Output": "no database\n"}, {"ExitCode": 137, "Output": ""}


@pytest.mark.parametrize(("runs", "shown"), [([FAILED, KILLED], "exit code 1: no database"), ([KILLED, KILLED], "exit code 137")])
def test_the_check_that_the_stop_has_killed_hides_no_output(runs, shown):
    container = {"Config": {"Healthcheck": {"Test": ["CMD", "check"]}}, "State": {"Health": {"Log": runs}}}
    assert read_container_health(SimpleNamespace(get=lambda _path: container), "id").output == shown
