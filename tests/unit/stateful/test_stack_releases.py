# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Deploys and rollbacks of a stack with a job, an external secret, `keep_env` and `prune`.

The judge reads no record. It has its own list of what ran before each deploy.
"""

import itertools
from collections.abc import Callable
from functools import partial
from typing import NamedTuple

import pytest
from fakes import docker_cli
from fakes.engine import Json
from fakes.module import Runner
from fakes.stateful import Interruption, Outcome, SwarmMachine, explore, interruptions
from fakes.sweep import Served, State
from fakes.week import OPTIONS, App
from hypothesis import strategies as st
from hypothesis.stateful import initialize, rule

INTERRUPTIONS = interruptions(writes=10)
SERVICES = ("web", "worker")


class Version(NamedTuple):
    tag: str
    secrets: tuple[str, ...]


Release = dict[str, Version]


class StackReleases(SwarmMachine):
    """The services web and worker and the job migrate share the kept variable TAG."""

    def __init__(self) -> None:
        super().__init__()
        self.app = App(Runner(self.monkeypatch), self.folder)
        self.engine = self.app.engine
        self.numbers = itertools.count(1)
        self.earlier: list[Release] = []
        """What ran before the last deploy, and before the unfinished ones that it has followed."""
        self.is_finished = True
        """Whether the last deploy has succeeded, and no other client has changed its services."""
        self.by_hand: dict[str, str] = {}
        """The tags that the docker CLI has set."""
        self.result: Json = {}
        self.writes.watch_engine(self.engine)

    def release(self) -> Release:
        found = {}
        for service in self.engine.get("/services"):
            container = service["Spec"]["TaskTemplate"]["ContainerSpec"]
            name, tag = container["Image"].split(":")
            if name != "migrate":
                found[name] = Version(tag, tuple(secret["SecretName"] for secret in container.get("Secrets", ())))
        return found

    def tags(self) -> dict[str, str]:
        return {name: self.release()[name].tag for name in SERVICES}

    def read(self) -> State:
        return State(Served(self.tags()["web"]))

    def run_command(self, command: Callable[[], Json], interruption: Interruption | None) -> Outcome:
        def succeeds() -> bool:
            self.result = command()
            return not self.result["failed"]

        self.result = {}
        return self.run(succeeds, interruption)

    def run_deploy(self, interruption: Interruption | None, **variables: str) -> Outcome:
        before = self.release()
        outcome = self.run_command(partial(self.app.deploy, **variables), interruption)
        if not self.result.get("changed") and not outcome.was_interrupted:
            return outcome
        has_begun = self.release() != before or (variables and not outcome.was_interrupted)
        if self.is_finished and has_begun:
            self.earlier = []
        self.earlier.append(before)
        self.is_finished = outcome.succeeded and bool(has_begun)
        return outcome

    def deploy_with_kept_tag(self, interruption: Interruption | None) -> None:
        tags = self.tags()
        by_hand = dict(self.by_hand.items() & tags.items())
        was_finished = self.is_finished
        self.run_deploy(interruption)
        if any("bad" in tag for tag in tags.values()):
            # on_failure can roll these back
            return
        assert by_hand.items() <= self.tags().items(), "a kept value has overruled the docker CLI"
        if was_finished and tags["web"] == tags["worker"]:
            assert self.tags() == tags, "the tag was not kept"

    def set_secret(self) -> None:
        secret = {"name": "token", "content": "-", "digest": False, "version": str(next(self.numbers))}
        options = {"secrets": [secret], "services_updated_later": ["app_web"], **OPTIONS}
        assert not self.app.run_module("secrets", self.engine, options)["failed"]

    def note_docker_cli(self, before: dict[str, str]) -> None:
        self.by_hand.update(self.tags().items() - before.items())
        self.is_finished = False

    @initialize(on_failure=st.sampled_from(["fail", "rollback", "rollback_all"]))
    def begin(self, on_failure: str) -> None:
        app = self.app
        del app.services["db"], app.entry["pinned"]
        for name, service in app.services.items():
            service["image"] = name + ":${TAG}"
        app.services["cache"] = {"image": "cache:1"}
        app.services["web"]["secrets"] = ["token"]
        app.compose["secrets"] = {"token": {"external": True}}
        app.env["TAG"] = "first"
        app.entry.update(keep_env=["TAG"], prune=True, on_failure=on_failure)
        self.set_secret()
        assert not app.deploy()["failed"]
        self.deploy("", None)

    def finish(self) -> None:
        self.rollback(None)
        self.deploy_with_kept_tag(None)

    # Our commands

    @rule(failing=st.sampled_from(["", "web", "migrate"]), interruption=INTERRUPTIONS)
    def deploy(self, failing: str, interruption: Interruption | None) -> None:
        tag = f"{'bad' if failing else 'good'}{next(self.numbers)}"
        self.engine.managed().failing[f"{failing}:{tag}"] = 1
        outcome = self.run_deploy(interruption, TAG=tag)
        if not outcome.was_interrupted:
            assert outcome.succeeded == (not failing), self.result.get("msg")
        if outcome.succeeded:
            assert set(self.tags().values()) == {tag}

    @rule(interruption=INTERRUPTIONS)
    def deploy_the_same_files(self, interruption: Interruption | None) -> None:
        self.deploy_with_kept_tag(interruption)

    @rule(interruption=INTERRUPTIONS)
    def deploy_a_new_secret(self, interruption: Interruption | None) -> None:
        self.set_secret()
        self.deploy_with_kept_tag(interruption)

    @rule(interruption=INTERRUPTIONS)
    def prune_or_add_a_service(self, interruption: Interruption | None) -> None:
        if not self.app.services.pop("cache", None):
            self.app.services["cache"] = {"image": "cache:1"}
        self.deploy_with_kept_tag(interruption)

    @rule(interruption=INTERRUPTIONS)
    def restart(self, interruption: Interruption | None) -> None:
        before = self.release()
        self.run_command(self.app.restart, interruption)
        assert self.release() == before

    @rule(interruption=INTERRUPTIONS)
    def rollback(self, interruption: Interruption | None) -> None:
        before = self.release()
        migrations = self.app.tasks("migrate")
        outcome = self.run_command(self.app.rollback, interruption)
        after = self.release()
        assert self.app.tasks("migrate") == migrations, "the job has run again"
        for name in SERVICES:
            is_earlier = any(after[name] == release[name] for release in self.earlier)
            if after[name] != before[name]:
                assert is_earlier, "the rollback has undone another deploy than the last one"
            elif outcome.succeeded:
                assert is_earlier, "the rollback has succeeded, and the earlier release does not run"
        if outcome.succeeded or outcome.was_interrupted or "bad" in after["web"].tag:
            return
        assert after == before, "a refused rollback has changed services"
        can_return = all(release["web"].tag != before["web"].tag for release in self.earlier)
        is_secret_gone = "needs the removed secret" in self.result["msg"]
        assert not (self.is_finished and can_return) or is_secret_gone, self.result["msg"]

    @rule()
    def deploy_an_update_that_stays_paused(self) -> None:
        """The new task of cache has failed once, and its replacement runs."""
        is_update = "cache" in self.release()
        self.app.services["cache"] = {"image": f"cache:new{next(self.numbers)}"}
        self.deploy("", None)
        if is_update:
            self.engine.managed().services[self.app.service("cache")["ID"]]["UpdateStatus"] = {"State": "paused"}

    # The docker CLI

    @rule()
    def docker_stack_deploy(self) -> None:
        before = self.tags()
        tag = f"cli{next(self.numbers)}"
        docker_cli.stack_deploy(self.engine, {f"app_{name}": f"{name}:{tag}" for name in (*SERVICES, "migrate")})
        self.note_docker_cli(before)

    @rule(name=st.sampled_from(SERVICES))
    def docker_service_update(self, name: str) -> None:
        before = self.tags()
        docker_cli.service_update(self.engine, f"app_{name}", Image=f"{name}:cli{next(self.numbers)}")
        self.note_docker_cli(before)

    @rule(name=st.sampled_from(SERVICES))
    def docker_service_rollback(self, name: str) -> None:
        before = self.tags()
        docker_cli.service_rollback(self.engine, f"app_{name}")
        self.note_docker_cli(before)


@pytest.mark.hypothesis
@pytest.mark.parametrize(("sequences", "steps"), [(4, 5), pytest.param(60, 10, marks=pytest.mark.slow)])
def test_no_sequence_breaks_a_promise(sequences, steps):
    explore(StackReleases, sequences, steps)
