# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A drain, an old failure and a bad release stop no other deploy, and a failed run says what it has applied."""

import pytest
from fakes import documents

from .scenarios import TREE, Ended, Stage, play_scenario
from .workload import Workload

pytestmark = [pytest.mark.playbook, pytest.mark.programs("unshare", "nsenter", "ip", "nft", "iptables-nft", "ipset")]
SHOP = {"swarm_stacks": [{"name": "shop", "files": ["shop.yml"]}], "swarm_wait_timeout": 40}


def write_shop(stage: Stage, tag: int, **others: object) -> None:
    stage.write("shop.yml", {"services": {"web": {"image": f"web:{tag}", "ports": ["8080:80"]}, **others}, "volumes": {"cache": None}})


def unverified(stage: Stage) -> list[str]:
    configs = stage.swarm.engines["node1"].managed().configs.values()
    return [name for config in configs for name in config["Spec"]["Labels"].get("io.meshwork.swarm.unproved", "").split()]


def deploy_beside_an_old_crash_loop(stage: Stage) -> tuple[Ended, list[str], Ended]:
    variables = {**SHOP, "swarm_services": [{"name": "bad", "image": "bad:1"}]}
    with stage.hosts(workers=()):
        write_shop(stage, 1)
        stage.prepare("site", variables)
        swarm = stage.swarm.engines["node1"].managed()
        (task,) = [task for task in swarm.tasks if task["Spec"]["ContainerSpec"]["Image"].startswith("bad:")]
        documents.start_task(task, 1)
        write_shop(stage, 2)
        site = stage.play("site", variables, "--tags", "services,stacks")
        left = unverified(stage)
        swarm.failing["web:3"] = 1
        write_shop(stage, 3)
        return site, left, stage.play("stack", {**variables, "swarm_wait_timeout": 2}, "-e", "stack=shop")


def test_site_completes_its_work_beside_an_old_crash_loop_and_a_failed_run_says_what_it_has_applied() -> None:
    site, left, failed = play_scenario(TREE, deploy_beside_an_old_crash_loop)

    result = site.output.partition("Result: ")[2]
    assert site.returncode and "Timed out" not in site.output and left == [], site.output[-3000:]
    assert "update service shop_web" in result and "Service bad has failed" in result, site.output[-3000:]
    result = failed.output.partition("Result: ")[2]
    assert failed.returncode and result.startswith("Not complete: the run has failed."), failed.output[-3000:]
    assert "update service shop_web" in result and "changed=1" in result and "meshwork.swarm.rollback -e stack=shop" in failed.output


def retry_a_release_that_crashes(stage: Stage) -> list[Ended]:
    bad = {"name": "bad", "image": "bad:1", "publish": ["8081:80"]}
    with stage.hosts(workers=()):
        stage.prepare("site", {})
        stage.swarm.engines["node1"].managed().failing["bad:1"] = 1
        runs = [{"swarm_services": [bad], "swarm_wait_timeout": 2}, {"swarm_services": [bad]}]
        runs.append({"swarm_services": [bad, {"name": "web", "image": "web:1"}]})
        return [stage.play("site", variables, "--tags", "services") for variables in runs]


def test_a_crash_loop_that_began_with_a_release_fails_site_once_and_without_a_wait() -> None:
    _first, unchanged, beside_a_change = play_scenario(TREE, retry_a_release_that_crashes)

    for ended in (unchanged, beside_a_change):
        assert ended.returncode and ended.output.count("Service bad has failed") == 1, ended.output[-3000:]
        assert "Timed out" not in ended.output and "Waiting for up to" not in ended.output, ended.output[-3000:]
    assert "changed=0" in unchanged.output


def drain_the_node_of_a_cache(stage: Stage) -> tuple[list[Ended], list[str]]:
    cache = {"image": "redis:7", "volumes": ["cache:/data"]}
    drained = {**SHOP, "swarm_availability": "{{ 'drain' if inventory_hostname == 'node2' else 'active' }}"}
    with stage.hosts(kind=Workload):
        write_shop(stage, 1, cache=cache)
        stage.prepare("site", SHOP)
        refused = stage.play("site", drained, "--tags", "nodes")
        accepted = stage.play("site", drained, "--tags", "nodes", "-e", "swarm_allow_interruption=true")
        write_shop(stage, 2, cache=cache)
        deployed = stage.play("stack", drained, "-e", "stack=shop")
        left = unverified(stage)
        return [refused, accepted, deployed, stage.play("site", drained, "--tags", "stacks", "-e", "site_fail_on_changes=true")], left


def test_a_drain_asks_before_it_stops_a_service_and_then_blocks_no_deploy() -> None:
    (refused, *passed), left = play_scenario(TREE, drain_the_node_of_a_cache)

    assert refused.returncode and "the drain of node2 would stop it, because it is pinned" in refused.output, refused.output[-3000:]
    for ended in passed:
        assert ended.returncode == 0, ended.output[-3000:]
    assert "does not wait" not in passed[1].output and left == []
