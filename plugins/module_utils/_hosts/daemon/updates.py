# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the updates of a host mean for Docker: an unattended upgrade replaces the Engine, or a new kernel stacks AppArmor labels."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from ..._base.core.engine_changes import EngineVersion, has_other_spi
from ..._base.core.wording import list_names

RESTRICTS_UNCONFINED = "kernel.apparmor_restrict_unprivileged_unconfined"
STACKED_LABEL = "docker-default//&unconfined"
ALLOWS_STACKED = EngineVersion((29, 10, 1))
"""The first Engine whose profile lets processes with that label signal each other (moby/profiles#58)."""
STACKED_IMPACT = "the processes of a container cannot signal each other, so PostgreSQL and other programs hang at their start"
STACKED_FIX = (
    f"Upgrade Docker to {ALLOWS_STACKED} or newer. To keep this version, as encrypted networks can require, "
    f"set `{RESTRICTS_UNCONFINED}: 0` in host_sysctls, run site, and restart the containers"
)


def denies_stacked(version: str) -> bool:
    """Return whether the profile of this Engine is known to lack the rules for STACKED_LABEL."""
    return () < EngineVersion.parse(version).newest < ALLOWS_STACKED


@dataclass(frozen=True)
class Updates:
    """`installed` is the version of dockerd, if its file was replaced while it runs. `restricts_unconfined` is that parameter."""

    installed: str = ""
    restricts_unconfined: bool = False

    def pending(self, running: str) -> str:
        """Return the version of the next start, "" if it is the running one."""
        return self.installed if EngineVersion.parse(self.installed) != EngineVersion.parse(running) else ""

    def version_warning(self, running: str, node_id: str, nodes: Sequence[Mapping[str, Any]]) -> str:
        """Name an installed Engine that is not the running one. `nodes` are those of the swarm, if it has encrypted networks."""
        if not self.pending(running):
            return ""
        text = f"Docker {self.installed} is installed, but {running} still runs."
        # all versions hash an IPv6 address in the same way
        peers = [node for node in nodes if node["id"] != node_id and node["state"] != "down" and ":" not in node["address"]]
        versions = {node["engine_version"] for node in peers if node["engine_version"]}
        lost = sorted(version for version in versions if has_other_spi(running) == has_other_spi(version) != has_other_spi(self.installed))
        if not lost:
            return f"{text} Its next start changes the version. To choose the time, run the playbook upgrade."
        return (
            f"{text} After its next start, encrypted networks pass no traffic to the nodes with Docker {list_names(lost)} "
            f"(moby/moby#51798). Exclude Docker from unattended upgrades. Then install {running} again, or upgrade all nodes together."
        )

    def apparmor_warning(self, version: str) -> str:
        """Warn if this Engine can meet STACKED_LABEL. That depends on the build of the kernel, so any reboot can bring it."""
        if not (self.restricts_unconfined and denies_stacked(version)):
            return ""
        return f"{RESTRICTS_UNCONFINED} is 1. With Docker {version} and recent kernels, {STACKED_IMPACT}. {STACKED_FIX}."
