# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The private names of Docker that this collection reads. Any Engine can change them.

docs/contributing/engine-facts/private-parts.md says what happens without each one.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

PID_FILE = "/run/docker.pid"
PROXY = "docker-proxy"
DOCKER_TABLE = "docker-bridges"
"""Has the published ports with `firewall-backend: nftables`."""
FORWARDING_TABLE, FORWARDING_FILE = "docker-forwarding-meshwork", "/etc/meshwork-swarm/docker-forwarding.nft"
"""Our table in place of Docker's policy DROP. The firewall backends leave a table alone whose name begins with that of Docker."""
PORT_HOLDERS = ("dockerd", PROXY)
"""The programs that listen on published ports."""
NAMESPACE_FOLDER = "/var/run/docker/netns"
"""The name of a namespace is its path, relative to this folder if it is inside. No search depends on the folder."""
INGRESS_SANDBOX = "ingress_sbox"
"""The usual name of the namespace with the load balancer of the ingress network."""
NEW_VXLAN = "vx-"
"""How the name of a VXLAN interface begins until dockerd moves it to its namespace."""
VNI_OPTION = "com.docker.network.driver.overlay.vxlanid_list"
SERVICE_LABEL = "com.docker.swarm.service.name"

REJOIN_COPY = "swarm.before-rejoin"
"""Our folder in the data folder, with the state that the last join with `readdress_rejoin` has discarded."""

# in the folder swarm of the data folder
STATE_FILE = "docker-state.json"
MANAGERS_FILE = "state.json"
RAFT_FOLDER = "raft"
NODE_CERTIFICATE = "certificates/swarm-node.crt"
ROOT_CERTIFICATE = "certificates/swarm-root-ca.crt"

_CONTAINER_ENDPOINT = re.compile(r"(ep-)?[0-9a-f]{12,}")


def balancer_name(network_id: str, is_ingress: bool = False) -> str:
    """Return the usual name of the namespace with the load balancer of a network."""
    return INGRESS_SANDBOX if is_ingress else f"lb_{network_id[:9]}"


def is_balancer(key: str) -> bool:
    """Return whether a key of `Containers` in a network is its load balancer: the only one that is no ID."""
    return not _CONTAINER_ENDPOINT.fullmatch(key)


def network_vnis(network: Mapping[str, Any]) -> tuple[int, ...]:
    """Return the VNI of each subnet of a network of the Engine."""
    numbers = str((network.get("Options") or {}).get(VNI_OPTION) or "").split(",")
    return tuple(int(number) for number in numbers if number.strip().isdigit())


def endpoint_vtep(endpoint: Mapping[str, Any]) -> str:
    """Return the address of the node of an endpoint in the verbose description of a network."""
    return str((endpoint.get("Info") or {}).get("Host IP") or "")
