# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The ingress sandbox: the network namespace in which a node forwards connections of the routing mesh to tasks."""

from __future__ import annotations

from dataclasses import dataclass

from ..._base.core.docker_names import INGRESS_SANDBOX, NAMESPACE_FOLDER


@dataclass(frozen=True)
class Sandbox:
    """The state of the ingress sandbox of a node.

    `forwards` and `host_forwards` are net.ipv4.ip_forward in the sandbox and on the host. `services` is the number of IPVS services, or
    None if it is not known or Docker does not use IPVS.
    """

    exists: bool
    forwards: bool = True
    host_forwards: bool = True
    services: int | None = None
    path: str = f"{NAMESPACE_FOLDER}/{INGRESS_SANDBOX}"


RESTART = "restart Docker on this node"


def sandbox_problem(found: Sandbox, uses_ipvs: bool) -> str:
    """Return what is wrong with the ingress sandbox, and the fix. Empty if it works.

    `uses_ipvs` says that Docker must have IPVS services, since ports are published through them.
    """
    enter = f"nsenter --net={found.path}"
    if not found.exists:
        return f"The ingress sandbox is missing. Run the playbook site, or {RESTART}."
    if not found.host_forwards:
        return "net.ipv4.ip_forward is 0 on the host. Run the role host, or `sysctl -w net.ipv4.ip_forward=1`."
    if not found.forwards:
        return f"net.ipv4.ip_forward is 0 in the ingress sandbox. Run `{enter} sysctl -w net.ipv4.ip_forward=1`."
    if uses_ipvs and found.services == 0:
        return f"IPVS has no services in the ingress sandbox (`{enter} ipvsadm -Ln`). To create them again, {RESTART}."
    return ""
