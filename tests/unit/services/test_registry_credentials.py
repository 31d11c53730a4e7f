# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""New credentials of a registry reach the services, without a restart and without being shown."""

import base64
import json
from typing import Any

import pytest
from ansible.module_utils.basic import AnsibleModule
from ansible_collections.meshwork.swarm.plugins.module_utils._services.registries import logins
from fakes.engine import FakeEngine
from fakes.module import Runner

WEB = {"name": "web", "image": "registry.lab/web:1"}
STORED = "1:scrypt$14$8$5$1JIDnuj2jJOCMGSSxIVqWw==$3cNGPvylQC+sfkMaoug5FbAAHIqJKSXFG9NKwn5NAEY="
"""The label of version 1.1.0 for the password "first"."""
UPDATE = [("update service web: new credentials of registry.lab", "")]


@pytest.fixture
def engine(run_module: Runner) -> FakeEngine:
    found = FakeEngine()
    run_module("cluster", found, {})
    return found


def options(password: str, *services: dict[str, Any], **more: Any) -> dict[str, Any]:
    return {"services": [*services] or [WEB], "registries": [{"server": "registry.lab", "username": "ci", "password": password, **more}]}


def steps(result: dict[str, Any]) -> list[tuple[str, str]]:
    assert not result["failed"], result["msg"]
    return [(step["description"], step["impact"]) for step in result["steps"]]


def labels(engine: FakeEngine) -> list[dict[str, str]]:
    return [service["Spec"]["Labels"] for service in engine.managed().services.values()]


@pytest.mark.parametrize("exact", [False, True], ids=["service", "stack"])
def test_new_password_is_one_update_that_keeps_the_tasks(run_module: Runner, engine: FakeEngine, exact: bool) -> None:
    services = ({**WEB, "exact": exact}, {"name": "public", "image": "nginx:1"})
    run_module("services", engine, options("first", *services))
    tasks = [task["ID"] for task in engine.managed().tasks]
    assert steps(run_module("services", engine, options("first", *services))) == []
    assert steps(run_module("services", engine, options("second", *services), check=True)) == UPDATE
    result = run_module("services", engine, options("second", *services))
    assert steps(result) == UPDATE
    assert json.loads(base64.urlsafe_b64decode(engine.done[-1].auth))["password"] == "second"
    assert [task["ID"] for task in engine.managed().tasks] == tasks
    assert "scrypt" not in json.dumps(result) and "second" not in json.dumps([result, labels(engine)])
    assert steps(run_module("services", engine, options("second", *services))) == []


def test_service_without_the_label_changes_only_on_request(run_module: Runner, engine: FakeEngine, monkeypatch: pytest.MonkeyPatch) -> None:
    warnings: list[str] = []
    monkeypatch.setattr(AnsibleModule, "warn", lambda _module, warning: warnings.append(warning))
    run_module("services", engine, {"services": [WEB]})
    assert steps(run_module("services", engine, options("first"))) == []
    assert "these services have: web. " in warnings.pop()
    assert steps(run_module("services", engine, options("first", resend=True))) == UPDATE
    assert steps(run_module("services", engine, options("first", resend=True))) == []
    assert warnings == []


def test_any_update_records_the_credentials(run_module: Runner, engine: FakeEngine) -> None:
    run_module("services", engine, {"services": [WEB]})
    run_module("services", engine, options("first", {"name": "web", "replicas": 2}))
    assert steps(run_module("services", engine, options("second"))) == UPDATE


def test_completed_job_does_not_run_again(run_module: Runner, engine: FakeEngine) -> None:
    job = {**WEB, "mode": "replicated-job"}
    run_module("services", engine, options("first", job))
    assert steps(run_module("services", engine, options("second", job))) == []


def test_stored_label_is_read_and_shared(run_module: Runner, engine: FakeEngine) -> None:
    run_module("services", engine, {"services": [WEB]})
    labels(engine)[0][logins.LABEL] = STORED
    assert len(steps(run_module("services", engine, options("first", WEB, {**WEB, "name": "new"})))) == 1
    assert [each[logins.LABEL] for each in labels(engine)] == [STORED, STORED]
    labels(engine)[0][logins.LABEL] = "2:unknown"
    assert "its format_version is 2" in run_module("services", engine, options("first"))["msg"]
