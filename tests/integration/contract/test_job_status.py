# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the Engine counts in the status of a job."""

from fakes.scheduling import SchedulingEngine

from .subjects import IMAGE, Fake, Subject


def test_a_completed_task_of_an_earlier_iteration_does_not_count(swarm: Subject) -> None:
    assert completed_after_an_update(swarm) == 0


def test_nor_does_it_in_the_simulation_that_keeps_ended_tasks() -> None:
    swarm = Fake()
    swarm.engine = SchedulingEngine(swarm.address)
    swarm.init()
    assert completed_after_an_update(swarm) == 0


def completed_after_an_update(swarm: Subject) -> int:
    template = {"ContainerSpec": {"Image": IMAGE, "Command": ["true"]}}
    spec = {"Name": "migrate", "Mode": {"ReplicatedJob": {}}, "TaskTemplate": template}
    swarm.post("/services/create", spec)
    job = swarm.until(lambda: swarm.service("migrate"), lambda job: job["ServiceStatus"]["CompletedTasks"] == 1)

    without_tasks = {**spec, "Mode": {"ReplicatedJob": {"MaxConcurrent": 1, "TotalCompletions": 0}}}
    swarm.post(f"/services/{job['ID']}/update", without_tasks, version=job["Version"]["Index"])
    return swarm.service("migrate")["ServiceStatus"]["CompletedTasks"]
