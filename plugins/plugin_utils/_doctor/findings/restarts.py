# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A restart of Docker moves all tasks of a node, so it follows the other fixes. Only a new join costs more."""

import re
from collections.abc import Collection, Sequence
from dataclasses import replace

from ....module_utils._base.core.table import Document
from ....module_utils._cluster.membership.model import majority
from ....module_utils._diagnosis.evidence.cluster import Cluster, HostState
from .model import NOT_CHECKED, Command, Finding, Note, duration, listed, run_playbook, variables
from .repairs import RESTART_FIX

SAFE_MANAGERS = 3
BY_MEND = "Restart Docker. The playbook mend drains the node first"
WITHOUT_LEADER = "The swarm has no leader during the restart"
RUN_MEND = run_playbook("mend")[0].line
CAN_WAIT = "No test of the doctor fails on this node, so a restart can wait"
UNCERTAIN = "The doctor has not checked {}, so it cannot tell whether a restart can wait. Test that yourself"
LOOK_FURTHER = "Look for the cause in the host and its images, with the errors and differences that `-v` lists"
JUST_NOW_SECONDS = 900.0
RECENT_SECONDS = 86400.0
"""An older attempt can have been for another fault with the same finding."""


def interruption(cluster: Cluster, hosts: Collection[str]) -> tuple[str, ...]:
    """Return the arguments without which a playbook refuses to restart Docker on these hosts."""
    managers = {cluster.host_name(node["id"]) for node in cluster.nodes if node["role"] == "manager"}
    if len(managers) >= SAFE_MANAGERS or managers.isdisjoint(hosts):
        return ()
    return ("-e", "swarm_allow_interruption=true")


def without_setting(cluster: Cluster, hosts: Sequence[str], key: str) -> tuple[Command, ...]:
    """Return the command that removes a setting from daemon.json, and restarts Docker."""
    setting = variables(engine_daemon={key: None})
    return run_playbook("site", "--tags", "engine", "--limit", ",".join(hosts), *setting, *interruption(cluster, hosts))


def recent_join(host: HostState) -> Document:
    """Return the `age` of the last new join of a host, and what a restart had left `unrepaired`. Empty without a recent one."""
    join: Document = host.evidence.get("rejoin") or {}
    return join if join and join["age"] < RECENT_SECONDS else {}


def new_join(cluster: Cluster, host: HostState, finding: Finding, tried: str, otherwise: str) -> Finding:
    """Advise a new join after what was `tried`, but only once. The fix is `otherwise` if the swarm cannot do without the node."""
    join = recent_join(host)
    if join:
        fix = f"{tried}, and a new join {duration(join['age'])} ago did not help. This still fails: {finding.seen}. {LOOK_FURTHER}"
        return replace(finding, fix=f"{fix}. Until then, drain the node", commands=())
    if not _rejoin(cluster, host):
        return replace(finding, fix=otherwise, commands=())
    fix = f"{tried}. If the evidence shows no cause, let the node join again. It keeps its role, labels and data, and its tasks restart"
    return replace(finding, fix=fix, commands=_rejoin(cluster, host))


def has_just_started(host: HostState) -> bool:
    """Return whether Docker has started so recently that this counts as an attempt for each finding of its node."""
    uptime = (host.evidence.get("units") or {}).get("docker", {}).get("uptime")
    return uptime is not None and bool(uptime < JUST_NOW_SECONDS)


def steps_by_hand(cluster: Cluster, hosts: Sequence[HostState]) -> str:
    """Return all steps at once, for nodes that no playbook restarts. Only the age of Docker shows a restart by hand."""
    untried = [host for host in hosts if not recent_join(host)]
    if not untried:
        return f"A new join of {listed([host.name for host in hosts])} did not help. {LOOK_FURTHER}"
    names = ", and then on ".join(host.name for host in untried if not has_just_started(host))
    restart = f"If that does not help, restart Docker on {names}: drain the node, run `systemctl restart docker`, and set it active again"
    if not names:
        restart = f"Docker has just restarted on {listed([host.name for host in untried])}, and the problem is still there"
    joins = (f". If it still fails, let {host.name} join again: `{step.line}`" for host in untried for step in _rejoin(cluster, host))
    return restart + "".join(joins)


def _rejoin(cluster: Cluster, host: HostState) -> tuple[Command, ...]:
    voters = {node["id"]: node["reachability"] for node in cluster.nodes if node["role"] == "manager" and node["reachability"]}
    others = [node for node, state in voters.items() if state == "reachable" and node != host.node_id]
    if len(others) < majority(len(voters)):
        return ()
    return run_playbook("readdress", "-e", f"readdress_rejoin={host.name}", "-e", "swarm_allow_interruption=true")


def restarts_last(cluster: Cluster, findings: Sequence[Finding], notes: Sequence[Note] = ()) -> list[Finding]:
    """Return the findings with each restart behind the cheaper fixes of its node.

    Its command is the playbook mend, which reads the hosts again, and so restarts Docker only for what these fixes have left.
    """
    arguments = interruption(cluster, [finding.host for finding in findings if _restarts(finding)])
    cheaper: dict[str, dict[int, str]] = {}
    for place, finding in enumerate(findings):
        if finding.steps and not _restarts(finding):
            for host in {finding.host}.union(*(step.hosts for step in finding.steps)):
                cheaper.setdefault(host, {})[place] = finding.id
    placed = []
    for place, finding in enumerate(findings):
        if _restarts(finding):
            before = cheaper.get(finding.host, {})
            placed.append((max([place, *before]), True, _by_mend(finding, sorted(set(before.values())), arguments, notes)))
        else:
            placed.append((place, False, finding))
    placed.sort(key=lambda entry: entry[:2])
    return [finding for _place, _is_restart, finding in placed]


def _restarts(finding: Finding) -> bool:
    """Return whether only a restart helps. A finding can have commands for the user that are not safe for the playbook mend."""
    return finding.repair is not None and finding.repair.restarts_docker and not finding.commands


def _verdict(host: str, notes: Sequence[Note]) -> str:
    """Say what the tests show about a node on which none has failed. A test that did not run has not passed."""
    unchecked = [note for note in notes if note.kind == NOT_CHECKED]
    # a long list of hosts is cut short
    own = [note for note in unchecked if host in re.split(r",? ", note.host) or note.host.endswith(" more")]
    ports = [note for note in unchecked if note.host == "swarm" and re.search(r"\b(ports?|checks)\b", note.subject)]
    subjects = list(dict.fromkeys(note.subject for note in (*ports, *own)))
    return UNCERTAIN.format(listed(subjects)) if subjects else CAN_WAIT


def _by_mend(finding: Finding, cheaper: Sequence[str], arguments: Sequence[str], notes: Sequence[Note]) -> Finding:
    fix = finding.fix.replace(RESTART_FIX, BY_MEND) if finding.may_interrupt else f"{_verdict(finding.host, notes)}. {finding.fix}"
    if cheaper:
        fix = f"Apply the fix of {listed(cheaper)} first. Only if this problem remains: {fix}"
    if not finding.may_interrupt:
        return replace(finding, fix=fix)
    if arguments:
        fix = f"{fix}. {WITHOUT_LEADER}"
    return replace(finding, fix=fix, commands=run_playbook("mend", *arguments))
