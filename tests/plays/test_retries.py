# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A release that does not answer fails each retry, in each way to deploy it."""

import pytest
from fakes.releases import http_server

from plays.hosts import run
from plays.ports import DEAD_TARGET
from plays.scenarios import TREE, Ended, Stage, play_scenario

pytestmark = [pytest.mark.playbook, pytest.mark.programs("unshare", "nsenter", "ip", "nft", "iptables-nft", "ipset")]
ROLE = [{"hosts": "swarm", "gather_facts": False, "roles": ["meshwork.swarm.services"]}]


def web(target: int) -> dict:
    return {"swarm_services": [{"name": "web", "image": "web:1", "publish": [f"8080:{target}"], "failure_timeout": 1}]}


def deploy_a_dead_port_and_correct_it(stage: Stage) -> list[Ended]:
    with stage.hosts(workers=()):
        failed = [stage.play("site", web(DEAD_TARGET)), stage.play("site", web(DEAD_TARGET)), stage.play(ROLE, web(DEAD_TARGET))]
        return [*failed, stage.play("service", web(80), "-e", "service=web"), stage.play("site", web(80))]


def test_a_dead_port_fails_until_it_is_corrected() -> None:
    *failed, corrected, converged = play_scenario(TREE, deploy_a_dead_port_and_correct_it)
    for ended in failed:
        assert ended.returncode and "port 8080/tcp of service web does not answer" in ended.output, ended.output[-1500:]
    assert corrected.returncode == 0, corrected.output[-1500:]
    assert converged.returncode == 0 and "Nothing to do" in converged.output, converged.output[-1500:]


def deploy_a_broken_stack(stage: Stage) -> list[Ended]:
    # the controller has its own network, whose loopback interface is down
    run("ip", "link", "set", "lo", "up")
    with stage.hosts(workers=()), http_server() as proxy:
        proxy.status = lambda: 503
        variables = {
            "swarm_stacks": [{"name": "shop", "files": ["shop.yml"]}],
            "swarm_checks": [{"url": f"http://127.0.0.1:{proxy.server_port}/", "stack": "shop"}],
            "swarm_compare_timeout": 2,
        }
        stage.prepare("site", {})
        stage.write("shop.yml", {"services": {"web": {"image": "web:1"}, "console": {"image": "web:1", "deploy": {"replicas": 0}}}})
        return [*(stage.play("stack", variables, "-e", "stack=shop") for _attempt in range(2)), stage.play("site", variables)]


def test_a_service_that_always_has_no_replicas_does_not_excuse_the_url_of_its_stack() -> None:
    for ended in play_scenario(TREE, deploy_a_broken_stack):
        assert ended.returncode and "503" in ended.output, ended.output[-1500:]
