# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which build of a tag the tasks of a service run."""

from __future__ import annotations

import hashlib

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import EngineUnreachable
from ansible_collections.meshwork.swarm.plugins.module_utils._services.registries.pulls import DEPLOYED_LABEL

from .test_releases import REGISTRY, WEB, Shop, shop

__all__ = ["shop"]

LATEST = f"{REGISTRY}/web:latest"
NEW_ENV = {**WEB, "environment": {"A": "b"}}


def push(shop: Shop, build: str) -> str:
    """Move the tag, and return it with its new digest."""
    shop.registry.builds[LATEST] = build
    return f"{LATEST}@sha256:{hashlib.sha256(build.encode()).hexdigest()}"


def deploy_as_version_1(shop: Shop, labeled: str) -> None:
    shop.entry = {"check_image": False}
    shop.deploy("latest")
    shop.entry = {}
    (web,) = shop.engine.managed().services.values()
    web["Spec"]["Labels"].update({DEPLOYED_LABEL: labeled} if labeled else {})


def test_a_deploy_stores_the_digest_and_follows_a_moved_tag(shop: Shop) -> None:
    for build in ("one", "two"):
        reference = push(shop, build)
        assert len(shop.deploy("latest")) >= 1
        assert shop.images() == {"shop_web": reference}
        assert shop.plan("latest").warnings == ()


def test_site_asks_no_registry_for_an_unchanged_service_and_keeps_its_build_in_an_update(shop: Shop) -> None:
    shop.options = {"_compare_tags": False}
    first = push(shop, "one")
    shop.deploy("latest")
    push(shop, "two")
    shop.registry.asked.clear()
    assert shop.plan("latest").changes == () and shop.registry.asked == []
    shop.compose["services"]["web"] = NEW_ENV
    shop.deploy("latest")
    assert shop.images() == {"shop_web": first}


def test_a_service_with_local_data_keeps_its_build_until_its_image_has_the_digest(shop: Shop) -> None:
    shop.compose = {"services": {"web": {**WEB, "volumes": ["data:/data"]}}, "volumes": {"data": {}}}
    push(shop, "one")
    shop.deploy("latest")
    second = push(shop, "two")
    plan = shop.plan("latest")
    assert plan.changes == () and f"`image: {second}`" in plan.warnings[0]
    shop.deploy(second.removeprefix(f"{REGISTRY}/web:"))
    assert shop.images() == {"shop_web": second}


@pytest.mark.parametrize("has_label", [True, False])
def test_a_service_without_a_digest_gets_one_only_with_new_tasks(shop: Shop, has_label: bool) -> None:
    reference = push(shop, "one")
    deploy_as_version_1(shop, reference if has_label else "")
    assert shop.plan("latest").changes == ()
    shop.compose["services"]["web"] = {**WEB, "deploy": {"replicas": 2}}
    shop.deploy("latest")
    assert shop.images() == {"shop_web": LATEST}
    shop.compose["services"]["web"] = NEW_ENV
    shop.deploy("latest")
    assert shop.images() == {"shop_web": reference}


@pytest.mark.parametrize("of_version_1", [False, True])
def test_a_failed_build_is_rolled_back_to_the_earlier_one_and_fails_again(shop: Shop, of_version_1: bool) -> None:
    working = push(shop, "one")
    if of_version_1:
        deploy_as_version_1(shop, working)
    else:
        shop.deploy("latest")
    shop.entry = {"on_failure": "rollback"}
    shop.engine.managed().failing[push(shop, "broken")] = 1
    for _attempt in range(2):
        assert shop.apply("latest")["failed"]
        assert shop.images() == {"shop_web": working}


@pytest.mark.parametrize("of_version_1", [False, True])
def test_the_playbook_rollback_returns_to_the_earlier_build(shop: Shop, of_version_1: bool) -> None:
    first = push(shop, "one")
    if of_version_1:
        deploy_as_version_1(shop, first)
    else:
        shop.deploy("latest")
    push(shop, "two")
    shop.deploy("latest")
    options = {"services": [{"name": "shop_web", "_earlier_release": True}], "registries": [shop.login], "_compare_tags": True}
    for changed in (True, False):
        result = shop.run_module("services", shop.engine, options)
        assert (result["failed"], result["changed"]) == (False, changed), result
        assert shop.images() == {"shop_web": first}


@pytest.mark.parametrize("has_image", [True, False])
def test_a_forced_update_follows_the_tag_only_if_it_names_the_image(shop: Shop, has_image: bool) -> None:
    first = push(shop, "one")
    shop.deploy("latest")
    second = push(shop, "two")
    entry = {"name": "shop_web", "stack": "shop", "force": True, **({"image": LATEST} if has_image else {})}
    assert not shop.run_module("services", shop.engine, {"services": [entry], "registries": [shop.login]})["failed"]
    assert shop.images() == {"shop_web": second if has_image else first}


def test_without_its_registry_an_earlier_tag_gets_the_digest_that_the_nodes_have(shop: Shop) -> None:
    shop.deploy("1")
    earlier = shop.images()
    shop.deploy("2")
    shop.registry.error = EngineUnreachable("timed out")
    shop.deploy("1")
    assert shop.images() == earlier
