# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A swarm that a team built with the docker CLI alone. node1 and node3 are its managers."""

import json
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from typing import Any

import yaml

from .machines import CHECKOUT, Machines, eventually
from .packages import offer
from .playing import LOGS, Ansible, Run

SCRIPTS = CHECKOUT / "tests" / "integration" / "old_swarm"
PRIORITIES = {"node1": 100, "node2": 150, "node3": 50}
SECONDS = 600


class OldSwarm:
    """The swarm, and the team's folder. This is in the folder of the lab, so that a story can continue there."""

    def __init__(self, machines: Machines) -> None:
        self.machines = machines
        self.folder = machines.folder / "team"
        self.inventory = self.folder / "production"
        self._ansible = Ansible(machines.name, LOGS / "old-swarm", str(self.inventory))

    def build(self) -> None:
        machines = self.machines
        self.folder.mkdir()
        offer(machines, "keepalived", "restic", "python3-cryptography", "python3-nacl")
        with ThreadPoolExecutor() as pool:
            list(pool.map(lambda node: self._script(node, "host.sh", str(PRIORITIES[node])), PRIORITIES))
        self._script("node1", "swarm.sh")
        machines.shell("node2", "ip address add 10.97.0.99/24 dev eth0 && ip route add 10.97.0.11 dev eth0 src 10.97.0.99")
        machines.shell("node3", "hostname retired7")
        self.join("node2", "worker", "10.97.0.99")
        self.join("node3", "worker", "10.97.0.13")
        self.await_tasks(agent=3)
        machines.leave(machines.workers)
        machines.shell("node2", "ip address del 10.97.0.99/24 dev eth0")
        machines.shell("node3", "hostname node3")
        machines.everywhere("systemctl restart docker", machines.workers)
        self.join("node2", "worker", "10.97.0.12")
        self.join("node3", "manager", "10.97.0.13")
        eventually(self.down_nodes, lambda nodes: len(nodes) == 2, SECONDS, "the old nodes are down")
        self._script("node1", "services.sh")
        self.await_tasks(agent=3, web=2, api=1, db=1, wiki_app=1)

    def _script(self, node: str, name: str, argument: str = "") -> None:
        self.machines.shell(node, f"cat >{name} && sh {name} {argument}", stdin=(SCRIPTS / name).read_text(), timeout=SECONDS)

    def docker(self, words: str) -> str:
        return self.machines.shell("node1", f"docker {words}").strip()

    def join(self, node: str, role: str, address: str) -> None:
        token = self.docker(f"swarm join-token -q {role}")
        self.machines.shell(node, f"docker swarm join --advertise-addr {address} --token {token} 10.97.0.11:2377")

    def await_tasks(self, **counts: int) -> None:
        eventually(lambda: {name: len(self.machines.tasks(name)) for name in counts}, counts.__eq__, SECONDS, "the tasks run")

    def down_nodes(self) -> dict[str, str]:
        """The ID of each node that is down, by its hostname."""
        rows = map(str.split, self.docker("node ls --format '{{.Hostname}} {{.ID}} {{.Status}}'").splitlines())
        return {hostname: node_id for hostname, node_id, state in rows if state == "Down"}

    def containers(self) -> dict[str, str]:
        return self.machines.everywhere("docker ps --quiet | sort")

    def in_task(self, service: str, line: str) -> str:
        node, container = self.machines.container(service)
        return self.machines.shell(node, f"docker exec {container} sh -c '{line}'").strip()

    def answer(self, address: str, port: int = 8080) -> str:
        return str(eventually(lambda: self.machines.curl(f"http://{address}:{port}"), bool, 120, f"{address}:{port} answers"))

    @contextmanager
    def editing(self, path: str = "group_vars/swarm/main.yml") -> Iterator[Any]:
        """The content of a file of the inventory, which is written at the end of the block."""
        file = self.inventory / path
        content = yaml.safe_load(file.read_text())
        yield content
        file.write_text(yaml.safe_dump(content, sort_keys=False))

    def command(self, words: list[str]) -> Run:
        return self._ansible._run(words, {}, "", 3 * SECONDS)

    def attempt(self, name: str, *words: str, **variables: Any) -> Run:
        return self._ansible.playbook(f"{name}.yml", *words, "-e", json.dumps(variables), timeout=3 * SECONDS)

    def play(self, name: str, *words: str, **variables: Any) -> Run:
        return self.attempt(name, *words, **variables).succeeded()

    def refusal(self, name: str, *words: str, **variables: Any) -> str:
        """The message of a playbook that stops before its first change."""
        before = self.machines.swarm_objects(), self.containers()
        run = self.attempt(name, *words, **variables)
        assert run.returncode, run.output
        assert (self.machines.swarm_objects(), self.containers()) == before
        return "\n".join([*run.plan.get("problems", ()), *(failure.message for failure in run.failures)])
