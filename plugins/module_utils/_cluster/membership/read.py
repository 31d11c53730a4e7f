# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the membership of this host: from GET /info, and from the files of the Engine."""

from __future__ import annotations

import json
import os
from dataclasses import replace
from pathlib import Path
from typing import Any

from ..._base.core.docker_names import MANAGERS_FILE, RAFT_FOLDER, STATE_FILE
from ..._base.core.table import Document
from ..._base.core.values import host_part
from ..._base.core.waiting import ELECTION, look_until
from ..._base.engine.client import Engine
from ..._base.kernel import host_network, netlink
from ..._base.kernel.ports import answering
from .addresses import is_address
from .certificate import FILE, Certificate, read_certificate
from .ipsec_address import IpsecAddress, wrong_ipsec_address
from .model import Membership, held, read_membership
from .ports import IPSEC_MARK
from .problems import can_elect, leaderless, restarts

DETACHED = "docker-state.json.before"
"""The name of docker-state.json after a recovery restarted the Engine outside of its swarm. It stays until the host leaves a swarm."""
RESTORE_NOTE = "/run/meshwork-swarm-restore.json"
"""Exists from the start of a restored manager until its services without data are stopped."""
DEMOTION = 90.0
"""Seconds. A demoted node waits 32 s for its certificate (swarmkit superviseManager), and then restarts with pauses of up to 30 s."""


def own_membership(engine: Engine, settled: bool = True) -> Membership:
    """Return the membership of this host.

    Waits while its node restarts, and while the managers can elect a leader, unless `settled` is false.
    """

    def is_final(found: Membership) -> bool:
        return not settled or not (restarts(found) or can_elect(found))

    return look_until(lambda: _membership(engine), is_final, ELECTION)


def wait_for_worker(engine: Engine) -> Membership:
    """Return the membership of this demoted host when it runs as a worker, or at the deadline."""
    return look_until(lambda: _membership(engine), lambda found: found.live_worker, DEMOTION)


def _membership(engine: Engine) -> Membership:
    info = engine.get("/info")
    active = (info.get("Swarm") or {}).get("LocalNodeState") not in (None, "", "inactive")
    if not (active and engine.on_this_host):
        return read_membership(info)
    joined = joined_with(info)
    found = replace(read_membership(info, joined, _certificate(info)), wrong_ipsec_address=read_wrong_ipsec_address(joined))
    managers = found.managers
    if not managers:
        # a node that could not start, or is locked, does not report its managers
        stored = _swarm_file(_folder(info), MANAGERS_FILE) or ()
        managers = tuple((str(peer.get("node_id", "")), str(peer["addr"])) for peer in stored)
    if not leaderless(found):
        return replace(found, managers=managers)
    own = [address for node, address in managers if node == found.node_id]
    # the address of a reinstalled manager answers for only one of its nodes
    others = answering(list(dict.fromkeys(address for _node, address in managers if address not in own)))
    return replace(found, managers=managers, answering=(*own, *others))


def joined_with(info: Document) -> Document:
    """Return the options with which this host joined its swarm (AdvertiseAddr, ListenAddr, DataPathAddr ...); {} if they cannot be read.

    The API never returns the data-path address: the Engine stores it only in docker-state.json (moby daemon/cluster/cluster.go), which
    only root can read.
    """
    return read_state_file(_folder(info))


def read_state_file(folder: str) -> Document:
    """Return docker-state.json of a state folder; {} if it cannot be read."""
    found = _swarm_file(folder, STATE_FILE)
    return found if isinstance(found, dict) else {}


def _folder(info: Document) -> str:
    return f"{info.get('DockerRootDir') or '/var/lib/docker'}/swarm"


def _swarm_file(folder: str, name: str) -> Any:
    """Return the content of a JSON file in the swarm folder of the Engine; None if it cannot be read."""
    try:
        return json.loads(Path(folder, name).read_text())
    except (OSError, ValueError):
        return None


def state_folder(engine: Engine) -> str:
    """Return the folder in which the Engine of this host stores the state of its swarm."""
    return _folder(engine.get("/info"))


def left_state(engine: Engine, membership: Membership) -> str:
    """Return the state folder, if a recovery was interrupted while this host was in no swarm.

    Empty otherwise, and if the user cannot read it.
    """
    if membership.state != "inactive" or not engine.on_this_host:
        return ""
    folder = state_folder(engine)
    return folder if os.path.exists(f"{folder}/{DETACHED}") and os.path.isdir(f"{folder}/{RAFT_FOLDER}") else ""


def read_held(engine: Engine, membership: Membership) -> Document | None:
    """Return the networks and containers that show leftovers of a swarm. None on a remote Engine, and while the node does not work."""
    works = membership.live_manager or (membership.state == "active" and membership.role == "worker")
    if not engine.on_this_host or not (works or membership.state == "inactive"):
        return None
    networks = engine.get("/networks", {"filters": {"scope": ["swarm"]}})
    return held(membership.node_id, networks or (), engine.get("/containers/json") or ())


def _certificate(info: Document) -> Certificate | None:
    """Return the certificate of the node; None outside a swarm, and if the user cannot read it."""
    try:
        return read_certificate((Path(str(info.get("DockerRootDir") or "")) / FILE).read_text())
    except OSError:
        return None


def read_wrong_ipsec_address(joined: Document) -> IpsecAddress | None:
    """Return the addresses if one differs from the advertised one in docker-state.json. None, too, if that cannot be read.

    It comes from Docker's files and from the kernel, so Docker need not run.
    """
    remote = host_part(joined.get("RemoteAddr") or "")
    # the name of a manager would need a lookup, which can hang
    if not (joined.get("LocalAddr") or is_address(remote)):
        return None
    try:
        interfaces = host_network.interfaces()
    except OSError:
        return None
    # other nodes reach neither the loopback interface nor Docker's bridges
    names = sorted(interfaces, key=lambda name: name == "lo" or name.startswith(("docker", "br-", "veth")))
    own = [address for name in names for address in interfaces[name]]
    source = host_network.source_address(remote) if is_address(remote) else ""
    return wrong_ipsec_address(joined, own, source, _policy_sources())


def _policy_sources() -> set[str]:
    try:
        return {policy["from"] for policy in netlink.ipsec_policies() if policy["reqid"] == IPSEC_MARK}
    except OSError:  # the kernel has no IPsec
        return set()
