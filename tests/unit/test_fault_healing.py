# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How `fault_matrix.py --heal` follows and judges a printed fix."""

from dataclasses import replace

import fault_healing
import pytest
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.findings.model import Finding, run_on, run_playbook
from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.report import render
from fakes.evidence import recorded
from fault_healing import attempt, printed_steps
from fault_rounds import Rounds, Step, removals
from fault_table import Fault, select, together

FAULT = Fault("F63-drop", ("F63",), "on node2 inject", "undo", area="firewall")
IN_WORDS = Finding("F63", "node2", "rule", "it drops", "", "a rule", "no answers", "Remove it, " * 20, evidence=("a line",))
WITH_COMMANDS = replace(IN_WORDS, commands=run_on(["node2", "node3"], ("echo", "a b")) + run_playbook("site"))


def report(*findings):
    return "\n".join(line for line, _color in render(findings, recorded()))


class Scripted:
    """A swarm with one finding, in which the commands that begin with `failing` fail."""

    def __init__(self, folder, finding, failing):
        self.log, self.injected = folder / "log", folder / "injected"
        self.finding, self.failing, self.done = finding, failing, []

    def shell(self, commands, *_options):
        self.done.append(commands)
        return int(commands.startswith(self.failing))

    def diagnose(self, _record=""):
        with self.log.open("a") as log:
            log.write(f"\n--- doctor\n{report(self.finding)}")
        return [self.finding.shown()], "-"


def test_each_printed_command_runs_once_in_each_of_its_places():
    assert printed_steps(report(WITH_COMMANDS, replace(IN_WORDS, id="F13"))) == [
        ("node2", "echo 'a b'"),
        ("node3", "echo 'a b'"),
        ("the controller", "ansible-playbook meshwork.swarm.site"),
    ]


@pytest.mark.parametrize(
    ("finding", "failing", "result", "problem"),
    [
        (WITH_COMMANDS, (), "healed", ""),
        (IN_WORDS, (), "no command", ""),
        (WITH_COMMANDS, ("paste_on node3", "clients_succeed"), "circle", "NOT UNDONE"),
        (WITH_COMMANDS, "clients_succeed", "circle", "NOT UNDONE"),
        (WITH_COMMANDS, "on node2 replace_task", "relapsed", ""),
        (WITH_COMMANDS, "a_client_fails", "-", "no client fails"),
    ],
)
def test_only_the_clients_decide_and_the_fault_is_always_undone(tmp_path, monkeypatch, finding, failing, result, problem):
    monkeypatch.setattr(fault_healing, "RESULTS", tmp_path)
    swarm = Scripted(tmp_path, finding, failing)
    outcome = attempt(swarm, FAULT)
    assert (outcome.mended, outcome.problem) == (result, problem)
    assert swarm.done[-2] == "undo"


def test_a_packet_that_arrives_despite_the_fault_is_a_wrong_trace(tmp_path, monkeypatch):
    monkeypatch.setattr(fault_healing, "RESULTS", tmp_path)
    assert attempt(Scripted(tmp_path, WITH_COMMANDS, ()), replace(FAULT, trace="-e to=8080")).problem == "wrong trace"


def test_a_fix_must_keep_the_clients_of_the_other_program(tmp_path, monkeypatch):
    class Harmed(Scripted):
        def shell(self, commands, *options):
            is_fixed = any(line.startswith("paste_on") for line in self.done)
            return super().shell(commands, *options) or int(is_fixed and commands == "ask the pod")

    monkeypatch.setattr(fault_healing, "RESULTS", tmp_path)
    fault = replace(FAULT, keeps="ask the pod")
    assert attempt(Scripted(tmp_path, WITH_COMMANDS, ()), fault).mended == "healed"
    assert attempt(Harmed(tmp_path, WITH_COMMANDS, ()), fault).mended == "harms other"
    assert attempt(Scripted(tmp_path, WITH_COMMANDS, "ask the pod"), fault).problem == "the other program does not work"


def test_words_that_the_report_must_not_have_are_a_problem(tmp_path, monkeypatch):
    monkeypatch.setattr(fault_healing, "RESULTS", tmp_path)
    assert attempt(Scripted(tmp_path, WITH_COMMANDS, ()), replace(FAULT, never_says="no answers")).problem == "wrong hint"


def test_faults_are_selected_by_their_area():
    assert select({"F63-drop": FAULT, "F13-route": replace(FAULT, area="routes")}, ["firewall"]) == [FAULT]


def test_the_exceptions_of_a_fix_are_removed_before_the_next_fault():
    lines = ["iptables -t raw -I PREROUTING 2 -p udp -j ACCEPT", "systemctl start docker", "ip rule add pref 9 lookup main"]
    found = removals([Step("node2", line) for line in lines])
    assert [step.line for step in found] == ["ip rule delete pref 9 lookup main", "iptables -t raw -D PREROUTING -p udp -j ACCEPT"]


def test_faults_at_the_same_time_each_get_a_new_task(tmp_path, monkeypatch):
    monkeypatch.setattr(fault_healing, "RESULTS", tmp_path)
    swarm = Scripted(tmp_path, WITH_COMMANDS, ())
    attempt(swarm, together([FAULT, replace(FAULT, inject="on node1 inject", replaces="agent")]))
    assert "on node2 replace_task everywhere && on node1 replace_task agent && clients_succeed" in swarm.done


@pytest.mark.parametrize(("second", "end"), [(["mend"], "healed"), (["readdress", "mend"], "circle")])
def test_a_command_after_one_that_failed_was_not_followed(second, end):
    first, then = ([Step("node1", name) for name in names] for names in (["readdress", "mend"], second))
    advice = iter([then, None])
    assert Rounds(lambda command: int("readdress" in command)).follow(first, lambda: next(advice)) == end
