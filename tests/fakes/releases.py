# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A stack on a simulated Engine, with a real HTTP server that answers as its running tasks would."""

import threading
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime, timedelta
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

import pytest
import yaml
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.waiting import despite_elections
from ansible_collections.meshwork.swarm.plugins.module_utils._site.read import plan_modules
from ansible_collections.meshwork.swarm.plugins.plugin_utils._stacks.request import apply_stacks, load_stacks

from .engine import Json
from .module import Runner
from .scheduling import SchedulingEngine
from .sweep import Killed

RECORD = "io.meshwork.swarm.release"
UNVERIFIED = "io.meshwork.swarm.unproved"


class _Handler(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        self.wfile.write(f"HTTP/1.0 {self.server.status()} -\r\n\r\n".encode())


@contextmanager
def http_server() -> Iterator[HTTPServer]:
    with HTTPServer(("127.0.0.1", 0), _Handler) as server:
        threading.Thread(target=server.serve_forever, args=[0.01]).start()
        try:
            yield server
        finally:
            server.shutdown()


class _Engine(SchedulingEngine):
    """No node has room for a task of the tag `stuck`, so its update never ends. Each read takes a second on its clock."""

    now = datetime(2026, 11, 20, 12, tzinfo=UTC)

    def _read(self, call: Call) -> Json:
        self.now += timedelta(seconds=1)
        answer = super()._read(call)
        return {"SystemTime": f"{self.now:%FT%TZ}", **answer} if call.path == "/info" else answer

    def _change(self, call: Call, body: Json) -> Json:
        answer = super()._change(call, body)
        if call.path == "/configs/create":
            self.managed().configs[answer["ID"]]["CreatedAt"] = f"{self.now:%FT%TZ}"
        if call.path == "/services/create":
            self.managed().services[answer["ID"]]["CreatedAt"] = f"{self.now:%FT%TZ}"
        if call.path.startswith("/services/"):
            for service in self.managed().services.values():
                if _is_stuck(service):
                    service["UpdateStatus"] = {"State": "updating"}
        return answer

    def on_placed(self, task: Json, service: Json, beside: int) -> None:
        if _is_stuck(service):
            task["Status"].update(State="pending", Err="no suitable node (insufficient resources on 1 node)")
        else:
            super().on_placed(task, service, beside)


def _is_stuck(service: Json) -> bool:
    return service["Spec"]["TaskTemplate"]["ContainerSpec"]["Image"].endswith(":stuck")


class CheckedStack:
    """The stack shop. Its service web answers 500 with a tag that begins with `bad`, and exits with the tag `crash`."""

    def __init__(self, run_module: Runner, server: HTTPServer, folder: Path, on_failure: str = "rollback") -> None:
        self.run_module = run_module
        self.on_failure = on_failure
        self.has_database = True
        self.options: Json = {}
        self.entry: Json = {}
        self.requests = 0
        self.web: Json = {"image": "web:${TAG}", "ports": [f"{server.server_port}:80"], "deploy": {}}
        self.web["deploy"]["labels"] = {"meshwork.swarm.check": '{"port": 80}'}
        self.services = {"web": self.web}
        self._file = folder / "compose.yml"
        self.engine = _Engine()
        run_module("cluster", self.engine, {})
        self.engine.node["Status"]["Addr"] = "127.0.0.1"
        self.engine.node["ManagerStatus"]["Addr"] = "127.0.0.1:2377"
        self.engine.on_this_host = True
        self.engine.managed().failing["web:crash"] = 1
        server.status = self._status

    def add_api(self) -> None:
        """Add a service that is updated before web."""
        self.services["api"] = {"image": "api:${TAG}"}
        self.web["depends_on"] = {"api": {"condition": "service_started"}}

    def _status(self) -> int:
        self.requests += 1
        return 200 if self.answers() else 500

    def answers(self) -> bool:
        tag = self.running().get("web", "")
        return self.has_database and bool(tag) and not tag.startswith("bad")

    def running(self) -> dict[str, str]:
        """The tag that each service runs."""
        tasks = [task for task in self.engine.managed().tasks if task["Status"]["State"] == "running"]
        return dict(task["Spec"]["ContainerSpec"]["Image"].partition("@")[0].split(":") for task in tasks)

    def configs(self) -> tuple[str, ...]:
        """The names of the configs, except for the records of verified releases, which are meant to stay."""
        specs = [config["Spec"] for config in self.engine.managed().configs.values()]
        return tuple(spec["Name"] for spec in specs if RECORD not in spec["Labels"] or UNVERIFIED in spec["Labels"])

    def document(self) -> Json:
        return next(service for service in self.engine.get("/services") if service["Spec"]["Name"] == "shop_web")

    def update_by_hand(self, query: Json | None = None, **sections: Json) -> None:
        web = self.document()
        query = {"version": web["Version"]["Index"], **(query or {})}
        self.engine.do(Call("POST", f"/services/{web['ID']}/update", query, {**web["Spec"], **sections}))
        self.settle()

    def update_container_by_hand(self, **options: object) -> None:
        """Change the ContainerSpec of web, as `docker service update` does."""
        template = self.document()["Spec"]["TaskTemplate"]
        self.update_by_hand(TaskTemplate={**template, "ContainerSpec": {**template["ContainerSpec"], **options}})

    def scale_by_hand(self, replicas: int) -> None:
        """Run `docker service scale`, and put the number into the Compose file."""
        self.web["deploy"]["replicas"] = replicas
        self.update_by_hand(Mode={"Replicated": {"Replicas": replicas}})

    def replicas(self) -> int:
        return self.document()["Spec"]["Mode"]["Replicated"]["Replicas"]

    def wait(self, **duration: float) -> None:
        """Advance the clock of the swarm."""
        self.engine.now += timedelta(**duration)

    def settle(self) -> None:
        """Let the time pass that tasks need to start."""
        for _read in range(self.engine.delays.task_start):
            self.engine.get("/info")

    def deploy(self, tag: str) -> Json:
        self._file.write_text(yaml.safe_dump({"services": self.services}))
        stack = {"name": "shop", "files": [str(self._file)], "env": {"TAG": tag}, "on_failure": self.on_failure, "check_image": False}
        options = {"docker_host": "tcp://127.0.0.1:9", "wait_timeout": 2, "_stack_owners": {"shop": "inventory"}, **self.options}
        request = load_stacks({"stacks": [{**stack, **self.entry}], **options})
        self.plans = despite_elections(lambda: plan_modules(request.entries))
        assert [*request.problems, *(problem for plan in self.plans.values() for problem in plan["problems"])] == []
        result = apply_stacks(request, self.plans, True, lambda name, options: self.run_module(name, self.engine, options), self._run_all)
        self.settle()
        return {"failed": False, **result}

    def _run_all(self, runs: list[tuple[str, Json]]) -> list[Json]:
        """Run the modules inside of `_phases`, as a playbook does."""
        modules = [{"name": name, "options": options} for name, options in runs]
        return self.run_module("_phases", self.engine, {"modules": modules})["outcomes"] if modules else []

    def cancel(self, tag: str) -> None:
        """Kill a deploy at its first write after the update of web."""
        (web,) = [service for service in self.engine.managed().services.values() if service["Spec"]["Name"] == "shop_web"]

        def kill(_call: Call) -> None:
            if web["Spec"]["TaskTemplate"]["ContainerSpec"]["Image"] == f"web:{tag}":
                raise Killed

        self.engine.interfere = kill
        with pytest.raises(Killed):
            self.deploy(tag)
        self.engine.interfere = None
