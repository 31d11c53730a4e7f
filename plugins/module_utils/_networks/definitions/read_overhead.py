# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads whether the Engine of this node makes room for the header of an IPv6 data path, as 29.10 does (moby/moby#54067)."""

from __future__ import annotations

from contextlib import closing, suppress

from ..._base.core.docker_names import INGRESS_SANDBOX
from ..._base.core.errors import SwarmError
from ..._base.core.values import overlap
from ..._base.engine.balancers import OVERLAYS, find_balancer
from ..._base.engine.client import Engine
from ..._base.kernel.mounted_namespaces import mtu_by_address
from ..._base.kernel.namespaces import docker_namespace
from .address_plan import IPV6_HEADER
from .model import read_network, subnets_of


def counts_ipv6_header(engine: Engine) -> bool:
    """Return whether the interface on the ingress network is that much smaller. False in doubt, which only costs these bytes."""
    listed = next((network for network in engine.get("/networks", OVERLAYS) or () if network.get("Ingress")), None)
    if not listed or not engine.on_this_host:
        return False
    ingress = read_network(listed)
    mtus: dict[str, int] = {}
    with suppress(OSError, SwarmError), closing(docker_namespace(find_balancer(INGRESS_SANDBOX))) as sandbox:
        mtus = mtu_by_address(sandbox)
    found = {mtu for address, mtu in mtus.items() for subnet in subnets_of(ingress) if overlap(address, subnet)}
    return found == {ingress.values["mtu"] - IPV6_HEADER}
