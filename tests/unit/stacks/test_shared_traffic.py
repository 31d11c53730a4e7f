# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""After rollback_all, no service of the failed release silently shares the traffic of the restored one."""

from __future__ import annotations

import pytest

from .test_releases import REGISTRY, WEB, Shop, shop

__all__ = ["shop"]
ROUTE = "traefik.http.routers.shop.rule"
NEW = {"image": f"{REGISTRY}/front:2"}
NAMED = {"networks": {"default": {"aliases": ["api"]}}}
DB = {"image": f"{REGISTRY}/db:1", "volumes": ["db:/data"]}


def fail(shop: Shop, first: dict, second: dict) -> str:
    shop.entry, shop.compose = {"on_failure": "rollback_all"}, {"services": first}
    shop.deploy()
    shop.compose = {"services": second, "volumes": {"db": {}}}
    shop.engine.managed().failing[f"{REGISTRY}/web:2"] = 1
    result = shop.apply("2")
    assert result["failed"] and shop.tags()["shop_web"] == "1"
    return result["msg"]


@pytest.mark.parametrize("label", [ROUTE, "io.meshwork.edge.host"])
@pytest.mark.parametrize("front", [NEW, DB], ids=["without data", "with data"])
def test_a_new_service_does_not_keep_the_route_that_it_took_over(shop: Shop, label: str, front: dict) -> None:
    routed, web = {"deploy": {"labels": {label: "shop.example.org"}}}, {**WEB, "ports": ["8100:80"]}
    others = {"db": DB} if front is NEW else {}
    fail(shop, {"web": {**web, **routed}}, {"web": web, "front": {**front, **routed, "ports": ["8101:80"]}, **others})
    assert [name for name, each in shop.objects("services").items() if label in each["Spec"]["Labels"]] == ["shop_web"]


@pytest.mark.parametrize("name", ["canary", "new_api"])
def test_a_new_service_without_data_does_not_keep_an_alias_that_the_old_one_never_gave_up(shop: Shop, name: str) -> None:
    fail(shop, {"web": {**WEB, **NAMED}}, {"web": {**WEB, **NAMED}, name: {**NEW, **NAMED}, "db": DB})
    assert sorted(shop.tags()) == ["shop_db", "shop_web"]


def test_a_new_service_with_data_and_a_shared_alias_stays_and_is_named(shop: Shop) -> None:
    message = fail(shop, {"web": {**WEB, **NAMED}}, {"web": {**WEB, **NAMED}, "db": {**DB, **NAMED}})
    assert "shop_db" in shop.tags() and "can still bring it requests" in message
