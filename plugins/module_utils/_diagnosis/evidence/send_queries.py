# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks the nameservers of the host, and those of one container of each configuration from where Docker asks them."""

from __future__ import annotations

import os
import re
import socket
from collections.abc import Mapping, Sequence
from contextlib import ExitStack, closing, suppress
from dataclasses import asdict, replace
from pathlib import Path
from typing import Any

from ..._base.core.errors import SwarmError
from ..._base.core.table import Document
from ..._base.kernel import host_network
from ..._base.kernel.namespaces import Namespace, docker_namespace
from ..._base.system.host import Host
from ..._networks.connectivity import dns
from ..._networks.connectivity.send_loop import Exchange
from ..._networks.connectivity.send_requests import RESEND_SECONDS
from ..flows.read_routes import read_routes_to
from .cluster import DEFAULT_ROUTE, addresses_of
from .namespaces import CONTAINER
from .read_host import text_of
from .read_network_state import lines
from .resolvers import Resolver, Server, parse_resolver
from .send_packets import run_requests

QUERY_SECONDS = 3.0
DNS_PORT = 53
RESOLV_CONF = Path("/etc/resolv.conf")
LOCAL_NAME = "localhost"
"""A nameserver answers it without asking other ones."""
UNUSED_LABEL = "meshwork-wildcard-test"
MAX_NAMES = 3
REFUSALS = ("REFUSED", "SERVFAIL")
LOCAL_UNITS = ("systemd-resolved", "dnsmasq", "unbound", "named")
_DOMAIN = re.compile(r"[\w-]{1,63}(?:\.[\w-]{1,63})*", re.ASCII)


class NameserverQuery(Exchange):
    """A query to a nameserver. `error` is "" after any response."""

    def __init__(self, namespace: Namespace, server: tuple[str, int], name: str) -> None:
        super().__init__()
        self.error = ""
        self.timed_out = False
        self.response: dns.Response | None = None
        self._namespace = namespace
        self._server = server
        self._name = name
        self._until = 0.0
        self._identifier = int.from_bytes(os.urandom(2), "big")

    def start(self, now: float) -> None:
        self.socket = self._namespace.socket(socket.AF_INET6 if ":" in self._server[0] else socket.AF_INET, socket.SOCK_DGRAM)
        self.socket.connect(self._server)
        self._until = now + QUERY_SECONDS
        self.on_timeout(now)

    def on_timeout(self, now: float) -> None:
        if now >= self._until:
            self.error = f"no response within {QUERY_SECONDS:g} s"
            self.done = self.timed_out = True
        elif self.socket is not None:
            self.socket.send(dns.query(self._identifier, self._name))
            self.timeout_at = min(now + RESEND_SECONDS, self._until)

    def on_event(self, now: float) -> None:
        if self.socket is not None:
            self.response = dns.parse_response(self._identifier, self.socket.recv(65535))
            self.done = self.response is not None

    def on_error(self, error: OSError) -> None:
        self.error = (error.strerror or str(error)).lower()

    def on_deadline(self) -> None:
        """A query that has not had its time proves nothing."""


class _Queries:
    """Sends each query once, however many resolvers need it. The namespace "" is that of the host."""

    def __init__(self, opened: ExitStack) -> None:
        self._opened = opened
        self._namespaces = {"": opened.enter_context(closing(Namespace()))}
        self._queries: dict[tuple[str, str], dict[str, NameserverQuery]] = {}

    def add(self, resolver: Resolver, namespace: str, names: Sequence[str]) -> None:
        """Raises SwarmError if the container has stopped."""
        if namespace not in self._namespaces:
            self._namespaces[namespace] = self._opened.enter_context(closing(docker_namespace(namespace)))
        for server in resolver.servers:
            place = "" if server.from_host else namespace
            queries = self._queries.setdefault((place, server.address), {})
            # the interface of a link-local address is not known
            if server.address.lower().startswith("fe80:"):
                continue
            for name in (LOCAL_NAME, *names, *_wildcard_tests(resolver)):
                queries[name] = NameserverQuery(self._namespaces[place], (server.address, DNS_PORT), name)

    def run(self) -> None:
        run_requests(query for queries in self._queries.values() for query in queries.values())

    def answered(self, resolver: Resolver, namespace: str, names: Sequence[str]) -> Resolver:
        servers = []
        for server in resolver.servers:
            queries = self._queries["" if server.from_host else namespace, server.address]
            servers.append(_with_answers(server, queries, names, _wildcard_tests(resolver)) if queries else server)
        if resolver.is_fallback:
            servers = [server for server in servers if not server.error]
        return replace(resolver, servers=servers)


def _wildcard_tests(resolver: Resolver) -> dict[str, str]:
    """Return the search domains that a program tries before the name of a service, each by a name that should not exist."""
    return {f"{UNUSED_LABEL}.{domain}": domain for domain in resolver.search if resolver.ndots and _DOMAIN.fullmatch(domain)}


def _with_answers(server: Server, queries: Mapping[str, NameserverQuery], names: Sequence[str], tests: Mapping[str, str]) -> Server:
    responses = {name: query.response for name, query in queries.items() if query.response}
    if not responses:
        return replace(server, error=queries[LOCAL_NAME].error, timed_out=queries[LOCAL_NAME].timed_out)
    errors = [response.error for response in responses.values()]
    found = {name for name, response in responses.items() if response.addresses}
    denied = {name for name, response in responses.items() if response.error in ("", "NXDOMAIN", *REFUSALS)} - found
    return replace(
        server,
        refusal=errors[0] if set(errors).issubset(REFUSALS) else "",
        resolved=[name for name in names if name in found],
        unknown=[name for name in names if name in denied],
        wildcards=[domain for name, domain in tests.items() if name in found],
    )


def ask_resolvers(host: Host, evidence: Document) -> dict[str, Any]:
    """Return the error of each of the `nameservers` that the host itself asks, or "", and the `resolvers` with their answers.

    These are the `own` one, the `others` of systemd-resolved and daemon.json, and the `groups` of containers.
    """
    own = parse_resolver(text_of(RESOLV_CONF)) or Resolver()
    known = dict.fromkeys([*host_network.nameservers(), *evidence["settings"].get("dns", ())])
    others = Resolver([Server(address) for address in known if address not in own.addresses])
    wanted = [(group, namespace, _failed_names(evidence, group)) for group, namespace in _groups(evidence)]
    all_names = sorted({name for _group, _namespace, names in wanted for name in names})
    asked = []
    with ExitStack() as opened:
        queries = _Queries(opened)
        for entry in ((own, "", all_names), (others, "", []), *wanted):
            with suppress(SwarmError):
                queries.add(*entry)
                asked.append(entry)
        queries.run()
    own, others, *groups = (queries.answered(*entry) for entry in asked)
    servers = [server for resolver in (own, others, *groups) for server in resolver.servers]
    silent = {server.address for server in servers if server.error}
    routes = read_routes_to(silent, "udp", DNS_PORT) if silent else {}
    return {
        "nameservers": {server.address: server.error for server in servers if server.from_host},
        "resolvers": {
            "own": asdict(own),
            "others": asdict(others),
            "groups": [asdict(group) for group in groups],
            "routes": routes,
            "is_file": RESOLV_CONF.is_file(),
            "stopped_units": _stopped_units(host) if silent.difference(routes) or not own.servers else [],
        },
    }


def _groups(evidence: Document) -> list[tuple[Resolver, str]]:
    """Return each distinct resolver of the containers, with the namespace of one of them if Docker asks from there."""
    states = {name: state for name, state in evidence["namespaces"].items() if state["kind"] == CONTAINER}
    by_address = {address: name for name, state in states.items() for link in state["links"].values() for address in addresses_of(link)}
    folders = {folder.name[:12]: folder for folder in Path(evidence["engine"].get("root") or "/").glob("containers/*")}
    groups: dict[tuple[Resolver, frozenset[str]], dict[str, str]] = {}
    for container in evidence["containers"]:
        text = text_of(folders[container["id"]] / "resolv.conf") if container["id"] in folders else ""
        resolver = parse_resolver(text) if text else None
        namespace = next((by_address[address] for address in container["networks"].values() if address in by_address), "")
        if resolver is None or not _asks_outside(container, resolver, states.get(namespace)):
            continue
        if not namespace or all(server.from_host for server in resolver.servers):
            resolver = replace(resolver, servers=tuple(map(Server, resolver.addresses)))
            namespace = ""
        # the networks of a container decide on its route to a server
        networks = frozenset(container["networks"] if namespace else ())
        groups.setdefault((resolver, networks), {})[container["id"]] = namespace
    return [(replace(resolver, containers=list(members)), min(members.values())) for (resolver, _networks), members in groups.items()]


def _asks_outside(container: Document, resolver: Resolver, namespace: Document | None) -> bool:
    """Return whether a container needs its nameservers, and a test can stand for it."""
    if namespace:
        return DEFAULT_ROUTE in namespace["routes"]
    # The namespaces of containers without an overlay network are not read. The host need not reach their own servers.
    connected = container["host_network"] or any(container["networks"].values())
    return connected and "nameservers" not in resolver.overrides


def _failed_names(evidence: Document, group: Resolver) -> list[str]:
    """Return some names with a domain for which these containers have got no address during the watch."""
    tasks = [task for task in evidence["activities"] if task["container"] in group.containers]
    names = {name for task in tasks for name in task["failed_names"] if "." in name and _DOMAIN.fullmatch(name)}
    return sorted(names)[:MAX_NAMES]


def _stopped_units(host: Host) -> list[str]:
    """Return the nameservers that are installed on the host, and do not run. Those that start at boot are first."""
    shown = {unit: lines(host, "systemctl", "show", "--property=LoadState,ActiveState,UnitFileState", unit) for unit in LOCAL_UNITS}
    stopped = [unit for unit, state in shown.items() if "LoadState=loaded" in state and "ActiveState=active" not in state]
    return sorted(stopped, key=lambda unit: "UnitFileState=enabled" not in shown[unit])
