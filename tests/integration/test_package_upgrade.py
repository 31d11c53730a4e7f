# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbook upgrade installs a newer package of containerd on the workers, while a client works. dpkg and curl judge.

Unlike the Engine in test_node_upgrade.py, this package can also change under the dockerd of LAB_ENGINE, so the story needs no new lab.
"""

from collections.abc import Iterator

import pytest
from stories.machines import Machines, eventually
from stories.maintenance import assert_nothing_is_left, counted, create_single
from stories.packages import next_package
from stories.playing import Ansible
from stories.watching import PATIENT

PACKAGE = "containerd"
REPOSITORY, SOURCE = "/var/lib/story-upgrade", "/etc/apt/sources.list.d/story-upgrade.list"
VERSION = f"dpkg-query --show --showformat '${{Version}}' {PACKAGE}"
PROCESS = f"systemctl show {PACKAGE} --property MainPID --value"


@pytest.fixture(scope="module")
def offered(cluster: Machines, tmp_path_factory: pytest.TempPathFactory) -> Iterator[str]:
    """The version that only the workers can install."""
    folder, status = tmp_path_factory.mktemp("repository"), tmp_path_factory.mktemp("dpkg") / "status"
    cluster.fetch(cluster.workers[0], "/var/lib/dpkg/status", status)
    version = next_package(folder, status, PACKAGE, cluster.shell(cluster.workers[0], VERSION))
    for node in cluster.workers:
        cluster.send(node, folder, REPOSITORY)
    cluster.everywhere(f"chmod -R a+rX {REPOSITORY}; echo 'deb [trusted=yes] file:{REPOSITORY} ./' >{SOURCE}", cluster.workers)
    create_single(cluster, "--constraint node.role==worker")
    yield version
    cluster.everywhere(f"rm -r {REPOSITORY} {SOURCE}", cluster.workers)
    cluster.shell(cluster.manager, "docker service rm single")
    eventually(cluster.serve_as_defined, bool, 300, "the services of the inventory run")


def test_the_workers_run_the_newer_package(cluster: Machines, ansible: Ansible, offered: str, figures: list[str]) -> None:
    versions, processes = cluster.everywhere(VERSION), cluster.everywhere(PROCESS)
    with counted(cluster, timeout=PATIENT) as traffic:
        done = ansible.playbook("upgrade.yml", timeout=1800).succeeded()
    figures.append(f"upgrade of {PACKAGE} on two workers, {done.seconds:.0f} s: {traffic}")
    assert cluster.everywhere(VERSION) == {**versions, **dict.fromkeys(cluster.workers, offered)}
    assert [node for node, process in cluster.everywhere(PROCESS).items() if process != processes[node]] == cluster.workers
    assert sorted(traffic.drained()) == cluster.workers
    assert traffic.failed() == []
    assert_nothing_is_left(cluster)
