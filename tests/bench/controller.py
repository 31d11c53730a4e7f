# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures the controller alone: ``controller.py HOSTS``. Prints the result as JSON.

It runs the real playbook ``site`` on a converged swarm whose answers are replayed, and then a playbook of two ``ping`` tasks on the same
hosts. Each run counts with the CPU time of all its processes, and with the memory of the largest one.
"""

import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

from connection.replay import MANAGERS, address

CHECKOUT = Path(__file__).resolve().parents[2]
OBJECTS = 20
PINGS = [{"hosts": "swarm", "gather_facts": False, "become": True, "tasks": [{"ansible.builtin.ping": None}] * 2}]


def inventory(hosts: int) -> dict[str, Any]:
    """The hosts, with 20 networks and 20 services."""
    groups: dict[str, Any] = {"swarm_managers": {"hosts": {}}, "swarm_workers": {"hosts": {}}}
    for number in range(hosts):
        groups["swarm_managers" if number < MANAGERS else "swarm_workers"]["hosts"][f"host{number}"] = {"ansible_host": address(number)}
    variables = {
        "ansible_connection": "replay",
        "ansible_python_interpreter": "/usr/bin/python3",
        "replay_hosts": hosts,
        "swarm_networks": [{"name": f"net{number}"} for number in range(OBJECTS)],
        "swarm_services": [{"name": f"web{number}", "image": "shop:1", "networks": [f"net{number}"]} for number in range(OBJECTS)],
    }
    return {"swarm": {"children": groups, "vars": variables}}


def measure(folder: Path, playbook: Path, expected: str) -> tuple[float, int]:
    """The CPU seconds and the MiB of one run. Raises SystemExit unless its output has the expected text."""
    environment = {
        **os.environ,
        "ANSIBLE_CONFIG": str(CHECKOUT / "ansible.cfg"),
        "ANSIBLE_CONNECTION_PLUGINS": str(Path(__file__).with_name("connection")),
    }
    command = [str(Path(sys.executable).with_name("ansible-playbook")), "-i", str(folder / "hosts.json"), str(playbook)]
    with (folder / "output").open("w") as output:
        process = subprocess.Popen(command, env=environment, stdin=subprocess.DEVNULL, stdout=output, stderr=subprocess.STDOUT)
        _pid, status, used = os.wait4(process.pid, 0)
    text = (folder / "output").read_text()
    if status or expected not in text:
        sys.exit(text[-3000:])
    return round(used.ru_utime + used.ru_stime, 2), used.ru_maxrss // 1024


def main(hosts: int) -> None:
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        (folder / "hosts.json").write_text(json.dumps(inventory(hosts)))
        (folder / "pings.yml").write_text(json.dumps(PINGS))
        site, memory = measure(folder, CHECKOUT / "playbooks" / "site.yml", f"Nothing to do: {hosts} hosts and the swarm")
        pings, _memory = measure(folder, folder / "pings.yml", "PLAY RECAP")
    print(json.dumps({"hosts": hosts, "site": site, "two pings": pings, "MiB": memory}))


if __name__ == "__main__":
    main(int(sys.argv[1]))
