# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The order of the steps of a restore, a drill, an undo and a move.

Each operation is a generator, so that it reads from the top. Tasks share no memory, so `next_step` replays it with the results so far.
"""

from collections.abc import Sequence
from dataclasses import asdict, dataclass, replace
from typing import Any

from ....module_utils._backups.restic.job import DRILL, RESTORE
from ....module_utils._backups.restore_and_move.model import MOVE, UNDO
from ....module_utils._base.core.table import Json
from .switch_steps import Operation, Step, StepFailed, Steps, show, with_cleanup
from .switching import compare, find_service, give_up, switch_data, wait_for_jobs

KEEP_ANYWAY = "To keep the new data although a check fails, repeat the run with -e swarm_compare=false."
STILL_STARTING = "The service is still starting on the new data. Wait for it: another restore would restart it."


def next_step(operation: Operation, results: Sequence[Json]) -> Step | None:
    """Choose the step after those with these results, None at the end. Raises StepFailed at the end of a failed run.

    The operation has the request and the history, and the first result has the service.
    """
    steps = _steps_of(operation)
    try:
        step = next(steps)
        for result in results:
            if result.get("failed"):
                failure = StepFailed(str(result.get("msg", "")), result=result)
                step = steps.throw(failure)
            else:
                step = steps.send(result)
    except StopIteration:
        return None
    return step


def _steps_of(operation: Operation) -> Steps:
    purpose = operation.location.purpose
    if purpose == MOVE:
        return _move(operation)
    if purpose == DRILL:
        return _drill(operation)
    if operation.restore.keeps_data:
        return _first_start(operation)
    return _restore(operation)


def _move(operation: Operation) -> Steps:
    found = yield from find_service(operation)
    location = found["location"]
    planned = yield operation.on_node("Measure the data", location["source"]["host"], "plan", reads=True, location=location)
    plan = planned["plan"]
    if operation.check_mode:
        # a real run checks this when it prepares the node
        yield operation.on_node("Check that the new node can take the data", location["target"]["host"], "check", reads=True, plan=plan)
    yield show("Show the plan", changes=operation.check_mode and location["moves"], msg=[*planned["lines"], *found.get("job_lines", ())])
    if operation.check_mode:
        return {}
    cleanup = [operation.on_node("Remove the archives", host, "clean", changes=False, plan=plan) for host in planned["hosts"]]
    replaced = yield from with_cleanup(_move_data(operation, found, plan), cleanup)
    # the copy is identical, and a return to the old node would lose what clients have written meanwhile
    yield from compare(found)
    return (yield show("Show the result", result=[*planned["result"], *replaced.get("lines", ())]))


def _move_data(operation: Operation, found: Json, plan: Json) -> Steps:
    switch = {**plan["switch"], "unconfirmed": found["unconfirmed"]}
    # this also rolls back a switch that an interrupted run has left half done
    yield operation.on_node("Prepare the new node", switch["target"]["host"], "prepare", changes=switch["moves"], plan=plan)
    if not switch["moves"]:
        return (yield operation.service("Start the service if an interrupted run has stopped it", "old", switch))
    yield from wait_for_jobs(operation, found)
    replaced = yield from switch_data(operation, switch, _copy(operation, plan))
    yield operation.data("Keep the copy", "confirm", switch)
    return replaced


def _copy(operation: Operation, plan: Json) -> Steps:
    switch = plan["switch"]
    packed = yield operation.on_node("Pack and fetch the data", switch["source"]["host"], "pack", plan=plan)
    return (yield operation.on_node("Send, unpack and compare the data", switch["target"]["host"], "unpack", plan=packed["plan"]))


@dataclass(frozen=True)
class _Restore:
    """A restore, a drill or an undo that knows the nodes of its service."""

    operation: Operation
    found: Json
    """The result of `find_service`."""

    @property
    def location(self) -> Json:
        location: Json = self.found["location"]
        return location

    def step(self, title: str, step: str, host: str = "", **options: Any) -> Step:
        """Build a step, by default for the node that gets the data."""
        operation = self.operation
        options.update(request=asdict(operation.restore), location=self.location, test_command=operation.test_command)
        return operation.on_node(title, host or self.location["target"]["host"], step, **options)

    def temporary(self, title: str, state: str, plan: Json, **options: Any) -> Step:
        """Build a step for the temporary service."""
        return self.operation.on_manager(title, "temporary", state=state, plan=plan, **options)

    def cleanup(self, plan: Json) -> list[Step]:
        """Build the steps that remove what is temporary."""
        return [
            self.temporary("Remove the temporary task", "absent", plan, changes=False),
            self.step("Remove the download", "clean", changes=False, plan=plan),
        ]


def _drill(operation: Operation) -> Steps:
    """Yield the steps of a drill. None of them stops a service or replaces data."""
    found = yield from find_service(operation)
    restore = _Restore(operation, found)
    planned = yield from _plan(restore)
    if operation.check_mode:
        return {}
    built = yield from with_cleanup(_build(restore, planned["plan"]), restore.cleanup(planned["plan"]))
    return (yield show("Show the result", result=built["lines"]))


def _restore(operation: Operation) -> Steps:
    """Yield the steps of a restore. An undo is a restore whose new data is a saved copy."""
    found = yield from find_service(operation)
    request = operation.restore
    if request.purpose == UNDO and found.get("interrupted"):
        # check mode cannot know the history after the end of that switch
        return {}
    reverted = found.get("reverted") or {}
    if (reverted.get("purpose"), reverted.get("backup")) == (RESTORE, request.backup):
        operation = replace(operation, restore=replace(request, is_rolled_back=True))
    restore = _Restore(operation, found)
    planned = yield from _plan(restore)
    if operation.check_mode:
        return {}
    finished = yield from with_cleanup(_replace(restore, planned["plan"]), restore.cleanup(planned["plan"]))
    if finished.get("starts"):
        yield operation.on_manager("Start the service that has waited for its data", "first_start", backups=finished["starts"])
        try:
            # the first comparison found it stopped
            yield from compare(found, operation.location.service)
        except StepFailed as failure:
            raise _failed_on_new_data(operation, failure, finished) from None
    return (yield show("Show the result", result=finished["lines"], next=finished.get("next", ())))


def _failed_on_new_data(operation: Operation, failure: StepFailed, finished: Json) -> StepFailed:
    """Return the failure of a run that keeps its new data, with the result and the next steps that a success would show."""
    lines = [str(failure), *finished["lines"]]
    if operation.restore.purpose == RESTORE and operation.restore.other_backups:
        lines.append(f"The service can also need the data of its other backups: {', '.join(operation.restore.other_backups)}.")
    return StepFailed("\n".join([*lines, *finished.get("next", ())]))


def _first_start(operation: Operation) -> Steps:
    """Yield the steps by which site restores a new service. They keep data that the node has."""
    found = yield from find_service(operation)
    restore = _Restore(operation, found)
    planned = yield from _plan(restore)
    finished: Json = {}
    if "plan" in planned:
        finished = yield from with_cleanup(_replace(restore, planned["plan"]), restore.cleanup(planned["plan"]))
    if "cleanup" in planned:
        # `yield from` cannot send results to a list
        for step in restore.cleanup(planned["cleanup"]):  # noqa: UP028  # pylint: disable=use-yield-from
            yield step
    pin = planned.get("pin") or finished.get("pin")
    if pin:
        yield operation.service("Pin the service to the node that has its data", "new", pin)
    return (yield show("Show what is restored", msg=finished.get("lines", ())))


def _plan(restore: _Restore) -> Steps:
    lost_host = restore.location["lost_host"]
    if lost_host:
        try:
            yield restore.step("Check that the lost node does not run the service", "check_lost_node", lost_host)
        except StepFailed as failure:
            # a lost node that does not answer is what a restore expects
            if not failure.result.get("is_lost"):
                raise
    planned = yield restore.step("Choose the data", "plan", reads=True)
    yield show("Show the plan", changes=restore.operation.check_mode, msg=[*planned["lines"], *restore.found.get("job_lines", ())])
    return planned


def _build(restore: _Restore, plan: Json) -> Steps:
    """Build and check the new data beside the current data. Returns the result of the check, with all lines."""
    try:
        # a node deletes a network with its last task, also under a new task that is just starting
        yield restore.temporary("Remove the temporary task of an interrupted run", "absent", plan)
        if plan["creates_volumes"]:
            yield restore.temporary("Create the volumes of the service", "volumes", plan)
        downloaded = yield restore.step("Prepare the data", "prepare", plan=plan)
        prepared = downloaded["prepared"]
        if plan["needs_task"]:
            yield restore.temporary("Start a temporary task on the new storage", "loading", plan, prepared=prepared)
        built = yield restore.step("Load and check the new data", "validate", plan=plan, prepared=prepared)
    except StepFailed as failure:
        raise StepFailed(str(failure), plan["after_failure"]) from None
    return {**built, "lines": [*built["lines"], *downloaded["lines"]]}


def _service_stays_down(restore: _Restore) -> list[str]:
    """Return a line for an undo that has nothing to do, if no task serves the data."""
    location = restore.location
    if restore.operation.restore.purpose != UNDO or not location["exists"] or location["is_running"]:
        return []
    name = location["service"]
    return [f"Service {name} does not run, and this run did not change it. `docker service ps --no-trunc {name}` shows why."]


def _replace(restore: _Restore, plan: Json) -> Steps:
    """Build the new data, switch to it, and check the service. Returns the `lines` of the result, and what must follow."""
    operation = restore.operation
    built = yield from _build(restore, plan)
    lines = list(built["lines"])
    switch = built.get("switch")
    if switch or plan["loads_into_service"]:
        yield from wait_for_jobs(operation, restore.found)
    if switch:
        # the step "finish" confirms them
        switch = {**switch, "unconfirmed": [*restore.found["passed"], *restore.found["unconfirmed"]]}
        try:
            lines += (yield from switch_data(operation, switch))["lines"]
        except StepFailed as failure:
            if not failure.result.get("is_recovering"):
                raise
            finished = yield restore.step("Keep the new data, since the service is still starting", "finish", plan=plan)
            raise _failed_on_new_data(operation, StepFailed(str(failure), STILL_STARTING), finished) from None
    is_loaded = not plan["loads_into_service"]
    try:
        if not is_loaded:
            loaded = yield restore.step("Load the dump in the running task", "load", plan=plan)
            lines += loaded["lines"]
            is_loaded = True
        # site compares at its own end
        if not operation.restore.keeps_data:
            yield from compare(restore.found, operation.location.service)
    except StepFailed as failure:
        # the old data is no better if the same checks failed on it
        if switch and switch["cause"]["was_running"] and not failure.result.get("failed_before"):
            yield from give_up(operation, switch, failure, [KEEP_ANYWAY])
        if not is_loaded:
            raise
        if not built["is_restored"]:
            raise StepFailed(str(failure), *built["lines"], *_service_stays_down(restore)) from None
        finished = yield restore.step("Keep the new data, since the service has no better data", "finish", plan=plan)
        raise _failed_on_new_data(operation, failure, finished) from None
    if not built["is_restored"]:
        return {**built, "lines": [*built["lines"], *_service_stays_down(restore)]}
    finished = yield restore.step("Keep the new data", "finish", plan=plan)
    return {**finished, "lines": [*finished["lines"], *lines]}
