# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks of the Engine of each host, of its disks, and of the number of managers that run."""

import json
import shlex
from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Any

from ....module_utils._cluster.membership.problems import restore_fix
from ....module_utils._cluster.nodes.model import WINDOWS
from ....module_utils._diagnosis.evidence.cluster import Cluster, HostState
from ..findings.cases import EVERYTHING, NODE, TASKS, Case
from ..findings.model import UNKNOWN, Command, Finding, observed, run_on
from ..findings.repairs import RESTART, RESTART_FIX, repair, text
from ..findings.restarts import new_join
from .checks_updates import check_labels
from .failed_units import ANY_ERROR, OF_ENGINE, SWARM_STATE, failure, preparations, remedy, start_again, start_docker, unit_of, with_refusal

FULL_PERCENT = 2.0
MANY_RESTARTS, STABLE_SECONDS = 3, 600.0
TASKS_ONLY = frozenset((TASKS,))
LOST = "the swarm cannot use this host, and its tasks are started on other nodes"
NO_LEADER = "services, networks and nodes cannot be changed, and failed tasks are not replaced"


def check_engines(cluster: Cluster) -> Iterator[Case]:
    """Report hosts that do not answer, and Engines that do not work."""
    for host in cluster.hosts:
        if host.evidence.get("error"):
            yield from _lost_host(cluster, host)
        elif host.engine.get("error"):
            yield _engine(cluster, host)
        else:
            yield from _containerd(host)
            yield from _unit(host)
            yield from _settings(host)
            yield from _restart_needed(host)
            yield from check_labels(host)
        for disk in host.evidence.get("disks") or ():
            yield from _disk(host, disk)


def _everything(host: HostState, finding: Finding) -> Case:
    return Case(finding, NODE, frozenset((host.name,)), causes=EVERYTHING)


def _lost_host(cluster: Cluster, host: HostState) -> Iterator[Case]:
    node = cluster.node_of(host) or {"state": "", "os": ""}
    ready = node["state"] == "ready"
    if ready and node.get("os") == WINDOWS:
        return
    cause, fix = f"{UNKNOWN}. The host can be down, or only SSH fails", "Start the host, and check its network and its ansible_host"
    if ready:
        cause, fix = "SSH does not reach it, although its Engine reports to the managers", "Check sshd, the firewall and its ansible_host"
    if not host.evidence.get("unreachable", True):
        cause, fix = "SSH works, but the module fails there", "Correct what the error names, and run again"
    impact = "the managers list its node as ready, but the doctor has not checked it" if ready else LOST
    seen = f"Ansible cannot read it: {host.evidence['error']}"
    yield _everything(host, Finding("F101", host.name, "host", seen, "the host answers", cause, impact, fix))


def _engine(cluster: Cluster, host: HostState) -> Case:
    """Report an Engine that does not answer."""
    unit = unit_of(host, "docker")
    finding = Finding(
        id="F102",
        host=host.name,
        subject="Docker Engine",
        seen="the Engine does not answer",
        expected="the Engine runs",
        cause=f"{UNKNOWN}. {host.engine['error']}",
        impact=NO_LEADER if _was_manager(host) and not cluster.live else LOST,
        fix="Read `journalctl -u docker`, and correct the cause. If the Engine hangs, drain the node, and run `systemctl restart docker`",
    )
    if unit.get("stopped"):
        finding = _suspended(replace(finding, seen="the process dockerd is stopped"), "docker")
    elif unit and unit["active"] != "active":
        finding = replace(finding, seen=f"docker.service is {unit['active']} ({unit['state']})")
        has_failed = unit["active"] != "inactive" or failure(host, "docker.socket")
        finding = _start_failure(cluster, host, finding) if has_failed else _not_started(finding, "docker")
        finding = with_refusal(finding, host, *OF_ENGINE) or finding
    return _everything(host, finding)


def _suspended(finding: Finding, unit: str) -> Finding:
    commands = run_on(finding.host, ("systemctl", "kill", "--signal=SIGCONT", unit))
    return replace(finding, cause="it received the signal SIGSTOP", fix="Let the process continue", commands=commands)


def _not_started(finding: Finding, unit: str) -> Finding:
    start = repair(("systemctl", "start", unit))
    return replace(finding, cause=observed(f"systemd does not run {unit}.service"), fix=text(start, ""), repair=start)


def _start_failure(cluster: Cluster, host: HostState, finding: Finding) -> Finding:
    """Add why the Engine does not start, and what helps."""
    # dockerd cannot start without containerd
    needed = [] if unit_of(host, "containerd").get("active") == "active" else ["containerd"]
    cause = failure(host, *needed, "docker", "docker.socket")
    known = remedy(cause)
    advice = known.advice.format(address=(cluster.node_of(host) or {}).get("address") or "the address of the node")
    if not cause:
        cause, advice = f"{UNKNOWN}. dockerd does not start", "Correct what `journalctl -u docker` names"
    start = start_docker(host)
    # the zones belong to the administrator, so mend does not change them
    may_start = known.may_pass and not unit_of(host, "docker").get("zone_commands")
    commands = run_on(host.name, *preparations(host, known), *start.commands)
    finding = replace(finding, id=known.id, cause=cause, fix=advice, commands=commands, repair=start if may_start else None)
    return _swarm_state(cluster, host, finding) if known is SWARM_STATE else finding


def _swarm_state(cluster: Cluster, host: HostState, finding: Finding) -> Finding:
    """Add the fix for an Engine that does not start with its swarm state. Its errors name no file."""
    damaged: Mapping[str, str] = unit_of(host, "docker").get("damaged") or {}
    if damaged:
        finding = replace(finding, cause=f"{' and '.join(damaged.values())}: this is not valid JSON. {finding.cause}", repair=None)
    if list(damaged) == ["managers"]:
        leaders = [other for other in cluster.active if other.membership.get("live_manager")]
        managers = [{"node_id": other.node_id, "addr": other.evidence["host"]["manager_addr"]} for other in leaders]
        # a manager has the others in its copy of the swarm state
        if managers or _was_manager(host):
            write = Command((host.name,), f"echo {shlex.quote(json.dumps(managers))} > {shlex.quote(damaged['managers'])}")
            return replace(finding, fix="Write the managers into the file, and start Docker", commands=(write, *finding.commands))
    otherwise = f"Start the other managers, and run doctor on all hosts. If there is no other manager, {restore_fix(host.name)}"
    if not damaged and not cluster.live:
        return finding
    return new_join(cluster, host, replace(finding, repair=None), "Docker does not start with its swarm state", otherwise)


def _used_unit(host: HostState, name: str) -> Mapping[str, Any]:
    """Return a unit of an Engine that answers. Another installation can replace one that is masked."""
    unit = unit_of(host, name)
    return {} if unit.get("is_masked") and unit["active"] != "active" else unit


def _containerd(host: HostState) -> Iterator[Case]:
    unit = _used_unit(host, "containerd")
    if not unit or (unit["active"] == "active" and not unit["stopped"]):
        return
    finding = Finding(
        id="F103",
        host=host.name,
        subject="containerd",
        seen=f"containerd.service is {unit['active']} ({unit['state']})",
        expected="containerd runs",
        cause=failure(host, "containerd") or f"{UNKNOWN}. It does not start",
        impact="no container can start on this host",
        fix=ANY_ERROR.advice if unit.get("error") else "Correct what `journalctl -u containerd` names",
    )
    if unit["stopped"]:
        finding = _suspended(replace(finding, seen="the process containerd is stopped"), "containerd")
    elif unit["active"] == "inactive":
        finding = _not_started(finding, "containerd")
    else:
        start = start_again("containerd")
        finding = replace(finding, repair=start, commands=run_on(host.name, *start.commands))
    # the containers of the host can stop, too
    yield Case(with_refusal(finding, host, "containerd") or finding, NODE, frozenset((host.name,)), causes=EVERYTHING)


def _unit(host: HostState) -> Iterator[Case]:
    """Report an Engine that works now, but ends again and again, or does not start at boot."""
    unit = _used_unit(host, "docker")
    if unit and unit["restarts"] >= MANY_RESTARTS and (unit["uptime"] or 0.0) < STABLE_SECONDS:
        seen, expected = f"systemd has restarted it {unit['restarts']} times, the last time {unit['uptime']:.0f} s ago", "it keeps running"
        cause, fix = f"{UNKNOWN}. dockerd ends again and again", "Correct what the errors in the evidence name"
        if unit.get("error"):
            cause, fix = failure(host, "docker"), ANY_ERROR.advice
        impact, causes = "the containers of this host are restarted, and its node is down now and then", TASKS_ONLY
    elif unit and (unit.get("refusal") or not unit["enabled"]):
        seen, expected = "docker.service does not start at boot", "it starts at boot"
        cause, fix = "the unit is not enabled", "Run `systemctl enable docker`"
        impact, causes = "after a reboot, the node stays down", frozenset()
    else:
        return
    finding = Finding("F102", host.name, "Docker Engine", seen, expected, cause, impact, fix)
    yield Case(with_refusal(finding, host, "docker") or finding, NODE, frozenset((host.name,)), causes=causes)


def _settings(host: HostState) -> Iterator[Case]:
    """Report settings with which dockerd does not start again."""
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
    finding = Finding(
        identity, host.name, "/etc/docker/daemon.json", seen, expected, "dockerd reads the file at its next start", impact, fix
    )
    yield Case(finding, NODE, frozenset((host.name,)))


def _restart_needed(host: HostState) -> Iterator[Case]:
    """Report a worker on which Docker cannot create networks of the swarm."""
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
    """Return whether a disk of Docker has a finding."""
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
    """Report managers that are stopped while the others have no majority, and swarms that lose it with the next manager."""
    stopped = [host for host in cluster.hosts if host.engine.get("error") and _was_manager(host)]
    leaderless = [host for host in cluster.active if host.membership.get("error") and host.membership.get("role") == "manager"]
    if stopped and leaderless:
        own = _engine(cluster, stopped[0]).finding
        names = ", ".join(host.name for host in stopped)
        seen = f"{', '.join(host.name for host in leaderless)} reach no leader, since the Engines of other managers do not answer ({names})"
        finding = replace(own, id="F40", subject="managers", seen=seen, expected="a majority of the managers runs", impact=NO_LEADER)
        everyone = tuple(frozenset((host.name,)) for host in stopped + leaderless)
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
    """Return whether a host whose Engine is stopped is a manager, from the certificate of its node."""
    certificate = (host.evidence.get("host") or {}).get("certificate") or {}
    return certificate.get("role") == "manager"
