# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Services behind Traefik. It sends requests to the addresses of tasks, and reads them only every 15 s.

With the label lbswarm, it sends them to the virtual IP of the service, which Docker keeps up to date.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from .._core.table import dig

SWARM_LABEL, DOCKER_LABEL = "traefik.swarm.lbswarm", "traefik.docker.lbswarm"
_ROUTES = ("traefik.http.", "traefik.tcp.", "traefik.udp.")
_TRUE = ("true", "t", "1")


def traefik_gap(spec: Mapping[str, Any]) -> str:
    """The warning for a plan that replaces or moves tasks of this service (its `Spec`). Empty if Traefik loses no request."""
    labels = {str(name).lower(): str(value).lower() for name, value in (spec.get("Labels") or {}).items()}
    routed = any(name.startswith(_ROUTES) for name in labels)
    if labels.get("traefik.enable", str(routed).lower()) not in _TRUE:
        return ""
    without_vip = dig(spec, ("EndpointSpec", "Mode")) == "dnsrr"
    if not without_vip and any(labels.get(name) in _TRUE for name in (SWARM_LABEL, DOCKER_LABEL)):
        return ""
    # Traefik 3 skips a service that has labels of both families
    older = any(name.startswith("traefik.docker.") for name in labels)
    fix = f"add the label {DOCKER_LABEL}=true" if older else f"add the label {SWARM_LABEL}=true (before Traefik 3.2.2: {DOCKER_LABEL})"
    fix += ", and set `endpoint_mode: vip`" if without_vip else ""
    sticky = " Sticky sessions do not work with it." if any(".sticky" in name for name in labels) else ""
    gap = "Traefik sends requests to a stopped task for up to 15 s, and they fail"
    return f"service {spec['Name']}: {gap}. To avoid this, {fix}.{sticky}"
