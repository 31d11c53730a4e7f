# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The overlay networks as the API of the Engine lists them, held against the namespaces that this host shows."""

from __future__ import annotations

import threading
import time
from collections.abc import Collection, Iterable, Sequence
from contextlib import suppress
from typing import NamedTuple

from ..._base.core.docker_names import network_vnis
from ..._base.core.errors import SwarmError
from ..._base.core.waiting import look_until
from ..._base.engine.plain import local_engine
from ..._base.system.docker_process import docker_state
from ..._base.system.host import Host
from ..rules import guard
from .read_overlays import Overlay, read_overlays

RETRY_SECONDS, MAX_RETRY_SECONDS = 1.0, 60.0
TABLE_SECONDS = 6.0
"""The guard adds its table to a new network within this time."""


class Network(NamedTuple):
    """What the Engine knows about a network. It is `in_use` if a container runs on it on this host."""

    name: str
    encrypted: bool
    vnis: frozenset[int]
    in_use: bool = False


def read_networks() -> list[Network]:
    """Ask the Engine. The option `encrypted` counts with any value, also "false". Raises SwarmError."""
    with local_engine() as engine:
        listed = engine.get("/networks", {"filters": {"driver": ["overlay"]}}) or ()
        encrypted = {network["Id"] for network in listed if "encrypted" in (network.get("Options") or {})}
        containers = engine.get("/containers/json") if encrypted else ()
    used: set[str] = set()
    for container in containers or ():
        endpoints = (container.get("NetworkSettings") or {}).get("Networks") or {}
        # a container that waits for its restart has no address
        used.update(endpoint.get("NetworkID") for endpoint in endpoints.values() if endpoint.get("IPAddress"))
    return [Network(each["Name"], each["Id"] in encrypted, frozenset(network_vnis(each)), each["Id"] in used) for each in listed]


def network_of(overlay: Overlay, networks: Sequence[Network]) -> Network | None:
    """Return the network to which a namespace belongs. A node can still list a removed network whose VNI another one has now."""
    matching = [network for network in networks if network.vnis & overlay.vnis]
    if len({network.encrypted for network in matching}) > 1:
        matching = [network for network in matching if network.in_use]
    return matching[0] if matching else None


def _vnis(overlays: Iterable[Overlay]) -> frozenset[int]:
    return frozenset(vni for overlay in overlays for vni in overlay.vnis)


def _without_namespace(networks: Iterable[Network], overlays: Iterable[Overlay]) -> list[Network]:
    """Return the encrypted networks in use that have none of these namespaces."""
    found = _vnis(overlays)
    return [network for network in networks if network.encrypted and network.in_use and not network.vnis & found]


def read_encrypted_vnis() -> set[int]:
    """Return the VNIs of the encrypted networks that this host uses now. Raises SwarmError."""
    overlays, networks = read_overlays(), read_networks()
    vnis: set[int] = set()
    for overlay in overlays:
        network = network_of(overlay, networks)
        if network and network.encrypted:
            vnis |= overlay.vnis
    for network in _without_namespace(networks, overlays):
        # only the namespace shows which of several subnets are in use
        if len(network.vnis) == 1:
            vnis |= network.vnis
    return vnis


def read_unprotected(host: Host) -> list[str]:
    """Return the encrypted networks with a container on this host for which an enabled guard has no table. Docker must run."""
    if not host.exists(guard.WANTED_LINK):
        return []

    def look() -> list[str]:
        networks = [network for network in read_networks() if network.encrypted and network.in_use]
        marked = [overlay for overlay in read_overlays() if overlay.marked] if networks else []
        return sorted(network.name for network in _without_namespace(networks, marked))

    is_at_work = host.exists(guard.RUNNING) and not host.exists(guard.NO_MARKS)
    try:
        return look_until(look, lambda names: not names, TABLE_SECONDS if is_at_work else 0.0)
    except SwarmError:
        # each caller reports an Engine that does not answer
        return []


class Signs(NamedTuple):
    """What the kernel shows: the namespaces, and the VNIs in rules of Docker and the IPsec policies that none of them explains."""

    identities: frozenset[str]
    other_vnis: frozenset[int]
    other_ends: Collection[tuple[str, str]]


class Answer(NamedTuple):
    """The networks of the Engine, and the signs before the question. `by_identity` has the network of each namespace."""

    signs: Signs | None
    networks: Sequence[Network]
    by_identity: dict[str, Network]


class Networks:
    """What the guard knows of the networks. A thread asks for them, so that a slow Engine delays no repair."""

    def __init__(self, host: Host) -> None:
        self.answer = Answer(None, (), {})
        self._host = host
        self._overlays: Sequence[Overlay] = ()
        self._signs: Signs | None = None
        self._asking = threading.Thread(target=lambda: None)
        self._retry_at = 0.0
        self._pause = RETRY_SECONDS

    def of(self, overlay: Overlay) -> Network | None:
        """Return the network of a namespace. An answer that is older than the namespace says nothing about it."""
        return self.answer.by_identity.get(overlay.identity)

    @property
    def hidden(self) -> list[Network]:
        """The encrypted networks in use whose namespace was not found."""
        answer = self.answer
        return _without_namespace(answer.networks, self._overlays) if answer.signs == self._signs else []

    def observe(self, overlays: Sequence[Overlay], rule_vnis: Collection[int], ends: Collection[tuple[str, str]]) -> None:
        """Take the current namespaces, the VNIs in Docker's rules for encryption, and the ends of its IPsec policies."""
        explains_ends = any(network and network.encrypted for network in map(self.of, overlays))
        identities = frozenset(overlay.identity for overlay in overlays)
        signs = Signs(identities, frozenset(rule_vnis) - _vnis(overlays), frozenset(() if explains_ends else ends))
        if signs != self._signs:
            self._retry_at, self._pause = 0.0, RETRY_SECONDS
        self._overlays, self._signs = overlays, signs
        self.learn()

    def learn(self) -> None:
        """Ask until the Engine has explained the signs. The pause grows, since a crash of Docker leaves namespaces and rules."""
        if self._asking.is_alive() or time.monotonic() < self._retry_at:
            return
        if self._is_explained():
            self._retry_at = float("inf")
            return
        self._retry_at = time.monotonic() + self._pause
        self._pause = min(2 * self._pause, MAX_RETRY_SECONDS)
        # A connection to docker.socket would start a Docker that a user has stopped.
        with suppress(SwarmError):
            state = docker_state(self._host)
            is_running = state in ("active", "activating", "reloading")
            self._asking = threading.Thread(target=self._ask, args=(self._signs, self._overlays, is_running), daemon=True)
            self._asking.start()
            # A starting Docker answers only at the end, when it has opened ports whose limits can be missing.
            self._asking.join(0 if state == "activating" else RETRY_SECONDS)

    def _is_explained(self) -> bool:
        if self._signs is None or self.answer.signs != self._signs:
            return False
        # Docker writes the rules of a network before it pulls the image of the first task.
        awaited = [network for network in self.answer.networks if network.encrypted and not network.in_use]
        return all(map(self.of, self._overlays)) and not any(network.vnis & self._signs.other_vnis for network in awaited)

    def _ask(self, signs: Signs, overlays: Sequence[Overlay], is_running: bool) -> None:
        with suppress(SwarmError):
            networks = read_networks() if is_running else []
            found = {overlay.identity: self.of(overlay) or network_of(overlay, networks) for overlay in overlays}
            self.answer = Answer(signs, networks, {identity: network for identity, network in found.items() if network})
