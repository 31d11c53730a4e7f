# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Network namespaces, and sockets in them.

A socket stays in the namespace in which it was created (network_namespaces(7)). So one thread can use sockets of many namespaces: it
enters a namespace, opens the socket, and returns.
"""

from __future__ import annotations

import ctypes
import os
import socket
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from pathlib import Path

from ..core.docker_names import NAMESPACE_FOLDER, PID_FILE
from ..core.errors import SwarmError

OWN = "/proc/thread-self/ns/net"
CLONE_NEWNET = 0x40000000


class Namespace:
    """An open network namespace. It exists until `close`, even if its container stops. Only root can enter it."""

    def __init__(self, path: str = OWN) -> None:
        """Raise SwarmError if there is no namespace at the path."""
        self.path = path
        self.is_own = path == OWN
        if not self.is_own and not has_namespace(path) and (process := docker_with_own_mounts()):
            path = f"{process}/root{os.path.realpath(path)}"
        try:
            self._handle = os.open(path, os.O_RDONLY | os.O_CLOEXEC)
        except OSError as error:
            raise SwarmError(f"Cannot open the network namespace {path}: {error.strerror}.") from None

    def close(self) -> None:
        """Close the namespace. Its open sockets still work."""
        os.close(self._handle)

    @contextmanager
    def entered(self) -> Iterator[None]:
        """Run the block in this namespace, in this thread."""
        if self.is_own:
            yield
            return
        previous = os.open(OWN, os.O_RDONLY | os.O_CLOEXEC)
        try:
            _enter(self._handle, self.path)
            try:
                yield
            finally:
                _enter(previous, self.path)
        finally:
            os.close(previous)

    def socket(self, family: int, kind: int, protocol: int = 0) -> socket.socket:
        """Open a non-blocking socket here."""
        with self.entered():
            opened = socket.socket(family, kind, protocol)
        opened.setblocking(False)
        return opened


def _enter(handle: int, path: str) -> None:
    # os.setns exists only since Python 3.12
    library = ctypes.CDLL(None, use_errno=True)
    if library.setns(handle, CLONE_NEWNET) != 0:
        reason = os.strerror(ctypes.get_errno())
        raise SwarmError(f"Cannot enter the network namespace {path}: {reason}. Run as root: set `become: true`.")


def docker_with_own_mounts() -> str:
    """Return the folder of dockerd in /proc if only it sees what it mounts, as with PrivateMounts in its unit. Otherwise ""."""
    with suppress(OSError, ValueError):
        process = f"/proc/{int(Path(PID_FILE).read_bytes())}"
        if os.readlink(f"{process}/ns/mnt") != os.readlink("/proc/thread-self/ns/mnt"):
            return process
    return ""


def namespace_path(name: str) -> str:
    """Return the file of a namespace of dockerd, given by name or path."""
    return os.path.join(NAMESPACE_FOLDER, name)


def docker_namespace(name: str) -> Namespace:
    """Return a namespace of dockerd. Raises SwarmError if it does not exist."""
    return Namespace(namespace_path(name))


@contextmanager
def in_namespace(name: str) -> Iterator[None]:
    """Run the block in a namespace of dockerd, given by name or path. Raises SwarmError."""
    with closing(docker_namespace(name)) as namespace, namespace.entered():
        yield


@contextmanager
def in_empty_namespace() -> Iterator[None]:
    """Run the block, and the programs that it starts, in a new namespace that ends with it. Raises OSError and SwarmError."""
    with open(OWN, "rb") as previous:
        if ctypes.CDLL(None, use_errno=True).unshare(CLONE_NEWNET) != 0:
            raise OSError(ctypes.get_errno(), "Cannot create a network namespace")
        try:
            yield
        finally:
            _enter(previous.fileno(), OWN)


def has_namespace(name: str) -> bool:
    """Return whether dockerd has this network namespace, and this user can see it.

    dockerd keeps the file for a while after it has removed the namespace. Nothing is mounted on the file then, so it is on the same
    device as its folder.
    """
    path = namespace_path(name)
    try:
        return os.stat(path).st_dev != os.stat(os.path.dirname(path)).st_dev
    except OSError:
        return False
