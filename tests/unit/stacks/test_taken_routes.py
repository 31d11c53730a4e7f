# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""After rollback_all, only the restored service has its route, in each form that the role edge knows."""

from __future__ import annotations

import pytest

from .test_releases import REGISTRY, WEB, Shop, shop

__all__ = ["shop"]
ROUTES = {
    "named": {"io.meshwork.edge.public.host": "shop.example.org"},
    "path": {"io.meshwork.edge.path": "/cart"},
    "tcp": {"io.meshwork.edge.mode": "tcp", "io.meshwork.edge.listen": "5432"},
}


def after_a_failed_release(shop: Shop, of_web: dict, of_front: dict) -> dict:
    """The services that run after a release has taken the labels from `web`, and added `front`."""
    routed, web = {"deploy": {"labels": of_front}}, {**WEB, "ports": ["8100:80"]}
    shop.entry, shop.compose = {"on_failure": "rollback_all"}, {"services": {"web": {**web, "deploy": {"labels": of_web}}}}
    shop.deploy()
    front = {"image": f"{REGISTRY}/front:2", "volumes": ["db:/data"], "ports": ["8101:80"], **routed}
    shop.compose = {"services": {"web": web, "front": front}, "volumes": {"db": {}}}
    shop.engine.managed().failing[f"{REGISTRY}/web:2"] = 1
    result = shop.apply("2")
    assert result["failed"], result["msg"]
    return shop.tags()


@pytest.mark.parametrize("labels", ROUTES.values(), ids=ROUTES)
def test_a_new_service_with_data_does_not_keep_the_route_that_it_took_over(shop: Shop, labels: dict) -> None:
    assert after_a_failed_release(shop, labels, labels) == {"shop_web": "1"}


def test_it_does_not_keep_one_of_several_host_names(shop: Shop) -> None:
    both, one = ({"io.meshwork.edge.host": names} for names in ("a.example.org, B.example.org", "b.example.org"))
    assert after_a_failed_release(shop, both, one) == {"shop_web": "1"}


def test_it_stays_with_the_same_path_of_another_host_name(shop: Shop) -> None:
    old, new = ({"io.meshwork.edge.host": name, **ROUTES["path"]} for name in ("a.example.org", "b.example.org"))
    assert after_a_failed_release(shop, old, new) == {"shop_web": "1", "shop_front": "2"}
