# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A run names each port that it has published and that curl cannot reach. The program of the lab's image listens on 8080."""

import json
import re

import pytest

WRONG_TARGET = "does not answer: the program listens on 8080/tcp, not on 80/tcp"
OBJECTS = ("--tags", "services,containers")


def service(name, node, *ports, **options):
    placement = {"constraints": [f"node.hostname=={node}"]}
    return {"name": f"new-{name}", "image": "meshwork-lab:1", "placement": placement, "publish": list(ports), **options}


def in_host_mode(published, target):
    return {"published_port": published, "target_port": target, "mode": "host"}


def variables(*services, **others):
    return "-e", json.dumps({"swarm_services": services, **others})


def answers(cluster, node, port):
    return cluster.curl(f"http://{cluster.addresses[node]}:{port}/") is not None


@pytest.fixture(autouse=True)
def removed_afterwards(cluster):
    yield
    cluster.shell(cluster.manager, "docker service ls --quiet --filter name=new- | xargs -r docker service rm")
    cluster.everywhere("docker rm --force new-single 2>/dev/null", check=False)


def test_the_last_lines_name_the_ports_that_curl_cannot_reach(cluster, ansible):
    worker = cluster.workers[0]
    services = [
        service("right", worker, "8001:8080"),
        service("here", cluster.manager, "8002:80"),
        service("there", worker, "8005:80"),
        service("two", worker, in_host_mode(8003, 80), in_host_mode(8004, 8080)),
    ]
    container = {"name": "new-single", "image": "meshwork-lab:1", "publish": ["8006:80", "8007:8080"]}
    containers = f"{{{{ {[container]} if inventory_hostname == '{worker}' else [] }}}}"
    optional = variables(*services, swarm_containers=containers, swarm_require_answer=False)
    output = ansible.playbook("site.yml", *OBJECTS, *optional).succeeded().output
    last_lines = output.rpartition("Ports: ")[2]
    ports = range(8001, 8008)
    dead = [port for port in ports if not answers(cluster, worker, port)]
    assert [port for port in ports if f"port {port}/tcp" in last_lines] == dead == [8002, 8003, 8005, 8006], output
    assert last_lines.count(WRONG_TARGET) == 4
    # only where another port answers
    offered = re.findall(r'give \w+ (\S+) the label meshwork.swarm.untested-ports: "(\d+)"', last_lines)
    assert offered == [("new-single", "8006"), ("new-two", "8003")]


def test_a_required_port_that_does_not_answer_is_rolled_back(cluster, ansible):
    def deploy(*ports, **options):
        entry = service("web", cluster.workers[0], *ports, failure_timeout=15, **options)
        return ansible.playbook("service.yml", "-e", "service=new-web", *variables(entry))

    assert not deploy("8001:8080").succeeded().shows("of service new-web does not answer")
    failed = deploy("8001:8080", "8002:80", on_failure="rollback")
    assert failed.returncode and WRONG_TARGET in failed.output and "Rolled back: new-web" in failed.output, failed.output
    assert [port["PublishedPort"] for port in cluster.inspect("service", "new-web")["Endpoint"]["Ports"]] == [8001]
    assert all(answers(cluster, node, 8001) for node in cluster.nodes)
