# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The program of meshwork-swarm-floating.service. It runs keepalived, and decides for each address whether this host may have it.

keepalived reads this decision from one file for each address. A script of keepalived could not do the same: it would start Python every
second, forget what Docker has last reported, and could not let connections end before an address moves.
"""

from __future__ import annotations

import hashlib
import http.client
import json
import re
import signal
import socket
import subprocess
import sys
import threading
import time
from collections.abc import Iterable, Mapping, Sequence
from contextlib import closing, suppress
from pathlib import Path
from typing import Any
from urllib.parse import quote

FOLDER, RUNTIME = Path("/etc/meshwork-swarm-floating"), Path("/run/keepalived-meshwork-swarm")
AWAY = Path("/var/lib/meshwork-swarm/floating-away")
DOCKER, DOCKER_PID, HAPROXY = "/run/docker.sock", Path("/run/docker.pid"), "/run/meshwork-swarm-edge/state.sock"
TICK, CHECK_SECONDS, LIST_SECONDS, TIMEOUT = 0.25, 1.0, 5.0, 2.0
FAILURES, ATTEMPTS = 2, 4
"""After a node has failed, the routing mesh still sends some connections to its tasks. That is no reason to move an address."""
DRAIN_SECONDS = 1.5
"""How long current connections get to end. A client repeats its SYN after 1 and 3 s, and the next host must answer the latter."""
GOSSIP_SECONDS = 35.0
"""A node that joins the gossip late has its peers up to 30 s before their endpoints."""
LOOPBACK_SEGMENT = 16000
UNCHECKED = "the first check has not ended"
TASK_STOPS = "its task stops"
STOP_SIGNALS = ("2", "3", "15", "28")
"""SIGINT, SIGQUIT, SIGTERM and SIGWINCH, with which the images of servers stop. Other signals reload them."""
STOP_SECONDS = 120.0
"""A task that still runs after this time has ignored the signal."""
UNANSWERED = (OSError, ValueError, http.client.HTTPException)
Entry = Mapping[str, Any]


def run(*argv: str) -> subprocess.CompletedProcess[str]:
    """A program that is missing has failed."""
    try:
        return subprocess.run(argv, capture_output=True, text=True, timeout=10, check=False)
    except (OSError, subprocess.TimeoutExpired) as error:
        return subprocess.CompletedProcess(argv, 1, "", str(error))


def write(path: Path, text: str) -> None:
    """Readers never see a part of the text."""
    new = path.with_name(f"{path.name}.new")
    new.write_text(text, encoding="utf-8")
    new.replace(path)


def get(path: str, url: str) -> bytes:
    """An HTTP request to a Unix socket. Raises one of UNANSWERED."""
    with closing(http.client.HTTPConnection("localhost")) as connection:
        connection.sock = socket.socket(socket.AF_UNIX)
        connection.sock.settimeout(TIMEOUT)
        connection.sock.connect(path)
        connection.request("GET", url)
        response = connection.getresponse()
        if response.status != 200:
            raise ValueError(f"status {response.status}")
        return response.read()


def docker(url: str, **filters: list[str]) -> Any:
    """A request to a stopped Docker would start it, through docker.socket. Raises one of UNANSWERED."""
    DOCKER_PID.stat()
    return json.loads(get(DOCKER, f"{url}?filters={quote(json.dumps(filters))}" if filters else url))


def signaled(label: str) -> list[str]:
    """The containers with this label that Docker has just asked to stop. Only its events show this. Raises one of UNANSWERED."""
    filters, now = quote(json.dumps({"type": ["container"], "event": ["kill"], "label": [label]})), time.time()
    events = get(DOCKER, f"/events?since={now - LIST_SECONDS:.3f}&until={now:.3f}&filters={filters}")
    actors = [json.loads(line)["Actor"] for line in events.splitlines()]
    return [actor["ID"] for actor in actors if actor["Attributes"].get("signal") in STOP_SIGNALS]


def answering(address: str, ports: Sequence[int], forwarded: bool = False) -> int:
    """The first port that accepts a connection, 0 if none does.

    dockerd itself listens on each port of the routing mesh, and never answers. Its segment size shows that it was not `forwarded`.
    """
    for attempt in range(max(ATTEMPTS, len(ports)) if ports else 0):
        port = ports[attempt % len(ports)]
        with suppress(OSError), socket.create_connection((address, port), TIMEOUT / 2) as connection:
            if not forwarded or connection.getsockopt(socket.IPPROTO_TCP, socket.TCP_MAXSEG) < LOOPBACK_SEGMENT:
                return port
    return 0


class Check:
    """Whether this host serves the clients of one address. Each method returns why it does not, or ""."""

    def __init__(self, entry: Entry) -> None:
        self.entry, self.reason, self._failures = entry, UNCHECKED, 0
        self._ports: list[int] = []
        self._stopping: dict[str, float] = {}
        self._listed, self._unlisted, self._task = -LIST_SECONDS, "", "Docker does not answer"
        self._joined: float | None = None

    def repeat(self) -> None:
        """Check once more, and update `reason`."""
        entry = self.entry
        reason = self._service() if entry["service"] else self._haproxy() if entry["edge"] else "" if entry["port"] else self._mesh()
        if not reason and entry["port"] and not answering(entry["own"], [entry["port"]], not (entry["service"] or entry["edge"])):
            reason = f"port {entry['port']}/tcp does not answer"
        self._failures = self._failures + 1 if reason else 0
        if self.reason or reason == TASK_STOPS or self._failures >= FAILURES:
            self.reason = reason

    def _haproxy(self) -> str:
        try:
            get(HAPROXY, "/")
        except UNANSWERED:
            return "HAProxy does not answer"
        return ""

    def _service(self) -> str:
        """The tasks still run while Docker is too busy to list them."""
        name = self.entry["service"]
        label, now = f"com.docker.swarm.service.name={name}", time.monotonic()
        with suppress(*UNANSWERED):
            tasks = docker("/containers/json", label=[label], health=["healthy", "none"])
            running = {task["Id"] for task in tasks if task["State"] == "running"}
            self._stopping = {task: since for task, since in self._stopping.items() if now - since < STOP_SECONDS}
            with suppress(*UNANSWERED):
                self._stopping.update(dict.fromkeys(signaled(label), now))
            if running:
                self._task = TASK_STOPS if running.issubset(self._stopping) else ""
            else:
                self._task = f"no healthy task of service {name} runs"
        return self._task

    def _mesh(self) -> str:
        """Docker is only asked if the last port is silent: a manager without a leader answers late, and its routing mesh still works."""
        if answering(self.entry["own"], self._ports[:1], True):
            return ""
        if time.monotonic() - self._listed >= LIST_SECONDS:
            self._listed = time.monotonic()
            self._unlisted = self._list_ports()
        port = answering(self.entry["own"], self._ports, True)
        if port:
            self._ports.sort(key=lambda each: each != port)
            return ""
        return "no published port answers through the routing mesh" if self._ports else self._unlisted

    def _list_ports(self) -> str:
        """Web servers come first, since some databases block a client that only connects."""
        joined, self._joined = self._joined, None
        try:
            ingress = next((each["Id"] for each in docker("/networks", driver=["overlay"]) if each.get("Ingress")), "")
            network = docker(f"/networks/{ingress}?verbose=true") if ingress else {}
        except UNANSWERED:
            return "Docker does not list the published ports"
        # Docker names the sandbox after its network
        if not any(key.endswith("-sbox") for key in network.get("Containers") or ()):
            return "the node has no ingress network"
        published = " ".join(port for service in (network.get("Services") or {}).values() for port in service.get("Ports") or ())
        self._ports = sorted(
            {int(port) for port in re.findall(r"Publish: (\d+)", published)}, key=lambda port: (port not in (80, 443), port)
        )
        if len(network.get("Peers") or ()) < 2:
            return "the node knows no other node of the ingress network"
        self._joined = time.monotonic() if joined is None else joined
        is_early = not self._ports and time.monotonic() - self._joined < GOSSIP_SECONDS
        return "the node knows no task of the published ports yet" if is_early and publishes_port() else ""


def publishes_port() -> bool:
    """Whether a service with tasks has a TCP port in the routing mesh. Only a manager knows that."""
    with suppress(*UNANSWERED):
        for service in docker("/services"):
            ports = [(port["Protocol"], port.get("PublishMode")) for port in service.get("Endpoint", {}).get("Ports", ())]
            if ("tcp", "ingress") in ports and service["Spec"].get("Mode", {}).get("Replicated", {}).get("Replicas") != 0:
                return True
    return False


def held(addresses: Iterable[str]) -> list[str]:
    """Those of the addresses that this host has."""
    return [address for address in addresses if run("ip", "-o", "address", "show", "to", address).stdout]


def new_connections(action: str, address: str) -> subprocess.CompletedProcess[str]:
    """Insert (-I) or delete (-D) the rule that drops new connections, before Docker's DNAT. Their clients try again."""
    rule = ("-d", address, "-p", "tcp", "--syn", "-m", "comment", "--comment", "meshwork.swarm: handover", "-j", "DROP")
    return run("iptables", "-w", "5", "-t", "mangle", action, "PREROUTING", *rule)


class Supervisor:
    """Writes the results of the checks to the files that keepalived tracks. The checks run in a thread of their own."""

    def __init__(self) -> None:
        self.stopping = False
        self._text = ""
        self._settings: Entry = {}
        self._checks: dict[str, Check] = {}
        self._states: dict[str, Entry] = {}
        self._load()
        self._program = self._settings["program"]

    def _load(self) -> bool:
        """Returns whether the settings have changed. An address that stays keeps its result, so that it does not move."""
        text = (FOLDER / "settings.json").read_text(encoding="utf-8")
        if text == self._text:
            return False
        self._text, self._settings = text, json.loads(text)
        for address, entry in self._settings["addresses"].items():
            if address in self._checks:
                self._checks[address].entry = entry
        self._checks = {address: self._checks.get(address) or Check(entry) for address, entry in self._settings["addresses"].items()}
        return True

    def _check(self) -> None:
        while not self.stopping:
            for check in self._checks.values():
                check.repeat()
            time.sleep(CHECK_SECONDS)

    def _decide(self) -> bool:
        """Returns whether the state of an address has changed."""
        planned = "the node is drained" if self._settings["drained"] else "the node is in maintenance" if AWAY.exists() else ""
        planned = "the unit stops" if self.stopping else planned
        reasons = dict.fromkeys(self._states, "it is removed") | {name: planned or check.reason for name, check in self._checks.items()}
        changed = {name: reason for name, reason in reasons.items() if self._states.get(name, {}).get("reason") != reason}
        leaving = held(name for name in changed if planned or name not in self._checks or changed[name] == TASK_STOPS)
        for address in leaving:
            print(
                f"{address}: current connections get {DRAIN_SECONDS} s to end. {new_connections('-I', address).stderr}".strip(), flush=True
            )
        time.sleep(DRAIN_SECONDS if leaving else 0)
        for address, reason in changed.items():
            print(f"{address}: {f'not on this host, because {reason}' if reason else 'this host can take it'}", flush=True)
            write(RUNTIME / address, "1\n" if reason else "0\n")
            self._states[address] = {"reason": reason, "since": time.monotonic()}
        # until the next host has announced the address, clients still send to this one
        time.sleep(DRAIN_SECONDS if leaving else 0)
        for address in leaving:
            new_connections("-D", address)
        self._states = {name: self._states[name] for name in self._checks}
        return bool(changed)

    def _report(self) -> None:
        digests = {"settings": hashlib.sha256(self._text.encode()).hexdigest(), "program": self._program}
        write(RUNTIME / "status.json", json.dumps({"addresses": self._states, **digests}))

    def serve(self) -> int:
        """Run until SIGTERM, or until keepalived or the checks fail. Returns the exit status."""
        self._decide()
        checks = threading.Thread(target=self._check, daemon=True)
        checks.start()
        pids = (f"--pid={RUNTIME}/keepalived.pid", f"--vrrp_pid={RUNTIME}/vrrp.pid")
        with subprocess.Popen(("keepalived", "--dont-fork", "--vrrp", f"--use-file={FOLDER}/keepalived.conf", *pids)) as keepalived:
            try:
                # SIGHUP would end a keepalived that is still starting
                time.sleep(CHECK_SECONDS)
                self._report()
                while not self.stopping and keepalived.poll() is None and checks.is_alive():
                    time.sleep(TICK)
                    before, loaded = self._settings["keepalived"], self._load()
                    changed = self._decide()
                    if self._settings["keepalived"] != before:
                        keepalived.send_signal(signal.SIGHUP)
                    if loaded or changed:
                        self._report()
                self._decide()
            finally:
                keepalived.terminate()
        return 0 if self.stopping else 1


def clean() -> int:
    """Remove what a killed process has left. Another host has taken its addresses."""
    for address, entry in json.loads((FOLDER / "settings.json").read_text(encoding="utf-8"))["addresses"].items():
        run("ip", "address", "delete", f"{address}/32", "dev", entry["interface"])
        new_connections("-D", address)
    return 0


def main() -> int:
    """The exit status."""
    if sys.argv[1:] == ["clean"]:
        return clean()
    supervisor = Supervisor()
    signal.signal(signal.SIGTERM, lambda *_signal: setattr(supervisor, "stopping", True))
    return supervisor.serve()


if __name__ == "__main__":
    sys.exit(main())
