# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The page of inventories/one-server on servers like those of a provider. Each test continues the one before.

The nodes have Debian's cloud kernel, a public address behind NAT, the MTU 1460, and a hostname that is not their name in the inventory.
LAB_PROGRAMS is the folder with the programs traefik and weed.
"""

from __future__ import annotations

import os
import re

import pytest
from stories import outside, registry, wire
from stories.machines import LAB, LAB_NAME, eventually, run
from stories.owner import PREPARATION, TYPED, URL, WORKERS, commands, owning, rent

pytestmark = pytest.mark.skipif(not registry.PROGRAMS, reason="set LAB_PROGRAMS to a folder with the programs traefik and weed")
NAME = os.environ.get("BARE_LAB_NAME") or f"{LAB_NAME}-cloud"
HOSTNAME = re.compile(r"(?<!\()ip-10-97-0-\d+")
"""A hostname that does not stand in parentheses behind the name of its node."""


@pytest.fixture(scope="module")
def owner(tmp_path_factory, figures):
    home = tmp_path_factory.mktemp("home")
    run([str(LAB), "--name", NAME, "down"])
    try:
        machines = rent(NAME, 1, "--cloud", "--timeout", "900")
        with (
            outside.serving_s3(machines.netns, home / "bucket", TYPED["vault_s3_key_id"], TYPED["vault_s3_key"]),
            owning(machines, home, f"s3:{outside.S3}/backups", figures) as user,
        ):
            # An emulated node needs many minutes to unpack an image, and half a minute to start a module.
            for setting in ("swarm_wait_timeout: 1500", "preflight_seconds: 120", "ansible_timeout: 120"):
                user.edits("hosts.yml", "  vars:\n", f"  vars:\n    {setting}\n")
            yield user
    finally:
        run([str(LAB), "--name", NAME, "down"])


def test_the_first_deploy_serves_https_and_its_backup_loads(owner):
    plan, site, curl, backup, drill = commands("The first deploy")[PREPARATION:]
    assert "create a swarm on this host at 10.97.0.11" in owner.types(plan)
    outputs = [owner.types(site), owner.types(curl)]
    owner.stores(1)
    outputs += [owner.types(backup), owner.types(drill)]
    assert owner.rows() == ["1"]
    assert HOSTNAME.findall("".join(outputs)) == []
    assert "changed=0" in owner.types(site)


def test_docker_fits_the_kernel_and_the_network(owner):
    shell = owner.reader.machines.shell
    assert shell("node1", "uname -r").strip().endswith("-cloud-amd64")
    assert "nf_tables" in shell("node1", "iptables --version")
    assert shell("node1", "cat /sys/class/net/docker_gwbridge/mtu").strip() == "1460"
    assert shell("node1", "docker inspect -f '{{.AppArmorProfile}}' $(docker ps -qf name=app_web)").strip() == "docker-default"


def test_the_next_release_answers(owner):
    deploy, execute = commands("The next release")
    owner.types(deploy)
    assert owner.reader.machines.shell("node1", "docker ps -f name=app_web --format '{{.Image}}'").split()[0] == "meshwork/notes:2"
    owner.edits("hosts.yml", "meshwork/notes:1", "meshwork/notes:2")
    owner.stores(2)
    assert "template1" in owner.types(execute)


def test_a_reboot_keeps_the_rows_and_the_doctor_is_silent(owner):
    boot = "cat /proc/sys/kernel/random/boot_id"
    before = owner.reader.machines.shell("node1", boot)
    reboot, doctor = commands("A reboot")
    owner.types(reboot)
    assert owner.reader.machines.shell("node1", boot) != before
    assert "No problems found" in owner.types(doctor)
    owner.stores(3)
    assert owner.rows() == ["1", "2", "3"]


def test_a_second_node_sends_only_esp_also_after_a_flush(owner, tmp_path):
    machines = owner.rents(2)
    second = "".join(line for line in WORKERS.splitlines(keepends=True) if "server3" not in line)
    owner.edits("hosts.yml", "  vars:\n", f"{second}  vars:\n")
    owner.edits("compose.yml", "replicas: 1", "replicas: 2")
    outputs = [owner.types(line) for line in commands("Two more nodes")]
    assert HOSTNAME.findall("".join(outputs)) == []
    assert sorted(machines.tasks("app_web").values()) == ["ip-10-97-0-11", "ip-10-97-0-12"]

    with wire.captured(machines, tmp_path / "wire.pcap") as capture:
        machines.shell("node2", "nft flush ruleset")
        for row in range(10, 20):
            owner.types(f"curl --retry 5 --retry-all-errors -X PUT {URL}/{row}")
    assert capture.count(wire.ESP) > 0
    assert capture.count(wire.VXLAN) == 0
    assert owner.rows()[3:] == [str(row) for row in range(10, 20)]

    def is_open(port):
        connect = f"timeout 10 bash -c '</dev/tcp/{machines.public_addresses['node2']}/{port}'"
        return owner.types(f"{connect} && echo open || echo closed").split()[-1] == "open"

    assert is_open(22)
    eventually(lambda: is_open(7946), lambda found: not found, 60, "the port of the gossip is closed again")


def test_the_doctor_is_silent_after_a_reboot_of_the_flushed_node(owner):
    owner.types("ansible-playbook meshwork.swarm.reboot -e reboot_node=server2")
    assert "No problems found" in owner.types("ansible-playbook meshwork.swarm.doctor")
    owner.stores(20)
