# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The approved plan and the drift gate in a play of the user.

A role has no plan of the site to compare. So with either variable, it changes nothing, and fails if it has changes.
"""

from dataclasses import dataclass

from ...module_utils._base.core.errors import SwarmError
from ...module_utils._base.core.table import Json
from .._model.run import SWARM_ROLES, Run
from .._plan.phases import PHASES
from .._review.gates import read_review

CHANGING_ROLES = {phase.role for phase in PHASES} - {"live_manager"}
ONLY_OUR_MODULES = (*SWARM_ROLES, "attachments", "containers", "volumes")
"""The other roles also install packages or restart Docker, which only `--check` prevents."""
PLAYBOOKS = "the playbook site, stack or service"
DRIFT = "Drift: {subject} has changes, and site_fail_on_changes is true. It has changed nothing."
UNAPPROVED = (
    "site_approved_plan: {subject} has changes, and cannot compare them with a plan. "
    f"It has changed nothing. Apply the plan with {PLAYBOOKS}, or remove the variable."
)


@dataclass(frozen=True)
class RoleGate:
    """With a `problem`, the role does not start. With a `refusal`, its modules only plan."""

    problem: str = ""
    refusal: str = ""
    warning: str = ""

    def judge(self, result: Json) -> Json:
        """Return the result of a module, as a failure if it has changes that the gate forbids."""
        if not self.refusal or result.get("failed") or not result.get("changed"):
            return result
        lines = [self.refusal, *(f"  - {step['description']}" for step in result.get("steps", ()))]
        return {"failed": True, "changed": False, "msg": "\n".join(lines)}


def read_gate(run: Run) -> RoleGate:
    """Return what the variables of a review mean for the role of a task."""
    if not run.own_play or run.own_play.role not in CHANGING_ROLES:
        return RoleGate()
    if not any(name.startswith("site") for name in run.own.raw):
        return RoleGate()
    role = run.own_play.role
    try:
        review = read_review(run, run.own.text("site_plan_path"))
    except SwarmError as error:
        return RoleGate(problem=f"{error} Nothing was changed.")
    warning = ""
    if path := review.path or review.markdown_path:
        warning = f"{path}: the roles write no plan to this file. Review them with --check --diff, or use {PLAYBOOKS}."
    if review.fail_on_changes:
        variable, refusal = "site_fail_on_changes", DRIFT
    elif review.approved_path:
        variable, refusal = "site_approved_plan", UNAPPROVED
    else:
        return RoleGate(warning=warning)
    if role in ONLY_OUR_MODULES or run.check_mode:
        return RoleGate(refusal=refusal.format(subject=f"the role {role}"), warning=warning)
    reason = f"the role {role} cannot plan without --check, so it has changed nothing"
    return RoleGate(problem=f"{variable}: {reason}. Add --check, or use the playbook site.")


def read_module_gate(run: Run, module: str) -> RoleGate:
    """Return what they mean for a user's task with one of our modules. The `warning` is for a change."""
    try:
        review = read_review(run, "")
    except SwarmError as error:
        return RoleGate(problem=str(error))
    if review.fail_on_changes:
        return RoleGate(refusal=DRIFT.format(subject=f"the module {module}"))
    # a playbook can import site with its approved plan, and add tasks of its own
    if review.approved_path:
        return RoleGate(warning=f"site_approved_plan does not cover the changes of a task with the module {module}.")
    return RoleGate()
