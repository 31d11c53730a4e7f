# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A deploy does not need the variables and facts that only the local networks use."""

import pytest

from plays.scenarios import LAST, TREE, Ended, Stage, play_scenario
from plays.test_harmless_plays import play, role

pytestmark = [pytest.mark.playbook, pytest.mark.programs("unshare", "nsenter", "ip", "nft", "iptables-nft", "ipset")]
both = pytest.mark.parametrize("release", [LAST, TREE])
WEB = {"name": "web", "image": "web:1"}


def deploy_without_the_variable_of_a_local_network(stage: Stage) -> Ended:
    lan = {"name": "lan", "config_only": True, "subnet": "192.168.7.0/24", "driver_opts": {"parent": "{{ lan_interface }}"}}
    with stage.hosts(workers=()):
        stage.prepare("site", {})
        # only the play for the hosts defines lan_interface
        return stage.play(play(role("services")), {"swarm_local_networks": [lan], "swarm_services": [WEB]})


@both
def test_the_role_services_needs_no_local_network(release: str) -> None:
    ended = play_scenario(release, deploy_without_the_variable_of_a_local_network)
    assert ended.returncode == 0, ended.output[-1500:]


def deploy_one_service(stage: Stage) -> Ended:
    """The interface is an extra variable or a vault variable of the runs that set up the hosts."""
    lan = {"name": "lan", "config_only": True, "subnet": "192.168.7.0/24", "driver_opts": {"parent": "{{ lan_interface }}"}}
    with stage.hosts(workers=()):
        stage.prepare("site", {})
        return stage.play("service", {"swarm_local_networks": [lan], "swarm_services": [WEB]}, "-e", "service=web")


@both
def test_the_playbook_service_needs_no_local_network(release: str) -> None:
    ended = play_scenario(release, deploy_one_service)
    assert ended.returncode == 0, ended.output[-1500:]


def deploy_without_facts(stage: Stage) -> Ended:
    parent = "{{ ansible_facts.default_ipv4.interface }}"
    lan = {"name": "lan", "config_only": True, "subnet": "192.168.7.0/24", "driver_opts": {"parent": parent}}
    with stage.hosts(workers=()):
        stage.prepare("site", {})
        tasks = [{**play(role("services"))[0], "gather_facts": False}]
        return stage.play(tasks, {"swarm_local_networks": [lan], "swarm_services": [WEB]})


@both
def test_the_role_services_needs_no_facts_for_a_local_network(release: str) -> None:
    ended = play_scenario(release, deploy_without_facts)
    assert ended.returncode == 0, ended.output[-1500:]
