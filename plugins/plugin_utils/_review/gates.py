# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The contract of `site` with a CI system: the files of a plan, the failure on drift, and the approved plan. See docs/deploy/ci.md."""

import difflib
import errno
import functools
import json
import os
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path

from ...module_utils._base.core.errors import SwarmError
from ...module_utils._base.core.table import Json
from ...module_utils._site.outcome_options import is_switch, option_text
from .._inventory.playbooks import playbook_variables
from .._inventory.variables import parse_variable
from .._model.run import Run
from .._model.variables import role_variables
from .._plan.across_hosts import whole_plan
from .._plan.combined import APPLIED, NOT_APPLIED, SWARM, Change, SitePlan
from .._plan.kept import left_notes
from .._plan.objects_alone import is_alone
from .._plan.scope import scope_of
from .._roles.cluster_role import paths
from .._runtime.files import write_file
from .._runtime.vault import plain_content
from .approval import compare_plans, parse_plan
from .markdown import markdown
from .table import object_names
from .unlisted import unlisted_objects

MAX_PLAN_MIB = 100
GUARDS = ("site_approved_plan", "site_fail_on_changes")
ADD_ENTRY = "Add an entry for each: its definition to keep it, or `{name: NAME, state: absent}` to remove it (null for a label or key)."
ROLES_OF_SWARM = {"networks": "networks", "services": "services", "secrets": "services", "configs": "services"}


@dataclass(frozen=True)
class Review:
    """What the variables ask for. `approved` is the content of the approved plan."""

    path: str = ""
    markdown_path: str = ""
    fail_on_changes: bool = False
    approved_path: str = ""
    approved: Json | None = None


def read_review(run: Run, path: str) -> Review:
    """Return what the variables ask for. Raises SwarmError for a misspelled or empty guard, which would apply a plan without a review."""
    raw = run.own.raw
    # the task gives the value of site_plan_path
    specs = {name: spec for name, spec in playbook_variables("site").items() if name in raw and name != "site_plan_path"}
    parsed = {name: parse_variable(name, raw[name], run.own.template, spec) for name, spec in specs.items()}
    problems = list(_misspelled(raw))
    for variable in parsed.values():
        problems += variable.problems
    values = {name: variable.value for name, variable in parsed.items()}
    review = Review(path, values.get("site_plan_markdown_path") or "", bool(values.get("site_fail_on_changes")))
    if problems:
        raise SwarmError("\n".join(problems))
    if "site_approved_plan" not in values:
        return review
    file = values["site_approved_plan"]
    if not file:
        raise SwarmError("site_approved_plan is empty. Set the file of the reviewed plan, or remove the variable to apply without one.")
    if _real(file) in map(_real, (review.path, review.markdown_path)):
        raise SwarmError(f"site_approved_plan: the new plan would overwrite {file}, and then count as approved. Write it to another file.")
    try:
        content = _read_plan(file)
    except OSError as error:
        raise SwarmError(f"site_approved_plan: cannot read {file}: {error.strerror}.") from None
    return replace(review, approved_path=file, approved=parse_plan(content, f"site_approved_plan: {file}"))


def _read_plan(path: str) -> bytes:
    """Return the content of a saved plan. Raises OSError or SwarmError."""
    with Path(path).expanduser().open("rb") as file:
        content = file.read(MAX_PLAN_MIB * 2**20 + 1)
    if len(content) > MAX_PLAN_MIB * 2**20:
        raise OSError(errno.EFBIG, f"The file is larger than {MAX_PLAN_MIB} MiB. Use the file that site_plan_path has written")
    return plain_content(content, f"site_approved_plan: {path}")


def _misspelled(raw: Mapping[str, object]) -> Iterator[str]:
    for name in raw:
        if name.startswith("site") and name not in GUARDS:
            yield from (f"{name}: unknown variable. Did you mean {meant}?" for meant in difflib.get_close_matches(name, GUARDS, 1, 0.9))


def _real(path: str) -> str:
    return os.path.realpath(os.path.expanduser(path))


def compared_kinds(run: Run) -> list[str]:
    """Return the kinds of objects of which the plan of this host has all entries of the inventory.

    Stacks can have each kind of the swarm.
    """
    if run.selection:
        return []
    roles = ROLES_OF_SWARM if run.host == run.live_manager and run.selects("stacks") else {}
    # its services show a stack that has lost its entry
    roles = {**roles, "services": "stacks"} if roles else roles
    return [kind for kind, role in {**roles, "containers": "containers"}.items() if run.selects(role)]


def reviewed_plan(run: Run) -> SitePlan:
    """Return the plan, and what it does not cover. With a mistake in the inventory, its entries can be incomplete."""
    plan = whole_plan(run)
    if run.selection:
        plan = replace(plan, subject=str(run.selection.get("subject", "")))
    elif is_alone(run):
        plan = replace(plan, hosts=len(run.targeted))
    else:
        plan = replace(plan, unplanned=tuple(host for host in run.targeted if host not in run.active))
    plan = replace(plan, changes=tuple(_with_variables(run, plan.changes)))
    closed = paths.judge_paths(run)
    plan = replace(plan, problems=(*plan.problems, *closed["problems"]), warnings=(*plan.warnings, *closed["warnings"]))
    plan = _without_renewals(run, replace(plan, scope=scope_of(run, plan)))
    if plan.problems:
        return plan
    return replace(plan, unlisted=tuple(unlisted_objects(run)), notes=(*plan.notes, *left_notes(run)))


def _without_renewals(run: Run, plan: SitePlan) -> SitePlan:
    """Leave new registry credentials out of a search for drift. Some registries give another token at each login."""
    changes = tuple(change for change in plan.changes if not change.only_credentials)
    # the task reports a variable that is not valid
    with suppress(SwarmError):
        if changes != plan.changes and read_review(run, "").fail_on_changes:
            return replace(plan, changes=changes)
    return plan


def _with_variables(run: Run, changes: Sequence[Change]) -> Iterator[Change]:
    """Yield the changes, each with the variables of its role that differ from their default, such as "services_wait_timeout=60"."""
    switches = {name: spec for name, spec in role_variables().items() if is_switch(spec)}

    @functools.cache
    def options(host: str, role: str) -> list[str]:
        own = run.site[(run.hosts.manager or run.host) if host == SWARM else host]
        values = {name: own.value(name) for name in switches if name.startswith(f"{role}_") and own.source(name)}
        return [option_text(name, value) for name, value in values.items() if value != switches[name].get("default")]

    for change in changes:
        roles = {change.role}
        if change.action in ("restart", "replace", "repair") and change.where != (SWARM,):
            # this role does the restarts for the others
            roles.add("maintenance")
        found = {option for host in change.where for role in roles for option in options(host, role)}
        yield replace(change, options=sorted({*change.options, *found}))


def write_plan(review: Review, plan: SitePlan, diffs: Sequence[Json], status: str = "", outcome: str = NOT_APPLIED) -> None:
    """Write the files that were asked for. Raises SwarmError, before the JSON can tell a script that all is well."""
    if review.markdown_path:
        write_file(review.markdown_path, markdown(plan, diffs), "the plan")
    if review.path:
        _write_json(review.path, {**plan.shown(), "status": status or plan.status}, outcome)


def record_applied(path: str) -> None:
    """Add to the JSON of a plan that the run has applied it. Raises SwarmError."""
    if not os.path.isfile(os.path.expanduser(path)):
        # a pipe has passed the plan on
        return
    try:
        document = json.loads(_read_plan(path))
    except (OSError, ValueError) as error:
        raise SwarmError(f"The plan was applied, but {path} cannot be read to record this: {error}.") from None
    _write_json(path, document, APPLIED)


def _write_json(path: str, document: Json, outcome: str) -> None:
    # an applied plan had no problems, so its only error is a host without a plan
    status = "unreachable" if outcome == APPLIED and document["unplanned"] else document["status"]
    write_file(path, json.dumps({**document, "status": status, "outcome": outcome}, indent=2) + "\n", "the plan")


@dataclass(frozen=True)
class Gate:
    """Whether a run may apply its plan. With a `refusal`, the run ends. `status` replaces the one of the plan."""

    refusal: str = ""
    status: str = ""
    note: str = ""


def judge(review: Review, plan: SitePlan) -> Gate:
    """Return whether the run can continue with a plan that has no problems."""
    gate = Gate()
    if review.approved is not None:
        differences = compare_plans(review.approved, plan)
        if differences:
            first = f"Stale plan: the new plan differs from {review.approved_path}. Nothing was changed. Review a new plan."
            return Gate("\n".join([first, *(f"  - {text}" for text in differences)]), "stale")
        if plan.assumed and plan.changes:
            reason = "Docker does not answer on the managers, so the plan lacks the changes of the swarm"
            return Gate(f"site_approved_plan: {reason}. Nothing was changed. Start Docker, and review a new plan.", "error")
        gate = Gate(note=f"The plan equals {review.approved_path}.")
    if review.fail_on_changes and plan.unplanned:
        return Gate(f"{', '.join(plan.unplanned)}: unreachable or failed, so the plan is incomplete. Nothing was changed.")
    if review.fail_on_changes and plan.changes:
        return Gate("Drift: the plan has changes, and site_fail_on_changes is true. Nothing was changed.")
    if review.fail_on_changes and plan.without_entry:
        return Gate(f"Drift: the inventory lacks {object_names(plan.without_entry)}, and site_fail_on_changes is true. {ADD_ENTRY}")
    return gate
