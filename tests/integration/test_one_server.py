# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A new user follows the page of inventories/one-server. Each test continues the one before.

SeaweedFS serves the bucket. LAB_PROGRAMS is the folder with the programs traefik and weed.
"""

import os

import pytest
from stories import outside, registry
from stories.machines import LAB, LAB_NAME, eventually, run
from stories.owner import PREPARATION, TYPED, URL, WORKERS, commands, owning, rent
from stories.reader import disconnect

pytestmark = pytest.mark.skipif(not registry.PROGRAMS, reason="set LAB_PROGRAMS to a folder with the programs traefik and weed")
NAME = os.environ.get("BARE_LAB_NAME") or f"{LAB_NAME}-start"


@pytest.fixture(scope="module")
def owner(tmp_path_factory, figures):
    run([str(LAB), "--name", NAME, "down"])
    try:
        machines = rent(NAME, 1)
        home = tmp_path_factory.mktemp("home")
        with (
            outside.serving_s3(machines.netns, home / "bucket", TYPED["vault_s3_key_id"], TYPED["vault_s3_key"]),
            owning(machines, home, f"s3:{outside.S3}/backups", figures) as user,
        ):
            yield user
    finally:
        run([str(LAB), "--name", NAME, "down"])


def test_the_first_deploy_serves_https_and_its_backup_loads(owner):
    plan, site, curl, backup, drill = commands("The first deploy")[PREPARATION:]
    for line in (plan, site, curl):
        owner.types(line)
    owner.stores(1)
    owner.types(backup)
    owner.types(drill)
    assert owner.rows() == ["1"]
    assert f"Location: {URL}/a" in owner.types(f"curl -i --resolve app.example.org:80:{outside.FIRST_NODE} http://app.example.org/a")


def test_the_next_release_replaces_only_the_application(owner):
    deploy, execute = commands("The next release")
    machines = owner.reader.machines
    others = "docker ps -q -f name=app_db -f name=app_proxy"
    before = machines.shell("node1", others)
    assert len(owner.types(deploy).splitlines()) <= 25
    assert machines.shell("node1", "docker ps -f name=app_web --format '{{.Image}}'").split()[0] == "meshwork/notes:2"
    assert machines.shell("node1", others) == before
    owner.stores(2)
    assert "template1" in owner.types(execute)


def test_a_reboot_keeps_the_rows(owner):
    boot = "cat /proc/sys/kernel/random/boot_id"
    before = owner.reader.machines.shell("node1", boot)
    for line in commands("A reboot"):
        owner.types(line)
    assert owner.reader.machines.shell("node1", boot) != before
    owner.stores(3)
    assert owner.rows() == ["1", "2", "3"]


def test_a_new_server_has_the_rows_of_the_last_backup(owner):
    owner.reader.machines.fault("destroy", "node1")
    disconnect(owner.reader.home)
    (owner.reader.home / "known_hosts").unlink()
    owner.rents(1)
    owner.edits("hosts.yml", "meshwork/notes:1", "meshwork/notes:2")
    site, backup = commands("The server is lost")
    owner.types(site, warnings=("continues the snapshots of another one", "A dump lacks the settings"))
    owner.stores(4)
    owner.types(backup)
    assert owner.rows() == ["1", "4"]


def test_two_more_nodes_run_the_application(owner):
    machines = owner.rents(3)
    owner.edits("hosts.yml", "  vars:\n", f"{WORKERS}  vars:\n")
    owner.edits("compose.yml", "replicas: 1", "replicas: 3")
    for line in commands("Two more nodes"):
        owner.types(line)
    eventually(lambda: sorted(machines.tasks("app_web").values()), list(machines.nodes).__eq__, 30, "each node runs the application")
    owner.stores(5)
    assert owner.rows() == ["1", "4", "5"]
