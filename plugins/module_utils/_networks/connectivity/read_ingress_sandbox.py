# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the state of the ingress sandbox."""

from __future__ import annotations

from contextlib import suppress

from ..._base.core.docker_names import INGRESS_SANDBOX
from ..._base.engine.balancers import find_balancer, has_ingress_sandbox
from ..._base.engine.client import Engine
from ..._base.kernel import ipvs
from ..._base.kernel.namespaces import has_namespace, in_namespace, namespace_path
from ..._cluster.membership.ingress_sandbox import Sandbox
from ..._hosts.settings.read import read_parameter


def read_ingress_sandbox(engine: Engine) -> Sandbox:
    """Return the state of the ingress sandbox, and of IP forwarding on the host. Raises SwarmError."""
    host_forwards = read_parameter("net/ipv4/ip_forward") != "0"
    services = None
    name = find_balancer(INGRESS_SANDBOX)
    if not has_namespace(name):
        return Sandbox(bool(has_ingress_sandbox(engine)), host_forwards=host_forwards)
    with in_namespace(name):
        with suppress(OSError):
            services = len(ipvs.services())
        return Sandbox(True, read_parameter("net/ipv4/ip_forward") != "0", host_forwards, services, namespace_path(name))
