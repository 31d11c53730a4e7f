# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The tasks of the role move_volume."""

from dataclasses import asdict, replace

from ....module_utils._backups.restic.records import read_record
from ....module_utils._backups.restore_and_move.model import MOVE, LocationRequest
from ....module_utils._base.core.errors import SwarmError
from ....module_utils._base.core.table import Json
from ....module_utils._services.http_checks.answers import FAILED, PASSED
from ....module_utils._services.http_checks.check_results import CheckResults
from ..._model.run import Run
from ..._model.tasks import decision, module_task
from ..._results.objects import CHECKS_NOTES
from ..._results.operations import MOVE_VOLUME_DONE, MOVE_VOLUME_NEXT, MOVE_VOLUME_STORED, DataOperation
from ..checks_role.answers import switch_options
from ..registry_logins import registry_logins
from ..volume_backups_role.tasks import registries
from .switch_steps import Operation, Step
from .switches import next_step
from .switching import with_history_of

OF_ANSIBLE = ("invocation", "diff", "steps", "exception", "warnings", "deprecations")
"""The parts of a result that no later step needs."""


@decision()
def begin_move(run: Run) -> DataOperation:
    """Check the variables of a move. Raises SwarmError."""
    service = run.own.value("move_volume_service")
    host = run.own.value("move_volume_node")
    if not service or not host:
        raise SwarmError("Name the service and its new node, for example -e move_volume_service=db -e move_volume_node=worker2.")
    node = member_id(run, "move_volume_node", host)
    location = with_history(run, LocationRequest(MOVE, service, node, member_hosts(run), {}))
    seconds = run.own.value("move_volume_timeout")
    operation = Operation(
        location, run.live_manager, seconds, run.own.value("move_volume_wait_timeout"), check_mode=run.check_mode, passed=passed_checks(run)
    )
    return {"operation": asdict(operation), "done": []}


@decision()
def choose_data_step(run: Run) -> DataOperation:
    """Add the result of the last step to the earlier ones, and choose the next step. Raises SwarmError at the end of a failed run."""
    earlier = run.result(MOVE_VOLUME_NEXT)
    results = list(earlier["done"])
    last = run.result(MOVE_VOLUME_DONE)
    # a drill imports the tasks of each step that it can need
    if "step" in earlier and not last.get("skipped"):
        results.append({name: value for name, value in last.items() if name not in OF_ANSIBLE})
        if earlier["step"]["tasks"] == "checks":
            results[-1]["passed"] = list(passed_checks(run))
    step = next_step(read_record(Operation, earlier["operation"]), results) or Step("", "End", run.caller)
    return {"operation": earlier["operation"], "done": results, "caller": run.caller, "step": asdict(step)}


def with_history(run: Run, request: LocationRequest) -> LocationRequest:
    """Add the entries that the hosts have stored for this service."""
    for node, host in request.hosts.items():
        request = with_history_of(request, node, run.site[host].result(MOVE_VOLUME_STORED).get("histories", {}))
    return request


def member_hosts(run: Run) -> dict[str, str]:
    """Return the hosts of the run that are in the swarm, by node ID."""
    members = {}
    for host in run.active:
        membership = run.info_of(host).get("membership", {})
        if membership.get("state") == "active":
            members[membership["node_id"]] = host
    return members


def member_id(run: Run, variable: str, host: str) -> str:
    ids = {name: node for node, name in member_hosts(run).items()}
    if host and host not in ids:
        raise SwarmError(f"{variable}: {host} is not a host of this run that is in the swarm. Use one of {', '.join(ids)}.")
    return ids.get(host, "")


@module_task()
def run_data_step(run: Run) -> Json:
    """Return the options of the chosen step of a restore or a move. Credentials must not be in the registered choice."""
    options = dict(run.result(MOVE_VOLUME_NEXT)["step"]["options"])
    if options["step"] == "temporary":
        options.update(registries(run))
    elif options["step"] == "locate" and options["request"]["purpose"] == MOVE:
        options.update(registry_logins(run))
    return options


def passed_checks(run: Run) -> tuple[str, ...]:
    """Name the ports and checks of the baseline that have passed, and have failed on no node."""
    answers = run.result(CHECKS_NOTES).get("notes", {}).get("run", {}).get("answers", ())
    passed = {answer["name"] for answer in answers if answer["state"] == PASSED}
    failed = {answer["name"] for answer in answers if answer["state"] == FAILED}
    return tuple(sorted(passed - failed))


def with_stored_baseline(run: Run, baseline: CheckResults) -> CheckResults:
    """Return the baseline in which those checks have passed that the current step of a restore or a move demands.

    This connects the baseline of the role checks with the one that a restore stores in its history.
    """
    names = switch_options(run).get("must_pass", ())
    answers = []
    for answer in baseline.answers:
        is_demanded = answer.name in names and answer.state == FAILED
        answers.append(replace(answer, state=PASSED) if is_demanded else answer)
    return replace(baseline, answers=answers)
