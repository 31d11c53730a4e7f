# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`docker stack deploy` and this collection manage the same stacks: what one has deployed, the other does not change."""

import shutil
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from stories.machines import Machines, eventually
from stories.playing import Ansible, Run

FILES = sorted((Path(__file__).parent / "stacks").glob("*.yml"))
ON_NODE = "/root/story-stacks"
DEPLOY = "docker stack deploy --detach=true --resolve-image never"
LABELS = {
    "volumes.yml": "meshwork.swarm.disposable: 'scratch,/anonymous'",
    "external_volume.yml": "meshwork.swarm.disposable: /logs",
    "ports.yml": "meshwork.swarm.untested-ports: '18443,19100'",
}
"""Without these labels of the service web, a deploy refuses the anonymous volume, adds pins, and fails for ports without a program."""


@pytest.fixture
def folder(cluster: Machines, tmp_path: Path) -> Iterator[Path]:
    """The Compose files with their labels. The manager has a copy for the docker CLI. Removes all stacks after the test."""
    copy = shutil.copytree(FILES[0].parent, tmp_path / "stacks")
    # with a second Compose file, the docker CLI would sort the mounts
    for name, label in LABELS.items():
        (copy / name).write_text((copy / name).read_text().replace("  web:\n", f"  web:\n    deploy: {{labels: {{{label}}}}}\n"))
    cluster.send(cluster.manager, copy, ON_NODE)
    yield copy
    remove_stacks(cluster)


def stack(file: Path) -> str:
    return f"story-{file.stem.replace('_', '-')}"


def deploy_with_docker(machines: Machines) -> None:
    lines = [f"{DEPLOY} --compose-file {file.name} {stack(file)}" for file in FILES]
    machines.shell(machines.manager, f"cd {ON_NODE} && " + " && ".join(lines), timeout=600)


def deploy_with_ansible(machines: Machines, ansible: Ansible, folder: Path, check: bool = False) -> Run:
    stacks: list[dict[str, Any]] = [{"name": stack(file), "files": [str(folder / file.name)], "prune": True} for file in FILES]
    return ansible.module(machines.manager, "stacks", {"stacks": stacks}, check=check, timeout=600).succeeded()


def remove_stacks(machines: Machines) -> None:
    """Remove all stacks, and wait until their containers have ended."""
    left = "docker ps -q --filter name=story-; docker network ls -q --filter name=story-"

    def remaining() -> str:
        # docker fails if a task has not left its network yet
        machines.shell(machines.manager, f"docker stack rm {' '.join(map(stack, FILES))}", timeout=300, check=False)
        return machines.shell(machines.manager, left)

    eventually(remaining, lambda found: not found.strip(), 180, "the stacks are removed")
    volumes = "docker volume ls -q --filter name=story- | xargs -r docker volume rm >/dev/null; docker volume ls -q --filter name=story-"
    eventually(lambda: any(machines.everywhere(volumes, check=False).values()), False.__eq__, 120, "their volumes are removed")


def tasks(machines: Machines) -> set[str]:
    """All tasks of the stacks, except for those of jobs, which Docker runs again in each update. A replaced task stays in the list."""
    shown = "docker service ps --no-trunc --format '{{.Name}} {{.ID}}' $(docker service ls -q --filter name=story-)"
    return {line for line in machines.shell(machines.manager, shown).splitlines() if "story-job" not in line}


def test_stacks_of_docker_stay_unchanged(cluster: Machines, ansible: Ansible, folder: Path) -> None:
    deploy_with_docker(cluster)
    assert deploy_with_ansible(cluster, ansible, folder, check=True).only.description == []


def test_docker_replaces_no_task_of_our_stacks(cluster: Machines, ansible: Ansible, folder: Path) -> None:
    assert deploy_with_ansible(cluster, ansible, folder).only.changed
    before = tasks(cluster)
    listed = cluster.shell(cluster.manager, "docker stack ls --format '{{.Name}}'").split()
    assert set(map(stack, FILES)) <= set(listed)
    deploy_with_docker(cluster)
    # an update that replaces tasks creates the new ones at once
    assert tasks(cluster) == before
