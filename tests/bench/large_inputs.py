# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures large inventories without a lab: ``large_inputs.py [INPUT=SIZE ...]``. Prints the rows as JSON.

A row has the CPU seconds of the real playbook ``validate``, and those of the first and the converged plan of the objects on a simulated
Engine. An inventory with mistakes has no plan. A converged plan compares each secret with its digest, which takes 0.05 s on purpose.
"""

import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

CHECKOUT = Path(__file__).resolve().parents[2]
sys.path[:0] = [str(CHECKOUT / ".build" / "collections"), str(CHECKOUT / "tests")]

from fakes.large_inventories import MISTAKES, VALID, write_inventory  # noqa: E402
from fakes.large_swarm import LargeSwarm  # noqa: E402

ROWS = (
    ("services", 1),
    ("all kinds", 50),
    ("all kinds", 200),
    ("all kinds with mistakes", 50),
    ("all kinds with mistakes", 200),
    ("port range", 10_000),
    ("port range in Compose", 10_000),
    ("aliases", 10**9),
    ("nesting", 5000),
)
"""The first row shows what the start of Ansible costs."""
TIMEOUT = 600


def validate_seconds(inventory: Path, expected: str) -> float:
    """The CPU seconds of all processes of the playbook. Raises SystemExit unless its output has the expected text."""
    command = [str(Path(sys.executable).with_name("ansible-playbook")), "-i", str(inventory), str(CHECKOUT / "playbooks" / "validate.yml")]
    environment = {**os.environ, "ANSIBLE_CONFIG": str(CHECKOUT / "ansible.cfg")}
    before = os.times()
    done = subprocess.run(command, env=environment, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=TIMEOUT, check=False)
    after = os.times()
    output = done.stdout + done.stderr
    if expected not in " ".join(output.split()):
        sys.exit(output[-3000:])
    return round(after.children_user + after.children_system - before.children_user - before.children_system, 2)


def measure(name: str, size: int) -> dict[str, Any]:
    """One row."""
    with tempfile.TemporaryDirectory() as folder:
        build, expected = MISTAKES[name] if name in MISTAKES else (VALID[name], "The inventory is valid.")
        inventory = write_inventory(Path(folder), build(size))
        row = {"input": name, "size": size, "validate": validate_seconds(inventory, expected), "first plan": None, "converged plan": None}
        if name in VALID:
            swarm = LargeSwarm(inventory)
            row["first plan"] = round(swarm.plan_seconds(has_changes=True), 2)
            swarm.converge()
            row["converged plan"] = round(swarm.plan_seconds(has_changes=False), 2)
    return row


if __name__ == "__main__":
    chosen = [(name, int(size)) for name, size in (argument.split("=") for argument in sys.argv[1:])]
    print(json.dumps([measure(name, size) for name, size in chosen or ROWS]))
