# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The goals of `make bench`, and its replayed hosts."""

import json
import subprocess
import sys
from pathlib import Path
from typing import Any

import bench
import pytest


def results(site: dict[int, float], controller: float, lines: int) -> dict[str, Any]:
    """community.docker needs 10 s for each run."""
    sizes = {
        size: {
            name: dict.fromkeys(("first", "converged", "objects"), seconds) for name, seconds in ((bench.SITE, own), (bench.COMMUNITY, 10))
        }
        for size, own in site.items()
    }
    output = bench.count_output("TASK [read] ***\nskipping: [node1]\n" + "ok: [node1]\n" * (lines - 2))
    replayed = [{"hosts": 50, "site": controller, "two pings": 2, "MiB": 90}]
    return {"sizes": sizes, "controller": replayed, "output": output, "deploys": {"docker": 10, "stack.yml": 10 + site[1]}}


def missed(found: dict[str, Any]) -> list[str]:
    return [f"{goal['figure']}: {goal['measured']}" for goal in bench.goals(found) if not goal["reached"]]


def test_all_goals_are_reached() -> None:
    assert missed(results({1: 2.5, 20: 1}, 6, 150)) == []


def test_missed_goals_are_shown_with_their_values() -> None:
    assert missed(results({1: 12, 5: 11, 20: 8}, 7, 151)) == [
        "CPU time of the controller with 50 hosts, against two pings: 3.50",
        "size 1: whole job, converged: 1.20",
        "size 5: only networks and services, converged: 1.10",
        "size 20: whole job against the networks and services of the peer, converged: 0.80",
        "seconds that a new image takes more than with the docker CLI: 12.00",
        "lines in the first run of the demo: 151.00",
    ]


def test_an_input_misses_its_goal_if_it_grows_faster_than_its_size() -> None:
    rows = [("port range", 10000, 6, 1), ("all kinds", 100, 2, 1), ("all kinds", 300, 6, 9)]
    inputs = [{"input": name, "size": size, "validate": own, "first plan": plan, "converged plan": None} for name, size, own, plan in rows]
    assert missed({**results({1: 2.5}, 6, 150), "inputs": inputs}) == [
        "CPU seconds of validate: port range, 10000: 6.00",
        "all kinds, first plan: cost of an entry with 300 against 100: 3.00",
    ]


@pytest.mark.slow
def test_the_real_playbook_finds_the_replayed_hosts_converged() -> None:
    """The program fails if the plan has a change or a problem."""
    done = subprocess.run(
        [sys.executable, "tests/bench/controller.py", "6"], cwd=bench.CHECKOUT, capture_output=True, text=True, check=False
    )
    assert done.returncode == 0, done.stderr
    assert json.loads(done.stdout)["hosts"] == 6


@pytest.fixture
def commands(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """Collects the commands of the benchmark in place of running them."""
    found = []

    def perform(*phases: bench.Phase) -> None:
        for phase in phases:
            found.append(" ".join(phase.command))
            phase.seconds = 2.0
            logs = {"pairs": [{"job": "site", "ratio": "1.00"}], "waits": "port 8081 on node3"}
            logs["inputs"] = [{"input": "aliases", "size": 10, "validate": 2, "first plan": None, "converged plan": None}]
            replayed = {"hosts": 5, "site": 2, "two pings": 1, "MiB": 90}
            phase.log.write_text(json.dumps(logs.get(phase.log.stem.partition("-")[0], replayed)))

    for name in ("CHECKOUT", "FOLDER", "LOGS", "INVENTORY", "PEER"):
        monkeypatch.setattr(bench, name, tmp_path)
    monkeypatch.setattr(bench, "RESULTS", tmp_path / "results.json")
    monkeypatch.setattr(bench, "perform", perform)
    monkeypatch.setattr(bench, "require_no_change", lambda _phase: None)
    manifest = tmp_path / "ansible_collections/community/docker/MANIFEST.json"
    manifest.parent.mkdir(parents=True)
    manifest.write_text('{"collection_info": {"version": "5"}}')
    for size in (*bench.SIZES, bench.LARGE.services):
        (tmp_path / f"{size}-findings.json").write_text("[]")
    return found


def test_an_existing_lab_is_never_removed(commands: list[str], monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(bench, "EXISTING_LAB", True)
    monkeypatch.setattr(bench, "PARTS", ["roles", "sizes"])
    assert (bench.main(), commands) == (2, [])
    monkeypatch.setattr(bench, "PARTS", ["roles"])
    assert bench.main() == 0
    assert [command for command in commands if "down" in command.split()] == []
    assert commands[-1].endswith(f".off {bench.BYTECODE}")


@pytest.mark.usefixtures("commands")
def test_the_parts_add_up_to_one_report(monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]) -> None:
    for part in bench.ALL_PARTS:
        monkeypatch.setattr(bench, "PARTS", [part])
        assert bench.main() == 0
    last_goals = capsys.readouterr().out.rpartition("Goals")[2]
    assert all(
        figure in last_goals for figure in ("size 5", "15 nodes", "a new image", "six roles", "of the demo", "two pings", "core 2.22")
    )


def test_both_peers_have_a_first_run_at_each_size(
    commands: list[str], monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr(bench, "PARTS", ["large", "sizes"])
    assert bench.main() == 0
    assert sum(command.endswith("same_result.yml") for command in commands) == len(bench.SIZES) + 1
    converged, _heading, first = capsys.readouterr().out.partition("First run on new nodes")
    assert "same result" not in converged.lower()
    assert all(text in first.lower() for text in ("/ community.docker", "/ same result", "against the peer with the same result"))
