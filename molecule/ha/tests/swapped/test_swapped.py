# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""After the swap of all managers and workers in one run."""

import itertools
from collections.abc import Callable, Mapping
from typing import Any

from testinfra.host import Host

Listed = Callable[[str], dict[str, tuple[str, str, str]]]
Watched = list[dict[str, Any]]


def test_managers_and_workers_are_swapped(listed: Listed) -> None:
    seen = listed("node5")
    assert {name for name, row in seen.items() if row[2] in ("Leader", "Reachable")} == {"node1", "node5"}
    assert {name for name, row in seen.items() if not row[2]} == {"node2", "node3", "node4"}
    assert {row[0] for row in seen.values()} == {"Ready"}


def test_swarm_always_had_a_majority(watched: Watched) -> None:
    records = [second for second in watched if second["leader"]]
    assert set(records[0]["managers"]) == {"node2", "node3", "node4"} and set(records[-1]["managers"]) == {"node1", "node5"}
    assert not [second for second in records if 2 * len(second["reachable"]) <= len(second["managers"])]
    # During an election, and on busy machines, no manager answers for a moment. But a lost majority would not return.
    pauses = [after["second"] - before["second"] for before, after in itertools.pairwise(records)]
    print(f"watched for {watched[-1]['second']:g} s, {len(records)} answers, longest pause {max(pauses):g} s")
    assert max(pauses) < 15


def test_management_port_is_open_only_on_managers(hosts: Mapping[str, Host]) -> None:
    opened = {name for name, host in hosts.items() if "--dport 2377" in host.check_output("iptables -S")}
    assert opened == {"node1", "node5"}
