# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks the running HAProxy, its routes, and the ports of the nodes."""

from __future__ import annotations

import csv
import http.client
import socket
import ssl
from collections.abc import Iterable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor

from ..._base.core.errors import CommandFailed
from .model import RUN, parse, sections, split_endpoint

SOCKET_SECONDS = 10.0
CONNECT_SECONDS = 1.0
PARALLEL = 64
GATEWAY_ERRORS = (502, 503, 504)
LOOPBACK = {"0.0.0.0": "127.0.0.1", "*": "127.0.0.1", "::": "::1"}
ANY_NAME = "meshwork-probe"
"""The host name of a request to a route with a wildcard, or without a name."""


def ask(command: str, name: str = "admin.sock") -> str:
    """Return the answer of HAProxy, "" if it does not run. Raises CommandFailed."""
    path = f"{RUN}/{name}"
    try:
        with socket.socket(socket.AF_UNIX) as connection:
            connection.settimeout(SOCKET_SECONDS)
            connection.connect(path)
            connection.sendall(f"{command}\n".encode())
            with connection.makefile(encoding="utf-8", errors="replace") as answer:
                return answer.read().strip()
    except (FileNotFoundError, ConnectionRefusedError, ConnectionResetError):
        return ""
    except OSError as error:
        raise CommandFailed(f"HAProxy does not answer at {path}: {error}. Check `systemctl status meshwork-swarm-edge`.") from None


def running_digest() -> str:
    """Return the digest of the configuration that HAProxy uses, "" if it does not run."""
    return ask("GET / HTTP/1.0\r\n\r", "state.sock").rpartition("\n")[2]


def server_rows() -> list[dict[str, str]]:
    """Return the statistics of each server in the backends of services."""
    rows = csv.DictReader(ask("show stat -1 4 -1").removeprefix("# ").splitlines())
    return [row for row in rows if row["pxname"].startswith("service:")]


def open_endpoints(endpoints: Iterable[str]) -> list[str]:
    """Return the endpoints that accept a connection."""
    unique = sorted(set(endpoints))
    with ThreadPoolExecutor(PARALLEL) as pool:
        return [endpoint for endpoint, accepts in zip(unique, pool.map(_accepts, unique)) if accepts]


def _accepts(endpoint: str) -> bool:
    try:
        socket.create_connection(split_endpoint(endpoint), CONNECT_SECONDS).close()
    except OSError:
        return False
    return True


def failing_backends(text: str) -> dict[str, str]:
    """Ask each route of a configuration. Return what is wrong, by backend."""
    configured = parse(text)
    if not running_digest():
        return dict.fromkeys(configured.backends, "HAProxy does not run")
    binds = [line.split() for line in sections(text).get("edge:http", ()) if line.startswith("bind ")]
    # the port for HTTP can answer with a redirect, whatever the service does
    binds.sort(key=lambda words: "ssl" not in words)
    with ThreadPoolExecutor(PARALLEL) as pool:
        errors = pool.map(lambda rule: _request(binds[0], rule), configured.rules if binds else ())
        failing = {rule["backend"]: error for rule, error in zip(configured.rules, errors) if error}
    # HAProxy accepts a TCP connection also without a server
    healthy = {row["pxname"] for row in server_rows() if row["status"].startswith("UP")}
    for name in set(configured.backends) - healthy:
        failing[name] = ", and ".join(filter(None, [failing.get(name), "no server passes the health check"]))
    return failing


def _request(bind: Sequence[str], rule: Mapping[str, str]) -> str:
    """Return why a request does not reach the service, "" if it does."""
    address, port = split_endpoint(bind[1])
    address = LOOPBACK.get(address, address)
    connection = http.client.HTTPConnection(address, port, timeout=SOCKET_SECONDS)
    if "ssl" in bind:
        # the request stays on this host, and has no credentials
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname = False
        context.verify_mode = ssl.CERT_NONE
        connection = http.client.HTTPSConnection(address, port, timeout=SOCKET_SECONDS, context=context)
    try:
        connection.request("GET", rule["path"] or "/", headers={"Host": rule["host"].replace("*", ANY_NAME) or ANY_NAME})
        status = connection.getresponse().status
    except (OSError, http.client.HTTPException) as error:
        return f"it does not answer ({error})"
    finally:
        connection.close()
    return f"it answers with status {status}" if status in GATEWAY_ERRORS else ""
