# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a sequence of operations on a new lab with the name LAB_NAME, and the Engine of LAB_ENGINE. See docs/contributing/testing.md."""

import argparse
import random
import signal
import subprocess
import sys
import time

from stories import outside, packages, registry
from stories.machines import LAB, LAB_NAME, Machines, run

from . import sequence
from .runner import Soak
from .sequence import Step


def arguments() -> tuple[argparse.Namespace, list[Step]]:
    """The options, and the steps that they select."""
    parser = argparse.ArgumentParser(prog="soak", description=__doc__)
    parser.add_argument("--seed", type=int, default=random.randrange(10000), help="default: a random one")
    parser.add_argument("--steps", default="10", help='a number of steps, or a list such as "deploy reboot:db@3" (default: 10)')
    parser.add_argument("--from", dest="first", type=int, metavar="N", help="continue with step N, on the lab of the last run")
    options = parser.parse_args()
    try:
        return options, sequence.draw(options.seed, int(options.steps)) if options.steps.isdigit() else sequence.parse(options.steps)
    except ValueError as error:
        parser.error(str(error))


def lab(*words: str) -> None:
    run([str(LAB), "--name", LAB_NAME, *words], timeout=1800)


def run_steps(soak: Soak, steps: list[Step], first: int, make: str) -> bool:
    """Run the steps from number `first` on. Returns whether all have passed. `make` is the command that selects them."""
    for number in range(first, len(steps) + 1):
        began, name = time.monotonic(), str(steps[number - 1]) if number else "create"
        try:
            happened = soak.run(number, steps[number - 1]) if number else soak.create()
        except (AssertionError, subprocess.TimeoutExpired) as error:
            print(f"{number:2} {name} FAILED\n{error}\n\nThe logs are in {soak.logs}, and the lab keeps running.")
            print(f"Repeat:     {make}\nOnly these: make soak STEPS='{sequence.text(steps[:number]) or 0}'")
            print(f"Continue:   {make} FROM={number}", flush=True)
            soak.save_state()
            return False
        print(f"{number:2} {name:22} ok {time.monotonic() - began:4.0f} s {len(soak.client.acknowledged):5} rows  {happened}", flush=True)
    return True


def main() -> int:
    options, steps = arguments()
    drawn, began = options.steps.isdigit(), time.monotonic()
    title = f"seed {options.seed}" if drawn else "list"
    print(f"{title}: {sequence.text(steps)}", flush=True)
    if options.first is None:
        lab("down")
    lab("up", "--nodes", "4")
    soak = Soak(Machines(LAB_NAME))
    if options.first and not (soak.reached(options.first) and options.first <= len(steps)):
        sys.exit(f"FROM={options.first}: the lab {LAB_NAME} has not reached such a step. Use the number of the step that failed.")
    registry.serve(soak.machines, "postgres", "notes")
    packages.offer(soak.machines, "restic")
    make = f"make soak SEED={options.seed} STEPS={len(steps)}" if drawn else f"make soak STEPS='{sequence.text(steps)}'"
    with outside.serving_restic(soak.machines.netns, soak.machines.folder / "soak"), soak.client.writing():
        if not run_steps(soak, steps, options.first or 0, make):
            return 1
    rows = f"{len(soak.client.acknowledged)} of {soak.client.sent} rows acknowledged and stored"
    rows += f", {len(soak.client.discarded)} more were newer than a restored snapshot"
    print(f"{title}: {len(steps)} steps passed in {time.monotonic() - began:.0f} s, {rows}")
    return 0


if __name__ == "__main__":
    # A playbook has its own session, so only the cleanup of Python ends it.
    signal.signal(signal.SIGTERM, lambda *_signal: sys.exit(143))
    sys.exit(main())
