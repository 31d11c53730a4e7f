# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A database without a pin keeps its node and its data when a change of its endpoint_mode fails, or is killed. It has its own lab."""

from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

import pytest
from stories.machines import LAB, LAB_NAME, Machines, eventually, run
from stories.playing import LOGS, Ansible, Run

NAME = f"{LAB_NAME}-cutover"
FOLDER = "/var/lib/postgresql/data"
"""A service with a volume here counts as a database."""
CREATE = "docker service create --detach --no-resolve-image --stop-signal SIGWINCH --stop-grace-period 15s"
"""The task ignores this signal, so a test has these seconds between the stop and the start."""


@pytest.fixture(scope="module")
def machines() -> Iterator[Machines]:
    """A manager, and a worker with another task. So Docker prefers the manager for a new task."""
    lab = [str(LAB), "--name", NAME]
    run([*lab, "down"], timeout=300)
    try:
        run([*lab, "up", "--nodes", "2"], timeout=1200)
        swarm = Machines(NAME)
        (worker,) = swarm.workers
        address = swarm.addresses[swarm.manager]
        swarm.shell(swarm.manager, f"docker swarm init --advertise-addr {address} && docker network create -d overlay back")
        token = swarm.shell(swarm.manager, "docker swarm join-token -q worker").strip()
        swarm.shell(worker, f"docker swarm join --token {token} {address}:2377")
        swarm.shell(swarm.manager, f"{CREATE} --name load --replicas 3 --constraint node.role==worker meshwork-lab:1")
        yield swarm
    finally:
        run([*lab, "down"], timeout=300)


def create_database(swarm: Machines, name: str) -> None:
    options = f"--name {name} --network back --constraint node.role==worker --mount src={name},dst={FOLDER}"
    swarm.shell(swarm.manager, f"{CREATE} {options} meshwork-lab:1")
    (node,) = eventually(lambda: swarm.tasks(name), bool, 120, f"{name} runs").values()
    swarm.shell(node, f"docker exec $(docker ps -qf name=^{name}) sh -c 'echo kept > {FOLDER}/row'")
    swarm.shell(swarm.manager, f"docker service update --detach --no-resolve-image --constraint-rm node.role==worker {name}")


def cut_over(swarm: Machines, name: str, after_stop: str = "", **options: object) -> Run:
    """Change the endpoint_mode. The manager runs the command `after_stop` as soon as the service has no replicas."""
    replicas = "docker service inspect -f '{{.Spec.Mode.Replicated.Replicas}}' " + name
    watch = f'for _ in $(seq 600); do if [ "$({replicas})" = 0 ]; then {after_stop}; exit; fi; sleep 0.2; done; exit 1'
    entry = {"name": name, "endpoint_mode": "dnsrr", **options}
    with ThreadPoolExecutor() as pool:
        watcher = pool.submit(swarm.shell, swarm.manager, watch if after_stop else "true", timeout=600)
        result = Ansible(NAME, LOGS / name).module(swarm.manager, "services", {"services": [entry]})
        watcher.result()
    return result


def assert_has_its_data(swarm: Machines, name: str) -> None:
    (node,) = eventually(lambda: swarm.tasks(name), bool, 120, f"{name} runs").values()
    row = swarm.shell(node, f"docker exec $(docker ps -qf name=^{name}) cat {FOLDER}/row", check=False).strip()
    assert (node, row) == (swarm.workers[0], "kept")
    assert swarm.shell(swarm.manager, f"docker volume ls -qf name=^{name}$") == "", "no task has ever started elsewhere"


def test_docker_refuses_the_new_spec(machines: Machines) -> None:
    create_database(machines, "refused")
    machines.shell(machines.manager, "docker network create -d overlay gone")
    result = cut_over(machines, "refused", "docker network rm gone", networks=[{"name": "back"}, {"name": "gone"}])
    assert "It starts again without the change" in result.refused()
    assert_has_its_data(machines, "refused")


def test_the_module_is_killed_after_the_stop(machines: Machines) -> None:
    create_database(machines, "killed")
    # the module is the process that has the lock of the host open
    module = "$(find /proc/[0-9]*/fd -lname /run/meshwork-swarm.lock 2>/dev/null | cut -d/ -f3 | sort -u)"
    assert cut_over(machines, "killed", f"kill -9 {module}").returncode
    eventually(lambda: machines.shell(machines.manager, "docker service ps -q killed"), lambda ids: not ids, 120, "the task is deleted")
    machines.shell(machines.manager, "docker config rm meshwork.swarm.lock")
    cut_over(machines, "killed").succeeded()
    assert machines.inspect("service", "killed")["Spec"]["EndpointSpec"]["Mode"] == "dnsrr"
    assert_has_its_data(machines, "killed")
