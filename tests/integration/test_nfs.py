# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A volume on the NFS server of Linux, which runs on the manager."""

import json
from collections.abc import Iterator

import pytest
from stories.machines import LAB, Machines, run
from stories.packages import offer
from stories.playing import Ansible

EXPORT = "/srv/uploads"
WRITER = "hostname >>/uploads/tasks; trap exit TERM; sleep 9999d & wait"


def site(machines: Machines, **service: object) -> tuple[str, ...]:
    options = {"type": "nfs", "o": f"addr={machines.addresses[machines.manager]},nfsvers=4.1", "device": f":{EXPORT}"}
    uploads = {"name": "uploads", "image": "meshwork-lab:1", "command": ["sh", "-c", WRITER], "mounts": ["uploads:/uploads"], **service}
    variables = {"swarm_volumes": [{"name": "uploads", "driver_opts": options}], "swarm_services": [uploads]}
    return "site.yml", "--tags", "volumes,services", "-e", json.dumps(variables)


@pytest.fixture(scope="module")
def swarm(cluster: Machines) -> Iterator[Machines]:
    run([str(LAB), "--name", cluster.name, "nfs"], timeout=3600)
    offer(cluster, "nfs-kernel-server", "restic")
    # a new server refuses to open files for 90 s, in which its former clients could reclaim theirs
    install = f"""
        mkdir -p {EXPORT} /etc/nfs.conf.d /etc/exports.d
        printf '[nfsd]\\ngrace-time=10\\n' >/etc/nfs.conf.d/story.conf
        echo '{EXPORT} 10.97.0.0/24(rw,no_root_squash,no_subtree_check,fsid=1)' >/etc/exports.d/story.exports
        DEBIAN_FRONTEND=noninteractive apt-get install --yes nfs-kernel-server && systemctl start nfs-server && exportfs -ra
    """
    cluster.shell(cluster.manager, install, timeout=900)
    yield cluster
    cluster.shell(cluster.manager, "docker service rm uploads", check=False)
    cluster.everywhere("for i in $(seq 50); do docker volume rm --force uploads && break; sleep 1; done")
    cluster.shell(cluster.manager, f"apt-get purge --yes nfs-kernel-server nfs-common rpcbind; rm -r {EXPORT}", timeout=900)


def test_a_task_finds_its_files_on_another_node(swarm: Machines, ansible: Ansible) -> None:
    words = site(swarm, placement={"constraints": ["node.role == worker"]})
    assert not ansible.playbook(*words, timeout=900).succeeded().shows("empty volume")
    first, container = swarm.container("uploads")
    assert f":{EXPORT} /uploads nfs4 " in swarm.shell(first, f"docker exec {container} cat /proc/mounts")
    assert ansible.playbook(*words, "--check").succeeded().plan["changes"] == []
    try:
        # with local data, the drain would refuse
        ansible.module(
            swarm.manager, "nodes", {"nodes": [{"id": swarm.inspect("node", first)["ID"], "availability": "drain"}]}, timeout=600
        ).succeeded()
        second, successor = swarm.container("uploads")
    finally:
        swarm.shell(swarm.manager, f"docker node update --availability active {first}")
    assert second != first
    on_server = swarm.shell(swarm.manager, f"cat {EXPORT}/tasks")
    assert on_server.split() == [container, successor]
    assert swarm.shell(second, f"docker exec {successor} cat /uploads/tasks") == on_server


def test_a_share_is_restored_and_the_restore_is_undone(swarm: Machines, ansible: Ansible) -> None:
    backup = {"name": "uploads", "service": "uploads", "volumes": ["uploads"], "repository": "/var/tmp/uploads", "password": "example"}
    backup["local_repository"] = True
    installed = ("-e", json.dumps({"swarm_backups": [backup]}))
    words = (*installed, "-e", "restore_volume_backup=uploads")
    node, _container = swarm.container("uploads")
    try:
        ansible.playbook("site.yml", "--tags", "volume_backups", *installed, timeout=900).succeeded()
        swarm.shell(swarm.manager, f"echo saved >{EXPORT}/rows")
        swarm.shell(node, "systemctl start meshwork-backup-uploads", timeout=240)
        swarm.shell(swarm.manager, f"echo later >{EXPORT}/rows")
        for playbook, rows in (("drill", "later"), ("restore_volume", "saved"), ("undo_restore", "later")):
            ansible.playbook(f"{playbook}.yml", *words, timeout=900).succeeded()
            assert swarm.shell(swarm.manager, f"cat {EXPORT}/rows").strip() == rows
    finally:
        swarm.everywhere(
            "systemctl disable --now meshwork-backup-uploads.timer; rm -rf /etc/systemd/system/meshwork-*-uploads.* "
            "/etc/meshwork-swarm/backups/uploads.* /var/lib/meshwork-swarm/backups/uploads /var/tmp/uploads"
        )
