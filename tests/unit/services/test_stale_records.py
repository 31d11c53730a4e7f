# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The record of a canceled release counts only for its spec and for a day, and its rollback keeps the replicas."""

import itertools

import pytest
from fakes.releases import CheckedStack, http_server


@pytest.fixture
def shop(run_module, tmp_path):
    with http_server() as server:
        stack = CheckedStack(run_module, server, tmp_path)
        assert not stack.deploy("1")["failed"]
        yield stack


def planned(shop):
    (step,) = shop.plans["stack_services"]["steps"]
    return step


def assert_fails_without_rollback(shop, tag, reason):
    shop.has_database = False
    spec = shop.document()["Spec"]

    result = shop.deploy(tag)

    assert result["failed"] and "did not pass before this run either" in result["msg"]
    assert shop.document()["Spec"] == spec
    assert planned(shop)["description"].endswith(f"The run does not roll it back, because {reason}")
    assert not planned(shop).get("impact")
    assert shop.deploy(tag)["failed"]
    shop.has_database = True
    assert not shop.deploy(tag)["failed"]
    assert shop.configs() == ()


def test_later_releases_of_another_client_stay_while_the_database_is_down(shop):
    shop.cancel("2")
    shop.update_container_by_hand(Image="web:3")
    shop.update_by_hand(Labels={**shop.document()["Spec"]["Labels"], "com.docker.stack.image": "web:3"})
    assert_fails_without_rollback(shop, "3", "the service has changed since")


def test_a_hotfix_keeps_its_password_and_its_replicas(shop):
    shop.cancel("2")
    shop.update_container_by_hand(Env=["DB_PASSWORD=second"])
    shop.scale_by_hand(2)
    shop.web["environment"] = {"DB_PASSWORD": "second"}
    assert_fails_without_rollback(shop, "2", "the service has changed since")


def test_a_change_outside_of_the_tasks_also_ends_the_way_back(shop):
    shop.cancel("2")
    shop.update_by_hand(Labels={**shop.document()["Spec"]["Labels"], "route": "new"})
    shop.web["deploy"]["labels"]["route"] = "new"
    assert_fails_without_rollback(shop, "2", "the service has changed since")


def test_a_record_of_yesterday_rolls_nothing_back(shop):
    shop.cancel("2")
    shop.wait(hours=25)
    assert_fails_without_rollback(shop, "2", "it is older than a day")


@pytest.mark.parametrize("is_old", [False, True])
def test_a_new_release_does_not_return_to_the_target_of_a_stale_record(shop, is_old):
    shop.cancel("2")
    if is_old:
        shop.wait(days=30)
    else:
        shop.update_container_by_hand(Env=["DB_PASSWORD=second"])
    shop.has_database = False
    shop.deploy("crash")
    assert shop.running() == {"web": "2"}


def test_the_plan_names_the_time_and_the_target_without_a_secret(shop):
    shop.web["environment"] = {"DB_PASSWORD": "second"}
    shop.cancel("bad")
    (record,) = shop.engine.managed().configs.values()
    record["CreatedAt"] = "2026-11-21T09:30:12.123456789+01:00"
    shop.wait(hours=43)
    shop.deploy("bad")
    assert planned(shop)["description"] == "check service shop_web: an earlier run did not verify its release of 2026-11-21 08:30 UTC"
    assert planned(shop)["impact"] == "if it fails, rolls it back to web:1 with the earlier env"
    assert shop.running() == {"web": "1"}


def test_the_plan_of_a_new_release_names_a_target_before_the_current_one(shop):
    shop.cancel("bad")
    result = shop.deploy("bad2")
    assert planned(shop)["impact"].endswith("rolls it back to web:1")
    assert "to its last working version, web:1" in result["msg"]


@pytest.mark.parametrize("tag", ["bad", "bad2"])
@pytest.mark.parametrize("scaled_by", ["the release", "another client"])
def test_the_rollback_of_a_canceled_release_keeps_the_replicas(shop, tag, scaled_by):
    if scaled_by == "the release":
        shop.web["deploy"]["replicas"] = 5
    shop.cancel("bad")
    if scaled_by == "another client":
        shop.scale_by_hand(5)
    assert shop.deploy(tag)["failed"]
    assert (shop.running(), shop.replicas()) == ({"web": "1"}, 5)


def test_the_rollback_of_a_later_task_keeps_the_replicas(shop):
    shop.cancel("2")
    shop.scale_by_hand(5)
    shop.options = {"_noted": []}
    assert not shop.deploy("2")["failed"]
    shop.run_module("services", shop.engine, {"services": [], "_roll_back": ["shop_web"]})
    assert (shop.running(), shop.replicas()) == ({"web": "1"}, 5)


def test_a_run_reverts_the_replicas_of_its_own_release(shop):
    shop.web["deploy"]["replicas"] = 5
    assert shop.deploy("bad")["failed"]
    assert (shop.running(), shop.replicas()) == ({"web": "1"}, 1)


def test_a_forced_update_is_no_release(shop):
    shop.cancel("bad")
    shop.update_by_hand(TaskTemplate={**shop.document()["Spec"]["TaskTemplate"], "ForceUpdate": 1})
    assert shop.deploy("bad")["failed"]
    assert shop.running() == {"web": "1"}


@pytest.mark.parametrize(
    ("is_canceled", "pattern", "served"),
    [(False, [False, True], "1"), (False, [False, True, True], "1"), (False, [False, True, True, True], "2"), (True, [False, True], "1")],
)
def test_a_check_that_passes_between_failures_has_not_passed(shop, is_canceled, pattern, served):
    if is_canceled:
        shop.cancel("2")
    answers = itertools.cycle(pattern)
    shop.answers = lambda: shop.running() == {"web": "1"} or next(answers)
    shop.options = {"wait_timeout": 20}
    assert shop.deploy("2")["failed"] == (served == "1")
    assert shop.running() == {"web": served}


def cancel_with_environment(shop, environment):
    """Cancel a bad release that changes the environment, and remove the old tasks, as five failed ones do."""
    shop.web["environment"] = {"PASSWORD": "planted"}
    shop.deploy("2")
    shop.web["environment"] = environment
    shop.cancel("bad")
    shop.settle()
    tasks = shop.engine.managed().tasks
    tasks[:] = [task for task in tasks if task["Spec"]["ContainerSpec"]["Image"] == "web:bad"]


def assert_has_returned(shop):
    assert shop.running() == {"web": "2"}
    assert shop.document()["Spec"]["TaskTemplate"]["ContainerSpec"]["Env"] == ["PASSWORD=planted"]


def test_a_release_that_only_added_a_variable_returns_without_the_earlier_spec(shop):
    cancel_with_environment(shop, {"PASSWORD": "planted", "NEW": "1"})
    shop.scale_by_hand(2)
    assert shop.deploy("bad")["failed"]
    assert_has_returned(shop)


@pytest.mark.parametrize("progress", [None, {}])
def test_a_fix_that_fails_returns_to_the_spec_that_its_update_has_removed_from_docker(shop, progress):
    cancel_with_environment(shop, {"PASSWORD": "wrong"})
    entry = {"name": "shop_web", "stack": "shop", "image": "web:bad2", "on_failure": "rollback", "check_image": False}
    result = shop.run_module("services", shop.engine, {"services": [entry], "wait_timeout": 5, "_progress": progress})
    assert result["failed"]
    assert "planted" not in str(result)
    assert_has_returned(shop)


def test_the_next_run_ends_a_record_that_was_replaced_and_not_removed(shop):
    shop.cancel("2")
    configs = shop.engine.managed().configs
    unverified = dict(configs)
    shop.deploy("2")
    configs.update(unverified)
    assert not shop.deploy("2")["failed"]
    assert shop.configs() == ()
