# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plan refuses a release that rollback_all could not undo as a whole."""

import pytest

from .test_releases import REGISTRY, WEB, Shop, shop

__all__ = ["shop"]
OLD = "/srv/pg/data"
REFUSAL = "rollback_all cannot undo both"


def database(folder: str, replicas: int = 1) -> dict:
    deploy = {"placement": {"constraints": ["node.role == manager"]}, "replicas": replicas}
    return {"image": f"{REGISTRY}/db:1", "volumes": [f"{folder}:/data"], "deploy": deploy}


def release(shop: Shop, before: dict, after: dict, tag: str) -> str:
    """The problems of the second release."""
    shop.entry = {"on_failure": "rollback_all"}
    shop.compose = {"services": {"web": WEB, **before}}
    shop.deploy()
    shop.compose = {"services": {"web": WEB, **after}}
    return " ".join(shop.plan(tag).problems)


@pytest.mark.parametrize("folder", [OLD, f"{OLD}/", "/srv/pg", f"{OLD}/16"])
def test_the_successor_of_a_database_is_refused(shop: Shop, folder: str) -> None:
    assert REFUSAL in release(shop, {"db": database(OLD)}, {"db": database(OLD, replicas=0), "db2": database(folder)}, "1")


def test_a_new_service_with_data_that_takes_over_a_route_is_refused(shop: Shop) -> None:
    old, route = {"image": f"{REGISTRY}/api:1"}, {"deploy": {"labels": {"route": "shop.example.org"}}}
    assert REFUSAL in release(shop, {"blue": {**old, **route}}, {"blue": old, "green": database("/srv/uploads")}, "1")


def test_the_release_passes_in_two_runs(shop: Shop) -> None:
    assert "Deploy shop_db first" in release(shop, {}, {"db": database(OLD)}, "2")
    shop.deploy("1")
    shop.deploy("2")
    assert shop.tags() == {"shop_web": "2", "shop_db": "1"}


def test_the_release_passes_with_rollback_and_its_failure_leaves_the_database(shop: Shop) -> None:
    assert "`on_failure: rollback`" in release(shop, {}, {"db": database(OLD)}, "2")
    shop.entry = {"on_failure": "rollback"}
    shop.engine.managed().failing[f"{REGISTRY}/web:2"] = 1
    assert shop.apply("2")["failed"] and shop.tags() == {"shop_web": "1", "shop_db": "1"}


def test_a_new_service_without_data_is_accepted_and_removed_again(shop: Shop) -> None:
    assert not release(shop, {}, {"api": {"image": f"{REGISTRY}/api:2"}}, "2")
    shop.engine.managed().failing[f"{REGISTRY}/web:2"] = 1
    assert shop.apply("2")["failed"] and shop.tags() == {"shop_web": "1"}
