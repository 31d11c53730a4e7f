# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The stack app on a simulated Engine, with what the playbooks stack, restart and rollback do on the controller."""

import base64
from pathlib import Path

import yaml
from ansible_collections.meshwork.swarm.plugins.module_utils._operations.swarm.read_objects import read_releases
from ansible_collections.meshwork.swarm.plugins.module_utils._site.read import plan_modules
from ansible_collections.meshwork.swarm.plugins.plugin_utils._roles.stacks_role.running import running_entries
from ansible_collections.meshwork.swarm.plugins.plugin_utils._stacks.kept_env import LAST_DEPLOY, last_deploy_of
from ansible_collections.meshwork.swarm.plugins.plugin_utils._stacks.request import StackRequest, apply_stacks, load_stacks

from .engine import FakeEngine, Json
from .module import Runner
from .scheduling import SchedulingEngine

OPTIONS = {"docker_host": "tcp://127.0.0.1:9", "wait_timeout": 30}


def run_on_running(run_module: Runner, engine: FakeEngine, action: str, kind: str, name: str) -> Json:
    """Do what the playbook restart or rollback does. The result has the warnings of its plan."""
    services = read_releases(engine, details=True)["services"]
    entries = running_entries({"action": action, "kind": kind, "names": [name]}, services)
    if entries.problems:
        return {"failed": True, "msg": "\n".join(map(str, entries.problems))}
    options = {"services": entries.services, **OPTIONS}
    planned = plan_modules([{"name": "services", "module": "services", "options": options}])["services"]
    result = run_module("services", engine, options)
    return {"failed": False, **result, "warnings": [*entries.notes, *planned["warnings"]]}


class App:
    """Tests change `compose` and `entry` between the runs."""

    def __init__(self, run_module: Runner, folder: Path) -> None:
        self.run_module = run_module
        self.engine = SchedulingEngine()
        self._file = folder / "compose.yml"
        self.services: Json = {
            "db": {"image": "postgres:17", "volumes": ["db:/var/lib/postgresql/data"], "secrets": ["password"]},
            "migrate": {"image": "${APP_IMAGE}", "restart": "no"},
            "web": {"image": "${APP_IMAGE}", "depends_on": {"migrate": {"condition": "service_completed_successfully"}}},
            "worker": {"image": "${APP_IMAGE}"},
        }
        self.compose: Json = {"services": self.services, "volumes": {"db": {}}, "secrets": {"password": {"environment": "DB_PASSWORD"}}}
        self.env = {"APP_IMAGE": "app:1", "DB_PASSWORD": "planted-password"}
        self.entry: Json = {"name": "app", "files": [str(self._file)], "env": self.env, "pinned": ["db"], "check_image": False}
        run_module("cluster", self.engine, {})

    def load(self, **given: str) -> StackRequest:
        """Read the last deploy and the files, as before the plan. `given` are the variables that the run sets."""
        self._file.write_text(yaml.safe_dump(self.compose))
        last = last_deploy_of("app", read_releases(self.engine, details=False), list(given))
        entry = {**self.entry, "env": {**self.env, **given}, LAST_DEPLOY: last}
        return load_stacks({"stacks": [entry], "_stack_owners": {"app": "inventory"}, **OPTIONS})

    def apply(self, request: StackRequest) -> Json:
        plans = plan_modules(request.entries) if not request.problems else {}
        problems = [*map(str, request.problems), *(problem for plan in plans.values() for problem in plan["problems"])]
        if problems:
            return {"failed": True, "msg": "\n".join(problems)}
        result = apply_stacks(request, plans, True, lambda name, options: self.run_module(name, self.engine, options))
        return {"failed": False, **result}

    def deploy(self, **given: str) -> Json:
        return self.apply(self.load(**given))

    def restart(self, service: str = "") -> Json:
        return run_on_running(self.run_module, self.engine, "restart", "service" if service else "stack", service or "app")

    def rollback(self, service: str = "") -> Json:
        return run_on_running(self.run_module, self.engine, "rollback", "service" if service else "stack", service or "app")

    def scale(self, service: str, replicas: int) -> None:
        self.run_module("services", self.engine, {"services": [{"name": service, "replicas": replicas}], **OPTIONS})

    def service(self, name: str) -> Json:
        return next(service for service in self.engine.get("/services") if service["Spec"]["Name"] == f"app_{name}")

    def container(self, name: str) -> Json:
        return self.service(name)["Spec"]["TaskTemplate"]["ContainerSpec"]

    def records(self) -> str:
        """The text of all records of deploys."""
        specs = [config["Spec"] for config in self.engine.get("/configs")]
        return "\n".join(base64.b64decode(spec["Data"]).decode() for spec in specs if spec["Name"].startswith("meshwork.swarm.release."))

    def images(self) -> dict[str, str]:
        return {name: self.container(name)["Image"] for name in self.services if name != "db"}

    def tasks(self, name: str) -> list[str]:
        """The IDs of all tasks that a service has had."""
        return [task["ID"] for task in self.engine.managed().tasks if task["ServiceID"] == self.service(name)["ID"]]
