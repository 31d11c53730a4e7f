# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the lab after a command, with psql, curl and the docker CLI."""

from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor

from stories.machines import Machines, eventually
from stories.playing import Ansible

from . import verdicts
from .application import Definition
from .client import Client, curl

Check = Callable[[], list[str]]
_SELECT = "psql --username postgres --no-align --tuples-only --command 'SELECT number FROM notes'"
_COULD_NOT_CONNECT = "7"


def side_by_side(checks: Iterable[Check]) -> list[str]:
    """The problems of all checks."""

    def problems_of(check: Check) -> list[str]:
        try:
            return check()
        except AssertionError as error:
            return [str(error)]

    with ThreadPoolExecutor(8) as pool:
        return [problem for found in pool.map(problems_of, checks) for problem in found]


def in_task(machines: Machines, service: str, command: str) -> str:
    """The output of a command in the only task of a service."""
    tasks = machines.tasks(service)
    assert len(tasks) == 1, f"service {service} runs {len(tasks)} tasks"
    ((task, node),) = tasks.items()
    return machines.shell(node, f"docker exec $(docker ps -q --filter label=com.docker.swarm.task.id={task}) {command}", timeout=120)


def first_file(machines: Machines) -> str:
    """The name of the container that has first used the volume of the service files."""
    return in_task(machines, "files", "cat /data/first").strip()


def files(machines: Machines, first: str) -> list[str]:
    return [] if first_file(machines) == first else ["service files runs on another volume"]


def wait_for_rows(client: Client, count: int = 1) -> None:
    expected = len(client.acknowledged) + count
    eventually(lambda: len(client.acknowledged), expected.__le__, 60, "the application acknowledges another row")


def stored_rows(machines: Machines) -> str:
    return in_task(machines, "shop_db", _SELECT)


def rows(machines: Machines, client: Client) -> list[str]:
    """The application writes again, and has lost no row."""
    wait_for_rows(client)
    acknowledged = client.acknowledged
    return verdicts.rows(acknowledged, stored_rows(machines))


def database_version(machines: Machines, definition: Definition) -> list[str]:
    expected = f"VERSION={definition.database_version}"
    return [] if expected in in_task(machines, "shop_db", "env").split() else [f"the database does not run with {expected}"]


def ports(machines: Machines, definition: Definition) -> list[str]:
    """Each port gets as many requests as there are tasks, so that a single bad task can show. No request is repeated."""

    def ask(node: str, port: int) -> list[str]:
        urls = [f"http://{machines.addresses[node]}:{port}/"] * definition.replicas
        lines = curl(machines, "--max-time", "15", "--write-out", "|%{exitcode}|%{errormsg}\n", *urls).splitlines()
        parts = [line.split("|") for line in lines]
        return [verdicts.NO_CONNECTION if code == _COULD_NOT_CONNECT else error or body for body, code, error in parts]

    every = (*definition.ports, *definition.closed)
    return verdicts.ports(definition, {(node, port): ask(node, port) for node in definition.nodes for port in every})


def swarm(machines: Machines, definition: Definition) -> list[str]:
    """`docker service ls` also counts replaced tasks until they have stopped, which can take their stop_grace_period."""

    def problems() -> list[str]:
        return verdicts.swarm(definition, machines.shell(machines.manager, verdicts.SWARM))

    return eventually(problems, lambda found: not found, 30, "docker shows the inventory")


def site(ansible: Ansible) -> list[str]:
    return verdicts.plan(ansible.playbook("site.yml", "--check").succeeded().plan)


def doctor(ansible: Ansible) -> list[str]:
    done = ansible.playbook("doctor.yml").succeeded()
    return [] if done.shows("No problems found") else [f"doctor is not silent:\n{done.output[-3000:]}"]
