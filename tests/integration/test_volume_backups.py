# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The data of a service on a worker is backed up, moved and restored. stat, getfattr, sha256sum and restic judge."""

import json
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from fakes import sqlite_writer
from stories.machines import Machines, eventually
from stories.packages import offer
from stories.playing import Ansible, Run

NAME, OLD, NEW = "saved-db", "node2", "node3"
PASSWORD, TOKEN = "correct-horse-battery", "token-of-the-storage"
VOLUME, FOLDER, REPOSITORY = f"/var/lib/docker/volumes/{NAME}/_data", "/srv/saved", "/var/tmp/saved-repository"
SERVICE = {
    "name": NAME,
    "image": "meshwork-lab:1",
    "env": {"DRAIN": "0"},
    "mounts": [f"{NAME}:/data", f"{FOLDER}:/files", f"{FOLDER}-flags:/flags:ro"],
    "pinned": True,
    "healthcheck": {
        "test": "test ! -e /data/broken && wget -q -O /dev/null http://127.0.0.1:8080/",
        "interval": "2s",
        "timeout": "5s",
        "retries": 2,
    },
}
COMMON = {"service": NAME, "repository": f"sftp:saved-store:{REPOSITORY}", "password": PASSWORD, "env": {"TOKEN": TOKEN}}
BACKUPS = [
    {**COMMON, "name": "saved-files", "volumes": [NAME], "folders": [FOLDER], "pause": True, "keep": {"last": 1}},
    {
        **COMMON,
        "name": "saved-dump",
        "command": ["cat", "/data/rows"],
        "restore_command": ["sh", "-c", "cat >/data/rows && ! grep -q refused /data/rows"],
        "test_schedule": "yearly",
        "test_command": ["grep", "-q", "two", "/data/rows"],
    },
    {"name": "saved-sqlite", "folders": [f"{FOLDER}-sqlite"], "repository": COMMON["repository"], "password": PASSWORD},
]
DISK = "saved-disk"
ON_DISK = {
    "swarm_volumes": [{"name": DISK, "driver_opts": {"type": "ext4", "device": "/dev/loop7"}}],
    "swarm_services": [{**SERVICE, "name": DISK, "mounts": [f"{DISK}:/data"]}],
    "swarm_backups": [{**COMMON, "name": DISK, "service": DISK, "volumes": [DISK], "restore_on_create": True}],
}
FILL = f"""cd {VOLUME} && echo one >rows && mkdir sub && head -c 3000000 /dev/urandom >sub/blob && ln sub/blob hard && ln -s rows soft
chown -R 999:998 . && chmod 2750 sub && chmod 700 . && setfattr -n user.color -v blue sub/blob && echo upload >{FOLDER}/upload"""
LISTING = f"""for each in {VOLUME} {FOLDER}; do cd $each; find . | sort | xargs stat -c '%N %F %u %g %a %h %Y'
find . | sort | xargs getfattr -h -d -m - | grep -v swarm.generation; find . -type f | sort | xargs sha256sum; done"""


@pytest.fixture(scope="module")
def lab(cluster: Machines) -> Iterator[Machines]:
    """The first node stores the repository, and each node reaches it with SFTP."""
    offer(cluster, "restic", "attr", "e2fsprogs")
    store = cluster.shell(cluster.manager, "docker info --format '{{.Swarm.NodeAddr}}'").strip()
    config = f"Host saved-store\n HostName {store}\n User admin\n IdentityFile /root/saved-key\n StrictHostKeyChecking accept-new\n"
    keys = cluster.everywhere(
        f"apt-get install -qq attr e2fsprogs >/dev/null; mkdir -p {FOLDER} {FOLDER}-flags;"
        f"echo '{config}' >/etc/ssh/ssh_config.d/saved.conf;"
        "test -e /root/saved-key || ssh-keygen -q -t ed25519 -N '' -C saved-key -f /root/saved-key; cat /root/saved-key.pub"
    )
    cluster.shell(cluster.manager, "mkdir -p ~admin/.ssh; cat >>~admin/.ssh/authorized_keys", stdin="".join(keys.values()))
    yield cluster
    unlabel = "docker node ls -q | xargs -n1 docker node update --label-rm io.meshwork.swarm.pinned"
    label = f"{unlabel}.{NAME}; {unlabel}.{DISK}"
    cluster.shell(
        cluster.manager, f"docker service rm {NAME} {DISK}; {label}; sed -i /saved-key/d ~admin/.ssh/authorized_keys", check=False
    )
    cluster.everywhere(
        f"docker ps -aq --filter name=saved- | xargs -r docker rm -f; docker volume rm {NAME} {DISK}; losetup -d /dev/loop7;"
        "cd /etc/systemd/system; systemctl disable --now meshwork-*-saved-*.timer; rm -rf meshwork-*-saved-*"
        f" /etc/meshwork-swarm/backups/saved-* /var/lib/meshwork-swarm/backups/saved-* {FOLDER}* {REPOSITORY} /root/saved-key*"
        " /etc/ssh/ssh_config.d/saved.conf",
        check=False,
    )


def play(ansible: Ansible, name: str, *words: str, variables: Any = None, **options: Any) -> Run:
    values = {"swarm_services": [SERVICE], "swarm_backups": BACKUPS, **(variables or {})}
    return ansible.playbook(f"{name}.yml", "-e", json.dumps(values), *words, **options)


def back_up(lab: Machines, node: str, name: str) -> None:
    unit = f"meshwork-backup-{name}.service"
    lab.shell(node, f"systemctl start {unit} || {{ journalctl -n 20 -u {unit} >&2; false; }}", timeout=240)


def snapshots(lab: Machines, name: str) -> list[str]:
    listed = lab.shell(lab.manager, f"restic -r {REPOSITORY} snapshots --no-lock --json --tag backup={name}", stdin=PASSWORD, timeout=120)
    return [each["short_id"] for each in json.loads(listed[listed.index("[") :])]


def rows(lab: Machines, node: str, service: str = NAME) -> list[str]:
    (container,) = lab.containers(service, node)
    return lab.shell(node, f"docker exec {container} cat /data/rows").split()


def test_site_installs_the_timers_and_shows_no_credentials(lab: Machines, ansible: Ansible, tmp_path: Any) -> None:
    first = {"swarm_services": [{**SERVICE, "placement": {"constraints": [f"node.hostname == {OLD}"]}}], "swarm_backups": BACKUPS}
    (tmp_path / "vars.json").write_text(json.dumps(first))
    run = ansible.playbook("site.yml", "--tags", "services,volume_backups", "-e", f"@{tmp_path}/vars.json", "-vvv", "--diff", timeout=600)
    assert run.succeeded().shows("create backup saved-files")
    journals = lab.everywhere("journalctl --since -20min --no-pager; cat /etc/systemd/system/meshwork-backup-*")
    assert not [secret for secret in (PASSWORD, TOKEN) for text in (run.output, str(run.plan), *journals.values()) if secret in text]
    assert lab.shell(OLD, "stat -c '%U %a' /etc/meshwork-swarm/backups/saved-files.json") == "root 600\n"
    assert "meshwork-backup-saved-files.timer" in lab.shell(OLD, "systemctl list-timers")


def test_a_worker_backs_up_and_a_killed_backup_ends_its_pause(lab: Machines) -> None:
    lab.shell(OLD, FILL)
    tasks = lab.tasks(NAME)
    for name in ("saved-files", "saved-dump"):
        back_up(lab, OLD, name)
    assert "nothing was saved" in lab.shell(NEW, "systemctl start meshwork-backup-saved-files || journalctl -u meshwork-backup-saved-files")
    assert len(snapshots(lab, "saved-files")) == 1
    unit, paused = "meshwork-backup-saved-files.service", "docker ps -q --filter status=paused"
    hold = f"until {paused} | grep -q .; do sleep 0.1; done; systemctl kill -s STOP {unit}; sleep 20; {paused}"
    assert lab.shell(OLD, f"systemctl start --no-block {unit}; {hold}; systemctl kill -s KILL {unit}", timeout=180)
    eventually(lambda: lab.shell(OLD, paused), "".__eq__, 60, "the pause ends")
    assert rows(lab, OLD) == ["one"] and lab.tasks(NAME) == tasks


def test_a_killed_move_is_completed_by_the_next_run(lab: Machines, ansible: Ansible, figures: list[str]) -> None:
    before, variables = lab.shell(OLD, LISTING), {"move_volume_service": NAME, "move_volume_node": NEW}
    packed = f"ls /var/lib/meshwork-swarm/transfer/{NAME}"
    killed = play(ansible, "move_volume", variables=variables, kill_when=lambda: bool(lab.shell(NEW, packed, check=False)))
    assert killed.returncode == -9 and not lab.tasks(NAME), killed.output
    figures.append(f"move_volume after a kill: {play(ansible, 'move_volume', variables=variables).succeeded().seconds:.0f} s")
    assert list(lab.tasks(NAME).values()) == [NEW]
    assert lab.shell(NEW, LISTING) == before == lab.shell(OLD, LISTING) and 'user.color="blue"' in before
    assert not any(lab.everywhere(packed, check=False).values())
    assert play(ansible, "site", "--tags", "services,volume_backups", "--check").succeeded().plan["changes"] == []


def test_a_restore_onto_another_node_keeps_what_it_replaces(lab: Machines, ansible: Ansible) -> None:
    lab.shell(NEW, f"echo two >>{VOLUME}/rows")
    made = play(ansible, "backup_volume", variables={"backup_volume_backup": "saved-files"}).succeeded()
    assert made.shows(f"snapshot {snapshots(lab, 'saved-files')[-1]}, from {NEW}")
    listed = play(ansible, "list_snapshots", variables={"restore_volume_backup": "saved-files"}).succeeded()
    assert all(map(listed.shows, snapshots(lab, "saved-files")))
    swarm = lab.shell(lab.manager, "docker info --format '{{.Swarm.Cluster.ID}}'")
    assert listed.shows(f"this swarm {swarm[:8]}")
    assert len(set(re.findall(r"origin \w+", listed.output))) == 1, "the moved data continues its snapshots"
    saved = lab.shell(NEW, LISTING)
    lab.shell(NEW, f"echo three >>{VOLUME}/rows")
    play(ansible, "restore_volume", variables={"restore_volume_backup": "saved-files", "restore_volume_node": OLD}).succeeded()
    assert rows(lab, OLD) == ["one", "two"] and lab.shell(OLD, LISTING) == saved
    assert lab.shell(OLD, f"cat {VOLUME}.replaced-*/rows") == "one\n"


def leftovers(lab: Machines) -> str:
    listing = "docker service ls; docker network ls; docker ps -a; ls -a /srv /var/lib/docker/volumes/*/"
    return "".join(lab.everywhere(f"({listing}) 2>&1 | grep -E 'meshwork-(restore|drill|timer|new|swarm-empty)'", check=False).values())


def test_a_scheduled_drill_leaves_the_service_alone(lab: Machines) -> None:
    tasks = lab.tasks(NAME)
    back_up(lab, OLD, "saved-dump")
    lab.shell(OLD, f"echo one >{VOLUME}/rows")
    lab.shell(OLD, "systemctl start meshwork-drill-saved-dump", timeout=300)
    assert rows(lab, OLD) == ["one"] and lab.tasks(NAME) == tasks and not leftovers(lab)


def test_a_dump_that_does_not_load_leaves_the_service_on_its_node(lab: Machines, ansible: Ansible) -> None:
    tasks = lab.tasks(NAME)
    lab.shell(OLD, f"echo refused >{VOLUME}/rows")
    back_up(lab, OLD, "saved-dump")
    lab.shell(OLD, f"echo one >{VOLUME}/rows")
    failed = play(ansible, "restore_volume", variables={"restore_volume_backup": "saved-dump", "restore_volume_node": NEW})
    assert failed.returncode and failed.shows(f"with its data on {OLD}"), failed.output
    assert rows(lab, OLD) == ["one"] and lab.tasks(NAME) == tasks and not leftovers(lab)


def test_a_service_that_does_not_start_gets_its_old_data_back(lab: Machines, ansible: Ansible) -> None:
    # the link leads nowhere until the backup is made, so the running task stays healthy
    lab.shell(OLD, f"ln -s /flags/broken {VOLUME}/broken")
    back_up(lab, OLD, "saved-files")
    lab.shell(OLD, f"rm {VOLUME}/broken; touch {FOLDER}-flags/broken")
    before = lab.shell(OLD, LISTING)
    failed = play(ansible, "restore_volume", variables={"restore_volume_backup": "saved-files"}, timeout=600)
    assert failed.returncode and failed.shows(f"Service {NAME} stays on {OLD}"), failed.output
    assert rows(lab, OLD) == ["one"] and lab.shell(OLD, LISTING) == before


def test_a_failed_copy_leaves_the_service_running(lab: Machines, ansible: Ansible) -> None:
    obstacle = f"/var/lib/meshwork-swarm/transfer/{NAME}"
    lab.shell(NEW, f"touch {obstacle}")
    failed = play(ansible, "move_volume", variables={"move_volume_service": NAME, "move_volume_node": NEW})
    lab.shell(NEW, f"rm {obstacle}")
    assert failed.returncode and failed.shows(f"Service {NAME} stays on {OLD}"), failed.output
    assert rows(lab, OLD) == ["one"] and not lab.shell(OLD, f"ls {obstacle}", check=False)


def test_a_busy_sqlite_database_is_intact_after_its_restore(lab: Machines, ansible: Ansible) -> None:
    name, folder = "saved-sqlite", f"{FOLDER}-sqlite"
    lab.shell(OLD, f"mkdir -p {folder}; cat >{folder}.py", stdin=Path(sqlite_writer.__file__).read_text())
    # the writer ends with its input, which `true` keeps open during the backup
    begun = f"until grep -qs writing {folder}.log; do sleep 0.2; done; chown 999:998 {folder}/wiki.db"
    writer = f"python3 {folder}.py {folder}/wiki.db journal_mode=wal >{folder}.log"
    lab.shell(OLD, f"({begun}; systemctl start meshwork-backup-{name} >&2; true) | {writer}", timeout=240)
    assert len(snapshots(lab, name)) == 1
    lab.shell(OLD, f"echo damaged >{folder}/wiki.db")
    play(ansible, "restore_volume", variables={"restore_volume_backup": name, "restore_volume_node": OLD}).succeeded()
    assert lab.shell(OLD, f"cd {folder}; stat -c '%n %u %g' *") == "wiki.db 999 998\n"
    check = "import sqlite3; print(*sqlite3.connect('wiki.db').execute('PRAGMA integrity_check').fetchone())"
    assert lab.shell(OLD, f"cd {folder}; python3", stdin=check) == "ok\n"


def test_a_volume_on_a_disk_is_moved_and_site_restores_it_after_its_loss(lab: Machines, ansible: Ansible) -> None:
    lab.everywhere(f"truncate -s 64M {FOLDER}.img && losetup /dev/loop7 {FOLDER}.img && mkfs.ext4 -q /dev/loop7")
    play(ansible, "site", "--tags", "services", variables=ON_DISK, timeout=600).succeeded()
    (first,) = lab.tasks(DISK).values()
    lab.shell(first, f"echo on-disk >/var/lib/docker/volumes/{DISK}/_data/rows")
    back_up(lab, first, DISK)
    second = NEW if first == OLD else OLD
    play(ansible, "move_volume", variables={"move_volume_service": DISK, "move_volume_node": second}).succeeded()
    assert rows(lab, second, DISK) == ["on-disk"]
    lab.shell(lab.manager, f"docker service rm {DISK}")
    eventually(lambda: lab.shell(second, "grep loop7 /proc/mounts", check=False), "".__eq__, 60, "Docker unmounts the disk")
    lab.shell(second, "mkfs.ext4 -qF /dev/loop7")
    play(ansible, "site", "--tags", "services", variables=ON_DISK, timeout=600).succeeded()
    assert rows(lab, second, DISK) == ["on-disk"] and not leftovers(lab)


def test_site_keeps_the_data_that_a_node_has_and_pins_the_service_there(lab: Machines, ansible: Ansible) -> None:
    (home,) = lab.tasks(DISK).values()
    lab.shell(lab.manager, f"docker service rm {DISK}; docker node update --label-rm io.meshwork.swarm.pinned.{DISK} {home}")
    eventually(lambda: lab.shell(home, "grep loop7 /proc/mounts", check=False), "".__eq__, 60, "Docker unmounts the disk")
    lab.everywhere("mount /dev/loop7 /mnt && hostname >/mnt/rows && umount /mnt")
    free = {option: value for option, value in ON_DISK["swarm_services"][0].items() if option != "pinned"}
    play(ansible, "site", "--tags", "services", variables={**ON_DISK, "swarm_services": [free]}, timeout=600).succeeded()
    (node,) = lab.tasks(DISK).values()
    assert rows(lab, node, DISK) == [node]
    (constraint,) = lab.inspect("service", DISK)["Spec"]["TaskTemplate"]["Placement"]["Constraints"]
    assert constraint.replace(" ", "") == f"node.hostname=={node}"


def test_a_removal_leaves_the_snapshots_and_no_credentials(lab: Machines, ansible: Ansible) -> None:
    absent = [{"name": each["name"], "state": "absent"} for each in (*BACKUPS, *ON_DISK["swarm_backups"])]
    play(ansible, "site", "--tags", "volume_backups", variables={"swarm_backups": absent}).succeeded()
    left = f"systemctl list-units --all --no-legend 'meshwork-*-saved-*'; grep -rls {PASSWORD} /etc /var/lib/meshwork-swarm"
    assert not any(lab.everywhere(left, check=False).values())
    assert len(snapshots(lab, "saved-dump")) == 3
