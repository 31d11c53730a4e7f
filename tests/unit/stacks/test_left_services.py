# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A stack removes a service that has left its files, and asks if that can be a mistake."""

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.item import STACK_LABEL
from fakes.releases import CheckedStack, http_server


@pytest.fixture
def shop(run_module, tmp_path):
    with http_server() as server:
        stack = CheckedStack(run_module, server, tmp_path)
        stack.services["worker"] = {"image": "worker:1"}
        yield stack


def assert_asks(shop, reason):
    with pytest.raises(AssertionError):
        shop.deploy("1")
    (problem,) = shop.plans["stack_services"]["problems"]
    assert "service shop_worker" in problem and reason in problem
    assert "`docker service rm shop_worker`" in problem and "prune: true" not in problem
    shop.entry["prune"] = False
    assert not shop.deploy("1")["failed"] and "worker" in shop.running()
    shop.entry["prune"] = True
    assert not shop.deploy("1")["failed"] and "worker" not in shop.running()


@pytest.mark.parametrize("volumes", [[], ["/var/run/docker.sock:/var/run/docker.sock", "/srv/www:/www:ro"]])
def test_a_service_without_data_is_removed(shop, volumes):
    shop.services["worker"]["volumes"] = volumes
    assert not shop.deploy("1")["failed"]
    del shop.services["worker"]
    assert [step["description"] for step in shop.deploy("1")["steps"]] == ["remove service shop_worker"]
    assert shop.running() == {"web": "1"} and not shop.deploy("1")["changed"]


def test_the_run_asks_for_a_service_with_local_data(shop):
    shop.services["worker"]["volumes"] = ["/srv/queue:/queue"]
    assert not shop.deploy("1")["failed"]
    del shop.services["worker"]
    assert_asks(shop, "local data in folder /srv/queue")


def test_the_run_asks_for_a_service_that_only_a_profile_leaves_out(shop):
    assert not shop.deploy("1")["failed"]
    shop.services["worker"]["profiles"] = ["batch"]
    assert_asks(shop, "no active profile")


def deploy_with_cli(shop):
    worker = {"name": "shop_worker", "image": "worker:1", "labels": {STACK_LABEL: "shop"}}
    assert shop.run_module("services", shop.engine, {"services": [worker]})["changed"]


def test_the_run_asks_for_a_service_that_it_has_never_seen_in_the_files(shop):
    deploy_with_cli(shop)
    del shop.services["worker"]
    assert_asks(shop, "docker stack deploy")


def test_a_service_of_the_cli_goes_once_the_files_have_had_it(shop):
    deploy_with_cli(shop)
    assert not shop.deploy("1")["failed"]
    del shop.services["worker"]
    assert not shop.deploy("1")["failed"] and shop.running() == {"web": "1"}


@pytest.mark.parametrize("first", [["shop"], []], ids=["after the inventory", "after a task"])
def test_files_outside_of_the_inventory_remove_no_service(shop, first):
    shop.options["_stack_owners"] = dict.fromkeys(first, "inventory")
    assert not shop.deploy("1")["failed"]
    del shop.services["worker"]
    shop.options["_stack_owners"] = {}
    assert_asks(shop, "files have no owner")


def test_the_files_of_another_project_do_not_empty_a_stack(shop):
    assert not shop.deploy("1")["failed"]
    shop.services = {"blog": {"image": "blog:1"}}
    with pytest.raises(AssertionError):
        shop.deploy("1")
    assert all("none of the stack's current services" in problem for problem in shop.plans["stack_services"]["problems"])
    assert set(shop.running()) == {"web", "worker"}
    shop.entry["prune"] = True
    assert not shop.deploy("1")["failed"] and set(shop.running()) == {"blog"}


def test_an_inventory_does_not_remove_the_part_of_another_one(shop):
    worker = shop.services.pop("worker")
    assert not shop.deploy("1")["failed"]
    first, shop.services, shop.entry["prune"] = shop.services, {"worker": worker}, False
    assert not shop.deploy("1")["failed"]
    shop.services = first
    del shop.entry["prune"]
    assert_asks(shop, "another inventory")


@pytest.mark.parametrize("entry", [{}, {"prune": True}])
def test_a_run_with_a_gap_removes_no_service_with_any_consent(shop, entry):
    shop.entry.update(entry)
    assert not shop.deploy("1")["failed"]
    shop.options["_has_gap"] = True
    assert not shop.deploy("2")["failed"]
    del shop.services["worker"]
    with pytest.raises(AssertionError):
        shop.deploy("2")
    assert "skipped a file of the inventory" in str(shop.plans["stack_services"]["problems"]) and "worker" in shop.running()


def test_a_part_of_a_stack_can_remove_a_setting_and_keep_the_other_services(shop):
    shop.options["_stack_owners"], shop.entry["prune"] = {}, False
    shop.services["worker"]["environment"] = {"A": "b"}
    assert not shop.deploy("1")["failed"]
    shop.services = {"worker": {"image": "worker:1"}}
    with pytest.raises(AssertionError):
        shop.deploy("1")
    assert "prune_settings: true" in str(shop.plans["stack_services"]["problems"])
    shop.entry["prune_settings"] = True
    assert "A removed" in str(shop.deploy("1")["steps"]) and "web" in shop.running()


def test_the_files_take_nothing_from_a_service_of_the_cli_without_consent(shop):
    deploy_with_cli(shop)
    assert shop.run_module("services", shop.engine, {"services": [{"name": "shop_worker", "stack": "shop", "env": {"A": "b-value"}}]})[
        "changed"
    ]
    with pytest.raises(AssertionError):
        shop.deploy("1")
    (problem,) = shop.plans["stack_services"]["problems"]
    assert "would remove settings of this service: env (A removed)." in problem and "b-value" not in problem
    shop.entry["prune"] = True
    assert "A removed" in str(shop.deploy("1")["steps"])


@pytest.mark.parametrize(("of_cron", "asks"), [("/srv/queue:/queue", False), ("/srv/queue:/queue:ro", True), ("/srv/other:/queue", True)])
def test_a_service_goes_unasked_if_another_one_keeps_its_data(shop, of_cron, asks):
    shop.services["worker"]["volumes"] = ["/srv/queue:/queue"]
    shop.services["cron"] = {"image": "cron:1", "volumes": [of_cron]}
    assert not shop.deploy("1")["failed"]
    del shop.services["worker"]
    if asks:
        assert_asks(shop, "local data in folder /srv/queue")
    else:
        assert [step["item"] for step in shop.deploy("1")["steps"] if step["action"] == "remove"] == ["service shop_worker"]
