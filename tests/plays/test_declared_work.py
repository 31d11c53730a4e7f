# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""`site` fails while a check or a backup of the inventory does not work, and judges the state after all of its phases."""

from typing import Any

import pytest
from fakes.releases import http_server

from plays.hosts import run
from plays.scenarios import TREE, Ended, Stage, play_scenario
from plays.test_harmless_plays import play, role
from plays.workload import Workload

pytestmark = [pytest.mark.playbook, pytest.mark.programs("unshare", "nsenter", "ip", "nft", "iptables-nft", "ipset")]
QUICK = ("--skip-tags", "firewall,host,engine")
SITE = {"import_playbook": "meshwork.swarm.site"}


def assert_ends(ended: Ended, fault: str = "") -> None:
    assert (bool(ended.returncode), fault in " ".join(ended.output.split())) == (bool(fault), True), ended.output[-2500:]


def add_a_check(stage: Stage) -> list[Ended]:
    # the controller has its own network, whose loopback interface is down
    run("ip", "link", "set", "lo", "up")
    with stage.hosts(workers=()), http_server() as proxy:
        app: dict[str, Any] = {"swarm_services": [{"name": "web", "image": "web:1", "publish": ["8080:80"]}], "swarm_compare_timeout": 2}
        stage.prepare("site", app, *QUICK)
        proxy.status = lambda: 200
        # a simulated port ends each connection without an answer
        checks = [{"service": "web", "port": 8080, "path": "/health"}, {"url": f"http://127.0.0.1:{proxy.server_port}/"}]
        ends = [stage.play("site", {**app, "swarm_checks": [check]}, *QUICK) for check in checks]
        return [*ends, stage.play("site", {**app, "swarm_checks": checks[:1], "swarm_prune_follows": True}, *QUICK)]


def test_site_without_a_change_sends_a_new_check() -> None:
    failing, passing, without_prune = play_scenario(TREE, add_a_check)
    assert_ends(without_prune, "check web:8080/health fails")
    assert_ends(failing, "check web:8080/health fails")
    assert_ends(passing, "")
    assert "Nothing to do" in passing.output


def deploy_in_another_play(stage: Stage) -> list[Ended]:
    run("ip", "link", "set", "lo", "up")
    blog = play(role("services", services_list=[{"name": "blog", "image": "web:1"}]))
    with stage.hosts(workers=()), http_server() as proxy:
        proxy.status = lambda: 200
        check = {"url": f"http://127.0.0.1:{proxy.server_port}/", "service": "blog"}
        variables = {"swarm_checks": [check]}
        announced = {"swarm_checks": [check], "swarm_prune_follows": True}
        wrong = [{**check, "service": "blgo"}, {**check, "status": [204]}]
        return [
            stage.play([SITE, *blog], variables),
            stage.play([*blog, SITE], variables, "--check"),
            stage.play([SITE, *blog, *play(role("prune"))], announced),
            stage.play([SITE, *play(role("prune"))], {**announced, "swarm_checks": wrong}),
            stage.play([*blog, *play(role("prune"))], {**announced, "swarm_checks": wrong}),
        ]


def test_the_service_of_another_play_is_judged_at_the_end_of_site_or_in_prune() -> None:
    unannounced, checked, announced, wrong, without_site = play_scenario(TREE, deploy_in_another_play)
    assert_ends(unannounced, "swarm_prune_follows: true")
    assert "Not complete: 1 fault remains after the plan" in unannounced.output
    assert_ends(checked)
    assert_ends(announced)
    assert_ends(wrong, "there is no service blgo")
    assert_ends(without_site)


def add_an_application_and_its_network_to_traefik(stage: Stage) -> list[Ended]:
    def write(*networks: str) -> None:
        proxy = {"image": "traefik:v3", "networks": list(networks)}
        stage.write("proxy.yml", {"services": {"traefik": proxy}, "networks": {name: {"external": True} for name in networks}})

    variables = {"swarm_networks": [{"name": "one"}, {"name": "two"}], "swarm_stacks": [{"name": "proxy", "files": ["proxy.yml"]}]}
    blog = {"name": "blog", "image": "web:1", "networks": ["two"], "labels": {"traefik.enable": "true", "traefik.swarm.lbswarm": "true"}}
    with stage.hosts(workers=()):
        write("one")
        stage.prepare("site", variables, *QUICK)
        by_entry = stage.play("site", {**variables, "swarm_services": [{"name": "proxy_traefik", "networks": ["one", "two"]}]}, *QUICK)
        write("one", "two")
        return [by_entry, stage.play("site", {**variables, "swarm_services": [blog]}, *QUICK)]


def test_traefik_and_its_application_get_their_network_in_one_run_from_the_compose_file() -> None:
    by_entry, by_file = play_scenario(TREE, add_an_application_and_its_network_to_traefik)
    assert_ends(by_entry, "it belongs to stack proxy (proxy.yml:4), and this entry changes its networks")
    assert_ends(by_entry, "variables.yml:")
    assert_ends(by_file)


def mend_a_backup(stage: Stage) -> list[Ended]:
    backup = {"name": "dump", "service": "wiki", "repository": "/mnt/backups", "password": "hunter22", "local_repository": True}
    backup.update(command=["cat", "/data/export"], restore_command=["tee", "/data/export"])
    app = {"swarm_services": [{"name": "wiki", "image": "wiki:1", "mounts": ["wiki:/data"]}], "swarm_backups": [backup]}
    with stage.hosts(kind=Workload):
        stage.prepare("site", app, *QUICK)
        assert stage.play("backup_volume", app).returncode
        failing = stage.play("site", app, *QUICK)
        (folder,) = stage.swarm.folder.glob("node*/var/lib/docker/volumes/wiki/_data")
        (folder / "export").write_text("3 rows")
        stage.prepare("backup_volume", app, "-e", "backup_volume_backup=dump")
        return [failing, stage.play("site", app, *QUICK)]


@pytest.mark.programs("unshare", "nsenter", "ip", "nft", "iptables-nft", "ipset", "restic")
def test_site_fails_for_a_failed_backup_until_the_user_follows_its_advice() -> None:
    failing, mended = play_scenario(TREE, mend_a_backup)
    assert_ends(failing, "-e backup_volume_backup=dump")
    assert_ends(mended)
