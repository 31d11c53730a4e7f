# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run the firewall tests on every backend, in parallel if there are enough nodes, and print a table.

Usage: ``firewall_matrix.py NODES RESULTS``: the number of nodes of the lab LAB_NAME, and the folder for the JUnit files and the output of
pytest (``firewall-*.txt``). The table and the totals come last. Exits with 1 if a test or a run of pytest failed.
"""

import os
import subprocess
import sys
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

FILES = tuple(f"tests/integration/firewall/test_{name}.py" for name in ("backends", "port_ranges", "vrrp", "rollback"))
ON_THE_LAB = ("iptables and not firewalld", "ufw", "firewalld-iptables")
"""The hosts in the lab in the order of their seats, as expressions for `pytest -k`."""
IN_NAMESPACES = ("nftables and not firewalld", "firewalld-nftables")
WITH_DIRECT_RULES = (
    "test_peers_reach_the_ports_of_the_swarm",
    "test_other_hosts_are_blocked",
    "test_damage_is_repaired",
    "test_rules_of_others_stay",
    "test_only_the_sources_reach_a_published_port",
    "test_an_unconfirmed_change_is_rolled_back",
    "test_the_rules_survive_a_reload_of_the_firewall",
    "test_a_range_limits_its_ports_and_stays_without_the_option",
)
"""The tests for firewalld-iptables, which takes over half an hour for all. It has the policies of firewalld-nftables, and direct rules."""


def parts(nodes: int) -> Iterator[str]:
    """The expressions for parallel runs. Hosts that share a node run one after the other."""
    yield from IN_NAMESPACES
    for node in range(min(nodes, len(ON_THE_LAB))):
        yield " or ".join(f"({host})" for host in ON_THE_LAB[node::nodes])


def run_tests(selected: str, nodes: int, results: Path) -> int:
    """Run the selected tests, and print the output."""
    expression = f"({selected}) and (not firewalld-iptables or {' or '.join(WITH_DIRECT_RULES)})"
    words = (sys.executable, "-m", "pytest", *FILES, "-k", expression, f"--junitxml={results}")
    with results.with_suffix(".txt").open("w+") as output:
        done = subprocess.run(words, env={**os.environ, "FIREWALL_NODES": str(nodes)}, stdout=output, stderr=output, check=False)
        output.seek(0)
        print(output.read(), flush=True)
    return done.returncode


def main(nodes: int, folder: Path) -> int:
    selected = list(parts(nodes))
    files = [folder / f"firewall-{number}.xml" for number in range(len(selected))]
    for old in folder.glob("firewall-*.xml"):
        old.unlink()
    with ThreadPoolExecutor(len(selected)) as pool:
        ended = list(pool.map(lambda part: run_tests(part[0], nodes, part[1]), zip(selected, files, strict=True)))
    printed = subprocess.run([sys.executable, str(Path(__file__).with_name("matrix.py")), *map(str, files)], check=False)
    return int(bool(printed.returncode or any(ended)))


if __name__ == "__main__":
    sys.exit(main(int(sys.argv[1]), Path(sys.argv[2])))
