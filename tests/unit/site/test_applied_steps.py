# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The last lines of a failed run list only the steps that stay applied."""

from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.applied import SWARM, note_applied, take_applied
from ansible_collections.meshwork.swarm.plugins.plugin_utils._stacks.failed_release import end_failed_release


@pytest.fixture(autouse=True)
def _without_earlier_steps() -> None:
    take_applied()


def updated(*items: str) -> dict[str, Any]:
    return {"steps": [{"action": "update", "item": item, "description": f"update {item}"} for item in items]}


def test_a_service_that_was_rolled_back_is_not_listed() -> None:
    release = {"updated": ["web", "api", "cache"], "returned": ["web"], "failed": ["web"]}
    failure = {"failed": True, **updated("service web", "service api", "service cache"), "_release": release}
    note_applied(SWARM, end_failed_release(failure, {"": ["web", "api"]}, lambda _options: {"_release": {"returned": ["api"]}}))
    assert take_applied()[1:] == ["  update service cache"]


def test_a_container_is_restored_only_on_its_host() -> None:
    for host in ("node1", "node2"):
        note_applied(host, updated("container proxy"))
    note_applied("node1", {"failed": True, "_restored": ["container proxy"]})
    assert take_applied()[1:] == ["  node2: update container proxy"]


def test_firewall_rules_without_a_confirmation_are_not_listed() -> None:
    note_applied("node1", {**updated("rules"), "failed": True, "confirmation_pending": True})
    assert take_applied() == []
