# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The faults in tests/faults, and how `make fault-matrix` judges the findings."""

from __future__ import annotations

import subprocess
from collections.abc import Sequence
from itertools import pairwise
from pathlib import Path

import fault_matrix
import pytest
from fault_matrix import Record
from fault_swarm import Swarm
from fault_table import FAULTS, Fault, Finding, Outcome, judge, read_faults, select, totals

ALL = read_faults((FAULTS / "faults.yml").read_text(encoding="utf-8"))
PRINTED = """
lab() { :; }; switch() { :; }; forget() { :; }; join() { :; }; promote() { :; }; demote() { :; }
ansible-playbook() { :; }; stop_serving() { :; }; behind_the_router() { :; }; ipv6_client() { :; }
on() { printf 'on_%s() {\\n%s\\n}\\n' "$1" "${*:2}" >&2; }
"""
"""The functions of controller.sh, without a lab: `on` prints the commands for the node as a function."""
ONE = Fault("F01-port-blocked", ("F01",), "inject one", "undo one")
TWO = Fault("F28-no-forwarding", ("F28",), "inject two", "undo two")


def findings(*ids: str) -> list[dict[str, str]]:
    return [{"id": each} for each in ids]


@pytest.mark.parametrize("part", ["inject", "undo"])
def test_nodes_get_valid_commands(part: str) -> None:
    """The commands for a node pass through the shell of the controller first."""
    assert len(ALL) >= 50
    commands = [getattr(fault, part) for fault in ALL.values()]
    assert all(commands)
    printed = subprocess.run(["bash", "-c", "\n".join([PRINTED, *commands])], capture_output=True, text=True, check=False).stderr
    assert printed.count("on_node") > len(ALL) / 2
    checked = subprocess.run(["bash", "-n"], input=printed, capture_output=True, text=True, check=False)
    assert checked.stderr == "", printed


@pytest.mark.parametrize(
    ("ids", "expected"),
    [
        (("F01",), ("first", ())),
        (("F01", "F45"), ("first", ("F45",))),
        (("F45", "F01"), ("named", ("F45",))),
        (("F45",), ("missed", ("F45",))),
        ((), ("missed", ())),
    ],
)
def test_findings_are_compared_with_the_fault(ids: tuple[str, ...], expected: tuple[str, tuple[str, ...]]) -> None:
    assert judge(ONE, findings(*ids)) == expected


def test_two_faults_at_once_need_a_finding_each_and_are_undone_in_reverse() -> None:
    (both,) = select({ONE.name: ONE, TWO.name: TWO}, ["F01+F28"])
    assert both.undo.splitlines() == ["undo two", "undo one"]
    assert judge(both, findings("F28")) == ("missed", ())
    assert judge(both, findings("F28", "F01")) == ("first", ())


def test_faults_are_selected_by_id_or_name() -> None:
    faults = {ONE.name: ONE, TWO.name: TWO}
    assert [len(pair.ids) for pair in select(ALL, fault_matrix.PAIRS)] == [2] * len(fault_matrix.PAIRS)
    assert select(faults, ["F28", "F01-port-blocked"]) == [TWO, ONE]
    with pytest.raises(SystemExit, match="F99: there is no such fault"):
        select(faults, ["F99"])


def test_the_last_line_has_the_totals() -> None:
    outcomes = [
        Outcome("F01", "first", "mended", ()),
        Outcome("F02", "missed", "-", ("F45", "F03")),
        Outcome("F03", "named", "not mended", ()),
    ]
    assert totals(outcomes) == "injected 3 named 2 mended 1 false 2"


def test_each_finding_on_a_healthy_swarm_is_false() -> None:
    named, false = judge(ALL["healthy-fresh"], findings("F49"))
    assert totals([Outcome("healthy-fresh", named, "-", false)]) == "injected 0 named 0 mended 0 false 1"


class Failing(Swarm):
    """A swarm in which the diagnosis is interrupted."""

    def __init__(self, folder: Path) -> None:
        self.done: list[str] = []
        self.unconfirmed = None
        self.injected = folder / "injected-fault"

    def shell(self, commands: str, *options: str) -> int:
        self.done.append(commands)
        return 0

    def diagnose(self, record: str = "", mend: Sequence[str] = ()) -> tuple[list[Finding], str]:
        raise KeyboardInterrupt


class Answering(Failing):
    """A swarm with one list of IDs for each diagnosis."""

    def __init__(self, folder: Path, *answers: tuple[str, ...]) -> None:
        super().__init__(folder)
        self.answers = list(answers)

    def diagnose(self, record: str = "", mend: Sequence[str] = ()) -> tuple[list[Finding], str]:
        return [*findings(*self.answers.pop(0))], "-"


@pytest.mark.parametrize(
    ("second", "answers", "false"),
    [
        (TWO, [("F28",)], ()),
        (ONE, [(), ("F01",)], ()),
        (TWO, [("F28", "F01"), (), ("F28",)], ()),
        (TWO, [("F28", "F45"), (), ("F28", "F45")], ("F45",)),
    ],
    ids=["one diagnosis", "the same ID needs a healthy swarm", "left of the first", "false on a healthy swarm, too"],
)
def test_a_fault_is_judged_without_what_is_left_of_the_last_one(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, second: Fault, answers: list[tuple[str, ...]], false: tuple[str, ...]
) -> None:
    monkeypatch.setattr(fault_matrix, "SETTLE", 0.0)
    swarm = Answering(tmp_path, ("F01",), *answers)
    assert [fault_matrix.examine(swarm, each, mend=False).false for each in (ONE, second)] == [(), false]
    assert not swarm.answers


def test_few_faults_follow_one_with_their_id() -> None:
    ordered = fault_matrix.in_turns(list(ALL.values()))
    assert sorted(each.name for each in ordered) == sorted(ALL)
    assert sum(one.ids == two.ids for one, two in pairwise(ordered)) < 5


def test_an_interrupted_run_undoes_its_fault(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(fault_matrix, "SETTLE", 0.0)
    swarm = Failing(tmp_path)
    with pytest.raises(KeyboardInterrupt):
        fault_matrix.examine(swarm, ONE, mend=False)
    assert swarm.done == ["inject one", "undo one", "on node1 wait_for settled"]
    assert not swarm.injected.exists()


def test_runs_on_several_labs_share_the_faults(tmp_path: Path) -> None:
    first, second = Record(tmp_path), Record(tmp_path)
    assert first.take(ONE) and not second.take(ONE) and second.take(TWO)
    outcome = Outcome(ONE.name, "first", "mended", ())
    first.add(outcome)
    assert second.outcomes() == [outcome] and not second.take(ONE)


def test_a_fault_of_an_interrupted_run_is_examined_again(tmp_path: Path) -> None:
    ended = subprocess.Popen(["true"])
    ended.wait()
    (tmp_path / f"{ONE.name}.json").write_text(str(ended.pid))
    assert Record(tmp_path).take(ONE)
