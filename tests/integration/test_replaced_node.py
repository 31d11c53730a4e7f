# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A database does not start on a node that has only the name of the one with its data. cat in the task judges."""

import json

import pytest
from stories.machines import eventually

FOLDER = "/var/lib/postgresql/data"
ON_THE_HOST = "/var/lib/docker/volumes/kept/_data/rows"
DB = {"name": "kept", "image": "meshwork-lab:1", "env": {"DRAIN": "0"}, "mounts": [f"kept:{FOLDER}"], "pinned": True}


@pytest.fixture(scope="module")
def play(cluster, ansible):
    def run(name, *words, **variables):
        return ansible.playbook(f"{name}.yml", *words, "-e", json.dumps({"swarm_services": [DB], **variables}))

    run("site", "--tags", "services").succeeded()
    node, container = cluster.container("kept")
    cluster.shell(node, f"docker exec {container} sh -c 'echo first > {FOLDER}/rows'")
    yield run
    cluster.shell(cluster.manager, "docker service rm kept")
    cluster.shell(cluster.manager, "docker node ls -q | xargs -n1 docker node update --label-rm io.meshwork.swarm.pinned.kept", check=False)
    cluster.everywhere("docker ps -aq --filter name=kept | xargs -r docker rm -f; docker volume rm kept", check=False)


def rows(cluster):
    eventually(lambda: cluster.tasks("kept"), bool, 120, "the database runs")
    node, container = cluster.container("kept")
    return cluster.shell(node, f"docker exec {container} cat {FOLDER}/rows", check=False).strip()


def test_a_host_joins_again_only_with_the_data(cluster, play):
    node, _container = cluster.container("kept")
    identity = cluster.inspect("node", node)["ID"]
    cluster.shell(node, "docker swarm leave")
    eventually(lambda: cluster.inspect("node", identity)["Status"]["State"], "down".__eq__, 90, "the node is down")
    removed = play("remove_node", "--limit", f"!{node}", removal_node=identity, removal_force=True).succeeded()
    assert removed.shows(f"node {node}: it had the data of kept")
    cluster.shell(node, f"mv {ON_THE_HOST} /root/kept-rows")
    assert f"{node}: after its join, service kept would start there empty" in play("site").refused()
    assert cluster.shell(node, "docker info --format '{{.Swarm.LocalNodeState}}'").strip() == "inactive"
    cluster.shell(node, f"mv /root/kept-rows {ON_THE_HOST}")
    play("site").succeeded()
    assert rows(cluster) == "first"
