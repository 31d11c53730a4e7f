# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An image that is in no registry reaches all nodes before the service that uses it is updated."""

import json
from collections.abc import Iterator

import pytest
from stories.machines import Machines, eventually
from stories.playing import Ansible, Run

IMAGE = "story-shop:1"


def build(cluster: Machines, version: str) -> str:
    """Build the image on a worker, always with the same tag. Returns its reference in services."""
    node = cluster.workers[0]
    cluster.shell(node, f"docker run --name story-build --entrypoint sh meshwork-lab:1 -c 'echo {version} > /version'")
    # with the image store of containerd, `docker commit` needs the attributes security.*, which the kernel of the lab does not have
    cluster.shell(node, f"docker export story-build | docker import --change 'CMD [\"/serve\"]' - {IMAGE} && docker rm story-build")
    return f"{IMAGE}-{cluster.inspect('image', IMAGE, node)['Id'].removeprefix('sha256:')[:12]}"


def deploy(cluster: Machines, ansible: Ansible) -> Run:
    service = {"name": "story-shop", "image": IMAGE, "mode": "global", "networks": [{"name": "front"}]}
    images = {"copy": ["story-*"], "copy_from": cluster.workers[0], "prune": True}
    variables = json.dumps({"swarm_services": [service], "swarm_images": images, "swarm_secrets": [], "swarm_configs": []})
    return ansible.playbook("site.yml", "--tags", "services", "-e", variables).succeeded()


def versions(cluster: Machines) -> set[str]:
    """The versions that run, one on each node."""
    found = cluster.everywhere_stripped("docker exec $(docker ps -q --filter name=story-shop) cat /version")
    return set(found.values())


@pytest.fixture
def shop(cluster: Machines) -> Iterator[Machines]:
    yield cluster
    cluster.shell(cluster.manager, "docker service rm story-shop", check=False)
    containers = "docker ps -aq --filter name=story-"
    eventually(lambda: set(cluster.everywhere_stripped(containers).values()), lambda seen: seen == {""}, 120, "the containers are removed")
    cluster.everywhere("docker image rm --force $(docker image ls -q story-shop)", check=False)


def test_a_new_build_with_the_same_tag_is_copied_and_updates_the_service(shop: Machines, ansible: Ansible) -> None:
    first = build(shop, "one")
    assert deploy(shop, ansible).planned("services")
    assert shop.inspect("service", "story-shop")["Spec"]["TaskTemplate"]["ContainerSpec"]["Image"] == first
    assert versions(shop) == {"one"}
    assert deploy(shop, ansible).plan["changes"] == []
    second = build(shop, "two")
    deploy(shop, ansible)
    assert versions(shop) == {"two"}
    # Docker keeps the stopped containers of the first build for a rollback
    tags = "docker image ls --format '{{.Repository}}:{{.Tag}}' story-shop | sort"
    assert set(shop.everywhere_stripped(tags).values()) == {"\n".join(sorted([IMAGE, first, second]))}
    shop.shell(shop.manager, "docker service rollback --detach=false story-shop", timeout=300)
    assert versions(shop) == {"one"}
