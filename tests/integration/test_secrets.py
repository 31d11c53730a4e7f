# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""New contents of secrets and configs on running services, and images of a private registry."""

import base64
import json
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import pytest
from stories.login_registry import SERVER, LoginRegistry
from stories.machines import Machines, eventually
from stories.playing import Ansible, Run

IMAGE = "meshwork-lab:1"
LOW, HIGH, SITE = "low-tide-4711-content", "high-tide-0815-content", "listen-on-port-4242"
PRIVATE = f"{SERVER}/shop:1"


@pytest.fixture
def removed(cluster: Machines) -> Iterator[None]:
    """Remove all objects named story-* after the test."""
    yield
    for kind in ("service", "secret", "config"):
        cluster.shell(cluster.manager, f"docker {kind} rm $(docker {kind} ls --quiet --filter name=story-) || true")


def requested(content: str, **more: Any) -> dict[str, Any]:
    """Variables of the inventory: a service with a secret and a config."""
    service = {
        "name": "story-vault",
        "image": IMAGE,
        "replicas": 2,
        "stop_grace_period": "1s",
        "secrets": [{"source": "story-key", "mode": "0400"}],
        "configs": [{"source": "story-site", "target": "/etc/site"}],
        "update_config": {"parallelism": 2, "order": "start-first", "monitor": "1s"},
        **more,
    }
    return {
        "swarm_secrets": [{"name": "story-key", "content": content, "state": service.get("state", "present")}],
        "swarm_configs": [{"name": "story-site", "content": SITE, "state": service.get("state", "present")}],
        "swarm_services": [service],
    }


def contents(cluster: Machines, path: str) -> set[str]:
    """The contents of a file in the running containers of the service."""
    nodes = set(cluster.tasks("story-vault").values())
    containers = [(node, each) for node in nodes for each in cluster.containers("story-vault", node)]
    return {cluster.shell(node, f"docker exec {each} cat {path}") for node, each in containers}


def names(cluster: Machines, kind: str) -> set[str]:
    return {name for name in cluster.shell(cluster.manager, f"docker {kind} ls --format '{{{{.Name}}}}'").split() if "story-" in name}


@pytest.mark.usefixtures("removed")
def test_new_content_updates_the_services_and_is_never_shown(cluster: Machines, ansible: Ansible, tmp_path: Path) -> None:
    runs: list[Run] = []
    since = cluster.shell(cluster.manager, "date +%s").strip()

    def play(variables: dict[str, Any], *arguments: str) -> Run:
        (tmp_path / "requested.json").write_text(json.dumps(variables))
        runs.append(ansible.playbook("site.yml", "--tags", "services", "--diff", "-e", f"@{tmp_path}/requested.json", *arguments))
        return runs[-1]

    play(requested(LOW), "-vvvv").succeeded()
    assert contents(cluster, "/run/secrets/story-key") == {LOW}

    # kill the run while the service is updated to the new secret, so that the next run continues
    # with pipelining, a module is a Python process without arguments
    module = "pgrep --full --exact '/usr/bin/python3[0-9.]*'"
    moves = "docker service inspect story-vault --format '{{.UpdateStatus.State}}' | grep -q updating"
    kill = f"(until {moves}; do sleep 0.1; done; until kill -KILL $({module}); do sleep 0.1; done) >/dev/null 2>&1"
    with ThreadPoolExecutor() as pool:
        killed = pool.submit(cluster.shell, cluster.manager, kill, check=False, timeout=120)
        assert play(requested(HIGH), "-vvvv").returncode != 0
        killed.result()
    assert names(cluster, "secret") == {"story-key", "story-key-2"}
    play(requested(HIGH), "-vvvv").succeeded()
    assert names(cluster, "secret") == {"story-key", "story-key-2"}
    assert contents(cluster, "/run/secrets/story-key") == {HIGH}
    assert contents(cluster, "/etc/site") == {SITE}

    inspected = cluster.shell(cluster.manager, "docker secret inspect $(docker secret ls -q)")
    journal = cluster.shell(cluster.manager, f"journalctl --since @{since}")

    play(requested(HIGH, state="absent")).succeeded()
    assert not names(cluster, "secret") | names(cluster, "config") | names(cluster, "service")

    hidden = [text for each in (LOW, HIGH, SITE) for text in (each, base64.b64encode(each.encode()).decode()[:-2])]
    shown = [run.output + json.dumps([run.plan, *(vars(result) for result in run.results)]) for run in runs]
    for text in (inspected, journal, *shown):
        assert not [each for each in hidden if each in text]


@pytest.fixture
def registry(cluster: Machines) -> Iterator[LoginRegistry]:
    """A registry on the manager with an image that no node has."""
    started = LoginRegistry(cluster)
    started.start()
    started.push("1", "")
    yield started
    started.stop()


@pytest.mark.usefixtures("removed")
def test_image_of_a_private_registry_is_pulled_with_credentials(cluster: Machines, registry: LoginRegistry, ansible: Ansible) -> None:
    node = cluster.manager
    here = cluster.shell(node, "docker info --format '{{.Swarm.NodeID}}'").strip()
    service = {"name": "story-private", "image": PRIVATE, "replicas": 1, "stop_grace_period": "1s"}
    service["placement"] = {"constraints": [f"node.id == {here}"]}
    runs: list[Run] = []

    def play(password: str = "", **options: Any) -> Run:
        credentials = [{"server": SERVER, "username": "ci", "password": password}] if password else []
        runs.append(ansible.module(node, "services", {"services": [service], "registries": credentials, **options}, "-vvvv"))
        return runs[-1]

    assert "without a login" in play().refused()
    service["check_image"] = False
    refused = play(wait_timeout=10)
    del service["check_image"]
    before_29, since_29 = f"No such image: {PRIVATE}", f'failed to resolve reference "{PRIVATE}": pull access denied'
    assert refused.returncode != 0 and (before_29 in refused.only.message or since_29 in refused.only.message)
    play("token-1").succeeded()
    assert cluster.tasks("story-private"), "the credentials suffice for the retry"
    assert f"{SERVER}/shop" in cluster.shell(node, "docker image ls --format '{{.Repository}}'")

    # after the password has changed in the registry, a node without the image cannot pull it with the old password
    registry.accept("token-2")
    cluster.shell(node, "docker service scale --detach story-private=0")
    eventually(lambda: cluster.containers("story-private", node), lambda found: not found, 30, "no container")
    cluster.shell(node, "docker rmi --force $(docker service inspect -f '{{.Spec.TaskTemplate.ContainerSpec.Image}}' story-private)")
    play("token-2").succeeded()
    assert cluster.tasks("story-private")

    containers = cluster.containers("story-private", node)
    service["labels"] = {"team": "blue"}
    registry.accept("token-1")
    play("token-1").succeeded()
    time.sleep(5)
    assert cluster.containers("story-private", node) == containers, "new credentials alone do not replace tasks"

    shown = cluster.shell(node, "docker service inspect story-private; cat /root/.docker/config.json || true")
    for text in (shown, *(run.output + json.dumps([vars(result) for result in run.results]) for run in runs)):
        assert "token-1" not in text and "token-2" not in text
