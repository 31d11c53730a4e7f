# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Restores, undos and moves that end at any write, while clients write, nodes change, and days pass."""

import itertools
import re
import time
from dataclasses import replace

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.plan import Call
from fakes.data_swarm import DataSwarm
from fakes.stateful import Interruption, Outcome, SwarmMachine, broken_promises, explore, interruptions
from fakes.sweep import Served, State
from hypothesis import strategies as st
from hypothesis.stateful import initialize, precondition, rule

NODES = st.sampled_from(["node2", "node3"])
BACKUPS = st.sampled_from(["db", "sales", "crm"])
"""The first one saves the volume, and the others dump one file each."""
INTERRUPTIONS = interruptions(writes=22)
MINUTE = 60
DAY = 24 * 60 * MINUTE


def restored(data: str, backup: str, snapshot: str) -> str:
    """Return the data after a restore. Each word of the data is one file, and begins with its name."""
    if backup == "db":
        return snapshot
    others = [word for word in data.split() if not word.startswith(backup)]
    return " ".join(sorted([*others, snapshot]))


class Switches(SwarmMachine):
    """The service db. Each snapshot and each write has a new text."""

    def __init__(self) -> None:
        super().__init__()
        self.now = 1_800_000_000.0
        self.monkeypatch.setattr(time, "time", lambda: self.now)
        self.swarm = DataSwarm(self.folder, self.monkeypatch)
        self.engine = self.swarm.engine
        self.numbers = itertools.count(1)
        self.swarm.write(crm="crm0", rows="rows0", sales="sales0", wal="wal0")
        self.current = {self.swarm.served().data}
        """The data of the service. After an interruption, the next run can complete the switch or revert it, so there are several."""
        self.replaced: dict[str, set[str]] = {"db": set(), "sales": set(), "crm": set()}
        """The data that restores have replaced, by backup."""
        self.served_words: set[str] = set()
        """All that clients have seen. A downloaded snapshot may be removed again."""
        self.was_interrupted = False
        self.is_down_through_others = False
        self.writes.watch_engine(self.engine)
        self.writes.watch_files(self.folder)

    def read(self) -> State:
        state = self.swarm.read()
        state = replace(state, copies=state.copies & self.served_words)
        # only the repeated command must remove what an interrupted one has left, which the sweep tests
        return replace(state, leftovers=()) if self.was_interrupted else state

    def waits_for_a_lost_node(self) -> bool:
        """Return whether no run can start the service on its data, and so learn which checks pass on it."""
        swarm = self.engine.managed()
        (service,) = [service for service in swarm.services.values() if service["Spec"]["Name"] == "db"]
        pins = {text.split("==")[-1].strip() for text in service["Spec"]["TaskTemplate"]["Placement"]["Constraints"]}
        lost = [node for node in swarm.nodes.values() if node["Status"]["State"] == "down"]
        return self.swarm.served().data is None and any(pins & {node["ID"], node["Description"]["Hostname"]} for node in lost)

    def play(self, playbook: str, interruption: Interruption | None, requested: set[str], node: str = "", **variables: str) -> Outcome:
        """Run a playbook, and judge it. After exit code 0, the service has some of the `requested` data, on `node` if that is set."""
        self.now += MINUTE
        self.swarm.opened.clear()
        self.served_words.update((self.swarm.served().data or "").split())
        is_down_through_others = self.is_down_through_others or self.waits_for_a_lost_node()
        outcome = self.run(lambda: self.swarm.play(playbook, **variables), interruption)
        served = outcome.after.served
        after_success = [Served(node or served.version, data) for data in requested if "wrong" not in data]
        if is_down_through_others and playbook == "move_volume":
            # a move keeps the data, so a check that has failed before it is only a warning
            after_success += [Served(node or served.version, data, answers=False) for data in requested]
        after_failure = [outcome.before.served, *(Served(served.version, data, "wrong" not in data) for data in self.current)]
        if is_down_through_others:
            # the earlier data is no better, so the new data stays
            after_failure += [Served(node or served.version, data, answers=False) for data in requested]
        broken = broken_promises(outcome, after_success, after_failure)
        assert not broken, "\n".join([*broken, *self.swarm.output])
        assert set(self.swarm.opened) <= self.current | requested, "a task has started on other data"
        if served.data is not None and not served.answers:
            self.is_down_through_others = is_down_through_others
        if (outcome.succeeded or "The check still fails." in " ".join(self.swarm.output)) and served.data is not None:
            self.current = {served.data}
            self.is_down_through_others &= not served.answers
        elif outcome.was_interrupted:
            self.current |= requested
        self.was_interrupted |= outcome.was_interrupted
        return outcome

    @initialize(backup=BACKUPS, node=st.just("") | NODES)
    def begin(self, backup: str, node: str) -> None:
        """Restore once, so that also a short sequence has something to undo."""
        self.restore(backup, node, is_wrong=False, interruption=None)

    def finish(self) -> None:
        self.undo(choice=0, interruption=None)

    # Our commands

    @rule(backup=BACKUPS, node=st.just("") | NODES, is_wrong=st.sampled_from([False, False, True]), interruption=INTERRUPTIONS)
    def restore(self, backup: str, node: str, is_wrong: bool, interruption: Interruption | None) -> None:
        file = "rows" if backup == "db" else backup
        snapshot = f"{file}{next(self.numbers)}-{'wrong' if is_wrong else 'snapshot'}"
        self.swarm.add_backup(backup, snapshot, time=self.now, dumps="" if backup == "db" else backup)
        earlier = set(self.current)
        requested = {restored(data, backup, snapshot) for data in earlier}
        if self.swarm.served().data is None:
            # the run warns that it sets aside the data of a service that does not run
            requested.add(snapshot)
        # a dump is loaded where the service runs
        node = node if backup == "db" else ""
        options = {"restore_volume_node": node} if node else {}
        outcome = self.play("restore_volume", interruption, requested, node, restore_volume_backup=backup, **options)
        if outcome.succeeded or outcome.was_interrupted:
            self.replaced[backup] |= earlier

    @rule(choice=st.integers(0, 2), interruption=INTERRUPTIONS)
    def undo(self, choice: int, interruption: Interruption | None) -> None:
        backups = list(self.swarm.entries)
        backup = backups[choice % len(backups)]
        outcome = self.play("undo_restore", interruption, self.replaced[backup] | self.current, restore_volume_backup=backup)
        is_served = outcome.after.served.data is not None
        if outcome.succeeded and is_served and re.search("restore[^.]* is undone", " ".join(self.swarm.output)):
            assert outcome.after.served.data in self.replaced[backup], self.swarm.output

    @rule(node=NODES, interruption=INTERRUPTIONS)
    def move(self, node: str, interruption: Interruption | None) -> None:
        self.play("move_volume", interruption, set(self.current), node, move_volume_node=node)

    # The world

    @precondition(lambda self: len(self.current) == 1 and self.swarm.served().answers)
    @rule()
    def a_client_writes(self) -> None:
        self.swarm.write(self.swarm.served().version, wal=f"wal{next(self.numbers)}")
        # what the client has overwritten itself is no data if only the work folder of an interrupted move still has it
        logs = [(path.read_text(), "work" in path.relative_to(self.folder).parts) for path in self.folder.rglob("wal")]
        self.served_words -= {text for text, is_work in logs if is_work} - {text for text, is_work in logs if not is_work}
        written = {self.swarm.served().data}
        for earlier in self.replaced.values():
            if self.current <= earlier:
                # an undone restore stays undone
                earlier |= written
        self.current = written

    @rule()
    def change_with_the_docker_cli(self) -> None:
        answered = self.swarm.served().answers
        (service,) = [service for service in self.engine.get("/services") if service["Spec"]["Name"] == "db"]
        service["Spec"]["TaskTemplate"]["ContainerSpec"]["Env"] = [f"SETTING={next(self.numbers)}"]
        self.engine.do(Call("POST", f"/services/{service['ID']}/update", {"version": service["Version"]["Index"]}, service["Spec"]))
        self.settle()
        self.is_down_through_others |= answered and not self.swarm.served().answers

    @rule(node=NODES)
    def new_hostname(self, node: str) -> None:
        self.engine.managed().nodes[self.swarm.ids[node]]["Description"]["Hostname"] = f"host{next(self.numbers)}"

    @rule(node=NODES)
    def node_leaves_or_returns(self, node: str) -> None:
        status = self.engine.managed().nodes[self.swarm.ids[node]]["Status"]
        status["State"] = "down" if status["State"] == "ready" else "ready"

    @rule(first_read=st.integers(0, 60))
    def election(self, first_read: int) -> None:
        self.elect_during_next_run(first_read)

    @rule()
    def a_day_passes(self) -> None:
        self.now += DAY


@pytest.mark.hypothesis
@pytest.mark.parametrize(("sequences", "steps"), [(6, 8), pytest.param(150, 16, marks=pytest.mark.slow)])
def test_no_sequence_breaks_a_promise(sequences, steps):
    explore(Switches, sequences, steps)


@pytest.fixture
def switches():
    machine = Switches()
    yield machine
    machine.teardown()


def test_a_service_that_an_interrupted_move_has_stopped_excuses_no_wrong_restore(switches):
    switches.move("node3", Interruption(write=6))
    assert switches.swarm.served().data is None
    switches.restore("db", "", is_wrong=True, interruption=None)
    assert switches.swarm.served().answers


@pytest.mark.parametrize("write", range(8))
def test_an_error_in_the_return_to_the_earlier_data_excuses_no_wrong_restore(switches, write):
    switches.begin("db", "")
    switches.undo(choice=0, interruption=Interruption(write=4))
    switches.undo(choice=0, interruption=Interruption(write=2))
    switches.restore("sales", "", is_wrong=True, interruption=Interruption(write, "error"))
    switches.restore("sales", "", is_wrong=False, interruption=None)
    assert switches.swarm.served().answers


def test_after_the_loss_of_its_node_a_stopped_service_keeps_the_only_data_that_it_has(switches):
    switches.begin("db", "")
    switches.undo(choice=0, interruption=Interruption(write=1))
    assert not switches.waits_for_a_lost_node()
    switches.node_leaves_or_returns("node2")
    switches.restore("db", "node3", is_wrong=True, interruption=None)
    assert switches.swarm.served() == Served("node3", "rows2-wrong", answers=False)
    assert switches.swarm.shows("The old data stays on node2.")


def test_a_repeated_undo_says_that_the_service_does_not_run(switches):
    switches.begin("db", "")
    switches.undo(choice=0, interruption=None)
    switches.new_hostname("node2")
    switches.change_with_the_docker_cli()
    switches.swarm.fails("undo_restore", "Service db does not run, and this run did not change it.")


def interrupt_wrong_restore(switches):
    switches.swarm.add_backup("crm", "crm-wrong", dumps="crm")
    switches.swarm.kill("stopped", "restore_volume", count=2, restore_volume_backup="crm")


def test_the_next_run_reverts_an_interrupted_restore_that_fails_its_checks(switches):
    interrupt_wrong_restore(switches)
    switches.swarm.succeeds("move_volume", move_volume_node="node3")
    assert switches.swarm.served() == Served("node3", "crm0 rows0 sales0 wal0")


def test_a_day_later_its_data_stays_and_no_run_succeeds_until_the_checks_pass(switches):
    interrupt_wrong_restore(switches)
    switches.a_day_passes()
    for node in ("node3", "node2"):
        switches.swarm.fails("move_volume", "passed before an interrupted restore", move_volume_node=node)
        assert "crm-wrong" in switches.swarm.served().data
    switches.swarm.add_backup("crm", "crm-right", dumps="crm", time=switches.now)
    switches.swarm.succeeds("restore_volume", restore_volume_backup="crm")
    assert switches.swarm.served().answers
