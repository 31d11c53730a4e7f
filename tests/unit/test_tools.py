# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The programs of the make targets: how they evaluate results."""

import importlib
import io
import json
import subprocess
import sys
from pathlib import Path

import counts
import demo
import firewall_matrix
import matrix
import phases
import pytest
import sanity
from ansible_collections.meshwork.swarm.plugins.plugin_utils._plan.combined import plan_site
from ansible_collections.meshwork.swarm.plugins.plugin_utils._review.table import render
from hypothesis import given, settings
from hypothesis import strategies as st

PATH = {"PATH": "/usr/bin:/bin"}
RECAP = """\
PLAY [one] ****
node1 : ok=1 changed=9 is not in the recap
PLAY RECAP *********************************************************************
node1                      : ok=12   changed={node1}    unreachable=0    failed=0    skipped=3    rescued=0    ignored=0
node-2.example.org         : ok=9    changed=0    unreachable=0    failed=0    skipped=3    rescued=0    ignored=0
"""


def test_changes_are_read_from_the_recap_only() -> None:
    assert demo.changes(RECAP.format(node1=14)) == {"node1": 14, "node-2.example.org": 0}
    assert demo.changes("ERROR! no inventory") == {}


@pytest.mark.parametrize(
    ("log", "reason"), [(RECAP.format(node1=2), "node1 changed=2"), ("ERROR! the playbook could not be found", "no play recap")]
)
def test_demo_fails_if_the_second_run_changes_hosts(tmp_path: Path, log: str, reason: str) -> None:
    (tmp_path / "again.log").write_text(log)
    phase = phases.Phase("site.yml again", ["true"], tmp_path / "again.log")
    with pytest.raises(phases.PhaseFailed, match=reason):
        demo.require_no_change(phase)
    (tmp_path / "again.log").write_text(RECAP.format(node1=0))
    demo.require_no_change(phase)


@pytest.mark.parametrize("command", [["sleep", "600"], ["sh", "-c", "trap '' INT; sleep 600"]], ids=["ends with SIGINT", "ignores SIGINT"])
def test_failed_phase_ends_the_others_and_shows_its_log(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, command: list[str]) -> None:
    monkeypatch.setattr(phases, "TIME_TO_END", 1.0)
    failing = phases.Phase("boot", ["sh", "-c", "echo no /dev/net/tun; exit 3"], tmp_path / "boot.log")
    waiting = phases.Phase("install", command, tmp_path / "install.log")
    with pytest.raises(phases.PhaseFailed, match=r"(?s)boot: it failed.*boot\.log.*no /dev/net/tun"):
        list(phases.run(io.StringIO(), phases.Track([waiting], PATH), phases.Track([failing], PATH)))
    assert waiting.process is not None
    assert waiting.process.returncode is not None


def test_demo_prints_the_report_as_tables(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    path = tmp_path / "report.json"
    report = {
        "nodes": [{"node": "node1", "role": "leader"}, {"node": "node2", "role": "worker"}],
        "networks": [{"network": "backend", "encrypted": True, "subnet": "10.0.1.0/24"}, {"network": "web"}],
        "services": [],
        "tests": [{"test": "encryption", "subject": "backend", "passed": "6 of 6", "details": "encrypted: 60 ESP packets"}],
        "skipped": ["routing_mesh dns:53/udp: only TCP ports are tested"],
        "results": [],
    }
    path.write_text(json.dumps(report))
    demo.print_report(path)
    assert capsys.readouterr().out.splitlines() == [
        "",
        "Nodes",
        "  node   role",
        "  node1  leader",
        "  node2  worker",
        "",
        "Networks",
        "  network  encrypted  subnet",
        "  backend  yes        10.0.1.0/24",
        "  web      -          -",
        "",
        "Services",
        "  none",
        "",
        "Tests",
        "  test        subject  passed  details",
        "  encryption  backend  6 of 6  encrypted: 60 ESP packets",
        "  not tested: routing_mesh dns:53/udp: only TCP ports are tested",
    ]


def junit(path: Path, tests: int, failures: int = 0, errors: int = 0, skipped: int = 0) -> Path:
    path.write_text(
        f'<testsuites><testsuite tests="{tests}" failures="{failures}" errors="{errors}" skipped="{skipped}" time="1.5"/></testsuites>'
    )
    return path


def test_counts_are_added_up(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    unit = junit(tmp_path / "unit.xml", tests=10, skipped=1)
    lab = junit(tmp_path / "integration.xml", tests=4)
    assert counts.report([unit, lab])
    assert capsys.readouterr().out.splitlines()[-1].strip("= ") == "13 passed, 1 skipped in 3.00s"


@pytest.mark.parametrize("bad", [{"tests": 3, "failures": 1}, {"tests": 3, "errors": 1}, {"tests": 0}, {"tests": 2, "skipped": 2}])
def test_counts_are_no_success_with_a_failure_or_without_a_test(tmp_path: Path, bad: dict[str, int]) -> None:
    assert not counts.report([junit(tmp_path / "unit.xml", tests=5), junit(tmp_path / "molecule.xml", **bad)])


def test_the_last_lines_name_a_failed_test_with_its_place_and_its_message(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    (tmp_path / "test_one.py").write_text("def test_good(): pass\ndef test_bad(): raise ValueError('no\\nanswer')\n")
    subprocess.run([sys.executable, "-m", "pytest", "--junitxml=one.xml"], cwd=tmp_path, capture_output=True, check=False)
    assert not counts.report([tmp_path / "one.xml"])
    assert capsys.readouterr().out.splitlines()[-3:-1] == ["FAILED test_bad at test_one.py:2: ValueError", "  ValueError: no answer"]


def sleeper(folder: Path, name: str) -> phases.Phase:
    return phases.Phase(name, ["sh", "-c", "echo $LAB; sleep 0.3"], folder / f"{name}.log")


def test_two_tracks_share_one_queue_and_can_continue_after_a_failure(tmp_path: Path) -> None:
    queue = iter([phases.Phase("first", ["false"], tmp_path / "first.log"), *(sleeper(tmp_path, str(number)) for number in range(4))])
    tracks = [phases.Track(queue, PATH | {"LAB": lab}) for lab in ("one", "two")]
    done = list(phases.run(io.StringIO(), *tracks, keep_going=True))
    assert [phase.title for phase in done if phase.failed] == ["first"]
    assert sorted(phase.title for phase in done) == ["0", "1", "2", "3", "first"]
    assert {(tmp_path / f"{number}.log").read_text().strip() for number in range(4)} == {"one", "two"}


JUNIT = """<testsuites><testsuite>
<testcase name="test_a_peer_passes[ufw]"/><testcase name="test_a_peer_passes[iptables]"><failure message="no"/></testcase>
<testcase name="test_at_boot[ufw]"><skipped message="not here"/></testcase>{more}
</testsuite></testsuites>"""


def test_the_matrix_has_a_cell_for_each_test_and_firewall(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    path, other = tmp_path / "results.xml", tmp_path / "others.xml"
    path.write_text(JUNIT.format(more='<testcase name="test_without_a_firewall"/>'))
    other.write_text('<testsuites><testsuite><testcase name="test_at_boot[iptables]"/></testsuite></testsuites>')
    assert matrix.main(path, other) == 1
    assert capsys.readouterr().out.splitlines() == [
        "               ufw  iptables",
        "a peer passes  ok   FAILED",
        "at boot        -    ok",
        "- at boot, ufw: not here",
        "2 passed, 1 failed",
    ]
    assert (matrix.main(other), matrix.main(other, tmp_path / "third.xml")) == (0, 1)
    assert capsys.readouterr().out.splitlines()[-2:] == [f"no results: {tmp_path / 'third.xml'} is missing", "1 passed, 0 failed"]


@pytest.mark.parametrize(("nodes", "count"), [(1, 3), (2, 4), (3, 5), (5, 5)])
def test_each_firewall_is_in_one_part_of_the_matrix(nodes: int, count: int) -> None:
    parts = list(firewall_matrix.parts(nodes))
    assert len(parts) == count
    for firewall in (*firewall_matrix.ON_THE_LAB, *firewall_matrix.IN_NAMESPACES):
        assert len([part for part in parts if firewall in part.replace("(", "").replace(")", "").split(" or ")]) == 1


def test_the_matrix_selects_tests_that_exist() -> None:
    text = "".join((phases.CHECKOUT / file).read_text() for file in firewall_matrix.FILES)
    assert [name for name in firewall_matrix.WITH_DIRECT_RULES if f"def {name}(" not in text] == []


def test_a_test_that_fails_in_its_teardown_has_failed(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    path = tmp_path / "results.xml"
    path.write_text(
        JUNIT.replace('<failure message="no"/>', "").format(more='<testcase name="test_a_peer_passes[ufw]"><error/></testcase>')
    )
    assert matrix.main(path) == 1
    assert capsys.readouterr().out.splitlines()[-1] == "1 passed, 1 failed"
    path.write_text(JUNIT.replace('<failure message="no"/>', "").format(more=""))
    assert matrix.main(path) == 0


def test_examples_do_not_depend_on_the_source(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    drawn: list[list[int]] = []

    @settings(max_examples=300)
    @given(st.integers())
    def draw(number: int) -> None:
        drawn[-1].append(number)

    monkeypatch.syspath_prepend(tmp_path)
    for name, first in (("one", 10**6), ("two", 10**7)):
        (tmp_path / f"constants_{name}.py").write_text(f"NUMBERS = [{', '.join(map(str, range(first, first + 99)))}]")
        importlib.import_module(f"constants_{name}")
        drawn.append([])
        draw()
    assert drawn[0] == drawn[1]


def test_sanity_checks_what_is_shipped() -> None:
    shipped = ["galaxy.yml", "plugins/modules/tests.py", "roles/edge/tasks/main.yml", "tests/config.yml", "tests/sanity/ignore-2.22.txt"]
    assert sanity.checked([*shipped, "tests/unit/test_tools.py", "molecule/default/molecule.yml", ".ci/run"]) == shipped


def test_sanity_fails_without_the_python_of_the_hosts(tmp_path, monkeypatch) -> None:
    monkeypatch.setenv("PYENV_ROOT", str(tmp_path))
    monkeypatch.setenv("PATH", str(tmp_path))
    (tmp_path / "python3.9").symlink_to("/bin/false")
    with pytest.raises(SystemExit, match=r"python3\.9, which is missing"):
        sanity.python_of_hosts()


def test_a_refused_run_returns_the_problems_of_its_plan(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.syspath_prepend(phases.CHECKOUT / "tests" / "integration")
    playing = importlib.import_module("stories.playing")
    problem = f"networks[1] (back): it is in use by {', '.join(f'shop-service-with-a-long-name-{number}' for number in range(9))}."
    step = {"action": "create", "description": "create network front"}
    networks = {"steps": [step], "problems": [problem], "warnings": [], "results": {}, "pending": []}
    plan = plan_site({"node1": {"networks": networks}}, problems=["other"])
    output = "\n".join(line for line, _color in render(plan))
    failed = playing.Result("node1", "Show the plan", "meshwork.swarm._site_plan", "failed", 0, {"msg": "2 problems. Nothing was changed."})
    run = playing.Run(2, output, 0, [failed], plan.shown())
    assert problem not in output
    assert run.refused().splitlines() == ["other", problem]
    assert run.planned("networks") == ["create network front"]
    assert playing.Run(2, output, 0, [failed]).refused() == "2 problems. Nothing was changed."
    with pytest.raises(AssertionError):
        playing.Run(2, output.replace("name-8", ""), 0, [failed], plan.shown()).refused()
