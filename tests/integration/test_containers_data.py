# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""No run parts a service from its volume, or a container from its settings. The docker CLI judges."""

import json
from collections.abc import Iterator
from typing import Any

import pytest
from stories.machines import Machines, eventually
from stories.playing import Ansible, Run

IMAGE, NODE = "meshwork-lab:1", "node2"


@pytest.fixture
def lab(cluster: Machines) -> Iterator[Machines]:
    yield cluster
    remove = "docker {0} ls -q --filter name=kept- | xargs -r docker {0} rm"
    cluster.shell(cluster.manager, remove.format("service"), check=False)
    cluster.shell(
        NODE,
        f"docker ps -aq --filter name=kept- | xargs -r docker rm -fv; {remove.format('volume')}; {remove.format('network')};"
        "rm -rf /srv/kept /etc/systemd/system/{,docker.service.wants/}meshwork-swarm-containers.service",
        check=False,
    )


def site(ansible: Ansible, *volumes: Any) -> Run:
    """Run site.yml with these volumes on one worker."""
    variables = {"kept": volumes, "swarm_volumes": f"{{{{ kept if inventory_hostname == '{NODE}' else [] }}}}"}
    return ansible.playbook("site.yml", "--tags", "volumes", "-e", json.dumps(variables))


def containers(ansible: Ansible, *entries: Any) -> Run:
    return ansible.module(NODE, "containers", {"containers": entries}, "--become")


def test_a_service_without_a_running_task_keeps_its_volume(lab: Machines, ansible: Ansible) -> None:
    create = f"docker service create -d --no-resolve-image --constraint node.hostname=={NODE} --stop-grace-period 1s"
    for name, options in (("kept-scaled", ""), ("kept-nightly", "--restart-delay 1h")):
        command = "date >>/d/m" + ("" if options else "; exec sleep 9999")
        lab.shell(lab.manager, f"{create} --name {name} {options} --mount src={name},dst=/d {IMAGE} sh -c '{command}'")
    files = "ls /var/lib/docker/volumes/kept-*/_data/m 2>/dev/null | wc -l"
    eventually(lambda: lab.shell(NODE, files).strip(), "2".__eq__, 90, "both tasks have written")
    lab.shell(lab.manager, "docker service scale -d kept-scaled=0")
    eventually(lambda: lab.shell(NODE, "docker ps -q --filter name=kept-"), "".__eq__, 60, "no task runs")
    absent = [{"name": name, "state": "absent"} for name in ("kept-scaled", "kept-nightly")]
    message = site(ansible, *absent).refused()
    assert "in use by service kept-scaled" in message and "in use by service kept-nightly" in message
    assert lab.shell(NODE, files).strip() == "2"
    lab.shell(lab.manager, "docker service rm kept-scaled kept-nightly")
    site(ansible, *absent).succeeded()
    assert lab.shell(NODE, "docker volume ls -q --filter name=kept-") == ""


def test_a_recreated_container_keeps_what_has_no_option(lab: Machines, ansible: Ansible) -> None:
    addresses = ["02:00:00:00:76:01", "02:00:00:00:76:02"]
    networks = " ".join(f"--network name=kept-{number},mac-address={each}" for number, each in enumerate(addresses))
    lab.shell(NODE, "mkdir -p /srv/kept && docker network create kept-0 && docker network create kept-1")
    lab.shell(NODE, f"docker run -d --name kept-web -e DRAIN=0 {networks} -v /srv/kept:/db:Z --tmpfs /scratch:uid=33,size=1m {IMAGE}")
    lab.shell(NODE, f"docker run -d --name kept-side --network container:kept-web --stop-timeout 1 {IMAGE} sleep 9999")
    mounts = [{"type": "bind", "source": "/srv/kept", "target": "/db", "read_only": True}, {"type": "tmpfs", "target": "/scratch"}]
    web = {"name": "kept-web", "recreate": True, "working_dir": "/www/", "mounts": [*mounts, {"source": "kept-new", "target": "/new"}]}
    side = {"name": "kept-side", "recreate": True, "working_dir": "//www/."}
    assert [containers(ansible, side, web).succeeded().only.changed for _run in range(2)] == [True, False]
    containers(ansible, {**web, "networks": [{"name": "kept-1", "aliases": ["www"]}, {"name": "kept-0"}]}).succeeded()
    inside = lab.shell(NODE, "docker exec kept-web sh -c 'pwd; stat -c %u /scratch; cat /sys/class/net/eth*/address | sort'")
    assert inside.split() == ["/www", "33", *addresses]
    assert lab.inspect("container", "kept-web", NODE)["HostConfig"]["Binds"] == ["/srv/kept:/db:ro,Z"]
