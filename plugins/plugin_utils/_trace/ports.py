# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The hops of a packet to a published port: from the address of a host to the routing mesh, or to a container on the host."""

from __future__ import annotations

from ...module_utils._base.core.table import Document
from ...module_utils._diagnosis.evidence.cluster import DEFAULT_ROUTE, GWBRIDGE, HostState
from .._doctor.findings.cases import BALANCER, INTERFACE, NODE, PATH, PORT, TASKS
from .._doctor.findings.repairs import RESTART_FIX
from .model import Hop, Steps, ends
from .names import Container
from .overlay import balance

FORWARDING = ("net/ipv4/ip_forward", f"net/ipv4/conf/{GWBRIDGE}/forwarding")


def answers(host: HostState) -> Steps[None]:
    """Check that the host was read, and works as a node."""
    if not host.active:
        seen = host.evidence.get("error") or host.engine.get("error") or "the host is not an active node of the swarm"
        yield ends(host.name, "host", str(seen), NODE)


def reach_host(source: HostState, host: HostState) -> Steps[None]:
    """Trace the route from one host to the address of another one."""
    found = (source.evidence.get("reach") or {}).get(host.address)
    if source is host or not found:
        return
    if found["error"]:
        yield ends(source.name, "route", f"no route to {host.address}: {found['error']}", PATH, other=host.name)
    yield Hop(source.name, "route", f"{host.address} from {found['source']}, MTU {found['mtu']}")


def leave_container(container: Container) -> Steps[None]:
    """Trace the path from a container to the network of its host, over docker_gwbridge."""
    host = container.host
    found = host.container_namespace(container.document)
    if found and DEFAULT_ROUTE not in found[1]["routes"]:
        yield ends(host.name, "container", f"{container.short} has no default route", INTERFACE, subject=container.subject)
    rules = host.firewall.get("egress") or {}
    if rules and (rules["denied"] or not rules["translated"]):
        seen = f"containers are not connected to other networks: {rules['denied'] or 'no rule translates their addresses'}"
        yield ends(host.name, "firewall", seen, PORT, RESTART_FIX)
    yield Hop(host.name, "bridge", f"{container.short} reaches other networks through {GWBRIDGE}")


def enter(host: HostState, port: Document, from_outside: bool) -> Steps[None]:
    """Trace the rules and the bridge of a host that lead a published port to docker_gwbridge."""
    yield from answers(host)
    name = f"{port['published']}/{port['protocol']}"
    found = (host.firewall.get("published") or {}).get(name)
    if found and not found["to"]:
        yield ends(host.name, "firewall", f"no rule forwards port {name}", PORT, RESTART_FIX)
    if found and found["denied"]:
        yield ends(host.name, "firewall", f"port {name} is closed: {found['denied']}", PORT, "Remove the rule")
    if found:
        yield Hop(host.name, "firewall", f"port {name} is forwarded to {found['to']}{', for IPv4 clients' if ':' in host.address else ''}")
    parameters = host.kernel.get("parameters") or {}
    closed = next((key.replace("/", ".") for key in FORWARDING if parameters.get(key) == "0"), "")
    if closed and from_outside:
        yield ends(host.name, "kernel", f"{closed} is 0, so the kernel does not forward the packet", PORT)
    bridge = host.links.get(GWBRIDGE)
    if bridge is None or not bridge["up"]:
        yield ends(host.name, "bridge", f"{GWBRIDGE} is {'missing' if bridge is None else 'down'}", INTERFACE, RESTART_FIX)


def mesh(host: HostState, port: Document) -> Steps[tuple[str, list[str]]]:
    """Trace the routing mesh on a host. Return the name of the ingress network, and the addresses of the tasks."""
    name = next((name for name, network in host.networks.items() if network["ingress"]), "")
    if not name:
        yield ends(host.name, "balancer", "the host is not on the ingress network", BALANCER, "Run the playbook site")
        return "", []
    service = host.networks[name]["services"].get(port["service"])
    if service is None:
        seen = f"the Engine knows no running task of {port['service']}"
        yield ends(host.name, "balancer", seen, TASKS, f"docker service ps {port['service']}", subject=f"service {port['service']}")
        return "", []
    published = f"{port['published']}/{port['protocol']}"
    marks = (host.balancer(host.networks[name]) or ("", {}))[1].get("ports") or {}
    return name, (yield from balance(host, name, service, f"port {published}", marks.get(published)))
