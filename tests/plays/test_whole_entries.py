# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A swarm of the last release is taken over, and then a deleted line is a change in `site`, `stack` and a role."""

import copy
from typing import Any

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call

from plays.scenarios import LAST, TREE, VERSION_1, Stage, play_scenario

pytestmark = [pytest.mark.playbook, pytest.mark.programs("unshare", "nsenter", "ip", "nft", "iptables-nft", "ipset")]
SHORT = {"name": "admin", "image": "admin:1"}
BARE = {
    "swarm_settings": {"default_addr_pool": ["10.200.0.0/16"]},
    "swarm_stacks": [{"name": "shop", "files": ["shop.yml"]}],
    "swarm_services": [SHORT],
    "swarm_published": [],
}
FULL = {**BARE, "swarm_services": [{**SHORT, "publish": ["8081:80"]}], "swarm_published": [{"port": 8081, "sources": ["peers"]}]}
ROLES = [{"hosts": "swarm", "roles": ["meshwork.swarm.firewall", "meshwork.swarm.services"]}]
PIPELINE = [{"hosts": "swarm", "roles": [{"role": "meshwork.swarm.services", "vars": {"swarm_services": [{**SHORT, "image": "admin:2"}]}}]}]


def take_over_and_delete(stage: Stage) -> dict[str, Any]:
    stage.use(VERSION_1)
    with stage.hosts(workers=()):
        engine = stage.swarm.engines["node1"]

        def services() -> dict[str, Any]:
            return {service["Spec"]["Name"]: copy.deepcopy(service) for service in engine.get("/services")}

        def play(*arguments: Any) -> tuple[int, str, dict[str, Any]]:
            ended = stage.play(*arguments)
            return ended.returncode, " ".join(ended.output.split()), services()

        stage.write("shop.yml", {"services": {"web": {"image": "web:1"}, "worker": {"image": "worker:1"}}})
        stage.prepare("site", FULL)
        runs: dict[str, Any] = {"before": services()}
        stage.use()
        runs["unlisted port"] = play("site", BARE)
        runs["agreement"] = play("site", FULL)
        runs["pipeline"] = play(PIPELINE, FULL)
        runs["role"] = play(ROLES, BARE)
        stage.write("shop.yml", {"services": {"web": {"image": "web:1"}}})
        runs["stack"] = play("stack", BARE, "-e", "stack=shop")
        admin = services()["admin"]
        admin["Spec"]["TaskTemplate"]["ContainerSpec"]["Mounts"] = [
            {"Type": "bind", "Source": "/etc", "Target": "/hostetc", "ReadOnly": True}
        ]
        engine.do(Call("POST", f"/services/{admin['ID']}/update", {"version": admin["Version"]["Index"]}, admin["Spec"]))
        runs["drift"] = play("site", BARE, "--check", "-e", "site_fail_on_changes=true")
        return runs


def test_a_swarm_is_taken_over_without_a_loss_and_then_follows_each_deleted_line() -> None:
    runs = play_scenario(TREE, take_over_and_delete)
    for name in ("unlisted port", "pipeline"):
        code, text, services = runs[name]
        assert code and '"published_port": 8081' in text and services == runs["before"], text[-2000:]
    code, text, services = runs["agreement"]
    assert not code and services == runs["before"] and "WARNING" not in text, text[-2000:]
    code, text, services = runs["role"]
    assert not code and not services["admin"]["Spec"]["EndpointSpec"].get("Ports"), text[-2000:]
    code, text, services = runs["stack"]
    assert not code and set(services) == {"admin", "shop_web"}, text[-2000:]
    code, text, _services = runs["drift"]
    assert code and "mounts (/hostetc removed)" in text, text[-2000:]


def own_project(stage: Stage) -> dict[str, Any]:
    """The role site with group_vars beside the playbook, the role of an application, and a play with its own `vars`."""
    stage.use(LAST)
    with stage.hosts(workers=()):
        engine = stage.swarm.engines["node1"]

        def play(*variables: str) -> tuple[int, str, dict[str, Any]]:
            def entries(name: str) -> dict[str, Any]:
                return {"swarm_services": [{"name": name, "image": "web:1", "env": dict.fromkeys(variables, "1")}]}

            stage.write("group_vars/swarm.yml", entries("admin"))
            stage.write("roles/blog/meta/main.yml", {"dependencies": [{"role": "meshwork.swarm.services", "vars": entries("blog")}]})
            shop = {"hosts": "swarm", "vars": entries("shop"), "roles": ["meshwork.swarm.services"]}
            plays = [{"hosts": "swarm", "roles": ["meshwork.swarm.site", "blog"]}, shop]
            ended = stage.play(plays, {"swarm_settings": BARE["swarm_settings"]})
            services = {service["Spec"]["Name"]: copy.deepcopy(service) for service in engine.get("/services")}
            return ended.returncode, " ".join(ended.output.split()), services

        runs = {"before": play("DEBUG", "TZ")}
        stage.use()
        return {**runs, "takeover": play("DEBUG", "TZ"), "deletion": play("TZ")}


def test_a_team_deletes_a_line_in_each_place_of_its_own_project() -> None:
    runs = play_scenario(TREE, own_project)
    assert [text[-2000:] for code, text, _services in runs.values() if code] == []
    assert runs["takeover"][2] == runs["before"][2]
    _code, text, services = runs["deletion"]
    found = {name: service["Spec"]["TaskTemplate"]["ContainerSpec"]["Env"] for name, service in services.items()}
    assert found == {"admin": ["TZ=1"], "blog": ["TZ=1"], "shop": ["TZ=1"]}
    assert "inventory lacks" not in text and "WARNING" not in text, text[-2000:]
