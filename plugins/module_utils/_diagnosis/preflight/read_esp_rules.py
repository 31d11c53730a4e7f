# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks the rules of this host about the ESP of nodes that send no test packet."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from ..._base.core.context import DiagnosisContext
from ..._base.kernel import netlink
from ..._base.system.host import Host
from ..._cluster.membership.ports import DATA_PATH_PORT
from ..evidence.read_firewall import Swarm, read_firewall
from .peers import read_peers


def drops_esp(params: Mapping[str, Any], host: Host) -> bool:
    """Ask for the `_untested` addresses of the module preflight_host."""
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
