# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""After rollback_all, no service of the failed release shares the traffic of the restored one."""

from __future__ import annotations

from .test_releases import REGISTRY, WEB, Shop, shop

__all__ = ["shop"]
ROUTE = "traefik.http.routers.shop.rule"
ROUTED = {"deploy": {"labels": {"traefik.enable": "true", ROUTE: "Host(`shop.example.org`)"}}}
DB = {"image": f"{REGISTRY}/db:1", "volumes": ["db:/data"]}


def fail(shop: Shop, first: dict, second: dict) -> None:
    shop.entry, shop.compose = {"on_failure": "rollback_all"}, {"services": first}
    shop.deploy()
    shop.compose = {"services": second, "volumes": {"db": {}}}
    shop.engine.managed().failing[f"{REGISTRY}/web:2"] = 1
    result = shop.apply("2")
    assert result["failed"] and shop.tags()["shop_web"] == "1"


def test_a_new_service_without_data_does_not_keep_the_route_that_it_took_over(shop: Shop) -> None:
    fail(shop, {"web": {**WEB, **ROUTED}}, {"web": WEB, "front": {"image": f"{REGISTRY}/front:2", **ROUTED}, "db": DB})
    assert [name for name, each in shop.objects("services").items() if ROUTE in each["Spec"]["Labels"]] == ["shop_web"]


def test_a_new_service_without_data_does_not_keep_an_alias_that_the_old_one_never_gave_up(shop: Shop) -> None:
    named = {"networks": {"default": {"aliases": ["api"]}}}
    fail(shop, {"web": {**WEB, **named}}, {"web": {**WEB, **named}, "canary": {"image": f"{REGISTRY}/canary:2", **named}, "db": DB})
    networks = {name: each["Spec"]["TaskTemplate"]["Networks"] for name, each in shop.objects("services").items()}
    assert [name for name in networks if "api" in networks[name][0]["Aliases"]] == ["shop_web"]
