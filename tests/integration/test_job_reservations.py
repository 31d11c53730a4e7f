# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Before Engine 29.6, completed jobs keep their reservations. The story has a lab of its own, with Debian's Engine."""

import json

import pytest
from stories.machines import LAB, LAB_NAME, PACKAGED_ENGINE, Machines, eventually, run
from stories.playing import LOGS, Ansible

NAME = f"{LAB_NAME}-reservations"
RUNS = 12
"""The leader adds up the tasks in the order of their random IDs. So many runs make it all but certain that one of web comes too late."""
WEB = {"name": "web", "image": "meshwork-lab:1", "replicas": 6, "reservations": {"cpus": 0.08}}
JOB = {"name": "report", "image": "meshwork-lab:1", "mode": "replicated-job", "command": ["true"], "reservations": {"cpus": 0.5}}
SCHEDULED = {**JOB, "labels": {"meshwork.swarm.schedule": "2099-01-01"}}
VARIABLES = ("-e", json.dumps({"swarm_networks": [], "swarm_services": [WEB, SCHEDULED]}))
BY_CLI = "docker service create --quiet --no-resolve-image --name by-cli --mode replicated-job --reserve-cpu 0.5 meshwork-lab:1 true"


@pytest.fixture(scope="module")
def machines():
    lab = [str(LAB), "--name", NAME]
    run([*lab, "down"])
    run([*lab, "up", "--nodes", "1", *PACKAGED_ENGINE], timeout=1200)
    yield Machines(NAME)
    run([*lab, "down"])


def run_often_and_update_the_node(machines, command):
    machines.shell("node1", f"set -e; for run in $(seq {RUNS}); do {command}; done", timeout=900)
    machines.shell("node1", "docker node update --label-add updated=$(date +%s) node1")


def test_only_a_job_of_the_docker_cli_stops_other_tasks_and_doctor_names_it(machines):
    ansible = Ansible(NAME, LOGS / "reservations")
    ansible.playbook("site.yml", *VARIABLES).succeeded()
    tasks = machines.tasks("web")
    run_often_and_update_the_node(machines, "systemctl start meshwork-run-report")
    assert not ansible.playbook("doctor.yml", *VARIABLES).shows("F203")
    assert machines.tasks("web") == tasks

    machines.shell("node1", BY_CLI)
    run_often_and_update_the_node(machines, "docker service update --quiet --force by-cli")
    errors = "docker service ps web --no-trunc --format '{{.Error}}'"
    eventually(lambda: machines.shell("node1", errors), lambda text: "no longer meets constraints" in text, 120, "a stopped task")
    doctor = ansible.playbook("doctor.yml", *VARIABLES)
    assert doctor.shows("F203") and doctor.shows("docker service rm by-cli"), doctor.output
