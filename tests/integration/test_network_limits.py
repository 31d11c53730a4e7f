# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Networks that Docker accepts, and then hides or cannot serve. The docker CLI and wget in a task judge."""

import json

import pytest


@pytest.fixture
def site(cluster, ansible):
    def run(**variables):
        values = {"swarm_services": [], "swarm_networks": [], **variables}
        return ansible.playbook("site.yml", "--tags", "networks,services", "-e", json.dumps(values))

    yield run
    cluster.shell(cluster.manager, "docker service rm limit", check=False)
    gone = "for n in $(seq 30); do docker ps -aq --filter name=limit | grep -q . || break; sleep 1; done"
    cluster.everywhere(gone)
    cluster.shell(cluster.manager, "docker network rm limit", check=False)


def service(**options):
    return {"name": "limit", "image": "meshwork-lab:1", "env": {"DRAIN": "0"}, "networks": ["limit"], **options}


def test_ipv6_on_an_overlay_network(cluster, ansible, site):
    dual = {"name": "limit", "enable_ipv6": True, "subnets": ["10.21.0.0/24", "fd00:21::/64"]}
    if int(cluster.engine_versions()[0].partition(".")[0]) < 27:
        assert site(swarm_networks=[dual]).succeeded().shows("before a manager runs one of these versions")
        return
    cluster.shell(cluster.manager, "docker network create -d overlay --ipv6 --subnet 10.21.0.0/24 --subnet fd00:21::/64 limit")
    waited = site(swarm_networks=[dual], networks_wait_timeout=15)
    assert "Docker reports" in waited.refused() and "fd00:21::" in waited.refused()
    assert ansible.playbook("doctor.yml").shows("fd00:21::")
    cluster.shell(cluster.manager, "docker network rm limit")

    site(swarm_networks=[{**dual, "subnets": ["10.21.1.0/24"]}], swarm_services=[service(mode="global")]).succeeded()
    node, container = cluster.container("limit")
    assert cluster.shell(node, f"docker exec {container} timeout 10 wget -qO- limit:8080")


def test_a_virtual_ip_in_another_subnet_than_the_load_balancer(cluster, ansible, site):
    network = {"name": "limit", "subnets": ["10.26.0.0/29", "10.26.1.0/29", "10.26.2.0/29"]}
    run = site(swarm_networks=[network], swarm_services=[service(replicas=6)]).succeeded()
    assert run.shows("it has several subnets, so the virtual IP of limit")
    ask = "for task in $(docker ps -q --filter name=limit); do docker exec $task timeout 4 wget -qO- limit:8080 || echo silent; done"
    # Docker chooses the subnet of each address at random, and rarely puts all that matter into one
    dead = "silent" in "".join(cluster.everywhere(ask).values())
    print("the virtual IP is", "dead" if dead else "alive")
    assert bool(ansible.playbook("verify.yml").returncode) == dead
    assert ansible.playbook("doctor.yml").shows("F147 swarm: network limit") == dead
