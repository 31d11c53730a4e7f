# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Jobs with a schedule that have failed, are overdue, lack a timer, or have left many tasks, and the reservations of any job."""

import functools
from collections.abc import Iterator

from ....module_utils._diagnosis.evidence.cluster import Cluster
from ....module_utils._operations.job_timers.model import manual_unit, scheduled_unit
from ....module_utils._services.jobs.reservations import Leftover
from ....module_utils._services.spec.schedule import FAILED, JobResult
from ..findings.cases import TASKS, Case
from ..findings.model import HINT, UNKNOWN, Finding, Note, duration, listed

MANY_TASKS = 1000
"""Docker removes no ended task of a job, whatever the history limit is (swarmkit: TaskReaper.tick)."""
NEARLY_FULL = 80
"""The percentage of a node from which a few more runs of a job can fill it."""


def _jobs(cluster: Cluster) -> Iterator[tuple[JobResult, int]]:
    for job in cluster.swarm.get("jobs", ()):
        yield JobResult(**job["result"]), job["tasks"]


def _managers_without_timer(cluster: Cluster, job: JobResult) -> list[str]:
    managers = [host for host in cluster.active if host.membership.get("role") == "manager" and "job_timers" in host.evidence]
    return [host.name for host in managers if host.evidence["job_timers"].get(job.name) != job.schedule]


def _findings(cluster: Cluster, job: JobResult, tasks: int) -> Iterator[Finding]:
    finding = functools.partial(Finding, host="swarm", subject=f"job {job.name}", expected="", outside_docker=True)
    lacking = _managers_without_timer(cluster, job)
    if job.state == FAILED:
        yield finding(
            id="F200",
            seen=job.text(duration),
            cause=job.error,
            impact="its work is not done until a run succeeds",
            fix=f"On a manager, read `docker service logs {job.name}`, remove the cause, and run `systemctl start {manual_unit(job.name)}`",
        )
    if lacking:
        yield finding(
            id="F201",
            seen=f"no timer with its schedule {job.schedule} runs on {listed(lacking)}",
            cause="no playbook has installed the timer there, or it was stopped",
            impact="the job runs only while a manager with its timer is up",
            fix="Run `site --tags services,stacks`",
        )
    elif job.is_overdue:
        yield finding(
            id="F201",
            seen=f"it is overdue, and {job.text(duration)}",
            cause=UNKNOWN,
            impact="its work is not done",
            fix=f"Read `journalctl -u {scheduled_unit(job.name)}` on a manager, and run `systemctl start {manual_unit(job.name)}`",
        )
    if tasks >= MANY_TASKS:
        yield finding(
            id="F202",
            seen=f"the swarm has {tasks} of its tasks",
            cause="Docker keeps the task and the container of each run until the service is removed",
            impact="they fill the disks, and each list of tasks takes longer",
            fix=f"Between two runs, run `docker service rm {job.name}`, and deploy it again",
        )


def _leftovers(cluster: Cluster) -> list[Leftover]:
    return [Leftover(**entry) for entry in cluster.swarm.get("job_reservations", ())]


def _reserved(leftover: Leftover) -> str:
    return (
        f"completed tasks of {listed(leftover.jobs)} still reserve {leftover.percent} % of its {leftover.resource}, "
        f"and all tasks {leftover.total_percent} %"
    )


def _full_node(leftover: Leftover) -> Finding:
    return Finding(
        id="F203",
        host="swarm",
        subject=f"node {leftover.node}",
        expected="",
        seen=_reserved(leftover),
        cause="before Engine 29.6, the managers count the reservations of completed jobs",
        impact='above 100 %, an election or an update of the node stops other tasks with "assigned node no longer meets constraints"',
        fix=f"Run `docker service rm {' '.join(leftover.jobs)}`, and deploy again. That runs each job without a schedule",
        outside_docker=True,
    )


def check_jobs(cluster: Cluster) -> Iterator[Case]:
    """Find the problems of each job."""
    for job, tasks in _jobs(cluster):
        for finding in _findings(cluster, job, tasks):
            yield Case(finding, TASKS, frozenset(), proven=True)
    for leftover in _leftovers(cluster):
        if leftover.total_percent >= NEARLY_FULL:
            yield Case(_full_node(leftover), TASKS, frozenset(), proven=True)


def job_notes(cluster: Cluster) -> Iterator[Note]:
    """Give the last result of each job that has no finding about it."""
    for job, _tasks in _jobs(cluster):
        if job.state != FAILED and not job.is_overdue:
            schedule = "paused" if job.is_paused else job.schedule
            yield Note(HINT, "swarm", f"job {job.name}", f"{job.text(duration)}, and its schedule is {schedule}")
    for leftover in _leftovers(cluster):
        if leftover.total_percent < NEARLY_FULL:
            yield Note(HINT, "swarm", f"node {leftover.node}", f"{_reserved(leftover)}. Above 100 %, Docker stops other tasks")
