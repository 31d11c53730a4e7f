# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The daily deploy of one stack, beside an entry with a mistake, and with the plan of site. The tests depend on their order."""

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from stories.machines import Machines, eventually
from stories.playing import Ansible, Run

COMPOSE = """
services:
  api:
    image: meshwork-lab:1
    environment: {MESSAGE: "${TAG:-default} ${WORD:-default}", DRAIN: "0"}
    ports: ["8471:8080"]
    deploy: {update_config: {monitor: 1s}}
"""
MISTAKE = {"name": "daily-mistake", "replicas": "many"}


@pytest.fixture(scope="module")
def folder(cluster: Machines, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Path]:
    found = tmp_path_factory.mktemp("daily")
    (found / "compose.yml").write_text(COMPOSE)
    yield found
    remove = "docker stack rm daily > /dev/null 2>&1; docker network ls -q --filter name=daily_"
    eventually(lambda: cluster.shell(cluster.manager, remove).strip(), lambda left: not left, 120, "the stack is removed")


def inventory(folder: Path, tag: str, *services: dict[str, Any], **options: Any) -> dict[str, Any]:
    stack = {"name": "daily", "files": [str(folder / "compose.yml")], "env": {"TAG": tag, "WORD": "kept"}, **options}
    return {"swarm_stacks": [stack], "swarm_services": services}


def play(ansible: Ansible, folder: Path, playbook: str, variables: dict[str, Any], *arguments: str) -> Run:
    (folder / "variables.json").write_text(json.dumps(variables))
    return ansible.playbook(f"{playbook}.yml", "-e", f"@{folder}/variables.json", *arguments)


def answers(cluster: Machines, text: str) -> None:
    eventually(lambda: cluster.curl("http://127.0.0.1:8471", cluster.manager) or "", lambda page: text in page, 60, f"the answer {text}")


def test_a_stack_has_the_values_of_its_entry_despite_a_mistake_in_another(cluster: Machines, ansible: Ansible, folder: Path) -> None:
    done = play(ansible, folder, "stack", inventory(folder, "1.2", MISTAKE), "-e", "stack=daily").succeeded()
    assert done.shows("Plan for stack daily: 2 to create"), done.output
    answers(cluster, "1.2 kept")


def test_the_plan_is_that_of_site_and_only_one_manager_applies_it(cluster: Machines, ansible: Ansible, folder: Path) -> None:
    variables = inventory(folder, "1.3", on_failure="rollback")
    whole = play(ansible, folder, "site", variables, "--tags", "stacks", "--check").succeeded()
    (folder / "plan.json").write_text(json.dumps(whole.plan))
    approved = ("-e", "stack=daily", "-e", f"site_approved_plan={folder}/plan.json", "-e", f"site_plan_path={folder}/result.json")
    done = play(ansible, folder, "stack", variables, *approved, "--diff").succeeded()
    assert {result.host for result in done.on_hosts} == {cluster.manager}
    assert done.output.count("swarm: service daily_api") == 1, done.output
    assert json.loads((folder / "result.json").read_text())["outcome"] == "applied"
    answers(cluster, "1.3 kept")
