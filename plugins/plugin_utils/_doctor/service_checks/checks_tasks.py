# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks of the tasks of each service: which ones wait, end again and again, or are not restarted. `checks_errors` finds the causes."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from ....module_utils._backups.restic.mounts import TEMPORARY_LABEL
from ....module_utils._base.core.table import Document
from ....module_utils._diagnosis.evidence.cluster import CURRENT, ENDED, WAITING_SECONDS, Cluster, HostState
from ....module_utils._diagnosis.evidence.errors import pattern_of, shortened
from ..findings.cases import CHECK, TASKS, Case
from ..findings.model import UNKNOWN, Finding, duration
from ..host_checks.checks_engines import has_full_disk
from ..network_checks.checks_modes import blocks_own_port
from .checks_errors import KILLED, MOVED, TERMINATED, Cause, find_cause, free, lacking, placement

OF_DOCKER = re.compile(r"Address already in use|sandbox join|\b(?:on|create) endpoint|endpoint with name|ttrpc|containerd\.sock")
OF_CARD = re.compile(r"macvlan|ipvlan|parent interface")
"""No restart of Docker gives a node the card of a network."""
STARTING_SECONDS = 90.0
"""How long a task can start, which includes the download of its image."""
FAILURES, RECENT_SECONDS = 2, 600.0
SCHEDULE_SECONDS = 30.0
"""With a longer restart delay, a service runs its program at intervals on purpose."""


@dataclass(frozen=True)
class Trouble:
    """What is wrong in one slot of a service, or on one node of a global one. `tasks` show it, the newest one first."""

    what: str
    tasks: Sequence[Document]


def check_tasks(cluster: Cluster) -> Iterator[Case]:
    """Report services that do not run all their tasks, with one finding for each cause, and updates that have stopped."""
    for service in cluster.services:
        # its task ends on purpose, and check_restores reports it
        if TEMPORARY_LABEL in service.get("restore", ()):
            continue
        # check_modes reports these
        if service.get("cutover") or blocks_own_port(cluster, service):
            continue
        tasks = cluster.tasks_of[service["name"]]
        if is_paused(service) and not runs_as_defined(cluster, service):
            yield _paused(cluster, service)
            continue
        groups: dict[tuple[str, str], list[tuple[Cause, Trouble, Document]]] = {}
        for trouble in _troubles(cluster, service):
            causes = [(find_cause(cluster, service, task), trouble, task) for task in trouble.tasks[: FAILURES + 1]]
            # Docker does not always notice a kill for lack of memory
            best = next((candidate for candidate in causes if candidate[0].proven), causes[0])
            groups.setdefault((best[0].id, best[0].fix), []).append(best)
        for group in groups.values():
            cause, trouble, task = group[0]
            nodes = sorted({cluster.host_name(failed["node"]) for _cause, _trouble, failed in group if failed["node"]})
            where = f"On {', '.join(nodes)}, {trouble.what}" if nodes else trouble.what.capitalize()
            seen = f"{_count(cluster, service)}. {where}" + (f": {task['error']}" if task["error"] else "")
            case = _with_history(_case(cluster, service, cause, seen, nodes), nodes, trouble.tasks)
            yield _of_node(cluster, service, task, case) if len(nodes) == 1 else case
        lost = placement(cluster, service) if service["mode"] == "global" and service.get("suitable") == [] else None
        if lost and not groups and any(not task.get("outdated") for task in tasks):
            yield _case(cluster, service, lost, "it had tasks, and has none now", ())
        elif not groups and _lacks_tasks(cluster, service):
            fix = f"Read `journalctl -u docker` on the leader, and run `docker service update --force {service['name']}`"
            cause = Cause("F110", f"{UNKNOWN}. The managers have not created the other tasks", fix)
            yield _case(cluster, service, cause, _count(cluster, service), ())


def _of_node(cluster: Cluster, service: Document, task: Document, case: Case) -> Case:
    """A task that fails on one node can need what this node lacks, unless Docker does not take it, connect it, or reach containerd."""
    runs_elsewhere = any(other["node"] != task["node"] for other in cluster.running(service["name"]))
    error = task["error"]
    is_of_docker = bool(OF_DOCKER.search(error) and not OF_CARD.search(error)) if error else task["state"] == "assigned"
    candidates = (case.finding.host,) if runs_elsewhere or is_of_docker else ()
    return replace(case, blames_node=runs_elsewhere and is_of_docker, candidates=candidates)


def _lacks_tasks(cluster: Cluster, service: Document) -> bool:
    age = cluster.by_name[cluster.live].evidence["clock"] - service["updated"]
    return bool(service["mode"] == "replicated" and len(_slots(cluster, service)) < service["replicas"] and age > WAITING_SECONDS)


def _with_history(case: Case, nodes: Sequence[str], tasks: Sequence[Document]) -> Case:
    """Return the case with the other errors of its tasks, the earliest first."""
    errors: dict[str, list[Document]] = {}
    for task in reversed(tasks):
        errors.setdefault(pattern_of(task["error"]), []).append(task)
    lines = [
        f"{len(same)} of its tasks, the first {duration(same[0]['age'])} ago: {shortened(same[0]['error'])}"
        for same in errors.values()
        if not any(task["error"] in case.finding.seen for task in same)
    ]
    return replace(case, finding=replace(case.finding, evidence=tuple(lines)), suspects=frozenset(nodes), age=tasks[-1]["age"])


def is_paused(service: Document) -> bool:
    """Return whether the update or the rollback of a service has stopped."""
    return bool(service["updating"] in ("paused", "rollback_paused"))


def runs_as_defined(cluster: Cluster, service: Document) -> bool:
    """Return whether all tasks of a service run with its current definition."""
    running = cluster.running(service["name"])
    stable = all(not task.get("outdated") and task["age"] > WAITING_SECONDS for task in running)
    return bool(running) and stable and len(running) >= _wanted(cluster, service)


def _slots(cluster: Cluster, service: Document) -> list[list[Document]]:
    """Return the tasks of each slot. A global service needs none on a node that is down, not active, or does not meet its constraints."""
    slots: dict[tuple[int, str], list[Document]] = {}
    for task in cluster.tasks_of[service["name"]]:
        slots.setdefault((task["slot"], task["node"] if service["mode"].startswith("global") else ""), []).append(task)
    return [
        tasks
        for (_slot, node), tasks in slots.items()
        if not service["mode"].startswith("global") or any(task["wanted"] in CURRENT for task in tasks) or accepts(cluster, service, node)
    ]


def accepts(cluster: Cluster, service: Document, node: str) -> bool:
    """Return whether a node can get a task of a service."""
    return node in cluster.available and (service.get("suitable") is None or node in service["suitable"])


def _wanted(cluster: Cluster, service: Document) -> int:
    return int(service["replicas"]) if service["mode"] == "replicated" else len(_slots(cluster, service))


def _count(cluster: Cluster, service: Document) -> str:
    running = len(cluster.running(service["name"]))
    return "the job is not complete" if "job" in service["mode"] else f"{running} of {max(_wanted(cluster, service), running)} tasks run"


def _troubles(cluster: Cluster, service: Document) -> Iterator[Trouble]:
    slots = _slots(cluster, service)
    missing = sum(any(task["wanted"] in CURRENT for task in tasks) for tasks in slots) < _wanted(cluster, service)
    for tasks in slots:
        current = [task for task in tasks if task["wanted"] in CURRENT]
        stuck = [task for task in current if _is_stuck(task)]
        ended = [task for task in tasks if _has_failed(cluster, service, task)]
        if stuck:
            yield Trouble("a task does not start" if stuck[0]["node"] else "a task has no node", stuck)
        elif not current:
            if missing and ended and ended[0] is tasks[0] and (ended[0]["error"] or cluster.ending(ended[0]).get("failed_check")):
                yield Trouble("a task has failed, and the restart policy allows no other one", ended)
            elif missing and _is_left(service, tasks[0]):
                yield Trouble("a task has ended, and Docker starts no other one", tasks[:1])
        elif _repeats(cluster, ended, current):
            again = "tasks are rejected again and again" if ended[0]["state"] == "rejected" else "tasks end again and again"
            yield Trouble(again if len(ended) > 1 else "a task has failed, and the next one has not run longer yet", ended)
        elif _is_down(service, tasks, current):
            yield Trouble("no task runs", ended or current)


def _is_left(service: Document, task: Document) -> bool:
    """Return whether the last task of a slot must be replaced, whatever has ended it."""
    if "job" in service["mode"] or task.get("completed"):
        return False
    return bool(task["state"] == "complete" or task["age"] > WAITING_SECONDS)


def _is_down(service: Document, tasks: Sequence[Document], current: Sequence[Document]) -> bool:
    """Return whether a slot is without a running task for longer than a start takes, and not between two runs of its program."""
    scheduled = service.get("restart_delay", 0.0) > SCHEDULE_SECONDS and all(task["state"] != "failed" for task in tasks[:2])
    waiting = all(task["state"] != "running" and task["age"] > STARTING_SECONDS for task in current)
    return waiting and not scheduled and "job" not in service["mode"]


def _is_stuck(task: Document) -> bool:
    if task["wanted"] == "ready" or task["state"] in ("running", *ENDED):
        # a task that is ready waits for the restart delay, or for the end of the one that it replaces
        return bool(task["state"] == "pending" and task["age"] > WAITING_SECONDS)
    return bool(task["age"] > (WAITING_SECONDS if task["state"] in ("new", "pending") else STARTING_SECONDS))


def _has_failed(cluster: Cluster, service: Document, task: Document) -> bool:
    """Return whether a task has ended although it should run. Failures before a change of the service do not count."""
    if task["state"] not in ENDED or task.get("outdated") or MOVED in task["error"]:
        return False
    if task["state"] != "complete":
        return True
    ending = cluster.ending(task)
    if not ending or "job" in service["mode"]:
        return False
    return bool(ending["failed_check"] or (ending["ran"] < WAITING_SECONDS and service["restart_delay"] <= SCHEDULE_SECONDS))


def _repeats(cluster: Cluster, ended: Sequence[Document], current: Sequence[Document]) -> bool:
    """Return whether several tasks have failed, and the current one has not yet run for much longer than the last of them.

    One is enough if Docker or the kernel has stopped it soon after its start.
    """
    if any(task["state"] == task["wanted"] == "complete" for task in current):
        return False
    age = max((task["age"] for task in current if task["state"] == "running"), default=0.0)
    endings = [ending for ending in map(cluster.ending, ended) if ending and _by_itself(ending)]
    # a history of two tasks has only one that has ended
    failures = 1 if cluster.swarm.get("history") in (1, 2) else FAILURES
    if len(endings) >= failures:
        return bool(age <= WAITING_SECONDS + 2 * endings[0]["ran"])
    if endings and (endings[0]["out_of_memory"] or endings[0]["failed_check"]) and endings[0]["ran"] < STARTING_SECONDS:
        return bool(age <= WAITING_SECONDS + endings[0]["ran"])
    # each restart of Docker leaves a failed task
    recent = [task for task in ended if task["age"] < RECENT_SECONDS and not cluster.restarted_since(task["node"], task["age"])]
    return len(recent) >= failures and age <= WAITING_SECONDS


def _by_itself(ending: Document) -> bool:
    """Return whether a container has ended without a signal of a user."""
    return bool(ending["out_of_memory"] or ending["failed_check"] or ending["exit_code"] not in (KILLED, TERMINATED))


def _paused(cluster: Cluster, service: Document) -> Case:
    name, tasks = service["name"], cluster.tasks_of[service["name"]]
    failed = [task for task in tasks if task["id"] == service.get("failed_task")]
    failed += [task for task in tasks if _has_failed(cluster, service, task)]
    found = find_cause(cluster, service, failed[0]) if failed else None
    old = sum(bool(task.get("outdated")) for task in cluster.running(name))
    action = "rollback" if service["updating"].startswith("rollback") else "update"
    seen = f"its {action} is paused. {_count(cluster, service)}" + (f", {old} with the earlier definition" if old else "")
    if failed and failed[0]["error"]:
        seen += f". A new task has failed on {cluster.host_name(failed[0]['node'])}: {failed[0]['error']}"
    back = "Then update the service again"
    if action == "update":
        back = f"The playbook rollback undoes a deploy, and `docker service rollback {name}` an update of the docker CLI"
    if found is None:
        found = Cause("", f"{UNKNOWN}. The swarm no longer has the task that has failed", "Update the service again")
    return _case(cluster, service, Cause("F121", found.text, f"{found.fix}. {back}", True), seen, ())


def _case(cluster: Cluster, service: Document, cause: Cause, seen: str, nodes: Sequence[str]) -> Case:
    name, running = service["name"], len(cluster.running(service["name"]))
    impact = f"service {name} is down" if not running else f"service {name} has less capacity"
    if running and running >= _wanted(cluster, service):
        impact = "the change is not applied to all tasks" if is_paused(service) else "requests fail each time that a task ends"
    finding = Finding(cause.id, nodes[0] if len(nodes) == 1 else "swarm", f"service {name}", seen, "", cause.text, impact, cause.fix)
    # the full disk of Docker has its own finding
    proven = cause.proven and not (cause.id == "F104" and finding.host in cluster.by_name and has_full_disk(cluster.by_name[finding.host]))
    networks = frozenset(service["networks"]) if len(service["networks"]) == 1 else frozenset()
    hosts = frozenset(nodes) if len(nodes) == 1 else frozenset()
    return Case(finding, TASKS, hosts, networks, frozenset((CHECK,)), proven=proven, services=frozenset((name,)))


def check_mounts(cluster: Cluster) -> Iterator[Case]:
    """Report running tasks that write to a full file system."""
    for host in cluster.active:
        users: dict[str, set[tuple[str, str]]] = {}
        for container in host.evidence["containers"]:
            if not container["service"]:
                continue
            for path, place in (container.get("full") or {}).items():
                users.setdefault(place, set()).add((container["service"], path))
        yield from (_full_mount(host, place, sorted(mounts)) for place, mounts in users.items())


def _full_mount(host: HostState, place: str, users: Sequence[tuple[str, str]]) -> Case:
    """Report a full file system. `users` are the services with their paths."""
    full = host.evidence["full"]
    seen = "it is full, and " + ", ".join(f"service {service} mounts it at {path}" for service, path in users)
    impact = "the programs cannot add data there"
    finding = Finding("F104", host.name, f"file system {place}", seen, "free space", lacking(place, full), impact, free(place, full))
    services = frozenset(service for service, _path in users)
    return Case(finding, TASKS, frozenset((host.name,)), causes=frozenset((CHECK,)), proven=not has_full_disk(host), services=services)
