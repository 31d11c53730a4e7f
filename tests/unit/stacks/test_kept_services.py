# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What rollback_all leaves running beside a new service with a volume."""

from __future__ import annotations

from .test_releases import REGISTRY, WEB, Shop, shop

__all__ = ["shop"]
HERE = {"placement": {"constraints": ["node.role == manager"]}}
DB = {"image": f"{REGISTRY}/db:1", "volumes": ["data:/data"], "deploy": {**HERE, "replicas": 1}}


def fail_release(shop: Shop, before: dict, after: dict, broken: str) -> tuple[str, list[str]]:
    volumes = {"volumes": {"data": {}, "data2": {}}}
    shop.entry = {"on_failure": "rollback_all"}
    shop.compose = {"services": {"web": WEB, **before}, **volumes}
    shop.deploy()
    shop.compose = {"services": {"web": WEB, **after}, **volumes}
    shop.engine.managed().failing[f"{REGISTRY}/{broken}"] = 1
    result = shop.apply("2")
    assert result["failed"]
    specs = [each["Spec"] for each in shop.engine.get("/services")]
    return result["msg"], sorted(spec["Name"] for spec in specs if spec["Mode"]["Replicated"]["Replicas"])


def test_a_successor_with_the_name_of_the_old_database_as_its_alias(shop: Shop) -> None:
    db2 = {**DB, "volumes": ["data2:/data"], "networks": {"default": {"aliases": ["shop_db"]}}}
    message, running = fail_release(shop, {"db": DB}, {"db": {**DB, "deploy": {**HERE, "replicas": 0}}, "db2": db2}, "web:2")
    assert running == ["shop_db", "shop_web"], message


def test_a_successor_without_data_does_not_run_beside_the_old_service(shop: Shop) -> None:
    old, new = {"image": f"{REGISTRY}/billing:1", "deploy": {"replicas": 1}}, {"image": f"{REGISTRY}/billing:2"}
    message, running = fail_release(shop, {"cron": old}, {"cron": {**old, "deploy": {"replicas": 0}}, "cron2": new, "cache": DB}, "web:2")
    assert "shop_cron" in running and "shop_cron2" not in running, message


def test_the_broken_new_service_without_data_is_removed(shop: Shop) -> None:
    message, running = fail_release(shop, {}, {"api": {"image": f"{REGISTRY}/api:2"}, "cache": DB}, "api:2")
    assert "shop_api" not in running, message
