# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The configuration file of HAProxy, from the variables of the role `edge` and the routes."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import batched
from typing import Any

from ...module_utils._hosts.haproxy.model import RUN, endpoint, section

type Shown = Mapping[str, Any]
SEND_PROXY = {"": "", "v1": " send-proxy check-send-proxy", "v2": " send-proxy-v2 check-send-proxy"}
RETRIES_PER_SERVER = 3
UNLESS_HTTPS = "unless { req.hdr(X-Forwarded-Proto) -m str https }"
HOST_NAME = "req.hdr(host),field(1,:),lower"
VALUES_PER_LINE = 50
"""HAProxy reads at most 64 words of a line."""
HEAD = """\
# Managed by meshwork.swarm. To change it, edit the labels of the services or the variables of the role `edge`.
global
    log stdout format raw daemon
    user haproxy
    group haproxy
    stats socket {run}/admin.sock mode 600 level admin expose-fd listeners
    hard-stop-after {drain_timeout}

defaults
    mode http
    log global
    option dontlognull
    option redispatch
    option idle-close-on-response
    retries 3
    timeout connect {connect_timeout}
    timeout client {client_timeout}
    timeout server {server_timeout}
    timeout http-request 10s
    timeout http-keep-alive 10s
    timeout check {connect_timeout}
    default-server check inter {check_interval} fall 2 rise 2
"""


@dataclass(frozen=True)
class Settings:
    """The variables of the role, without their prefix."""

    bind_addresses: Sequence[str]
    http_port: int
    https_port: int
    certificates: str
    redirect_to_https: bool
    trusted_proxies: Sequence[str]
    statistics: str
    connect_timeout: str
    client_timeout: str
    server_timeout: str
    drain_timeout: str
    check_interval: str
    extra_config: str


def configuration(settings: Settings, routes: Shown, source: str, digest: str, unredirected: Sequence[str] = ()) -> str:
    """Return the configuration of HAProxy.

    `source` loads the certificates. With their `digest` in the text, a renewal is a change, and HAProxy is reloaded.
    """
    sections = []
    if settings.http_port or source:
        sections.append(section("frontend edge:http", *_http(settings, source, digest, unredirected), *_rules(routes["rules"])))
        missing = 'http-request return status 404 content-type text/plain string "No service matches this host name and path."'
        sections.append(section("backend edge:not_found", missing))
    for listener in routes["listeners"]:
        lines = ("mode tcp", "option tcplog", *_binds(settings, listener["port"]), f"default_backend {listener['backend']}")
        sections.append(section(f"frontend edge:{listener['port']}", *lines))
    sections += [section(f"backend {backend['name']}", *backend_lines(backend)) for backend in routes["backends"]]
    if settings.statistics:
        metrics = "http-request use-service prometheus-exporter if { path /metrics }"
        sections.append(section("frontend edge:statistics", f"bind {settings.statistics}", metrics, "stats enable", "stats uri /"))
    sections += [section(settings.extra_config)] if settings.extra_config else []
    return HEAD.format(run=RUN, **vars(settings)) + "".join(sections)


def _binds(settings: Settings, port: int, more: str = "") -> list[str]:
    """Return a `bind` line for each address family. On a shared socket, HAProxy would show IPv4 clients with IPv6 addresses."""
    lines = []
    for address in settings.bind_addresses:
        v6only = " v6only" if address == "::" else ""
        lines.append(f"bind {endpoint(address, port)}{v6only}{more}")
    return lines


def _http(settings: Settings, source: str, digest: str, unredirected: Sequence[str]) -> Iterator[str]:
    yield from ("option httplog", "option forwardfor")
    if settings.http_port:
        yield from _binds(settings, settings.http_port)
    if source:
        yield f"# digest of {settings.certificates}: {digest}"
        yield from _binds(settings, settings.https_port, f" ssl {source} alpn h2,http/1.1")
    yield from _acl("trusted_proxy", "src", settings.trusted_proxies)
    untrusted = " unless trusted_proxy" if settings.trusted_proxies else ""
    yield from (f"http-request del-header {header}{untrusted}" for header in ("X-Forwarded-For", "X-Forwarded-Proto"))
    yield "http-request set-header X-Forwarded-Proto https if { ssl_fc }"
    yield "http-request set-header X-Forwarded-Proto http unless { req.hdr(X-Forwarded-Proto) -m found }"
    if settings.redirect_to_https:
        yield from _acl("no_certificate", f"{HOST_NAME} -m str", unredirected)
        unless = f"{UNLESS_HTTPS} || no_certificate" if unredirected else UNLESS_HTTPS
        # a redirect keeps the port in the Host header, which is the HTTP port
        yield rf"http-request replace-header Host ^(.*):[0-9]+$ \1 {unless}"
        if source and settings.https_port != 443:
            yield rf"http-request replace-header Host ^(.*)$ \1:{settings.https_port} {unless}"
        yield f"http-request redirect scheme https code 308 {unless}"


def _acl(name: str, criterion: str, values: Sequence[str]) -> Iterator[str]:
    """Yield the lines of a condition that one of the values meets."""
    for part in batched(values, VALUES_PER_LINE, strict=False):
        yield f"acl {name} {criterion} {' '.join(part)}"


def _rules(rules: Sequence[Shown]) -> Iterator[str]:
    for rule in rules:
        host = f"end {rule['host'][1:]}" if rule["host"].startswith("*") else f"str {rule['host']}"
        condition = f" {{ {HOST_NAME} -m {host} }}" if rule["host"] else ""
        condition += f" {{ path,concat(/) -m beg {rule['path']}/ }}" if rule["path"] else ""
        yield f"use_backend {rule['backend']}" + (f" if{condition}" if condition else "")
    yield "default_backend edge:not_found"


def backend_lines(backend: Shown) -> Iterator[str]:
    """Yield the lines of the section of a backend."""
    yield f"mode {backend['mode']}"
    if backend["check"]:
        yield f"option httpchk GET {backend['check']}"
        if backend["check_host"]:
            yield f"http-check send hdr Host {backend['check_host']}"
    for server in backend["servers"]:
        proxy = SEND_PROXY[server.get("proxy_protocol", backend["proxy_protocol"])]
        yield f"server {server['name']} {endpoint(server['address'], server['port'])}{proxy}"
    yield "load-server-state-from-file global"
    if len(backend["servers"]) > 1:
        # until the checks have noticed a move, all servers but one can refuse a connection
        yield from ("option redispatch 1", f"retries {RETRIES_PER_SERVER * len(backend['servers'])}")
