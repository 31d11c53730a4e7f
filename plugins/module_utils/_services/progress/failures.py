# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""When a wait gives up on tasks that fail again and again, and what the user reads then."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from ..._base.core.table import dig
from ..http_checks.health import Health
from ..planner.descriptions import tasks_text
from ..spec.tasks import stays_ended
from .service_progress import STOPPED_UPDATES, Progress

FAILURE_TIMEOUT = 40
"""Without the option `failure_timeout`: after so many seconds, a port or a check has failed, and the progress names the option."""
CRASH_LOOP, CALM_SECONDS = 4, 30
RECOVERY_SECONDS = 10
"""How long a service that failed before the run gets after the last progress of any service. The run can have removed the cause."""
SHORT_ID = 12
DELETED = "Docker has already deleted the failed task"


def with_repeats(found: Sequence[Progress], history: dict[str, Any], timeouts: Mapping[str, int | None], now: float) -> list[Progress]:
    """Return the progress of each service, `ended` if a slot fails again after no service has made progress for its `failure_timeout`.

    A program can exit until its database is ready, so a task of any service that starts to run is progress. `history` collects what one
    wait has seen, as JSON: with a short task history, Docker deletes a failed task at once.
    """
    services = history.setdefault("services", {})
    history.setdefault("progress", now)
    for service in found:
        seen = services.setdefault(service.name, {"tasks": {}, "failed": {}, "running": service.running, "failed_at": now, "failure": ""})
        seen.setdefault("earlier", sorted(service.failures))
        _note(service, seen, now)
        # a task that crashes runs for a moment, too
        running = service.running + (0 if seen["failed"] else service.monitored)
        if running > seen["running"]:
            seen["running"], history["progress"] = running, now
    calmed = [_after_crashes(service, services[service.name], now) for service in found]
    return [_judged(service, services[service.name], history["progress"], timeouts.get(service.name, 0)) for service in calmed]


def with_old_failure(found: Progress, history: Mapping[str, Any], now: float) -> Progress:
    """Return the progress of a service that did not run before, `ended` unless it recovers. `history` is that of `with_repeats`."""
    seen = history["services"][found.name]
    if found.done or found.job or found.overruled or found.running == found.requested:
        return found
    if found.stopped:
        return replace(found, failed_before=True)
    repeats = max(Counter(seen["failed"].values()).values(), default=0)
    crashes = max(Counter(slot for task, slot in seen["failed"].items() if task not in seen["earlier"]).values(), default=0)
    # a task that never becomes healthy is starting nearly all the time
    is_looping = crashes > 1 or (repeats > 1 and "unhealthy" in found.failure)
    is_idle = repeats > 0 and not (found.is_trying or found.monitored)
    if now - history["progress"] < RECOVERY_SECONDS or not (found.unplaced or is_looping or is_idle):
        return found
    return replace(found, ended=True, failed_before=True)


def _after_crashes(found: Progress, seen: Mapping[str, Any], now: float) -> Progress:
    """Monitor a task longer if its slot has crashed again and again. In a crash loop, one of many outlasts the usual seconds."""
    repeats = max(Counter(slot for task, slot in seen["failed"].items() if task not in seen["earlier"]).values(), default=0)
    left = seen["failed_at"] + CALM_SECONDS - now
    if repeats < CRASH_LOOP or left <= 0 or found.job or found.completed or not found.running or found.updating.startswith("rollback"):
        return found
    return replace(found, running=found.running - 1, monitored=found.monitored + 1, monitor_left=max(left, found.monitor_left))


def _note(found: Progress, seen: dict[str, Any], now: float) -> None:
    failed = {}
    if not found.updating.startswith("rollback"):
        # Docker deleted these tasks
        failed = {task: slot for task, slot in seen["tasks"].items() if task not in found.tasks}
    failed.update({task: found.tasks[task] for task in found.failures})
    if failed.keys() - seen["failed"].keys():
        seen["failed_at"] = now
    seen["failed"].update(failed)
    seen.update(tasks={task: found.tasks[task] for task in found.active}, failure=found.failure or seen["failure"])


def _judged(found: Progress, seen: Mapping[str, Any], progress: float, timeout: int | None) -> Progress:
    if found.running == found.requested and not found.updating.startswith("rollback"):
        return found
    repeats = max(Counter(seen["failed"].values()).values(), default=0)
    stalled = repeats > 1 and 0 < seconds_to_fail(timeout) <= seen["failed_at"] - progress
    # a program can exit for minutes until its database is up, so only the user sets a limit
    hopeless = stalled and timeout is not None
    deleted = repeats or found.updating in STOPPED_UPDATES
    failure = found.failure or seen["failure"] or (DELETED if deleted else "")
    if hopeless:
        found = replace(found, ended=True, repeats=repeats, failure_timeout=seconds_to_fail(timeout))
    return replace(found, failure=failure, stalled=stalled)


def seconds_to_fail(timeout: int | None) -> int:
    """Return the seconds of the option `failure_timeout`, which can be unset."""
    return FAILURE_TIMEOUT if timeout is None else timeout


def restart_warnings(found: Sequence[Progress], history: Mapping[str, Any]) -> list[str]:
    """Return warnings for the services that run now, but whose tasks have failed during the wait."""
    warnings = []
    for service in found:
        if service.skipped:
            warnings.append(
                f"service {service.name}: Docker has canceled its task, so its command runs only after restart_policy.delay. "
                f"To run it now: docker service update --force --detach {service.name}"
            )
        seen = history.get("services", {}).get(service.name)
        if not seen or not service.done or service.job or service.updating.startswith("rollback"):
            continue
        count = len(seen["failed"].keys() - seen["earlier"])
        if count and seen["failure"]:
            warnings.append(
                f"service {service.name}: it runs now, but {tasks_text(count)} failed during this run ({seen['failure']}). "
                f"It can fail again. Check `docker service ps {service.name}`."
            )
    return warnings


def can_be_unhealthy(found: Progress) -> bool:
    """Return whether Docker can have stopped the last task because of its health check."""
    return bool(found.exited) and ("unhealthy" in found.failure or found.exited["Status"]["State"] == "complete")


def failure_report(
    found: Progress, health: Health | None, after_rollback: Progress | None, shows_logs: bool = False, rollback_subject: str = ""
) -> list[str]:
    """Return the lines about a service that has failed.

    `health` is its health check, if a task has not passed it. `after_rollback` is set if the run has rolled it back.
    """
    waiting = ", ".join(found.waiting[:3])
    if found.health:
        waiting = f"its health check has not passed ({waiting})"
    cause = found.closed or found.failure or waiting or f"update {found.updating}"
    output = health.output if health else ""
    if found.repeats:
        cause += f"; {found.repeats} attempts without progress for {found.failure_timeout} s (failure_timeout)"
    rows = [("Cause", cause)]
    if health:
        rows.append(("Check", health.command))
    if output:
        rows.append(("Output", output))
    rolled_back = after_rollback is not None or found.updating.startswith("rollback")
    if not found.job:
        rows.append(("Serving", _serving(after_rollback or found, rolled_back)))
    elif found.retries:
        rows.append(("Job", f"Docker continues to run it. To stop it: docker service rm {found.name}"))
    else:
        rows.append(("Job", f"It has stopped. To run it again: docker service update --force --detach {found.name}"))
    next_steps = [found.node_advice] if found.node_advice else _next_steps(found, bool(output), rolled_back, shows_logs)
    rows += [("Next", advice) for advice in next_steps]
    if found.periodic and found.failed and not rolled_back:
        rows.append(("Next", f"docker service update --force --detach {found.name}   (runs it before restart_policy.delay has passed)"))
    if found.canceled and found.updating in ("paused", "rollback_completed"):
        again = "deploy the same release again" if rolled_back else f"docker service update --detach {found.name}"
        rows.append(("Next", f"{again}   (Docker has canceled the start of the task itself)"))
    if rollback_subject and not rolled_back:
        rows.append(("Next", f"ansible-playbook -i INVENTORY meshwork.swarm.rollback -e {rollback_subject}"))
    if found.failed_before and after_rollback is None:
        rows.append(("Note", "It did not run before this run either, and the run has not changed it."))
    if after_rollback is not None:
        rows.append(("Note", "This run has rolled it back. Another rollback would return to the failed version."))
    return [f"Service {found.name} has failed.", *(f"  {name + ':':<9}{text}" for name, text in rows)]


def _serving(found: Progress, rolled_back: bool) -> str:
    if not rolled_back:
        return f"{found.old} old and {found.running} new of {found.requested} tasks" if found.old or found.running else "no task"
    restored = found.running + found.monitored
    if not restored and not found.old:
        return "no task"
    if restored < found.requested:
        return f"{restored} of {found.requested} tasks of the previous version, and {found.old} of the failed one"
    return "the previous version, after a rollback"


def _slow_start(timeout: str, rolled_back: bool) -> str:
    if rolled_back:
        return f"if it only starts slowly, the rollback has interrupted it. Check its data, and raise {timeout}"
    return f"if it only starts slowly, wait, and run again without a change. A change restarts it. For a longer wait, raise {timeout}"


def _steps_without_logs(found: Progress) -> list[str]:
    """Return the advice for a service whose program has not run."""
    if found.refused and "sysctl" in found.failure:
        return ["if this is a sysctl of the host, move it to `host_sysctls`"]
    return [f"docker service ps --no-trunc {found.name}"]


def _next_steps(found: Progress, has_health: bool, rolled_back: bool, shows_logs: bool) -> list[str]:
    steps = _steps_without_logs(found)
    logs = f"docker service logs --tail 20 {found.name}" + ("" if shows_logs else "   (or run again with -e swarm_task_logs=true)")
    if found.without_nodes:
        return ["correct the constraints, or the labels of the nodes. To stop the service on purpose, set swarm_compare=false"]
    if found.failure == DELETED or (found.exited and not found.failures and not rolled_back):
        steps = [f"docker service logs --follow {found.name}   (shows the next attempt)"]
    elif found.fails_check:
        steps = [logs, _slow_start("failure_timeout in its entry", rolled_back)]
    elif found.closed:
        steps = ["compare target_port with the port of the program, and run the playbook meshwork.swarm.doctor"]
    elif found.exited:
        steps = [logs]
    elif found.health:
        steps = [logs, _slow_start("the wait timeout", rolled_back)]
    if found.health and not has_health and not rolled_back:
        container = str(dig(found.starting[0], ("Status", "ContainerStatus", "ContainerID")) or "")[:SHORT_ID]
        steps.append(f"on the node of the task, `docker inspect {container}` has the output of the check in State.Health")
    if found.stuck and not rolled_back:
        steps.append(f"Docker does not repeat this pull. When the node reaches the registry: docker service update --force {found.name}")
    if found.periodic and found.completed and not found.failed and found.updating in ("paused", "rollback_completed"):
        steps.append("Docker takes the end of a periodic job for a failed update. Set `update_config: {failure_action: continue}`")
    elif "unhealthy" in found.failure and not has_health:
        steps.append("the playbook meshwork.swarm.doctor shows the output of the health check")
    elif found.exited and found.exited["Status"]["State"] == "complete" and not has_health and not found.periodic:
        server = "for a server, set `restart_policy: {condition: any}`; " if stays_ended(found.exited["Spec"]) else ""
        steps.append(f"{server}for a program that runs once, use `mode: replicated-job`")
    return steps
