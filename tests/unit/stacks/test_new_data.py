# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A failed release of a stack does not interrupt the first start of a service with data."""

from __future__ import annotations

from .test_releases import REGISTRY, WEB, Shop, shop

__all__ = ["shop"]


def test_rollback_all_leaves_a_new_database_if_another_service_fails(shop: Shop) -> None:
    shop.entry = {"on_failure": "rollback_all"}
    shop.deploy()
    shop.compose = {"services": {"web": WEB, "db": {"image": f"{REGISTRY}/db:1", "volumes": ["db:/data"]}}, "volumes": {"db": {}}}
    shop.engine.managed().failing[f"{REGISTRY}/web:2"] = 1
    result = shop.apply("2")
    assert result["failed"] and shop.tags() == {"shop_web": "1", "shop_db": "1"}
    assert "shop_db is new and is left running" in result["msg"] and "volume shop_db" in result["msg"]
