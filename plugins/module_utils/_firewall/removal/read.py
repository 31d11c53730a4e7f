# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the swarm of this host, and the firewall that remains without the rules of the collection."""

from __future__ import annotations

import socket
from collections.abc import Sequence

from ..._base.core.commands import Command
from ..._base.core.errors import CommandFailed, SwarmError
from ..._base.engine.client import SOCKET, Engine
from ..._base.engine.plain import local_engine
from ..._base.engine.socket_client import UNIX
from ..._base.kernel import netlink, routes
from ..._base.system.host import Host
from ..._cluster.membership.ports import GOSSIP_PORT
from ..backends.read_nftables_listing import JSON, list_ruleset
from ..rules.guard import ENCRYPTION_TABLE
from ..rules.plan import Observed, last_options
from ..ruleset.iptables import from_iptables
from ..ruleset.model import Ruleset
from ..ruleset.nftables import from_nft
from ..ruleset.nftables_parse import read_ruleset
from .plan import Remaining, SwarmStatus, Way
from .verdicts import OWN_NAMES

SAVE = {4: "iptables-save", 6: "ip6tables-save"}


def read_remaining(host: Host, found: Observed) -> Remaining | None:
    """Return the firewall of a node. None if the host is in no swarm, or has no rules for one."""
    options = last_options(found)
    member = read_member(host) if options.get("data_path_port") else None
    if member is None:
        return None
    ways = read_ways(options["peers"])
    rulesets, unread = {}, {}
    for family in sorted({4, *(way.family for way in ways)}):
        try:
            rulesets[family] = read_rules_of(host, found.backend, family)
        except CommandFailed as error:
            unread[family] = str(error)
    return Remaining(member, ways, rulesets, unread)


def read_member(host: Host) -> SwarmStatus | None:
    """Ask Docker for the swarm of this host. None if it has none."""
    if not host.has("dockerd") and not host.exists(SOCKET.removeprefix(UNIX)):
        return None
    try:
        with local_engine() as engine:
            return member_of(engine)
    except SwarmError:
        return SwarmStatus()


def member_of(engine: Engine) -> SwarmStatus | None:
    """Return what an Engine knows about its swarm. Raises SwarmError."""
    swarm = engine.get("/info")["Swarm"]
    if swarm["LocalNodeState"] != "active":
        return None if swarm["LocalNodeState"] == "inactive" else SwarmStatus()
    networks = engine.get("/networks", {"filters": {"driver": ["overlay"]}}) or []
    is_manager = bool(swarm.get("ControlAvailable"))
    nodes: set[str] = set()
    # each node is on the ingress network, and only its details have the peers
    for network in [network for network in networks if network.get("Ingress")] or networks:
        nodes.update(peer["IP"] for peer in engine.get(f"/networks/{network['Id']}").get("Peers") or ())
    if is_manager:
        nodes.update(node["Status"].get("Addr", "") for node in engine.get("/nodes") if node["Status"]["State"] == "ready")
    encrypted = ["encrypted" in (network.get("Options") or {}) for network in networks]
    return SwarmStatus(nodes, is_manager, has_encrypted=any(encrypted), has_cleartext=not networks or not all(encrypted))


def read_own_addresses() -> dict[str, str]:
    """Return the interface of each address of this host."""
    return {address.partition("/")[0]: name for name, link in netlink.links().items() for address in link["addresses"]}


def read_ways(peers: Sequence[str]) -> list[Way]:
    """Return the way to each peer but this host. The interface is that of the route, since the address can be on another one."""
    own = read_own_addresses()
    others = [peer for peer in peers if peer not in own]
    interfaces = {peer: path.interface for peer, path in routes.paths(others).items()}
    return [Way(peer, _own_address_for(peer), interfaces.get(peer, "")) for peer in others]


def _own_address_for(peer: str) -> str:
    """Return the source address of the route to a peer, "" without a route. To connect a UDP socket sends nothing."""
    try:
        with socket.socket(socket.AF_INET6 if ":" in peer else socket.AF_INET, socket.SOCK_DGRAM) as probe:
            probe.connect((peer, GOSSIP_PORT))
            return str(probe.getsockname()[0])
    except OSError:
        return ""


def read_rules_of(host: Host, backend: str, family: int) -> Ruleset:
    """Return the rules among which ours are. firewalld uses either iptables or nftables. Raises CommandFailed."""
    if backend != "nftables" and host.has(SAVE[4]):
        saved = host.output(Command((SAVE[family],)))
        if backend != "firewalld" or any(f"IN_{name}" in saved for name in OWN_NAMES):
            return from_iptables(saved, host.output(Command(("ipset", "save"))) if host.has("ipset") else "")
    return from_nft(read_ruleset(list_ruleset(host, JSON)), skipped=ENCRYPTION_TABLE)
