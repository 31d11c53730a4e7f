# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The judge of the table of changes. It knows the entries, and asks Docker only where the tasks run and which addresses it gave out."""

import json
import sys
from collections.abc import Iterator, Sequence
from contextlib import ExitStack
from pathlib import Path
from typing import Any

from stories.machines import Machines, eventually, run
from stories.wire import ESP, Capture, captured, vni

from . import probe
from .probe import NOTHING
from .rows import CLIENT, Json

FOLDER = "/var/tmp/changes"
PROBE = f"python3 {FOLDER}/probe.py"
OUTSIDE = "10.97.0.1"
NO_ESP = "no packet was encrypted"
ATTEMPTS = 3
"""A busy lab can lose a request. The faults of a change last."""
Expected = dict[tuple[str, str, int], str]
"""The right answer to each question of probe.py."""


def read(machines: Machines, path: str) -> Any:
    return json.loads(machines.shell(machines.manager, f"curl --silent --fail --unix-socket /run/docker.sock http://docker/{path}"))


class Judge:
    """Compares the swarm with the variables `now`. It asks each name and port of the services that the inventory has `ever` had."""

    def __init__(self, machines: Machines, now: Json, ever: Sequence[Json]) -> None:
        self._machines = machines
        self._now = now
        self._ever = ever
        self._hostnames = {node["ID"]: node["Description"]["Hostname"] for node in read(machines, "nodes")}
        self._networks = {network["Name"]: network for network in read(machines, "networks")}
        self._services = {service["Spec"]["Name"]: service for service in read(machines, "services")}
        self._running = [task for task in read(machines, "tasks") if task["Status"]["State"] == task["DesiredState"] == "running"]

    def faults(self, folder: Path) -> list[str]:
        """Return all that differs from the entries."""
        faults = list(self._missing_tasks())
        with ExitStack() as stack:
            capture = stack.enter_context(captured(self._machines, folder / "packets"))
            for node in self._machines.nodes:
                self._serve_udp(node, stack, folder / node)
            faults += self._ask(OUTSIDE, "", self._ports(from_outside=True))
            for node in self._machines.nodes:
                faults += self._ask(node, PROBE, self._ports(from_outside=False))
                for pid in self._pids(CLIENT, node):
                    faults += self._ask(node, f"nsenter --target {pid} --net {PROBE}", self._names())
        return [*faults, *self._cleartext(capture)]

    def _tasks(self, name: str) -> list[Json]:
        return [task for task in self._running if task["ServiceID"] == self._services[name]["ID"]]

    def _pids(self, name: str, node: str) -> list[int]:
        return [task["Status"]["ContainerStatus"]["PID"] for task in self._tasks(name) if self._hostnames[task["NodeID"]] == node]

    def _missing_tasks(self) -> Iterator[str]:
        for entry in self._now["swarm_services"]:
            requested = len(self._hostnames) if entry.get("mode") == "global" else entry.get("replicas", 1)
            running = len(self._tasks(entry["name"]))
            if running != requested:
                yield f"{entry['name']} runs {running} of {requested} tasks"

    def _serve_udp(self, node: str, stack: ExitStack, log: Path) -> None:
        names = {entry["name"] for entry in self._ever if any(port["protocol"] == "udp" for port in entry["publish"])}
        tasks = [f"{name}={pid}" for name in names for pid in self._pids(name, node)]
        if tasks:
            stack.enter_context(self._machines.following(node, f"{PROBE} {' '.join(tasks)}", log))
            eventually(log.read_text, bool, 120, f"the UDP servers on {node}")

    def _ports(self, from_outside: bool) -> Expected:
        expected: Expected = {}
        closed = {limit["port"] for limit in self._now["swarm_published"] if from_outside}
        for node, address in self._machines.addresses.items():
            for _name, port in _published(self._ever):
                expected[port["protocol"], address, port["published_port"]] = NOTHING
            for name, port in _published(self._now["swarm_services"]):
                number = port["published_port"]
                if number in closed or (port["mode"] == "host" and not self._pids(name, node)):
                    continue
                expected[port["protocol"], address, number] = name
                if from_outside and (port["mode"], port["protocol"]) == ("host", "tcp"):
                    expected["client", address, number] = OUTSIDE
        return expected

    def _names(self) -> Expected:
        expected: Expected = {}
        for _entry, _network, name in _names(self._ever):
            expected["dns", name, 0] = expected["dns", f"tasks.{name}", 0] = NOTHING
        for entry, network, name in _names(self._now["swarm_services"]):
            of_tasks, virtual = self._addresses(entry["name"], self._networks[network]["Id"])
            expected["dns", f"tasks.{name}", 0] = " ".join(of_tasks)
            expected["dns", name, 0] = " ".join(virtual if entry["endpoint_mode"] == "vip" else of_tasks)
            for address in (*of_tasks, *virtual):
                expected["tcp", address, int(entry["env"]["PORT"])] = entry["name"]
        return expected

    def _addresses(self, name: str, network: str) -> tuple[list[str], list[str]]:
        """Return the addresses of the tasks of a service on a network, and its virtual IP."""
        attachments = [each for task in self._tasks(name) for each in task.get("NetworksAttachments", ())]
        of_tasks = [each["Addresses"][0].split("/")[0] for each in attachments if each["Network"]["ID"] == network]
        virtual = self._services[name]["Endpoint"].get("VirtualIPs", ())
        return sorted(of_tasks), [each["Addr"].split("/")[0] for each in virtual if each["NetworkID"] == network]

    def _ask(self, source: str, command: str, expected: Expected) -> list[str]:
        wrong = self._wrong_answers(source, command, expected)
        return [f"from {source}, {question}: {answer}, instead of {expected[question]}" for question, answer in wrong.items()]

    def _wrong_answers(self, source: str, command: str, expected: Expected) -> Expected:
        wrong = dict.fromkeys(expected, "")
        for _attempt in range(ATTEMPTS):
            if not wrong:
                break
            questions = json.dumps(list(wrong))
            if source == OUTSIDE:
                output = run(["ip", "netns", "exec", self._machines.netns, sys.executable, probe.__file__], stdin=questions).stdout
            else:
                output = self._machines.shell(source, command, stdin=questions)
            answers = zip(wrong, json.loads(output), strict=True)
            wrong = {question: answer for question, answer in answers if answer != expected[question]}
        return wrong

    def _cleartext(self, capture: Capture) -> Iterator[str]:
        networks = (*self._now["swarm_networks"], {"name": "ingress", **self._now["swarm_ingress"]})
        encrypted = [entry for entry in networks if entry.get("encrypted")]
        if encrypted and not capture.count(ESP):
            yield NO_ESP
        for entry in encrypted:
            number = int(self._networks[entry["name"]]["Options"]["com.docker.network.driver.overlay.vxlanid_list"])
            if capture.count(vni(number)):
                yield f"network {entry['name']} sends cleartext"


def _published(entries: Sequence[Json]) -> list[tuple[str, Json]]:
    return [(entry["name"], port) for entry in entries for port in entry["publish"]]


def _names(entries: Sequence[Json]) -> Iterator[tuple[Json, str, str]]:
    """Yield each name of the services, with its entry and its network."""
    for entry in entries:
        for network in entry["networks"]:
            for name in (entry["name"], *network["aliases"]):
                yield entry, network["name"], f"{name}.{network['name']}"
