# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Services behind Traefik. It sends requests to the addresses of tasks, and reads them only every 15 s.

With the label lbswarm, it sends them to the virtual IP of the service, which Docker keeps up to date.
"""

from __future__ import annotations

from collections.abc import Container, Mapping
from typing import Any

from ..._base.core.image_name import ImageName
from ..._base.core.item import Item
from ..._base.core.plan import Problem
from ..._base.core.table import dig
from .labels import accepts, to_accept

SWARM_LABEL, DOCKER_LABEL = "traefik.swarm.lbswarm", "traefik.docker.lbswarm"
_ROUTES = ("traefik.http.", "traefik.tcp.", "traefik.udp.")
_NETWORK_LABELS = ("traefik.swarm.network", "traefik.docker.network")
_TRUE = ("true", "t", "1")


def traefik_gap(spec: Mapping[str, Any]) -> str:
    """Return the `traefik_impact` as a sentence about the service."""
    impact = traefik_impact(spec)
    return impact and f"service {spec['Name']}: {impact}."


def traefik_impact(spec: Mapping[str, Any]) -> str:
    """Return the impact of a step that replaces or moves tasks of this service (its `Spec`). Empty if Traefik loses no request."""
    labels = _lowercase(spec.get("Labels") or {})
    if not _is_routed(labels):
        return ""
    without_vip = dig(spec, ("EndpointSpec", "Mode")) == "dnsrr"
    if not without_vip and any(labels.get(name) in _TRUE for name in (SWARM_LABEL, DOCKER_LABEL)):
        return ""
    # Traefik 3 skips a service that has labels of both families
    older = any(name.startswith("traefik.docker.") for name in labels)
    fix = f"add the label {DOCKER_LABEL}=true" if older else f"add the label {SWARM_LABEL}=true (before Traefik 3.2.2: {DOCKER_LABEL})"
    fix += ", and set `endpoint_mode: vip`" if without_vip else ""
    sticky = ". Sticky sessions do not work with it" if any(".sticky" in name for name in labels) else ""
    gap = "Traefik sends requests to a stopped task for up to 15 s, and they fail"
    return f"{gap}. To avoid this, {fix}{sticky}"


def unreachable_by_traefik(services: Mapping[str, Item], judged: Container[str]) -> list[Problem]:
    """Return a fault for each of the `judged` services that has routes, and that Traefik cannot reach.

    Without a service of Traefik, nothing is known: it can be a standalone container.
    """
    proxies = [service for service in services.values() if _is_traefik(service)]
    if not proxies:
        return []
    reached: set[str] = set()
    for proxy in proxies:
        # the host has no route to an overlay network
        reached |= _networks(proxy) - {"host"}
    proxy_names = " and ".join(proxy.name for proxy in proxies)

    faults = []
    for service in services.values():
        if service.name not in judged or not _needs_network(service):
            continue
        networks = _networks(service)
        chosen = _chosen_network(service)
        if networks.isdisjoint(reached):
            reason = f"it has labels for Traefik, but shares no network with {proxy_names}, so Traefik cannot reach it"
            fix = f"Add it to the network {' or '.join(sorted(reached))}" if reached else "Add both to one overlay network"
        elif chosen in networks and chosen not in reached:
            reason = f"its label sends Traefik to the network {chosen}, which {proxy_names} is not on"
            fix = f"Set the label to {' or '.join(sorted(networks & reached))}"
        else:
            continue
        faults.append(Problem(f"service {service.name}", reason, f"{fix}. If another Traefik serves it, {to_accept('traefik')}"))
    return faults


def _lowercase(labels: Mapping[str, Any]) -> dict[str, str]:
    return {str(name).lower(): str(value).lower() for name, value in labels.items()}


def _is_routed(labels: Mapping[str, str]) -> bool:
    if "traefik.enable" in labels:
        return labels["traefik.enable"] in _TRUE
    return any(name.startswith(_ROUTES) for name in labels)


def _is_traefik(service: Item) -> bool:
    image = ImageName.parse(str(service.values.get("image") or ""))
    return image.repository.rpartition("/")[2] == "traefik"


def _needs_network(service: Item) -> bool:
    """Return whether Traefik connects to the tasks of a service over an overlay network."""
    labels = _lowercase(service.values["labels"])
    container = {"Labels": service.values.get("container_labels")}
    spec = {"Labels": service.values["labels"], "TaskTemplate": {"ContainerSpec": container}}
    if _is_traefik(service) or not _is_routed(labels) or accepts(spec, "traefik"):
        return False
    has_own_address = any(name.endswith(".loadbalancer.server.url") for name in labels)
    return not has_own_address and "host" not in _networks(service)


def _networks(service: Item) -> set[str]:
    return {network["name"] for network in service.values["networks"]}


def _chosen_network(service: Item) -> str:
    for name, value in service.values["labels"].items():
        if name.lower() in _NETWORK_LABELS:
            return str(value)
    return ""
