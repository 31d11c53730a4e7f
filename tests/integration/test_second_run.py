# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A pipeline cancels a deploy, retries it, and deploys the fix. Each test begins with a release that works."""

import json
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from typing import Any

import pytest
from stories.machines import Machines, eventually
from stories.playing import Ansible, Run

PORT = 8493
CHECK = {"meshwork.swarm.check": json.dumps({"port": PORT, "contains": "good"})}
NO_NODE = {"constraints": ["node.labels.egde == true"]}
DATABASE_PORT = 8494
HEALTH = """#!/bin/sh
printf 'Content-Type: text/plain\\r\\n\\r\\n'
busybox wget -q -T 2 -O /dev/null {url} && echo good
"""
MANY_OPTIONS = {
    "configs": [{"source": "health", "target": "/www/cgi-bin/health", "mode": 0o555}],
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

    def deploy(self, on_failure: str = "rollback", cancel_at: str = "", playbook: str = "stack.yml", **services: Any) -> Run:
        """With `cancel_at`, the run is killed as soon as the spec of web has this text."""
        self.file.write_text(json.dumps({"services": services, **self.sections}))
        stack = {"name": "retry", "files": [str(self.file)], "on_failure": on_failure, "failure_timeout": 15}
        selection = {"stack": "retry"} if playbook == "stack.yml" else {}
        variables = json.dumps({**selection, "swarm_stacks": [stack], "swarm_compare_timeout": 15})
        kill_when = (lambda: cancel_at in self.inspect("Spec")) if cancel_at else None
        return self.ansible.playbook(playbook, "-e", variables, kill_when=kill_when)

    def docker(self, line: str) -> str:
        return self.cluster.shell(self.cluster.manager, f"docker {line}", timeout=180).strip()

    def inspect(self, key: str) -> str:
        return json.dumps(json.loads(self.docker("service inspect retry_web"))[0][key])

    def await_update(self) -> None:
        state = "service inspect retry_web --format '{{json .UpdateStatus}}'"
        eventually(lambda: self.docker(state), lambda status: '"completed"' in status, 120, "the update is complete")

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


def test_retry_of_a_canceled_good_release_keeps_the_previous_spec(pipeline: Pipeline) -> None:
    pipeline.deploy(web=web("good-2"), cancel_at="good-2")
    assert pipeline.is_unproved()
    pipeline.deploy(web=web("good-2")).succeeded()
    assert not pipeline.is_unproved() and "good-1" in pipeline.inspect("PreviousSpec")


def test_a_proved_release_that_no_longer_answers_fails_without_a_rollback(pipeline: Pipeline) -> None:
    before = pipeline.inspect("Version")
    node, container = pipeline.cluster.container("retry_web")
    pipeline.cluster.shell(node, f"docker pause {container}")
    try:
        assert "nothing is rolled back" in pipeline.deploy(web=web("good-2")).refused()
    finally:
        pipeline.cluster.shell(node, f"docker unpause {container}")
    assert pipeline.inspect("Version") == before


def test_stuck_release_is_replaced_and_no_rollback_returns_to_it(pipeline: Pipeline) -> None:
    stopped = pipeline.deploy(web=web("good-stuck", placement=NO_NODE))
    assert "Nothing was changed" in stopped.refused() and stopped.shows("no new task would replace")
    pipeline.docker("service update --detach --constraint-add node.labels.egde==true retry_web")
    assert "last working version" in pipeline.deploy(web=web("broken")).refused()
    pipeline.serves("good-2")


def test_fix_replaces_a_release_that_never_becomes_healthy(pipeline: Pipeline) -> None:
    hanging = {**web("good-slow", update_config={"order": "start-first"}), "healthcheck": {"test": "false", "start_period": "1h"}}
    pipeline.deploy(web=hanging, cancel_at="good-slow")
    pipeline.deploy(web=web("good-3")).succeeded()
    pipeline.serves("good-3")


def test_retry_after_a_dead_port_rolls_it_back(pipeline: Pipeline) -> None:
    silent = {**web("none", labels={}), "environment": {"PORT": "81"}}
    for on_failure in ("fail", "rollback"):
        assert f"port {PORT}" in pipeline.deploy(on_failure, web=silent).refused()
    pipeline.serves("good-3")
    assert not pipeline.is_unproved()


def with_database(message: str, password: str = "first", replicas: int = 1) -> dict[str, Any]:
    """Return a release whose check needs the database."""
    check = {"meshwork.swarm.check": json.dumps({"port": PORT, "path": "/cgi-bin/health", "contains": "good"})}
    service = web(message, labels=check, replicas=replicas, resources={"limits": {"memory": "64M"}})
    service["environment"]["DB_PASSWORD"] = password
    return {**service, **MANY_OPTIONS}


@pytest.fixture
def stop_database(pipeline: Pipeline) -> Iterator[Callable[[], None]]:
    """Starts a server outside of the swarm, and a release that needs it. Returns the function that stops the server."""
    on_manager = partial(pipeline.cluster.shell, pipeline.cluster.manager)
    on_manager("mkdir -p /run/retry-db && touch /run/retry-db/index.html")
    on_manager(f"systemd-run -u retry-db busybox httpd -f -p {DATABASE_PORT} -h /run/retry-db")
    address = pipeline.docker("info --format '{{.Swarm.NodeAddr}}'")
    pipeline.file.with_name("health").write_text(HEALTH.format(url=f"http://{address}:{DATABASE_PORT}/"))
    pipeline.sections = {"configs": {"health": {"file": "./health"}}}
    pipeline.deploy(web=with_database("v1")).succeeded()
    yield lambda: on_manager("systemctl stop retry-db")
    on_manager("systemctl stop retry-db", check=False)
    pipeline.sections = {}
    pipeline.deploy(web=web("good-3")).succeeded()


def test_the_record_of_a_canceled_release_does_not_roll_back_a_hotfix(pipeline: Pipeline, stop_database: Callable[[], None]) -> None:
    pipeline.deploy(web=with_database("v2"), cancel_at="MESSAGE=v2")
    pipeline.await_update()
    pipeline.docker("service update --quiet --no-resolve-image --env-add MESSAGE=v3 --env-add DB_PASSWORD=second --replicas 2 retry_web")
    hotfix = pipeline.inspect("Spec")
    stop_database()

    run = pipeline.deploy(playbook="site.yml", web=with_database("v3", "second", replicas=2))

    assert run.returncode and run.shows("the service has changed since")
    assert run.shows("The application does not work") and run.shows(f"check retry_web:{PORT}/cgi-bin/health fails")
    assert pipeline.inspect("Spec") == hotfix
    assert pipeline.is_unproved()
    pipeline.serves("v3")


def test_the_rollback_of_a_canceled_release_keeps_a_later_scale(pipeline: Pipeline, stop_database: Callable[[], None]) -> None:
    pipeline.deploy(web=with_database("v2"), cancel_at="MESSAGE=v2")
    pipeline.await_update()
    pipeline.docker("service scale retry_web=2")
    stop_database()

    run = pipeline.deploy(web=with_database("v2", replicas=2))

    assert "last working version" in run.refused()
    assert run.shows("rolls it back to meshwork-lab:1 with the earlier env")
    assert json.loads(pipeline.inspect("Spec"))["Mode"] == {"Replicated": {"Replicas": 2}}
    pipeline.serves("v1")


@pytest.mark.usefixtures("stop_database")
def test_a_rollback_outlasts_a_restart_with_the_docker_cli_and_refuses_after_its_deploy(pipeline: Pipeline) -> None:
    roll_back = partial(pipeline.ansible.playbook, "rollback.yml", "-e", "stack=retry")
    pipeline.deploy(web=with_database("v2")).succeeded()
    pipeline.docker("service update --quiet --force retry_web")
    roll_back().succeeded()
    pipeline.serves("v1")
    assert roll_back().succeeded().shows("already runs")

    compose = json.dumps({"version": "3.8", "services": {"web": web("good-cli")}})
    pipeline.cluster.shell(pipeline.cluster.manager, "docker stack deploy --resolve-image never -c - retry", stdin=compose)
    pipeline.serves("good-cli")
    refused = roll_back()
    assert "Nothing was changed" in refused.refused()
    assert refused.shows("it has changed since the last deploy")


def test_a_port_that_another_service_takes_over_must_still_answer(pipeline: Pipeline) -> None:
    retired = {"image": "meshwork-lab:1"}
    silent = {**web("none", labels={}), "environment": {"PORT": "81"}}
    for _attempt in range(2):
        assert f"port {PORT}" in pipeline.deploy("fail", web=retired, api=silent).refused()
    pipeline.deploy("fail", web=retired, api=web("good-4")).succeeded()
    pipeline.serves("good-4")


@pytest.fixture
def no_services(pipeline: Pipeline) -> None:
    """A deploy refuses files that have none of the present services of their stack."""
    pipeline.docker("stack services --quiet retry | xargs -r docker service rm")


@pytest.mark.usefixtures("no_services")
def test_global_service_with_a_mistyped_constraint_is_rolled_back(pipeline: Pipeline) -> None:
    agent = {"image": "meshwork-lab:1", "deploy": {"mode": "global"}}
    pipeline.deploy(agent=agent).succeeded()
    assert "egde" in pipeline.deploy(agent={**agent, "deploy": {"mode": "global", "placement": NO_NODE}}).refused()
    assert "Running" in pipeline.docker("service ps --format '{{.CurrentState}}' --filter desired-state=running retry_agent")
    assert pipeline.deploy(agent=agent).succeeded().shows("Nothing to do")


@pytest.mark.usefixtures("no_services")
def test_periodic_job_is_deployed_and_updated(pipeline: Pipeline) -> None:
    deploy = {"restart_policy": {"condition": "any", "delay": "1h"}}
    for version in ("one", "two"):
        hourly = {"image": "meshwork-lab:1", "command": ["echo", version], "deploy": deploy}
        if pipeline.deploy(hourly=hourly).succeeded().shows("has canceled its task"):
            assert "context canceled" in pipeline.docker("service ps --no-trunc retry_hourly")
        else:
            assert version in pipeline.docker("service logs --raw retry_hourly").split()
    assert pipeline.deploy(hourly=hourly).succeeded().shows("Nothing to do")
