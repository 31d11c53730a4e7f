# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check mode of a user's play on a host without Docker."""

from contextlib import nullcontext
from typing import Any
from unittest.mock import Mock

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import EngineUnreachable
from ansible_collections.meshwork.swarm.plugins.module_utils._site import read, read_plans
from ansible_collections.meshwork.swarm.plugins.plugin_utils._tasks import before_install as _before_install

FAILED = {"failed": True, "msg": "The Python library docker is not installed on this host."}
NEW_HOST = {"ansible_check_mode": True, "groups": {"all": ["m1"]}, "engine_config": {"_install": {"packages": ["docker.io"]}}}


@pytest.fixture(autouse=True)
def without_docker(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(read_plans, "reading_engine", Mock(side_effect=EngineUnreachable("No Engine answers.")))
    monkeypatch.setattr(_before_install, "without_log", nullcontext)


def result_of(module: str, entry: dict[str, Any], **variables: Any) -> dict[str, Any]:
    def plan(_name: str, options: dict[str, Any], **_others: Any) -> dict[str, Any]:
        (call,) = options["modules"]
        return {"outcomes": [{"plans": read.plan_modules(call["options"]["plans"])}]}

    action = Mock(_task=Mock(delegate_to=None), _execute_module=plan)
    return _before_install.run_or_plan(action, {**NEW_HOST, **variables}, (module, {module: [entry]}), lambda _options: FAILED)


@pytest.mark.parametrize(("module", "options"), [("networks", {}), ("services", {"image": "web:1", "networks": [{"name": "back"}]})])
def test_a_module_plans_a_new_swarm(module: str, options: dict[str, Any]) -> None:
    result = result_of(module, {"name": "web", **options})
    assert result["changed"] and [step["action"] for step in result["steps"]] == ["create"]


def test_a_mistake_still_fails() -> None:
    assert "has no image" in result_of("services", {"name": "web"})["msg"]


@pytest.mark.parametrize("variables", [{"ansible_check_mode": False}, {"engine_config": {}}, {"engine_config": {"_install": {}}}])
def test_the_error_stays_if_no_role_would_install_docker(variables: dict[str, Any]) -> None:
    assert result_of("networks", {"name": "web"}, **variables) == FAILED
