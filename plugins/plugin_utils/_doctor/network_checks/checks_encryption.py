# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks of encrypted networks: the IPsec states and policies that each node must have for each other one."""

from collections.abc import Iterable, Iterator
from dataclasses import replace

from ....module_utils._base.core.engine_changes import has_other_spi
from ....module_utils._cluster.membership.ipsec_address import IpsecAddress, reported_ipsec_address
from ....module_utils._diagnosis.evidence.cluster import OVERLAY, SETTLED_SECONDS, Cluster, HostState
from ..._roles.cluster_role.ipsec_addresses import RUN_READDRESS
from ..findings.cases import PATH, SIZE, TUNNEL, Case
from ..findings.model import HINT, Finding, Note, Repair, observed
from ..findings.repairs import REMOVE, RESTART, RESTART_FIX, repair, text
from ..host_checks.checks_firewall import own_rules


def check_tunnels(cluster: Cluster) -> Iterator[Case]:
    """Compare the outgoing state of each node with the incoming ones of the other node.

    The SPI is a hash of the addresses and the key (moby, libnetwork/drivers/overlay/encryption.go), so no key is needed for this. During a
    rotation, each node accepts the previous, the current and the next key.
    """
    unanswered: list[tuple[HostState, HostState, frozenset[str], int]] = []
    for host in cluster.active:
        ipsec = host.kernel.get("ipsec")
        partners = _partners(cluster, host)
        wrong = reported_ipsec_address(host.evidence)
        if wrong and wrong.is_wrong_now and partners:
            yield _other_address(host, partners, wrong)
            continue
        if not partners or ipsec is None:
            continue
        states = {(state["to"], state["spi"]) for state in ipsec["states"] if state["from"] == host.vtep}
        policies = {policy["to"]: policy["spi"] for policy in ipsec["policies"]}
        partners = {other: names for other, names in partners.items() if _sends_to(host, other)}
        missing = {other: names for other, names in partners.items() if (other.vtep, policies.get(other.vtep)) not in states}
        if missing:
            yield _missing(host, missing, everything=not ipsec["policies"] or not ipsec["states"])
        unanswered += [(host, other, names, policies[other.vtep]) for other, names in partners.items() if other not in missing]
    # a node without any state lacks the incoming ones, too
    for host, other, names, spi in unanswered:
        accepted = {state["spi"] for state in (other.kernel.get("ipsec") or {}).get("states") or () if state["from"] == host.vtep}
        if spi not in accepted and _sends_to(other, host):
            yield _not_accepted(host, other, names, bool(accepted))


def ipsec_hints(cluster: Cluster) -> Iterator[Note]:
    """Name the nodes with a wrong address for IPsec that does no harm yet."""
    for host in cluster.active:
        wrong = reported_ipsec_address(host.evidence)
        if wrong and not (wrong.is_wrong_now and _partners(cluster, host)) and (cluster.encrypted or not wrong.is_stored):
            yield Note(HINT, host.name, "IPsec", f"{wrong.reason}. {RUN_READDRESS}")


def _partners(cluster: Cluster, host: HostState) -> dict[HostState, frozenset[str]]:
    """Return the other hosts with endpoints on the same encrypted networks, and the names of these networks."""
    found: dict[HostState, frozenset[str]] = {}
    settled = host.now - SETTLED_SECONDS
    for name, network in host.overlay_networks:
        since = cluster.overlays[network["id"]].since if network["encrypted"] else {}
        if since.get(host.name, settled) >= settled:
            continue
        for other in {partner for partner, created in since.items() if created < settled} - {host.name}:
            partner = cluster.by_name[other]
            found[partner] = found.get(partner, frozenset()) | {name}
    return found


def _sends_to(sender: HostState, receiver: HostState) -> bool:
    """Return whether an encrypted network has a forwarding entry for the receiver.

    Engine 29 writes and deletes the IPsec states with these entries. So if both are missing, the cause is in the gossip.
    """
    namespaces = (sender.network_namespace(network) for _name, network in sender.overlay_networks if network["encrypted"])
    return any(found is None or receiver.vtep in found[1]["forwarding"].values() for found in namespaces)


def _replace_containers(host: HostState, networks: Iterable[str]) -> Repair:
    """Remove one container on each of the networks. The swarm starts a new one.

    When a container joins an encrypted network, dockerd writes the IPsec states and policies for all other nodes on the network (moby,
    libnetwork/drivers/overlay/joinleave.go). Engine 29, and 25.0 from 25.0.13, only write them when they learn of a remote container.
    """
    if host.version >= (29,) or (25, 0, 13) <= host.version < (26,):
        return RESTART
    # Only tasks of global services ("agent.NODE.TASK") start again on the same node. Others could lose their local volumes.
    tasks = [container for container in host.evidence["containers"] if container["task"]]
    global_tasks = [task for task in tasks if not task["name"].split(".")[1].isdigit()]
    chosen = []
    for network in sorted(networks):
        container_id = next((task["id"] for task in global_tasks if network in task["networks"]), "")
        if not container_id:
            return RESTART
        chosen.append(container_id)
    commands = [(*REMOVE, container_id) for container_id in dict.fromkeys(chosen)]
    return repair(*commands) or RESTART


def _missing(host: HostState, missing: dict[HostState, frozenset[str]], everything: bool) -> Case:
    names = frozenset(name for networks in missing.values() for name in networks)
    others = sorted(other.name for other in missing)
    change = _replace_containers(host, names)
    impact = "packets leave this node in cleartext, and the other nodes drop them"
    if own_rules(host).get("drops_cleartext"):
        impact = "tasks do not reach these nodes, because the guard drops what would leave in cleartext"
    finding = Finding(
        id="F73" if everything else "F71",
        host=host.name,
        subject=f"IPsec for network {', '.join(sorted(names))}",
        seen=f"the kernel has no IPsec state or policy for packets to {', '.join(others)}",
        expected="one policy and one outgoing state for each node on the network",
        cause=observed("the kernel has no IPsec states or no policies at all" if everything else "the kernel cannot encrypt these packets"),
        impact=impact,
        fix=text(change, RESTART_FIX),
        repair=change,
        may_interrupt=not own_rules(host).get("drops_cleartext"),
    )
    scopes = tuple(frozenset((host.name, other)) for other in others)
    return Case(finding, TUNNEL, frozenset((host.name,)), names, frozenset((PATH, SIZE, TUNNEL)), scopes)


def _other_address(host: HostState, partners: dict[HostState, frozenset[str]], wrong: IpsecAddress) -> Case:
    """A restart alone does not help: Docker would choose the same address again."""
    names = frozenset(name for networks in partners.values() for name in networks)
    finding = Finding(
        id="F71",
        host=host.name,
        subject=f"IPsec for network {', '.join(sorted(names))}",
        seen=f"its IPsec policies have the source {wrong.now}",
        expected=f"its advertised address {wrong.advertised}",
        cause="Docker has taken this address from the route to the manager that the node called when it joined",
        impact="its tasks do not reach other nodes on encrypted networks",
        fix=f"{RUN_READDRESS}. It stores the right address, and restarts Docker on this node",
    )
    scopes = tuple(frozenset((host.name, other.name)) for other in partners)
    return Case(finding, TUNNEL, frozenset((host.name,)), names, frozenset((PATH, SIZE, TUNNEL)), scopes, proven=True)


def _not_accepted(host: HostState, other: HostState, names: frozenset[str], has_states: bool) -> Case:
    change = _replace_containers(other, names)
    finding = Finding(
        id="F47" if has_states else "F72",
        host=other.name,
        subject=f"IPsec for network {', '.join(sorted(names))}",
        seen=f"the kernel has no IPsec state for packets from {host.name}" + (" with its current key" if has_states else ""),
        expected="three incoming states for each node on the network: the previous, the current and the next key",
        cause=observed("the kernel cannot decrypt these packets"),
        impact=f"this node drops all packets of the network from {host.name}",
        fix=text(change, RESTART_FIX),
        repair=change,
    )
    if has_states and has_other_spi(host.engine["version"]) != has_other_spi(other.engine["version"]):
        cause = f"Docker {host.engine['version']} and {other.engine['version']} derive different IPsec states from the same key"
        finding = replace(finding, id="F50", cause=cause, fix="Upgrade Docker to 29.2.1 or newer", repair=None)
    # all encrypted networks between two nodes share the states
    closes = (host.name, OVERLAY, min(names), other.name)
    return Case(finding, TUNNEL, frozenset((host.name, other.name)), names, frozenset((PATH, SIZE)), closes=closes)
