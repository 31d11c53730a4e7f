# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Releases of one stack from a registry that wants a login. Each test continues where the last one has ended."""

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from stories.login_registry import SERVER, LoginRegistry
from stories.machines import Machines, eventually
from stories.playing import Ansible, Run

COMPOSE = """
x-shop: &shop
  image: ${REGISTRY}/shop:${TAG}
  deploy: {placement: {constraints: ["node.hostname == ${NODE}"]}, update_config: {order: start-first}}
x-migrated: &migrated {migrate: {condition: service_completed_successfully}}
services:
  migrate: {<<: *shop, command: [sh, -c, 'test -z "$$BAD_MIGRATE"'], restart: "no"}
  web: {<<: *shop, ports: ["8491:8080"], depends_on: *migrated, configs: [{source: conf, target: /www/conf}]}
  api: {<<: *shop, ports: ["8492:8080"], depends_on: *migrated, command: [sh, -c, 'test -z "$$BAD_API" && exec /serve']}
configs:
  conf: {file: app.conf}
"""
WEB, API, CONF = "8491", "8492", "8491/conf"


class Shop:
    """The stack release, and its registry."""

    def __init__(self, cluster: Machines, ansible: Ansible, folder: Path) -> None:
        self.cluster = cluster
        self.ansible = ansible
        self.folder = folder
        self.registry = LoginRegistry(cluster)
        (folder / "compose.yml").write_text(COMPOSE)
        (folder / "app.conf").write_text("one")

    def deploy(self, tag: str, token: str = "", **variables: Any) -> Run:
        env = {"REGISTRY": SERVER, "TAG": tag, "NODE": self.cluster.manager}
        variables["swarm_stacks"] = [{"name": "release", "files": [f"{self.folder}/compose.yml"], "env": env, "on_failure": "rollback_all"}]
        variables["swarm_registries"] = [{"server": SERVER, "username": "ci", "password": token or self.registry.token}]
        (self.folder / "variables.json").write_text(json.dumps(variables))
        return self.ansible.playbook("stack.yml", "-e", "stack=release", "-e", f"@{self.folder}/variables.json")

    def docker(self, line: str) -> list[str]:
        return self.cluster.shell(self.cluster.manager, f"docker {line}", timeout=180).split()

    def serves(self, address: str, word: str) -> None:
        url = f"http://127.0.0.1:{address}"
        eventually(lambda: self.cluster.curl(url, self.cluster.manager) or "", lambda page: word in page.split(), 60, f"{word} at {url}")


def assert_problem(run: Run, text: str) -> None:
    assert run.refused() == "1 problem. Nothing was changed." and run.shows(text), run.output


@pytest.fixture(scope="module")
def shop(cluster: Machines, ansible: Ansible, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Shop]:
    stack = Shop(cluster, ansible, tmp_path_factory.mktemp("release"))
    stack.registry.start()
    yield stack
    remove = "stack rm release > /dev/null 2>&1; docker network ls -q --filter name=release_"
    eventually(lambda: stack.docker(remove), lambda left: not left, 120, "the stack is removed")
    stack.registry.stop()


def test_a_moved_tag_and_a_changed_config_arrive_and_a_rollback_serves_the_earlier_content(shop: Shop) -> None:
    shop.registry.push("latest", "MESSAGE=v1")
    shop.deploy("latest").succeeded()
    (shop.folder / "app.conf").write_text("two")
    shop.registry.push("latest", "MESSAGE=moved")
    shop.deploy("latest").succeeded()
    shop.serves(WEB, "moved")
    shop.serves(CONF, "two")
    shop.docker("service rollback --quiet release_web")
    shop.serves(CONF, "one")


def test_deploy_repairs_a_rollback_to_a_removed_config(shop: Shop) -> None:
    shop.docker("config rm release_conf-2")
    shop.docker("service rollback --detach release_web")
    assert shop.deploy("latest").succeeded().shows("release_conf-2 (removed)")
    shop.serves(CONF, "two")


def test_refused_token_and_missing_tag_change_nothing(shop: Shop) -> None:
    versions = "service inspect --format '{{.Version.Index}}' release_web release_api"
    before = shop.docker(versions)
    assert_problem(shop.deploy("latest", token="expired"), "refuses the credentials")
    assert_problem(shop.deploy("latest", token="expired", swarm_images={"digests": True}), "refuses the credentials")
    assert_problem(shop.deploy("typo"), "does not have the image")
    assert shop.docker(versions) == before


def test_rollback_has_the_earlier_build_of_a_moved_tag_and_the_new_token(shop: Shop) -> None:
    shop.registry.accept("token-2")
    shop.registry.push("latest", "MESSAGE=broken BAD_API=1")
    assert "Also rolled back: release_web." in shop.deploy("latest").refused()
    shop.serves(API, "moved")
    shop.serves(WEB, "moved")


def test_failed_migration_runs_once(shop: Shop) -> None:
    shop.registry.push("4", "MESSAGE=v4 BAD_MIGRATE=1")
    assert "The job failed" in shop.deploy("4").refused()
    shop.serves(WEB, "moved")
    images = shop.docker("service ps --format '{{.Image}}' release_migrate")
    assert [image.partition("@")[0] for image in images].count(f"{SERVER}/shop:4") == 1
