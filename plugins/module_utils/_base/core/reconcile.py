# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""How a module changes something: read, plan, then stop or apply and verify."""

from __future__ import annotations

import functools
import itertools
import time
from collections.abc import Sequence
from concurrent.futures import FIRST_EXCEPTION, ThreadPoolExecutor, wait
from time import monotonic
from typing import Any, Callable, TypeVar

from . import sensitive
from .apply_lock import locked, take_all
from .context import Context
from .errors import EngineError, EngineUnreachable, Interrupted, NoControl, NoLeader, NotReady, OutOfSequence, SwarmError, sentence
from .lock_holder import Offer
from .plan import Problem, Step, capped, returned_effects
from .progress import Watch
from .read_controller import Controller
from .read_inventory import HOSTS
from .read_placeholders import with_current_values
from .waiting import POLL_SECONDS, despite_elections
from .work import Outcome, Reconciliation

State = TypeVar("State")
ROUNDS = 5
REST_FACTOR = 5.0
MAX_POLL_SECONDS = 3.0
"""A busy host answers slowly. So the pause between two reads is several times as long as a read, within these limits."""
PAUSE_SHARE = 0.25
"""A pause is no longer than this share of the wait so far, since most changes need only seconds."""
FULL_READ_SECONDS = 30.0
"""How long a wait relies on `unchanged`, which sees only a part of the state."""
PARALLEL_STEPS = 8
CONFIRM_SECONDS = 10.0
"""How often a stage of many steps reads its locks again. No lock expires sooner."""
LOCK_SECONDS = 60.0
"""How long a module waits for another run. An abandoned lock expires sooner."""


class Unfinished(Exception):
    """The state of a service has changed while the user follows the progress. The module ends, and another run continues the wait."""


def reconcile(work: Reconciliation[State], checking: bool, outcome: Outcome) -> None:
    """Apply the requested state, or stop after the plan if `checking`. `outcome` records the steps.

    If an earlier run of the module has applied the steps, only verifies the result. Raises SwarmError, and Unfinished if another run must
    continue.
    """
    if work.watch and work.watch.applied:
        _lock(work)
        _verify(work, outcome)
        return
    refused = ""
    for _round in range(ROUNDS):
        try:
            if despite_elections(functools.partial(_attempt, work, checking, outcome)):
                return
        except OutOfSequence as error:
            refused = str(error)
            time.sleep(POLL_SECONDS)
    raise NotReady(
        f"Another client changed the swarm during each of {ROUNDS} attempts. Run again when it has finished."
        + (f" Last error: {refused}" if refused else "")
    )


def _attempt(work: Reconciliation[State], checking: bool, outcome: Outcome) -> bool:
    """Read, plan, apply and verify once. Returns False if another attempt is necessary. Raises OutOfSequence and NoLeader."""
    found = work.read()
    plan = work.examine(work.plan(found))
    outcome.planned(work, plan)
    # the roles set these options themselves
    _check(plan.problems, names_options=checking and not HOSTS)
    # an update that has failed is an error in check mode, too
    pending = plan.steps or work.pending(found)
    if checking or not pending:
        return True
    if not plan.steps:
        # An object can differ only after the swarm has completed it: a new network has no subnet yet.
        _await_result(work, lambda found: () if work.plan(found).steps else work.pending(found))
        return False
    if _lock(work):
        return False
    try:
        _apply(work, plan.steps, outcome)
    except NoLeader:
        outcome.doubt()
        raise
    if work.watch:
        work.watch.has_applied()
    _verify(work, outcome)
    return True


def _check(problems: Sequence[Problem], names_options: bool = False) -> None:
    lines = [str(problem) for problem in capped(problems)]
    options = sorted({problem.planned_option for problem in problems} - {""})
    if options and names_options:
        lines.append(f"In check mode, an earlier task creates nothing. List its objects in {' and '.join(options)}.")
    if lines:
        raise SwarmError("\n".join(lines))


def _lock(work: Reconciliation[State]) -> bool:
    """Take the locks. Returns whether another run had one of them, and could have changed the state. Raises NotReady."""
    until = monotonic() + LOCK_SECONDS
    waited = False
    while True:
        try:
            reason = take_all(work.locks)
            if not reason:
                return waited
        except (EngineError, EngineUnreachable, NoControl) as error:
            reason = str(error)
            # Managers that unpack images can be too slow for minutes. A wait that has begun outlasts this, as it does failed reads.
            if work.watch and work.watch.until:
                until = max(until, work.watch.until)
        if monotonic() >= until:
            raise NotReady(reason)
        waited = True
        _pause(work)


def _pause(work: Reconciliation[State], uninterruptible: bool = False, longest: float = POLL_SECONDS) -> None:
    """Wait before the next read. Raises Interrupted, unless the module must apply its remaining steps."""
    if work.controller and not uninterruptible:
        work.controller.check()
    time.sleep(min(max(POLL_SECONDS, longest), MAX_POLL_SECONDS))


def _apply(work: Reconciliation[State], steps: Sequence[Step], outcome: Outcome) -> None:
    """Apply the steps in their order, and those of one stage in parallel. After each step, wait for its condition.

    The swarm can change meanwhile: if a manager is lost, the next demotion could cost the majority. So the rest is planned again.
    """
    for _stage, members in itertools.groupby(steps, lambda step: step.stage or id(step)):
        group = list(members)
        if not (work.uninterruptible and outcome.done):
            if work.controller:
                work.controller.check()
            work.confirm_locks()
        if len(group) > 1:
            _apply_in_parallel(work, group, outcome)
            continue
        (step,) = group
        work.apply(step)
        outcome.applied([step], [])
        if step.awaits:
            _check(work.plan(_await_step(work, step)).problems)


def _await_step(work: Reconciliation[State], step: Step) -> State:
    """Wait until the condition of an applied step is true, and return the state. Raises NotReady."""
    check = functools.partial(work.quick_check, step.awaits)
    remaining = functools.partial(_unsettled, work, step)
    seconds = (work.deadline + step.stopping) * step.parts
    return _await(work, remaining, seconds, uninterruptible=work.uninterruptible, quick_check=check)


def _apply_in_parallel(work: Reconciliation[State], steps: Sequence[Step], outcome: Outcome) -> None:
    """Apply up to PARALLEL_STEPS steps at the same time. After an error, no further step starts. Raises the error of the first step."""
    confirmed = monotonic()

    def apply(step: Step) -> None:
        nonlocal confirmed
        if not work.uninterruptible and monotonic() - confirmed >= CONFIRM_SECONDS:
            work.confirm_locks()
            confirmed = monotonic()
        work.apply(step)

    with ThreadPoolExecutor(PARALLEL_STEPS) as pool:
        futures = [pool.submit(apply, step) for step in steps]
        wait(futures, return_when=FIRST_EXCEPTION)
        for future in futures:
            future.cancel()
    done = [not future.cancelled() and future.exception() is None for future in futures]
    outcome.applied(list(itertools.compress(steps, done)), [step for step, applied in zip(steps, done) if not applied])
    for future in futures:
        if not future.cancelled():
            future.result()


def _verify(work: Reconciliation[State], outcome: Outcome) -> None:
    """Wait until the requested state is reached. If not, roll back, and raise NotReady with what failed and what was rolled back."""
    try:
        found = _await_result(work, functools.partial(_remaining, work, outcome))
    except NotReady as error:
        reasons = [str(error)]
    else:
        outcome.returned.update(work.final_results(found))
        return
    done = outcome.done
    errors = []
    try:
        reasons += despite_elections(functools.partial(_roll_back, work, outcome))
        if outcome.done > done:
            outcome.returned.update(work.results(work.read()))
    except SwarmError as error:
        errors.append(str(error))
    reasons += [f"The run then applied this step: {step.description}" for step in outcome.steps[done : outcome.done]]
    raise NotReady(" ".join(sentence(reason, capital=False) for reason in reasons + errors))


def _roll_back(work: Reconciliation[State], outcome: Outcome) -> Sequence[str]:
    """Plan and apply the rollback once. Returns additions to the error message. Raises NoLeader if another attempt is necessary."""
    steps, additions = work.rollback(work.read())
    applied = outcome.resolve(steps)
    outcome.next(steps)
    try:
        for step in applied:
            if step.awaits:
                _await_step(work, step)
        _apply(work, steps, outcome)
    except NoLeader:
        outcome.doubt()
        raise
    return additions


def _remaining(work: Reconciliation[State], outcome: Outcome, found: State) -> Sequence[str]:
    """Return what is not complete. `pending` comes first, since after a rollback by the swarm the steps never complete."""
    pending = work.pending(found)
    plan = work.plan(found)
    outcome.faults = plan.faults
    return [step.description for step in plan.steps] or pending


def _unsettled(work: Reconciliation[State], step: Step, found: State) -> Sequence[str]:
    return () if work.settled(step.awaits, found) else (work.wait_status(step.awaits, found) or step.description,)


def _await_result(work: Reconciliation[State], left: Callable[[State], Sequence[str]]) -> State:
    """Wait until nothing is `left`, and offer the locks to a rollback meanwhile. Raises LockLost if one has taken them."""
    offer = Offer(work.locks if work.yields_to_rollback else ())
    began = work.watch.until - work.deadline if work.watch and work.watch.until is not None else monotonic()
    try:
        found = _await(work, left, watch=work.watch, between_reads=lambda: offer.after(monotonic() - began))
    except NotReady:
        offer.withdraw()
        raise
    offer.withdraw()
    return found


def _await(
    work: Reconciliation[State],
    left: Callable[[State], Sequence[str]],
    seconds: float | None = None,
    watch: Watch | None = None,
    uninterruptible: bool = False,
    quick_check: Callable[[], str] | None = None,
    between_reads: Callable[[], None] = lambda: None,
) -> State:
    """Read until nothing is `left`, and return the last state. Raises NotReady with what is left after `seconds` (default: the deadline).

    A failed read is repeated, since the swarm can be without a leader for some seconds, as after a demotion. With `watch`, raises
    Unfinished as soon as the progress changes.
    """
    seconds = work.deadline if seconds is None else seconds
    began = monotonic()
    until = watch.until if watch and watch.until is not None else began + seconds
    remaining: Sequence[str] = ()
    full_read = began
    while True:
        failure: Sequence[str] = ()
        started = monotonic()
        try:
            waiting = quick_check() if quick_check else ""
            if waiting:
                remaining = (waiting,)
            elif quick_check or started >= full_read or not work.unchanged():
                full_read = min(started + FULL_READ_SECONDS, until)
                found = work.read()
                remaining = left(found)
                if not remaining:
                    return found
        except (EngineError, EngineUnreachable, NoControl) as error:
            failure, full_read = (str(error),), started
        if monotonic() >= until:
            raise NotReady(_timed_out(work, seconds, [*remaining, *failure]))
        between_reads()
        if watch and monotonic() - began >= watch.pause and _moved(work, watch):
            watch.until = until
            raise Unfinished
        _pause(work, uninterruptible, min(REST_FACTOR * (monotonic() - started), PAUSE_SHARE * (monotonic() - began)))


def _timed_out(work: Reconciliation[State], seconds: float, remaining: Sequence[str]) -> str:
    message = f"Timed out after {seconds:g} s: {'; '.join(remaining)}"
    return f"{message.rstrip('.')}. {work.timeout_name} sets this time." if work.timeout_name else message


def _moved(work: Reconciliation[State], watch: Watch) -> bool:
    """Return whether progress changed since the last call."""
    # the lines of the last run come back as it has shown them
    lines = {name: sensitive.without_secrets(line) for name, line in work.progress_lines().items()}
    moved = lines != watch.lines
    watch.lines = lines
    return moved


def run(module: Any, build: Callable[[Any], Reconciliation[Any]]) -> None:
    """Run a module that changes something. `build` creates the Reconciliation from the AnsibleModule."""
    outcome = Outcome()
    error: SwarmError | None = None
    work: Reconciliation[Any] | None = None
    unfinished = False
    try:
        module.params = despite_elections(functools.partial(with_current_values, module.params, build))
        work = build(module)
        if work.timeout_name in ("", "wait_timeout"):
            work.timeout_name = Context.of(module.params).run.get("timeout_name", work.timeout_name)
        with Controller() as work.controller, locked(work, module):
            reconcile(work, module.check_mode, outcome)
    except Interrupted as raised:
        error = raised
        # Ansible can be gone, and then only the journal has the error.
        module.log(str(error))
    except SwarmError as raised:
        error = raised
    except Unfinished:
        unfinished = True
    if work:
        outcome.returned.update(work.apply_results())
    if Context.of(module.params).returns_effects:
        outcome.returned.update(returned_effects(module._plugin, outcome.before, outcome.after))
    for warning in outcome.warnings:
        module.warn(warning)
    watched = {}
    if work and work.watch:
        _moved(work, work.watch)
        watched = {"progress": work.watch.shown(unfinished)}
    if error is not None:
        module.fail_json(msg=str(error), **outcome.shown(checking=False), **watched)
    result = {**outcome.shown(module.check_mode), **watched}
    # an action plugin has more to do before its task fails
    if outcome.faults and not Context.of(module.params).run.get("defers_faults"):
        module.fail_json(msg="\n".join(result["faults"]), **result)
    module.exit_json(**result)
