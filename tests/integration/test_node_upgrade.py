# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbook upgrade takes three managers from Engine 26.1 to that of Debian unstable, and loses no request. It has its own lab."""

import json
import os
from collections.abc import Iterator
from pathlib import Path

import pytest
from stories.machines import LAB, LAB_NAME, PACKAGED_ENGINE, Machines, run
from stories.maintenance import assert_nothing_is_left, counted, create_single
from stories.packages import newer_packages
from stories.playing import LOGS, Ansible

NAME = os.environ.get("UPGRADE_LAB_NAME") or f"{LAB_NAME}-upgrade"
REPOSITORY = "/var/lib/story-repository"
BOOT = "cat /proc/sys/kernel/random/boot_id"


@pytest.fixture(scope="module")
def play() -> Ansible:
    return Ansible(NAME, LOGS / "node-upgrade")


@pytest.fixture(scope="module")
def swarm(play: Ansible) -> Iterator[Machines]:
    run([str(LAB), "--name", NAME, "up", "--nodes", "3", "--nics", "2", *PACKAGED_ENGINE], timeout=1200)
    machines = Machines(NAME)
    play.playbook("site.yml", managers=3).succeeded()
    create_single(machines)
    yield machines
    run([str(LAB), "--name", NAME, "down"])


@pytest.fixture(scope="module")
def offered(swarm: Machines, tmp_path_factory: pytest.TempPathFactory) -> str:
    """The version of the Engine in a repository on each host."""
    folder, status = tmp_path_factory.mktemp("repository"), tmp_path_factory.mktemp("dpkg") / "status"
    swarm.fetch(swarm.manager, "/var/lib/dpkg/status", status)
    newer_packages(folder, status, "unstable", "docker.io", "docker-cli", "containerd", "runc")
    for node in swarm.nodes:
        swarm.send(node, folder, REPOSITORY)
    swarm.everywhere(f"chmod -R a+rX {REPOSITORY}; echo 'deb [trusted=yes] file:{REPOSITORY} ./' > /etc/apt/sources.list")
    (package,) = Path(folder).glob("docker.io_*.deb")
    return package.name.split("_")[1].partition("+")[0]


def engines(swarm: Machines) -> set[str]:
    listed = swarm.shell(swarm.manager, "docker node ls --format '{{.EngineVersion}}'")
    return {version.partition("+")[0] for version in listed.split()}


def test_the_plan_refuses_a_version_that_no_repository_has(swarm: Machines, play: Ansible, offered: str) -> None:
    refused = play.playbook("site.yml", "--check", "--tags", "engine", "-e", "engine_version=99.1", managers=3).refused()
    assert "docker.io=99.1" in refused and "this host cannot install these packages" in refused
    planned = play.playbook("upgrade.yml", "--check", managers=3).succeeded()
    assert planned.shows(f"restart Docker as version {offered}") and planned.shows("because its update order is stop-first")
    assert set(swarm.everywhere_stripped("ls /var/lib/apt/lists | grep -c story || true").values()) == {"0"}


def test_the_engines_are_upgraded_and_only_one_host_reboots(swarm: Machines, play: Ansible, offered: str, figures: list[str]) -> None:
    assert engines(swarm) == {"26.1.5"}
    rebooting = swarm.nodes[-1]
    swarm.shell(rebooting, "touch /boot/vmlinuz-9.9-story")
    boots = swarm.everywhere(BOOT)
    with counted(swarm) as traffic:
        done = play.playbook("upgrade.yml", managers=3, timeout=1500).succeeded()
    figures.append(f"upgrade from 26.1.5 to {offered}, {done.seconds:.0f} s: {traffic}")
    assert engines(swarm) == {offered}
    assert [node for node, boot in swarm.everywhere(BOOT).items() if boot != boots[node]] == [rebooting]
    assert traffic.failed() == []
    assert_nothing_is_left(swarm)
    again = play.playbook("upgrade.yml", "-e", json.dumps({"engine_version": f"{offered}*"}), managers=3).succeeded()
    assert again.shows("No host needs an upgrade") and not any(result.changed for result in again.on_hosts)
