# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lives through the steps of a month in one world, and asks the judge after each."""

import itertools
import json
from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

from .advice import Attempt, followed
from .commits import CONTAINERS, HOST_PHASES, STACK, TAGS, Command, Commit, Entry, image_of, playbook_of
from .judge import FOLLOWS_TAGS, Events, Judge, Run
from .seen import SHELL_VARIABLE, Seen, World
from .steps import BAD_TAG, DEPLOYS, RUNS, Plot, Step, edited

ROUNDS = 4
"""How often a user follows an advice in one step."""
_checkouts = itertools.count()


@dataclass(frozen=True)
class Outcome:
    """What must be the same in each world after a run or an event: the exit code, and the builds and mounts of what works."""

    step: str
    code: int
    objects: Mapping[str, Any]

    @classmethod
    def of(cls, step: Step, code: int, seen: Seen) -> Outcome:
        objects = {}
        for name, found in sorted(seen.objects.items()):
            running = sorted((process.build, sorted(process.rows)) for process in found.processes)
            objects[name] = {"image": found.image, "env": sorted(found.env), "tasks": running if found.works else "broken"}
        return cls(str(step), code, json.loads(json.dumps(objects)))


class Month:
    """`connection` has the variables with which Ansible reaches each node. `tell` gets each step and the output of each run."""

    def __init__(self, world: World, folder: Path, connection: Mapping[str, Any], tell: Callable[[str], None]) -> None:
        self._world, self._folder, self._connection, self._tell = world, folder, connection, tell
        self._events = Events()
        self._judge = Judge(self._events)
        self._checked_out: tuple[Commit, str] | None = None
        self._seen = world.look()
        self.outcomes: list[Outcome] = []

    def live(self, plot: Plot) -> None:
        """Raises Violation."""
        self._commit = self._passed = plot.first
        names = [*plot.first.entries, *(step.name for step in plot.steps if step.what == "add")]
        for image in dict.fromkeys(image_of(name, tag) for name in names for tag in TAGS):
            self._push(image, "bad" * image.endswith(BAD_TAG))
        for step in plot.steps:
            self._tell(f"==> {step}")
            if step.what == "revert":
                self._commit = self._passed
            elif commit := edited(self._commit, step):
                self._commit = commit
            elif step.what == "adopt":
                self._adopt(step)
            elif step.what in RUNS:
                self._run(step)
            else:
                self._event(step)

    def _event(self, step: Step) -> None:
        if self._happens(step):
            self._seen = self._world.look()
            self._judge.event(step, self._seen)
            self.outcomes.append(Outcome.of(step, 0, self._seen))

    def _push(self, image: str, flaw: str) -> None:
        builds = self._events.builds.setdefault(image, [])
        builds.append(f"{image.rpartition('/')[2].replace(':', '-')}-{len(builds) + 1}{flaw and '-'}{flaw}")
        self._events.digests[self._world.push(image, builds[-1])] = builds[-1]

    def _drop_old_builds(self, image: str) -> None:
        for build in set(self._events.builds[image][:-1]) - self._events.lost:
            self._events.lost.add(build)
            self._world.drop(build)

    def _happens(self, step: Step) -> bool:
        """Let an event happen, unless it does not apply."""
        events, world, entry = self._events, self._world, self._commit.entries.get(step.name)
        is_service = step.name in self._seen.objects and step.name not in CONTAINERS
        match step.what:
            case "push" if entry and not events.is_registry_down:
                self._push(entry.image, step.value)
            case "drop" if entry and not events.is_registry_down:
                self._drop_old_builds(entry.image)
            case "cli-scale" if is_service:
                world.scale(step.name, int(step.value))
            case "cli-remove" if is_service:
                world.remove(step.name)
            case "cli-image" if is_service and not events.is_registry_down:
                world.set_image(step.name, image_of(step.name, step.value))
            case "registry-down" if not events.is_registry_down:
                events.is_registry_down = True
                world.switch_registry(True)
            case "off" if not events.off:
                events.off.add(step.name)
                world.switch_node(step.name, True)
            case "crash" if is_service and not events.crashing and not events.off:
                events.crashing.add(step.name)
                world.switch_crash(step.name, True)
            case "days":
                world.pass_days()
            case "skip-file":
                events.skips_file = step.value
            case "repair":
                self.repair()
            case _:
                return False
        return True

    def repair(self) -> None:
        """End all outages."""
        events = self._events
        if events.is_registry_down:
            self._world.switch_registry(False)
        while events.off:
            self._world.switch_node(events.off.pop(), False)
        while events.crashing:
            self._world.switch_crash(events.crashing.pop(), False)
        events.is_registry_down, events.skips_file = False, ""

    def _command(self, attempt: Attempt) -> Command | None:
        """Return None if the run would have nothing to work on."""
        step, entries = attempt.step, attempt.commit.entries
        in_stack, has_stack = Entry(step.name).in_stack, any(entry.in_stack for entry in entries.values())
        selection = f"stack={STACK}" if in_stack or not step.name else f"service={step.name}"
        is_service = step.name in entries and step.name in self._seen.objects and step.name not in CONTAINERS
        match step.what:
            case "site":
                return Command("meshwork.swarm.site", attempt.extra, HOST_PHASES)
            case "role":
                return Command(playbook_of(Entry(step.name).kind, attempt.commit.place_of(step.name)), attempt.extra)
            case "pipeline" if any(map(attempt.commit.follows_variable, entries.values())):
                return Command(
                    "meshwork.swarm.stack", (selection, json.dumps({"stack_options": {"env": {"TAG": step.value}}}), *attempt.extra)
                )
            case "scale" if is_service:
                return Command("meshwork.swarm.scale", (json.dumps({"scale_services": {step.name: int(step.value)}}),))
        applies = {"stack": has_stack, "service": step.name in entries, "rollback": is_service, "restart": is_service}
        return Command(f"meshwork.swarm.{step.what}", (selection, *attempt.extra)) if applies.get(step.what) else None

    def _project(self, commit: Commit) -> Path:
        """Return a checkout. As in a pipeline, each commit has its own."""
        if self._checked_out != (commit, self._events.skips_file):
            self._checked_out = commit, self._events.skips_file
            self._checkout = self._folder / f"checkout{next(_checkouts)}"
            commit.write(self._checkout, self._connection, self._world.wait_timeout, self._events.skips_file)
        return self._checkout

    def _play(self, attempt: Attempt, command: Command) -> Run:
        command = replace(command, environment={SHELL_VARIABLE: "set"} if attempt.step.exports else {})
        before, ended = self._seen, self._world.play(self._project(attempt.commit), command)
        self._seen = self._world.look()
        self._tell(f"$ ansible-playbook {' '.join(command.words)}\n{ended.output}\nexit code {ended.code}")
        self.outcomes.append(Outcome.of(attempt.step, ended.code, self._seen))
        return Run(attempt.step, attempt.commit, any("interruption" in text for text in attempt.extra), before, ended, self._seen)

    def _run(self, step: Step) -> None:
        name = step.name or f"{STACK}_app"
        if step.what in FOLLOWS_TAGS and self._commit.place_of(name):
            # our playbooks do not have this entry
            step = replace(step, what="role", name=name, value="")
        attempt = Attempt(self._commit, step)
        for rounds_left in reversed(range(ROUNDS)):
            if not (command := self._command(attempt)):
                return
            run = self._play(attempt, command)
            self._judge.any_run(run)
            if run.ended.code == 0:
                break
            is_advised = step.what in DEPLOYS and rounds_left and (run.is_refused or not self._judge.obstacles(run))
            following = followed(run.ended.output, attempt, self._passed) if is_advised else attempt
            if following == attempt:
                self._judge.failed(run)
                self._judge.learn(run)
                return
            self._judge.learn(run)
            self._commit = following.commit
            for earlier in following.before:
                (self._run if earlier.what in RUNS else self._event)(earlier)
            attempt = replace(following, commit=self._commit, before=())
        self._judge.passed(run)
        self._judge.learn(run)
        if step.what in DEPLOYS:
            self._note_passed(run)
        if step.twice and step.what != "restart":
            again = Attempt(attempt.commit, attempt.step)
            self._judge.repeated(self._play(again, self._command(again)))

    def _note_passed(self, run: Run) -> None:
        """A deploy passes only the entries that it is about."""
        if run.step.what == "site":
            elsewhere = {name: self._passed.entries.get(name) for name, entry in run.commit.entries.items() if entry.place}
            entries = {**run.commit.entries, **elsewhere}
            self._passed = replace(run.commit, entries={name: entry for name, entry in entries.items() if entry})
            return
        for name in run.left_services:
            self._passed = self._passed.without(name)
        for entry in (entry for entry in run.entries if entry.name in self._passed.entries):
            self._passed = self._passed.changed(entry.name, **{key: value for key, value in vars(entry).items() if key != "name"})

    def _adopt(self, step: Step) -> None:
        if self._events.off or self._events.skips_file or not self._seen.objects:
            return
        folder, attempt = f"adopted{next(_checkouts)}", Attempt(self._commit, step)
        self._judge.repeated(self._play(attempt, Command("meshwork.swarm.adopt", (f"adopt_path={folder}", "adopt_encrypt=false"))))
        run = self._play(attempt, Command("meshwork.swarm.site", (f"swarm_wait_timeout={self._world.wait_timeout}",), HOST_PHASES, folder))
        self._judge.any_run(run)
        self._judge.adopted(run)
