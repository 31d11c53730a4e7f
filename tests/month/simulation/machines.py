# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The machines on which the modules run: namespaces that this process enters, and its connections to the Engine and to the ports.

They know only what any host has: files, interfaces, sockets and the Docker SDK.
"""

import ctypes
import errno
import http.client
import json
import os
import shutil
import socket
import subprocess
import sys
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from pathlib import Path
from types import SimpleNamespace
from typing import Any, Protocol

from month.seen import FOLDERS, NODES, SHARE

LIBC = ctypes.CDLL(None, use_errno=True)
CLONE_FS, CLONE_NEWNS, CLONE_NEWNET = 0x200, 0x20000, 0x40000000
OWN_FOLDERS = ("run", "srv", "var/lib")
SOCKETS = ("/var/run/docker.sock", "/run/docker.sock")
API = "1.52"


class Docker(Protocol):
    def request(self, node: str, method: str, url: str, query: Mapping[str, Any], body: Any) -> tuple[int, str]:
        """Return the status and the text of an answer of the Engine."""

    def answer(self, node: str, port: int) -> str | None:
        """Return the page of a published port."""


def _call(function: Any, *arguments: Any) -> None:
    if function(*arguments):
        raise OSError(ctypes.get_errno(), function.__name__)


def _no_program(words: Any, *_arguments: Any, **_options: Any) -> None:
    """Those of this machine would answer for it, and not for a node."""
    raise FileNotFoundError(errno.ENOENT, os.strerror(errno.ENOENT), words[0])


def _namespaces() -> list[int]:
    return [os.open(f"/proc/thread-self/ns/{kind}", os.O_RDONLY) for kind in ("net", "mnt")]


def _enter(namespaces: list[int], folder: str) -> None:
    # a thread that has not quite ended would keep this one from changing its mounts
    _call(LIBC.unshare, CLONE_FS)
    for namespace in namespaces:
        _call(LIBC.setns, namespace, 0)
    os.chdir(folder)


class Machines:
    """The nodes, with their own files below `folder`. `here` is the one on which a module runs."""

    docker: Docker

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.here = ""
        self._accepted: list[socket.socket] = []
        self._controller = _namespaces()
        # each read of /proc/net/tcp walks through a table, which has the size of the machine unless a namespace gets its own
        for name in ("tcp_child_ehash_entries", "udp_child_hash_entries"):
            with suppress(OSError):
                Path("/proc/sys/net/ipv4", name).write_text("128")
        self._namespaces = {node: self._boot(node, address) for node, address in NODES.items()}
        self._replace_sdk()
        self._replace_sockets()
        subprocess.Popen = _no_program

    def _boot(self, node: str, address: str) -> list[int]:
        began = os.getcwd()
        _call(LIBC.unshare, CLONE_NEWNET | CLONE_NEWNS)
        for name in OWN_FOLDERS:
            (self.folder / node / name).mkdir(parents=True)
            subprocess.run(["mount", "--no-mtab", "--bind", self.folder / node / name, f"/{name}"], check=True)
        self._mount_share(node)
        lines = ["link set lo up", "link add eth0 type bridge", f"address add {address}/24 dev eth0", "link set eth0 up"]
        subprocess.run(["ip", "-batch", "-"], input="\n".join([*lines, "route add default via 10.97.0.1"]), text=True, check=True)
        found = _namespaces()
        _enter(self._controller, began)
        return found

    def _mount_share(self, node: str) -> None:
        """A user namespace cannot mount NFS, so the node gets a folder of all nodes, and a table of mounts that calls it NFS."""
        parent = os.path.dirname(SHARE)
        self.path("", SHARE).mkdir(parents=True, exist_ok=True)
        table = self.path(node, "mounts")
        table.write_text(f"{Path('/proc/mounts').read_text()}files:/export {parent} nfs4 rw 0 0\n")
        for source, target in ((self.path("", parent), parent), (table, f"/proc/{os.getpid()}/mounts")):
            subprocess.run(["mount", "--no-mtab", "--bind", source, target], check=True)

    def install(self) -> None:
        """Give each node empty disks."""
        for path in self.path("", SHARE).iterdir():
            path.unlink()
        for node in NODES:
            for path in (path for name in OWN_FOLDERS for path in (self.folder / node / name).iterdir()):
                shutil.rmtree(path) if path.is_dir() else path.unlink()
            for name in FOLDERS:
                self.path(node, name).mkdir()

    def path(self, node: str, path: str) -> Path:
        return self.folder / node / path.lstrip("/")

    @contextmanager
    def on(self, node: str) -> Iterator[None]:
        began, self.here = os.getcwd(), node
        _enter(self._namespaces[node], "/")
        try:
            yield
        finally:
            _enter(self._controller, began)
            self.here = ""
            while self._accepted:
                self._accepted.pop().close()

    def _replace_sdk(self) -> None:
        def request(method: str, url: str, params: Mapping[str, Any], **options: Any) -> Any:
            status, text = self.docker.request(self.here, method, url, params, options.get("json"))
            return SimpleNamespace(status_code=status, text=text, content=text.encode(), iter_lines=text.encode().splitlines)

        def client(timeout: float, **_options: Any) -> Any:
            return SimpleNamespace(base_url="", api_version=API, timeout=timeout, request=request)

        sys.modules["docker"] = SimpleNamespace(APIClient=client, __version__="7.1.0")
        sys.modules["docker.errors"] = SimpleNamespace(DockerException=type("DockerException", (Exception,), {}))

    def _replace_sockets(self) -> None:
        connect, request, getresponse = socket.socket.connect, http.client.HTTPConnection.request, http.client.HTTPConnection.getresponse
        nodes = {address: node for node, address in NODES.items()}

        def connect_ex(opened: socket.socket, target: Any) -> int:
            if target in SOCKETS:
                return 0
            if opened.type != socket.SOCK_STREAM or opened.family == socket.AF_UNIX:
                connect(opened, target)
                return 0
            page = self.docker.answer(nodes.get(target[0], self.here), target[1])
            if page is None:
                return errno.ECONNREFUSED
            with socket.create_server(("127.0.0.1", 0)) as server:
                socket.SocketType.connect_ex(opened, server.getsockname())
                self._accepted.append(server.accept()[0])
            self._accepted[-1].sendall(f"HTTP/1.0 200 OK\r\nContent-Length: {len(page)}\r\n\r\n{page}".encode())
            return 0

        def connect_or_raise(opened: socket.socket, target: Any) -> None:
            if code := connect_ex(opened, target):
                raise OSError(code, os.strerror(code))

        def send(connection: Any, method: str, url: str, body: str | None = None, headers: Any = None) -> None:
            if connection.sock.family != socket.AF_UNIX:
                request(connection, method, url, body, headers or {})
                return
            status, text = self.docker.request(self.here, method, url, {}, json.loads(body or "null"))
            connection.answer = SimpleNamespace(status=status, read=text.encode, close=lambda: None)

        socket.socket.connect, socket.socket.connect_ex = connect_or_raise, connect_ex
        http.client.HTTPConnection.request = send
        http.client.HTTPConnection.getresponse = lambda connection: vars(connection).pop("answer", None) or getresponse(connection)
