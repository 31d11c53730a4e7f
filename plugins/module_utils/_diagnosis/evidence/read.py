# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Collects everything that a diagnosis needs from one host, as a plain document. Changes nothing."""

from __future__ import annotations

import os
import time
from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from dataclasses import asdict
from typing import Any

from ..._base.core.context import DiagnosisContext
from ..._base.core.errors import EngineError, EngineUnreachable, MissingLibrary, NoLeader, SwarmError
from ..._base.core.values import host_part
from ..._base.engine.plain import reading_engine
from ..._base.kernel import netlink
from ..._base.kernel.mounted_namespaces import namespace_names, overlay_namespaces, read_links
from ..._base.kernel.namespaces import has_namespace
from ..._base.kernel.ports import listening, listens, programs
from ..._base.system.distribution import lacks_apparmor_parser
from ..._base.system.docker_process import read_unrepaired
from ..._base.system.host import Host
from ..._cluster.membership.ports import DATA_PATH_PORT, GOSSIP_PORT
from ..._cluster.membership.read_files import read_cluster_files
from ..._cluster.nodes.model import WINDOWS
from ..._firewall.read_backend import firewall_hints
from ..._hosts.daemon.read_data_folder import stranded_folder
from ..._hosts.daemon.read_updates import read_updates
from ..._hosts.floating_addresses.read import read_floating
from ..._hosts.settings.read import files_against_forwarding
from ..._networks.definitions.read_allocation import read_reason
from ..._networks.definitions.read_host_addresses import host_addresses
from ..._operations.job_timers.read_timers import running_schedules
from ..._operations.swarm.read import read_cluster
from .cluster import DEFAULT_ROUTE, HostState, addresses_of
from .namespaces import CONTAINER, overlay_of
from .read_activity import Watch
from .read_attempts import read_udp_flows
from .read_backups import read_backups
from .read_disks import DATA_ROOT, read_disks
from .read_engine import Answers, read_containers, read_engine, read_networks, read_stacked
from .read_firewall import HostRules, Swarm, judge_firewall, published_ports, read_host_rules, read_installed
from .read_flows import read_flows
from .read_host import read_journal, read_kernel, read_rejoin, read_rules, read_settings, read_units, reverse_path_drops, uptime
from .read_mounts import FileSystems
from .read_namespaces import kinds_of, read_denied, read_namespaces
from .read_network_state import read_drops
from .read_own_rules import read_own_rules
from .read_swarm import read_swarm
from .read_tasks import read_ended, read_troubled, read_volumes
from .send_packets import esp_seen, gateway_answers, next_peers, ping_networks, reach, resolve_services, send_esp
from .send_queries import ask_resolvers
from .send_requests import request_ports, targets

Shown = dict[str, Any]


def read_evidence(params: Mapping[str, Any]) -> Shown:
    """Return the evidence of this host.

    The Engine can be stopped, and the host can be in no swarm. The document then has the parts that exist. `unread` has the reason for
    each part that cannot be read. Raises SwarmError if the user is not root.
    """
    if os.geteuid() != 0:
        raise SwarmError("Only root can read network namespaces. Run the task with `become: true`.")
    host = Host(timeout=30.0)
    clock, began, dropped = time.time(), time.monotonic(), reverse_path_drops()
    evidence: Shown = {"clock": clock, "uptime": uptime(), "units": read_units(host), "networks": {}, "containers": [], "swarm": None}
    evidence["unread"] = {} if "docker" in evidence["units"] else {"docker.service": "systemd does not list it"}
    drops = read_drops(host) if DiagnosisContext.of(params).details else Counter()
    mounted, systems = read_links(namespace_names()), FileSystems()
    watch = Watch(DiagnosisContext.of(params).watch, evidence["unread"])
    try:
        if evidence["units"].get("docker", {}).get("stopped"):
            raise EngineUnreachable("The process dockerd is stopped (SIGSTOP).")
        engine = Answers(reading_engine(params))
        evidence.update(_from_engine(engine, params, overlay_namespaces(mounted), systems, clock, evidence["unread"]))
        watch.begin(engine)
    except (EngineUnreachable, EngineError, MissingLibrary) as error:
        evidence.update(_without_engine(error))
    evidence["disks"] = read_disks(evidence["engine"].get("root") or DATA_ROOT)
    evidence["full"] = systems.full
    evidence["backups"] = read_backups(clock, {container["service"] for container in evidence["containers"]})
    evidence["job_timers"] = running_schedules(host)
    evidence.update(read_journal(host, evidence["unread"]))
    evidence["settings"] = {**read_settings(host), "left_state": stranded_folder(host, str(evidence["engine"].get("root") or ""))}
    evidence["settings"]["against_forwarding"] = files_against_forwarding(host)
    evidence["settings"]["firewall_hints"] = list(firewall_hints(host))
    evidence["settings"]["lacks_apparmor"] = lacks_apparmor_parser(host)
    evidence["updates"] = asdict(read_updates(host))
    evidence["stacked_labels"] = read_stacked(evidence["containers"])
    evidence["listening"] = [*listening()]
    evidence["gossip_holder"] = "" if listens("dockerd", GOSSIP_PORT) else programs().get(f"{GOSSIP_PORT}/tcp", "")
    evidence["unrepaired"] = [fault for faults in read_unrepaired(host).values() for fault in faults]
    evidence["rejoin"] = read_rejoin(host, evidence)
    evidence["floating"] = read_floating(host)
    rules = read_host_rules(host, host.has("iptables-save"), netlink.nftables_chains())._replace(installed=read_installed(host))
    evidence.update(_from_kernel(host, evidence, rules, kinds_of(mounted, evidence["networks"]), params["peers"]))
    evidence.update(_from_requests(evidence))
    evidence["kernel"]["reverse_path_drops"] = reverse_path_drops() - dropped
    if DiagnosisContext.of(params).details:
        from .read_details import read_details

        evidence["details"] = {**read_details(host, evidence), "drops": dict(read_drops(host) - drops)}
    evidence["allocation_errors"] = _allocation_errors(evidence["swarm"] or {})
    evidence["udp_flows"] = _udp_flows(evidence)
    evidence["activities"] = [asdict(activity) for activity in watch.finish(DiagnosisContext.of(params).repeat)]
    evidence.update(ask_resolvers(host, evidence))
    evidence["flows"] = read_flows(evidence, rules)
    evidence["seconds"] = round(time.monotonic() - began, 1)
    return evidence


def _from_engine(
    engine: Any, params: Mapping[str, Any], vnis: Collection[int], systems: FileSystems, clock: float, unread: dict[str, str]
) -> Shown:
    found = read_cluster(engine, (), params.get("reference_clock"), settled=False)
    found["engine"] = {**read_engine(engine), "error": ""}
    found["containers"] = read_containers(engine, systems)
    found["networks"] = read_networks(engine, vnis, found["containers"])
    found["ended"] = read_ended(engine, systems, clock)
    found["troubled"] = read_troubled(engine, clock)
    found["addresses"] = host_addresses(engine)
    if found["membership"]["live_manager"]:
        try:
            found["swarm"] = read_swarm(engine, clock)
        except NoLeader as error:
            found["membership"]["error"] = str(error)
    try:
        found["volumes"] = read_volumes(engine, systems)
    except (EngineError, EngineUnreachable) as error:
        # the Engine asks each volume plugin, and one that hangs does not stop anything else
        unread["volumes"] = str(error)
    return found


def _without_engine(error: SwarmError) -> Shown:
    """Return the membership from the files of the Engine. `error` is why it does not answer."""
    return {**read_cluster_files(error), "engine": {"error": str(error)}, "addresses": None}


def _from_kernel(host: Host, evidence: Shown, rules: HostRules, kinds: Mapping[str, str], inventory_peers: Sequence[str]) -> Shown:
    """Return the state of the kernel, and the answers of the other nodes."""
    membership, networks = evidence["membership"], evidence["networks"]
    own = str(membership.get("data_path_addr") or membership.get("node_addr") or "")
    gossip = {address for network in networks.values() for address in network["peers"].values()}
    managers = {host_part(address) for address in membership.get("managers") or ()}
    swarm_nodes = (evidence["swarm"] or {"nodes": ()})["nodes"]
    nodes = {node["address"] for node in swarm_nodes if node["address"]}
    windows = {node["address"] for node in swarm_nodes if node["os"] == WINDOWS}
    known = set(inventory_peers) | gossip | managers | nodes
    peers = next_peers(known - {membership.get("node_addr")} - windows, own)
    sent = send_esp(peers) if own else None
    overlay_addresses = {address for network in networks.values() if network["driver"] == "overlay" for address in network["endpoints"]}
    has_iptables = host.has("iptables-save")
    uses_nftables = str(evidence["engine"].get("firewall") or "").startswith("nftables")
    namespaces = read_namespaces(host, kinds, overlay_addresses, has_iptables, uses_nftables)
    kernel = {**read_kernel(peers, HostState("", evidence, 0.0).gwbridge), "rules": read_rules(evidence["unread"])}
    overlays = {name: network for name, network in networks.items() if network["driver"] == "overlay"}
    records = resolve_services(overlays, namespaces, evidence["swarm"])
    pings = ping_networks(overlays, namespaces)
    if has_iptables:
        # Docker has no rules there, so they are read only if packets are lost
        lossy = dict.fromkeys(ping["network"] for ping in pings if not ping["full"])
        for network_name in lossy:
            name = overlay_of(networks[network_name], namespaces)
            if name:
                namespaces[name]["denied"] = read_denied(host, name)
    reached = reach(peers, managers) if own else {}
    return {
        "namespaces": namespaces,
        "unread_namespaces": [name for name in kinds if name not in namespaces and kinds[name] != CONTAINER and has_namespace(name)],
        "kernel": kernel,
        "firewall": judge_firewall(rules, _swarm(evidence, kernel, namespaces, own, peers)),
        "own_rules": read_own_rules(host, any(network["encrypted"] for network in overlays.values())),
        "reach": reached,
        "pings": pings,
        "dns": records,
        "esp": {"sent": sent, "to": peers, "read": time.time(), "seen": esp_seen(peers, own) if own and ":" not in own else None},
    }


def _from_requests(evidence: Shown) -> Shown:
    """Return the answers of the published ports and of the gateway."""
    own = str(evidence["membership"].get("node_addr") or "")
    if ":" in own:
        evidence["unread"]["published ports"] = "the routing mesh needs IPv4, and this node has an IPv6 address"
    wanted = targets(evidence, evidence["namespaces"], own) if own and ":" not in own else ()
    answers = request_ports(wanted, evidence["unread"])
    gateway = gateway_answers(evidence["kernel"]["routes"].get(DEFAULT_ROUTE, ""))
    return {"requests": answers, "gateway_answers": gateway}


def _allocation_errors(swarm: Shown) -> dict[str, str]:
    """Return what this manager has logged about each overlay network that is not allocated, by its ID."""
    errors = {}
    for network in swarm.get("networks", ()):
        if network["driver"] in ("", "overlay") and not (network["subnets"] and network["vnis"]):
            errors[network["id"]] = read_reason(network["id"])
    return errors


def _udp_flows(evidence: Shown) -> list[Shown]:
    """Return where the kernel sends the datagrams for the published ports."""
    ports = published_ports(evidence["networks"].values(), evidence["containers"])
    try:
        return [asdict(flow) for flow in read_udp_flows(ports)] if ports else []
    except OSError as error:
        evidence["unread"]["senders to published UDP ports"] = str(error)
        return []


def _swarm(evidence: Shown, kernel: Shown, namespaces: Shown, own: str, peers: Collection[str]) -> Swarm:
    """Return what the firewall of this host must let pass."""
    networks = evidence["networks"].values()
    links = kernel["links"]
    interface = _interface_with(own, links)
    node = str(evidence["membership"].get("node_addr") or own)
    # the rules for IPv6 are in ip6tables, which is not read
    encrypted = [network for network in networks if ":" not in own and network["encrypted"] and _is_here(network, namespaces)]
    overlays = [namespaces.get(overlay_of(network, namespaces)) for network in networks]
    vxlans = [link for state in overlays if state for link in state["links"].values() if link["kind"] == "vxlan"]
    ports = [link["port"] for link in vxlans]
    bridge = HostState("", evidence, 0.0).gwbridge
    gateway = next((address for address in addresses_of(links.get(bridge, {})) if ":" not in address), "")
    # of several subnets, Docker sets up each one with its rules only for its first endpoint
    vnis = {vni for network in encrypted for vni in {link["vni"] for link in vxlans}.intersection(network["vnis"]) or network["vnis"]}
    return Swarm(
        address=own,
        interface=interface,
        peers=list(peers),
        data_path_port=max(ports, key=ports.count, default=DATA_PATH_PORT),
        manager=evidence["membership"].get("role") == "manager",
        published=published_ports(networks, evidence["containers"]),
        encrypted=vnis,
        gateway=gateway,
        bridge=bridge,
        gossip=(node, _interface_with(node, links)),
        all_addresses=[address for link in links.values() for address in addresses_of(link)],
    )


def _interface_with(address: str, links: Shown) -> str:
    return next((name for name, link in links.items() if address in addresses_of(link)), "")


def _is_here(network: Mapping[str, Any], namespaces: Mapping[str, Any]) -> bool:
    return bool(network["endpoints"] or overlay_of(network, namespaces))
