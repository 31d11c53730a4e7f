# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The five hosts, with the docker CLI over SSH, and the recorded managers."""

import json
import os
import time
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

import pytest
from testinfra.host import Host

CHECKOUT = Path(__file__).resolve().parents[3]


@pytest.fixture(scope="session")
def settled(hosts: Mapping[str, Host]) -> Callable[[str, str, Callable[[list[str]], bool]], list[str]]:
    """Repeats a command on a host until its sorted lines are as expected, for at most a minute. Returns the last lines.

    site.yml waits only for services that it creates or updates, not for tasks that Docker moves to other nodes.
    """

    def lines(name: str, command: str, expected: Callable[[list[str]], bool]) -> list[str]:
        until = time.monotonic() + 60
        while not expected(seen := sorted(hosts[name].check_output(command).splitlines())) and time.monotonic() < until:
            time.sleep(1)
        return seen

    return lines


@pytest.fixture(scope="session")
def listed(hosts: Mapping[str, Host]) -> Callable[[str], dict[str, tuple[str, str, str]]]:
    """Reads `docker node ls` on a host: status, availability and manager status by hostname. Also prints the output."""

    def node_ls(name: str) -> dict[str, tuple[str, str, str]]:
        print(hosts[name].check_output("docker node ls"))
        shown = hosts[name].check_output("docker node ls --format '{{.Hostname}}|{{.Status}}|{{.Availability}}|{{.ManagerStatus}}'")
        rows = [line.split("|") for line in shown.splitlines()]
        return {row[0]: (row[1], row[2], row[3]) for row in rows}

    return node_ls


@pytest.fixture(scope="session")
def watched() -> list[dict[str, Any]]:
    """The records of watch.py, one for each second."""
    file = CHECKOUT / ".build" / "molecule" / os.environ["LAB_NAME"] / "watched.jsonl"
    return [json.loads(line) for line in file.read_text().splitlines()]
