# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The last release builds a swarm with PostgreSQL and saves snapshots. Today's code takes over both. The tests run in their order."""

from __future__ import annotations

import json

import pytest
from stories import registry
from stories.earlier_release import Release, has_commit
from stories.packages import offer

RELEASE = "dfd751b9"
NODE = "node2"
DATABASE = {
    "name": "db",
    "image": "postgres:17",
    "pinned": True,
    "placement": {"constraints": [f"node.hostname == {NODE}"]},
    "env": {"POSTGRES_PASSWORD_FILE": "/run/secrets/password"},
    "secrets": ["password"],
    "mounts": ["db:/var/lib/postgresql/data"],
    "healthcheck": {"test": ["CMD", "pg_isready", "-h", "127.0.0.1"], "interval": "10s", "timeout": "30s", "start_period": "5m"},
}
VARIABLES = {
    "engine_daemon": {"registry-mirrors": [registry.MIRROR]},
    "swarm_networks": [],
    "swarm_secrets": [{"name": "password", "content": "password-of-the-database"}],
    "swarm_services": [DATABASE],
    "swarm_backups": [{"name": "db", "service": "db", "database": "postgres", "repository": "/var/tmp/takeover", "password": "of-restic"}],
}
EXTRA = ("-e", json.dumps(VARIABLES))

pytestmark = pytest.mark.skipif(not has_commit(RELEASE), reason=f"the clone has no commit {RELEASE}")


@pytest.fixture(scope="module")
def sql(machines, bare: None, tmp_path_factory):
    """Queries a database that has the rows 1 and 2, and whose snapshot has only the first."""

    def query(script):
        return machines.shell(NODE, "docker exec -i $(docker ps -qf name=^db[.]) psql -qAt -U postgres", stdin=script).split()

    offer(machines, "restic")
    registry.serve(machines, "postgres")
    Release(machines.name, tmp_path_factory.mktemp("release"), RELEASE, VARIABLES).playbook("site.yml").succeeded()
    query("CREATE TABLE rows AS SELECT 1")
    machines.shell(NODE, "systemctl start meshwork-backup-db", timeout=300)
    query("INSERT INTO rows VALUES (2)")
    yield query
    machines.fault("destroy", *machines.nodes)
    machines.fault("start", *machines.nodes)


def test_site_replaces_no_task(sql, machines, ansible):
    before = machines.tasks("db")
    ansible.playbook("site.yml", *EXTRA).succeeded()
    assert machines.tasks("db") == before
    assert ansible.playbook("site.yml", "--check", *EXTRA).succeeded().plan["changes"] == []


def test_the_earlier_snapshot_is_restored_and_the_restore_is_undone(sql, ansible):
    for playbook, rows in (("drill", ["1", "2"]), ("restore_volume", ["1"]), ("undo_restore", ["1", "2"])):
        ansible.playbook(f"{playbook}.yml", *EXTRA, "-e", "restore_volume_backup=db", timeout=900).succeeded()
        assert sql("SELECT * FROM rows ORDER BY 1") == rows, playbook
