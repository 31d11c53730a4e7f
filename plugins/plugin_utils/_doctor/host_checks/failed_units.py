# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""If a unit has failed, the last error of its last start is the cause."""

import re
import shlex
from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Any, NamedTuple

from ....module_utils._diagnosis.evidence.cluster import Cluster, HostState
from ..findings.model import HINT, Arguments, Finding, Note, Repair, run_on

OF_ENGINE = ("docker", "docker.socket", "containerd")
OF_RULES = ("meshwork-swarm-peers", "meshwork-swarm-firewall", "meshwork-swarm-nftables", "firewalld")
"""The units that load the rules of the swarm at boot."""


class Remedy(NamedTuple):
    """What to do before the next start if the error has this `pattern`, and the `id` of the finding."""

    pattern: str
    id: str
    advice: str
    may_pass: bool = False
    """Whether another start can be enough."""


WITHOUT_STORE = (
    "Put its store of networks aside. The node then lacks its own bridge and macvlan networks: create them and their containers again."
    " Volumes and the networks of the swarm stay"
)
STALE_BRIDGE = Remedy(
    "networks have same bridge name",
    "F102",
    f"A failed start has left a second record of this bridge, which Docker cannot remove. {WITHOUT_STORE}",
)
DAMAGED_STORE = Remedy(r"\(in \S*kvstore", "F102", f"Docker cannot read its networks. {WITHOUT_STORE}")
SWARM_STATE = Remedy(r"failed to start cluster component|\(in swarmkit", "F102", "Correct what this error names", may_pass=True)
REMEDIES = (
    Remedy(
        "live-restore .* incompatible with swarm mode", "F38", "Set `live-restore: false` in engine_daemon and in /etc/docker/daemon.json"
    ),
    Remedy("unable to configure the Docker daemon", "F102", "Correct /etc/docker/daemon.json until `dockerd --validate` accepts it"),
    Remedy("no space left on device", "F104", "Free space in /var/lib/docker and /var/lib/containerd"),
    Remedy("could not find local IP address: .*network is unreachable", "F12", "Start the interface with {address}"),
    Remedy(
        "ZONE_CONFLICT",
        "F102",
        "The bridges of Docker must be in no other zone of firewalld than docker. If it still does not start, run doctor again",
    ),
    STALE_BRIDGE,
    DAMAGED_STORE,
    SWARM_STATE,
    Remedy("Start request repeated too quickly", "F102", "systemd limits the number of starts", may_pass=True),
)
ANY_ERROR = Remedy("", "F102", "Correct what this error names", may_pass=True)


def unit_of(host: HostState, name: str) -> Mapping[str, Any]:
    """Return the state of a unit. It is empty if the host does not report it."""
    return (host.evidence.get("units") or {}).get(name.removesuffix(".service")) or {}


def failure(host: HostState, *names: str) -> str:
    """Return the cause for the first of these units that has failed with an error, or ""."""
    for name in names:
        error = unit_of(host, name).get("error")
        if error:
            return f"{name} has failed: {error}"
    return ""


def with_refusal(finding: Finding, host: HostState, *names: str) -> Finding | None:
    """Add the cause and the fix if systemd has not loaded some of these units. The first one must run."""
    units = {name: unit_of(host, name) for name in names if unit_of(host, name).get("refusal")}
    if not units:
        return None
    cause = "; ".join(f"systemd refuses to start {name}: {unit['refusal']}" for name, unit in units.items())
    unknown = [name for name, unit in units.items() if not unit["corrections"]]
    fix = f"Correct the files that `systemctl cat {' '.join(unknown)}` shows" if unknown else "Correct the unit"
    corrections = [command for unit in units.values() for command in unit["corrections"]]
    commands = run_on(host.name, *corrections, ("systemctl", "daemon-reload"), ("systemctl", "start", names[0]))
    return replace(finding, cause=cause, fix=fix, commands=commands, repair=None)


def remedy(cause: str) -> Remedy:
    """Return what helps an Engine that does not start."""
    return next((known for known in REMEDIES if re.search(known.pattern, cause)), ANY_ERROR)


def start_again(name: str, *with_units: str) -> Repair:
    """Start a failed unit. systemd refuses that after too many attempts, until their count is reset."""
    return Repair((("systemctl", "reset-failed", name, *with_units), ("systemctl", "start", name)))


def start_docker(host: HostState) -> Repair:
    """Start a failed Engine, after the removal of what would certainly stop it again."""
    zones = tuple(tuple(shlex.split(command)) for command in unit_of(host, "docker").get("zone_commands", ()))
    socket = ["docker.socket"] if unit_of(host, "docker.socket") else []
    return Repair(zones + start_again("docker", *socket).commands)


def preparations(host: HostState, known: Remedy) -> list[Arguments]:
    """Return the commands of a remedy that only the administrator may run."""
    store = unit_of(host, "docker").get("network_store")
    if known not in (STALE_BRIDGE, DAMAGED_STORE) or not store:
        return []
    return [("mv", "--backup=numbered", store, f"{store}.old")]


def unit_notes(cluster: Cluster) -> Iterator[Note]:
    """Name the failed units of the firewalls and of this collection. Those of the Engine have findings."""
    for host in cluster.hosts:
        for name, unit in (host.evidence.get("units") or {}).items():
            if name not in OF_ENGINE and unit.get("error"):
                yield Note(HINT, host.name, name, f"it has failed: {unit['error']}. Correct this, and run `{start_again(name)}`")
