# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Problems that only a comparison shows: of all hosts of a play with each other, and with the nodes that the swarm lists."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from ...module_utils._base.core.values import host_part
from ...module_utils._cluster.membership.certificate import BACKDATED
from ...module_utils._cluster.membership.model import majority
from ...module_utils._cluster.membership.problems import (
    FAILED,
    HALF_JOINED,
    KEEP_CLUSTER,
    LEADERLESS,
    LEAVE,
    LOCKED,
    QUORUM_LOST,
    RECOVER,
    START_MANAGERS,
    HostProblem,
    damaged_state,
    leaderless,
    own_problem,
)
from ...module_utils._cluster.nodes.stale import removal_advice
from . import address_states
from .old_nodes import managers_without_vote, old_managers, successors
from .reported import CLOCK_WARNING, ReportedCluster, ReportedHost, read_host

IN_ANOTHER_SWARM = "in_another_swarm"
MANAGERS_UNREACHABLE = "managers_unreachable"
REMOVED = "removed"
CLONED_IDENTITY = "cloned_identity"
ISOLATED = "isolated"
CLOCK_SKEWED = "clock_skewed"
DOWN_DUPLICATE = "down_duplicate"
ADDRESS_DIFFERS, ADDRESS_UNREACHABLE, ADDRESS_GONE = address_states.DIFFERS, address_states.UNREACHABLE, address_states.GONE

CLOCK_LIMIT = BACKDATED
"""Seconds of difference for an error. A new certificate is valid from one hour before its creation. On a host that is further behind, it is
not valid yet. On a host that is further ahead, a certificate with the shortest lifetime, one hour, has already expired."""

_WITHOUT_ADDRESS = (HALF_JOINED, FAILED, ISOLATED, QUORUM_LOST, LEADERLESS)
"""The states of a node that follow from an address that is gone. Their fixes would not help."""


def findings(cluster: ReportedCluster, ignored: Sequence[str] = (), demoted: Collection[str] = ()) -> tuple[HostProblem, ...]:
    """Return all problems of the hosts. Those with an `ignored` state are warnings. The run demotes the nodes in `demoted`."""
    # if two hosts are the same node, the address in the list of nodes changes between the two
    cloned = {host.name for hosts in _hosts_with_same_id(cluster).values() for host in hosts}
    unique = [host for host in cluster.hosts if host.name not in cloned]
    addresses = [finding for host in unique for finding in address_states.wrong_addresses(host, cluster)]
    gone = {finding.host for finding in addresses if finding.state == ADDRESS_GONE and ADDRESS_GONE not in ignored}
    own = (*_managers_without_leader(cluster), *_own_problems(cluster))
    found = (
        *_manager_of_other_swarm(cluster),
        *(finding for finding in own if finding.host not in gone or finding.state not in _WITHOUT_ADDRESS),
        *_members_of_other_swarms(cluster),
        *_incomplete_restores(cluster),
        *_cloned_hosts(cluster),
        *_wrong_clocks(cluster),
        *addresses,
        *_duplicate_nodes(cluster, demoted),
    )
    return tuple(replace(finding, warning=finding.warning or finding.state in ignored) for finding in found)


def hosts_of_other_swarms(cluster: ReportedCluster) -> tuple[HostProblem, ...]:
    """Return only the problems of hosts that are not in the swarm of the others."""
    return (*_manager_of_other_swarm(cluster), *_members_of_other_swarms(cluster))


def unlockable(cluster: ReportedCluster) -> tuple[str, ...]:
    """Return the locked managers with a known unlock key: from a live manager of the same swarm, otherwise from the user."""
    live = cluster.live_manager
    locked = [host for host in cluster.hosts if host.membership.state == "locked"]
    if live is None:
        return tuple(host.name for host in locked) if cluster.unlock_key else ()
    return tuple(host.name for host in locked if not host.swarm or host.swarm == live.swarm)


def _manager_of_other_swarm(cluster: ReportedCluster) -> Iterator[HostProblem]:
    live = cluster.live_manager
    if live and not any(host.manager and host.membership.node_id in cluster.ids for host in cluster.hosts):
        reason = f"this host manages a swarm, but no host of the managers' group is in this swarm (node {live.membership.node_id})"
        fix = f"If this is your swarm, add {live.name} to the managers' group. Otherwise {LEAVE}, then run again"
        if not any(host.manager for host in cluster.hosts):
            reason = "this host manages a swarm, but no host of the managers' group takes part, so the run cannot tell which swarm it is"
            fix = "Let a host of that group run the role, too, and run again"
        yield HostProblem(IN_ANOTHER_SWARM, live.name, reason, fix)


def _incomplete_restores(cluster: ReportedCluster) -> Iterator[HostProblem]:
    for host in cluster.hosts:
        if host.is_restoring:
            reason = "the restore of the swarm is incomplete. No client reaches the containers of this host, which can lack their data"
            yield HostProblem(FAILED, host.name, reason, "Run the playbook restore again, or remove the swarm with the playbook reset")


def _leaderless_hosts(cluster: ReportedCluster) -> list[ReportedHost]:
    """Return the managers whose Engines run, but reach no leader."""
    return [host for host in cluster.hosts if host.membership.state == "active" and leaderless(host.membership)]


def _managers_without_leader(cluster: ReportedCluster) -> Iterator[HostProblem]:
    """Yield one problem for each swarm, not for each manager.

    None if its locked managers can be unlocked, which may restore the majority.
    """
    swarms: dict[str, list[ReportedHost]] = {}
    for host in _leaderless_hosts(cluster):
        if cluster.live_manager and host.membership.node_id in cluster.ids:
            reason = f"this manager is isolated: it reaches no leader, but {cluster.live_manager.name} does"
            fix = f"Let it reach {', '.join(address for _id, address in host.membership.managers)} over TCP"
            yield HostProblem(ISOLATED, host.name, reason, fix, warning=True)
            continue
        swarms.setdefault(host.swarm or host.name, []).append(host)
    for swarm, hosts in swarms.items():
        locked = [host.name for host in cluster.hosts if host.membership.state == "locked" and host.swarm == swarm]
        if not locked or not set(locked) <= set(unlockable(cluster)):
            workers = [host for host in cluster.hosts if host.membership.role == "worker" and host.swarm == swarm]
            yield _leaderless_swarm(hosts, locked, workers)


def _leaderless_swarm(hosts: Sequence[ReportedHost], locked: Sequence[str], workers: Sequence[ReportedHost]) -> HostProblem:
    """Return the problem of a swarm without a leader. `hosts` are its managers that answer, `locked` those that are locked."""
    managers = max((host.membership for host in hosts), key=lambda membership: len(membership.managers)).managers
    if len(managers) == 1:
        # a single manager needs no other vote, so its list lacks a demoted host that has joined Raft again
        for worker in workers:
            managers += tuple(peer for peer in worker.membership.managers if host_part(peer[1]) == worker.membership.node_addr)
    answering = {host.membership.node_addr for host in hosts}
    answering |= {host_part(address) for host in hosts for address in host.membership.answering or ()}
    missing = [address for _id, address in managers if host_part(address) not in answering]
    # the address of a reinstalled manager answers for only one of its nodes
    count = len({address for _id, address in managers}.difference(missing))
    needed = majority(len(managers))
    if count >= needed:
        reason = f"the swarm has no leader, although {count} of {len(managers)} managers answer, and a majority is {needed}"
        return HostProblem(LEADERLESS, hosts[0].name, reason, f"{KEEP_CLUSTER}. Then run again")
    reason = (
        f"the swarm has lost its majority, so it has no leader: {count} of {len(managers)} managers answer "
        f"({', '.join(host.name for host in hosts)}), and a majority is {needed}. These do not answer: {', '.join(missing)}"
    )
    silent = {host_part(address) for address in missing}
    demoted = [host.name for host in workers if host.membership.node_addr in silent]
    if len(managers) - len(demoted) < needed:
        reason += f". These demoted hosts still count as managers, and cannot vote: {', '.join(demoted)}"
        return HostProblem(QUORUM_LOST, hosts[0].name, reason, f"Run the playbook recover with `-e recover_node={hosts[0].name}`")
    unlock = f"Unlock {', '.join(locked)}. " if locked else ""
    return HostProblem(QUORUM_LOST, hosts[0].name, reason, f"{unlock}{START_MANAGERS}, then run again. {RECOVER}")


def _own_problems(cluster: ReportedCluster) -> Iterator[HostProblem]:
    """Yield the problems that the Engines of the hosts report, without those that other functions here report or that the role fixes."""
    unlocking = unlockable(cluster)
    for host in cluster.hosts:
        is_alone = cluster.is_only_manager(host)
        damaged = damaged_state(host.membership, host.name, is_alone)
        own = damaged or own_problem(host.membership, host.name, -_clock_difference(host, cluster), is_alone)
        if own is None or host in _leaderless_hosts(cluster) or (own.state == LOCKED and host.name in unlocking):
            continue
        if own.state == LOCKED and cluster.live_manager:
            # it belongs to another swarm, which _members_of_other_swarms reports
            continue
        if own.state == LOCKED:
            yield replace(own, fix="Set swarm_unlock_key, since no live manager can return the unlock key. Then run again")
        else:
            yield own


def _members_of_other_swarms(cluster: ReportedCluster) -> Iterator[HostProblem]:
    """Yield the hosts in a swarm that are not in the list of nodes, or for which there is no such list."""
    live, swarm, ids = cluster.live_manager, cluster.swarm, cluster.ids
    # without a live manager, the managers of the same swarm have a problem of their own, which is the cause
    managers_reported = not live and any(host.membership.role == "manager" and host.swarm == swarm for host in cluster.hosts)
    for host in cluster.hosts:
        if not host.member or host is live:
            continue
        if swarm and host.swarm and host.swarm != swarm:
            yield _in_another_swarm(host, f"the swarm of {live.name}" if live else "the swarm of most hosts in this run")
        elif host.membership.node_id in ids or own_problem(host.membership) or managers_reported:
            continue
        elif not live:
            yield _managers_unreachable(host, cluster.addresses)
        elif host.swarm:
            yield removed(host)
        else:
            yield _in_another_swarm(host, f"the swarm of {live.name}")


def removed(host: ReportedHost) -> HostProblem:
    """Return the problem of a host whose node is not in the list of nodes."""
    reason = f"this host was removed from the swarm (node {host.membership.node_id}), but still has its old state"
    return HostProblem(REMOVED, host.name, reason, f"{LEAVE}, then run again. The host joins as a new node")


def _in_another_swarm(host: ReportedHost, expected: str) -> HostProblem:
    reason = f"this host is in another swarm ({_node_and_managers(host)}), not in {expected}"
    return HostProblem(IN_ANOTHER_SWARM, host.name, reason, f"Check its ansible_host, or {LEAVE}, then run again")


def _managers_unreachable(host: ReportedHost, addresses: frozenset[str]) -> HostProblem:
    """Return the problem of a host whose managers do not answer.

    The host can be a healthy worker whose managers are down. So the first fix is not to leave the swarm.
    """
    managers = [host_part(address) for _id, address in host.membership.managers]
    if addresses and managers and not addresses.intersection(managers):
        reason = f"this host is in a swarm whose managers are not in the inventory ({_node_and_managers(host)})"
        fix = f"Check its ansible_host, add these managers to the inventory, or {LEAVE}, then run again"
        return HostProblem(IN_ANOTHER_SWARM, host.name, reason, fix)
    reason = f"this host is in a swarm, but none of its managers answered as a live manager ({_node_and_managers(host)})"
    fix = f"Start them, and check the managers in the inventory. Only if this swarm is lost for good, {LEAVE}, then run again"
    return HostProblem(MANAGERS_UNREACHABLE, host.name, reason, fix)


def _node_and_managers(host: ReportedHost) -> str:
    managers = ", ".join(address for _id, address in host.membership.managers) or "unknown"
    return f"node {host.membership.node_id}, managers {managers}"


def _hosts_with_same_id(cluster: ReportedCluster) -> dict[str, list[ReportedHost]]:
    """Return the hosts by node ID, for IDs that more than one host has."""
    owners: dict[str, list[ReportedHost]] = {}
    for host in cluster.hosts:
        if host.member and host.membership.node_id:
            owners.setdefault(host.membership.node_id, []).append(host)
    return {node_id: hosts for node_id, hosts in owners.items() if len(hosts) > 1}


def one_machine(names: Sequence[str], address: str) -> HostProblem:
    """Return the problem of several names in the inventory for one machine."""
    reason = f"these hosts have the same address {address}, so they are one machine"
    return HostProblem(CLONED_IDENTITY, ", ".join(names), reason, "Keep one of them in the inventory, or correct their ansible_host")


def _cloned_hosts(cluster: ReportedCluster) -> Iterator[HostProblem]:
    for node_id, hosts in _hosts_with_same_id(cluster).items():
        # a copy can advertise the address of the original, but its interfaces do not have it
        address = hosts[0].membership.node_addr
        if all(host.address_here and host.membership.node_addr == address for host in hosts):
            yield one_machine([host.name for host in hosts], address)
            continue
        reason = (
            f"these hosts are the same node ({node_id}), because one is a copy of the other's disk or of its /var/lib/docker/swarm. The "
            "swarm sees only one node, at changing addresses"
        )
        fix = (
            f"On each copy, {LEAVE}. Then restart Docker on the original, which the other nodes drop from their gossip when its copy "
            "leaves. Then run again, and the copy joins as a new node"
        )
        yield HostProblem(CLONED_IDENTITY, ", ".join(host.name for host in hosts), reason, fix)


def _clock_difference(host: ReportedHost, cluster: ReportedCluster) -> float:
    """Return how many seconds the clock of a host is ahead of the reference."""
    reference = cluster.reference
    if host.clock_offset is None or reference is None or reference.clock_offset is None:
        return 0.0
    return host.clock_offset - reference.clock_offset


def _wrong_clocks(cluster: ReportedCluster) -> Iterator[HostProblem]:
    reference = cluster.reference
    for host in cluster.hosts:
        difference = _clock_difference(host, cluster)
        if reference is None or abs(difference) < CLOCK_WARNING:
            continue
        direction = "ahead of" if difference > 0 else "behind"
        reason = f"the clock of this host is {_duration(abs(difference))} {direction} the clock of {reference.name}"
        limit = (
            "With a difference of more than one hour, the host cannot join or renew its certificate"
            if abs(difference) >= CLOCK_LIMIT
            else "Certificates tolerate a difference of one hour"
        )
        fix = f"Set the wrong clock (`chronyc makestep` or `timedatectl set-ntp true`). {limit}"
        yield HostProblem(CLOCK_SKEWED, host.name, reason, fix, warning=abs(difference) < CLOCK_LIMIT)


def _duration(seconds: float) -> str:
    for unit, name in ((86400.0, "days"), (3600.0, "h"), (60.0, "min")):
        if seconds >= 2 * unit:
            return f"{seconds / unit:.1f} {name}"
    return f"{seconds:.0f} s"


def _duplicate_nodes(cluster: ReportedCluster, demoted: Collection[str]) -> Iterator[HostProblem]:
    """Yield the old nodes of hosts that left without being removed, and join or have joined again."""
    hosts = {host.membership.node_id: host.name for host in cluster.hosts if host.member}
    hostnames = {node["id"]: str(node["hostname"]) for node in cluster.nodes}
    stale = successors(cluster)
    managers = {**old_managers(cluster), **managers_without_vote(cluster)}
    for node in cluster.nodes:
        old, new = node["id"], stale.get(node["id"])
        if new:
            name = hosts.get(new, hostnames[new])
            reason = f"this host has two nodes in the swarm: {new} is ready, and {old} is {node['state']}"
        elif old in managers:
            name = managers[old]
            reason = f"the old node {old} of this host stays in the list of nodes"
        else:
            continue
        votes = node["role"] == "manager" and node.get("reachability") != "" and old not in demoted
        if votes:
            reason += " and still counts for the majority of the managers"
        yield HostProblem(DOWN_DUPLICATE, name, reason, removal_advice(old), warning=True)


def read_cluster(hosts: Sequence[Mapping[str, Any]], manager: str, unlock_key: bool = False) -> ReportedCluster:
    """Return the hosts with the nodes that their live `manager` lists. Raises KeyError if a value is missing."""
    nodes = next((tuple(host["info"]["nodes"]) for host in hosts if host["name"] == manager), ())
    return ReportedCluster(tuple(map(read_host, hosts)), manager, nodes, unlock_key)


def compare_states(
    hosts: Sequence[Mapping[str, Any]], manager: str, ignored: Sequence[str], unlock_key: bool, demoted: Collection[str] = ()
) -> dict[str, Any]:
    """Return the problems and warnings of all hosts, and the managers that can be unlocked. Raises KeyError if a value is missing."""
    cluster = read_cluster(hosts, manager, unlock_key)
    found = findings(cluster, ignored, demoted)
    problems = [str(finding) for finding in found if not finding.warning]
    warnings = [str(finding) for finding in found if finding.warning]
    return {
        "problems": problems,
        "warnings": warnings,
        "unlock": list(unlockable(cluster)),
        "findings": [dict(vars(finding)) for finding in found],
    }
