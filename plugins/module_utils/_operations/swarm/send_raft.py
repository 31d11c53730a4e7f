# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Changes the address of the only manager in Raft, which neither the Engine API nor `--force-new-cluster` does (docker/for-linux#523).

A manager calls RaftMembership.Join on the leader. For a member of Raft, this call checks the new address and stores it (swarmkit
manager/state/raft/raft.go: Join). Docker never sends it from a leader to itself, so this file does. It is one request of gRPC, for which
the hosts have no library.
"""

from __future__ import annotations

import socket
import ssl
import struct
from pathlib import Path

from ..._base.core.docker_names import ROOT_CERTIFICATE
from ..._base.core.errors import SwarmError
from ..._base.core.values import host_part
from ..._base.system.memory_files import memory_file
from ..._cluster.archives.apply_key import KEY_FILE, key_bytes
from ..._cluster.membership.certificate import FILE

JOIN = "/docker.swarmkit.v1.RaftMembership/Join"
SERVER_NAME = "swarm-manager"
SECONDS = 30.0
PREFACE = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"
DATA, HEADERS, RESET, SETTINGS, GO_AWAY = 0, 1, 3, 4, 7
END_STREAM, END_HEADERS = 0x1, 0x4
"""The types and flags of frames (RFC 9113)."""
MAX_FRAMES = 100


def join_at(address: str, folder: str, unlock_key: str) -> None:
    """Let the manager of this host, which listens at `address`, store this address. `folder` has its state. Raises SwarmError."""
    try:
        context = _context(Path(folder), unlock_key)
        plain = socket.create_connection((host_part(address), int(address.rpartition(":")[2])), SECONDS)
        with plain, context.wrap_socket(plain, server_hostname=SERVER_NAME) as connection:
            accepted = call_join(connection, address)
    except OSError as error:
        raise SwarmError(f"Cannot call this manager at {address}: {error}. Check its firewall and its listen address.") from None
    if not accepted:
        raise SwarmError(f"This manager has refused the address {address} for Raft. Read `journalctl -u docker`, and run again.")


def _context(folder: Path, unlock_key: str) -> ssl.SSLContext:
    """Set up TLS with the certificate of the node.

    OpenSSL refuses the headers in its key file, so it gets a copy in memory without them.
    """
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.set_alpn_protocols(["h2"])
    context.load_verify_locations(folder / ROOT_CERTIFICATE)
    lines = (folder / KEY_FILE).read_text(encoding="ascii").splitlines(keepends=True)
    with memory_file("key") as key:
        key.writelines(line for line in lines if line.strip() and ": " not in line)
        key.flush()
        context.load_cert_chain(folder.parent / FILE, f"/proc/self/fd/{key.fileno()}", lambda: key_bytes(unlock_key))
    return context


def call_join(connection: socket.socket, address: str) -> bool:
    """Return whether the call succeeds. Only then, its answer has a message. Raises OSError."""
    fields = {":method": "POST", ":scheme": "https", ":path": JOIN, ":authority": SERVER_NAME, "content-type": "application/grpc"}
    headers = b"".join(b"\0" + _short(name) + _short(value) for name, value in {**fields, "te": "trailers"}.items())
    # JoinRequest has one field, `string addr = 1`
    request = b"\x0a" + _short(address)
    message = struct.pack("!?I", False, len(request)) + request
    connection.sendall(PREFACE + _frame(SETTINGS, 0, 0) + _frame(HEADERS, END_HEADERS, 1, headers) + _frame(DATA, END_STREAM, 1, message))
    with connection.makefile("rb") as answer:
        for _number in range(MAX_FRAMES):
            header = answer.read(9)
            if len(header) < 9:
                break
            kind, flags = header[3:5]
            payload = answer.read(int.from_bytes(header[:3], "big"))
            if kind == DATA and payload:
                return True
            if kind in (RESET, GO_AWAY) or (kind == HEADERS and flags & END_STREAM):
                break
    return False


def _short(text: str) -> bytes:
    """Return a text of less than 127 bytes with its length. HPACK and Protocol Buffers write it in the same way."""
    return bytes([len(text)]) + text.encode("ascii")


def _frame(kind: int, flags: int, stream: int, payload: bytes = b"") -> bytes:
    return len(payload).to_bytes(3, "big") + struct.pack("!BBI", kind, flags, stream) + payload
