# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the network namespaces of dockerd: those of the overlay networks, of their load balancers, and of the containers."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from typing import Any

from ..._base.core.commands import Command
from ..._base.core.docker_names import INGRESS_SANDBOX
from ..._base.core.errors import CommandFailed, SwarmError
from ..._base.core.overlay_links import Links, is_overlay
from ..._base.core.values import overlap
from ..._base.kernel import host_network, ipvs, netlink
from ..._base.kernel.namespaces import in_namespace
from ..._base.system.host import Host
from ..._firewall.backends.read_nftables_listing import JSON, list_ruleset
from ..._firewall.ruleset.docker_rules import MESH_MAP, TARGET_MAP, mark_of, mesh_ports, of_one_port
from ..._firewall.ruleset.iptables import denying, from_iptables
from ..._firewall.ruleset.model import Ruleset
from ..._firewall.ruleset.nftables import from_nft
from ..._firewall.ruleset.nftables_parse import Ruleset as Tables
from ..._firewall.ruleset.nftables_parse import Table, read_ruleset
from ..._firewall.ruleset.packet import INCOMING, OUTGOING, Packet
from ..._firewall.ruleset.walk import translate, walk
from ..._hosts.settings.read import read_parameter
from ..._networks.connectivity.read_programs import program_ports
from .namespaces import BALANCER, CONTAINER, NETWORK, balancer_of, links_with

Shown = dict[str, Any]
BALANCER_PARAMETERS = ("ip_forward", "vs/conntrack", "vs/conn_reuse_mode", "vs/expire_nodest_conn", "vs/expire_quiescent_template")
"""Kernel parameters of the load balancers, below net/ipv4 (moby, libnetwork/osl and service_linux.go)."""
EMBEDDED_DNS = "127.0.0.11"
SHAPING = ("netem", "tbf", "ingress", "clsact")
"""Queues that delay or drop packets, and those for filters of tc."""


def kinds_of(namespaces: Mapping[str, Links], networks: Mapping[str, Shown]) -> dict[str, str]:
    """Return what each namespace is for."""
    balancers = {INGRESS_SANDBOX, *map(balancer_of, networks.values())}
    kinds = {name: NETWORK if is_overlay(links) else CONTAINER for name, links in namespaces.items()}
    return kinds | dict.fromkeys(balancers & namespaces.keys(), BALANCER)


def read_namespaces(
    host: Host, kinds: Mapping[str, str], overlay_addresses: Collection[str], iptables: bool, nftables: bool = False
) -> dict[str, Shown]:
    """Return the state of each namespace. Containers without one of the `overlay_addresses` are left out.

    Without the program `iptables`, the rules are not read. `nftables` is true if that is the firewall backend of Docker.
    """
    found = {}
    for name, kind in kinds.items():
        try:
            state = _read_namespace(host, name, kind, overlay_addresses, iptables, nftables)
        except (SwarmError, OSError):
            # usually the container has stopped in the meantime
            continue
        if state is not None:
            found[name] = state
    return found


def _read_namespace(host: Host, name: str, kind: str, overlay_addresses: Collection[str], iptables: bool, nftables: bool) -> Shown | None:
    with in_namespace(name):
        state = {**_interfaces(), "neighbors": netlink.neighbors()}
        if kind == NETWORK:
            state["forwarding"] = netlink.forwarding()
            state["learned"] = sorted(netlink.forwarding(only_learned=True))
        elif kind == BALANCER:
            state.update(_balancer(host, iptables, nftables))
        elif not links_with(state, overlay_addresses):
            return None
        else:
            state.update(
                _container_rules(_ruleset(host), state, _tables(host) if nftables else {}) if iptables else {}, listening=program_ports()
            )
        return {"kind": kind, **state}


def _interfaces() -> Shown:
    """Return the interfaces and routes of the namespace of this thread. `loopback` is whether the interface lo is up."""
    links = netlink.links()
    return {
        "links": {name: link for name, link in links.items() if name != "lo"},
        "loopback": "lo" in links and links["lo"]["up"],
        "shaped": read_shaped(links),
        "routes": host_network.gateways(),
    }


def read_shaped(links: Mapping[str, Any]) -> dict[str, str]:
    """Return the interfaces with a queue of `SHAPING`, each with its kind."""
    queues = netlink.queues()
    found = {name: [kind for kind in SHAPING if kind in queues.get(link["index"], ())] for name, link in links.items()}
    return {name: kinds[0] for name, kinds in found.items() if kinds}


def _balancer(host: Host, iptables: bool, nftables: bool) -> Shown:
    """Return the load balancer of a network: its IPVS services, and the rules that select them. `None` if it cannot be read."""
    found = {name: read_parameter(f"net/ipv4/{name}") for name in BALANCER_PARAMETERS}
    state: Shown = {"parameters": {name: value for name, value in found.items() if value is not None}, "ipvs": None}
    # with nftables, Docker does not use IPVS, but the file exists if the kernel module is loaded
    if nftables:
        ports = {f"{port}/{protocol}": 0 for (protocol, port, _share), _task in _elements(_tables(host), *MESH_MAP)}
        state.update(nftables=True, ports=ports, denied=denying(_ruleset(host) or Ruleset()))
    elif iptables:
        with suppress(OSError):
            state["ipvs"] = {str(mark): backends for mark, backends in ipvs.services().items()}
        state.update(_balancer_rules(_ruleset(host)))
    return state


def _ruleset(host: Host) -> Ruleset | None:
    try:
        return from_iptables(host.output(Command(("iptables-save",))))
    except CommandFailed:
        return None


def _tables(host: Host) -> Tables:
    """Return the tables of nftables. Raises CommandFailed."""
    return read_ruleset(list_ruleset(host, JSON))


def _elements(tables: Tables, table: str, name: str) -> list[tuple[list[Any], Any]]:
    """Return the parts of each key in a map of Docker, with its value."""
    found = tables.get(("ip", table), Table("ip", table)).sets.get(name)
    # an element with a counter is wrapped
    return [(key.get("elem", {"val": key})["val"]["concat"], value) for key, value in (found.elements if found else ())]


def _balancer_rules(rules: Ruleset | None) -> Shown:
    """Return the firewall marks of virtual IPs and published ports, the subnets with a translated source address, and foreign rules."""
    if rules is None:
        return {}
    for_addresses = [rule for rule in rules.select("mangle", "INPUT") if rule.value("destination") and mark_of(rule)]
    marks = {rule.value("destination").partition("/")[0]: mark_of(rule) for rule in for_addresses}
    ports = {f"{port}/{protocol}": mark_of(rule) for port, protocol, rule in mesh_ports(rules)}
    subnets = [rule.value("destination") for rule in rules.select("nat", "POSTROUTING", "SNAT")]
    translated = [subnet for subnet in subnets if subnet not in ("", f"{EMBEDDED_DNS}/32")]
    return {"marks": marks, "ports": ports, "translated": translated, "denied": denying(rules), "before_snat": _before_snat(rules)}


def _before_snat(rules: Ruleset) -> list[str]:
    """Return the rules that end the chain for packets of IPVS before Docker's SNAT, which makes the tasks reply to the load balancer."""
    chain = rules.select("nat", "POSTROUTING")
    of_docker = [rule for rule in chain if rule.target == "SNAT" and "--ipvs" in rule.text and rule.value("destination")]
    found = []
    for rule in chain[: chain.index(of_docker[-1])] if of_docker else ():
        applies = any(overlap(rule.value("destination") or "0.0.0.0/0", own.value("destination")) for own in of_docker)
        if applies and rule.target in ("ACCEPT", "RETURN", "SNAT") and rule not in of_docker:
            found.append(f"-t nat {rule.text}")
    return found


def _container_rules(rules: Ruleset | None, state: Shown, tables: Tables) -> Shown:
    """Return whether a container reaches its embedded DNS server, the target port of each published port, and rules that close ports."""
    if rules is None:
        return {}
    query = Packet("udp", 53, destination=EMBEDDED_DNS, from_host=True)
    rules += from_nft(tables)
    redirected = {f"{port}/{protocol}": target for (_address, protocol, port), target in _elements(tables, *TARGET_MAP)}
    for port, protocol, rule in of_one_port(rules.select("nat", "PREROUTING", "REDIRECT")):
        redirected[f"{port}/{protocol}"] = int(rule.to.port) if rule.to.port.isdigit() else 0
    has_dns = bool(translate(rules, query, "OUTPUT").plain.translated_by)
    rejected, denied = [*_rejected(tables, rules)], _denied(rules, state, redirected)
    return {"dns": has_dns, "redirected": redirected, "denied": denied, **({"rejected": rejected} if rejected else {})}


def _rejected(tables: Tables, rules: Ruleset) -> Iterator[str]:
    """Yield the ports that Docker's own table closes. For the kernel, a redirect that changes nothing is no DNAT."""
    for (address, protocol, port), target in _elements(tables, *TARGET_MAP):
        place = walk(rules, Packet(protocol, port, destination=address), ["INPUT"]).denied_by if port == target else None
        if place and place.chain.table.endswith(TARGET_MAP[0]):
            yield f"{port}/{protocol}"


def _denied(rules: Ruleset, state: Shown, redirected: Mapping[str, int]) -> list[str]:
    """Return the rules that drop packets to the targets of published ports, or their replies.

    A container can close its other ports on purpose.
    """
    found: dict[str, None] = {}
    for name, link in state["links"].items():
        addresses = [address.partition("/")[0] for address in link["addresses"] if ":" not in address]
        for address in addresses:
            for port, target in redirected.items():
                published, _slash, protocol = port.partition("/")
                original = (address, int(published))
                request = Packet(protocol, target, destination=address, incoming=name, original=original)
                reply = request.reply()
                for packet, hooks, own in ((request, INCOMING, f"-d {address}/32"), (reply, OUTGOING, f"-s {address}/32")):
                    place = walk(rules, packet, hooks).denied_by
                    # Docker itself closes the other ports of the address on the ingress network
                    if place and own not in str(place):
                        found[str(place)] = None
    return [*found]


def read_denied(host: Host, name: str) -> list[str]:
    """Return the rules that drop packets in a namespace of dockerd."""
    with in_namespace(name):
        rules = _ruleset(host)
    return denying(rules) if rules else []
