# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The last lines of a failed run list only the steps that stay applied."""

from pathlib import Path
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._runtime.applied import SWARM, note_applied, take_applied
from ansible_collections.meshwork.swarm.plugins.plugin_utils._stacks.failed_release import end_failed_release
from fakes.week import App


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


@pytest.mark.parametrize("policy", ["rollback", "rollback_all"])
@pytest.mark.parametrize("rollback_works", [True, False])
def test_a_service_stays_listed_if_its_rollback_fails(run_module: Any, tmp_path: Path, policy: str, rollback_works: bool) -> None:
    app = App(run_module, tmp_path)
    del app.services["db"], app.services["migrate"], app.services["web"]["depends_on"], app.entry["pinned"], app.compose["secrets"]
    app.services["worker"]["image"] = "worker:1"
    app.entry["on_failure"] = policy
    assert not app.deploy()["failed"]
    app.services["worker"]["image"] = "worker:2"
    app.engine.managed().failing.update({"app:2": 1} if rollback_works else {"app:2": 1, "app:1": 1, "worker:1": 1})
    result = app.deploy(APP_IMAGE="app:2")
    note_applied(SWARM, result)
    lines = "\n".join(take_applied())
    assert ("update service app_web" in lines) != rollback_works
    is_worker_back = rollback_works and policy == "rollback_all"
    assert ("update service app_worker" in lines) != is_worker_back
    assert ("Also rolled back: app_worker" in result["msg"]) == is_worker_back


def test_a_container_is_restored_only_on_its_host() -> None:
    for host in ("node1", "node2"):
        note_applied(host, updated("container proxy"))
    note_applied("node1", {"failed": True, "_restored": ["container proxy"]})
    assert take_applied()[1:] == ["  node2: update container proxy"]


def test_firewall_rules_without_a_confirmation_are_not_listed() -> None:
    note_applied("node1", {**updated("rules"), "failed": True, "confirmation_pending": True})
    assert take_applied() == []
