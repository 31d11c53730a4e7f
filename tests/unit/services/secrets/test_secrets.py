# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs of the modules secrets and configs: failures, interruptions, credentials, and contents that must never be shown."""

import base64
import json
from collections.abc import Mapping
from types import SimpleNamespace
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import SwarmError
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.item import Item
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine import client
from ansible_collections.meshwork.swarm.plugins.module_utils._services.secrets.model import CONFIG, content_of
from fakes.engine import FakeEngine
from fakes.module import Runner

LOW, HIGH = "content-of-before", "content-of-after"


@pytest.fixture
def engine(run_module: Runner) -> FakeEngine:
    """A swarm with a service that uses a secret."""
    found = FakeEngine()
    run_module("cluster", found, {})
    assert rotate(run_module, found, LOW)["changed"]
    entry = {"name": "api", "image": "shop:1", "replicas": 2, "secrets": [{"source": "key"}]}
    assert not run_module("services", found, {"services": [entry]})["failed"]
    return found


def rotate(run_module: Runner, engine: FakeEngine, content: str, check: bool = False, **options: Any) -> dict[str, Any]:
    return run_module("secrets", engine, {"secrets": [{"name": "key", "content": content}], **options}, check)


def objects(engine: FakeEngine) -> list[str]:
    return [each["Spec"]["Name"] for each in engine.managed().secrets.values()]


def api(engine: FakeEngine) -> dict[str, Any]:
    (service,) = engine.managed().services.values()
    return service


def test_stopped_update_fails_the_run_and_keeps_the_old_secret(run_module: Runner, engine: FakeEngine) -> None:
    engine.delays.task_start, engine.delays.update = 10**6, 10**6

    def stop() -> None:
        if api(engine).get("UpdateStatus"):
            api(engine)["UpdateStatus"]["State"] = "paused"

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(engine, "_pass_time", lambda: (FakeEngine._pass_time(engine), stop()))
        result = rotate(run_module, engine, HIGH)
        assert result["failed"] and "The update failed: service api: 0 of 2 tasks running" in result["msg"]
        assert objects(engine) == ["key", "key-2"]
        again = rotate(run_module, engine, HIGH)
        assert (again["failed"], again["changed"], objects(engine)) == (False, False, ["key", "key-2"])
    api(engine)["UpdateStatus"]["State"] = "completed"
    assert not rotate(run_module, engine, HIGH)["changed"]
    assert run_module("secrets", engine, {"secrets": [{"name": "key", "keep_previous": False}]})["changed"]
    assert objects(engine) == ["key-2"] and api(engine)["PreviousSpec"] == api(engine)["Spec"]


def test_service_is_updated_again_after_a_rollback(run_module: Runner, engine: FakeEngine) -> None:
    rotate(run_module, engine, HIGH)
    service, previous = api(engine), api(engine)["PreviousSpec"]
    service["Spec"] = previous
    engine.updater(engine, service)
    result = rotate(run_module, engine, HIGH)
    assert [step["action"] for step in result["steps"]] == ["update", "wait"]
    assert objects(engine) == ["key", "key-2"]


def test_third_content_removes_the_first(run_module: Runner, engine: FakeEngine) -> None:
    rotate(run_module, engine, HIGH)
    assert rotate(run_module, engine, "third", check=True)["steps"][-1]["description"] == "remove secret key"
    rotate(run_module, engine, "third")
    assert objects(engine) == ["key-2", "key-3"]


def test_new_content_and_new_image_are_one_update(run_module: Runner, engine: FakeEngine) -> None:
    """The module services updates a service of the same run. The old object stays for a rollback."""
    entry = {"name": "api", "image": "shop:2", "secrets": [{"source": "key"}]}
    before = len(engine.done)
    planned = rotate(run_module, engine, HIGH, check=True, services_updated_later=["api"])
    newest = {each["name"]: each["object"] for each in planned["secrets"]}
    dry = run_module("services", engine, {"services": [entry], "planned": {"secrets": ["key"], "newest_secrets": newest}}, check=True)
    created = rotate(run_module, engine, HIGH, services_updated_later=["api"])
    assert (created["failed"], created["secrets"]) == (False, [{"name": "key", "object": "key-2", "old_objects": ["key"]}])
    assert created["secrets"] == planned["secrets"]
    done = run_module("services", engine, {"services": [entry]})
    assert not done["failed"] and [step["description"] for step in done["steps"]] == [step["description"] for step in dry["steps"]]
    last = run_module("secrets", engine, {"secrets": [{"name": "key"}]})
    assert (last["failed"], last["secrets"], objects(engine)) == (False, created["secrets"], ["key", "key-2"])
    calls = [(call.method, call.path.split("/")[1], call.path.rpartition("/")[2]) for call in engine.done[before:]]
    assert [(method, kind) for method, kind, _what in calls] == [("POST", "secrets"), ("POST", "configs"), ("POST", "services")]
    again = rotate(run_module, engine, HIGH, services_updated_later=["api"])
    assert (again["changed"], "old_objects" in again["secrets"][0]) == (False, True)


def test_concurrent_change_of_a_service_is_no_error(run_module: Runner, engine: FakeEngine) -> None:
    changes = [lambda: engine.managed().bump(api(engine))]

    def interfere(call: Call) -> None:
        if call.path.endswith("/update") and changes:
            changes.pop()()

    engine.interfere = interfere
    # the service is read directly before its update, so only a change between the two matters
    result = rotate(run_module, engine, HIGH)
    assert (result["failed"], objects(engine)) == (False, ["key", "key-2"]), result


def test_contents_are_never_shown(run_module: Runner, engine: FakeEngine, caplog: pytest.LogCaptureFixture) -> None:
    results = [rotate(run_module, engine, content, **more) for content, more in ((HIGH, {}), (HIGH, {}), ("", {}))]
    results += [run_module("secrets", engine, {"secrets": [{"name": "key", "content": HIGH * 40000}]})]

    def refuse(call: Call) -> None:
        raise client._refused(str(call), 500, "no room")

    engine.interfere = refuse
    results += [rotate(run_module, engine, LOW)]
    assert [result["failed"] for result in results] == [False, False, True, True, True]
    output = json.dumps(results) + caplog.text
    for content in (LOW, HIGH, base64.b64encode(HIGH.encode()).decode()):
        assert content not in output


def test_name_that_is_too_long_for_another_object_is_refused(run_module: Runner, engine: FakeEngine) -> None:
    entry = {"name": "k" * 64, "content": LOW}
    assert run_module("secrets", engine, {"secrets": [entry]})["changed"]
    refused = run_module("secrets", engine, {"secrets": [{**entry, "content": HIGH}]})
    assert (
        refused["failed"] and f"the next object would have the name {'k' * 64}-2, and Docker accepts only 64 characters" in refused["msg"]
    )


def test_credentials_are_sent_with_services_that_need_them(run_module: Runner, engine: FakeEngine) -> None:
    registries = [{"server": "registry.lab:5000", "username": "deploy", "password": "nobody-sees-this"}]
    services = [{"name": "a", "image": "registry.lab:5000/a:1"}, {"name": "b", "image": "b:1"}]
    before = len(engine.done)
    results = [run_module("services", engine, {"services": services, "registries": registries})]
    services[0]["env"] = {"A": "1"}
    results.append(run_module("services", engine, {"services": services, "registries": registries}))
    sent = [
        (call.path.rpartition("/")[2], call.body["Name"], json.loads(base64.urlsafe_b64decode(call.auth)) if call.auth else None)
        for call in engine.done[before:]
        if call.path.startswith("/services/")
    ]
    auth = {"serveraddress": "registry.lab:5000", "username": "deploy", "password": "nobody-sees-this"}
    # the two services are created in parallel
    assert sorted(sent, key=lambda call: call[:2]) == [("create", "a", auth), ("create", "b", None), ("update", "a", auth)]
    header = next(call.auth for call in engine.done[before:] if call.auth)
    assert not [each for each in ("nobody-sees-this", header) if each in json.dumps(results) + repr(engine.done)]


def test_credentials_are_sent_as_a_header(monkeypatch: pytest.MonkeyPatch) -> None:
    sent: list[Mapping[str, Any]] = []

    def request(_method: str, _url: str, **arguments: Any) -> Any:
        sent.append(arguments)
        return SimpleNamespace(status_code=200, text="")

    answers = SimpleNamespace(api_version="1.41", base_url="http://x", timeout=1, request=request)
    monkeypatch.setattr("docker.APIClient", lambda **_arguments: answers)
    engine = client.Engine("unix:///x", 1)
    for call in (Call("POST", "/services/create", auth="abc"), Call("POST", "/services/create")):
        engine.do(call)
    assert [each["headers"] for each in sent] == [{"X-Registry-Auth": "abc"}, None]


@pytest.mark.parametrize("source", ["content", "content_base64", "src"])
def test_content_above_the_limit_is_refused_before_it_is_read(source: str) -> None:
    """The file has no end, and the text is no valid base64."""
    entry = {source: "/dev/zero" if source == "src" else "!" * 2 * CONFIG.limit}
    with pytest.raises(SwarmError, match=rf"^configs\[0\].{source}: the content has 1000 KiB or more. Docker accepts 1 to 1023999 bytes"):
        content_of(CONFIG, Item("big", where="configs[0]"), entry)


def test_largest_content_is_accepted() -> None:
    content = b"x" * (CONFIG.limit - 1)
    assert content_of(CONFIG, Item("big"), {"content_base64": base64.b64encode(content).decode()}) == content
