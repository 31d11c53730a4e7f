# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""After the loss of the first manager, and the promotion of a worker."""

from collections.abc import Callable

Listed = Callable[[str], dict[str, tuple[str, str, str]]]
Settled = Callable[[str, str, Callable[[list[str]], bool]], list[str]]


def test_worker_has_replaced_the_lost_manager(listed: Listed) -> None:
    seen = listed("node2")
    assert {name for name, row in seen.items() if row[2]} == {"node2", "node3", "node4"}
    assert {name for name, row in seen.items() if not row[2]} == {"node5"}
    assert sum(row[2] == "Leader" for row in seen.values()) == 1


def test_services_run_without_the_lost_host(settled: Settled) -> None:
    command = "docker service ps --filter desired-state=running --format '{{.Name}} {{.Node}} {{.CurrentState}}' web api"
    rows = [line.split() for line in settled("node2", command, lambda lines: all("Running" in line for line in lines))]
    assert [row[0] for row in rows] == ["api.1", "api.2", "web.1", "web.2"]
    assert all(row[1] != "node1" and row[2] == "Running" for row in rows)
