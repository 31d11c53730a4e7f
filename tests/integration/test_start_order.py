# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""After a boot, a task waits for its share, and Docker for its tunnel. The story has its own lab with one node."""

import json
import os
from collections.abc import Iterator

import pytest
from stories.machines import LAB, LAB_NAME, Machines, eventually, run
from stories.playing import LOGS, Ansible

NODE = "node1"
# A bind mount stands in for NFS. The interface exists before its address, as that of a VPN does.
LATE = r"""
mkdir -p /srv/nas /mnt/share
echo precious > /srv/nas/file
printf '#!/bin/sh\ntest ! -e /srv/down && mount --bind $1 $2\n' > /sbin/mount.nas
chmod +x /sbin/mount.nas
echo '/srv/nas /mnt/share nas _netdev,nofail 0 0' >> /etc/fstab
mount /mnt/share
cat > /usr/local/bin/tunnel <<'END'
ip link add vpn0 up type veth peer name vpn1
ip link set vpn1 up
sleep $1
date +%s > /run/tunnel-up
ip address add 10.0.0.1/24 dev vpn0
END
sh /usr/local/bin/tunnel 0
printf '[Service]\nExecStart=/bin/sh /usr/local/bin/tunnel 40\n[Install]\nWantedBy=multi-user.target\n' > /etc/systemd/system/tunnel.service
systemctl enable tunnel.service
"""
SERVICE = {"name": "files", "image": "meshwork-lab:1", "mounts": ["/mnt/share:/data"]}
WEB = {"name": "web", "image": "meshwork-lab:1", "publish": ["8080:8080"]}
INVENTORY = {"swarm_address": "10.0.0.1", "swarm_data_path_addr": "", "swarm_networks": [], "swarm_services": [SERVICE, WEB]}
# a limit for the logs would restart Docker
SITE = ("site.yml", "-e", json.dumps({**INVENTORY, "engine_daemon": {"log-opts": {"max-size": None}}}))
PROCESS = "systemctl show docker.service --property=MainPID"


@pytest.fixture(scope="module")
def host() -> Iterator[Machines]:
    name = os.environ.get("BOOT_LAB_NAME") or f"{LAB_NAME}-boot"
    lab = [str(LAB), "--name", name]
    run([*lab, "down"])
    try:
        run([*lab, "up", "--nodes", "1", "--nics", "2"], timeout=1200)
        yield Machines(name)
    finally:
        run([*lab, "down"])


def test_docker_starts_after_its_tunnel_and_without_its_share(host: Machines) -> None:
    play = Ansible(host.name, LOGS / "start-order")
    host.shell(NODE, "sh -e", stdin=LATE)
    before = host.shell(NODE, PROCESS)
    assert play.playbook(*SITE).succeeded().planned("engine") == [
        "let the containers that use /mnt/share wait for the mount",
        "start Docker after the interface vpn0",
    ]
    assert host.shell(NODE, PROCESS) == before
    assert play.playbook(*SITE).succeeded().plan["changes"] == []
    host.shell(NODE, "touch /srv/down; sync")
    host.fault("kill", NODE)
    host.fault("start", NODE)
    eventually(lambda: host.curl(f"http://{host.addresses[NODE]}:8080"), bool, 180, "web answers without the share")
    tasks = "docker service ps --no-trunc files"
    eventually(lambda: host.shell(NODE, tasks), lambda listed: "no such device" in listed, 120, "the task waits for its share")
    # more attempts than the start limit of systemd allows
    assert host.shell(NODE, "for i in $(seq 10); do touch /mnt/share/below && echo written; done; true") == ""
    assert not host.containers("files", NODE)
    host.shell(NODE, "rm /srv/down")
    (container,) = eventually(lambda: host.containers("files", NODE), bool, 180, "the task runs again")
    assert host.shell(NODE, f"docker exec {container} cat /data/file") == "precious\n"
    started = 'date +%s --date "$(systemctl show docker.service --property=ExecMainStartTimestamp --value)"'
    assert 0 <= int(host.shell(NODE, started)) - int(host.shell(NODE, "cat /run/tunnel-up")) < 20
