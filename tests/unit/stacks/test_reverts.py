# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The revert of a failed release needs no label and no consent. That of a release that has worked passes the usual guards."""

import copy

import pytest
from fakes.releases import CheckedStack, http_server

CHANGES = {
    "a mount": lambda services: services["web"].update(volumes=["/srv/cache:/cache"]),
    "a variable": lambda services: services["web"].update(environment={"MODE": "new"}),
    "a service with data": lambda services: services.update(queue={"image": "queue:1", "volumes": ["/srv/queue:/queue"]}),
}
ways = pytest.mark.parametrize("inventory", [["shop"], []], ids=["inventory", "role"])


@pytest.fixture
def shop(run_module, tmp_path):
    with http_server() as server:
        yield CheckedStack(run_module, server, tmp_path, on_failure="fail")


def deploy_and_revert_the_files(shop, change, tag):
    assert not shop.deploy("1")["failed"]
    working = copy.deepcopy(shop.services)
    CHANGES[change](shop.services)
    assert shop.deploy(tag)["failed"] != tag.isdigit()
    shop.services = working


@ways
@pytest.mark.parametrize("tag", ["crash", "bad"])
@pytest.mark.parametrize("change", CHANGES)
def test_the_revert_of_a_failed_release_passes(shop, change, tag, inventory):
    shop.options["_stack_owners"] = dict.fromkeys(inventory, "inventory")
    deploy_and_revert_the_files(shop, change, tag)

    result = shop.deploy("1")

    assert not result["failed"], result["msg"]
    assert shop.running() == {"web": "1"} and not shop.deploy("1")["changed"]


@pytest.mark.parametrize("change", CHANGES)
def test_a_role_still_asks_before_it_takes_something_from_a_release_that_has_worked(shop, change):
    shop.options["_stack_owners"] = {}
    deploy_and_revert_the_files(shop, change, "2")
    with pytest.raises(AssertionError):
        shop.deploy("1")
    assert shop.plans["stack_services"]["problems"]


def test_a_module_reverts_a_crashed_release_with_a_new_volume(shop):
    def deploy(**options):
        entry = {"name": "web", "image": "web:1", "exact": True, **options}
        return shop.run_module("services", shop.engine, {"services": [entry], "wait_timeout": 20})

    assert not deploy()["failed"]
    assert deploy(image="web:crash", mounts=[{"type": "volume", "source": "cache", "target": "/cache"}])["failed"]
    assert not deploy()["failed"]
