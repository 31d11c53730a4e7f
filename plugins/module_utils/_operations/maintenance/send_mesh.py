# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Waits for the routing mesh of a node that returns. Without one, its tasks would fail, so the node must stay out of service."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from typing import Any

from ..._base.core.bridge_subnets import GWBRIDGE
from ..._base.core.waiting import look_until
from ..._base.engine.balancers import find_gwbridge, has_ingress_sandbox
from ..._base.engine.client import Engine
from ..._base.system.host import Host
from ..._networks.gwbridge.read import has_lost_bridge
from .send_traffic import answering, mesh_problems

SLOW_FACTOR = 3
"""A node without any mesh gets this many further timeouts, because it stops the run."""
NFTABLES = "Docker uses nftables there (its default is firewall-backend: iptables)"


@dataclass(frozen=True)
class Mesh:
    """What does not answer on this node, and whether it `lacks_mesh` as a whole: none of its ports answers."""

    problems: Sequence[str] = ()
    lacks_mesh: bool = False
    lacks_gwbridge: bool = False


def wait_for_mesh(engine: Engine, expected: Mapping[str, Any], ports: Sequence[int], seconds: float, was_closed: bool = False) -> Mesh:
    """Wait for what is `expected` from a manager. Of its ports, only these `ports` must answer."""
    if has_lost_bridge(engine):
        return Mesh([f"its network {GWBRIDGE} has no interface"], lacks_mesh=True, lacks_gwbridge=True)
    look = partial(_look, engine, expected, ports, was_closed)
    found = look_until(look, lambda seen: not seen.problems, seconds)
    if found.lacks_mesh:
        return look_until(look, lambda seen: not seen.problems, SLOW_FACTOR * seconds)
    return found


def _look(engine: Engine, expected: Mapping[str, Any], ports: Sequence[int], was_closed: bool) -> Mesh:
    is_unseen = bool(expected["ingress"]) and not has_ingress_sandbox(engine)
    # one answer shows a routing mesh, wherever Docker keeps it
    lacks_mesh = is_unseen and not answering(engine, expected["ports"])
    problems = mesh_problems(engine, {**expected, "ingress": lacks_mesh, "ports": ports})
    is_dead = bool(problems and ports) and not answering(engine, expected["ports"])
    # a connection from the node itself does not pass the chain FORWARD
    closing = "" if was_closed else closing_forward_rule(engine)
    if closing:
        problems.append(f"it forwards no connection to its published ports: {closing}")
    if closing or (is_dead and _uses_nftables(engine)):
        return Mesh([*problems, NFTABLES], lacks_mesh=True)
    return Mesh(problems, lacks_mesh or is_dead)


def _uses_nftables(engine: Engine) -> bool:
    return engine.on_this_host and str((engine.get("/info").get("FirewallBackend") or {}).get("Driver")).startswith("nftables")


def closing_forward_rule(engine: Engine) -> str:
    """Return what denies all connections to the published ports, "" if nothing. With iptables, Docker's rules come first."""
    if not _uses_nftables(engine):
        return ""
    from ..._firewall.forwarding import closing_rule
    from ..._firewall.read_forwarding import read_all_rules

    return closing_rule(read_all_rules(Host(), 4), find_gwbridge(Host()) or GWBRIDGE)
