# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a restore, an undo and a move have in common: they find the service, switch it to new data, and take that back."""

from collections.abc import Sequence
from dataclasses import asdict, replace

from ....module_utils._backups.restic.records import read_record
from ....module_utils._backups.restore_and_move.history import in_order
from ....module_utils._backups.restore_and_move.interrupted import COMPARE, REVERT, VALIDATE
from ....module_utils._backups.restore_and_move.model import VOID, Journal, LocationRequest
from ....module_utils._base.core.table import Json
from .switch_steps import Operation, StepFailed, Steps, checks, show


def with_history_of(request: LocationRequest, node: str, histories: Json) -> LocationRequest:
    """Replace the entries of one node with those that it has listed."""
    entries = [entry for entry in request.history if entry.switch.target.id != node]
    for document in histories.get(request.service or request.backup, ()):
        entry = read_record(Journal, document)
        switch = entry.switch
        if not switch.name:
            # version 1.4.0 did not record the nodes. The next switch on this node ends such an entry
            continue
        # the host can have another name in this inventory, and another ID after it has joined again
        target = replace(switch.target, id=node, host=request.hosts[node])
        source = target if switch.source.id == switch.target.id else switch.source
        entries.append(replace(entry, switch=replace(switch, target=target, source=source)))
    return replace(request, history=in_order(entries))


def find_service(operation: Operation) -> Steps:
    """Find the service, and end the switch of an interrupted run.

    Returns its `location`, the switch that is still `interrupted` in check mode, and the cause of one that is `reverted`.
    If jobs use the service, `job_lines` has a line for each one that runs. The checks that have `passed` are the baseline,
    with the `unconfirmed` ones: these passed before an interrupted restore, and fail on its data.
    """
    request = operation.location
    found = yield operation.on_manager("Find the service and its data", "locate", reads=True, request=asdict(request))
    interrupted = found.get("interrupted")
    passed = operation.passed
    if not interrupted:
        return {**found, **_baseline(request, passed)}
    yield show("Show the plan for the interrupted run", changes=operation.check_mode, msg=[interrupted["line"]])
    if operation.check_mode:
        return found
    switch = interrupted["switch"]
    ended = yield from _end_interrupted(operation, switch, interrupted["action"])
    target = switch["target"]
    if not ended.get("is_lost"):
        listed = yield operation.on_node("Read the history again", target["host"], "read", reads=True)
        request = with_history_of(request, target["id"], listed["histories"])
    found = yield operation.on_manager("Find the service again", "locate", reads=True, request=asdict(request))
    if ended and not operation.restore.keeps_data:
        noted = yield checks("Note what answers on the earlier data", "note")
        passed = noted.get("passed", ())
    return {**found, **_baseline(request, passed), "interrupted": None, "reverted": switch["cause"] if ended else {}}


def _baseline(request: LocationRequest, passed: Sequence[str]) -> Json:
    switches = [entry.switch for entry in request.history if entry.outcome != VOID]
    stored = switches[-1].unconfirmed if switches else ()
    return {"passed": list(passed), "unconfirmed": [name for name in stored if name not in passed]}


def compare(found: Json, restored: str = "") -> Steps:
    """Compare the ports and checks with the baseline of `find_service`, and demand the checks of the `restored` service."""
    try:
        return (yield checks("Compare with the baseline", "compare", found["unconfirmed"], restored))
    except StepFailed as failure:
        if not found["unconfirmed"] or failure.result.get("failed_before"):
            raise
        names = ", ".join(found["unconfirmed"])
        raise StepFailed(str(failure), f"These passed before an interrupted restore, whose data can be the cause: {names}.") from None


def wait_for_jobs(operation: Operation, found: Json) -> Steps:
    """Wait for the jobs that use the service. One can have started since `find_service`."""
    if "job_lines" in found:
        yield operation.on_manager("Wait for running jobs", "jobs", changes=False, request={"service": operation.location.service})
    return {}


def _end_interrupted(operation: Operation, switch: Json, action: str) -> Steps:
    """Keep or revert the switch of an interrupted run. Returns the result of `return_to_old_data`, or {}."""
    if action in (VALIDATE, COMPARE):
        try:
            yield operation.service("Wait until the service runs on the new data", "new", switch)
        except StepFailed as failure:
            # an error before the wait, such as the lock of another run, says nothing about the data
            if not failure.result.get("has_waited"):
                raise
            action = action if failure.result.get("is_recovering") else REVERT
    failing = [name for name in switch["unconfirmed"] if name not in operation.passed]
    # site sends no checks between its steps
    if action == COMPARE and failing and not operation.restore.keeps_data:
        try:
            yield checks("Compare with the baseline of the interrupted run", "compare", failing)
            failing = []
        except StepFailed:
            action = REVERT
    if action != REVERT:
        yield operation.data("Keep the new data", "confirm", {**switch, "unconfirmed": failing})
        return {}
    returned = yield from return_to_old_data(operation, switch)
    if returned["is_untried"]:
        # the baseline of a service that is still stopped would excuse any new data
        raise StepFailed(returned["service"], returned["new_data"], "The service can still be stopped. Run this again.")
    if returned["new_data"]:
        yield show("Show where the data of the interrupted run is", omitted=[f"The interrupted run is rolled back. {returned['new_data']}"])
    return returned


def switch_data(operation: Operation, switch: Json, copy: Steps | None = None) -> Steps:
    """Stop the service, run the steps that `copy` its data, and start it on the new data. A failure leads back to the old data."""
    try:
        if switch["stops"]:
            yield operation.service("Stop the service", "stopped", switch)
        if copy:
            yield from copy
    except StepFailed as failure:
        started = yield from _start_on_old_data(operation, switch)
        raise StepFailed(str(failure), started["service"]) from None
    try:
        replaced = yield operation.data("Put the new data in place", "replace", switch)
        yield operation.service("Start the service on the new data", "new", switch)
    except StepFailed as failure:
        if failure.result.get("is_recovering"):
            raise
        return (yield from give_up(operation, switch, failure))
    return replaced


def give_up(operation: Operation, switch: Json, failure: StepFailed, advice: Sequence[str] = ()) -> Steps:
    """Return to the old data after a failure. Raises StepFailed, which says where the service and the new data are."""
    try:
        returned = yield from return_to_old_data(operation, switch)
    except StepFailed as second_failure:
        raise StepFailed(str(failure), "The return to the old data has failed, too:", str(second_failure)) from None
    raise StepFailed(str(failure), returned["service"], returned["new_data"], *advice)


def return_to_old_data(operation: Operation, switch: Json) -> Steps:
    """Revert a switch. Returns sentences about the `service` and the `new_data`, and whether the node of this data `is_lost`."""
    # the pin must leave the new node before its data does
    yield operation.service("Stop the service again", "stopped", switch)
    is_lost = False
    try:
        reverted = yield operation.data("Bring the replaced data back", "revert", switch)
        new_data = reverted["whereabouts"]
    except StepFailed as failure:
        needs_target = switch["is_shared"] or not switch["moves"]
        if needs_target:
            raise
        new_data = str(failure)
        is_lost = bool(failure.result.get("is_lost"))
    started = yield from _start_on_old_data(operation, switch)
    return {**started, "new_data": new_data, "is_lost": is_lost}


def _start_on_old_data(operation: Operation, switch: Json) -> Steps:
    """Return a sentence about the `service`, also if it does not start: damaged old data can be the reason for the run.

    The old data `is_untried` after an error before the wait, which says nothing about it.
    """
    try:
        started = yield operation.service("Start the service on its old data", "old", switch)
    except StepFailed as failure:
        sentence = f"{failure.result.get('whereabouts', '')} {failure}".strip()
        return {"service": sentence, "is_untried": not failure.result.get("has_waited")}
    return {"service": started["whereabouts"], "is_untried": False}
