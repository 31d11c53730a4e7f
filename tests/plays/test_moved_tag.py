# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The playbooks stack and service deploy a tag that has moved, status shows it, and site does not ask for it."""

from typing import Any

import pytest
from fakes.refusal import Refusal

from plays.scenarios import TREE, Stage, play_scenario

pytestmark = [pytest.mark.playbook, pytest.mark.programs("unshare", "nsenter", "ip", "nft", "iptables-nft", "ipset")]
APP = {"swarm_settings": {"default_addr_pool": ["10.200.0.0/16"]}, "swarm_services": [{"name": "web", "image": "web:latest"}]}


def push_the_tag_again(stage: Stage) -> list[tuple[str, bool]]:
    """Return the image of the service after each run, and whether the run has asked the registry."""
    seen = []
    with stage.hosts(workers=()) as hosts:
        engine = hosts["node1"].engine
        for build, playbook, *arguments in (("one", "site"), ("two", "site"), ("two", "service", "-e", "service=web")):
            engine.distribution.builds["web:latest"] = build
            engine.distribution.asked.clear()
            stage.prepare(playbook, APP, *arguments)
            (web,) = engine.get("/services")
            seen.append((web["Spec"]["TaskTemplate"]["ContainerSpec"]["Image"], bool(engine.distribution.asked)))
    return seen


def test_only_a_deploy_follows_a_moved_tag() -> None:
    (built, _asked), (kept, site_has_asked), (deployed, _asked) = play_scenario(TREE, push_the_tag_again)
    assert built.startswith("web:latest@sha256:") and kept == built and not site_has_asked
    assert deployed.startswith("web:latest@sha256:") and deployed != built


QUICK = ("--skip-tags", "firewall,host,engine")
SHOP = {
    "web": {"image": "shop:${TAG}"},
    "worker": {"image": "shop:${TAG}", "volumes": ["uploads:/uploads"]},
    "db": {"image": "postgres:17", "volumes": ["db:/var/lib/postgresql/data"]},
}


def shop_with(tag: str) -> dict[str, Any]:
    stack = {"name": "shop", "files": ["shop.yml"], "env": {"TAG": tag}, "keep_env": ["TAG"]}
    login = {"server": "docker.io", "username": "ci", "password": "planted-password"}
    return {"swarm_settings": APP["swarm_settings"], "swarm_stacks": [stack], "swarm_registries": [login]}


def release_a_shop(stage: Stage) -> dict[str, tuple[int, str, dict[str, str]]]:
    """Return the exit code and the output of each run, and the images after it."""
    seen = {}
    with stage.hosts(workers=()) as hosts:
        engine = hosts["node1"].engine
        registry = engine.distribution

        def play(name: str, playbook: str, tag: str, *arguments: str) -> None:
            ended = stage.play(playbook, shop_with(tag), *arguments)
            specs = [service["Spec"] for service in engine.get("/services")]
            images = {spec["Name"]: spec["TaskTemplate"]["ContainerSpec"]["Image"] for spec in specs}
            seen[name] = ended.returncode, " ".join(ended.output.split()), images

        stage.write("shop.yml", {"services": SHOP, "volumes": {"uploads": None, "db": None}})
        registry.hub_has_digests, registry.passwords = True, {"planted-password"}
        play("first", "site", "2", *QUICK)
        play("pipeline", "stack", "2", "-e", "stack=shop", "-e", '{"stack_options": {"env": {"TAG": "3"}}}')
        registry.builds.update({"shop:3": "pushed again", "postgres:17": "pushed again"})
        registry.asked.clear()
        play("status of all", "status", "2")
        assert registry.asked == []
        play("status", "status", "2", "-e", "stack=shop", "-vvv")
        play("same tag", "stack", "2", "-e", "stack=shop")
        play("git", "stack", "4", "-e", "stack=shop")
        registry.error = Refusal(429, "toomanyrequests: You have reached your pull rate limit")
        play("limited", "stack", "4", "-e", "stack=shop")
    return seen


def test_each_release_of_a_stack_arrives_or_fails() -> None:
    seen = play_scenario(TREE, release_a_shop)
    assert [name for name, (code, _output, _images) in seen.items() if code] == ["limited"], seen
    output = {name: run[1] for name, run in seen.items()}
    before, after, last = (seen[name][2] for name in ("pipeline", "same tag", "git"))
    assert "each request counts as a pull" in output["status of all"]
    assert output["status"].count("(the tag has moved)") >= 3 and "planted" not in output["status"]
    assert after["shop_web"] == after["shop_worker"] != before["shop_web"] and after["shop_db"] == before["shop_db"]
    assert "keep_env keeps TAG=3" in output["same tag"] and "service shop_db: it is a database" in output["same tag"]
    assert "Warning" not in output["same tag"]
    assert last["shop_web"].startswith("shop:4@")
    assert "it is not known whether the tag shop:4 has moved" in output["limited"]
