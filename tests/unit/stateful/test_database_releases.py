# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Updates and cutovers of a database that has no pin, or loses it again. No sequence starts it on another node."""

import itertools
from functools import partial

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._services.spec.auto_pin import without_auto_pin
from fakes.loose_database import BAD, HOME, LooseDatabase, served
from fakes.module import Runner
from fakes.stateful import Interruption, SwarmMachine, broken_promises, explore, interruptions
from fakes.stopped_updates import CANCELED, EXITED, StoppedUpdate
from fakes.sweep import State
from fakes.week import run_on_running
from hypothesis import strategies as st
from hypothesis.stateful import invariant, precondition, rule

INTERRUPTIONS = interruptions(writes=9)
MODES = st.sampled_from(["vip", "dnsrr"])


class DatabaseReleases(SwarmMachine):
    def __init__(self) -> None:
        super().__init__()
        self.database = LooseDatabase(Runner(self.monkeypatch))
        self.engine = self.database.engine
        self.numbers = itertools.count(1)
        self.stop: StoppedUpdate | None = None
        self.writes.watch_engine(self.engine)

    def read(self) -> State:
        return self.database.read()

    def finish(self) -> None:
        self.deploy("dnsrr", None)

    @invariant()
    def has_stayed_on_its_node(self) -> None:
        assert self.read().served.data == HOME

    def is_stop_ahead(self) -> bool:
        return self.stop is not None and not self.stop.has_happened

    # Our commands

    @rule(endpoint_mode=MODES, interruption=INTERRUPTIONS)
    def deploy(self, endpoint_mode: str, interruption: Interruption | None) -> None:
        image = f"postgres:17.{next(self.numbers)}"
        after_failure = [self.read().served] if self.is_stop_ahead() else []
        outcome = self.run(partial(self.database.deploy, image, endpoint_mode), interruption)
        assert broken_promises(outcome, [served(image, endpoint_mode)], after_failure) == []

    @rule(endpoint_mode=MODES, interruption=INTERRUPTIONS)
    def deploy_a_bad_release(self, endpoint_mode: str, interruption: Interruption | None) -> None:
        outcome = self.run(partial(self.database.deploy, BAD, endpoint_mode), interruption)
        assert not outcome.succeeded
        if outcome.before.served.answers and not outcome.was_interrupted:
            assert outcome.after.served == outcome.before.served

    @rule(playbook=st.sampled_from(["restart", "rollback"]), interruption=INTERRUPTIONS)
    def run_playbook(self, playbook: str, interruption: Interruption | None) -> None:
        def succeeds() -> bool:
            return not run_on_running(self.database.run_module, self.engine, playbook, "service", "db")["failed"]

        outcome = self.run(succeeds, interruption)
        assert outcome.after.served.answers or not outcome.succeeded

    # Other events

    @precondition(lambda self: not self.is_stop_ahead())
    @rule(error=st.sampled_from([CANCELED, EXITED]))
    def docker_pauses_the_next_update(self, error: str) -> None:
        self.stop = StoppedUpdate(self.engine, "db", error)

    @precondition(lambda self: self.read().served.answers)
    @rule()
    def another_client_removes_the_pin(self) -> None:
        (service,) = self.engine.managed().services.values()
        service.update(PreviousSpec=service["Spec"], Spec=without_auto_pin(service["Spec"]))
        service.pop("UpdateStatus", None)


@pytest.mark.hypothesis
@pytest.mark.parametrize(("sequences", "steps"), [(4, 5), pytest.param(60, 8, marks=pytest.mark.slow)])
def test_no_sequence_breaks_a_promise(sequences, steps):
    explore(DatabaseReleases, sequences, steps)
