#!/usr/bin/env python3
# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Ansible inventory of a running lab. The variables of the cluster are in group_vars/.

Environment variables:

- LAB_NAME: the name of the lab (main)
- LAB_MANAGERS: the number of managers (1), or their names, such as "node2,node3"
- LAB_EDGE: the nodes in the group edge, separated by commas (none)
- LAB_WITHOUT: a node that is not in the inventory
"""

import json
import os
import subprocess
from pathlib import Path

LAB = Path(__file__).resolve().parents[2] / "tests" / "lab" / "lab"


def main() -> None:
    """Print the inventory. Since it has _meta, Ansible runs this program only with --list."""
    name = os.environ.get("LAB_NAME") or "main"
    status = subprocess.run([LAB, "--name", name, "status", "--json"], check=True, capture_output=True, text=True)
    lab = json.loads(status.stdout)
    nodes = [node for node in lab["nodes"] if node != os.environ.get("LAB_WITHOUT")]
    selected = os.environ.get("LAB_MANAGERS") or "1"
    managers = nodes[: int(selected)] if selected.isdigit() else selected.split(",")
    hosts = {node: {"ansible_host": lab["nodes"][node]["addresses"][0]} for node in nodes}
    connection = {
        "ansible_user": "root",
        "ansible_python_interpreter": "/usr/bin/python3",
        # Different labs have the same addresses, so each lab has its own SSH control sockets.
        "ansible_ssh_common_args": f"-F {lab['ssh_config']} -o ControlPath={lab['folder']}/ansible-%r@%h",
    }
    inventory = {
        "_meta": {"hostvars": hosts},
        "swarm": {"children": ["swarm_managers", "swarm_workers"], "vars": connection},
        "swarm_managers": {"hosts": managers},
        "swarm_workers": {"hosts": [node for node in nodes if node not in managers]},
        "edge": {"hosts": [node for node in os.environ.get("LAB_EDGE", "").split(",") if node]},
    }
    print(json.dumps(inventory, indent=1))


if __name__ == "__main__":
    main()
