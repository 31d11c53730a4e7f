# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A new user follows the page of inventories/one-server on a bare lab, with the built archive. Each test continues the one before.

LAB_PROGRAMS is the folder with the program traefik. pebble stands in for Let's Encrypt, and the REST server of restic for the bucket.
"""

from __future__ import annotations

import json
import os
import re
import shlex

import pytest
import yaml
from stories import outside, registry
from stories.machines import CHECKOUT, LAB, LAB_NAME, Machines, eventually, run
from stories.packages import offer
from stories.reader import disconnect, installed

pytestmark = pytest.mark.skipif(not registry.PROGRAMS, reason="set LAB_PROGRAMS to a folder with the program traefik")
PAGE = (CHECKOUT / "inventories/one-server/README.md").read_text()
VAULT, WORKERS = re.findall(r"^```yaml\n(.*?)^```", PAGE, flags=re.MULTILINE | re.DOTALL)
NAME = os.environ.get("BARE_LAB_NAME") or f"{LAB_NAME}-start"
URL = "https://app.example.org"


def commands(heading):
    return re.findall(r"^\$ (.+)$", PAGE.split(f"\n## {heading}\n")[1].partition("\n## ")[0], flags=re.MULTILINE)


def rent(count):
    """Start this many bare servers. They pull from the registry of the lab."""
    run([str(LAB), "--name", NAME, "up", "--bare", "--nodes", str(count)], timeout=1200)
    machines = Machines(NAME)
    offer(machines, "restic")
    mirror = shlex.quote(json.dumps({"registry-mirrors": [registry.MIRROR]}))
    machines.everywhere(f"mkdir -p /etc/docker; test -e /etc/docker/daemon.json || echo {mirror} >/etc/docker/daemon.json")
    return machines


class Owner:
    """The user, in the copy of the example."""

    def __init__(self, reader, figures):
        self.reader, self.figures = reader, figures
        self.folder = reader.home / "my-server"

    def types(self, line, warnings=()):
        output = self.reader.types(f"cd {self.folder}; {line}")
        assert output.count("WARNING") == len(warnings) and all(warning in output for warning in warnings), output
        assert re.findall(r"Warnings: (\d+)", output) == ([str(len(warnings))] if warnings else []), output
        assert not [secret for secret in yaml.safe_load(VAULT).values() if secret in output]
        if line.startswith("ansible-playbook"):
            self.figures.append(f"{len(output.splitlines())} lines: {line}")
        return output

    def edits(self, file, old, new):
        text = (self.folder / file).read_text()
        assert old in text
        (self.folder / file).write_text(text.replace(old, self.reader.with_addresses(new)))

    def stores(self, row):
        self.types(f"curl --retry 3 -X PUT {URL}/{row}")

    def rows(self):
        query = "docker exec $(docker ps -qf name=app_db) psql -U postgres -Atc 'SELECT number FROM notes ORDER BY 1'"
        return self.reader.machines.shell("node1", query).split()


@pytest.fixture(scope="module")
def owner(tmp_path_factory, figures):
    home = tmp_path_factory.mktemp("home")
    run([str(LAB), "--name", NAME, "down"])
    try:
        machines = rent(1)
        registry.serve(machines, "traefik", "notes", "postgres")
        with outside.serving(machines.netns, home / "outside") as servers, installed(machines, home, "one-server") as reader:
            (home / ".curlrc").write_text(f"-fsS\n-m 30\n--cacert {servers.roots}\n--resolve app.example.org:443:{outside.FIRST_NODE}\n")
            (home / "typed").write_text(VAULT)
            *copy, vault = commands("The first deploy")[:4]
            reader.types("; ".join(["set -e", *copy, f"EDITOR='cp {home}/typed' script -qec {shlex.quote(vault)} /dev/null"]))
            user = Owner(reader, figures)
            user.edits("hosts.yml", "192.0.2.11", outside.FIRST_NODE)
            user.edits("hosts.yml", "registry.example.org/app:1", "meshwork/notes:1")
            user.edits("hosts.yml", "s3:https://s3.example.org/backups", f"rest:{outside.RESTIC}/db")
            # Only the lab needs these three changes, for its own ACME server.
            server = f"      - --certificatesresolvers.acme.acme.caserver={outside.ACME}\n"
            user.edits("compose.yml", "    command:\n", f"    environment: {{LEGO_CA_CERTIFICATES: /pebble}}\n    command:\n{server}")
            user.edits("compose.yml", "    configs: [", "    configs: [pebble, ")
            user.edits("compose.yml", "\nconfigs:\n", f"\nconfigs:\n  pebble: {{file: {servers.acme_certificate}}}\n")
            yield user
    finally:
        run([str(LAB), "--name", NAME, "down"])


def test_the_first_deploy_serves_https_and_its_backup_loads(owner):
    plan, site, curl, backup, drill = commands("The first deploy")[4:]
    for line in (plan, site, curl):
        owner.types(line)
    owner.stores(1)
    owner.types(backup)
    owner.types(drill)
    assert owner.rows() == ["1"]
    assert f"Location: {URL}/a" in owner.types(f"curl -i --resolve app.example.org:80:{outside.FIRST_NODE} http://app.example.org/a")
    assert "changed=0" in owner.types(site)


def test_the_next_release_replaces_only_the_application(owner):
    deploy, execute = commands("The next release")
    machines = owner.reader.machines
    others = "docker ps -q -f name=app_db -f name=app_proxy"
    before = machines.shell("node1", others)
    owner.edits("hosts.yml", "meshwork/notes:1", "meshwork/notes:2")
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
    rent(1)
    site, backup = commands("The server is lost")
    owner.types(site, warnings=("continues the snapshots of another one", "A dump lacks the settings"))
    owner.stores(4)
    owner.types(backup)
    assert owner.rows() == ["1", "4"]


def test_two_more_nodes_run_the_application(owner):
    machines = owner.reader.machines = rent(3)
    owner.edits("hosts.yml", "  vars:\n", f"{WORKERS}  vars:\n")
    owner.edits("compose.yml", "replicas: 1", "replicas: 3")
    for line in commands("Two more nodes"):
        owner.types(line)
    eventually(lambda: sorted(machines.tasks("app_web").values()), list(machines.nodes).__eq__, 30, "each node runs the application")
    owner.stores(5)
    assert owner.rows() == ["1", "4", "5"]
