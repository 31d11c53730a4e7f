# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A service with one replica behind a real Traefik. LAB_PROGRAMS is the folder with the program traefik."""

import json
from collections.abc import Iterator
from pathlib import Path

import pytest
from stories import registry
from stories.machines import Machines, eventually
from stories.playing import Ansible
from stories.watching import polled

pytestmark = pytest.mark.skipif(not registry.PROGRAMS, reason="set LAB_PROGRAMS to a folder with the program traefik")
FILES = Path(__file__).with_name("traefik")
PORT = 8300
GAP = "Traefik sends requests to a stopped task"


def site(version: int) -> tuple[str, ...]:
    stacks = [
        {"name": "proxy", "files": [str(FILES / "proxy.yml")]},
        {"name": "shop", "files": [str(FILES / "shop.yml")], "env": {"VERSION": str(version)}},
    ]
    variables = {"swarm_stacks": stacks, "engine_daemon": {"registry-mirrors": [registry.MIRROR]}}
    return "site.yml", "--tags", "engine,stacks", "-e", json.dumps(variables)


def wait_for(swarm: Machines, version: int) -> None:
    url = f"http://{swarm.addresses[swarm.manager]}:{PORT}/"
    eventually(lambda: swarm.curl(url) or "", lambda text: text.endswith(f"version {version}"), 120, "Traefik serves the version")


@pytest.fixture(scope="module")
def swarm(cluster: Machines, ansible: Ansible) -> Iterator[Machines]:
    registry.serve(cluster, "traefik")
    try:
        ansible.playbook(*site(1), timeout=900).succeeded()
        wait_for(cluster, 1)
        yield cluster
    finally:
        cluster.shell(cluster.manager, "docker stack rm proxy shop")
        ansible.playbook(*registry.REMOVE_MIRROR).succeeded()


def test_with_lbswarm_an_update_and_a_reboot_lose_no_request(swarm: Machines, ansible: Ansible, figures: list[str]) -> None:
    vip = swarm.inspect("service", "shop_pages")["Endpoint"]["VirtualIPs"][0]["Addr"].partition("/")[0]
    node, container = swarm.container("proxy_traefik")
    servers = f"docker exec {container} wget -q -O - http://127.0.0.1:8080/api/http/services/web@swarm"
    eventually(lambda: swarm.shell(node, servers), lambda text: f"//{vip}:" in text, 60, "Traefik uses the virtual IP")
    runs = []
    with polled(swarm, [PORT], timeout=5, nodes=[swarm.manager]) as answers:
        runs.append(ansible.playbook(*site(2)).succeeded())
        wait_for(swarm, 2)
        runs.append(ansible.playbook("reboot.yml", "--limit", *swarm.tasks("shop_pages").values(), timeout=900).succeeded())
    figures.append(f"behind Traefik with lbswarm, an update and a reboot: {answers.failed} of {answers.total} requests failed")
    assert answers.failed == 0 and answers.total > 100
    assert not any(done.shows(GAP) for done in runs)
