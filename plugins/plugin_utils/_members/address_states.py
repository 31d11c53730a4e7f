# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Nodes with wrong addresses. Each fix names the playbook that accepts the swarm in this state."""

from collections.abc import Iterator

from ...module_utils._cluster.membership.address_checks import READDRESS, address_differences, knows_a_manager
from ...module_utils._cluster.membership.problems import DEMOTE_FIRST, RECOVER_FIRST, HostProblem
from .reported import ReportedCluster, ReportedHost

DIFFERS = "address_differs"
UNREACHABLE = "address_unreachable"
GONE = "address_gone"
RUN_READDRESS = "Run the playbook readdress"

ON_EVERY_HOST = ("lo", "docker0", "docker_gwbridge")
"""Interfaces that exist on every host. Packets to their addresses never leave the host."""


def wrong_addresses(host: ReportedHost, cluster: ReportedCluster) -> Iterator[HostProblem]:
    """Compare the addresses that a node has stored with the interfaces of its host, the inventory and the other hosts."""
    if not host.member or not host.membership.node_addr:
        return
    if host.address_here is False:
        yield _gone(host, cluster)
        return
    known = [address for _id, address in host.membership.managers]
    if host.manager_addr_here is False:
        # a restore or a forced new cluster does not change the address in Raft (docker/for-linux#523)
        reason = (
            f"the swarm lists this manager at {host.manager_addr}, but its host does not have this address. Other nodes would not find it"
        )
        again = "Move it to the group swarm_workers, and run the playbook site with `--tags nodes`. Then move it back, and run site"
        yield HostProblem(GONE, host.name, reason, RUN_READDRESS if cluster.is_only_manager(host) else again)
    elif host.membership.role == "worker" and host.membership.node_id in cluster.ids and not knows_a_manager(known, cluster.raft):
        reason = f"this node looks for its managers at {', '.join(known)}, but they are at {', '.join(cluster.raft)}"
        yield HostProblem(GONE, host.name, reason, RUN_READDRESS)
    elif host.membership.state == "active":
        yield from _other_address(host, cluster)


def _gone(host: ReportedHost, cluster: ReportedCluster) -> HostProblem:
    reason = f"this node advertises {host.membership.node_addr}, but its host no longer has this address{_seen(host, cluster)}"
    again = "Add the address to the host again, or start its interface. If the host has a new address"
    after = ""
    owner = cluster.owner_of(host.membership.node_addr)
    if owner:
        reason = f"this node advertises {host.membership.node_addr}, which is an address of {owner.name}{_seen(host, cluster)}"
        again = "If the host has an address of its own"
    if owner and owner.membership.node_addr == host.membership.node_addr:
        after = f". Then restart Docker on {owner.name}, which the other nodes drop from their gossip for a node with its address"
    if host.membership.role == "manager" and not cluster.live_manager and not cluster.is_only_manager(host):
        return HostProblem(GONE, host.name, reason, f"{again}, and too few managers have their old one for a majority: {RECOVER_FIRST}")
    return HostProblem(GONE, host.name, reason, f"{again}, set it in the inventory, and run the playbook readdress{after}")


def _other_address(host: ReportedHost, cluster: ReportedCluster) -> Iterator[HostProblem]:
    address = host.membership.node_addr
    others = [other.name for other in cluster.advertisers.get(address, ()) if other is not host and other.address_here is not False]
    if host.interface in ON_EVERY_HOST or others:
        cause = f"{', '.join(others)} advertises it, too" if others else f"every host has its own {host.interface}"
        reason = f"this node advertises {address}, but other nodes cannot reach it there, because {cause}{_seen(host, cluster)}"
        requested = f" ({host.requested.advertise_addr})" if host.requested.advertise_addr else ""
        fix = f"Correct its swarm_address{requested}, then run the playbook readdress"
        yield HostProblem(UNREACHABLE, host.name, reason, fix + _few_managers(host))
        return
    differences = address_differences(host.requested, host.membership, host.interfaces)
    if differences:
        reason = f"the addresses of this node differ from the inventory: {', '.join(str(difference) for difference in differences)}"
        yield HostProblem(DIFFERS, host.name, reason, READDRESS + _few_managers(host))


def _few_managers(host: ReportedHost) -> str:
    """Return what readdress needs for a manager that cannot leave the swarm."""
    hints = {
        1: ". For the only manager, add `-e readdress_allow_interruption=true`: Docker restarts on the nodes",
        2: f". With two managers, it needs a step before: {DEMOTE_FIRST}",
    }
    return hints.get(len(host.membership.managers), "") if host.membership.role == "manager" else ""


def _seen(host: ReportedHost, cluster: ReportedCluster) -> str:
    source = cluster.sources.get(host.membership.node_id, "")
    return f". The managers see connections from {source}" if source not in ("", "0.0.0.0", host.membership.node_addr) else ""
