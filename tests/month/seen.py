# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a month sees of its world, which is the simulation or the lab, and what it can do to it."""

import json
import re
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Any, Protocol

if TYPE_CHECKING:
    from .commits import Command

NODES = {"node1": "10.97.0.11", "node2": "10.97.0.12", "node3": "10.97.0.13"}
MANAGER, *WORKERS = NODES
FLAGS = "/srv/flags"
"""A program exits while this folder has a file with its name."""
FOLDERS = (FLAGS, "/srv/files", "/srv/files2")
SHARE = "/mnt/share"
"""This folder is the same on all nodes. Only the simulation has it."""
SHELL_VARIABLE = "OF_PIPELINE"
"""A Compose file can take it from the shell, with a default."""
ROWS = "rows"
"""Each program adds a line to this file in its writable mounts. The first line is the marker of the folder."""
BESIDE = " beside another writer"
type Document = Mapping[str, Any]


def crashes(build: str) -> bool:
    return build.endswith("-bad")


def is_deaf(build: str) -> bool:
    """Return whether a build runs, and listens on no port."""
    return build.endswith("-deaf")


def lacks_fix(build: str, service: str, env: Collection[str]) -> bool:
    """Return whether a build crashes only in one of its services, until that gets a new variable."""
    return build.endswith("-picky") and service == "shop_worker" and "LINE_FIX=1" not in env


@dataclass(frozen=True)
class Process:
    """A task or a container that runs. `rows` has the lines in each writable mount."""

    owner: str
    identity: str
    node: str
    image: str
    build: str
    secret: str
    rows: Mapping[str, Sequence[str]]

    @property
    def markers(self) -> set[str]:
        return {lines[0] for lines in self.rows.values()}

    @property
    def has_had_company(self) -> bool:
        """Whether the newest task of its service has found another one at work in a folder."""
        own = [[line for line in lines if line.startswith(f"{self.owner} ")] for lines in self.rows.values()]
        return any(lines[-1].endswith(BESIDE) for lines in own)


@dataclass(frozen=True)
class Found:
    """A service or a container. `spec` differs after each change, and `answers` is false if it has a port on which no task answers."""

    reference: str
    replicas: int
    env: frozenset[str]
    spec: str
    processes: Sequence[Process]
    answers: bool
    has_shell_value: bool = False

    @property
    def image(self) -> str:
        return self.reference.partition("@")[0]

    @property
    def works(self) -> bool:
        images = [process.image for process in self.processes]
        return self.answers and self.replicas > 0 and images == [self.reference] * self.replicas

    @property
    def nodes(self) -> set[str]:
        """Those that its constraints name."""
        return set(re.findall(r"node\.hostname == (\w+)", self.spec))

    @property
    def builds(self) -> set[str]:
        return {process.build for process in self.processes}

    @property
    def identities(self) -> set[str]:
        return {process.identity for process in self.processes}


@dataclass(frozen=True)
class Seen:
    objects: Mapping[str, Found]
    labels: Mapping[str, frozenset[str]]
    drained: frozenset[str]

    @property
    def definitions(self) -> tuple[Any, ...]:
        """All that a refused run leaves as it is."""
        return {name: found.spec for name, found in self.objects.items()}, self.labels, self.drained


@dataclass(frozen=True)
class Ended:
    """A run. Its `code` is 4 only if nothing has failed but the connection to a node."""

    code: int
    output: str
    has_timed_out: bool


class World(Protocol):
    wait_timeout: int

    def play(self, project: Path, command: Command) -> Ended: ...
    def look(self) -> Seen: ...
    def push(self, image: str, build: str) -> str:
        """Return the digest."""

    def drop(self, build: str) -> None: ...
    def switch_registry(self, is_down: bool) -> None: ...
    def switch_node(self, node: str, is_off: bool) -> None: ...
    def switch_crash(self, service: str, crashes: bool) -> None: ...
    def pass_days(self) -> None: ...
    def scale(self, service: str, replicas: int) -> None: ...
    def remove(self, service: str) -> None: ...
    def set_image(self, service: str, image: str) -> None: ...


def read_swarm(
    services: Iterable[Document],
    containers: Iterable[Document],
    nodes: Iterable[Document],
    processes: Sequence[Process],
    ask: Callable[[int], str | None],
) -> Seen:
    """Return what the documents of `docker inspect` show. `ask` returns the page of a port."""

    def found(name: str, config: Document, replicas: int, spec: Any, ports: Iterable[int]) -> Found:
        own = [process for process in processes if process.owner == name]
        answers = all(ask(port) in [f"build {process.build}" for process in own] for port in ports)
        env = frozenset(line for line in config.get("Env") or () if line.startswith("LINE_"))
        has_shell_value = f"{SHELL_VARIABLE}=set" in (config.get("Env") or ())
        return Found(config["Image"], replicas, env, json.dumps(spec, sort_keys=True), own, answers, has_shell_value)

    objects = {}
    for spec in (service["Spec"] for service in services):
        ports = [port["PublishedPort"] for port in (spec.get("EndpointSpec") or {}).get("Ports") or ()]
        objects[spec["Name"]] = found(
            spec["Name"], spec["TaskTemplate"]["ContainerSpec"], spec["Mode"]["Replicated"]["Replicas"], spec, ports
        )
    for container in containers:
        objects[container["Name"][1:]] = found(container["Name"][1:], container["Config"], 1, container["Id"], ())
    specs = {node["Description"]["Hostname"]: node["Spec"] for node in nodes}
    labels = {name: frozenset(key for key in spec.get("Labels") or () if "." not in key) for name, spec in specs.items()}
    return Seen(objects, labels, frozenset(name for name, spec in specs.items() if spec["Availability"] == "drain"))
