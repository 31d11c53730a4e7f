# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The table of hosts: one swarm in use goes through one sequence of steps, with another stock firewall on each node.

A new case is one row in stock_hosts/hosts.py or steps.py. The test has a lab of its own, LAB_NAME-hosts, which stays up with
HOSTS_LAB_KEEP=1. HOSTS_FROM names the step with which to continue on that lab. HOSTS_COMMIT is a commit to test instead of the checkout.
"""

import json
import os
import re
import time
from collections.abc import Callable, Iterator
from pathlib import Path

import pytest
from changes.rows import Json
from stock_hosts.hosts import FOUNDERS, HOSTS
from stock_hosts.judge import website
from stock_hosts.steps import STEPS, UNTOUCHED, Step, Swarm
from stories.docker_nftables import by_node
from stories.earlier_release import Release
from stories.machines import CHECKOUT, LAB, LAB_NAME, Machines, run
from stories.playing import LOGS, Ansible, Run
from stories.watching import PATIENT, polled

NAME = f"{LAB_NAME}-hosts"
FROM = os.environ.get("HOSTS_FROM")
# six nodes share the cores of one machine
SETTINGS = {"swarm_wait_timeout": 900, "firewall_confirm_within": 300, "swarm_settings": {"dispatcher_heartbeat_period": "30s"}}
if any(host.daemon for host in HOSTS.values()):
    SETTINGS |= by_node({node: host.daemon for node, host in HOSTS.items()})
RECOVERY = 180
"""The seconds that Docker gets after an interruption."""
Play = Callable[[str, Json], Run]


@pytest.fixture
def play(tmp_path: Path) -> Play:
    commit = os.environ.get("HOSTS_COMMIT")
    if commit:
        release = Release(NAME, tmp_path / "release", commit, SETTINGS)
        return lambda name, variables: release.playbook(name, **variables)
    ansible = Ansible(NAME, LOGS / "hosts")
    folder = CHECKOUT / "playbooks"
    return lambda name, variables: ansible.playbook(os.path.relpath(folder / name, folder), "-e", json.dumps({**SETTINGS, **variables}))


@pytest.fixture(scope="module")
def machines() -> Iterator[Machines]:
    lab = [str(LAB), "--name", NAME]
    try:
        if not FROM:
            run([*lab, "down"], timeout=300)
            run([*lab, "up", "--nodes", str(len(FOUNDERS)), "--timeout", "900"], timeout=1800)
        started = Machines(NAME)
        if not started.have_nf_tables():
            pytest.skip("the nodes need the kernel of `make lab-kernel`")
        yield started
    finally:
        if not os.environ.get("HOSTS_LAB_KEEP"):
            run([*lab, "down"], timeout=300)


def faults_during(step: Step, swarm: Swarm) -> Iterator[str]:
    """Apply the step while a client asks each node for the port that no step touches."""
    with polled(swarm.machines, [] if step.interrupts else [UNTOUCHED], PATIENT, interval=2) as answers:
        yield from step.apply(swarm, step.variables)
    for url in answers.requests:
        if answers.gap(url):
            yield f"during the step, {url} lost requests for {answers.gap(url):.0f} s"


def faults_after(step: Step, swarm: Swarm) -> list[str]:
    until = time.monotonic() + (RECOVERY if step.interrupts else 0)
    while True:
        faults = swarm.judge(step.variables).faults(swarm.folder)
        if not faults or time.monotonic() > until:
            return faults


def with_firewalls(text: str, machines: Machines) -> str:
    """Add the firewall to each name and address of a node."""
    for node, address in machines.addresses.items():
        text = re.sub(rf"\b({node}|{re.escape(address)})\b", rf"\1 ({HOSTS[node].name})", text)
    return text


def test_each_host_works_after_each_step(machines: Machines, play: Play, tmp_path: Path, figures: list[str]) -> None:
    swarm = Swarm(machines, play, tmp_path)
    if not FROM:
        swarm.prepare(FOUNDERS)
    first = [step.name for step in STEPS].index(FROM) if FROM else 0
    with website(machines, tmp_path / "website"):
        for step in STEPS[first:]:
            began = time.monotonic()
            faults = list(faults_during(step, swarm))
            applied = time.monotonic()
            faults += faults_after(step, swarm)
            figures.append(f"{step.name}: {applied - began:.0f} s, the judge {time.monotonic() - applied:.0f} s")
            print(figures[-1], flush=True)
            if faults:
                pytest.fail(with_firewalls("\n".join([f"step {step.name}:", *faults]), swarm.machines), pytrace=False)
