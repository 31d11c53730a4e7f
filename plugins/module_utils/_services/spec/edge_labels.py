# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The labels of a service for the reverse proxy: host names, paths and ports.

Anyone who can deploy a service can set its labels, and they become part of the configuration of HAProxy. So each value must match a
pattern that excludes spaces, line breaks and other syntax of that configuration.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Callable

from ..._base.core.errors import InvalidOption, SwarmError
from ..._base.core.plan import ROUTE_LABELS

PREFIX = ROUTE_LABELS
HTTP, TCP = "http", "tcp"
_HOST = re.compile(r"(\*\.)?[a-z0-9]([a-z0-9-]*[a-z0-9])?(\.[a-z0-9]([a-z0-9-]*[a-z0-9])?)*")
_PATH = re.compile(r"/[A-Za-z0-9._~%+=@:/-]*")
_CHECK = re.compile(r"/[A-Za-z0-9._~%+=@:/?&-]*")
_ROUTE = re.compile(r"[A-Za-z0-9_-]+")


def _hosts(text: str) -> tuple[str, ...]:
    return tuple(_matching(_HOST, host.lower()) for host in _words(text))


def _paths(text: str) -> tuple[str, ...]:
    return tuple(_matching(_PATH, path).rstrip("/") for path in _words(text))


def _check(text: str) -> str:
    return _matching(_CHECK, text)


def _port(text: str) -> int:
    if not text.isdigit() or not 1 <= int(text) <= 65535:
        raise ValueError(text)
    return int(text)


def _one_of(*words: str) -> Callable[[str], str]:
    def parse(text: str) -> str:
        if text not in words:
            raise ValueError(text)
        return text

    return parse


def _words(text: str) -> list[str]:
    words = text.replace(",", " ").split()
    if not words:
        raise ValueError(text)
    return words


def _matching(pattern: re.Pattern[str], text: str) -> str:
    if not pattern.fullmatch(text):
        raise ValueError(text)
    return text


@dataclass(frozen=True)
class Label:
    """One label: how it is parsed, and a description of valid values that follows the word "Use"."""

    name: str
    parse: Callable[[str], Any]
    expected: str


LABELS = (
    Label("host", _hosts, "host names such as shop.example.org or *.example.org, separated by commas"),
    Label("path", _paths, "paths such as /api, separated by commas"),
    Label("port", _port, "a container port from 1 to 65535"),
    Label("mode", _one_of(HTTP, TCP), "http or tcp"),
    Label("listen", _port, "a port from 1 to 65535, on which HAProxy listens"),
    Label("check", _check, "the path of a health check, such as /healthz"),
    Label("proxy_protocol", _one_of("v1", "v2"), "v1 or v2"),
)
BY_NAME: Mapping[str, Label] = {label.name: label for label in LABELS}


@dataclass(frozen=True)
class EdgeRoute:
    """A route from the labels of a service. `name` is empty if the labels have no route name. `port` 0 means the only published port."""

    service: str
    name: str
    mode: str
    hosts: tuple[str, ...]
    paths: tuple[str, ...]
    port: int
    listen: int
    check: str
    proxy_protocol: str

    @property
    def pairs(self) -> list[tuple[str, str]]:
        """Return each host name with each path. An empty one stands for any."""
        return [(host, path) for host in self.hosts or ("",) for path in self.paths or ("",)]

    @property
    def claims(self) -> list[str]:
        """Return what clients ask for: "shop.example.org/cart", or "port 7000"."""
        if self.mode == TCP:
            return [f"port {self.listen}"]
        return [f"{host or '*'}{path}" for host, path in self.pairs]

    @property
    def title(self) -> str:
        return ", ".join(self.claims)

    @property
    def where(self) -> str:
        """Return the place for messages: "service web, route public"."""
        return f"service {self.service}" + (f", route {self.name}" if self.name else "")


def read_routes(service: str, labels: Mapping[str, str]) -> list[EdgeRoute]:
    """Return the routes in the labels of a service, in the order of their names.

    PREFIX + "host" belongs to the route without a name, PREFIX + "NAME.host" to the route NAME.
    Raises SwarmError for an unknown label or an invalid value.
    """
    settings: dict[str, dict[str, Any]] = {}
    for key in sorted(labels):
        if key.startswith(PREFIX):
            route, value = _read(f"service {service}, label {key}", key[len(PREFIX) :], labels[key])
            settings.setdefault(route, {}).update(value)
    return [_route(service, route, found) for route, found in sorted(settings.items())]


def _read(where: str, key: str, text: str) -> tuple[str, dict[str, Any]]:
    route, _dot, name = key.rpartition(".")
    if name not in BY_NAME or (route and not _ROUTE.fullmatch(route)):
        known = ", ".join(BY_NAME)
        raise SwarmError(f"{where}: this label does not exist. The labels are {known}, each with or without a route name before it.")
    try:
        return route, {name: BY_NAME[name].parse(text.strip())}
    except ValueError as error:
        raise InvalidOption(where, BY_NAME[name].expected, str(error)) from error


def _route(service: str, name: str, found: Mapping[str, Any]) -> EdgeRoute:
    route = EdgeRoute(
        service=service,
        name=name,
        mode=found.get("mode", HTTP),
        hosts=found.get("host", ()),
        paths=found.get("path", ()),
        port=found.get("port", 0),
        listen=found.get("listen", 0),
        check=found.get("check", ""),
        proxy_protocol=found.get("proxy_protocol", ""),
    )
    if route.mode == TCP and not route.listen:
        raise SwarmError(f"{route.where}: mode tcp needs a port on which HAProxy listens. Set the label {PREFIX}listen.")
    for label in ("host", "path") if route.mode == TCP else ("listen",):
        if label in found:
            other = HTTP if route.mode == TCP else TCP
            raise SwarmError(
                f"{route.where}: the label {PREFIX}{label} has no effect in mode {route.mode}. Remove it, or set mode {other}."
            )
    return route
