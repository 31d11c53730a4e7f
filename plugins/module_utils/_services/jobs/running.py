# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which running jobs an operation would interrupt."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass

from ..._base.core.table import Document, dig
from ..._networks.definitions.traits import networks_of
from ..spec.auto_pin import share_data
from ..spec.schedule import schedule_of, timeout_of

ACTIVE_STATES = ("assigned", "accepted", "preparing", "ready", "starting", "running")


@dataclass(frozen=True)
class Outage:
    """What an operation stops: `nodes` by ID, and `services` as their specs."""

    nodes: Collection[str] = ()
    services: Sequence[Document] = ()

    def is_needed_by(self, job: Document) -> bool:
        """Return whether a job shares a network or data with one of the services."""
        return any(_networks(spec) & _networks(job) or share_data(spec, job) for spec in self.services)


@dataclass(frozen=True)
class RunningJob:
    """A job with the number of its run. `timeout` is 0 without a schedule."""

    name: str
    iteration: int
    timeout: int

    @property
    def line(self) -> str:
        """The line of a plan."""
        return f"Job {self.name} is running. The run waits for its end before it stops anything that the job uses."


def running_jobs(outage: Outage, jobs: Sequence[Document], tasks: Sequence[Document]) -> list[RunningJob]:
    """List the jobs that the outage would interrupt. `tasks` are those on nodes that are up."""
    active = [task for task in tasks if task["DesiredState"] == "complete" and task["Status"]["State"] in ACTIVE_STATES]
    found = []
    for job in sorted(jobs, key=lambda job: str(job["Spec"]["Name"])):
        nodes = {task["NodeID"] for task in active if task["ServiceID"] == job["ID"]}
        if nodes.intersection(outage.nodes) or (nodes and outage.is_needed_by(job["Spec"])):
            iteration = dig(job, ("JobStatus", "JobIteration", "Index")) or 0
            found.append(RunningJob(job["Spec"]["Name"], iteration, timeout_of(job) if schedule_of(job) else 0))
    return found


def _networks(spec: Document) -> set[str]:
    return {str(network["Target"]) for network in networks_of(spec)}
