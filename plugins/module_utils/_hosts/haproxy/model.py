# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The configuration file of HAProxy: the routes in it, and the replacement of its backends.

The rest of the file stays on the host, since `edge_extra_config` can have passwords.
"""

from __future__ import annotations

import hashlib
import json
import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, NamedTuple

UNIT = "meshwork-swarm-edge.service"
FOLDER = "/etc/meshwork-swarm-edge"
FILE = f"{FOLDER}/haproxy.cfg"
RUN = "/run/meshwork-swarm-edge"
STATE_FILE = f"{FOLDER}/servers.state"
"""Not in RUN, where a new file gets the SELinux type var_run_t, which HAProxy must not read."""
_STATE_FRONTEND = "\nfrontend edge:state\n"
_ORIGIN = "# configured for "
_SECTION = re.compile(r"^(?:frontend|backend) (\S+)\n((?:    .*\n)*)", re.MULTILINE)
_RULE = re.compile(r"use_backend (\S+)(?:.*lower -m (str|end) (\S+))?(?:.* -m beg (\S+)/ )?")


class Server(NamedTuple):
    """A node in a backend."""

    name: str
    address: str
    port: int

    @property
    def endpoint(self) -> str:
        return endpoint(self.address, self.port)


@dataclass(frozen=True)
class Configured:
    """The routes of one host. `backends` has the lines of each backend of a service, and `digest` stands for the whole file.

    `swarm` is the ID of the swarm, and `addresses` has `edge_addresses` by hostname. A file from before 1.8.0 has neither.
    """

    digest: str
    backends: Mapping[str, Sequence[str]]
    rules: Sequence[Mapping[str, str]] = ()
    listeners: Sequence[Mapping[str, Any]] = ()
    swarm: str = ""
    addresses: Mapping[str, str] = field(default_factory=dict)
    is_edited: bool = False

    @property
    def servers(self) -> list[Server]:
        return [server for lines in self.backends.values() for server in servers_in(lines)]


def endpoint(address: str, port: int) -> str:
    """Return an address with a port."""
    return f"[{address}]:{port}" if ":" in address else f"{address}:{port}"


def split_endpoint(text: str) -> tuple[str, int]:
    """Return the address and the port. The port is 0 if there is none."""
    address, _colon, port = text.rpartition(":")
    return (address.strip("[]"), int(port)) if port.isdigit() else (text, 0)


def section(title: str, *lines: str) -> str:
    """Return a section of the file."""
    return f"\n{title}\n" + "".join(f"    {line}\n" for line in lines)


def sections(text: str) -> dict[str, list[str]]:
    """Return the lines of the frontends and backends, by their names."""
    return {name: [line.strip() for line in body.splitlines()] for name, body in _SECTION.findall(text)}


def servers_in(lines: Iterable[str]) -> list[Server]:
    """Return the servers in the lines of a backend."""
    matches = (re.match(r"server (\S+) (\S+)", line) for line in lines)
    return [Server(match[1], *split_endpoint(match[2])) for match in matches if match]


def digest_of(text: str) -> str:
    """Return the digest of a file, which does not cover the frontend that reports it."""
    return hashlib.sha256(text.partition(_STATE_FRONTEND)[0].encode()).hexdigest()


def _with_digest(body: str) -> str:
    """Add the frontend on which HAProxy reports its running configuration. After a failed reload, the old process still runs."""
    answer = f"http-request return status 200 content-type text/plain string {digest_of(body)}"
    return body + section(_STATE_FRONTEND.strip(), f"bind unix@{RUN}/state.sock mode 600", answer)


def completed(body: str, swarm: str, addresses: Mapping[str, str]) -> str:
    """Return the whole file, with what a later run needs to replace its backends."""
    origin = _ORIGIN + json.dumps({"swarm": swarm, "addresses": dict(addresses)}, sort_keys=True)
    head = section("global", origin, f"server-state-file {STATE_FILE}", "max-spread-checks 100ms")
    comment, _global, rest = body.partition("\nglobal\n")
    return _with_digest(comment + head + rest[rest.index("    log ") :])


def with_backends(text: str, backends: Mapping[str, Sequence[str]], swarm: str, addresses: Mapping[str, str]) -> str:
    """Return the file with other lines in these backends."""

    def replaced(match: re.Match[str]) -> str:
        name = match[1]
        return section(f"backend {name}", *backends[name]).lstrip() if name in backends else match[0]

    body = text.partition(_STATE_FRONTEND)[0]
    return completed(_SECTION.sub(replaced, body), swarm, addresses)


def parse(text: str) -> Configured:
    """Return the routes in a file of this or of an earlier version."""
    found = sections(text)
    is_edited = text != _with_digest(text.partition(_STATE_FRONTEND)[0])
    recorded = re.search(f"^    {_ORIGIN}(.*)$", text, re.MULTILINE)
    origin = json.loads(recorded[1]) if recorded and not is_edited else {}
    rules = []
    for match in filter(None, map(_RULE.match, found.get("edge:http", ()))):
        backend, comparison, host, path = match.groups("")
        rules.append({"host": f"*{host}" if comparison == "end" else host, "path": path, "backend": backend})
    listeners = []
    for name, lines in found.items():
        if re.fullmatch("edge:[0-9]+", name):
            backends = [line.split()[1] for line in lines if line.startswith("default_backend ")]
            listeners += [{"port": split_endpoint(name)[1], "backend": backend} for backend in backends]
    return Configured(
        digest=digest_of(text),
        backends={name: lines for name, lines in found.items() if name.startswith("service:")},
        rules=rules,
        listeners=listeners,
        swarm=origin.get("swarm", ""),
        addresses=origin.get("addresses", {}),
        is_edited=is_edited,
    )
