# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the swarm for users and for the roles: plain values, in the form of the options of the modules."""

from __future__ import annotations

import os
import time
from collections.abc import Mapping, Sequence
from typing import Any, Callable

from ..._base.core.values import host_part
from ..._base.engine.balancers import has_ingress_sandbox
from ..._base.engine.client import Engine
from ..._base.kernel.host_network import interface_of, is_here
from ..._cluster.membership.certificate import show_certificate
from ..._cluster.membership.ipsec_address import REPORTED
from ..._cluster.membership.model import Membership, show_membership
from ..._cluster.membership.read import RESTORE_NOTE, own_membership, read_held
from ..._cluster.nodes.model import platform
from ..._cluster.nodes.read import list_nodes, show_node

Shown = dict[str, Any]
LOCAL_NETWORKS = "local_networks"
ENDPOINTS = "_endpoints"
DOCKER_CE = "/var/lib/dpkg/info/docker-ce.md5sums"
"""dpkg deletes this file with the package, also without a purge."""
PARTS = ("swarm", "nodes", "networks", "services", "tasks", "attachments", "secrets", "configs", "stacks", "join_tokens", "unlock_key")
"""What `read_cluster` can read from a live manager."""


def read_cluster(engine: Engine, gather: Sequence[str], reference_clock: float | None = None, settled: bool = True) -> Shown:
    """Return the membership of this host and its facts; on a live manager also everything in `gather`.

    Waits while the managers can still elect a leader, unless `settled` is false.
    """
    began = time.monotonic()
    membership = own_membership(engine, settled)
    # reading the membership can include a wait for a leader
    reference = None if reference_clock is None else reference_clock + time.monotonic() - began
    shown: Shown = {"membership": show_membership(membership), "host": _host(engine, membership, reference)}
    if LOCAL_NETWORKS in gather:
        from ..._networks.definitions.read_containers import standalone_ids

        shown[LOCAL_NETWORKS] = _local_networks(engine)
        shown["host"]["_containers"] = standalone_ids(engine)
    if ENDPOINTS in gather and engine.on_this_host:
        from .read_endpoints import read_endpoints

        shown[ENDPOINTS] = read_endpoints(engine)
    if membership.live_manager:
        shown.update({part: _read_part(engine, part) for part in gather if part in PARTS})
    return shown


def _host(engine: Engine, membership: Membership, reference_clock: float | None) -> Shown:
    address = membership.node_addr if engine.on_this_host else ""
    # until a host has joined, neither it nor the manager that it calls has an ID
    manager_addr = dict(membership.managers).get(membership.node_id, "") if engine.on_this_host and membership.node_id else ""
    clock = membership.clock
    offset = None
    if clock is not None and reference_clock is not None:
        offset = round(clock - reference_clock, 1)
    certificate = show_certificate(membership.certificate) if membership.certificate else None
    shown: Shown = {
        "clock": clock,
        "clock_offset": offset,
        "address_here": is_here(address) if address else None,
        "address_interface": interface_of(address) if address else "",
        "manager_addr": manager_addr,
        "manager_addr_here": is_here(host_part(manager_addr)) if manager_addr else None,
        "certificate": certificate,
        "routing_mesh": routing_mesh(engine, membership),
        "_held": read_held(engine, membership),
        "_is_restoring": engine.on_this_host and os.path.exists(RESTORE_NOTE),
        "_has_docker_ce": engine.on_this_host and os.path.exists(DOCKER_CE),
    }
    if membership.autolock:
        shown["_autolock"] = True
    if membership.wrong_ipsec_address:
        shown[REPORTED] = dict(vars(membership.wrong_ipsec_address))
    return shown


def routing_mesh(engine: Engine, membership: Membership) -> bool | None:
    """Return whether this node has its ingress sandbox.

    Without it, ports that are published through the routing mesh do not answer on the node.

    None outside a swarm, on a manager whose swarm has no ingress network, and if it cannot be read. A worker without the sandbox does not
    know whether the swarm has an ingress network, so the result is false.
    """
    manager = membership.role == "manager"
    if membership.state != "active" or not engine.on_this_host or (manager and not membership.live_manager):
        return None
    found = has_ingress_sandbox(engine)
    return found if manager else bool(found)


def _nodes(engine: Engine) -> list[Shown]:
    return [{**show_node(node), "os": platform(node)} for node in list_nodes(engine)]


def _join_tokens(engine: Engine) -> Shown:
    tokens: Mapping[str, str] = engine.get("/swarm")["JoinTokens"]
    return {"manager": tokens["Manager"], "worker": tokens["Worker"]}


def _unlock_key(engine: Engine) -> str:
    return str(engine.get("/swarm/unlockkey")["UnlockKey"])


READERS: Mapping[str, Callable[[Engine], Any]] = {"nodes": _nodes, "join_tokens": _join_tokens, "unlock_key": _unlock_key}


def _read_part(engine: Engine, part: str) -> Any:
    """Return one part of `gather`. The code for most parts is imported only if they are read, since Python compiles it on each run."""
    if part in READERS:
        return READERS[part](engine)
    from . import read_objects

    return read_objects.READERS[part](engine)


def _local_networks(engine: Engine) -> list[Shown]:
    from ..._networks.definitions.read_config_only import with_stored_subnets
    from .read_objects import show_network

    listed = engine.get("/networks", {"filters": {"scope": ["local"]}}) or ()
    return [show_network(document) for document in with_stored_subnets(engine, listed)]
