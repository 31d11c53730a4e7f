# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The run after a canceled, failed or stuck release."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine.releases import mark_verified, note_broken
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.swarm.read_documents import read_documents
from ansible_collections.meshwork.swarm.plugins.module_utils._services.http_checks.answers import FAILED, PASSED, Answer
from ansible_collections.meshwork.swarm.plugins.module_utils._services.releases.unverified import Unverified, before_releases
from ansible_collections.meshwork.swarm.plugins.module_utils._site.apply_plans import with_unlisted
from fakes import documents
from fakes.releases import CheckedStack, http_server
from fakes.week import run_on_running


@pytest.fixture
def new_shop(run_module, tmp_path):
    with http_server() as server:
        yield CheckedStack(run_module, server, tmp_path)


@pytest.fixture
def shop(new_shop):
    assert not new_shop.deploy("1")["failed"] and new_shop.configs() == ()
    return new_shop


def test_a_failed_release_fails_again_until_one_answers(shop):
    shop.on_failure = "fail"
    for tag in ("bad", "bad", "bad2"):
        result = shop.deploy(tag)
        assert result["failed"] and "status 500" in result["msg"] and shop.running() == {"web": tag}
    assert not shop.deploy("2")["failed"] and shop.configs() == ()


def test_a_failed_first_release_fails_again(new_shop):
    assert new_shop.deploy("bad")["failed"] and new_shop.deploy("bad")["failed"]
    assert new_shop.running() == {"web": "bad"}


@pytest.mark.parametrize("is_scaled", [False, True])
def test_the_retry_of_a_canceled_release_plans_its_rollback_and_applies_it(shop, is_scaled):
    shop.cancel("bad")
    if is_scaled:
        assert not shop.run_module("services", shop.engine, {"services": [{"name": "shop_web", "replicas": 2}]})["failed"]
        shop.web["deploy"]["replicas"] = 2
    assert shop.deploy("bad")["failed"]
    assert [step["impact"] for step in shop.plans["stack_services"]["steps"]] == ["if it fails, rolls it back to web:1"]
    assert (shop.running(), shop.configs()) == ({"web": "1"}, ())


def test_the_proof_keeps_the_previous_spec_and_lasts_while_the_database_is_down(shop):
    shop.cancel("2")
    assert not shop.deploy("2")["failed"]
    assert shop.document()["PreviousSpec"]["TaskTemplate"]["ContainerSpec"]["Image"] == "web:1"
    shop.has_database, shop.requests = False, 0
    assert not shop.deploy("2")["changed"] and (shop.running(), shop.requests) == ({"web": "2"}, 0)


def test_a_manual_rollback_is_not_undone(shop):
    shop.cancel("bad")
    shop.update_by_hand({"rollback": "previous"})
    shop.has_database = False
    shop.deploy("1")
    assert shop.running() == {"web": "1"}


@pytest.mark.parametrize(("canceled", "restored"), [("2", "2"), ("bad", "1"), ("crash", "1"), ("stuck", "1")])
def test_a_rollback_returns_to_the_last_release_that_works(shop, canceled, restored):
    shop.cancel(canceled)
    assert shop.deploy("bad2")["failed"] and shop.running() == {"web": restored}


def roll_back(shop):
    result = run_on_running(shop.run_module, shop.engine, "rollback", "stack", "shop")
    assert not result["failed"], result["msg"]


@pytest.mark.parametrize(("ending", "tag"), [("deploy", "bad"), ("cancel", "bad"), ("cancel", "2")])
def test_the_playbook_rollback_skips_a_release_that_no_run_has_verified(new_shop, ending, tag):
    new_shop.on_failure = "fail" if ending == "deploy" else "rollback"
    new_shop.add_api()
    new_shop.deploy("1")
    getattr(new_shop, ending)(tag)
    assert not new_shop.deploy("3")["failed"]
    roll_back(new_shop)
    assert new_shop.running() == {"api": "1", "web": "1"}


def test_the_playbook_rollback_skips_a_release_that_has_failed_in_a_later_wave(new_shop):
    new_shop.on_failure = "fail"
    new_shop.add_api()
    new_shop.services["api"]["healthcheck"] = {"test": ["CMD", "true"]}
    new_shop.web["depends_on"] = {"api": {"condition": "service_healthy"}}
    new_shop.deploy("1")
    assert new_shop.deploy("bad")["failed"]
    assert not new_shop.deploy("3")["failed"]
    roll_back(new_shop)
    assert new_shop.running() == {"api": "1", "web": "1"}


@pytest.mark.parametrize("is_repeated", [True, False], ids=["verified by a retry", "its record is stale"])
def test_the_playbook_rollback_returns_to_a_canceled_release_that_has_stayed(shop, is_repeated):
    shop.cancel("2")
    if is_repeated:
        shop.deploy("2")
    else:
        shop.wait(days=2)
    shop.deploy("3")
    roll_back(shop)
    assert shop.running() == {"web": "2"}


def test_the_playbook_rollback_does_not_return_to_a_failed_first_release(new_shop):
    assert new_shop.deploy("bad")["failed"]
    new_shop.deploy("2")
    assert "which created shop_web" in run_on_running(new_shop.run_module, new_shop.engine, "rollback", "stack", "shop")["msg"]
    assert new_shop.running() == {"web": "2"}


def test_the_retry_names_a_service_that_the_canceled_run_has_created(shop):
    shop.on_failure = "rollback_all"
    shop.add_api()
    shop.services["api"]["healthcheck"] = {"test": ["CMD", "true"]}
    shop.web["depends_on"] = {"api": {"condition": "service_healthy"}}
    shop.cancel("bad")
    assert shop.running()["api"] == "bad"
    assert "These services stay on the new release: shop_api." in shop.deploy("bad")["msg"]
    assert shop.running() == {"api": "bad", "web": "1"}


def test_the_good_release_is_not_rolled_back_to_the_stuck_one(shop):
    shop.cancel("stuck")
    shop.has_database = False
    result = shop.deploy("1")
    assert result["failed"] and shop.running() == {"web": "1"}
    assert "meshwork.swarm.rollback" not in str(result["failures"])


@pytest.mark.parametrize(("tag", "served"), [("2", "2"), ("crash", "1"), ("bad", "1")])
def test_the_stuck_update_of_another_client_is_replaced(shop, tag, served):
    shop.update_by_hand(TaskTemplate={"ContainerSpec": {"Image": "web:stuck"}, "Placement": {}})
    assert shop.deploy(tag)["steps"][0]["action"] == "update" and shop.running() == {"web": served}


def test_the_outage_from_another_client_does_not_excuse_a_canceled_release(shop):
    shop.update_by_hand(TaskTemplate={"ContainerSpec": {"Image": "web:stuck"}, "Placement": {}})
    shop.cancel("bad")
    assert shop.plans["stack_services"]["unproved"] == {"shop_web": {}}
    assert shop.deploy("bad")["failed"] and shop.running() == {"web": "1"}


def test_the_failure_of_a_stuck_release_names_its_timeout_and_offers_the_rollback(shop):
    shop.on_failure, shop.options = "fail", {"_timeout_name": "stacks_wait_timeout"}
    result = shop.deploy("stuck")
    assert result["failures"]["shop_web"][-1].endswith("meshwork.swarm.rollback -e stack=shop")
    assert "Timed out after 2 s" in result["msg"] and "stacks_wait_timeout" in result["msg"]


@pytest.mark.parametrize(("tag", "records"), [("2", 0), ("stuck", 1)])
def test_the_comparison_proves_no_update_in_progress(shop, tag, records):
    shop.cancel(tag)
    mark_verified(shop.engine, ["shop_web"])
    assert len(shop.configs()) == records


def test_other_modules_neither_show_nor_remove_the_record(shop):
    shop.cancel("bad")
    (record,) = shop.engine.get("/configs")
    configs = shop.run_module("configs", shop.engine, {"configs": [{"name": "conf", "content": "a"}], "exclusive": True})
    unlisted = with_unlisted({}, [{"module": "services", "options": {"docker_host": "tcp://127.0.0.1:9"}}], ["configs"])
    shop.engine.on_this_host = False
    for shown in map(str, (configs, unlisted, read_documents(shop.engine))):
        assert "'conf'" in shown and record["Spec"]["Name"] not in shown and record["Spec"]["Data"] not in shown
    assert record in shop.engine.get("/configs")


def test_a_later_deploy_removes_the_record_of_a_service_that_another_client_has_removed(shop, monkeypatch):
    shop.cancel("bad")
    shop.engine.do(Call("DELETE", f"/services/{shop.document()['ID']}"))
    (record,) = shop.engine.managed().configs.values()
    record["CreatedAt"] = "2029-12-31T23:00:00Z"
    info = documents.info
    monkeypatch.setattr(documents, "info", lambda engine: {**info(engine), "SystemTime": "2030-01-01T00:00:00Z"})
    shop.services = {"api": {"image": "api:1"}}
    assert not shop.deploy("1")["failed"] and shop.configs() == ()


def test_a_rollback_that_fails_does_not_prevent_that_of_another_service(new_shop, monkeypatch):
    new_shop.services["api"] = {"image": "api:${TAG}"}
    assert not new_shop.deploy("1")["failed"]
    new_shop.engine.managed().failing["api:crash"] = 1
    monkeypatch.setattr(documents, "end_update", lambda service: service["UpdateStatus"].update(State="rollback_paused"))
    assert "Docker has paused the rollback" in new_shop.deploy("crash")["msg"]
    assert new_shop.running() == {"api": "1", "web": "1"}


def test_the_record_ends_with_its_service(shop):
    shop.cancel("bad")
    shop.run_module("services", shop.engine, {"services": [{"name": "shop_web", "state": "absent", "stack": "shop"}]})
    assert shop.configs() == ()


def test_a_new_service_does_not_return_to_the_spec_of_a_removed_one(shop):
    shop.cancel("bad")
    removed = shop.document()
    shop.engine.do(Call("DELETE", f"/services/{removed['ID']}"))
    shop.engine.do(Call("POST", "/services/create", body=removed["Spec"]))
    assert shop.deploy("bad")["failed"] and shop.running() == {"web": "bad"}


def test_in_a_playbook_the_release_stays_unverified_for_the_comparison(shop):
    shop.options = {"_noted": [{"name": "check of a URL", "state": PASSED}]}
    assert shop.deploy("2")["_release"]["unverified"] == ["shop_web"]
    assert shop.deploy("2")["_release"]["updated"] == ["shop_web"]
    assert shop.plans["stack_services"]["unproved"]["shop_web"]["check of a URL"] is True


@pytest.mark.parametrize(
    ("name", "service", "is_check", "state"),
    [
        ("worked", "web", False, PASSED),
        ("worked", "", True, PASSED),
        ("new", "web", True, PASSED),
        ("new", "web", False, FAILED),
        ("new", "", True, FAILED),
        ("new", "blog", True, FAILED),
        ("broken", "web", True, FAILED),
    ],
)
def test_only_the_failures_of_the_release_count_as_passed_before(name, service, is_check, state):
    records = {"web": Unverified(before={"worked": True, "broken": False})}
    assert before_releases([Answer(name, service, state=FAILED, is_check=is_check)], records)[0].state == state


@pytest.mark.parametrize(("on_failure", "running"), [("rollback", {"web": "1"}), ("fail", {})])
def test_a_global_service_that_loses_all_nodes_has_failed(new_shop, on_failure, running):
    new_shop.on_failure = on_failure
    new_shop.web["deploy"] = {"mode": "global"}
    assert not new_shop.deploy("1")["failed"]
    new_shop.web["deploy"]["placement"] = {"constraints": ["node.labels.egde == true"]}
    for _attempt in range(2):
        result = new_shop.deploy("1")
        assert result["failed"] and "no active node meets node.labels.egde" in result["msg"] and new_shop.running() == running
        assert "rollback" not in str(new_shop.document().get("UpdateStatus")), "Docker would never complete it"


def test_a_global_service_can_wait_for_its_first_node(new_shop):
    new_shop.web["deploy"] = {"mode": "global", "placement": {"constraints": ["node.labels.gpu == true"]}}
    assert not new_shop.deploy("1")["failed"] and not new_shop.deploy("2")["failed"]


def test_the_retry_knows_that_a_port_has_worked_with_another_service(new_shop):
    number = int(new_shop.web["ports"][0].partition(":")[0])
    new_shop.options = {"_noted": [{"name": "port of old", "service": "old", "state": PASSED, "is_check": False, "published_port": number}]}
    for _run in range(2):
        new_shop.deploy("1")
    assert new_shop.plans["stack_services"]["unproved"]["shop_web"][f"port {number}/tcp of service shop_web"] is True


@pytest.mark.parametrize(("options", "is_refused"), [({}, True), ({"wait": False}, False), ({"only_possible": True}, False)])
def test_a_mistyped_constraint_stops_no_task_of_a_run_that_would_fail(shop, options, is_refused):
    entry = {"name": "shop_web", "placement": {"constraints": ["node.platform.os == linx"]}}
    result = shop.run_module("services", shop.engine, {"services": [entry], "wait_timeout": 2, **options})
    assert ("no new task would replace" in result.get("msg", "")) == is_refused
    assert ("linx" in str(shop.document()["Spec"])) != is_refused


@pytest.mark.parametrize("has_record", [True, False])
def test_the_retry_demands_the_neighbor_that_the_release_has_broken(shop, has_record):
    shop.options = {"_noted": []} if has_record else {}
    shop.deploy("2")
    note_broken(shop.engine, ["shop_web"], ["check front"])
    shop.deploy("2")
    records = {"shop_web": Unverified(before=shop.plans["stack_services"]["unproved"]["shop_web"])}
    answers = [Answer(f"check {name}", name, state=FAILED) for name in ("front", "blog")]
    assert [answer.state for answer in before_releases(answers, records)] == [PASSED, FAILED]
