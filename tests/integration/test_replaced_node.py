# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A database does not start on a node that has only the name of the one with its data. cat in the task judges."""

import json

import pytest
from stories.machines import eventually

FOLDER = "/var/lib/postgresql/data"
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


def lose(cluster, play):
    """Take the node of the database out of the swarm. Returns the node, and the run that has removed it."""
    node, _container = cluster.container("kept")
    identity = cluster.inspect("node", node)["ID"]
    cluster.shell(node, "docker swarm leave")
    eventually(lambda: cluster.inspect("node", identity)["Status"]["State"], "down".__eq__, 90, "the node is down")
    return node, play("remove_node", "--limit", f"!{node}", removal_node=identity, removal_force=True).succeeded()


def test_a_rollback_after_a_move_does_not_return_to_the_old_copy(cluster, play):
    old, _container = cluster.container("kept")
    new = next(node for node in cluster.workers if node != old)
    play("move_volume", move_volume_service="kept", move_volume_node=new).succeeded()
    cluster.shell(new, "echo second >> /var/lib/docker/volumes/kept/_data/rows")
    cluster.shell(cluster.manager, "docker service rollback kept", timeout=120)
    deploy = play("service", service="kept", swarm_services=[{**DB, "replicas": 1}])
    assert deploy.refused() and deploy.shows(f"pinned to {old}, but a restore or a move has put its data on {new}")
    cluster.shell(cluster.manager, "docker service rollback kept", timeout=120)
    assert rows(cluster).split() == ["first", "second"]


def test_a_host_that_has_the_data_joins_again(cluster, play):
    before = rows(cluster)
    node, removed = lose(cluster, play)
    assert removed.shows(f"node {node}: it had the data of kept")
    assert not play("site", "--tags", "cluster,nodes,services").succeeded().shows("has no data in")
    assert rows(cluster) == before != ""


def test_a_host_without_the_data_joins_only_if_the_loss_is_accepted(cluster, play):
    node, _removed = lose(cluster, play)
    cluster.shell(node, "docker ps -aq --filter name=kept | xargs -r docker rm -f; docker volume rm kept")
    try:
        assert f"{node}: after its join, service kept would start there empty" in play("site").refused()
        assert cluster.shell(node, "docker info --format '{{.Swarm.LocalNodeState}}'").strip() == "inactive"
    finally:
        play("site", nodes_accept_data_loss=["kept"]).succeeded()
    assert "first" not in rows(cluster)
