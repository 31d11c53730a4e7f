# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Several pipelines deploy at the same time, one of them as a user without sudo."""

import json
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from stories.machines import Machines, eventually
from stories.playing import Ansible, Run

COMPOSE = """
services:
  web:
    image: meshwork-lab:1
    environment: {RELEASE: "${RELEASE}"}
    deploy: {replicas: 2, update_config: {delay: "${DELAY}"}}
"""
USER = "story-deploy"


@pytest.fixture
def team(cluster: Machines) -> Iterator[Machines]:
    """The manager has a user in the group docker, without sudo."""
    create = f"useradd -m -G docker -p '*' {USER} && cp -r /root/.ssh /home/{USER} && chown -R {USER} /home/{USER}"
    cluster.shell(cluster.manager, create)
    yield cluster
    cluster.shell(cluster.manager, f"docker stack rm story-slow story-shop; userdel --force --remove {USER}", check=False)


def test_other_stacks_pass_a_slow_deploy_and_the_same_stack_waits(team: Machines, ansible: Ansible, tmp_path: Path) -> None:
    compose = tmp_path / "compose.yml"
    compose.write_text(COMPOSE)

    def deploy(stack: str, release: str, delay: str = "0s", **variables: object) -> Run:
        variables.update(stack=stack, file=str(compose), stack_options={"env": {"RELEASE": release, "DELAY": delay}})
        return ansible.playbook("stack.yml", "-e", json.dumps(variables), timeout=600)

    def environment(stack: str) -> list[str]:
        return list(team.inspect("service", f"{stack}_web")["Spec"]["TaskTemplate"]["ContainerSpec"]["Env"])

    deploy("story-slow", "1").succeeded()
    deploy("story-shop", "1").succeeded()
    with ThreadPoolExecutor() as pipelines:
        slow = pipelines.submit(deploy, "story-slow", "2", "30s")
        eventually(lambda: environment("story-slow"), lambda seen: seen == ["RELEASE=2"], 120, "the slow update")
        following = pipelines.submit(deploy, "story-slow", "3")
        shop = deploy("story-shop", "2", ansible_user=USER, ansible_become=False).succeeded()
        slow.result().succeeded()
        assert following.result().succeeded().shows("Waiting for another run: stack story-slow")
    assert not shop.shows("Waiting for another run")
    assert (environment("story-slow"), environment("story-shop")) == (["RELEASE=3"], ["RELEASE=2"])
    assert not team.shell(team.manager, "docker config ls --quiet --filter name=meshwork.swarm.lock").strip()
