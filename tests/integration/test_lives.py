# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The drawn lives: hosts join, leave, die and get other addresses, and after each step the swarm works and admits only its members.

LIVES_SEEDS="7 8" draws lives, and LIVES_STEPS has the steps of one. LIVES_CHECKOUT is another checkout whose collection runs.
The test has a lab of its own, LAB_NAME-lives, which stays up after a failure. LIVES_FROM is the number of the step with which to continue.
"""

import os
import time
from pathlib import Path

import pytest
from lives.judge import LifeJudge
from lives.steps import ACTIONS
from lives.user import Failed, User, copy_collection, messages, unlisted_nodes
from lives.verdict import Fault, is_named
from lives.world import NODES, Step, World, draw, parse, worlds
from stories.machines import CHECKOUT, LAB, LAB_NAME, Machines, run
from stories.playing import LOGS, Run

NAME = f"{LAB_NAME}-lives"
FROM = int(os.environ.get("LIVES_FROM") or 0)
FIXED = "build:mmmw force:node4 readdress join:node4 delete:node4 limit"
RECOVERY = 120
"""The seconds that Docker gets after a step."""


def lives() -> dict[str, list[Step]]:
    drawn = {f"seed-{seed}": draw(int(seed)) for seed in os.environ.get("LIVES_SEEDS", "").split()}
    return drawn or {"fixed": parse(os.environ.get("LIVES_STEPS") or FIXED)}


def judged(machines: Machines, world: World, folder: Path) -> list[Fault]:
    try:
        return LifeJudge(machines, world).faults_by_node(folder)
    except AssertionError as error:
        return [Fault(f"the judge cannot ask: {error}")]


def names(done: Run, fault: Fault) -> bool:
    """Return whether a run has failed for a node of the fault, or names it in its last lines."""
    return not set(fault.nodes).isdisjoint(unlisted_nodes(done)) or is_named(fault, done.output)


def lasting_faults(user: User, known: list[Fault], folder: Path) -> tuple[list[Fault], list[Fault]]:
    """Return all faults, and the new ones among them that the last run has not named. Docker gets time for the latter."""
    _playbook, last = user.runs[-1]
    until = time.monotonic() + RECOVERY
    while True:
        faults = judged(user.machines, user.world, folder)
        unnamed = [fault for fault in faults if fault not in known and not names(last, fault)]
        if not unnamed or time.monotonic() > until:
            return faults, unnamed
        print(f"    {len(unnamed)} faults so far, such as: {unnamed[0].text}", flush=True)
        time.sleep(3)


def wrong_in_a_second_site(user: User, faults: list[Fault]) -> list[str]:
    """It has nothing to do, and still names each fault. It fails for a member on which it cannot set the limits."""
    playbook, again = user.runs[-1]
    if playbook != "site" or again.plan["changes"]:
        again = user.attempt("site")
    if not user.has_worked(again):
        return [f"a second site fails: {messages(again)}"]
    if missed := set(user.world.unmanaged).difference(unlisted_nodes(again)):
        return [f"a second site does not fail for {sorted(missed)}, which the inventory lacks"]
    planned = [change["description"] for change in again.plan["changes"]]
    changed = [f"{result.host}: {result.task}" for result in again.results if result.changed]
    silent = [f"a second site does not name: {fault.text}" for fault in faults if not names(again, fault)]
    return [*(f"a second site has work: {work}" for work in planned or changed), *silent]


def take(step: Step, user: User, before: World, known: list[Fault], folder: Path) -> list[Fault]:
    """Take a step, and return the faults that the runs have named. Raises Failed for all others."""
    ACTIONS[step.kind](user, before, step.subject)
    faults, unnamed = lasting_faults(user, known, folder)
    wrong = [fault.text for fault in unnamed] or wrong_in_a_second_site(user, faults)
    if wrong:
        raise Failed("\n".join(wrong))
    return faults


@pytest.mark.parametrize("name", list(lives()))
def test_the_swarm_works_after_each_step(name: str, tmp_path: Path, figures: list[str]) -> None:
    steps = lives()[name]
    states = worlds(steps)
    print(f"\n{name}:", *steps, flush=True)
    collection = copy_collection(Path(os.environ.get("LIVES_CHECKOUT") or CHECKOUT), LOGS / "lives" / "collections")
    lab = [str(LAB), "--name", NAME]
    if not FROM:
        run([*lab, "down"], timeout=300)
        run([*lab, "up", "--nodes", str(len(NODES)), "--nics", "2", "--timeout", "900"], timeout=1800)
    machines = Machines(NAME)
    named: list[Fault] = []
    for number, step in list(enumerate(steps))[FROM:]:
        began, logs = time.monotonic(), LOGS / "lives" / name / f"{number:02}-{step.kind}"
        print(f"step {number}: {step}", flush=True)
        try:
            named = take(step, User(machines, collection, logs, states[number + 1]), states[number], named, tmp_path)
        except Failed as error:
            again = f"The logs are in {logs}. LIVES_FROM={number} repeats the step on the lab {NAME}."
            raise pytest.fail.Exception(f"step {number} ({step}):\n{error}\n{again}", pytrace=False) from None
        figures.append(f"{name}, step {number} ({step}): {time.monotonic() - began:.0f} s")
        print(f"    {figures[-1]}", *(f"    named by the run: {fault.text}" for fault in named), sep="\n", flush=True)
    run([*lab, "down"], timeout=300)
