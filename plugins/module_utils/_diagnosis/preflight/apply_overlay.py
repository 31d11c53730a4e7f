# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tests an overlay network that no service uses yet, with a temporary container on each node."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import closing, suppress
from typing import Any

from ..._base.core.errors import EngineError, SwarmError
from ..._base.core.plan import Call, Step
from ..._base.core.table import Json
from ..._base.core.waiting import look_until
from ..._base.engine import client
from ..._base.kernel import netlink
from ..._base.kernel.namespaces import Namespace
from ..._base.system.host import Host
from ..._cluster.membership.apply_manager import apply_call
from ..._networks.connectivity.send_requests import Ping
from ..._operations.ingress.apply_node import attach, empty_archive
from ..._operations.ingress.node import PROGRAM_FOLDERS, idle_container, import_call
from ..evidence.send_packets import run_requests

NAME = "meshwork-network-test"
"""The container and its image."""
LIFETIME = 900
"""After an interruption, the container ends after these seconds."""
GOSSIP_SECONDS, PING_SECONDS = 40.0, 5.0
"""Nodes that join a network at once can need 30 s to learn of each other."""


def serve_test(params: Mapping[str, Any]) -> Json:
    """Do one step of the test, and return the values of the module. Raises SwarmError."""
    engine, seconds = client.connect(params), float(params["wait_timeout"])
    if params["step"] == "start":
        return _start(engine, params["network"], seconds)
    if params["step"] == "ping":
        try:
            return _ping(engine, params["addresses"])
        except (SwarmError, OSError) as error:
            return {"error": str(error)}
    if params["step"] == "remove":
        _remove(engine)
    else:
        _discard(engine, params["network"], seconds)
    return {}


def _start(engine: client.Engine, network: str, seconds: float) -> Json:
    body = idle_container(NAME, network, [*filter(Host().exists, PROGRAM_FOLDERS)], LIFETIME)
    try:
        _remove(engine)
        engine.transfer(import_call(NAME), seconds, empty_archive())
        engine.do(Call("POST", "/containers/create", {"name": NAME}, body))
        start = Step("start", f"container {NAME}", f"start container {NAME}", Call("POST", f"/containers/{NAME}/start"))
        attach(engine, start, seconds, NAME)
        container = engine.get(f"/containers/{NAME}/json")
    except SwarmError as error:
        return {"error": str(error)}
    if not container["State"]["Running"]:
        return {"error": f"container {NAME} has ended with exit code {container['State']['ExitCode']}"}
    return {"container": container["Id"], "address": container["NetworkSettings"]["Networks"][network]["IPAddress"]}


def _ping(engine: client.Engine, addresses: Sequence[str]) -> Json:
    """Return the addresses that are `silent`, and those that answer `only_small` packets."""
    with closing(Namespace(engine.get(f"/containers/{NAME}/json")["NetworkSettings"]["SandboxKey"])) as namespace:
        with namespace.entered():
            mtus = {own.partition("/")[0]: link["mtu"] for link in netlink.links().values() for own in link["addresses"]}
        silent = [address for address in addresses if address not in mtus]
        others = list(silent)

        def ping_silent() -> list[str]:
            silent[:] = _unanswered(namespace, silent, None)
            return silent

        look_until(ping_silent, lambda left: not left, GOSSIP_SECONDS)
        return {"silent": silent, "only_small": _unanswered(namespace, [address for address in others if address not in silent], mtus)}


def _unanswered(namespace: Namespace, addresses: Sequence[str], mtus: Mapping[str, int] | None) -> list[str]:
    pings = {address: Ping(namespace, address, PING_SECONDS, mtus) for address in addresses}
    run_requests(pings.values())
    return [address for address, ping in pings.items() if not ping.answer.answered]


def _remove(engine: client.Engine) -> None:
    for call in (Call("DELETE", f"/containers/{NAME}", {"force": "true"}), Call("DELETE", f"/images/{NAME}")):
        apply_call(engine, Step("remove", NAME, f"remove {NAME}", call))


def _discard(engine: client.Engine, network: str, seconds: float) -> None:
    """Remove a network that has failed, so that the next run creates it with the corrected options."""
    step = Step("remove", f"network {network}", f"remove network {network}", Call("DELETE", f"/networks/{network}"))

    def removed() -> bool:
        # it is in use until the swarm has noticed that the containers are gone
        with suppress(EngineError):
            apply_call(engine, step)
            return True
        return False

    if not look_until(removed, bool, seconds):
        apply_call(engine, step)
