# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Follows the advice in the output of a run, as a user who reads nothing else."""

import re
from collections.abc import Callable
from dataclasses import dataclass, replace

from .commits import DATABASE_FOLDER, REPOSITORIES, STACK, Commit, Entry
from .seen import SHELL_VARIABLE
from .steps import Step

NAMES = "|".join(REPOSITORIES)


@dataclass(frozen=True)
class Attempt:
    """The next run: its commit, its command, the variables that count only for it, and the steps that come before it."""

    commit: Commit
    step: Step
    extra: tuple[str, ...] = ()
    before: tuple[Step, ...] = ()


@dataclass(frozen=True)
class Case:
    """A refused attempt, one of its problems, the service that this is about, and the last commit that passed."""

    attempt: Attempt
    problem: str
    name: str
    passed: Commit

    def changed(self, **values: object) -> Attempt:
        if self.name not in self.attempt.commit.entries:
            return self.attempt
        return replace(self.attempt, commit=self.attempt.commit.changed(self.name, **values))

    def after(self, what: str, name: str, value: str = "") -> Attempt:
        step = Step(what, "" if what == "stack" else name, value, accepts=self.attempt.step.accepts)
        is_known = what == self.attempt.step.what or step in self.attempt.before
        return self.attempt if is_known else replace(self.attempt, before=(*self.attempt.before, step))

    def after_deploy(self, what: str, name: str) -> Attempt:
        """An entry outside the inventory needs a digest, which no commit of a month has."""
        return self.attempt if self.attempt.commit.place_of(self.name) else self.after(what, name)

    def in_shell_of_pipeline(self) -> Attempt:
        return replace(self.attempt, step=replace(self.attempt.step, exports=True))

    def with_label(self, label: str, value: str) -> Attempt:
        labels = self.attempt.commit.entries.get(self.name, Entry("")).labels
        values = dict.fromkeys(filter(None, f"{labels.get(label, '')},{value}".split(",")))
        if "today's date" in self.problem:
            values[f"2027-01-{10 + len(values)}"] = None
        return self.changed(labels={**labels, label: ",".join(values)})

    def with_option(self, option: str, value: object) -> Attempt:
        entry = self.attempt.commit.entries.get(self.name)
        if entry and entry.in_stack:
            return self.with_stack_option(option, [self.name.removeprefix(f"{STACK}_")])
        return self.changed(options={**entry.options, option: value}) if entry else self.attempt

    def with_stack_option(self, option: str, value: object) -> Attempt:
        commit = self.attempt.commit
        return replace(self.attempt, commit=replace(commit, stack_options={**commit.stack_options, option: value}))

    def with_mounts_as_before(self) -> Attempt:
        return self.changed(mounts=self.passed.entries[self.name].mounts) if self.name in self.passed.entries else self.attempt

    def with_lines_as_before(self) -> Attempt:
        if "`mounts: " in self.problem:
            return self.with_mounts_as_before()
        lines = self.attempt.commit.entries.get(self.name, Entry("")).lines
        return self.changed(lines=lines.union(re.findall(r"\bLINE_(?!PRIVATE)(\w+)", self.problem)))

    def with_new_volume(self, target: str, label: str, value: str) -> Attempt:
        mounts = self.attempt.commit.entries.get(self.name, Entry("")).mounts
        return replace(self, attempt=self.changed(mounts={**mounts, target: f"{self.name}-new"})).with_label(label, value)

    def with_named_volumes(self) -> Attempt:
        entry = self.attempt.commit.entries.get(self.name, Entry(""))
        return self.changed(mounts={target: source or f"{self.name}-named" for target, source in entry.mounts.items()})


@dataclass(frozen=True)
class Advice:
    """`follow` gets the case and the groups of the `pattern`. An advice that `accepts` a risk corrects nothing."""

    pattern: str
    follow: Callable[..., Attempt]
    accepts: bool = False


ADVICE = (
    Advice(r"label `?(meshwork\.swarm\.[\w-]+)(?:=|: )([\w/,.-]*[\w/])", Case.with_label, accepts=True),
    Advice(r"[Rr]un one (?:replica|task)|Set `replicas: 1`", lambda case: case.changed(replicas=1)),
    Advice(r"update_config\.order: stop-first", lambda case: case.changed(starts_first=False)),
    Advice(r"Keep the (?:image and the )?mount|Restore this mount", Case.with_mounts_as_before),
    Advice(r"Move this into the Compose file", lambda case: replace(case.attempt, commit=replace(case.attempt.commit, patched=""))),
    Advice(r"mount a new volume at ([\w/]+), add the service label ([\w.]+)=([\w/]+)", Case.with_new_volume, accepts=True),
    Advice(r"Set TAG in the environment", lambda case: case.after("pipeline", "", case.attempt.commit.entries[case.name].tag)),
    Advice(rf"Set {SHELL_VARIABLE} in the environment", Case.in_shell_of_pipeline),
    Advice(r"To keep the settings, add", Case.with_lines_as_before),
    Advice(r"set `exact: true`", lambda case: case.with_option("exact", True), accepts=True),
    Advice(r"set `prune_settings: true`", lambda case: case.with_stack_option("prune_settings", True), accepts=True),
    Advice(r"Use another volume", lambda case: case.changed(mounts={DATABASE_FOLDER: f"{case.name}-own"})),
    Advice(r"Give the volume a name", Case.with_named_volumes),
    Advice(r"run `docker service rm (\w+)`", lambda case, name: case.after("cli-remove", name)),
    Advice(r"newest build of its tag, run `ansible-playbook [^`]*swarm\.(?:stack|service) -e (stack|service)=(\w+)", Case.after_deploy),
    Advice(r"set `pinned(?:: true)?`", lambda case: case.with_option("pinned", True), accepts=True),
    Advice(r"set `prune: true`", lambda case: case.with_stack_option("prune", True), accepts=True),
    Advice(r"(\w+_allow_interruption)", lambda case, name: replace(case.attempt, extra=(f"{name}=true",)), accepts=True),
)


def followed(output: str, attempt: Attempt, passed: Commit) -> Attempt:
    """Return the attempt after one advice for each problem. It is the same one if no problem has an advice that changes anything."""
    for problem in problems_in(output):
        found = [(match, advice) for advice in ADVICE for match in re.finditer(advice.pattern, problem)]
        found.sort(key=lambda pair: (attempt.step.accepts and not pair[1].accepts, pair[0].start()))
        names = re.findall(rf"\b(?:service|container) ({NAMES})\b|\(({NAMES})\)", problem)
        for match, advice in found[:1]:
            attempt = advice.follow(Case(attempt, problem, "".join(names[0]) if names else "", passed), *match.groups())
    return attempt


def problems_in(output: str) -> list[str]:
    """Return each problem of a plan, whose lines are wrapped, and each line of the errors."""
    listed = re.findall(r"^Problems\n((?:  .*\n)+)", output, re.MULTILINE)
    problems = [" ".join(text.split()) for table in listed for text in table.split("\n  - ")]
    return problems or [line for line in output.partition("[ERROR]")[2].splitlines() if not line.startswith("[WARNING]")]
