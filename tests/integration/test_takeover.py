# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The last release builds a swarm with PostgreSQL, jobs and an edge, and leaves work undone. Today's code takes over.

psql, curl and tcpdump judge. The story has a lab of its own, LAB_NAME-takeover. The tests run in their order.
"""

import json
import os
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from stories import registry
from stories.earlier_release import Release, has_commit
from stories.machines import LAB, LAB_NAME, Machines, eventually, run
from stories.packages import offer
from stories.playing import LOGS, Ansible, Run
from stories.requests import Requests
from stories.watching import PATIENT, knocked, polled
from stories.wire import ESP, VXLAN, captured

NAME = f"{LAB_NAME}-takeover"
RELEASE = "44b82f7f"
PORT, STACK_PORT = 8080, 8081
GUARD = "meshwork-swarm-guard"
EDGE, DOMAIN = "node1", "shop.test"
REPOSITORY, PASSWORD = "/var/tmp/takeover", "of-restic"
RECORDS = "docker config ls --quiet --filter label=io.meshwork.swarm.unproved"
DATABASE = {
    "name": "db",
    "image": "postgres:17",
    "pinned": True,
    "env": {"POSTGRES_PASSWORD_FILE": "/run/secrets/password"},
    "secrets": ["password"],
    "mounts": ["db:/var/lib/postgresql/data"],
    "healthcheck": {"test": ["CMD", "pg_isready", "-h", "127.0.0.1"], "interval": "10s", "timeout": "30s", "start_period": "5m"},
}
SHOP = {"name": "shop", "image": "meshwork-lab:1", "publish": [f"{PORT}:8080"], "labels": {"io.meshwork.edge.host": DOMAIN}}
STACK = {"name": "app", "files": [str(Path(__file__).with_name("stories") / "takeover.yml")], "keep_env": ["MESSAGE"]}
BACKUP = {"name": "db", "service": "db", "database": "postgres", "repository": REPOSITORY, "password": PASSWORD, "local_repository": True}
VARIABLES = {
    "engine_daemon": {"registry-mirrors": [registry.MIRROR]},
    "swarm_ingress": {"subnet": "10.20.0.0/24", "encrypted": True},
    "swarm_networks": [],
    "swarm_stacks": [{**STACK, "env": {"MESSAGE": "{{ message | default('first') }}"}}],
    "swarm_secrets": [{"name": "password", "content": "password-of-the-database"}],
    "swarm_checks": [{"service": "shop", "port": PORT, "contains": "good"}],
    "swarm_backups": [BACKUP],
}
"""The inventory of both versions. No step of docs/upgrading.md applies to it."""

pytestmark = pytest.mark.skipif(not has_commit(RELEASE), reason=f"the clone has no commit {RELEASE}")


def services(message: str, **options: Any) -> list[dict[str, Any]]:
    """Return the database, and a shop that answers with this message."""
    return [DATABASE, {**SHOP, "env": {"MESSAGE": message, "DRAIN": "0"}, **options}]


class Swarm:
    """The swarm of the release. `home` is the node of its database, and `pin` is what keeps the database there."""

    def __init__(self, machines: Machines) -> None:
        self.machines = machines
        self._ansible = Ansible(machines.name, LOGS / "takeover")
        (self.home,) = machines.tasks("db").values()
        self.pin = self.read_pin()

    def play(self, playbook: str, *words: str, **variables: Any) -> Run:
        """Run a playbook of today's code."""
        values = {**VARIABLES, "swarm_services": services("good-1"), **variables}
        return self._ansible.playbook(f"{playbook}.yml", "-e", json.dumps(values), *words)

    def sql(self, script: str) -> list[str]:
        return self.machines.shell(self.home, "docker exec -i $(docker ps -qf name=^db[.]) psql -qAt -U postgres", stdin=script).split()

    def rows(self) -> list[str]:
        return self.sql("SELECT * FROM rows ORDER BY 1")

    def read_pin(self) -> tuple[list[str], dict[str, str]]:
        """Return the constraints of the database, and the labels of its node."""
        placement = self.machines.inspect("service", "db")["Spec"]["TaskTemplate"]["Placement"]
        return placement["Constraints"], self.machines.inspect("node", self.home)["Spec"]["Labels"]

    def back_up(self) -> None:
        self.machines.shell(self.home, "systemctl start meshwork-backup-db", timeout=600)

    def snapshots(self) -> list[str]:
        listed = self.machines.shell(self.home, f"restic -r {REPOSITORY} snapshots --no-lock --json", stdin=PASSWORD)
        return [snapshot["short_id"] for snapshot in json.loads(listed[listed.index("[") :])]

    def job_runs(self) -> list[str]:
        return self.machines.shell(self.machines.manager, "cat /srv/runs").split()

    def run_job(self) -> None:
        self.machines.shell(self.machines.manager, "systemctl start meshwork-run-app_report", timeout=600)

    def all_tasks(self) -> set[str]:
        """Return the IDs of the running and the ended tasks."""
        return set(self.machines.shell(self.machines.manager, "docker service ps -q $(docker service ls -q)").split())

    def await_page(self, message: str, port: int = PORT) -> None:
        for address in self.machines.addresses.values():
            url = f"http://{address}:{port}/"
            eventually(lambda url=url: self.machines.curl(url) or "", lambda page: page.endswith(message), 120, f"{message} at {url}")


@pytest.fixture(scope="module")
def machines(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Machines]:
    lab = [str(LAB), "--name", NAME]
    run([*lab, "down"], timeout=300)
    run([*lab, "up", "--nodes", "2"], timeout=1200)
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("LAB_EDGE", EDGE)
        patch.setenv("ANSIBLE_HOME", str(tmp_path_factory.mktemp("home")))
        yield Machines(NAME)
    run([*lab, "down"], timeout=300)


@pytest.fixture(scope="module")
def swarm(machines: Machines, tmp_path_factory: pytest.TempPathFactory) -> Swarm:
    """The database had the rows 1 and 2 when a restore of its snapshot, which has only the first, was interrupted. The shop is bad."""
    offer(machines, "restic")
    registry.serve(machines, "postgres")
    release = Release(NAME, tmp_path_factory.mktemp("release"), RELEASE, {**VARIABLES, "swarm_services": services("good-1")})
    release.playbook("site.yml").succeeded()
    release.playbook("edge.yml").succeeded()
    assert any(Path(os.environ["ANSIBLE_HOME"], "meshwork.swarm", "modules").iterdir())
    assert all(machines.everywhere("ls /run/meshwork-swarm-bytecode").values())
    left = Swarm(machines)
    for message in ("second", "third"):
        release.playbook("stack.yml", stack="app", message=message).succeeded()
    left.run_job()
    left.sql("CREATE TABLE rows AS SELECT 1")
    left.back_up()
    left.sql("INSERT INTO rows VALUES (2)")

    failed = release.playbook("service.yml", service="shop", swarm_services=services("bad", failure_timeout=10))
    assert failed.returncode, failed.output
    release.playbook("restore_volume.yml", interrupt_at="Start the service on the new data]", restore_volume_backup="db")
    assert machines.shell(left.home, "ls -d /var/lib/docker/volumes/db/_data.replaced-*")
    return left


def test_the_interrupted_restore_is_given_up(swarm: Swarm) -> None:
    swarm.play("undo_restore", restore_volume_backup="db").succeeded()
    assert swarm.rows() == ["1", "2"]


def test_the_recorded_release_is_rolled_back(swarm: Swarm, machines: Machines) -> None:
    swarm.await_page("bad")
    assert machines.shell(machines.manager, RECORDS)
    retry = swarm.play("service", service="shop", swarm_services=services("bad", failure_timeout=10, on_failure="rollback"))
    assert retry.returncode, retry.output
    assert retry.shows("an earlier run did not verify its release"), retry.output
    swarm.await_page("good-1")


def test_site_replaces_the_guard_and_no_task(swarm: Swarm, machines: Machines, tmp_path: Path, figures: list[str]) -> None:
    """All networks are encrypted, so each VXLAN packet is cleartext."""
    read_guard = f"systemctl is-active --quiet {GUARD} && systemctl show {GUARD} --property MainPID --value"
    guards = machines.everywhere(read_guard)
    tasks = swarm.all_tasks()
    closed = [f"{address}:{port}" for address in machines.addresses.values() for port in (2377, 7946)]
    with (
        captured(machines, tmp_path / "wire.pcap") as capture,
        polled(machines, [PORT, STACK_PORT], PATIENT, interval=0.5) as answers,
        knocked(machines, closed, tmp_path) as accepted,
    ):
        swarm.play("site").succeeded()
    encrypted, cleartext = capture.count(ESP), capture.count(VXLAN)
    figures.append(f"site after {RELEASE}: {answers.failed} of {answers.total} requests failed, {encrypted} ESP, {cleartext} cleartext")
    assert answers.failed == 0
    assert encrypted > 0
    assert cleartext == 0
    assert accepted == {}
    for node, process in machines.everywhere(read_guard).items():
        assert process != guards[node]
    assert swarm.all_tasks() == tasks
    assert swarm.job_runs() == ["migrate", "report"]
    swarm.await_page("third", STACK_PORT)
    assert not machines.shell(machines.manager, RECORDS)
    assert swarm.play("site", "--check").succeeded().plan["changes"] == []


def test_the_edge_keeps_its_route(swarm: Swarm, machines: Machines) -> None:
    with Requests(machines, f"http://{machines.addresses[EDGE]}/", "--header", f"Host: {DOMAIN}") as requests:
        swarm.play("edge").succeeded()
    assert set(requests.counts) == {"200"}


def test_the_job_has_kept_its_timer(swarm: Swarm, machines: Machines) -> None:
    machines.shell(machines.manager, "systemctl is-active meshwork-job-app_report.timer")
    swarm.run_job()
    assert swarm.job_runs() == ["migrate", "report", "report"]


def test_rollback_undoes_the_last_deploy_of_the_release_with_its_kept_value(swarm: Swarm) -> None:
    runs = swarm.job_runs()
    swarm.play("rollback", stack="app").succeeded()
    swarm.await_page("second", STACK_PORT)
    assert swarm.play("site", "--check").succeeded().plan["changes"] == []
    assert swarm.job_runs() == runs


def test_rollback_returns_to_what_the_release_has_deployed(swarm: Swarm) -> None:
    """A deploy that fails and stays is no release to return to."""
    failed = swarm.play("service", service="shop", swarm_services=services("bad", failure_timeout=10))
    assert failed.returncode, failed.output
    swarm.await_page("bad")
    swarm.play("service", service="shop", swarm_services=services("good-2")).succeeded()
    swarm.await_page("good-2")
    swarm.play("rollback", service="shop").succeeded()
    swarm.await_page("good-1")


def test_the_earlier_snapshot_is_restored(swarm: Swarm) -> None:
    (snapshot,) = swarm.snapshots()
    assert swarm.play("list_snapshots").succeeded().shows(snapshot)
    swarm.play("restore_volume", restore_volume_backup="db").succeeded()
    assert swarm.rows() == ["1"]


def test_the_timer_continues_the_repository(swarm: Swarm) -> None:
    earlier = swarm.snapshots()
    swarm.back_up()
    assert len(set(swarm.snapshots()).difference(earlier)) == 1


def test_the_pin_has_stayed(swarm: Swarm, machines: Machines) -> None:
    constraints, labels = swarm.read_pin()
    assert "io.meshwork.swarm.pinned.db" in labels
    assert (constraints, labels) == swarm.pin
    assert list(machines.tasks("db").values()) == [swarm.home]
