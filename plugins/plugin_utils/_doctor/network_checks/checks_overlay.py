# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks of each overlay network on each host: its VXLAN interface, its bridge, and the entries for the endpoints of other nodes."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from typing import Any

from ....module_utils._base.core.docker_names import NEW_VXLAN
from ....module_utils._base.core.overlay_links import vxlan_of
from ....module_utils._base.core.table import Document
from ....module_utils._base.core.values import overlap
from ....module_utils._base.core.wording import list_names
from ....module_utils._diagnosis.evidence.cluster import OVERLAY, Cluster, Endpoint, HostState
from ....module_utils._diagnosis.evidence.namespaces import bridges_of, is_hidden, is_overlay_hidden
from ..findings.cases import BALANCER, FORWARDING, INTERFACE, PATH, SIZE, TASKS, Case
from ..findings.model import NOT_CHECKED, Finding, Note, listed, observed
from ..findings.repairs import RESTART, RESTART_FIX, link_mtu, link_up, repair, rule_removal, text
from .overlay_mtu import expected_mtu

SHOWN = 3
HIDDEN = "the Engine has endpoints on it, but not all of its namespaces were found"
HIDDEN_FIX = "Test its traffic with the playbook verify. If this Engine is new, upgrade meshwork.swarm"


def check_stale_interfaces(cluster: Cluster) -> Iterator[Case]:
    """Report VXLAN interfaces on the host itself. dockerd creates each one there, and moves it to the namespace of its network at once."""
    for host in cluster.hosts:
        in_use = {link["vni"] for state in host.namespaces.values() for link in state["links"].values() if link["kind"] == "vxlan"}
        for name, link in host.links.items():
            if link["kind"] != "vxlan" or link["up"] or link["master"] or not name.startswith(NEW_VXLAN):
                continue
            network = next((known["name"] for known in cluster.networks if link["vni"] in known["vnis"]), "")
            found = repair(("ip", "link", "delete", name))
            finding = Finding(
                id="F36",
                host=host.name,
                subject=f"interface {name}",
                seen=f"a VXLAN interface with VNI {link['vni']} is on the host itself",
                expected="VXLAN interfaces are in the namespaces of their networks",
                cause=observed("the interface was not moved to its network, and holds the VNI"),
                impact=f"tasks on network {network or 'with this VNI'} cannot start here: error creating vxlan interface: file exists",
                fix=text(found, f"Delete the interface {name}"),
                repair=found,
            )
            yield Case(
                finding, INTERFACE, frozenset((host.name,)), frozenset((network,)) - {""}, frozenset((TASKS,)), minor=link["vni"] in in_use
            )


def check_interfaces(cluster: Cluster) -> Iterator[Case]:
    """Check the interfaces in the namespace of each overlay network."""
    for host in cluster.active:
        for name, network in host.overlay_networks:
            found = host.network_namespace(network)
            if found is None:
                if not host.evidence.get("unread_namespaces") and not is_overlay_hidden(network, host.namespaces):
                    yield _missing(host, name, "the network namespace of the network is missing")
                continue
            namespace, state = found
            links = state["links"]
            vxlans = {link: interface for link, interface in links.items() if interface["kind"] == "vxlan"}
            missing = [vni for vni in _needed_vnis(network) if vni not in {interface["vni"] for interface in vxlans.values()}]
            if missing or not bridges_of(links):
                what = f"the VXLAN interface with VNI {missing[0]}" if missing else "the bridge"
                yield _missing(host, name, f"{what} is missing in namespace {namespace}")
                continue
            wrong = next((link for link, interface in vxlans.items() if cluster.swarm and interface["port"] != cluster.data_path_port), "")
            if wrong:
                ports = f"{vxlans[wrong]['port']}, not to {cluster.data_path_port}"
                yield _missing(host, name, f"{wrong} in namespace {namespace} sends to port {ports}")
            yield from _states(host, name, namespace, links)
            yield from _denied(host, name, namespace, state)
            yield from _sizes(host, name, network, namespace, links)


def hidden_namespaces(cluster: Cluster) -> Iterator[Note]:
    """Name the networks that the doctor could not look into."""
    for host in cluster.active:
        hidden = [name for name, network in host.overlay_networks if is_hidden(network, host.namespaces)]
        if hidden and not host.evidence.get("unread_namespaces"):
            yield Note(NOT_CHECKED, host.name, f"network {listed(hidden)}", f"{HIDDEN}. {HIDDEN_FIX}")


def _needed_vnis(network: Document) -> set[int]:
    """Return the VNIs of the subnets with endpoints on this host. Each subnet has its own VXLAN interface."""
    if len(network["subnets"]) == 1:
        return set(network["vnis"])
    return {
        vni
        for subnet, vni in zip(network["subnets"], network["vnis"], strict=False)
        if any(overlap(f"{address}/32", subnet) for address in network["endpoints"])
    }


def _network_case(host: HostState, network: str, finding: Finding, *causes: str) -> Case:
    return Case(finding, INTERFACE, frozenset((host.name,)), frozenset((network,)), frozenset((*causes, PATH, SIZE)))


def _missing(host: HostState, network: str, seen: str) -> Case:
    finding = Finding(
        id="F105",
        host=host.name,
        subject=f"network {network}",
        seen=seen,
        expected="dockerd keeps it as long as the host has a container on the network",
        cause=observed("the network is not as Docker creates it"),
        impact=f"containers on this host reach no other node over network {network}",
        fix=RESTART_FIX,
        repair=RESTART,
    )
    case = _network_case(host, network, finding, FORWARDING, INTERFACE, BALANCER)
    # each subnet has its own interfaces, and a ping passes only those of one
    return case if len(host.networks[network]["subnets"]) > 1 else replace(case, closes=(host.name, OVERLAY, network))


def _states(host: HostState, network: str, namespace: str, links: Mapping[str, Any]) -> Iterator[Case]:
    """Report interfaces that are down or blocked, or not a port of the bridge."""
    bridges = bridges_of(links)
    bridge = min(bridges.values())
    for name, link in links.items():
        down, detached = not link["up"], link["kind"] in ("vxlan", "veth") and link["master"] not in bridges
        blocked = not down and not detached and link["carrier"] and link.get("blocked", False)
        if not down and not detached and not blocked:
            continue
        if blocked:
            state = "blocked in the bridge"
            found = repair(("bridge", "link", "set", "dev", name, "state", "3"), namespace=namespace)
        elif down:
            state = "down"
            found = link_up(name, namespace)
        else:
            state = f"not in the bridge {bridge}"
            attach = ("ip", "link", "set", "dev", name, "master", bridge)
            found = repair(attach, namespace=namespace) if len(bridges) == 1 else RESTART
        finding = Finding(
            id="F105",
            host=host.name,
            subject=f"network {network}",
            seen=f"interface {name} in namespace {namespace} is {state}",
            expected=f"it is up and in the bridge {bridge}",
            cause=observed("the interface forwards no packets"),
            impact=_link_impact(network, link),
            fix=text(found, RESTART_FIX),
            repair=found,
        )
        # the kernel removes the neighbors of an interface that is down
        consequences = (FORWARDING,) if down else ()
        yield _network_case(host, network, finding, *consequences)


def _denied(host: HostState, network: str, namespace: str, state: Document) -> Iterator[Case]:
    """Report rules that drop packets in the namespace of the network. Docker creates none there."""
    for rule in state.get("denied") or ():
        found = rule_removal(rule, namespace)
        finding = Finding(
            id="F63",
            host=host.name,
            subject=f"network {network}",
            seen=f"a rule in namespace {namespace} drops packets: {rule}",
            expected="no such rule",
            cause=observed("the rule is none of Docker's"),
            impact=f"containers on this host do not reach all others over network {network}",
            fix=text(found, f"Remove the rule: {rule}"),
            repair=found,
        )
        yield _network_case(host, network, finding)


def _link_impact(network: str, link: Document) -> str:
    if link["kind"] == "veth":
        return f"one container or the load balancer of this host is not connected to network {network}"
    return f"containers on this host reach no other node over network {network}"


def _sizes(host: HostState, network: str, settings: Document, namespace: str, links: Mapping[str, Any]) -> Iterator[Case]:
    mtu = expected_mtu(host, settings)
    for name, link in links.items():
        if link["mtu"] < mtu:
            found = link_mtu(name, mtu, link["mtu"], namespace)
            finding = Finding(
                id="F07",
                host=host.name,
                subject=f"network {network}",
                seen=f"the MTU of {name} in namespace {namespace} is {link['mtu']}",
                expected=str(mtu),
                cause=observed("the interface has a smaller MTU than its network"),
                impact=f"large packets on network {network} are lost",
                fix=text(found, RESTART_FIX),
                repair=found,
            )
            yield _network_case(host, network, finding)


def check_forwarding(cluster: Cluster) -> Iterator[Case]:
    """Check the neighbors and forwarding entries (FDB) for the endpoints on other hosts.

    dockerd writes them when it learns of an endpoint.
    """
    vteps = {host.name: host.vtep for host in cluster.hosts}
    for host in cluster.active:
        for name, network in host.overlay_networks:
            found = host.network_namespace(network)
            if found is None:
                continue
            namespace, state = found
            learned = set(state.get("learned", ()))
            lasting = {mac: vtep for mac, vtep in state["forwarding"].items() if mac not in learned}
            wrong: dict[str, list[Endpoint]] = {}
            for endpoint in cluster.overlays[network["id"]].unknown(host, state["neighbors"], lasting):
                wrong.setdefault(endpoint.host, []).append(endpoint)
            for other, endpoints in wrong.items():
                yield _forwarding(host, name, namespace, state, other, vteps[other], endpoints)


def _forwarding(host: HostState, network: str, namespace: str, state: Document, other: str, vtep: str, endpoints: list[Endpoint]) -> Case:
    vxlan = vxlan_of(state["links"])
    commands = []
    for endpoint in endpoints:
        commands.append(("ip", "neighbor", "replace", endpoint.address, "lladdr", endpoint.mac, "dev", vxlan, "nud", "permanent"))
        commands.append(("bridge", "fdb", "replace", endpoint.mac, "dev", vxlan, "dst", vtep, "self", "permanent"))
    found = repair(*commands, namespace=namespace)
    names = _names(endpoint.container or f"the load balancer of {other}" for endpoint in endpoints)
    sent = sorted({state["forwarding"][endpoint.mac] for endpoint in endpoints if state["forwarding"].get(endpoint.mac, vtep) != vtep})
    seen = f"packets to them go to {', '.join(sent)}" if sent else "the kernel has no neighbor or forwarding entry (FDB) for them"
    finding = Finding(
        id="F106",
        host=host.name,
        subject=f"network {network}, {names} on {other}",
        seen=seen,
        expected=f"packets go to VTEP {vtep}",
        cause=observed("the kernel does not know on which node these addresses are"),
        impact=f"containers on this host do not reach {names} over network {network}",
        fix=text(found, RESTART_FIX),
        repair=found or RESTART,
    )
    causes = frozenset((PATH, SIZE))
    is_known = all(state["neighbors"].get(each.address) == each.mac and each.mac in state["forwarding"] for each in endpoints)
    if is_known and not sent:
        seen, causes = "their forwarding entries (FDB) are not permanent", frozenset()
        cause = "the kernel has learned the entries from packets, so Docker could not write its own (moby/moby#53663)"
        finding = replace(finding, seen=seen, cause=cause, impact=f"after 300 s without a packet, {finding.impact}")
    if (host.evidence.get("journal") or {}).get("peer_entry"):
        finding = replace(finding, cause='Docker reports "failed to add peer entry", as after a short loss of gossip (moby/moby#53663)')
    return Case(finding, FORWARDING, frozenset((host.name, other)), frozenset((network,)), causes)


def short_name(name: str) -> str:
    """Return the name of a container without the ID of its task: "web.1"."""
    return name if " " in name else ".".join(name.split(".")[:2])


def _names(names: Iterable[str]) -> str:
    """Return the first names, and the number of the others."""
    return list_names([short_name(name) for name in names], SHOWN)
