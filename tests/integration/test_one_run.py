# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""If a run is killed, its modules end on the hosts, and release the lock of the swarm."""

import json
from collections.abc import Iterator

import pytest
from stories.machines import Machines, eventually
from stories.playing import Ansible

SERVICE = "story-stuck"
LOCK = "meshwork.swarm.lock"


@pytest.fixture
def stuck(cluster: Machines) -> Iterator[Machines]:
    """A service that no node can run, so that a module waits for its tasks."""
    placement = "--no-resolve-image --constraint node.labels.story==none"
    cluster.shell(cluster.manager, f"docker service create --detach --name {SERVICE} {placement} meshwork-lab:1 /serve")
    yield cluster
    cluster.shell(cluster.manager, f"docker service rm {SERVICE}")


def replicas(cluster: Machines) -> int:
    return int(cluster.inspect("service", SERVICE)["Spec"]["Mode"]["Replicated"]["Replicas"])


def running_module(cluster: Machines) -> str:
    """The process ID of the module. Its command line is only the interpreter, since Ansible sends the module through stdin."""
    return cluster.shell(cluster.manager, "pgrep --exact --full /usr/bin/python3", check=False).strip()


def test_the_module_of_a_killed_run_ends_and_the_next_run_starts(stuck: Machines, ansible: Ansible) -> None:
    words = json.dumps({"scale_services": {SERVICE: 3}})
    ansible.playbook("scale.yml", "-e", words, kill_when=lambda: replicas(stuck) == 3 and bool(running_module(stuck)))
    eventually(lambda: running_module(stuck), lambda process: not process, 15, "the module ends on the manager")
    assert not stuck.shell(stuck.manager, f"docker config ls --quiet --filter name={LOCK}").strip()
    following = ansible.module(stuck.manager, "services", {"services": [{"name": SERVICE, "replicas": 2}], "wait": False}).succeeded()
    assert following.only.changed and replicas(stuck) == 2
