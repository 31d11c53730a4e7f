# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module stacks on a simulated Engine, with Ansible and all other modules as they are."""

import json
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.meshwork.swarm.plugins.action.stacks import options
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.modules import stacks
from fakes.engine import FakeEngine
from fakes.playing import Ansible
from fakes.served import served

COLLECTIONS = Path(__file__).resolve().parents[3] / ".build" / "collections"
SHOP: dict[str, Any] = {
    "services": {
        "web": {"image": "web:${TAG}", "depends_on": {"db": {"condition": "service_healthy"}}, "secrets": ["key"]},
        "db": {"image": "db:1", "networks": ["back"], "environment": {"PASSWORD": "tide-4711"}},
    },
    "networks": {"back": {}},
    "secrets": {"key": {"file": "key.txt"}},
}
Deploy = Callable[..., dict[str, Any]]


@pytest.fixture
def engine() -> FakeEngine:
    """The manager of a swarm."""
    found = FakeEngine()
    found.do(Call("POST", "/swarm/init", body={"Spec": {"Name": "default"}, "SubnetSize": 24}))
    return found


@pytest.fixture
def deploy(engine: FakeEngine, ansible: Ansible, tmp_path: Path) -> Iterator[Deploy]:
    """Runs the module with a Compose file, and returns its result."""
    with served(engine) as address:

        def run(content: dict[str, Any], check: bool = False, key: str = "low-tide", **stack: Any) -> dict[str, Any]:
            (tmp_path / "key.txt").write_text(key)
            (tmp_path / "compose.yml").write_text(yaml.safe_dump(content, sort_keys=False))
            requested = {"name": "shop", "files": ["compose.yml"], "env": {"TAG": 1.4}, **stack}
            task = {"meshwork.swarm.stacks": {"stacks": [requested], "docker_host": address, "wait_timeout": 60}, "register": "found"}
            write = {
                "ansible.builtin.copy": {"content": "{{ found | to_json }}", "dest": str(tmp_path / "found.json")},
                "check_mode": False,
            }
            tasks = [{**task, "ignore_errors": True}, write]
            (tmp_path / "play.yml").write_text(json.dumps([{"hosts": "localhost", "gather_facts": False, "tasks": tasks}]))
            command = [str(tmp_path / "play.yml"), "--diff", "-vvvv", *(["--check"] if check else [])]
            done = ansible.play(command, tmp_path, {"ANSIBLE_COLLECTIONS_PATH": str(COLLECTIONS)})
            assert done.returncode == 0, done.output
            assert "tide" not in done.output
            found: dict[str, Any] = json.loads((tmp_path / "found.json").read_text())
            return found

        yield run


def steps(result: dict[str, Any]) -> list[str]:
    return [f"{step['action']} {step['item']}" for step in result["steps"]]


def names(engine: FakeEngine, kind: str) -> set[str]:
    found = engine.get(f"/{kind}")
    labels = [(each, each if kind == "networks" else each["Spec"]) for each in found]
    return {str(spec["Name"]) for _each, spec in labels if "com.docker.stack.namespace" in (spec.get("Labels") or {})}


CREATED = [
    "create network shop_back",
    "create network shop_default",
    "create secret shop_key",
    "create service shop_db",
    "create service shop_web",
]


def test_a_stack_is_planned_deployed_unchanged_changed_and_removed(deploy: Deploy, engine: FakeEngine) -> None:
    planned = deploy(SHOP, check=True)
    assert (sorted(steps(planned)), planned["changed"]) == (CREATED, True)
    assert names(engine, "networks") == set()

    deployed = deploy(SHOP)
    assert sorted(steps(deployed)) == CREATED
    # the database must be healthy first
    assert steps(deployed)[-2:] == ["create service shop_db", "create service shop_web"]
    (web,) = (each for each in engine.get("/services") if each["Spec"]["Name"] == "shop_web")
    assert web["Spec"]["TaskTemplate"]["ContainerSpec"]["Image"] == "web:1.4"

    unchanged = deploy(SHOP, prune=True)
    assert (unchanged["changed"], unchanged["steps"], unchanged["diff"]) == (False, [], [])

    rotated = ["create secret shop_key-2", "update service shop_web"]
    assert steps(deploy(SHOP, key="high-tide")) == rotated

    smaller = {"services": {"web": {"image": "web:2"}}}
    for check in (True, False):
        result = deploy(smaller, check=check, prune=True)
        assert steps(result) == [
            "remove service shop_db",
            "update service shop_web",
            "remove secret shop_key",
            "remove network shop_back",
        ]
    assert (names(engine, "services"), names(engine, "networks")) == ({"shop_web"}, {"shop_default"})

    # the last secret has stayed for a rollback
    removed = ["remove service shop_web", "remove network shop_default", "remove secret shop_key-2"]
    assert steps(deploy(smaller, state="absent", files=[])) == removed
    assert not names(engine, "services") | names(engine, "networks")


def test_all_problems_are_reported_before_the_first_change(deploy: Deploy, engine: FakeEngine) -> None:
    broken = {
        "services": {"web": {"image": "web:1", "privileged": True}, "api": {"image": "api:1", "networks": ["front"]}},
        "networks": {"front": {"external": True}},
    }
    result = deploy(broken)
    assert (result["failed"], result["changed"]) == (True, False)
    assert result["msg"].splitlines() == [
        "stack shop: services.web: Docker Swarm does not support privileged, and the containers would run without these privileges. "
        "Remove the option. To deploy the file as it is, add privileged to `ignore` of the stack.",
        "service shop_api: network 'front' does not exist in the swarm. Create it first, or use an existing network: bridge, host.",
    ]
    assert not names(engine, "networks")


def flattened(options: dict[str, Any], inner: str) -> dict[str, Any]:
    """The options with the properties that the documentation and the argument spec have in common."""
    found = {}
    for name, option in options.items():
        common = (option.get("type"), option.get("elements"), option.get("choices"), option.get("default"), bool(option.get("required")))
        found[name] = (*common, flattened(option.get(inner) or {}, inner))
    return found


def test_the_documentation_matches_the_options() -> None:
    documented = yaml.safe_load(stacks.DOCUMENTATION)["options"]
    own = {name: option for name, option in options().items() if name not in ("docker_host", "timeout", "registries")}
    assert flattened(documented, "suboptions") == flattened(own, "options")


def test_env_in_the_options_of_a_task_stays_as_it_was_typed(engine: FakeEngine, ansible: Ansible, tmp_path: Path) -> None:
    (tmp_path / "compose.yml").write_text("services: {web: {image: 'web:$TAG', environment: [COUNTRY, DEBUG, UMASK]}}")
    stack = "{name: shop, files: [compose.yml], env: {TAG: 1.10, COUNTRY: NO, DEBUG: True, UMASK: 022}}"
    with served(engine) as address:
        task = f"meshwork.swarm.stacks: {{stacks: [{stack}], docker_host: '{address}'}}"
        (tmp_path / "play.yml").write_text(f"- {{hosts: localhost, gather_facts: false, tasks: [{task}]}}")
        done = ansible.play([str(tmp_path / "play.yml")], tmp_path, {"ANSIBLE_COLLECTIONS_PATH": str(COLLECTIONS)})
    assert (done.returncode, "DEPRECATION" in done.output) == (0, False), done.output
    container = engine.get("/services")[0]["Spec"]["TaskTemplate"]["ContainerSpec"]
    assert (container["Image"], container["Env"]) == ("web:1.10", ["COUNTRY=NO", "DEBUG=true", "UMASK=022"])


def test_the_warning_of_a_module_is_shown_and_fails_nothing(engine: FakeEngine, ansible: Ansible, tmp_path: Path) -> None:
    (tmp_path / "compose.yml").write_text("services: {web: {image: 'web:1'}}")
    hosts = {"used_subnets": [{"subnet": "10.0.0.0/8", "used_by": "route on eth0 of node1"}], "underlay": []}
    with served(engine) as address:
        options = {"stacks": [{"name": "shop", "files": ["compose.yml"]}], "docker_host": address, "_host_addresses": hosts}
        play = {"hosts": "localhost", "gather_facts": False, "tasks": [{"meshwork.swarm.stacks": options}]}
        (tmp_path / "play.yml").write_text(json.dumps([play]))
        done = ansible.play([str(tmp_path / "play.yml")], tmp_path, {"ANSIBLE_COLLECTIONS_PATH": str(COLLECTIONS)})
    assert (done.returncode, "overlaps 10.0.0.0/8" in done.output) == (0, True), done.output
