# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Backups that have failed or are overdue. The data of a service can move, so no single host knows the state of its backup."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from ...module_utils._core.table import Document
from ...module_utils._evidence.cluster import Cluster
from ...module_utils._volume_backups.model import unit
from .cases import TASKS, Case
from .model import HINT, NOT_CHECKED, UNKNOWN, Finding, Note, duration

State = dict[str, Any]


def backup_states(evidence: Mapping[str, Document]) -> list[State]:
    """The state of each backup, from the evidence by host. If several hosts have data of their own, one for each of them.

    `host` is the one that has the data, "" if none has.
    """
    entries: dict[str, list[State]] = {}
    for host, own in evidence.items():
        for entry in own.get("backups") or ():
            entries.setdefault(entry["name"], []).append({**entry, "host": host})
    found = []
    for _name, all_hosts in sorted(entries.items()):
        holders = [each for each in all_hosts if each["has_data"]]
        if len(holders) > 1:
            found += [_state([each], each["host"]) for each in holders]
        else:
            found.append(_state(all_hosts, holders[0]["host"] if holders else ""))
    return found


def _state(entries: Sequence[State], host: str) -> State:
    """An error on a host without the data counts until the next backup, and not at all if another host has the data."""
    best = max(entries, key=lambda each: (each["last_success"] or 0, each["overdue"]))
    errors = [
        each for each in entries if each["error"] and host in ("", each["host"]) and each["last_attempt"] >= (best["last_success"] or 0)
    ]
    error = max(errors, key=lambda each: each["last_attempt"])["error"] if errors else ""
    return {
        **{key: best[key] for key in ("name", "service", "last_success", "age", "overdue", "snapshot")},
        "host": host,
        "failed": bool(error),
        "error": error,
    }


def _last(state: State) -> str:
    return "no snapshot is known yet" if state["age"] is None else f"its last snapshot {state['snapshot']} is {duration(state['age'])} old"


def _states(cluster: Cluster) -> Iterator[tuple[State, bool]]:
    """Each state, and whether the host with the data can be one that the run has not read."""
    unread = not cluster.live or any(node["state"] == "ready" and node["id"] not in cluster.by_node for node in cluster.nodes)
    for state in backup_states({host.name: host.evidence for host in cluster.hosts}):
        yield state, unread and not state["host"]


def _problem(cluster: Cluster, state: State) -> str:
    """What is wrong with a backup, "" if nothing. A misspelled service would otherwise show only after the first night."""
    if state["failed"]:
        return "its last run has failed"
    if state["service"] and cluster.live and all(each["name"] != state["service"] for each in cluster.services):
        return f"the swarm has no service {state['service']}"
    return "it is overdue" if state["overdue"] else ""


def check_backups(cluster: Cluster) -> Iterator[Case]:
    """Backups whose last run has failed, or that have missed their schedule by more than their timeout."""
    for state in (each for each, unknown in _states(cluster) if not unknown and _problem(cluster, each)):
        service, timer = unit(state["name"], "service"), unit(state["name"], "timer")
        idle = f"{UNKNOWN}. `systemctl status {timer}` shows whether its timer runs"
        nowhere = f"no node runs a task of service {state['service']}" if state["service"] else "no node has its volumes and folders"
        finding = Finding(
            id="F134" if state["failed"] else "F135",
            host=state["host"] or "swarm",
            subject=f"backup {state['name']}",
            seen=f"{_problem(cluster, state)}, and {_last(state)}",
            expected="",
            cause=state["error"] or (idle if state["host"] else nowhere),
            impact="if the node is lost, all changes since the last snapshot are lost",
            fix=f"Read `journalctl -u {service}` on the node with the data, remove the cause, and run `systemctl start {service}`",
            outside_docker=True,
        )
        yield Case(finding, TASKS, frozenset(filter(None, (state["host"],))), proven=True)


def backup_notes(cluster: Cluster) -> Iterator[Note]:
    """The age of each backup that has no finding."""
    for state, unknown in _states(cluster):
        if unknown:
            yield Note(NOT_CHECKED, "swarm", f"backup {state['name']}", "no host of this run has its data")
        elif not _problem(cluster, state):
            yield Note(HINT, state["host"] or "swarm", f"backup {state['name']}", _last(state))
