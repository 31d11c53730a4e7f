# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which services a restart of a node waits for."""

from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.swarm.read_objects import is_stable


@pytest.mark.parametrize(
    ("mode", "running", "update", "stable"),
    [
        ("Replicated", 2, "", True),
        ("Global", 2, "completed", True),
        ("Replicated", 1, "", False),
        ("Replicated", 2, "paused", False),
        ("Replicated", 2, "rollback_paused", False),
        ("ReplicatedJob", 2, "", False),
        ("GlobalJob", 2, "", False),
    ],
)
def test_stable_services(mode: str, running: int, update: str, stable: bool) -> None:
    document: dict[str, Any] = {"Spec": {"Mode": {mode: {}}}, "ServiceStatus": {"RunningTasks": running, "DesiredTasks": 2}}
    document["UpdateStatus"] = {"State": update} if update else None
    assert is_stable(document) is stable
