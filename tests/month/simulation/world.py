# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The simulated swarm as the world of a month."""

import copy
import itertools
import json
import os
from collections.abc import Mapping
from pathlib import Path
from typing import Any
from unittest.mock import patch
from urllib.parse import parse_qsl, unquote, urlsplit

from fakes import documents
from fakes.engine import Call, Delays, Json
from fakes.refusal import Refusal

from month.commits import Command
from month.seen import FLAGS, MANAGER, NODES, Ended, Seen, is_deaf, read_swarm

from .clock import BEGIN, CLOCK
from .machines import Machines
from .node import Node, Registry, digest_of
from .orchestrator import Orchestrator
from .playbooks import Playbooks

PAUSE = 20.0
"""Between two steps, the swarm settles, and the reservation of a host ends."""


class Simulation:
    wait_timeout = 180

    def __init__(self, machines: Machines, playbooks: Playbooks) -> None:
        CLOCK.now = BEGIN
        documents.created, documents._identities = CLOCK.stamp, itertools.count(1)
        machines.install()
        self._playbooks, self._registry = playbooks, Registry()
        self._nodes: dict[str, Node] = {}
        hosts: dict[str, Any] = {}
        for name, address in NODES.items():
            at_once = Delays(0, 0, 0, 0, 0, 0, 0)
            self._nodes[name] = Node(address, name, at_once, hosts, root=machines.folder / name, distribution=self._registry)
        self._manager = self._nodes[MANAGER]
        self._manager.do(Call("POST", "/swarm/init", body={"Spec": {"Name": "default"}, "SubnetSize": 24}))
        self._swarm = self._manager.swarm
        join = {"RemoteAddrs": [self._manager.address], "JoinToken": self._swarm.cluster["JoinTokens"]["Worker"]}
        for node in self._nodes.values():
            if not node.swarm:
                node.do(Call("POST", "/swarm/join", body=join))
        orchestrator = Orchestrator(self._swarm, {node.node_id: node for node in self._nodes.values()})
        self._manager.updater = orchestrator.begin_update
        CLOCK.on_advance = orchestrator.advance
        machines.docker, playbooks.is_off = self, lambda name: self._nodes[name].is_off

    def request(self, node: str, method: str, url: str, query: Mapping[str, Any], body: Any) -> tuple[int, str]:
        parts = urlsplit(url)
        given = {name: str(value) for name, value in (*parse_qsl(parts.query), *query.items())}
        path = unquote(parts.path if not parts.path.startswith("/v1.") else "/" + parts.path.split("/", 2)[2])
        call = Call(method, path, {name: json.loads(value) if name == "filters" else value for name, value in given.items()})
        engine = self._nodes[node]
        if path.endswith("/logs"):
            return 200, ""
        try:
            engine._pass_time()
            return 200, json.dumps(engine._read(call) if method == "GET" else engine._change(call, json.loads(json.dumps(body))))
        except Refusal as refusal:
            return refusal.status, json.dumps({"message": refusal.message})

    def answer(self, node: str, port: int) -> str | None:
        for service in () if self._nodes[node].is_off else self._swarm.services.values():
            if any(published["PublishedPort"] == port for published in service["Endpoint"].get("Ports") or ()):
                programs = [program for each in self._nodes.values() for program in each.programs.values() if not is_deaf(program.build)]
                return next((f"build {program.build}" for program in programs if program.owner == service["Spec"]["Name"]), None)
        return None

    def play(self, project: Path, command: Command) -> Ended:
        CLOCK.run_began = CLOCK.now
        with patch.dict(os.environ, command.environment):
            code, output = self._playbooks.run(project, command)
        return Ended(code, output, has_timed_out=CLOCK.now - CLOCK.run_began >= self.wait_timeout)

    def look(self) -> Seen:
        CLOCK.advance(PAUSE)
        running = [node for node in self._nodes.values() if not node.is_off]
        containers = [container for node in running for container in node.containers.values() if container["State"]["Running"]]
        processes = [process for node in running for process in node.processes()]
        documents = (list(self._swarm.services.values()), containers, list(self._swarm.nodes.values()))
        return read_swarm(*documents, processes, lambda port: self.answer(MANAGER, port))

    def push(self, image: str, build: str) -> str:
        self._registry.tags[image] = self._registry.digests[digest_of(build)] = build
        return digest_of(build)

    def drop(self, build: str) -> None:
        self._registry.digests.pop(digest_of(build), None)

    def switch_registry(self, is_down: bool) -> None:
        self._registry.is_down = is_down

    def switch_node(self, node: str, is_off: bool) -> None:
        self._nodes[node].switch(is_off)

    def switch_crash(self, service: str, crashes: bool) -> None:
        for node in self._nodes.values():
            flag = node.root / FLAGS.lstrip("/") / service
            flag.touch() if crashes else flag.unlink()
            node.programs = {key: program for key, program in node.programs.items() if program.owner != service}

    def pass_days(self) -> None:
        CLOCK.now += 3 * 24 * 3600

    def scale(self, service: str, replicas: int) -> None:
        document = self._inspect(service)
        document["Spec"]["Mode"]["Replicated"]["Replicas"] = replicas
        self._update(document)

    def remove(self, service: str) -> None:
        self._manager.do(Call("DELETE", f"/services/{self._inspect(service)['ID']}"))

    def set_image(self, service: str, image: str) -> None:
        document = self._inspect(service)
        document["Spec"]["TaskTemplate"]["ContainerSpec"]["Image"] = f"{image}@{digest_of(self._registry.tags[image])}"
        self._update(document)

    def _inspect(self, service: str) -> Json:
        return copy.deepcopy(next(each for each in self._swarm.services.values() if each["Spec"]["Name"] == service))

    def _update(self, document: Json) -> None:
        self._manager.do(Call("POST", f"/services/{document['ID']}/update", {"version": document["Version"]["Index"]}, document["Spec"]))
