# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Deploys that end at any write, while other clients change the service, its database fails, and days pass."""

import itertools
from functools import partial

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.core.waiting import despite_elections
from fakes.module import Runner
from fakes.releases import CheckedStack, http_server
from fakes.stateful import Interruption, Outcome, SwarmMachine, broken_promises, explore, interruptions
from fakes.sweep import Served, State
from fakes.week import run_on_running
from hypothesis import strategies as st
from hypothesis.stateful import initialize, precondition, rule

AFTER_THE_UPDATE = st.just(Interruption(write=3))
"""Two writes replace the record, and the third is the update. A run spends most of its time after it."""
INTERRUPTIONS = interruptions(writes=7)
KINDS = st.sampled_from(["good", "bad"])
REPLICAS = st.integers(1, 3)
RECORD = "meshwork.swarm.release."


class Releases(SwarmMachine):
    """The service shop_web. Each release has a new tag."""

    def __init__(self, server) -> None:
        super().__init__()
        self.shop = CheckedStack(Runner(self.monkeypatch), server, self.folder)
        self.engine = self.shop.engine
        self.numbers = itertools.count(2)
        self.unverified: dict[str, set[str]] = {}
        """The releases that runs of today have not verified, each with those before it. Only these may be rolled back later."""
        self.must_answer = ""
        """The unverified release that has replaced one that answered. No retry may accept its failure."""
        self.replaced: dict[str, set[str]] = {}
        """The tags to which the playbook rollback may return from each of our deploys."""
        self.last_deploy = ""
        """The tag of the last deploy, if it has succeeded and no other release has followed."""
        self.message = ""
        self.writes.watch_engine(self.engine)

    def tag(self) -> str:
        return self.shop.document()["Spec"]["TaskTemplate"]["ContainerSpec"]["Image"].partition(":")[2]

    def tasks(self) -> set[str]:
        return {task["ID"] for task in self.engine.managed().tasks if task["DesiredState"] == "running"}

    def read(self) -> State:
        # a record is meant to stay after a failure
        leftovers = tuple(name for name in self.shop.configs() if not name.startswith(RECORD))
        return State(Served(self.tag(), answers=self.shop.answers()), leftovers=leftovers)

    def served_by(self, tag: str) -> Served:
        return Served(tag, answers=self.shop.has_database and not tag.startswith("bad"))

    def with_earlier_tags(self, tag: str) -> set[str]:
        """Return the tags to which the rollback of the next release can return."""
        return {tag, *self.unverified.get(tag, ())}

    def last_releases(self) -> set[str]:
        """Return the tags that can count as the release before a new deploy. One that has broken the service and has its record cannot."""
        tag = self.tag()
        if tag not in self.unverified or tag not in self.replaced:
            return {tag}
        if tag == self.must_answer and tag.startswith("bad") and self.shop.configs():
            return self.replaced[tag]
        return {tag, *self.replaced[tag]}

    def run_deploy(self, tag: str, interruption: Interruption | None) -> None:
        """Deploy a tag, and judge the run."""

        def command() -> bool:
            result = self.shop.deploy(tag)
            self.message = result.get("msg", "")
            return not result["failed"]

        self.message = ""
        replicas = self.shop.replicas()
        outcome = self.run(command, interruption)
        before = outcome.before.served
        earlier_tags = self.with_earlier_tags(before.version)
        answered_before = before.answers or before.version == self.must_answer
        # a check that has failed before the release is only a warning
        after_success = [Served(tag)] if answered_before and self.shop.has_database else [self.served_by(tag)]
        after_failure = [self.served_by(earlier) for earlier in earlier_tags]
        if self.shop.on_failure == "fail" or not before.answers:
            after_failure.append(self.served_by(tag))
        broken = broken_promises(outcome, after_success, after_failure)
        assert not broken, "\n".join([*broken, self.message])
        assert self.shop.replicas() == replicas, "the run has changed the replicas"
        self.judge_ending(outcome, tag)
        if outcome.succeeded:
            self.unverified = {}
        elif tag != before.version:
            self.unverified[tag] = earlier_tags
        if self.tag() != before.version:
            self.must_answer = tag if answered_before and not outcome.succeeded else ""
        if self.tag() != before.version or not outcome.succeeded:
            self.last_deploy = tag if outcome.succeeded else ""

    def run_playbook(self, name: str, interruption: Interruption | None) -> Outcome:
        """Run a playbook that needs no Compose file."""
        replicas = self.shop.replicas()
        # the module that plans also outlasts an election
        playbook = partial(despite_elections, partial(run_on_running, self.shop.run_module, self.engine, name, "stack", "shop"))
        outcome = self.run(lambda: not playbook()["failed"], interruption)
        assert self.shop.replicas() == replicas, "the run has changed the replicas"
        return outcome

    def note_other_release(self) -> None:
        self.last_deploy = ""
        self.must_answer = ""

    def judge_ending(self, outcome: Outcome, tag: str) -> None:
        if outcome.was_interrupted:
            return
        if self.served_by(tag).answers:
            assert outcome.succeeded, f"a release that works has failed: {self.message}"
        if outcome.succeeded:
            assert self.shop.configs() == (), "a verified release has a record"
        if "roll back service" in self.message:
            assert self.tag() != tag, f"the run reports a rollback, and the release stays: {self.message}"

    @initialize(
        on_failure=st.sampled_from(["rollback", "rollback_all", "fail"]),
        order=st.sampled_from(["stop-first", "start-first"]),
        kind=KINDS,
        interruption=AFTER_THE_UPDATE | INTERRUPTIONS,
    )
    def begin(self, on_failure: str, order: str, kind: str, interruption: Interruption | None) -> None:
        """Deploy two releases, so that also a short sequence has a record to act on."""
        self.shop.on_failure = on_failure
        self.shop.web["deploy"]["update_config"] = {"order": order}
        assert not self.shop.deploy("1")["failed"]
        self.deploy(kind, interruption)

    def finish(self) -> None:
        self.shop.has_database = False
        self.deploy_what_runs(None)

    # Our commands

    @rule(kind=KINDS, interruption=INTERRUPTIONS | AFTER_THE_UPDATE)
    def deploy(self, kind: str, interruption: Interruption | None) -> None:
        tag = f"{kind}{next(self.numbers)}"
        self.replaced[tag] = self.last_releases()
        self.run_deploy(tag, interruption)

    @rule(interruption=INTERRUPTIONS)
    def deploy_what_runs(self, interruption: Interruption | None) -> None:
        may_roll_back = self.tag() in self.unverified and not self.shop.answers()
        tasks = self.tasks()
        self.run_deploy(self.tag(), interruption)
        assert may_roll_back or self.tasks() == tasks, "a run with nothing to change has replaced tasks"

    @rule(replicas=REPLICAS, interruption=INTERRUPTIONS)
    def scale(self, replicas: int, interruption: Interruption | None) -> None:
        options = {"services": [{"name": "shop_web", "replicas": replicas}]}
        outcome = self.run(lambda: not self.shop.run_module("services", self.engine, options)["failed"], interruption)
        assert broken_promises(outcome, [outcome.before.served], []) == []
        assert not outcome.succeeded or self.shop.replicas() == replicas
        self.shop.web["deploy"]["replicas"] = self.shop.replicas()

    @rule(interruption=INTERRUPTIONS)
    def restart(self, interruption: Interruption | None) -> None:
        tasks = self.tasks()
        outcome = self.run_playbook("restart", interruption)
        assert broken_promises(outcome, [outcome.before.served], []) == []
        assert outcome.after.served == outcome.before.served
        assert not outcome.succeeded or self.tasks().isdisjoint(tasks), "a task has not restarted"

    @rule(interruption=INTERRUPTIONS)
    def rollback(self, interruption: Interruption | None) -> None:
        tag = self.tag()
        earlier = [self.served_by(release) for release in self.replaced.get(tag, {tag})]
        outcome = self.run_playbook("rollback", interruption)
        possible = [*earlier, outcome.before.served]
        assert outcome.after.served in possible
        assert broken_promises(outcome, earlier if tag == self.last_deploy else possible, possible) == []
        if self.tag() != tag:
            self.note_other_release()
        if self.tag() != tag and not outcome.succeeded:
            self.unverified[self.tag()] = self.with_earlier_tags(tag)

    # The world

    @rule()
    def hotfix_with_the_docker_cli(self) -> None:
        self.shop.update_container_by_hand(Image=f"web:hotfix{next(self.numbers)}")
        self.note_other_release()

    @rule(replicas=REPLICAS)
    def scale_with_the_docker_cli(self, replicas: int) -> None:
        self.shop.scale_by_hand(replicas)

    @precondition(lambda self: "PreviousSpec" in self.shop.document())
    @rule()
    def roll_back_with_the_docker_cli(self) -> None:
        self.shop.update_by_hand({"rollback": "previous"})
        self.shop.web["deploy"]["replicas"] = self.shop.replicas()
        self.note_other_release()

    @rule()
    def database_fails_or_returns(self) -> None:
        self.shop.has_database = not self.shop.has_database

    @rule(first_read=st.integers(0, 60))
    def election(self, first_read: int) -> None:
        self.elect_during_next_run(first_read)

    @rule()
    def new_hostname(self) -> None:
        self.engine.node["Description"]["Hostname"] = f"host{next(self.numbers)}"

    @rule()
    def a_day_passes(self) -> None:
        self.shop.wait(days=1, minutes=1)
        self.unverified = {}
        self.must_answer = ""


@pytest.fixture
def new_machine():
    with http_server() as server:
        yield partial(Releases, server)


@pytest.mark.hypothesis
@pytest.mark.parametrize(("sequences", "steps"), [(8, 8), pytest.param(150, 16, marks=pytest.mark.slow)])
def test_no_sequence_breaks_a_promise(new_machine, sequences, steps):
    explore(new_machine, sequences, steps)
