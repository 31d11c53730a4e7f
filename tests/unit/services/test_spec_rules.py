# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a plan refuses in the spec of a service although Docker would accept it, and what it only names as an impact."""

from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.wording import describe_change

from .test_data_rule import Swarm, swarm

__all__ = ["swarm"]

Json = dict[str, Any]
WEB = {"name": "web", "image": "web:1"}


def stack(name: str, client: Json, on_proxy: tuple[str, ...] = ("db", "api"), **labels: str) -> list[Json]:
    """Return the services db and api as a stack has them: with their short names on all their networks."""
    services = []
    for short, options in (("db", {}), ("api", client)):
        networks = [f"{name}_private", *(["proxy"] if short in on_proxy else [])]
        entry = {"name": f"{name}_{short}", "image": "app:1", "labels": {"com.docker.stack.namespace": name, **labels}, **options}
        services.append({**entry, "networks": [{"name": network, "aliases": [short]} for network in networks]})
    return services


@pytest.fixture
def networks(swarm: Swarm) -> None:
    names = ("proxy", "shop_private", "staging_private", "app_private")
    assert swarm.run("networks", networks=[*({"name": name} for name in names), {"name": "sealed", "internal": True}]) == "silent"


@pytest.mark.usefixtures("networks")
@pytest.mark.parametrize(
    ("client", "is_refused"),
    [
        ({"env": {"DB_HOST": "db"}}, True),
        ({"env": {"DATABASE": "postgres://app:pw@db/shop"}}, True),
        ({"env": {"CACHE": "db:6379"}}, True),
        ({"args": ["migrate", "--host", "db"]}, True),
        ({}, False),
        ({"env": {"DB_HOST": "shop_db", "POSTGRES_DB": "db", "DB_URL": "db://db:pw@db.example.org/db"}}, False),
        ({"env": {"DB_HOST": "db"}, "replicas": 0}, False),
    ],
)
def test_a_second_stack_takes_no_name_that_a_service_uses(swarm: Swarm, client: Json, is_refused: bool) -> None:
    assert swarm.deploy(*stack("shop", client)) == "silent"
    outcome = swarm.deploy(*stack("staging", {}))
    if is_refused:
        assert outcome.startswith("refused: service shop_api:") and "would also lead to staging_db on network proxy" in outcome
        assert "pw" not in outcome
    else:
        assert outcome == "silent"


@pytest.mark.usefixtures("networks")
@pytest.mark.parametrize(("name", "kind"), [("shop", "refused"), ("app", "silent")])
def test_a_name_on_an_earlier_network_hides_the_private_one(swarm: Swarm, name: str, kind: str) -> None:
    assert swarm.deploy(*stack(name, {"env": {"DB_HOST": "db"}}, on_proxy=("api",))) == "silent"
    assert swarm.deploy(*stack("staging", {})).startswith(kind)


@pytest.mark.usefixtures("networks")
def test_an_accepted_second_target_stops_no_later_deploy(swarm: Swarm) -> None:
    client = {"env": {"DB_HOST": "db"}}
    assert swarm.deploy(*stack("shop", client)) == "silent"
    assert swarm.deploy(*stack("staging", client, **{"meshwork.swarm.accept": "db"})) == "silent"
    assert swarm.deploy(*stack("staging", client | {"image": "app:2"})) == "silent"


def test_only_a_new_flaw_is_refused_and_a_rollback_returns_to_it(swarm: Swarm) -> None:
    flawed = {"labels": {"meshwork.swarm.pinned": "true"}}
    swarm.create(WEB)
    assert swarm.deploy(WEB | flawed).startswith("refused")
    (web,) = swarm.engine.managed().services.values()
    web["Spec"]["Labels"].update(flawed["labels"])
    assert swarm.deploy(WEB | flawed | {"image": "web:2"}).startswith("warned")
    assert swarm.deploy(WEB | {"image": "web:3", "labels": {}}) == "silent"
    assert swarm.deploy({"name": "web", "_earlier_release": True}).startswith("warned")


@pytest.mark.usefixtures("networks")
@pytest.mark.parametrize(("names", "is_named"), [(["sealed"], True), (["sealed", "proxy"], False), ([], False)])
def test_the_step_says_that_a_port_gives_an_internal_service_a_route_out(swarm: Swarm, names: list[str], is_named: bool) -> None:
    entry = WEB | {"networks": [{"name": name} for name in names], "publish": [{"published_port": 8182, "target_port": 8080}]}
    for image, expected in (("web:1", is_named), ("web:2", False)):
        (step,) = swarm.run_module("services", swarm.engine, {"services": [entry | {"image": image}]})["steps"]
        assert ("route out" in step["impact"]) == expected and not swarm.run_module.warnings


@pytest.mark.parametrize(
    ("options", "hiding"),
    [
        ({"dns": {"nameservers": ["10.0.0.12"]}, "publish": [{"published_port": 8300, "target_port": 8080}]}, "ingress"),
        ({"dns": {"nameservers": ["10.0.0.12"]}, "publish": [{"published_port": 8300, "target_port": 8080, "mode": "host"}]}, ""),
        ({"dns": {"nameservers": ["10.0.0.12"]}}, ""),
        ({"dns": {"nameservers": ["10.31.0.53"]}, "networks": [{"name": "own"}]}, "own"),
        ({"dns": {"nameservers": ["10.31.1.53", "fd00::53"]}, "networks": [{"name": "own"}]}, ""),
        ({"dns": {"nameservers": ["10.32.0.53"]}, "networks": [{"name": "open"}]}, ""),
    ],
)
def test_a_nameserver_behind_an_own_subnet_is_refused(swarm: Swarm, options: Json, hiding: str) -> None:
    own = {"name": "own", "subnets": [{"subnet": "10.31.0.0/24"}]}
    assert swarm.run("networks", networks=[own, {"name": "open", "attachable": True, "subnets": [{"subnet": "10.32.0.0/24"}]}]) == "silent"
    result = swarm.run_module("services", swarm.engine, {"services": [WEB | options]})
    assert result["failed"] == bool(hiding), result
    assert not hiding or f"of network {hiding}, so the queries" in result["msg"]


def test_the_virtual_ip_of_a_service_can_be_a_nameserver(swarm: Swarm) -> None:
    assert swarm.run("networks", networks=[{"name": "own", "subnets": [{"subnet": "10.99.0.0/24"}]}]) == "silent"
    member = WEB | {"networks": [{"name": "own"}]}
    swarm.create(member | {"name": "resolver"})
    (vip,) = swarm.engine.get("/services")[0]["Endpoint"]["VirtualIPs"]
    assert vip["Addr"].startswith("10.99.0.")
    assert swarm.deploy(member | {"dns": {"nameservers": [vip["Addr"].partition("/")[0]]}}) == "silent"


def test_the_gap_of_traefik_is_an_impact_and_start_first_needs_no_word(swarm: Swarm) -> None:
    entry = WEB | {"labels": {"traefik.enable": "true"}, "update_config": {"order": "start-first"}, "publish": [{"target_port": 80}]}
    swarm.create(entry)
    (step,) = swarm.run_module("services", swarm.engine, {"services": [entry | {"image": "web:2"}]})["steps"]
    assert step["impact"].startswith("replaces 1 task; Traefik sends requests") and not swarm.run_module.warnings


def test_an_update_without_room_for_start_first_is_refused(swarm: Swarm) -> None:
    entry = WEB | {"replicas": 3, "placement": {"replicas_max_per_node": 1}, "update_config": {"order": "start-first"}}
    assert swarm.deploy(entry) == "silent"
    outcome = swarm.deploy(entry | {"image": "web:2"})
    assert outcome.startswith("refused") and "no node has room" in outcome
    assert swarm.deploy(entry | {"image": "web:2", "update_config": {"order": "stop-first"}}) == "silent"


def test_a_step_shows_digests_only_for_a_moved_tag() -> None:
    assert describe_change("image", "web:1@sha256:a", "web:2") == "image from 'web:1' to 'web:2'"
    assert describe_change("image", "web:1@sha256:a", "web:1@sha256:b") == "image from 'web:1@sha256:a' to 'web:1@sha256:b'"
