# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A pipeline cancels a deploy, retries it, and deploys the fix. Each test begins with a release that works."""

import json
from collections.abc import Iterator
from functools import partial
from pathlib import Path
from typing import Any

import pytest
from stories.machines import Machines, eventually
from stories.playing import Ansible, Run

PORT = 8493
CHECK = {"meshwork.swarm.check": json.dumps({"port": PORT, "contains": "good"})}
NO_NODE = {"constraints": ["node.labels.egde == true"]}
MANY_OPTIONS = {
    "configs": [{"source": "page", "target": "/www/page", "mode": 0o555}],
    "volumes": [{"type": "tmpfs", "target": "/cache"}, "/etc/hostname:/node:ro"],
    "healthcheck": {"test": "true", "interval": "2s"},
    "logging": {"driver": "json-file", "options": {"max-size": "1m"}},
    "cap_drop": ["NET_RAW"],
    "extra_hosts": ["db:192.0.2.1"],
    "stop_grace_period": "2s",
}
"""Docker returns these in another form than it gets them."""


def web(message: str, **deploy: Any) -> dict[str, Any]:
    return {
        "image": "meshwork-lab:1",
        "environment": {"MESSAGE": message},
        "ports": [f"{PORT}:8080"],
        # each release has the alias, since a new one needs downtime before Engine 29.5
        "networks": {"default": {"aliases": ["shop"]}},
        "deploy": {"labels": CHECK, **deploy},
    }


class Pipeline:
    """Deploys the stack retry."""

    def __init__(self, cluster: Machines, ansible: Ansible, folder: Path) -> None:
        self.cluster = cluster
        self.ansible = ansible
        self.file = folder / "compose.yml"
        self.sections: dict[str, Any] = {}

    def deploy(self, cancel_at: str = "", **services: Any) -> Run:
        """With `cancel_at`, the run is killed as soon as the spec of web has this text."""
        self.file.write_text(json.dumps({"services": services, **self.sections}))
        stack = {"name": "retry", "files": [str(self.file)], "on_failure": "rollback", "failure_timeout": 15}
        variables = json.dumps({"stack": "retry", "swarm_stacks": [stack], "swarm_compare_timeout": 15})
        kill_when = (lambda: cancel_at in self.inspect("Spec")) if cancel_at else None
        return self.ansible.playbook("stack.yml", "-e", variables, kill_when=kill_when)

    def docker(self, line: str) -> str:
        return self.cluster.shell(self.cluster.manager, f"docker {line}", timeout=180).strip()

    def inspect(self, key: str) -> str:
        return json.dumps(json.loads(self.docker("service inspect retry_web"))[0][key])

    def is_unproved(self) -> bool:
        return bool(self.docker("config ls -q --filter label=io.meshwork.swarm.unproved=retry_web"))

    def serves(self, message: str) -> None:
        url = f"http://127.0.0.1:{PORT}"
        eventually(lambda: self.cluster.curl(url, self.cluster.manager) or "", lambda page: message in page.split(), 60, message)


@pytest.fixture(scope="module")
def pipeline(cluster: Machines, ansible: Ansible, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Pipeline]:
    retry = Pipeline(cluster, ansible, tmp_path_factory.mktemp("retry"))
    retry.deploy(web=web("good-1")).succeeded()
    yield retry
    remove = "stack rm retry > /dev/null 2>&1; docker network ls -q --filter name=retry_"
    eventually(lambda: retry.docker(remove), lambda left: not left, 120, "the stack is removed")


def test_retry_of_a_canceled_bad_release_rolls_it_back(pipeline: Pipeline) -> None:
    assert not pipeline.is_unproved()
    pipeline.deploy(web=web("broken"), cancel_at="broken")
    pipeline.serves("broken")
    assert "failure_timeout" in pipeline.deploy(web=web("broken")).refused()
    pipeline.serves("good-1")
    assert not pipeline.is_unproved()


def test_fix_replaces_a_release_that_never_becomes_healthy(pipeline: Pipeline) -> None:
    hanging = {**web("good-slow", update_config={"order": "start-first"}), "healthcheck": {"test": "false", "start_period": "1h"}}
    pipeline.deploy(web=hanging, cancel_at="good-slow")
    pipeline.deploy(web=web("good-3")).succeeded()
    pipeline.serves("good-3")


def test_a_proved_release_that_no_longer_answers_fails_without_a_rollback(pipeline: Pipeline) -> None:
    before = pipeline.inspect("Version")
    node, container = pipeline.cluster.container("retry_web")
    pipeline.cluster.shell(node, f"docker pause {container}")
    try:
        assert "nothing is rolled back" in pipeline.deploy(web=web("good-3")).refused()
    finally:
        pipeline.cluster.shell(node, f"docker unpause {container}")
    assert pipeline.inspect("Version") == before


def test_a_rollback_outlasts_a_restart_with_the_docker_cli_and_refuses_after_its_deploy(pipeline: Pipeline) -> None:
    roll_back = partial(pipeline.ansible.playbook, "rollback.yml", "-e", "stack=retry")
    pipeline.file.with_name("page").write_text("page")
    pipeline.sections = {"configs": {"page": {"file": "./page"}}}
    for message in ("good-4", "good-5"):
        pipeline.deploy(web={**web(message, resources={"limits": {"memory": "64M"}}), **MANY_OPTIONS}).succeeded()
    pipeline.docker("service update --quiet --force retry_web")
    roll_back().succeeded()
    pipeline.serves("good-4")

    compose = json.dumps({"version": "3.8", "services": {"web": web("good-cli")}})
    pipeline.cluster.shell(pipeline.cluster.manager, "docker stack deploy --resolve-image never -c - retry", stdin=compose)
    pipeline.serves("good-cli")
    refused = roll_back()
    assert "Nothing was changed" in refused.refused()
    assert refused.shows("it has changed since the last deploy")


@pytest.fixture
def no_services(pipeline: Pipeline) -> None:
    """A deploy refuses files that have none of the present services of their stack."""
    pipeline.docker("stack services --quiet retry | xargs -r docker service rm")
    pipeline.sections = {}


@pytest.mark.usefixtures("no_services")
def test_a_periodic_job_is_updated_and_a_global_service_without_a_node_is_rolled_back(pipeline: Pipeline) -> None:
    agent = {"image": "meshwork-lab:1", "deploy": {"mode": "global"}}
    deploy = {"restart_policy": {"condition": "any", "delay": "1h"}}
    for version in ("one", "two"):
        hourly = {"image": "meshwork-lab:1", "command": ["echo", version], "deploy": deploy}
        if pipeline.deploy(agent=agent, hourly=hourly).succeeded().shows("has canceled its task"):
            assert "context canceled" in pipeline.docker("service ps --no-trunc retry_hourly")
        else:
            assert version in pipeline.docker("service logs --raw retry_hourly").split()

    mistyped = {**agent, "deploy": {"mode": "global", "placement": NO_NODE}}
    assert "egde" in pipeline.deploy(agent=mistyped, hourly=hourly).refused()
    assert "Running" in pipeline.docker("service ps --format '{{.CurrentState}}' --filter desired-state=running retry_agent")
    assert pipeline.deploy(agent=agent, hourly=hourly).succeeded().shows("Nothing to do")
