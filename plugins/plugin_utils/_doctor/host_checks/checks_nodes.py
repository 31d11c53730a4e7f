# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks of the hosts as nodes of the swarm."""

from collections.abc import Iterator, Mapping

from ....module_utils._base.core.values import host_part
from ....module_utils._cluster.membership import problems
from ....module_utils._cluster.nodes.stale import stale_nodes
from ....module_utils._diagnosis.evidence.cluster import Cluster, HostState
from ....module_utils._hosts.daemon.data_folder import stranded_problem
from ..._members import reported
from ..._members import states as compare_hosts
from ..._members.old_nodes import old_managers
from ..findings.cases import ESP, EVERYTHING, GOSSIP, NETWORK, NODE, TASKS, UNDERLAY, Case
from ..findings.model import UNKNOWN, Finding, Repair, observed
from ..findings.repairs import RESTART, RESTART_FIX
from .checks_engines import LOST, NO_LEADER
from .checks_routes import behind_nat, with_owner

RECENT_SECONDS, MANY_MESSAGES = 120.0, 5
HEARTBEAT_SECONDS = 15.0
"""Three heartbeats, after which a manager marks a node as down."""
STARTED_SECONDS = 60.0
"""An Engine that has started more recently can still register."""
STATES: Mapping[str, str] = {
    problems.HALF_JOINED: "F01",
    problems.LOCKED: "F42",
    problems.CERTIFICATE_EXPIRED: "F41",
    problems.FAILED: "F102",
    problems.QUORUM_LOST: "F40",
    problems.LEADERLESS: "F40",
    compare_hosts.IN_ANOTHER_SWARM: "F113",
    compare_hosts.MANAGERS_UNREACHABLE: "F40",
    compare_hosts.REMOVED: "F113",
    compare_hosts.CLONED_IDENTITY: "F44",
    compare_hosts.ISOLATED: "F40",
    compare_hosts.CLOCK_SKEWED: "F14",
    compare_hosts.DOWN_DUPLICATE: "F43",
    compare_hosts.ADDRESS_UNREACHABLE: "F10",
    compare_hosts.ADDRESS_GONE: "F12",
}
"""The ID of each problem of a host in its swarm (docs/diagnosis/findings.md)."""
IMPACTS: Mapping[str, str] = {
    "F10": "other nodes cannot reach this node",
    "F12": "other nodes cannot reach this node",
    "F14": "certificates can be invalid on this host, so that it cannot join or stay in the swarm",
    "F40": NO_LEADER,
    "F43": "the old node stays in the list of nodes",
    "F44": "the tasks of these hosts are restarted again and again",
}
OLD_VOTE = "the old node raises the majority but never votes, so fewer managers can fail"
SEEN: Mapping[str, str] = {
    "F10": "its address is not in the network of the other nodes",
    "F12": "it uses a wrong address",
    "F14": "its clock is wrong",
    "F40": "it reaches no leader",
    "F41": "its certificate is not valid",
    "F42": "the manager is locked",
    "F43": "the managers still list an old node of this host",
    "F44": "these hosts are the same node",
}
HOST_ONLY = frozenset((compare_hosts.CLOCK_SKEWED, compare_hosts.DOWN_DUPLICATE))
"""Problems that do not stop the traffic of a host."""


def check_members(cluster: Cluster) -> Iterator[Case]:
    """Report hosts that are in no swarm, although others are. If one was the only manager, the others reach no manager."""
    managers = {host_part(address) for host in cluster.active for address in host.membership.get("managers") or ()}
    if not cluster.active:
        return
    for host in cluster.hosts:
        if host.engine.get("error") or host.membership.get("state") != "inactive":
            continue
        lost = bool(managers) and managers.issubset((host.evidence.get("addresses") or {"addresses": ()})["addresses"])
        cause = "it has left the swarm, or has not joined it yet"
        fix = "It was the only manager, so run the playbook restore" if lost else "Run the playbook site, with which the host joins"
        left = (host.evidence.get("settings") or {}).get("left_state")
        if left:
            stranded = stranded_problem(host.name, host.engine["root"], left)
            cause = stranded.reason
            fix = stranded.fix
        finding = Finding(
            id="F113",
            host=host.name,
            subject="node",
            seen="this host is in no swarm",
            expected="it is a node of the swarm",
            cause=cause,
            impact=LOST,
            fix=fix,
        )
        names = {host.name, str(host.membership.get("hostname") or host.name), *(other.name for other in cluster.active if lost)}
        scopes = tuple(frozenset((name,)) for name in sorted(names))
        causes = EVERYTHING if lost else EVERYTHING - {NETWORK, TASKS}
        yield Case(finding, NODE, frozenset((host.name,)), causes=causes, scopes=scopes)


def check_isolation(cluster: Cluster) -> Iterator[Case]:
    """Report managers that reach no leader, although others do. A closed port can explain it."""
    yield from check_membership(cluster, isolated=True)


def check_membership(cluster: Cluster, isolated: bool = False) -> Iterator[Case]:
    """Report what the comparison of hosts also finds before each change of the swarm: only `isolated` managers, or all others."""
    members = [
        reported.read_host({"name": host.name, "info": host.evidence, "manager": host.membership.get("role") == "manager"})
        for host in cluster.hosts
        if host.evidence.get("host") and not host.engine.get("error")
    ]
    known = {node["id"] for node in cluster.nodes}
    # managers refuse the connection of a removed node, which then looks like one that joins
    rejected = {member.name: member for member in members if known and member.membership.node_id and member.membership.node_id not in known}
    compared = reported.ReportedCluster(tuple(members), cluster.live, cluster.nodes)
    with_old_vote = set(old_managers(compared).values())
    translated = {host.name for host in behind_nat(cluster)}
    for found in compare_hosts.findings(compared):
        if found.state == problems.HALF_JOINED and found.host in rejected:
            found = compare_hosts.removed(rejected[found.host])
        identity = STATES.get(found.state)
        if identity is None or (found.state == compare_hosts.ISOLATED) is not isolated:
            continue
        if found.state == compare_hosts.ADDRESS_GONE and found.host in translated:
            continue
        names = tuple(found.host.split(", "))
        cause = found.reason[:1].lower() + found.reason[1:]
        impact = IMPACTS.get(identity, LOST)
        if found.state == compare_hosts.DOWN_DUPLICATE and found.host in with_old_vote:
            impact = OLD_VOTE
        elif found.state == problems.FAILED and not cluster.live:
            impact = NO_LEADER
        finding = Finding(
            id=identity,
            host=found.host,
            subject="node",
            seen=SEEN.get(identity, "it does not work as a node of this swarm"),
            expected="the host is a working node of the swarm",
            cause=cause,
            impact=impact,
            fix=found.fix,
        )
        causes = frozenset((ESP,)) if found.state in HOST_ONLY else EVERYTHING
        case = Case(finding, NODE, frozenset(names), causes=causes, scopes=tuple(frozenset((name,)) for name in names))
        yield with_owner(cluster, case) if found.state == compare_hosts.ADDRESS_GONE else case


def check_nodes(cluster: Cluster) -> Iterator[Case]:
    """Report nodes that the managers list as down or unknown."""
    managers = [cluster.host_name(node["id"]) for node in cluster.nodes if node["role"] == "manager"]
    stale = stale_nodes(cluster.nodes, cluster.by_node)
    for node in cluster.nodes:
        # check_membership reports the stale ones
        if node["state"] == "ready" or node["id"] in stale:
            continue
        name = cluster.host_name(node["id"])
        cause, fix, change = _why_down(cluster.by_node.get(node["id"]), node["id"])
        seen, impact = f"the managers list the node as {node['state']}", "its tasks were started on other nodes"
        finding = Finding("F45", name, "node", seen, "ready", cause, impact, fix, change)
        # a problem between the node and a manager explains it, too
        yield Case(finding, NODE, frozenset((name, *managers)), causes=UNDERLAY, scopes=(frozenset((name,)),), candidates=(name,))


def _why_down(host: HostState | None, node: str) -> tuple[str, str, Repair | None]:
    """Return the cause, the fix and the repair. A manager can mark a node as down while it registers, and then never corrects that."""
    if host is None or not host.active:
        fix = f"Start the host, or add it to the inventory. If it is gone for good, run the playbook remove_node (removal_node={node})"
        return f"{UNKNOWN}. No host of this run works as this node", fix, None
    answered = (host.evidence.get("details") or {}).get("answered")
    started = (((host.evidence.get("units") or {}).get("docker") or {}).get("uptime") or STARTED_SECONDS) >= STARTED_SECONDS
    if started and (host.membership.get("live_manager") or (answered is not None and answered < HEARTBEAT_SECONDS)):
        return "its Engine is connected to a manager and gets answers, but the managers have not set the node ready", RESTART_FIX, RESTART
    fix = "Read `journalctl -u docker` on the node and on the leader"
    return f"{UNKNOWN}. Its Engine runs, and the doctor has seen no answer of a manager to it", fix, None


def check_hostnames(cluster: Cluster) -> Iterator[Case]:
    """Report working nodes with the same hostname."""
    names: dict[str, list[str]] = {}
    for node in cluster.nodes:
        if node["state"] == "ready":
            names.setdefault(node["hostname"], []).append(cluster.host_name(node["id"]))
    for hostname, hosts in names.items():
        # usually the other name was copied from the host with this name
        wrong = [host for host in sorted(hosts) if host != hostname][-1:]
        if len(hosts) > 1 and wrong:
            finding = Finding(
                id="F43",
                host=wrong[0],
                subject="hostname",
                seen=f"{', '.join(sorted(hosts))} have the hostname {hostname}",
                expected="each node has its own hostname",
                cause="Docker does not refuse a node with the hostname of another one",
                impact="placement constraints with node.hostname select several nodes",
                fix="Run `hostnamectl set-hostname NAME` on this host, restart Docker, and run site, so that pins follow the new name",
            )
            yield Case(finding, NODE, frozenset(hosts))


def check_gossip_keys(cluster: Cluster) -> Iterator[Case]:
    """Report gossip that a node cannot decrypt, in the last minutes."""
    for host in cluster.active:
        found = (host.evidence.get("journal") or {}).get("gossip_key")
        if not found or found["count"] < MANY_MESSAGES or host.evidence["clock"] - found["last"] > RECENT_SECONDS:
            continue
        senders = sorted({value.partition(":")[0] for value in found["values"]})
        names = (
            ", ".join(cluster.by_address[sender].name if sender in cluster.by_address else sender for sender in senders) or "other hosts"
        )
        finding = Finding(
            id="F47",
            host=host.name,
            subject="7946/udp",
            seen=f"{found['count']} messages from {names} in the last hour could not be decrypted",
            expected="all nodes have the same keys",
            cause=observed("the sender uses none of the keys of this node"),
            impact="this node does not learn of tasks on the sender",
            fix=f"If {names} is a node of this swarm, restart Docker there. Otherwise close port 7946 for it",
        )
        yield Case(finding, NODE, frozenset((host.name,)), causes=frozenset((GOSSIP,)))
