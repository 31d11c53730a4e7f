# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tests whether the firewalls pass a port, also if no program listens there yet."""

from __future__ import annotations

import errno
import socket
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from ..._base.core.context import DiagnosisContext
from ..._base.core.table import Json
from ..._base.kernel import netlink
from ..._base.system.host import Host
from ..._cluster.membership.ports import DATA_PATH_PORT
from ..evidence.read_firewall import Swarm, read_firewall
from .peers import ESP, read_peers

CONNECT_SECONDS = 5.0
"""The kernel sends at least three SYN packets in this time."""
RECEIVE_ERRORS = {socket.AF_INET: (socket.IPPROTO_IP, 11), socket.AF_INET6: (socket.IPPROTO_IPV6, 25)}
"""IP_RECVERR and IPV6_RECVERR."""
CLOSED = (errno.EHOSTUNREACH, errno.ENETUNREACH, errno.EACCES, errno.EPERM, errno.ETIMEDOUT)


def closed_paths(params: Mapping[str, Any]) -> Json:
    """Return the paths that are certainly `closed`."""
    by_tcp = [path for path in params["paths"] if path["port"] != ESP]
    with ThreadPoolExecutor(max(1, len(by_tcp))) as pool:
        verdicts = pool.map(lambda path: is_closed(path["peer"], int(path["port"].partition("/")[0])), by_tcp)
        closed = [path for path, verdict in zip(by_tcp, verdicts) if verdict]
    by_esp = [path for path in params["paths"] if path["port"] == ESP]
    if by_esp and denies_esp(params["address"], [path["peer"] for path in by_esp], Host()):
        closed += by_esp
    return {"closed": closed}


def is_closed(address: str, port: int) -> bool:
    """Return whether a firewall drops or rejects a connection. Through an open one, a port without a listener answers with a reset."""
    family = socket.AF_INET6 if ":" in address else socket.AF_INET
    with socket.socket(family, socket.SOCK_STREAM) as probe:
        probe.setsockopt(*RECEIVE_ERRORS[family], 1)
        probe.settimeout(CONNECT_SECONDS)
        try:
            probe.connect((address, port))
        except ConnectionRefusedError:
            return _has_icmp_error(probe)
        except OSError as error:
            return isinstance(error, socket.timeout) or error.errno in CLOSED
    return False


def _has_icmp_error(probe: socket.socket) -> bool:
    """Return whether a refusal came from REJECT, whose default has the same errno as a reset. Linux before 5.8 does not show that."""
    probe.setblocking(False)
    try:
        probe.recvmsg(0, 0, socket.MSG_ERRQUEUE)
    except OSError:
        return False
    return True


def drops_esp(params: Mapping[str, Any], host: Host) -> bool:
    """Ask for the `_untested` addresses of the module preflight_host, whose nodes send no test packet."""
    own = next(peer for peer in read_peers(params["peers"]) if peer.name == params["own"])
    return denies_esp(own.address, DiagnosisContext.of(params).untested, host)


def denies_esp(own_address: str, others: Sequence[str], host: Host) -> bool:
    """Return whether a rule certainly denies ESP between this host and one of the `others`."""
    interface = ""
    for name, link in netlink.links().items():
        if any(address.partition("/")[0] == own_address for address in link["addresses"]):
            interface = name
    swarm = Swarm(own_address, interface, others, DATA_PATH_PORT, manager=False)
    found = read_firewall(host, swarm, host.has("iptables-save"), netlink.nftables_chains())
    return any(denied["port"] == "esp" and not (denied["partial"] or denied["uncertain"]) for denied in found["denied"])
