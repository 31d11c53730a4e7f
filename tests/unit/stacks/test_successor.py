# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""After rollback_all, a new service does not run beside the one that it was to replace."""

from __future__ import annotations

from .test_releases import REGISTRY, WEB, Shop, shop

__all__ = ["shop"]
HERE = {"placement": {"constraints": ["node.role == manager"]}}


def fail_release(shop: Shop, before: dict, after: dict) -> tuple[dict, dict]:
    volumes = {"volumes": {"data": {}, "data2": {}}}
    shop.entry = {"on_failure": "rollback_all"}
    shop.compose = {"services": {"web": WEB, **before}, **volumes}
    shop.deploy()
    shop.compose = {"services": {"web": WEB, **after}, **volumes}
    shop.engine.managed().failing[f"{REGISTRY}/web:2"] = 1
    result = shop.apply("2")
    assert result["failed"] and "shop_db2" in result["msg"], result["msg"]
    return result, {each["Spec"]["Name"]: each["Spec"] for each in shop.engine.get("/services")}


def test_two_databases_do_not_write_to_one_volume(shop: Shop) -> None:
    db = {"image": f"{REGISTRY}/db:1", "volumes": ["data:/data"], "deploy": {**HERE, "replicas": 1}}
    result, specs = fail_release(shop, {"db": db}, {"db": {**db, "deploy": {**HERE, "replicas": 0}}, "db2": db})
    writers = [name for name, spec in specs.items() if "db" in name and spec["Mode"]["Replicated"]["Replicas"]]
    assert writers == ["shop_db"], result["msg"]


def test_two_databases_do_not_answer_to_one_name(shop: Shop) -> None:
    named = {"networks": {"default": {"aliases": ["database"]}}}
    db = {"image": f"{REGISTRY}/db:1", "volumes": ["data:/data"], "deploy": HERE}
    db2 = {**db, "volumes": ["data2:/data"], **named}
    result, specs = fail_release(shop, {"db": {**db, **named}}, {"db": db, "db2": db2})
    owners = [name for name, spec in specs.items() if "database" in spec["TaskTemplate"]["Networks"][0]["Aliases"]]
    assert owners == ["shop_db"], result["msg"]
