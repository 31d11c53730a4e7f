# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which core each node gets."""

import os

import pytest
from ansible_collections.meshwork.swarm.tests.lab.meshlab.kernel import core_for


def test_the_first_node_has_its_own_core_and_two_labs_share_the_cores_evenly(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(os, "sched_getaffinity", lambda _pid: {4, 7})
    assert sorted([core_for(lab, position) for position in range(3)] for lab in ("test-1", "test-2")) == [[4, 7, 7], [7, 4, 4]]
