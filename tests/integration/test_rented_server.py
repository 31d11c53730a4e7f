# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What needs the kernel and the network of a provider, on two servers without Docker. Each test continues the one before.

The nodes have Debian's cloud kernel, a public address behind NAT, the MTU 1460, and a hostname that is not their name in the inventory.
"""

import os
import re

import pytest
from stories import wire
from stories.machines import LAB, LAB_NAME, Machines, eventually, run
from stories.reader import PLAYBOOK, reading

NAME = os.environ.get("BARE_LAB_NAME") or f"{LAB_NAME}-cloud"
HOSTNAME = re.compile(r"(?<!\()ip-10-97-0-\d+")
"""A hostname that does not stand in parentheses behind the name of its node."""
LARGE = 64 * 1024
INVENTORY = """
swarm:
  children:
    swarm_managers: {hosts: {server1: {ansible_host: 192.0.2.11}}}
    swarm_workers: {hosts: {server2: {ansible_host: 192.0.2.12}}}
  vars:
    ansible_user: admin
    swarm_settings: {default_addr_pool: [10.230.0.0/16]}
    swarm_networks: [{name: back, encrypted: true}]
    swarm_services: [{name: web, image: "nginx:1.27", mode: global, networks: [back], publish: ["8080:80"]}]
    # An emulated node needs half a minute to start a module.
    swarm_wait_timeout: 1500
    preflight_seconds: 120
    ansible_timeout: 120
"""


@pytest.fixture(scope="module")
def reader(tmp_path_factory):
    home = tmp_path_factory.mktemp("home")
    lab = [str(LAB), "--name", NAME]
    run([*lab, "down"])
    try:
        run([*lab, "up", "--bare", "--cloud", "--nodes", "2", "--timeout", "900"], timeout=2400)
        with reading(Machines(NAME), home, NAME) as user:
            (home / "inventory.yml").write_text(user.with_addresses(INVENTORY))
            yield user
    finally:
        run([*lab, "down"])


def play(reader, line):
    output = reader.types(PLAYBOOK + line)
    assert HOSTNAME.findall(output) == [], output
    return output


def assert_large_answers(reader):
    """The routing mesh takes the tasks in turn, so one of two answers crosses the network in packets of the full size."""
    for address in 2 * list(reader.machines.public_addresses.values()):
        assert int(reader.types(f"curl -fsS -m 60 http://{address}:8080/large | wc -c")) == LARGE


def test_site_builds_the_swarm_on_the_private_addresses(reader):
    assert "create a swarm on this host at 10.97.0.11" in play(reader, "site")
    assert sorted(reader.machines.tasks("web").values()) == ["ip-10-97-0-11", "ip-10-97-0-12"]
    assert_large_answers(reader)


def test_docker_fits_the_kernel_and_the_network(reader):
    shell = reader.machines.shell
    assert shell("node1", "uname -r").strip().endswith("-cloud-amd64")
    assert "nf_tables" in shell("node1", "iptables --version")
    assert shell("node1", "cat /sys/class/net/docker_gwbridge/mtu").strip() == "1460"
    assert shell("node1", "docker inspect -f '{{.AppArmorProfile}}' $(docker ps -qf name=web)").strip() == "docker-default"


def test_a_flush_lets_only_esp_out_and_leaves_no_port_open(reader, tmp_path):
    machines = reader.machines
    (server,) = machines.containers("web", "node2")
    (client,) = machines.containers("web", "node1")
    address = machines.inspect("container", server, "node2")["NetworkSettings"]["Networks"]["back"]["IPAddress"]
    vni = machines.inspect("network", "back")["Options"]["com.docker.network.driver.overlay.vxlanid_list"]
    download = f"docker exec {client} wget -qO- -T 60 http://{address}/large | wc -c"
    with wire.captured(machines, tmp_path / "wire.pcap") as capture:
        machines.shell("node2", "nft flush ruleset")
        sizes = [int(machines.shell("node1", download)) for _request in range(5)]
    assert sizes == [LARGE] * 5
    assert capture.count(wire.ESP) > 0
    assert capture.count(wire.vni(int(vni))) == 0

    def is_open(port):
        connect = f"timeout 10 bash -c '</dev/tcp/{machines.public_addresses['node2']}/{port}'"
        return reader.types(f"{connect} && echo open || echo closed").split()[-1] == "open"

    assert is_open(22)
    eventually(lambda: is_open(7946), lambda found: not found, 60, "the port of the gossip is closed again")


def test_the_doctor_is_silent_after_a_boot_of_the_flushed_node(reader):
    """This kernel loads its modules at boot. The playbook reboot would need many minutes on an emulated node."""
    machines = reader.machines
    before = machines.tasks("web").keys()
    machines.shell("node2", "systemctl stop docker.socket docker; sync", timeout=600)
    machines.fault("kill", "node2")
    machines.fault("start", "node2", "--timeout", "550")
    eventually(lambda: machines.tasks("web").keys(), lambda now: len(now) == 2 and now != before, 600, "node2 has a new task")
    assert "No problems found" in play(reader, "doctor")
    assert_large_answers(reader)
