# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs every playbook at -vvvv with credentials in the inventory, and searches for them: in the output and the results of Ansible, in the
journals, processes and files of the nodes, and in the temporary folder of the controller.

After each playbook, curl asks the shop on each node of the swarm, and the task of the database shows its rows.
Pipelining is off, as by default, so that Ansible copies the modules to files on the nodes.
"""

import base64
import json
import shlex
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import pytest
from stories.machines import CHECKOUT, Machines, eventually
from stories.packages import offer
from stories.playing import Ansible, Run
from stories.wire import VXLAN, captured

EDGE = "node3"
TIMEOUT = 1800
WAIT = 300
# a valid option of tmpfs, since the kernel refuses others
VOLUME = "uid=1314159265"
MOUNT = {"target": "/data", "source": "story", "volume_options": {"driver_opts": {"type": "tmpfs", "device": "tmpfs", "o": VOLUME}}}
SERVICE = {
    "name": "story-shop",
    "image": "meshwork-lab:1",
    "replicas": 2,
    "env": {"DB_PASSWORD": "planted-env", "LEVEL": "info", "MESSAGE": "first"},
    "secrets": [{"source": "story-key"}],
    "configs": [{"source": "story-site"}],
    "labels": {"io.meshwork.edge.host": "shop.test"},
    "publish": [{"target_port": 8080, "published_port": 8101}],
    "logging": {"driver": "json-file", "options": {"labels": "planted-log", "max-size": "1m"}},
    "mounts": [MOUNT],
}
DATABASE = {"name": "story-db", "image": "meshwork-lab:1", "env": {"PASSWORD": "planted-db"}, "mounts": ["story-db:/data"], "pinned": True}
REPOSITORY = "/var/tmp/story-repository"
BACKUP = {
    "name": "story-db",
    "service": "story-db",
    "volumes": ["story-db"],
    "repository": REPOSITORY,
    "local_repository": True,
    "password": "planted-restic",
    "env": {"TOKEN": "planted-storage"},
}
INVENTORY: dict[str, Any] = {
    "engine_daemon": {"proxies": {"http-proxy": "http://story:planted-proxy@proxy.example.org:3128", "no-proxy": "*"}},
    "swarm_settings": {"autolock_managers": True},
    "swarm_networks": [],
    "swarm_registries": [{"server": "registry.example.org", "username": "story", "password": "planted-registry"}],
    "swarm_secrets": [{"name": "story-key", "content": "planted-secret"}],
    "swarm_configs": [{"name": "story-site", "content": "planted-config"}],
    "swarm_services": [SERVICE, DATABASE],
    "swarm_backups": [BACKUP],
}
OTHER_ENV = {"DB_PASSWORD": "planted-other", "LEVEL": "info", "MESSAGE": "second"}
CHANGED = {**INVENTORY, "swarm_services": [{**SERVICE, "env": OTHER_ENV}, DATABASE]}
COMPOSE = {"services": {"job": {"image": "meshwork-lab:1", "environment": {"PASSWORD": "planted-compose"}}}}
WATCHER = shlex.quote((Path(__file__).with_name("stories") / "command_lines.py").read_text())
WATCH = f"printf %s {WATCHER} >/run/story-processes.py && systemd-run --quiet --unit=story-processes python3 /run/story-processes.py"
REMOVE_DATA = f"""systemctl disable --now meshwork-backup-story-db.timer; docker volume rm story-db
rm -rf /etc/systemd/system/meshwork-backup-story-db.* {{/etc,/var/lib}}/meshwork-swarm/backups/story-db* {REPOSITORY}"""
ROWS = "for task in $(docker ps -qf 'name=^story-db[.]'); do docker exec $task cat /data/rows; done"
JOURNAL, PROCESSES = "journalctl --no-pager --output verbose", "sort -u /run/story-processes"
# not /var/lib/docker and /run, where Docker stores them itself
FOLDERS = "/root /home /tmp /var/tmp /etc /run/meshwork-swarm /var/lib/meshwork-swarm"
# dockerd and the timer of the backup read their credentials from these files
DAEMON, BACKUP_SETTINGS = "/etc/docker/daemon.json", "/etc/meshwork-swarm/backups/story-db.json"


@dataclass
class Story:
    """The runs by playbook, and the secrets that they must not show.

    `page` is the report. `before_reboot` has the journal and the processes of the manager, which loses both when it reboots.
    After each run, the shop must answer with `message` on all `members`, and one task of the database must have `rows`.
    """

    machines: Machines
    ansible: Ansible
    members: list[str] = field(default_factory=list)
    message: str = "first"
    rows: list[str] = field(default_factory=list)
    secrets: set[str] = field(default_factory=lambda: {"planted", VOLUME})
    runs: dict[str, list[Run]] = field(default_factory=dict)
    page: str = ""
    before_reboot: str = ""

    def __call__(self, playbook: str, *arguments: str, **options: Any) -> Run:
        run = self.ansible.playbook(playbook, *arguments, "-vvvv", "--diff", timeout=TIMEOUT, **options)
        self.runs.setdefault(playbook, []).append(run)
        run.succeeded()
        if self.members:
            eventually(self.answers, self._are_current, WAIT, f"story-shop answers {self.message!r} on {self.members} after {playbook}")
            eventually(self._read_rows, self.rows.__eq__, WAIT, f"story-db has the rows {self.rows} after {playbook}")
        return run

    def answers(self) -> set[str | None]:
        """What the shop answers on the members: the hostname of a task and its message. Two requests reach both replicas."""
        return {ask_shop(self.machines, node) for node in self.members for _request in range(2)}

    def _are_current(self, answers: set[str | None]) -> bool:
        return all(answer and answer.endswith(self.message) for answer in answers)

    def _read_rows(self) -> list[str]:
        return "".join(self.machines.everywhere(ROWS, self.members, check=False).values()).split()


def keys(machines: Machines) -> dict[str, str]:
    """The join tokens and the unlock key from the Docker CLI on the manager."""
    line = "docker swarm join-token -q worker; docker swarm join-token -q manager; docker swarm unlock-key -q"
    return dict(zip(("worker", "manager", "unlock"), machines.shell(machines.manager, line).split(), strict=True))


def options(**values: Any) -> tuple[str, str]:
    return "-e", json.dumps(values)


def ask_shop(machines: Machines, node: str) -> str | None:
    return machines.curl(f"http://{machines.addresses[node]}:8101/")


def restore_and_move_data(machines: Machines, story: Story, inventory: str) -> None:
    """Back up the volume of the database, restore it, and move it to the manager, which stays in the swarm."""
    (node,) = machines.tasks("story-db").values()
    rows, backup = "/var/lib/docker/volumes/story-db/_data/rows", options(restore_volume_backup="story-db")
    machines.shell(node, f"echo saved >{rows}")
    story.rows = ["saved"]
    story("backup_volume.yml", inventory)
    story.rows = ["live"]
    story("exec.yml", inventory, *options(exec_service="story-db", exec_command=["sh", "-c", "echo live >/data/rows"]))
    story("list_snapshots.yml", inventory)
    story("validate.yml", inventory)
    for playbook, expected in (("drill.yml", "live"), ("restore_volume.yml", "saved"), ("undo_restore.yml", "live")):
        story.rows = [expected]
        story(playbook, inventory, *backup)
    story("move_volume.yml", inventory, *options(move_volume_service="story-db", move_volume_node=machines.manager))
    assert node != machines.manager and list(machines.tasks("story-db").values()) == [machines.manager]


def day_two(machines: Machines, story: Story, files: dict[str, str]) -> None:
    """Run the playbooks that change a running swarm."""
    story("verify.yml")
    story("preflight.yml", files["inventory"])
    story("doctor.yml", files["inventory"], *options(doctor_fail=False))
    story("mend.yml", files["inventory"])
    story("trace.yml", files["inventory"], *options(to="8101", trace_fail=False))
    story("stack.yml", files["inventory"], *options(stack="story", file=files["compose"]))
    story.message = "second"
    assert story("service.yml", files["changed"], *options(service="story-shop")).shows("update service story-shop")
    eventually(story.answers, lambda answers: len(answers - {None}) == 2, WAIT, "two tasks answer")
    story("scale.yml", *options(scale_services={"story-shop": 1}))
    eventually(story.answers, lambda answers: len(answers - {None}) == 1, WAIT, "one task answers")
    before = story.answers()
    story("restart.yml", files["changed"], *options(service="story-shop"))
    eventually(story.answers, before.isdisjoint, WAIT, "another task answers")
    story.message = "first"
    assert story("rollback.yml", files["changed"], *options(service="story-shop")).shows("roll back service story-shop")
    assert story("status.yml", files["inventory"]).shows("docker service logs")
    story("edge.yml")
    through_edge = f"--header Host:shop.test http://{machines.addresses[EDGE]}/"
    eventually(lambda: machines.curl(through_edge) or "", lambda answer: answer.endswith("first"), WAIT, "story-shop answers on the edge")
    story("report.yml", files["inventory"], *options(report_path=files["page"], report_verify=False))
    story.page = Path(files["page"]).read_text()
    story("adopt.yml", *options(adopt_path=files["adopted"], adopt_encrypt=False))
    story("rebalance.yml")
    story("upgrade.yml", files["inventory"])
    story.before_reboot = machines.shell(machines.manager, f"{JOURNAL}; {PROCESSES}", timeout=180)
    # the only manager, so that the run holds the unlock key
    Path(files["key"]).write_text(json.dumps({"swarm_unlock_key": keys(machines)["unlock"]}))
    story("reboot.yml", "--limit", machines.manager, f"-e@{files['key']}", *options(reboot_allow_interruption=True))
    machines.shell(machines.manager, WATCH)
    story("rotate.yml", *options(rotate_secrets=["worker_token", "manager_token", "unlock_key"]))
    rotated = {each.rpartition("-")[2] for each in keys(machines).values()}
    assert rotated.isdisjoint(story.secrets)
    story.secrets |= rotated
    allowed = {"readdress_allow_unencrypted": True, "readdress_allow_interruption": True}
    # in a file, since -vvvv prints the command line
    Path(files["key"]).write_text(json.dumps({"swarm_unlock_key": keys(machines)["unlock"]}))
    story("readdress.yml", files["inventory"], f"-e@{files['key']}", *options(swarm_data_path_addr="eth1", **allowed))
    with captured(machines, Path(files["capture"]), bridge="br1") as capture:
        story.answers()
    assert capture.count(VXLAN) > 0, "the routing mesh uses eth1"
    story.members.remove(EDGE)
    story("remove_node.yml", *options(removal_node=EDGE))
    eventually(lambda: ask_shop(machines, EDGE), lambda answer: answer is None, WAIT, f"{EDGE} has left the routing mesh")


def remove_and_restore(machines: Machines, story: Story, files: dict[str, str], archives: Path) -> None:
    """Back up the swarm, lose its majority, recover it, remove it, and restore it.

    Without autolock, since these nodes do not have the libraries that decrypt the state.
    """
    first, second = machines.nodes[:2]
    # since readdress
    moved = options(swarm_data_path_addr="eth1")
    story.members, story.message = list(machines.nodes), "second"
    story("site.yml", files["changed"], *moved, *options(swarm_settings={"autolock_managers": False}), managers=2)
    story(
        "backup.yml",
        *options(backup_folder=str(archives), backup_node=first, backup_allow_interruption=True, backup_encrypt=False),
        managers=2,
    )
    (archive,) = archives.glob("*.tar.gz")
    # a part of the archive as Ansible would print it: 3 bytes are 4 characters in base64
    story.secrets.add(base64.b64encode(archive.read_bytes()[3000:3060]).decode())
    machines.shell(second, "systemctl stop docker.socket docker.service", timeout=180)
    # the leader needs some seconds to find out that it has no majority
    eventually(lambda: machines.shell(first, "docker node ls -q", check=False), "".__eq__, WAIT, "the swarm has no leader")
    confirmed = options(recover_node=first, recover_confirmation="force a new cluster", recover_leader_timeout=5)
    story.members = [first]
    story("recover.yml", *moved, *confirmed, "--limit", first, managers=2)
    machines.shell(second, "systemctl start docker.service", timeout=180)
    story.members = []
    story("reset.yml", *options(reset_confirmation="remove the swarm"))
    eventually(lambda: {ask_shop(machines, node) for node in machines.nodes}, {None}.__eq__, WAIT, "no node answers")
    story.members = [first]
    story("restore.yml", *options(restore_node=first, restore_archive=str(archive)))


@pytest.fixture(scope="module")
def played(machines: Machines, ansible: Ansible, bare: None, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Story]:
    """Run every playbook. Afterwards, remove the swarm, the backup and the proxy."""
    offer(machines, "restic")
    folder = tmp_path_factory.mktemp("secrets")
    files = {}
    for name, content in (("inventory", INVENTORY), ("changed", CHANGED)):
        (folder / name).write_text(json.dumps(content))
        files[name] = f"-e@{folder / name}"
    files.update(compose=str(folder / "compose.yml"), page=str(folder / "swarm.html"), adopted=str(folder / "adopted"))
    files.update(key=str(folder / "key"), capture=str(folder / "br1.pcap"))
    Path(files["compose"]).write_text(json.dumps(COMPOSE))
    machines.everywhere(WATCH)
    with pytest.MonkeyPatch.context() as patch:
        for name, value in {"LAB_EDGE": EDGE, "ANSIBLE_PIPELINING": "false", "ANSIBLE_LOCAL_TEMP": str(folder / "controller")}.items():
            patch.setitem(ansible.environment, name, value)
        story = Story(machines, ansible)
        try:
            story("site.yml", "--check", files["inventory"])
            story.members = list(machines.nodes)
            story("site.yml", files["inventory"])
            story.secrets |= {each.rpartition("-")[2] for each in keys(machines).values()}
            restore_and_move_data(machines, story, files["inventory"])
            day_two(machines, story, files)
            remove_and_restore(machines, story, files, folder / "archives")
            yield story
        finally:
            machines.everywhere("systemctl stop story-processes; rm -f /run/story-processes*")
            ansible.playbook("reset.yml", *options(reset_confirmation="remove the swarm"), timeout=TIMEOUT)
            machines.everywhere(REMOVE_DATA, check=False)
            ansible.module("swarm", "daemon_config", {"settings": {"proxies": None}, "restart": True})


def test_every_playbook_was_run(played: Story) -> None:
    assert set(played.runs) == {path.name for path in (CHECKOUT / "playbooks").glob("*.yml")}
    assert all("verbosity: 4" in run.output for runs in played.runs.values() for run in runs)


def test_no_playbook_prints_or_returns_a_credential(played: Story) -> None:
    found = [
        f"{playbook}: {line[:60]}... {line[max(0, line.find(secret) - 60) : line.find(secret)]}"
        for playbook, runs in played.runs.items()
        for run in runs
        for line in (
            *run.output.splitlines(),
            f"the plan: {json.dumps(run.plan)}",
            *(f"{result.task}: {json.dumps(result.values)}" for result in run.results),
        )
        for secret in played.secrets
        if secret in line
    ]
    assert not found, "\n".join(found[:20])


def test_the_report_has_no_credential(played: Story) -> None:
    assert "story-shop" in played.page
    assert not [secret for secret in played.secrets if secret in played.page]


def test_no_credential_is_on_a_node_after_the_runs(machines: Machines, played: Story) -> None:
    patterns = "\n".join(sorted(played.secrets)) + "\n"
    for node in machines.nodes:
        journal = machines.shell(node, JOURNAL, timeout=180) + (played.before_reboot if node == machines.manager else "")
        assert "Invoked with" in journal and ("DB_PASSWORD" in journal or node != machines.manager)
        assert not [line[:100] for line in journal.splitlines() if any(secret in line for secret in played.secrets)], (
            f"the journal of {node}"
        )
        assert "python" in machines.shell(node, PROCESSES)
        assert not machines.shell(node, "grep -F -f /dev/stdin /run/story-processes || true", stdin=patterns), f"processes of {node}"
        left = machines.shell(node, f"grep -rlF -f /dev/stdin {FOLDERS} 2>/dev/null || true", stdin=patterns)
        assert set(left.split()) <= {DAEMON, BACKUP_SETTINGS}, f"files of {node}"
        assert set(machines.shell(node, f"stat -c '%U %a' {DAEMON} {' '.join(left.split())}").splitlines()) == {"root 600"}


def test_the_temporary_folder_of_the_controller_is_empty(ansible: Ansible, played: Story) -> None:
    assert not list(Path(ansible.environment["ANSIBLE_LOCAL_TEMP"]).rglob("*"))
