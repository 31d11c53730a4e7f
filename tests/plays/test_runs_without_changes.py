# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs of site that must change nothing: the plan of a new swarm, a host with another swarm, and mistakes in several areas."""

import json
from collections.abc import Mapping
from typing import Any

import pytest
import yaml
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call

from plays.hosts import Host
from plays.runner import CHECKOUT
from plays.scenarios import TREE, Ended, Stage, play_scenario

pytestmark = [pytest.mark.playbook, pytest.mark.programs("unshare", "nsenter", "ip", "nft", "iptables-nft", "ipset")]
LAB = yaml.safe_load((CHECKOUT / "inventories/lab/group_vars/swarm.yml").read_text())
WEB = {"name": "web", "image": "web:1", "publish": ["8080:80"]}
BUILT = {
    "swarm_settings": {"default_addr_pool": ["10.30.0.0/16"]},
    "swarm_networks": [{"name": "front", "subnet": "10.20.1.0/24"}],
    "swarm_services": [WEB],
}
MISTAKES = {
    "engine_daemon": ({"live-restore": True}, ("/etc/docker/daemon.json", "live-restore is true", "would not start again")),
    "swarm_published": ([{"port": 8080, "sources": ["10.0.0.300"]}], ("swarm_published[0].sources[0]", "'10.0.0.300'", "a subnet such as")),
    "swarm_settings": ({"subnet_size": 26}, ("swarm:", "subnet_size is 24, not 26", "set `subnet` on each network")),
    "swarm_networks": (
        [{"name": "other", "subnet": "10.20.1.128/25"}],
        ("network other", "overlaps 10.20.1.0/24 of network front", "Use a subnet that is free"),
    ),
    "swarm_services": ([WEB, {**WEB, "name": "other"}], ("port 8080/tcp", "services other and web", "Use different ports")),
}
"""Variables with one mistake each, and the place, the subject and the fix in their messages."""
Played = tuple[Ended, dict[str, Any]]


def play_without_a_change(stage: Stage, hosts: Mapping[str, Host], variables: Mapping[str, Any], *arguments: str) -> Played:
    """Run site, and return its plan, too. A run that ends before the plan has none."""

    def state() -> tuple[int, list[Any]]:
        rules = [[line for lines in host.rules().values() for line in lines if not line.startswith(("#", ":"))] for host in hosts.values()]
        settings = [[file.read_text() for file in host.root.glob("etc/docker/daemon.json")] for host in hosts.values()]
        # the lock of a run is a config
        return sum(not write.call.path.startswith("/configs") for write in stage.swarm.writes), [rules, settings]

    before, plan = state(), stage.project / "plan.json"
    ended = stage.play("site", variables, "-e", f"site_plan_path={plan}", *arguments)
    assert state() == before, ended.output
    return ended, json.loads(plan.read_text()) if plan.exists() else {}


def plan_the_lab(stage: Stage) -> Played:
    with stage.hosts(workers=("node2", "node3")) as hosts:
        return play_without_a_change(stage, hosts, LAB, "--check", "--diff")


def test_check_mode_shows_the_whole_of_a_new_swarm() -> None:
    ended, plan = play_scenario(TREE, plan_the_lab)

    def planned(role: str) -> list[str]:
        return [change["description"] for change in plan["changes"] if change["role"] == role]

    def places(role: str) -> set[str]:
        return {place for change in plan["changes"] if change["role"] == role for place in change["where"]}

    assert ended.returncode == 0, ended.output
    assert planned("cluster") == ["create a swarm on this host at 10.97.0.11", "join the swarm as a worker"]
    assert planned("ingress") == ["create overlay network ingress 10.20.0.0/24 (gateway 10.20.0.1)"]
    assert planned("networks") == [
        "create overlay network front 10.20.1.0/24 (gateway 10.20.1.1), attachable",
        "create overlay network back 10.20.2.0/24 (gateway 10.20.2.1), encrypted",
    ]
    assert planned("services") == [
        "create service web: meshwork-lab:1, 2 replicas, networks front back, ports 8080->8080/tcp (ingress)",
        "create service api: meshwork-lab:1, 2 replicas, networks back, endpoint mode dnsrr",
        "create service agent: meshwork-lab:1, one task per node, networks front, ports 9100->8080/tcp (host), "
        "constraints node.role == worker",
    ]
    lines = [line for role in ("cluster", "ingress", "networks", "services") for line in planned(role)]
    lines.append("all 3 hosts  allow the ports of the swarm only between its hosts")
    # the table is wrapped, also after hyphens
    assert [line for line in lines if "".join(line.split()) not in "".join(ended.output.split())] == [], ended.output
    assert places("firewall") == {"node1", "node2", "node3"}
    assert places("cluster") > {"node2", "node3"}


def add_a_worker_that_manages_a_swarm(stage: Stage) -> Played:
    with stage.hosts() as hosts:
        engine = hosts["node2"].engine
        engine.do(Call("POST", "/swarm/init", body={"AdvertiseAddr": engine.address, "ListenAddr": "0.0.0.0:2377"}))
        return play_without_a_change(stage, hosts, BUILT, "--tags", "cluster")


def test_a_worker_with_its_own_swarm_is_refused() -> None:
    ended, _plan = play_scenario(TREE, add_a_worker_that_manages_a_swarm)

    text = " ".join(ended.output.split())
    assert ended.returncode == 2 and "node2: this host manages a swarm" in text, ended.output
    assert "add node2 to the managers' group" in text and "make the host leave its swarm" in text


def make_a_mistake_in_each_area(stage: Stage) -> Played:
    with stage.hosts(workers=()) as hosts:
        stage.prepare("site", BUILT)
        return play_without_a_change(stage, hosts, {name: value for name, (value, _parts) in MISTAKES.items()})


def test_one_run_reports_the_mistakes_of_all_areas() -> None:
    ended, plan = play_scenario(TREE, make_a_mistake_in_each_area)

    assert ended.returncode == 2 and "5 problems. Nothing was changed." in ended.output, ended.output
    for _value, parts in MISTAKES.values():
        assert sum(all(part in problem for part in parts) for problem in plan["problems"]) == 1, (parts, plan["problems"])
