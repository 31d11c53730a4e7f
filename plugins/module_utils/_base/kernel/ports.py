# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Ports: which ones are free or in use on this host, and whether those of other hosts accept connections."""

from __future__ import annotations

import ipaddress
import itertools
import os
import socket
import struct
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path

CONNECT_SECONDS = 3.0
SOCKETS = Path("/proc/thread-self/net")
FIRST_FILES = 256
"""A server opens its ports first. It can have a million other files."""
INODE = 9
"""A column of /proc/net/tcp."""
LISTENING = {"tcp": "0A", "udp": "07"}
"""The state of a socket that waits for clients: TCP_LISTEN, and TCP_CLOSE for UDP (net/tcp_states.h)."""


def listening() -> dict[str, list[str]]:
    """Return the listening ports in this thread's namespace, with their addresses: {"8080/tcp": ["0.0.0.0"]}."""
    found: dict[tuple[int, str], list[str]] = {}
    for protocol, state in LISTENING.items():
        for name in (protocol, f"{protocol}6"):
            for address, port, _columns in sockets_in(name, state):
                found.setdefault((port, protocol), []).append(address)
    return {f"{port}/{protocol}": sorted(set(addresses)) for (port, protocol), addresses in sorted(found.items())}


def programs(on_loopback: bool = False) -> dict[str, str]:
    """Return the program on each port that other hosts can reach: {"22/tcp": "sshd"}. It is "" if unknown or in a container.

    With `on_loopback`, return those at a loopback address instead.
    """
    ports = {}
    for protocol, state in LISTENING.items():
        for address, port, columns in (*sockets_in(protocol, state), *sockets_in(f"{protocol}6", state)):
            if ipaddress.ip_address(address.removeprefix("::ffff:")).is_loopback == on_loopback:
                ports[f"socket:[{columns[INODE]}]"] = f"{port}/{protocol}"
    found = dict.fromkeys(ports.values(), "")
    # systemd comes first, so the program that it has started for a socket replaces it
    for process in Path("/proc").glob("[0-9]*"):
        with suppress(OSError):
            if (process / "ns/pid").readlink() == Path("/proc/self/ns/pid").readlink():
                for file in ports.keys() & _first_files(process):
                    found[ports[file]] = (process / "comm").read_text(errors="replace").strip()
    return found


def _first_files(process: Path) -> Iterator[str]:
    with os.scandir(process / "fd") as files:
        for file in itertools.islice(files, FIRST_FILES):
            with suppress(OSError):
                yield os.readlink(file.path)


def listens(program: str, port: int) -> bool:
    """Return whether this program listens on a TCP port."""
    own: set[str] = set()
    for name in ("tcp", "tcp6"):
        own.update(f"socket:[{columns[INODE]}]" for _address, number, columns in sockets_in(name, LISTENING["tcp"]) if number == port)
    return bool(own) and not own.isdisjoint(_open_files(program))


def _open_files(program: str) -> Iterator[str]:
    for process in Path("/proc").glob("[0-9]*"):
        # a process can end, and close a file, at any time
        with suppress(OSError):
            for file in (process / "fd").iterdir() if (process / "comm").read_bytes().strip() == program.encode() else ():
                with suppress(OSError):
                    yield str(file.readlink())


def sockets_in(name: str, state: str) -> Iterator[tuple[str, int, list[str]]]:
    """Yield address, port and columns of each socket in a state. Listening TCP sockets come first, so the rest is not read."""
    try:
        with (SOCKETS / name).open(encoding="ascii") as lines:
            next(lines)
            for line in lines:
                columns = line.split()
                if columns[3] != state:
                    if name.startswith("tcp"):
                        return
                    continue
                yield (*parse_endpoint(columns[1]), columns)
    except (OSError, StopIteration):
        # the kernel has no IPv6
        return


def parse_endpoint(column: str) -> tuple[str, int]:
    address, _colon, port = column.partition(":")
    words = struct.unpack(f">{len(address) // 8}I", bytes.fromhex(address))
    packed = struct.pack(f"={len(words)}I", *words)
    return socket.inet_ntop(socket.AF_INET if len(packed) == 4 else socket.AF_INET6, packed), int(port, 16)


def tcp_port_free(port: int) -> bool:
    """Return whether the port is free on all IPv4 addresses. Binds it for a moment, with SO_REUSEADDR as the Engine does."""
    with socket.socket(socket.AF_INET, socket.SOCK_STREAM) as listener:
        listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            listener.bind(("0.0.0.0", port))
            listener.listen(1)
        except OSError:
            return False
    return True


def answering(addresses: Sequence[str]) -> tuple[str, ...]:
    """Return the addresses ("10.0.0.11:2377", "[fd00::11]:2377") that accept TCP, tried in parallel."""
    with ThreadPoolExecutor(max(1, len(addresses))) as pool:
        return tuple(itertools.compress(addresses, pool.map(_accepts_connection, addresses)))


def _accepts_connection(address: str) -> bool:
    host, _colon, port = address.rpartition(":")
    try:
        socket.create_connection((host.strip("[]"), int(port)), CONNECT_SECONDS).close()
    except (OSError, ValueError):
        return False
    return True
