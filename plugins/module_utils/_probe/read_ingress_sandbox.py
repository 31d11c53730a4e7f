# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the state of the ingress sandbox."""

from __future__ import annotations

from pathlib import Path

from .._kernel.ipvs import service_count
from .._kernel.namespaces import docker_namespace, has_namespace
from .._membership.ingress_sandbox import INGRESS_SANDBOX, Sandbox

IP_FORWARD = Path("/proc/sys/net/ipv4/ip_forward")


def read_ingress_sandbox() -> Sandbox:
    """The state of the ingress sandbox, and of IP forwarding on the host. Raises SwarmError and MissingLibrary."""
    host_forwards = _forwards()
    if not has_namespace(INGRESS_SANDBOX):
        return Sandbox(False, host_forwards=host_forwards)
    namespace = docker_namespace(INGRESS_SANDBOX)
    try:
        with namespace.entered():
            return Sandbox(True, _forwards(), host_forwards, service_count())
    finally:
        namespace.close()


def _forwards() -> bool:
    """Whether the namespace of this thread forwards IPv4 packets."""
    return IP_FORWARD.read_text(encoding="ascii").strip() != "0"
