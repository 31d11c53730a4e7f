# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of docs/data/databases.md with PostgreSQL: a major upgrade and a renamed stack. psql judges.

The tests run in their order.
"""

import json

import pytest
from stories import registry
from stories.packages import offer

HOME, ABANDON = "/var/lib/postgresql", "meshwork.swarm.abandon"
REPOSITORY = "/var/tmp/ledger-repository"
READY = {"test": ["CMD", "pg_isready", "-h", "127.0.0.1", "-U", "postgres"], "interval": "20s", "timeout": "20s", "start_period": "5m"}


class Ledger:
    """A database, and two services that share a volume. Tests edit the attributes, as a user edits the files."""

    def __init__(self, cluster, ansible, folder):
        self.cluster, self._ansible, self._folder = cluster, ansible, folder
        (folder / "password").write_text("password-of-the-ledger")
        self.name, self.removed = "ledger", []
        self.volumes = {"db": {}, "db18": {}, "files": {}}
        self.client = {"image": "meshwork-lab:1", "environment": {"DRAIN": "0"}, "volumes": ["files:/files"]}
        self.db = {
            "image": "postgres:17",
            "environment": {"POSTGRES_PASSWORD_FILE": "/run/secrets/password"},
            "secrets": ["password"],
            "volumes": [f"db:{HOME}/data"],
            "ports": ["5439:5432"],
            "healthcheck": READY,
        }

    def play(self, playbook, *words):
        services = {"db": self.db, "web": self.client, "worker": {**self.client, "depends_on": ["web"]}}
        compose = self._folder / "compose.yml"
        compose.write_text(json.dumps({"services": services, "volumes": self.volumes, "secrets": {"password": {"file": "password"}}}))
        backup = {"name": "ledger", "service": f"{self.name}_db", "database": "postgres", "restore_on_create": True}
        variables = {
            "swarm_stacks": [*self.removed, {"name": self.name, "files": [str(compose)], "pinned": list(services)}],
            "swarm_backups": [{**backup, "repository": REPOSITORY, "local_repository": True, "password": "password-of-the-repository"}],
        }
        (self._folder / "vars.json").write_text(json.dumps(variables))
        return self._ansible.playbook(f"{playbook}.yml", "-e", f"@{self._folder}/vars.json", *words, timeout=900)

    def site(self):
        return self.play("site", "--tags", "stacks,volume_backups")

    def deploy(self):
        return self.play("stack", "-e", f"stack={self.name}")

    def run(self, service, command):
        name = f"{self.name}_{service}"
        node = self.cluster.shell(self.cluster.manager, f"docker service ps -f desired-state=running --format '{{{{.Node}}}}' {name}")
        return self.cluster.shell(node.strip(), f"docker exec $(docker ps -qf name=^{name}) {command}").strip()

    def sql(self, statement):
        return self.run("db", f'psql -U postgres -Atc "{statement}"')


@pytest.fixture(scope="module")
def ledger(cluster, ansible, tmp_path_factory):
    offer(cluster, "restic")
    registry.serve(cluster, "postgres", "postgres18")
    mirror = json.dumps({"engine_daemon": {"registry-mirrors": [registry.MIRROR]}})
    ansible.playbook("site.yml", "--tags", "engine", "-e", mirror).succeeded()
    yield Ledger(cluster, ansible, tmp_path_factory.mktemp("ledger"))
    remove(cluster)
    ansible.playbook(*registry.REMOVE_MIRROR).succeeded()


def share_repository(cluster):
    """Let each node see the old snapshot, so that restore_on_create could serve it."""
    archives = cluster.everywhere_stripped(f"ls {REPOSITORY}/snapshots/* >/dev/null && tar cz -C {REPOSITORY} . | base64 || true")
    for node in cluster.nodes:
        if not archives[node]:
            unpack = f"rm -rf {REPOSITORY}; mkdir {REPOSITORY}; base64 -d | tar xz -C {REPOSITORY}"
            cluster.shell(node, unpack, stdin=max(archives.values()))


def remove(cluster):
    labels = " ".join(f"io.meshwork.swarm.pinned.{stack}_{name}" for stack in ("ledger", "books") for name in ("db", "web", "worker"))
    forget = f"for node in $(docker node ls -q); do for label in {labels}; do docker node update --label-rm $label $node; done; done"
    cluster.shell(cluster.manager, f"docker stack rm ledger books; {forget}", check=False, timeout=180)
    cluster.everywhere(
        "docker ps -aq -f name=ledger_ -f name=books_ | xargs -r docker rm -fv; "
        "docker volume rm ledger_db ledger_db18 ledger_files;"
        "systemctl disable --now meshwork-backup-ledger.timer; rm -rf /etc/systemd/system/meshwork-*-ledger.* "
        f"/etc/meshwork-swarm/backups/ledger.* /var/lib/meshwork-swarm/backups/ledger {REPOSITORY}",
        check=False,
    )


def test_pinned_services_share_their_files(ledger):
    ledger.site().succeeded()
    ledger.run("web", "touch /files/receipt")
    assert ledger.run("worker", "ls /files") == "receipt"


def test_major_upgrade(ledger):
    ledger.sql("CREATE TABLE entries AS SELECT generate_series(1, 11)")
    ledger.play("backup_volume", "-e", "backup_volume_backup=ledger").succeeded()
    listed = ledger.cluster.everywhere_stripped(f"ls {REPOSITORY}/snapshots || true")
    (snapshot,) = filter(None, listed.values())
    ledger.db.update(image="postgres:18", volumes=[f"db18:{HOME}"], deploy={"labels": {ABANDON: "db"}})
    ledger.deploy().succeeded()
    ledger.play("restore_volume", "-e", "restore_volume_backup=ledger", "-e", f"restore_volume_snapshot={snapshot[:8]}").succeeded()
    del ledger.db["deploy"]
    assert ledger.sql("SELECT count(*), current_setting('server_version') FROM entries").startswith("11|18")


def test_renamed_stack(ledger):
    share_repository(ledger.cluster)
    ledger.sql("INSERT INTO entries SELECT generate_series(12, 111)")
    ledger.name, ledger.removed = "books", [{"name": "ledger", "state": "absent"}]
    ledger.volumes = {name: {"name": f"ledger_{name}"} for name in ledger.volumes}
    ledger.cluster.shell(ledger.cluster.manager, "docker service scale ledger_db=0")
    ledger.site().succeeded()
    assert ledger.sql("SELECT count(*) FROM entries") == "111"
    assert ledger.run("web", "ls /files") == ledger.run("worker", "ls /files") == "receipt"
