# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The life of a swarm: a stack with data, bad releases, a backup, a reboot and a restore. curl and restic judge.

This is the story of `make test`. Its tests run in their order.
"""

import json

import pytest
from stories.emergencies import commands
from stories.packages import offer

PORT, DATA_NODE = 8480, "node2"
REPOSITORY, PASSWORD = "/var/tmp/life-repository", "password-of-the-repository"
DATABASE = """#!/bin/sh
case "$QUERY_STRING" in
    "") ;;
    delete) : >/data/rows ;;
    *) echo "$QUERY_STRING" >>/data/rows ;;
esac
printf 'HTTP/1.0 200 OK\\r\\n\\r\\n'
cat /data/rows
"""
WEB = """#!/bin/sh
rows=$(wget -qO- "http://db:8080/cgi-bin/app?$QUERY_STRING") && status={status} || status=503
printf 'HTTP/1.0 %s -\\r\\n\\r\\n{release} %s' "$status" "$rows"
"""
COMPOSE = f"""
services:
  db:
    image: meshwork-lab:1
    environment: {{DRAIN: "0"}}
    configs: [{{source: db, target: /www/cgi-bin/app, mode: 0555}}]
    volumes: ["rows:/data"]
    deploy:
      placement: {{constraints: [node.hostname == {DATA_NODE}]}}
  web:
    image: meshwork-lab:1
    environment: {{DRAIN: "0"}}
    configs: [{{source: web, target: /www/cgi-bin/app, mode: 0555}}]
    ports: ["{PORT}:8080"]
    deploy:
      placement: {{constraints: [node.role == manager]}}
      update_config: {{order: start-first, monitor: 1s}}
configs:
  db: {{file: db.sh}}
  web: {{file: web.sh}}
volumes:
  rows:
"""


class Shop:
    """A web service that shows its release, and the rows of a second service."""

    def __init__(self, cluster, ansible, folder):
        self.cluster, self._ansible, self._folder = cluster, ansible, folder
        (folder / "compose.yml").write_text(COMPOSE)
        (folder / "db.sh").write_text(DATABASE)
        backup = {"name": "db", "service": "shop_db", "volumes": ["shop_rows"], "repository": REPOSITORY, "password": PASSWORD}
        backup["local_repository"] = True
        variables = {
            "swarm_stacks": [{"name": "shop", "files": [str(folder / "compose.yml")], "on_failure": "rollback", "failure_timeout": 10}],
            "swarm_checks": [{"service": "shop_web", "port": PORT, "path": "/cgi-bin/app"}],
            "swarm_backups": [backup],
        }
        (folder / "vars.json").write_text(json.dumps(variables))

    def check_out(self, release, status=200):
        (self._folder / "web.sh").write_text(WEB.format(release=release, status=status))

    def play(self, name, *words):
        return self._ansible.playbook(f"{name}.yml", "-e", f"@{self._folder}/vars.json", *words, timeout=600)

    def ask(self, query="", node="node1"):
        return (self.cluster.curl(f"http://{self.cluster.addresses[node]}:{PORT}/cgi-bin/app?{query}") or "").split()

    def answers(self):
        return {" ".join(self.ask(node=node)) for node in self.cluster.nodes}

    def snapshots(self):
        listed = self.cluster.shell(DATA_NODE, f"restic -r {REPOSITORY} snapshots --no-lock --json", stdin=PASSWORD, timeout=120)
        return [snapshot["short_id"] for snapshot in json.loads(listed[listed.index("[") :])]


@pytest.fixture(scope="module")
def shop(cluster, ansible, tmp_path_factory):
    offer(cluster, "restic")
    yield Shop(cluster, ansible, tmp_path_factory.mktemp("shop"))
    cluster.shell(
        cluster.manager, f"docker stack rm shop; docker node update --label-rm io.meshwork.swarm.pinned.shop_db {DATA_NODE}", check=False
    )
    cluster.everywhere(
        "docker ps -aq --filter name=shop_ | xargs -r docker rm -f; docker volume rm shop_rows;"
        "systemctl disable --now meshwork-backup-db.timer;"
        f"rm -rf /etc/systemd/system/meshwork-*-db.* /etc/meshwork-swarm/backups/db.* /var/lib/meshwork-swarm/backups/db {REPOSITORY}",
        check=False,
    )


def test_site_deploys_a_stack_with_its_backup(shop):
    shop.check_out("v1")
    shop.play("site", "--tags", "stacks,volume_backups").succeeded()
    assert shop.ask("first") == ["v1", "first"]
    assert shop.answers() == {"v1 first"}


def test_a_release_that_answers_500_is_rolled_back(shop):
    shop.check_out("v2", status=500)
    message = shop.play("stack", "-e", "stack=shop").refused()
    assert "shop_web" in message and "500" in message
    assert shop.answers() == {"v1 first"}


def test_a_rollback_returns_from_a_release_with_another_config(shop):
    rollback, deploy = commands("A bad release")
    shop.check_out("v3")
    shop.play(*deploy).succeeded()
    assert shop.answers() == {"v3 first"}
    shop.play(*rollback).succeeded()
    assert shop.answers() == {"v1 first"}
    shop.check_out("v1")
    shop.play(*deploy).succeeded()
    assert shop.answers() == {"v1 first"}


def test_the_node_makes_a_backup(shop):
    _listing, _restore, backup = commands("Deleted rows")
    shop.cluster.shell(DATA_NODE, " ".join(backup), timeout=240)
    assert len(shop.snapshots()) == 1


def test_a_reboot_keeps_the_rows(shop):
    shop.ask("second")
    boot = "cat /proc/sys/kernel/random/boot_id"
    before = shop.cluster.shell(DATA_NODE, boot)
    shop.play("reboot", "--limit", DATA_NODE).succeeded()
    assert shop.cluster.shell(DATA_NODE, boot) != before
    assert shop.answers() == {"v1 first second"}


def test_deleted_rows_return_from_the_backup(shop):
    assert shop.ask("delete") == ["v1"]
    snapshot = shop.snapshots()[0]
    listing, restore, _backup = commands("Deleted rows", SNAPSHOT_ID=snapshot)
    assert shop.play(*listing).succeeded().shows(snapshot)
    shop.play(*restore).succeeded()
    assert shop.answers() == {"v1 first"}
    assert shop.play("site", "--check").succeeded().plan["changes"] == []
