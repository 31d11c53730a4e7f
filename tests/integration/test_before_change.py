# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A swarm that the single roles of docs/start/roles.md have built refuses changes that would cut SSH or its own traffic."""

import json
import os
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from stories.machines import CHECKOUT, Machines, eventually
from stories.playing import Ansible

IMAGE = "meshwork-lab:1"
ENCRYPTED = {"encrypted": True, "replace": "rolling"}
SENDER = """
import socket, sys, time
sender = socket.socket(type=socket.SOCK_DGRAM)
for _second in range(900):
    sender.sendto(b"early\\n", (sys.argv[1], 5514))
    time.sleep(1)
"""


def variables(machines: Machines, **back: Any) -> tuple[str, str]:
    """One service on the manager and the last worker, so that each move costs one update."""
    others = [f"node.hostname != {node}" for node in machines.workers[:-1]]
    api = {"name": "api", "image": IMAGE, "mode": "global", "networks": ["back"], "placement": {"constraints": others}}
    api["update_config"] = {"parallelism": 2}
    return "-e", json.dumps({"swarm_networks": [{"name": "back", "subnet": "10.20.2.0/24", **back}], "swarm_services": [api]})


def tasks_reach_each_other(machines: Machines) -> bool:
    (client,) = machines.containers("api", machines.manager)
    addresses = machines.lookup(machines.manager, client, "tasks.api")
    pages = {machines.shell(machines.manager, f"docker exec {client} wget -T 9 -qO- http://{address}:8080/") for address in addresses}
    return len(pages) == 2


def deploy(folder: Path, name: str, **service: Any) -> tuple[str, ...]:
    (folder / "compose.yml").write_text(json.dumps({"services": {"server": {"image": IMAGE, **service}}}))
    return "stack.yml", "-e", f"stack={name}", "-e", f"file={folder}/compose.yml"


@pytest.fixture(scope="module")
def own(tmp_path_factory: pytest.TempPathFactory) -> str:
    """The playbook of the manual with the single roles. The role site would only repeat the playbook site."""
    path = tmp_path_factory.mktemp("roles") / "own.yml"
    section = (CHECKOUT / "docs/start/roles.md").read_text().split("\n## Single roles\n")[1]
    path.write_text(section.split("```yaml\n")[1].partition("```")[0])
    return os.path.relpath(path, CHECKOUT / "playbooks")


@pytest.fixture(scope="module")
def swarm(bare: None, machines: Machines, ansible: Ansible, own: str) -> Iterator[Machines]:
    ansible.playbook(own, *variables(machines), timeout=900).succeeded()
    yield machines
    machines.fault("heal", machines.workers[-1])
    machines.leave()


@pytest.mark.usefixtures("bare")
def test_check_mode_needs_no_running_engine(machines: Machines, ansible: Ansible, own: str) -> None:
    machines.everywhere("systemctl stop docker.socket docker")
    try:
        done = ansible.playbook(own, "--check", *variables(machines), timeout=900).succeeded()
        assert any("create service api" in text for result in done.of("_phases") for text in result.description)
        assert set(machines.everywhere_stripped("systemctl is-active docker || true").values()) == {"inactive"}
    finally:
        machines.everywhere("systemctl start docker")


def test_a_stack_cannot_take_ssh(swarm: Machines, ansible: Ansible, tmp_path: Path) -> None:
    worker = swarm.workers[-1]
    swarm.shell(worker, "systemd-run --collect --unit other-server systemd-socket-activate --listen 8099 true")
    try:
        done = ansible.playbook(*deploy(tmp_path, "git", ports=["22:8080", "2377:8081", "8099:8082"]))
    finally:
        swarm.shell(worker, "systemctl stop other-server")
    assert done.returncode and done.shows("22/tcp is the SSH port of") and done.shows("the swarm itself uses 2377/tcp"), done.output
    assert done.shows("8099/tcp is in use by") and done.shows(f"on {worker}"), done.output
    assert "git" not in swarm.shell(swarm.manager, "docker service ls --format '{{.Name}}'")


def test_a_new_udp_port_serves_an_earlier_sender(swarm: Machines, ansible: Ansible, tmp_path: Path) -> None:
    target = swarm.addresses[swarm.workers[-1]]
    swarm.shell(swarm.manager, f"cat > /run/sender.py; systemd-run --collect --unit sender python3 /run/sender.py {target}", stdin=SENDER)
    try:
        ansible.playbook(*deploy(tmp_path, "log", ports=["5514:5514/udp"])).succeeded()
        node, container = swarm.container("log_server")
        enter = f"nsenter -n -t {swarm.inspect('container', container, node)['State']['Pid']}"
        assert "early" in swarm.shell(node, f"{enter} timeout 30 tcpdump -n -A -c 1 -i any udp port 5514")
    finally:
        swarm.shell(swarm.manager, "systemctl stop sender; docker stack rm log")


def test_a_network_is_encrypted_only_after_esp_is_open(swarm: Machines, ansible: Ansible, own: str) -> None:
    worker, encrypted, tasks = swarm.workers[-1], variables(swarm, **ENCRYPTED), swarm.tasks("api")
    swarm.fault("drop", worker, "--proto", "esp")
    for playbook in ("site.yml", own):
        done = ansible.playbook(playbook, *encrypted, timeout=900)
        assert done.returncode and done.shows(f"esp between {worker} and"), done.output
    swarm.fault("heal", worker)

    # only the test of the network itself finds this
    rule = "PREROUTING -t raw -p esp -m length --length 1000:9000 -j DROP"
    swarm.shell(worker, f"iptables -I {rule}")
    try:
        done = ansible.playbook("site.yml", *encrypted, timeout=900)
    finally:
        swarm.shell(worker, f"iptables -D {rule}")
    assert done.returncode and done.shows("large packets are lost"), done.output
    assert swarm.tasks("api") == tasks and tasks_reach_each_other(swarm)
    eventually(lambda: swarm.shell(swarm.manager, "docker network ls"), lambda text: "parallel" not in text, 30, "no parallel network")

    ansible.playbook("site.yml", *encrypted, timeout=1200).succeeded()
    assert "encrypted" in swarm.inspect("network", "back")["Options"] and tasks_reach_each_other(swarm)
    assert "meshwork-network-test" not in "".join(swarm.everywhere("docker ps --all; docker image ls").values())
