# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The fake and the real Engine, with the same interface for the tests."""

import contextlib
import itertools
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator, Mapping
from pathlib import Path
from typing import Any, TypeVar

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.errors import EngineError, EngineUnreachable
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from ansible_collections.meshwork.swarm.plugins.module_utils._base.engine.client import Engine
from ansible_collections.meshwork.swarm.tests.lab.meshlab import access, addresses, state
from fakes import versions
from fakes.engine import FakeEngine

LAB = Path(__file__).resolve().parents[2] / "lab" / "lab"
NODE = "node1"
IMAGE = "meshwork-lab:1"
LEAVE_TIMED_OUT = "context deadline exceeded"
Answer = TypeVar("Answer")


class Subject:
    """An Engine under test.

    `address` is the address of its host, `pause` the time between two reads, and `timeout` the timeout of `until`, both in seconds.
    `has_own_pools` is true if its swarm was created with other default address pools.
    """

    engine: Any
    address: str
    pause = 0.0
    timeout = 60.0
    has_own_pools = False

    @property
    def major(self) -> int:
        """The major version of the Engine."""
        return int(self.get("/info")["ServerVersion"].partition(".")[0])

    def reset(self) -> None:
        """Leave the swarm, and remove everything that remains of it."""
        raise NotImplementedError

    def init(self, **fields: Any) -> None:
        """Create a swarm with the request of the docker CLI. `fields` replace fields of the request, or omit them if they are None."""
        body: dict[str, Any] = {
            "ListenAddr": "0.0.0.0:2377",
            "AdvertiseAddr": self.address,
            "SubnetSize": 24,
            "Spec": {"Name": "default"},
            **fields,
        }
        self.has_own_pools = "DefaultAddrPool" in fields
        self.post("/swarm/init", {key: value for key, value in body.items() if value is not None})

    def get(self, path: str, **query: Any) -> Any:
        """The answer to a GET request."""
        return self.engine.get(path, query)

    def post(self, path: str, body: Any = None, **query: Any) -> Any:
        """Send a POST request."""
        return self.engine.do(Call("POST", path, query, body))

    def delete(self, path: str) -> Any:
        """Send a DELETE request."""
        return self.engine.do(Call("DELETE", path))

    def refused(self, request: Callable[[], Any]) -> EngineError:
        """The error that the Engine returns for a request."""
        with pytest.raises(EngineError) as raised:
            request()
        return raised.value

    def until(self, read: Callable[[], Answer], accept: Callable[[Answer], Any], seconds: float | None = None) -> Answer:
        """Call `read` until `accept` returns true for its result. After the timeout, fails with the last result."""
        until = time.monotonic() + (self.timeout if seconds is None else seconds)
        reads = 0
        while True:
            value = read()
            if accept(value):
                return value
            reads += 1
            if time.monotonic() > until or (not self.pause and reads > 100):
                pytest.fail(f"Timed out. Last result: {value}")
            time.sleep(self.pause)

    def stays(self, read: Callable[[], Answer], accept: Callable[[Answer], Any], seconds: float = 5.0) -> None:
        """Call `read` for some seconds. Fails if `accept` returns false for a result."""
        until = time.monotonic() + (seconds if self.pause else 0)
        for reads in itertools.count():
            value = read()
            assert accept(value), value
            if time.monotonic() > until and reads > 20:
                return
            time.sleep(self.pause / 2)

    def network(self, name: str) -> Mapping[str, Any]:
        """A network from the list."""
        return next(each for each in self.get("/networks") if each["Name"] == name)

    def names(self) -> list[str]:
        """The names of all networks in the list."""
        return [each["Name"] for each in self.get("/networks")]

    def wait_for_ingress(self) -> None:
        """Wait until the node has set up the ingress network of a new swarm."""

    def service(self, name: str) -> Mapping[str, Any]:
        """A service from the list."""
        return next(each for each in self.get("/services", status="true") if each["Spec"]["Name"] == name)


class Fake(Subject):
    """The fake Engine of the unit tests."""

    address = "10.0.0.11"

    def __init__(self, version: str = versions.NEWEST) -> None:
        self._version = version
        self.reset()

    def reset(self) -> None:
        self.engine = FakeEngine(self.address, version=self._version)


class Real(Subject):
    """The Engine of a node of the lab."""

    pause = 0.5
    timeout = 180.0

    def __init__(self, lab: str, socket: Path, address: str) -> None:
        self.lab = lab
        self.address = address
        self._socket = f"unix://{socket}"
        self.engine = self._connect()

    @classmethod
    @contextlib.contextmanager
    def connected(cls, name: str) -> Iterator[Real]:
        """The Engine of node1 in a running lab. SSH forwards its socket to this machine."""
        lab = state.load(name)
        assert lab is not None, f"Lab {name} is not running."
        with tempfile.TemporaryDirectory(prefix="meshwork-") as folder:
            socket = Path(folder) / "docker.sock"
            options = ["-o", "ControlMaster=no", "-o", "ControlPath=none", "-o", "ExitOnForwardFailure=yes", "-N"]
            command = ["ssh", "-F", str(access.config_path(lab)), *options, "-L", f"{socket}:/var/run/docker.sock", NODE]
            with subprocess.Popen(command, stdin=subprocess.DEVNULL) as forward:
                try:
                    until = time.monotonic() + 60
                    while not socket.exists():
                        if forward.poll() is not None or time.monotonic() > until:
                            pytest.fail(f"Cannot forward the socket of Docker on {NODE} in lab {name}: {' '.join(command)}")
                        time.sleep(0.2)
                    yield cls(name, socket, addresses.address(NODE))
                finally:
                    forward.terminate()

    def _connect(self) -> Engine:
        until = time.monotonic() + 60
        while True:
            try:
                engine = Engine(self._socket, 90)
                # the socket is forwarded: a module must not read this machine, or connect from it to the addresses of the lab
                engine.on_this_host = False
                return engine
            except EngineUnreachable:
                if time.monotonic() > until:
                    raise
                time.sleep(1)

    def on_node(self, *command: str) -> str:
        """Run a command on the node."""
        argv = [sys.executable, str(LAB), "--name", self.lab, "exec", NODE, "--", *command]
        return subprocess.run(argv, check=True, capture_output=True, text=True, timeout=180).stdout

    def wait_for_ingress(self) -> None:
        self.until(lambda: self.get("/networks/ingress").get("Containers") or {}, lambda containers: "ingress-sbox" in containers)

    def reset(self) -> None:
        """Leave, and restart the Engine if a part of the swarm remains.

        With Engine 20.10, a leave can time out while tasks stop. The next one succeeds, but networks and the gossip port remain.
        """
        for _attempt in range(3):
            try:
                self.post("/swarm/leave", force="true")
            except EngineError as error:
                if LEAVE_TIMED_OUT in error.message:
                    continue
                if error.status != 503:
                    raise
            break
        leftover = [each["Name"] for each in self.get("/networks") if each["Scope"] == "swarm" or each["Driver"] == "overlay"]
        # dockerd keeps the default address pools of a swarm for the next one until it restarts
        if leftover or self.has_own_pools or ":7946" in self.on_node("ss", "-Hltn"):
            self.has_own_pools = False
            # tests on a fast machine restart Docker more often than systemd allows
            self.on_node("systemctl", "reset-failed", "docker")
            self.on_node("systemctl", "restart", "docker")
            self.engine = self._connect()
        for name in self.names():
            if name.startswith("contract-"):
                self.delete(f"/networks/{name}")
