# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The last lines of a playbook. `meshwork.swarm._show` prints them."""

from __future__ import annotations

from dataclasses import replace

from .._model.run import Run
from .._model.tasks import LastLines, Outcome
from .._plan.objects_alone import is_alone
from .._playbooks.site import site_outcome
from .._results.common import SITE_PLAN


def outcome_of(last: LastLines, run: Run) -> Outcome:
    """Return the outcome of a playbook. Ansible also reaches its last task if only some hosts have failed."""
    gone = [host for host in run.targeted if host not in run.active]
    planned = run.result(SITE_PLAN)["_planned"] if last is site_outcome else ()
    if run.selection or (last is site_outcome and is_alone(run)):
        # these runs leave out the hosts that they do not need
        gone = [host for host in gone if host in planned]
    failed = [host for host in gone if host in planned or "membership" in run.info_of(host)]
    unread = [host for host in gone if host not in failed]
    if failed:
        outcome = Outcome([f"Not complete: the run has failed on {', '.join(failed)}."], (), ["Correct the error above, and run again."])
    elif run.check_mode and not last.only_reads:
        outcome = Outcome(["Nothing was changed, because of --check."], (), ["To apply the plan, run again without --check."])
    else:
        outcome = last(run)
    if unread:
        return replace(outcome, omitted=[*outcome.omitted, f"{', '.join(unread)}, which Ansible could not read."])
    return outcome
