# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The membership of a host in a swarm, as its own Engine reports it (GET /info)."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta, timezone
from typing import Any

from ..._base.core.table import Document
from .certificate import Certificate
from .ipsec_address import IpsecAddress
from .ports import DATA_PATH_PORT

UNKNOWN = "unknown"
"""The state of a host that has the files of a swarm, but no Engine that answers."""
NODE_LABEL, TASK_LABEL = "com.docker.swarm.node.id", "com.docker.swarm.task.id"


@dataclass(frozen=True)
class Membership:
    """The membership of one host.

    `state` is the LocalNodeState of the Engine, or UNKNOWN. `managers` are the managers that the host knows: (node ID, address).
    `listen_addr` ("0.0.0.0:2377") and `data_path_addr` are from the time of the join, and empty if they cannot be read.
    `data_path_port` is the one of the swarm, and 0 on hosts that do not know it: only managers do.
    `clock` is the time of the host in seconds since 1970. `certificate` is set if it can be read.
    `answering` are the addresses of the managers that a manager without a leader reaches, including its own. None if that was not tested.
    `restart_needed` is true if Docker cannot create networks of the swarm on this worker until its own restart.
    """

    state: str = "inactive"
    node_id: str = ""
    node_addr: str = ""
    cluster_id: str = ""
    control: bool = False
    error: str = ""
    hostname: str = ""
    engine_version: str = ""
    managers: tuple[tuple[str, str], ...] = ()
    listen_addr: str = ""
    data_path_addr: str = ""
    data_path_port: int = 0
    clock: float | None = None
    certificate: Certificate | None = None
    answering: tuple[str, ...] | None = None
    restart_needed: bool = False
    wrong_ipsec_address: IpsecAddress | None = None
    autolock: bool = False

    @property
    def role(self) -> str:
        """Return manager or worker; empty outside a swarm.

        A manager without a majority is still in its own list of managers. A locked manager and a node with an expired certificate have no
        such list, so the role is read from the certificate. A demoted node can stay in the list with the certificate of a worker.
        """
        if self.state == "inactive" or not self.node_id:
            return ""
        if self.state != "active" and self.certificate:
            return self.certificate.role
        if self.control:
            return "manager"
        if self.certificate and self.certificate.role == "worker":
            return "worker"
        return "manager" if self.node_id in dict(self.managers) else "worker"

    @property
    def live_manager(self) -> bool:
        """Return whether the swarm can be managed on this host. The Engine allows that only while the manager reaches a leader."""
        return self.state == "active" and self.control and not self.error

    @property
    def live_worker(self) -> bool:
        """Return whether the host runs as a worker. A demoted node can start its manager again while it has the certificate of one."""
        is_certified = not self.certificate or self.certificate.role == "worker"
        is_listed = self.node_id in dict(self.managers)
        return self.state == "active" and self.role == "worker" and is_certified and not is_listed and not self.error


def read_membership(
    info: Mapping[str, Any], joined_with: Mapping[str, Any] | None = None, certificate: Certificate | None = None
) -> Membership:
    """Return the membership from the answer of GET /info and from files of the Engine, if they can be read.

    `joined_with` is docker-state.json, in which the Engine stores the options of the join. `certificate` is the one of the node. A host
    that joined without a data-path address uses its advertise address for container traffic.
    """
    stored = joined_with or {}
    swarm: Mapping[str, Any] = info.get("Swarm") or {}
    cluster: Mapping[str, Any] = swarm.get("Cluster") or {}
    state = str(swarm.get("LocalNodeState") or "inactive")
    # Docker has restarted the node automatically, and keeps this state until its own restart (moby daemon/cluster/noderunner.go)
    restarted = state == "error" and not swarm.get("Error") and bool(swarm.get("NodeID"))
    if restarted:
        state = "active"
    certified_id = certificate.node_id if certificate and state != "inactive" else ""
    managers = tuple((str(peer["NodeID"]), str(peer["Addr"])) for peer in swarm.get("RemoteManagers") or ())
    data_path_addr = stored.get("DataPathAddr")
    if stored and not data_path_addr:
        data_path_addr = swarm.get("NodeAddr")
    return Membership(
        state=state,
        node_id=str(swarm.get("NodeID") or certified_id),
        node_addr=str(swarm.get("NodeAddr") or ""),
        cluster_id=str(cluster.get("ID") or ""),
        control=bool(swarm.get("ControlAvailable")),
        autolock=bool(((cluster.get("Spec") or {}).get("EncryptionConfig") or {}).get("AutoLockManagers")),
        error=str(swarm.get("Error") or ""),
        hostname=str(info.get("Name") or ""),
        engine_version=str(info.get("ServerVersion") or ""),
        managers=managers,
        listen_addr=str(stored.get("ListenAddr") or ""),
        data_path_addr=str(data_path_addr or ""),
        data_path_port=int(cluster.get("DataPathPort") or DATA_PATH_PORT) if cluster.get("ID") else 0,
        clock=instant(str(info.get("SystemTime") or "")),
        certificate=certificate,
        # "cannot create a swarm scoped network when swarm is not active" (moby libnetwork/controller.go); managers do not have this check
        restart_needed=restarted and not swarm.get("ControlAvailable"),
    )


_RFC_3339 = re.compile(r"(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)(?:\.\d+)?(?:Z|([+-])(\d\d):(\d\d))$")


def instant(time: str) -> float | None:
    """Return a time of the Engine in seconds since 1970; None if the text is not a time.

    The Engine writes RFC 3339 with nanoseconds, which Python 3.9 cannot parse.
    """
    match = _RFC_3339.match(time)
    if not match:
        return None
    at, sign, hours, minutes = match.groups()
    offset = timedelta(hours=int(hours or 0), minutes=int(minutes or 0))
    if sign == "-":
        offset = -offset
    return (datetime.strptime(at, "%Y-%m-%dT%H:%M:%S").replace(tzinfo=timezone.utc) - offset).timestamp()


def show_membership(membership: Membership) -> dict[str, Any]:
    """Return the membership as a return value of a module."""
    return {
        "state": membership.state,
        "role": membership.role,
        "node_id": membership.node_id,
        "node_addr": membership.node_addr,
        "listen_addr": membership.listen_addr,
        "data_path_addr": membership.data_path_addr,
        "data_path_port": membership.data_path_port,
        "cluster_id": membership.cluster_id,
        "live_manager": membership.live_manager,
        "error": membership.error,
        "hostname": membership.hostname,
        "engine_version": membership.engine_version,
        "managers": [addr for _id, addr in membership.managers],
        "answering_managers": None if membership.answering is None else list(membership.answering),
        "restart_needed": membership.restart_needed,
    }


def read_shown_membership(shown: Mapping[str, Any], clock: float | None = None, certificate: Certificate | None = None) -> Membership:
    """Return the membership from the result of show_membership. This result does not have the IDs of the managers, so they are empty."""
    names = ("state", "node_id", "node_addr", "cluster_id", "error", "hostname", "engine_version")
    texts: dict[str, Any] = {name: str(shown[name]) for name in names}
    managers = tuple(("", str(address)) for address in shown["managers"])
    # a demoted node stops its manager before it gets the certificate of a worker
    is_demoted = texts["state"] == "active" and not texts["error"] and not shown["live_manager"]
    return Membership(
        **texts,
        # also for a manager without a majority: its error shows that it is not live
        control=shown["role"] == "manager" and not is_demoted,
        restart_needed=bool(shown.get("restart_needed")),
        managers=managers,
        listen_addr=str(shown["listen_addr"]),
        data_path_addr=str(shown["data_path_addr"]),
        data_path_port=int(shown.get("data_path_port") or 0),
        answering=None if shown.get("answering_managers") is None else tuple(map(str, shown["answering_managers"])),
        clock=clock,
        certificate=certificate,
    )


def majority(managers: int) -> int:
    """Return how many of N managers must agree: N/2 + 1."""
    return managers // 2 + 1


def held(node_id: str, networks: Sequence[Document], containers: Sequence[Document]) -> dict[str, Any]:
    """Return what an Engine holds, from GET /networks and GET /containers/json. `node_id` is empty outside a swarm."""
    labels = {str(container["Names"][0]).lstrip("/"): container.get("Labels") or {} for container in containers if container.get("Names")}
    # an image that was committed from a task passes its labels on, but only the name of a task ends with its ID
    tasks = {name: own.get(NODE_LABEL) for name, own in labels.items() if name.endswith(f".{own.get(TASK_LABEL)}")}
    shared = [network for network in networks if network.get("Scope") == "swarm"]
    return {
        "member": bool(node_id),
        "networks": [{"id": network["Id"], "name": network["Name"], "ingress": bool(network.get("Ingress"))} for network in shared],
        "old_tasks": sorted(name for name, node in tasks.items() if node != node_id),
        "standalone": sorted(labels.keys() - tasks.keys()),
    }
