# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The edge that version 1.7.0 configured follows a removed node, a moved task and a new port. verify and doctor ask its routes."""

import json
from collections.abc import Iterator

import pytest
from stories.earlier_release import Release, has_commit
from stories.machines import Machines, eventually
from stories.playing import Ansible
from stories.requests import Requests

VERSION_1_7 = "e3ed0ce8"
EDGE = "node1"
pytestmark = pytest.mark.skipif(not has_commit(VERSION_1_7), reason="the checkout lacks the commit of version 1.7.0")


def variables(wiki_port: int, **more: object) -> tuple[str, str]:
    api = {"name": "api", "publish": [{"published_port": 8082, "target_port": 8080, "mode": "host"}]}
    wiki = {"name": "wiki", "publish": [f"{wiki_port}:8080"], "placement": {"constraints": [f"node.hostname == {EDGE}"]}}
    services = [{**each, "image": "meshwork-lab:1", "labels": {"io.meshwork.edge.host": f"{each['name']}.test"}} for each in (api, wiki)]
    return "-e", json.dumps({"swarm_services": services, "swarm_networks": [], "swarm_checks": [], **more})


def wait_for_route(machines: Machines, service: str, node: str) -> None:
    def ask() -> str | None:
        return machines.curl(f"--header Host:{service}.test http://{machines.addresses[EDGE]}/")

    eventually(ask, lambda answer: answer in machines.containers(service, node), 60, f"{service} on {node}")


def move_api(machines: Machines, node: str) -> None:
    """Let the task crash, and Docker start the next one on this node."""
    others = " ".join(name for name in machines.nodes if name != node)
    change = f"for node in {others}; do docker node update --availability %s $node || true; done"
    machines.shell(EDGE, change % "pause")
    machines.everywhere("docker ps -q --filter name=api | xargs -r docker kill", others.split())
    running = "docker service ps api --filter desired-state=running --format '{{.Node}} {{.CurrentState}}'"
    eventually(lambda: machines.shell(EDGE, running), lambda text: text.startswith(f"{node} Running"), 60, f"a task on {node}")
    machines.shell(EDGE, change % "active")


@pytest.fixture(scope="module", autouse=True)
def _old_edge(bare: None, machines: Machines, ansible: Ansible, tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
    folder = tmp_path_factory.mktemp("release")
    ansible.playbook("site.yml", *variables(8081)).succeeded()
    move_api(machines, "node3")
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("LAB_EDGE", EDGE)
        patch.setitem(ansible.environment, "LAB_EDGE", EDGE)
        Release(machines.name, folder, VERSION_1_7, {}).playbook("edge.yml").succeeded()
        wait_for_route(machines, "api", "node3")
        yield
        ansible.playbook("edge.yml", "-e", "edge_state=absent").succeeded()
    machines.leave()


def test_the_routes_follow_the_swarm(machines: Machines, ansible: Ansible, figures: list[str], monkeypatch: pytest.MonkeyPatch) -> None:
    url = f"http://{machines.addresses[EDGE]}/"
    with Requests(machines, url, "--header", "Host: wiki.test") as wiki:
        ansible.playbook("remove_node.yml", *variables(8081, removal_node="node3")).succeeded()
    figures.append(f"edge: answers of another route during the takeover and remove_node: {dict(wiki.counts)}")
    assert machines.addresses["node3"] not in machines.shell(EDGE, "cat /etc/meshwork-swarm-edge/haproxy.cfg")
    monkeypatch.setitem(ansible.environment, "LAB_WITHOUT", "node3")
    for node in ("node2", "node1"):
        move_api(machines, node)
        wait_for_route(machines, "api", node)

    with Requests(machines, url, "--header", "Host: api.test") as api, Requests(machines, url, "--header", "Host: wiki.test") as moved:
        site = ansible.playbook("site.yml", *variables(8083)).succeeded()
        wait_for_route(machines, "wiki", EDGE)
    figures.append(f"edge: answers during a change of the port: {dict(moved.counts)}, and of another route: {dict(api.counts)}")
    assert site.shows("HAProxy on node1 follows the change of wiki.test"), site.output

    machines.shell(EDGE, "docker service update -q --publish-rm published=8083,target=8080 --publish-add 8084:8080 wiki")
    verify = ansible.playbook("verify.yml", *variables(8084))
    assert verify.returncode and verify.shows("routes wiki.test 0 of 1") and verify.shows("F197"), verify.output
    assert ansible.playbook("edge.yml").succeeded().shows("wiki.test -> service wiki, port 8084 on node1, node2")
    wait_for_route(machines, "wiki", EDGE)
    assert ansible.playbook("verify.yml", *variables(8084)).succeeded().shows("routes api.test 1 of 1")
    assert set(wiki.counts) == set(api.counts) == {"200"}
