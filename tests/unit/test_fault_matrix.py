# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The faults in tests/faults, and how `make fault-matrix` judges the findings."""

import subprocess
from collections.abc import Sequence
from itertools import pairwise
from pathlib import Path

import fault_matrix
import pytest
from fault_record import Record, conclude, in_time
from fault_swarm import Swarm
from fault_table import FAULTS, Fault, Finding, Outcome, judge, read_faults, select, totals

ALL = read_faults((FAULTS / "faults.yml").read_text(encoding="utf-8"))
PRINTED = """
lab() { :; }; switch() { :; }; forget() { :; }; join() { :; }; promote() { :; }; demote() { :; }
ansible-playbook() { :; }; stop_serving() { :; }; behind_the_router() { :; }; ipv6_client() { :; }; one_to_one_nat() { :; }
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
        Outcome("F01", "first", "healed", (), rounds=1),
        Outcome("F02", "missed", "-", ("F45", "F03")),
        Outcome("F03", "named", "circle", (), rounds=2),
        Outcome("F04", "named", "healed", (), rounds=3),
    ]
    assert totals(outcomes) == "injected 4 named 3 healed 1+0+1 circles 1 false 2"
    assert [outcome.failed for outcome in outcomes] == [False, True, True, False]


def test_each_finding_on_a_healthy_swarm_is_false() -> None:
    named, false = judge(ALL["healthy-fresh"], findings("F49"))
    assert totals([Outcome("healthy-fresh", named, "-", false)]) == "injected 0 named 0 healed 0+0+0 circles 0 false 1"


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
    assert swarm.done == ["inject one", "undo one", fault_matrix.SETTLED]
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


class Advising(Failing):
    """Each diagnosis has one finding with the next of these commands. For "", it has none, and after the last there is no finding."""

    def __init__(self, folder: Path, mended: str, advice: Sequence[str]) -> None:
        super().__init__(folder)
        self.mended, self.advice = mended, list(advice)

    def diagnose(self, record: str = "", mend: Sequence[str] = ()) -> tuple[list[Finding], str]:
        if not self.advice:
            return [], "-"
        line = self.advice.pop(0)
        commands = [{"hosts": [], "line": line}] * bool(line)
        return [{"id": "F01", "commands": commands, "repair": self.mended != "-"}], self.mended if mend else "-"


@pytest.mark.parametrize(
    ("mended", "advice", "end", "rounds", "pasted"),
    [
        ("mended", ["mend"], "healed", 1, []),
        ("not mended", ["mend", "rejoin"], "healed", 2, ["rejoin"]),
        ("not mended", ["mend", "rejoin", ""], "in words", 2, ["rejoin"]),
        ("not mended", ["mend", "mend"], "circle", 1, []),
        ("-", [""], "no command", 0, []),
        ("-", ["a", "b", "c"], "healed", 3, ["a", "b", "c"]),
        ("-", ["a", "b", "a"], "circle", 2, ["a", "b"]),
        ("-", ["a", "b", "c", "d"], "not healed", 3, ["a", "b", "c"]),
        ("-", ["ip rule add lookup main"], "healed", 1, ["ip rule add lookup main", "ip rule delete lookup main"]),
    ],
)
def test_the_advice_is_followed_for_at_most_three_rounds(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, mended: str, advice: list[str], end: str, rounds: int, pasted: list[str]
) -> None:
    monkeypatch.setattr(fault_matrix, "SETTLE", 0.0)
    monkeypatch.setattr(fault_matrix, "GONE_WITHIN", -1.0)
    swarm = Advising(tmp_path, mended, advice)
    outcome = fault_matrix.examine(swarm, ONE, mend=True)
    assert (outcome.mended, outcome.rounds, outcome.failed) == (end, rounds, end == "circle")
    assert swarm.done[1:-2] == pasted


def test_a_run_stops_after_its_minutes_and_the_next_one_continues(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    statuses = []
    for expected in (ONE, TWO):
        record, times = Record(tmp_path), iter([0.0, 1.0, 61.0 if expected is ONE else 2.0])
        assert list(in_time(record, [ONE, TWO], 1, times.__next__)) == [expected]
        record.add(Outcome(expected.name, "first", "healed", (), rounds=1))
        statuses.append(conclude(record, [ONE, TWO], lambda outcome: outcome.failed))
    assert statuses == [2, 0]
    assert capsys.readouterr().out.splitlines()[::2] == [
        "1 of 2 faults are left. The same command continues.",
        "injected 2 named 2 healed 2+0+0 circles 0 false 0",
    ]
