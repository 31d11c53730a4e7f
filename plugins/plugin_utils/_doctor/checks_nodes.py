# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks of the Engines, and of the hosts as nodes of the swarm."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Any

from ...module_utils._evidence.cluster import Cluster, HostState
from ...module_utils._membership import problems
from ...module_utils._membership.addresses import host_part
from ...module_utils._nodes.windows import WINDOWS
from .._hosts import reported
from .._hosts import states as compare_hosts
from .cases import ESP, EVERYTHING, GOSSIP, NETWORK, NODE, TASKS, UNDERLAY, Case
from .model import UNKNOWN, Finding, Repair
from .repairs import RESTART, RESTART_FIX, repair, text

FULL_PERCENT = 2.0
MANY_RESTARTS, STABLE_SECONDS = 3, 600.0
TASKS_ONLY = frozenset((TASKS,))
RECENT_SECONDS, MANY_MESSAGES = 120.0, 5
HEARTBEAT_SECONDS = 15.0
"""Three heartbeats, after which a manager marks a node as down."""
START_SECONDS = 60.0
"""How long before its last message dockerd can show why it does not start."""
START_FAILURES: Mapping[str, tuple[str, str, str]] = {
    "live_restore": (
        "F38",
        "live-restore is true, which Docker does not allow in swarm mode",
        "Set `live-restore: false` in engine_daemon",
    ),
    "configuration": ("F102", "/etc/docker/daemon.json is not valid", "Correct the file. `dockerd --validate` shows the error"),
    "no_space": ("F104", "the disk is full", "Free space in /var/lib/docker and /var/lib/containerd, then start Docker"),
    "containerd": ("F103", "containerd does not answer", "Run `systemctl restart containerd docker`"),
    "address_in_use": ("F102", "another program uses an address of dockerd", "Read `journalctl -u docker`, and stop the other program"),
}
"""Why dockerd does not start, by the kind of its last message: the ID, the cause and the fix."""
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
"""The ID of each problem of a host in its swarm (docs/troubleshooting.md)."""
IMPACTS: Mapping[str, str] = {
    "F10": "other nodes cannot reach this node",
    "F12": "other nodes cannot reach this node",
    "F14": "certificates can be invalid on this host, so that it cannot join or stay in the swarm",
    "F40": "services, networks and nodes cannot be changed, and failed tasks are not replaced",
    "F43": "the old node stays in the list of nodes",
    "F44": "the tasks of these hosts are restarted again and again",
}
SEEN: Mapping[str, str] = {
    "F10": "its address is not in the network of the other nodes",
    "F12": "its address has changed",
    "F14": "its clock is wrong",
    "F40": "it reaches no leader",
    "F41": "its certificate is not valid",
    "F42": "the manager is locked",
    "F43": "the managers still list an old node of this host",
    "F44": "these hosts are the same node",
}
LOST = "the swarm cannot use this host, and its tasks are started on other nodes"
HOST_ONLY = frozenset((compare_hosts.CLOCK_SKEWED, compare_hosts.DOWN_DUPLICATE))
"""Problems that do not stop the traffic of a host."""


def check_engines(cluster: Cluster) -> Iterator[Case]:
    """Hosts that do not answer, and Engines that do not work."""
    for host in cluster.hosts:
        if host.evidence.get("error"):
            yield from _lost_host(cluster, host)
        elif host.engine.get("error"):
            yield _engine(host)
        else:
            yield from _containerd(host)
            yield from _unit(host)
            yield from _settings(host)
            yield from _restart_needed(host)
        for disk in host.evidence.get("disks") or ():
            yield from _disk(host, disk)


def _everything(host: HostState, finding: Finding) -> Case:
    return Case(finding, NODE, frozenset((host.name,)), causes=EVERYTHING)


def _lost_host(cluster: Cluster, host: HostState) -> Iterator[Case]:
    node = cluster.node_of(host) or {"state": "", "os": ""}
    ready = node["state"] == "ready"
    if ready and node.get("os") == WINDOWS:
        return
    cause, fix = "the host is down, or SSH does not reach it", "Start the host, and check its network and its ansible_host"
    if ready:
        cause, fix = "SSH does not reach it, although its Engine reports to the managers", "Check sshd, the firewall and its ansible_host"
    if not host.evidence.get("unreachable", True):
        cause, fix = "SSH works, but the module fails there", "Correct what the error names, and run again"
    impact = "the managers list its node as ready, but the doctor has not checked it" if ready else LOST
    seen = f"Ansible cannot read it: {host.evidence['error']}"
    yield _everything(host, Finding("F101", host.name, "host", seen, "the host answers", cause, impact, fix))


def _engine(host: HostState) -> Case:
    """The Engine does not answer. Its journal often shows why it does not start."""
    unit: Mapping[str, Any] = (host.evidence.get("units") or {}).get("docker") or {}
    identity, seen, cause = "F102", "the Engine does not answer", f"{UNKNOWN}. {host.engine['error']}"
    fix = "Read `journalctl -u docker`, and correct the cause. If the Engine hangs, drain the node, and run `systemctl restart docker`"
    own_repair: Repair | None = None
    if unit.get("stopped"):
        seen, cause = "the process dockerd is stopped", "it received the signal SIGSTOP"
        fix = "Run `systemctl kill --signal=SIGCONT docker`"
    elif unit and unit["active"] != "active":
        seen, cause = f"docker.service is {unit['active']} ({unit['state']})", "Docker was stopped"
        own_repair = repair(("systemctl", "start", "docker"))
        fix = "Run `systemctl start docker`"
        if unit["active"] != "inactive":
            cause, fix = "dockerd does not start", "Read the last lines of `journalctl -u docker`, correct the cause, and start Docker"
        failure = _start_failure(host) if unit["active"] != "inactive" else None
        if failure:
            identity, cause, fix = failure
            own_repair = None
    return _everything(host, Finding(identity, host.name, "Docker Engine", seen, "the Engine runs", cause, LOST, fix, own_repair))


def _start_failure(host: HostState) -> tuple[str, str, str] | None:
    journal: Mapping[str, Any] = host.evidence.get("journal") or {}
    # an older message belongs to an earlier start
    began = float((journal.get("start_failed") or {"last": 0.0})["last"]) - START_SECONDS
    known = {name: journal[name]["last"] for name in START_FAILURES if name in journal and float(journal[name]["last"]) > began}
    latest = max(known, key=lambda name: float(known[name]), default=None)
    return START_FAILURES[latest] if latest else None


def _containerd(host: HostState) -> Iterator[Case]:
    unit: Mapping[str, Any] = (host.evidence.get("units") or {}).get("containerd") or {}
    if not unit or (unit["active"] == "active" and not unit["stopped"]):
        return
    seen = "the process containerd is stopped (SIGSTOP)" if unit["stopped"] else f"containerd.service is {unit['active']} ({unit['state']})"
    found = None if unit["stopped"] else repair(("systemctl", "start", "containerd"))
    fix = text(found, "Run `systemctl kill --signal=SIGCONT containerd`")
    impact = "no container can start on this host"
    cause = "containerd was stopped" if unit["stopped"] or unit["active"] == "inactive" else "containerd does not start"
    finding = Finding("F103", host.name, "containerd", seen, "containerd runs", cause, impact, fix, found)
    # the containers of the host can stop, too
    yield Case(finding, NODE, frozenset((host.name,)), causes=EVERYTHING)


def _unit(host: HostState) -> Iterator[Case]:
    """An Engine that works now, but ends again and again, or does not start at boot."""
    unit: Mapping[str, Any] = (host.evidence.get("units") or {}).get("docker") or {}
    if unit and unit["restarts"] >= MANY_RESTARTS and (unit["uptime"] or 0.0) < STABLE_SECONDS:
        seen, expected = f"systemd has restarted it {unit['restarts']} times, the last time {unit['uptime']:.0f} s ago", "it keeps running"
        cause, fix = "dockerd ends again and again", "Read `journalctl -u docker`. If the kernel ends it, read `dmesg`"
        impact, causes = "the containers of this host are restarted, and its node is down now and then", TASKS_ONLY
    elif unit and not unit["enabled"]:
        seen, expected = "docker.service does not start at boot", "it starts at boot"
        cause, fix = "it was disabled", "Run `systemctl enable docker`"
        impact, causes = "after a reboot, the node stays down", frozenset()
    else:
        return
    yield Case(
        Finding("F102", host.name, "Docker Engine", seen, expected, cause, impact, fix), NODE, frozenset((host.name,)), causes=causes
    )


def _settings(host: HostState) -> Iterator[Case]:
    """Settings with which dockerd does not start again."""
    settings: Mapping[str, Any] = host.evidence.get("settings") or {}
    if not settings or not host.active:
        return
    if settings["error"]:
        identity, seen, fix = "F102", f"it is not valid: {settings['error']}", "Correct the file"
    elif settings["live_restore"]:
        identity, seen, fix = "F38", "live-restore is true", "Set `live-restore: false` in engine_daemon, or remove it from the file"
    else:
        return
    expected, impact = "settings that Docker accepts in swarm mode", "Docker does not start again after its next stop"
    finding = Finding(identity, host.name, "/etc/docker/daemon.json", seen, expected, "the file was changed", impact, fix)
    yield Case(finding, NODE, frozenset((host.name,)))


def _restart_needed(host: HostState) -> Iterator[Case]:
    """A worker on which Docker cannot create networks of the swarm."""
    if not host.membership.get("restart_needed"):
        return
    finding = Finding(
        id="F116",
        host=host.name,
        subject="Docker Engine",
        seen="its state in the swarm is error, without a reason",
        expected="the state is active",
        cause="Docker has restarted its connection to the swarm after an error",
        impact="tasks on networks that are new on this node are rejected",
        fix=RESTART_FIX,
        repair=RESTART,
    )
    yield Case(finding, NODE, frozenset((host.name,)), causes=frozenset((TASKS,)))


def has_full_disk(host: HostState) -> bool:
    """Whether a disk of Docker has a finding."""
    return any(any(_disk(host, disk)) for disk in host.evidence.get("disks") or ())


def _disk(host: HostState, disk: Mapping[str, Any]) -> Iterator[Case]:
    space, files = disk["free_space"], disk["free_files"]
    if not disk["read_only"] and min(space, files) >= FULL_PERCENT:
        return
    lacks, option = ("space", "-xh") if space <= files else ("inodes", "-x --inodes")
    fix = f"`du {option} $(stat -c %m {disk['path']}) | sort -h | tail` shows what uses it, and `docker system df` the part of Docker"
    seen = "the file system is read-only" if disk["read_only"] else f"{space} % of the space and {files} % of the files are free"
    finding = Finding(
        id="F104",
        host=host.name,
        subject=f"disk of {disk['path']}",
        seen=seen,
        expected=f"at least {FULL_PERCENT:g} % are free",
        cause=f"{UNKNOWN}. `dmesg` shows errors of the disk" if disk["read_only"] else f"the file system has almost no free {lacks}",
        impact="containers fail, and a manager cannot save the state of the swarm",
        fix="Run `dmesg`, and repair the disk" if disk["read_only"] else f"Delete what you do not need. {fix}",
    )
    yield Case(finding, NODE, frozenset((host.name,)), causes=frozenset((TASKS, NODE)))


def check_quorum(cluster: Cluster) -> Iterator[Case]:
    """Managers that are stopped while the others have no majority, and swarms that lose it with the next manager."""
    stopped = [host for host in cluster.hosts if host.engine.get("error") and _was_manager(host)]
    leaderless = [host for host in cluster.active if host.membership.get("error") and host.membership.get("role") == "manager"]
    if stopped and leaderless:
        own = _engine(stopped[0]).finding
        names = ", ".join(host.name for host in stopped)
        seen = f"{', '.join(host.name for host in leaderless)} reach no leader, since the Engines of other managers do not answer ({names})"
        finding = replace(own, id="F40", subject="managers", seen=seen, expected="a majority of the managers runs", impact=IMPACTS["F40"])
        everyone = tuple(frozenset((host.name,)) for host in (*stopped, *leaderless))
        yield Case(finding, NODE, frozenset((stopped[0].name,)), causes=EVERYTHING, scopes=everyone)
    # a promoted node counts when it has joined the other managers
    managers = [node for node in cluster.nodes if node["role"] == "manager" and node["reachability"]]
    if len(managers) == 2:
        names = ", ".join(sorted(cluster.host_name(node["id"]) for node in managers))
        expected, cause = "1, 3 or 5 managers", "a majority of 2 managers is 2"
        impact = "if one of them fails, the swarm cannot be changed"
        fix = "Add a host to the group swarm_managers, or remove one, and run the playbook site"
        finding = Finding("F40", "swarm", "managers", f"the swarm has 2 managers: {names}", expected, cause, impact, fix)
        yield Case(finding, NODE)


def _was_manager(host: HostState) -> bool:
    """Whether a host whose Engine is stopped is a manager, from the certificate of its node."""
    certificate = (host.evidence.get("host") or {}).get("certificate") or {}
    return certificate.get("role") == "manager"


def check_members(cluster: Cluster) -> Iterator[Case]:
    """Hosts that are in no swarm, although others are. If one was the only manager, the others reach no manager."""
    managers = {host_part(address) for host in cluster.active for address in host.membership.get("managers") or ()}
    for host in cluster.hosts if cluster.active else ():
        if host.engine.get("error") or host.membership.get("state") != "inactive":
            continue
        lost = bool(managers) and managers.issubset((host.evidence.get("addresses") or {"addresses": ()})["addresses"])
        cause = "it has left the swarm, or has not joined it yet"
        fix = "It was the only manager, so run the playbook restore" if lost else "Run the playbook site, with which the host joins"
        left = (host.evidence.get("settings") or {}).get("left_state")
        if left:
            cause = f"its Engine uses the data folder {host.engine['root']}, but the state of the swarm is in {left}"
            fix = f"Set `data-root: {left}` in engine_daemon and in /etc/docker/daemon.json, and restart Docker"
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
        names = {host.name, str(host.membership.get("hostname") or host.name), *(each.name for each in cluster.active if lost)}
        scopes = tuple(frozenset((name,)) for name in sorted(names))
        causes = EVERYTHING if lost else EVERYTHING - {NETWORK, TASKS}
        yield Case(finding, NODE, frozenset((host.name,)), causes=causes, scopes=scopes)


def check_isolation(cluster: Cluster) -> Iterator[Case]:
    """Managers that reach no leader, although others do. A closed port can explain it."""
    yield from check_membership(cluster, isolated=True)


def check_membership(cluster: Cluster, isolated: bool = False) -> Iterator[Case]:
    """The problems that the comparison of hosts finds before each change of the swarm, too: only `isolated` managers, or all others."""
    members = [
        reported.read_host({"name": host.name, "info": host.evidence, "manager": host.membership.get("role") == "manager"})
        for host in cluster.hosts
        if host.evidence.get("host") and not host.engine.get("error")
    ]
    known = {node["id"] for node in cluster.nodes}
    # managers refuse the connection of a removed node, which then looks like one that joins
    rejected = {each.name: each for each in members if known and each.membership.node_id and each.membership.node_id not in known}
    for found in compare_hosts.findings(reported.Cluster(tuple(members), cluster.live, cluster.nodes)):
        if found.state == problems.HALF_JOINED and found.host in rejected:
            found = compare_hosts.removed(rejected[found.host])
        identity = STATES.get(found.state)
        if identity is None or (found.state == compare_hosts.ISOLATED) is not isolated:
            continue
        names = tuple(found.host.split(", "))
        cause = found.reason[:1].lower() + found.reason[1:]
        finding = Finding(
            id=identity,
            host=found.host,
            subject="node",
            seen=SEEN.get(identity, "it does not work as a node of this swarm"),
            expected="the host is a working node of the swarm",
            cause=cause,
            impact=IMPACTS.get(identity, LOST),
            fix=found.fix,
        )
        causes = frozenset((ESP,)) if found.state in HOST_ONLY else EVERYTHING
        yield Case(finding, NODE, frozenset(names), causes=causes, scopes=tuple(frozenset((name,)) for name in names))


def check_nodes(cluster: Cluster) -> Iterator[Case]:
    """Nodes that the managers list as down or unknown."""
    managers = [cluster.host_name(node["id"]) for node in cluster.nodes if node["role"] == "manager"]
    for node in cluster.nodes:
        replaced = any(other["hostname"] == node["hostname"] and other["state"] == "ready" for other in cluster.nodes)
        if node["state"] == "ready" or replaced:
            continue
        name = cluster.host_name(node["id"])
        cause, fix, change = _why_down(cluster.by_node.get(node["id"]), node["id"])
        seen, impact = f"the managers list the node as {node['state']}", "its tasks were started on other nodes"
        finding = Finding("F45", name, "node", seen, "ready", cause, impact, fix, change)
        # a problem between the node and a manager explains it, too
        yield Case(finding, NODE, frozenset((name, *managers)), causes=UNDERLAY, scopes=(frozenset((name,)),))


def _why_down(host: HostState | None, node: str) -> tuple[str, str, Repair | None]:
    """The cause, the fix and the repair. A manager can mark a node as down while it registers, and then never corrects that."""
    if host is None or not host.active:
        fix = f"Start the host, or add it to the inventory. If it is gone for good, run the playbook remove_node (removal_node={node})"
        return f"{UNKNOWN}. No host of this run works as this node", fix, None
    answered = (host.evidence.get("details") or {}).get("answered")
    started = (((host.evidence.get("units") or {}).get("docker") or {}).get("uptime") or START_SECONDS) >= START_SECONDS
    if started and (host.membership.get("live_manager") or (answered is not None and answered < HEARTBEAT_SECONDS)):
        return "its Engine is connected to a manager and gets answers, but the managers have not set the node ready", RESTART_FIX, RESTART
    fix = "Read `journalctl -u docker` on the node and on the leader. If nothing else helps, restart Docker on the node"
    return f"{UNKNOWN}. Its Engine runs, and the doctor has seen no answer of a manager to it", fix, None


def check_hostnames(cluster: Cluster) -> Iterator[Case]:
    """Working nodes with the same hostname."""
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
                fix="Run `hostnamectl set-hostname NAME` on this host, then restart Docker",
            )
            yield Case(finding, NODE, frozenset(hosts))


def check_gossip_keys(cluster: Cluster) -> Iterator[Case]:
    """Gossip that a node cannot decrypt, in the last minutes."""
    for host in cluster.active:
        found = (host.evidence.get("journal") or {}).get("gossip_key")
        if not found or found["count"] < MANY_MESSAGES or host.evidence["clock"] - found["last"] > RECENT_SECONDS:
            continue
        senders = sorted({value.partition(":")[0] for value in found["values"]})
        names = ", ".join(cluster.by_address[each].name if each in cluster.by_address else each for each in senders) or "other hosts"
        finding = Finding(
            id="F47",
            host=host.name,
            subject="7946/udp",
            seen=f"{found['count']} messages from {names} in the last hour could not be decrypted",
            expected="all nodes have the same keys",
            cause="the sender missed several rotations of the keys, or it belongs to another swarm",
            impact="this node does not learn of tasks on the sender",
            fix=f"If {names} is a node of this swarm, restart Docker there. Otherwise close port 7946 for it",
        )
        yield Case(finding, NODE, frozenset((host.name,)), causes=frozenset((GOSSIP,)))
