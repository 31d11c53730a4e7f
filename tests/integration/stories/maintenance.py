# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A service with one replica, and a count of its failed requests while nodes are drained. curl is the judge."""

import json
import subprocess
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field

from .machines import Machines, eventually
from .missed_stops import MissedStops
from .watching import Answers, polled

PORT, EDGE_PORT = 8200, 8201
SINGLE = (
    f"--detach --no-resolve-image --name single --publish {PORT}:8080 --network back --update-order start-first "
    "--health-cmd 'wget -q -O /dev/null http://127.0.0.1:8080/' --health-interval 6s --health-timeout 10s --health-start-period 60s "
    f"--label io.meshwork.edge.mode=tcp --label io.meshwork.edge.listen={EDGE_PORT} "
    "--entrypoint sh meshwork-lab:1 -c 'sleep 3; exec /serve'"
)
"""It listens only 3 s after its start."""
NODES = "curl --silent --fail --unix-socket /run/docker.sock http://docker/nodes"
"""The docker CLI needs much more CPU time."""
JOURNAL = "journalctl --unit docker --since=-15min | grep -v -e 'Inconsistent driver' -e registry | cut -c 8-300"
"""Shows the gossip of a node at the time of a failed request."""
TIMEOUT = 5


def create_single(machines: Machines, options: str = "") -> None:
    machines.shell(machines.manager, f"docker service inspect single >/dev/null 2>&1 || docker service create {options} {SINGLE}")
    for address in machines.addresses.values():
        eventually(lambda address=address: machines.curl(f"http://{address}:{PORT}/"), bool, 300, f"single answers at {address}")


@dataclass
class Traffic:
    """The requests, and the availability of each node over time."""

    machines: Machines
    answers: Answers
    samples: list[tuple[float, dict[str, str]]] = field(default_factory=list)
    missed_stops: MissedStops | None = None

    @property
    def availability(self) -> dict[str, str]:
        return self.samples[-1][1] if self.samples else {}

    def drained(self) -> list[str]:
        """The nodes in the order in which they were first seen drained."""
        return list(dict.fromkeys(node for _at, seen in self.samples for node, state in seen.items() if state == "Drain"))

    def in_service(self) -> list[tuple[str, float, bool]]:
        """The requests to nodes that were not drained at that time."""
        return [
            (node, at, answered)
            for node, address in self.machines.addresses.items()
            for at, answered in self.answers.requests[f"http://{address}:{PORT}/"]
            if next((seen[node] for since, seen in reversed(self.samples) if since <= at), "") != "Drain"
        ]

    def failed(self, by_the_engine: bool = False) -> list[str]:
        """The failed requests. One is the Engine's only if the journal of its node shows the known race in those seconds."""
        began = time.time() - time.monotonic()
        return [
            f"{node} at {time.strftime('%T', time.gmtime(began + at))}"
            for node, at, answered in self.in_service()
            if not answered and by_the_engine == bool(self.missed_stops and self.missed_stops.explain(node, began + at))
        ]

    def __str__(self) -> str:
        ours, engines = self.failed(), self.failed(by_the_engine=True)
        race = f", {len(engines)} of them in the race of Engines before 29.0: {', '.join(engines)}" if engines else ""
        return f"{len(ours) + len(engines)} of {len(self.in_service())} requests to nodes in service failed{race}"

    def sample(self) -> None:
        for node in sorted(self.machines.nodes, key=lambda node: self.availability.get(node, "Active") != "Active"):
            try:
                listed = self.machines.shell(node, NODES, check=False, timeout=10)
            except subprocess.TimeoutExpired:
                continue
            if listed:
                self.samples.append(
                    (
                        time.monotonic(),
                        {each["Description"]["Hostname"]: each["Spec"]["Availability"].title() for each in json.loads(listed)},
                    )
                )
                return


@contextmanager
def counted(machines: Machines, *more_ports: int, timeout: int = TIMEOUT) -> Iterator[Traffic]:
    """Until the end of the block, request the service on each node twice a second."""
    stopped = threading.Event()
    with polled(machines, (PORT, *more_ports), timeout, interval=0.5) as answers:
        traffic = Traffic(machines, answers)

        def watch() -> None:
            while not stopped.wait(1.5):
                traffic.sample()

        thread = threading.Thread(target=watch, daemon=True)
        thread.start()
        try:
            yield traffic
        finally:
            stopped.set()
            thread.join()
            if traffic.failed():
                traffic.missed_stops = MissedStops(machines)
            print(traffic, *traffic.failed(), sep="\n")
            if traffic.failed():
                print(*machines.everywhere(JOURNAL, check=False).values(), sep="\n")


def assert_nothing_is_left(machines: Machines) -> None:
    nodes = machines.shell(machines.manager, "docker node ls --format '{{.Status}} {{.Availability}}'")
    assert set(nodes.splitlines()) == {"Ready Active"}
    services = machines.shell(machines.manager, "docker service inspect $(docker service ls -q)")
    assert "node.id" not in services and "swarm.move" not in services and "swarm.hold" not in services
    files = machines.everywhere_stripped("cd /var/lib/meshwork-swarm 2>/dev/null && ls availability reboot running 2>/dev/null || true")
    assert not any(files.values()), files


def tasks_by_node(machines: Machines) -> list[int]:
    return [len(each.split()) for each in machines.everywhere("docker ps -q").values()]
