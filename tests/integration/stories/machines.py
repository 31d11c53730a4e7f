# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The machines of the lab. The tests check them only with standard tools: ssh, the docker CLI, ip, iptables and curl."""

import json
import os
import re
import subprocess
import time
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path
from typing import Any

CHECKOUT = Path(__file__).resolve().parents[3]
LAB = CHECKOUT / "tests" / "lab" / "lab"
LAB_NAME = os.environ.get("LAB_NAME") or "main"
PACKAGED_ENGINE = ("--engine", "")
"""The option of `lab up` for a story that installs or upgrades Docker's packages. LAB_ENGINE would replace their programs."""
# The services of inventories/lab, with the running and the requested tasks, as in `docker service ls`.
SERVICES = ["agent 2/2", "api 2/2", "web 2/2"]


def run(argv: Iterable[str], *, stdin: str | None = None, check: bool = True, timeout: float = 180) -> subprocess.CompletedProcess[str]:
    """Run a program. If it fails and `check` is set, raises AssertionError with its output."""
    command = list(argv)
    source = None if stdin else subprocess.DEVNULL
    done = subprocess.run(command, input=stdin, stdin=source, capture_output=True, text=True, timeout=timeout, check=False)
    if check and done.returncode:
        raise AssertionError(f"{command[-1]!r} failed with status {done.returncode}: {done.stdout}{done.stderr}")
    return done


def eventually[Value](read: Callable[[], Value], accept: Callable[[Value], bool], within: float, what: str) -> Value:
    """Call `read` until `accept` returns true for its result. After `within` seconds, raises AssertionError with the last result."""
    until = time.monotonic() + within
    while True:
        began = time.monotonic()
        value = read()
        if accept(value):
            return value
        if time.monotonic() >= until:
            raise AssertionError(f"Timed out after {within:g} s: {what}. Last result: {value!r}")
        # slow reads take the cores from the nodes, for which the test waits
        time.sleep(min(max(0.5, 2 * (time.monotonic() - began)), 2))


class Machines:
    """The nodes of one lab. In the inventory of the lab, the first node is the manager, and the others are workers."""

    def __init__(self, name: str) -> None:
        self.name = name
        status = json.loads(run([str(LAB), "--name", name, "status", "--json"]).stdout)
        self.nodes: list[str] = list(status["nodes"])
        self.addresses: dict[str, str] = {node: status["nodes"][node]["addresses"][0] for node in self.nodes}
        self.public_addresses: dict[str, str] = {
            node: status["nodes"][node]["public_address"] or self.addresses[node] for node in self.nodes
        }
        """The addresses that a user knows. Those of cloud nodes are in front of a NAT."""
        self.netns: str = status["netns"]
        self.folder = Path(status["folder"])
        self._ssh = ["ssh", "-T", "-F", status["ssh_config"]]

    @property
    def manager(self) -> str:
        return self.nodes[0]

    @property
    def workers(self) -> list[str]:
        return self.nodes[1:]

    def shell(self, node: str, line: str, *, stdin: str | None = None, check: bool = True, timeout: float = 180) -> str:
        """Run a shell command on a node. Returns its output."""
        return run([*self._ssh, node, line], stdin=stdin, check=check, timeout=timeout).stdout

    @contextmanager
    def following(self, node: str, line: str, target: Path) -> Iterator[None]:
        """Until the end of the block, run a shell command on a node, with its output in a file on this machine."""
        # The command gets no signal when ssh ends, but its standard input is closed.
        command = [*self._ssh, node, f"{line} & read -r _; kill $!"]
        with target.open("w") as output, subprocess.Popen(command, stdin=subprocess.PIPE, stdout=output) as ssh:
            try:
                yield
            finally:
                ssh.kill()

    def send(self, node: str, folder: Path, target: str) -> None:
        """Copy the content of a local folder to a folder on the node."""
        packed = subprocess.run(["tar", "-C", str(folder), "-cf", "-", "."], capture_output=True, check=True, timeout=120).stdout
        self._exec(node, f"mkdir -p {target} && tar -C {target} -xf - --no-same-owner", packed)

    def fetch(self, node: str, path: str, target: Path) -> None:
        """Copy a file from the node to this machine. `path` can be a shell pattern that matches one file."""
        target.write_bytes(self._exec(node, f"cat {path}"))

    def _exec(self, node: str, line: str, stdin: bytes = b"") -> bytes:
        command = [*self._ssh, node, line]
        return subprocess.run(command, input=stdin, capture_output=True, check=True, timeout=300).stdout

    def everywhere(self, line: str, nodes: Iterable[str] | None = None, check: bool = True) -> dict[str, str]:
        """Run a shell command on several nodes in parallel. Returns the output by node."""
        names = list(nodes or self.nodes)
        with ThreadPoolExecutor(len(names)) as pool:
            return dict(zip(names, pool.map(lambda node: self.shell(node, line, check=check), names), strict=True))

    def inspect(self, kind: str, name: str, node: str | None = None) -> dict[str, Any]:
        """`docker KIND inspect NAME` on a node, the manager by default."""
        found: list[dict[str, Any]] = json.loads(self.shell(node or self.manager, f"docker {kind} inspect {name}"))
        return found[0]

    def membership(self) -> dict[str, str]:
        """The swarm state of each node from `docker info`: active, inactive ..."""
        return self.everywhere_stripped("docker info --format '{{.Swarm.LocalNodeState}}'")

    def have_nf_tables(self) -> bool:
        """Whether the nodes have the kernel of `make lab-kernel`, and so the firewalls of a stock host."""
        return bool(self.shell(self.manager, "nft --check add table inet test && echo yes", check=False))

    def engine_versions(self) -> list[str]:
        """The versions of the Engines that answer. curl starts much faster than the docker CLI."""
        line = "curl --silent --max-time 5 --head --unix-socket /run/docker.sock http://docker/_ping"
        # a request would start an Engine that a test has stopped
        answers = self.everywhere(f"test -e /run/docker.pid && {line}", check=False)
        return sorted(set(re.findall(r"Server: Docker/(\S+)", "".join(answers.values()))))

    def everywhere_stripped(self, line: str, nodes: Iterable[str] | None = None) -> dict[str, str]:
        return {node: text.strip() for node, text in self.everywhere(line, nodes).items()}

    def serve_as_defined(self) -> bool:
        """Whether all nodes are ready, with one manager, and run all services of inventories/lab."""
        nodes = "docker node ls --format '{{.Hostname}} {{.Status}} {{.Availability}} {{.ManagerStatus}}'"
        services = "docker service ls --format '{{.Name}} {{.Replicas}}'"
        found = self.shell(self.manager, f"{nodes}; {services}", check=False)
        expected = [f"{node} Ready Active {'Leader' if node == self.manager else ''}".strip() for node in self.nodes]
        return sorted(line.strip() for line in found.splitlines()) == sorted(expected + SERVICES)

    def a_worker_calls_the_manager(self) -> bool:
        """Whether the gossip of a worker has started from the manager alone. Otherwise the manager can stay alone after its restart.

        Engine 29.10 logs no such list, since it calls the present managers.
        """
        line = "journalctl --unit docker --boot --output cat | grep 'The new bootstrap node list' | tail -1"
        return any(not found or f"[{self.addresses[self.manager]}]" in found for found in self.everywhere(line, self.workers).values())

    def rules(self) -> dict[str, list[str]]:
        """The rules and IP sets of this collection on each node. Rules of ip6tables start with "ip6 "."""
        found = self.everywhere("iptables -S; ip6tables -S | sed 's/^/ip6 /'; ipset list -n")
        return {node: [line for line in text.splitlines() if "meshwork" in line.lower()] for node, text in found.items()}

    def swarm_objects(self) -> str:
        """All objects of the swarm with their versions. So the text changes with each change of the swarm."""
        return self.shell(
            self.manager,
            "docker network ls --no-trunc --format '{{.ID}} {{.Name}} {{.Driver}} {{.Scope}}' | sort;"
            "docker service inspect --format '{{.ID}} {{.Version.Index}} {{json .Spec}}' $(docker service ls -q);"
            "docker node inspect --format '{{.ID}} {{json .Spec}}' $(docker node ls -q);"
            "docker info --format '{{json .Swarm.Cluster}}'",
        )

    def tasks(self, service: str) -> dict[str, str]:
        """The running tasks of a service: task ID to node."""
        shown = "{{.ID}} {{.Node}} {{.CurrentState}}"
        text = self.shell(self.manager, f"docker service ps {service} --no-trunc --filter desired-state=running --format '{shown}'")
        rows = [line.split() for line in text.splitlines()]
        return {row[0]: row[1] for row in rows if row[2] == "Running"}

    def container(self, service: str) -> tuple[str, str]:
        """A node that runs a task of the service, and the container of this task."""
        node = next(iter(self.tasks(service).values()))
        return node, self.containers(service, node)[0]

    def containers(self, service: str, node: str) -> list[str]:
        """The containers of a service on a node."""
        return self.shell(node, f"docker ps -q --filter label=com.docker.swarm.service.name={service}").split()

    def lookup(self, node: str, container: str, name: str) -> set[str]:
        """The addresses that nslookup of busybox returns in a container."""
        text = self.shell(node, f"docker exec {container} nslookup {name}", check=False)
        return set(re.findall(r"^Address: (\d+\.\d+\.\d+\.\d+)$", text, flags=re.MULTILINE))

    def curl(self, url: str, node: str | None = None) -> str | None:
        """The response to curl, from the controller or from a node. None if there is no response."""
        command = f"curl --silent --fail --max-time 5 {url}"
        if node:
            done = run([*self._ssh, node, command], check=False)
        else:
            done = run(["ip", "netns", "exec", self.netns, *command.split()], check=False)
        return done.stdout.strip() if done.returncode == 0 else None

    def fault(self, *words: str) -> None:
        """Run `lab fault`, which breaks and repairs nodes and their network."""
        run([str(LAB), "--name", self.name, "fault", *words], timeout=600)

    def module_runs(self, since: str) -> dict[str, list[str]]:
        """The modules that ran on each node since a time (seconds since the epoch), from its journal.

        host_plan is not in the journal, since its options contain secrets.
        """
        logged = self.everywhere(f"journalctl --since @{since} --output json --output-fields SYSLOG_IDENTIFIER,MESSAGE")
        runs: dict[str, list[str]] = {}
        for node, text in logged.items():
            entries = [json.loads(line) for line in text.splitlines()]
            names = [
                str(entry.get("SYSLOG_IDENTIFIER", "")) for entry in entries if str(entry.get("MESSAGE", "")).startswith("Invoked with")
            ]
            runs[node] = [name.removeprefix("ansible-") for name in names if name.startswith("ansible-")]
        return runs

    def leave(self, nodes: Iterable[str] | None = None) -> None:
        """Make all nodes leave their swarm. With Engine 20.10, `docker swarm leave` can fail while tasks stop, so it is repeated."""
        state = "$(docker info --format '{{.Swarm.LocalNodeState}}')"
        line = f'for i in 1 2 3 4 5 6; do [ "{state}" = inactive ] && exit 0; docker swarm leave --force; sleep 1; done; exit 1'
        with ThreadPoolExecutor(len(self.nodes)) as pool:
            list(pool.map(lambda node: self.shell(node, line, timeout=180), nodes or self.nodes))
