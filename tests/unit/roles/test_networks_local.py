# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role networks compares the local networks of all hosts before it creates one."""

from collections.abc import Callable
from pathlib import Path

Play = Callable[..., tuple[list[str], str]]
ROLE = Path(__file__).resolve().parents[3] / "roles" / "networks"
NETWORKS = [
    {
        "name": "lan-config",
        "config_only": True,
        "subnets": [{"subnet": "192.0.2.0/24", "ip_range": "192.0.2.64/27"}],
        "driver_opts": {"parent": "eth1"},
    }
]


def test_overlapping_ranges_stop_the_role(play: Play) -> None:
    answer = {"interfaces": {"eth1": []}, "local_networks": []}
    hosts = {"one": {}, "two": {}}
    tasks = [{"ansible.builtin.import_tasks": str(ROLE / "tasks" / "compare.yml")}]
    _done, output = play(tasks, answer, hosts, networks_local=NETWORKS, networks_list=[])
    assert "the address ranges of network lan-config overlap" in " ".join(output.split()), output
