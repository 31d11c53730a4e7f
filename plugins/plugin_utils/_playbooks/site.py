# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The result of the playbook site, and of those that deploy a part of it."""

from ...module_utils._base.core.wording import list_names
from .._model.run import Run
from .._model.tasks import VERIFY, Outcome, last_lines, next_command
from .._results.common import SITE_PLAN
from .._roles.firewall_role.outdated_nodes import missed_changes, missed_lines
from .._runtime.output import FAULTS, recall


@last_lines()
def site_outcome(run: Run) -> Outcome:
    """Say whether the plan was applied, and which hosts it has missed."""
    plan = run.result(SITE_PLAN)
    missed = missed_changes(run)
    behind = list(dict.fromkeys([*missed, *plan["_unplanned"]]))
    following = [VERIFY] if run.own.is_whole else []
    if behind:
        following.insert(0, next_command(f"Update {list_names(behind)} as soon as possible", "site"))
    result, *uncovered = plan["_done"]
    if faults := len(set(recall(FAULTS))):
        result = f"Not complete: {faults} {'fault remains' if faults == 1 else 'faults remain'} after the plan."
    done = [" ".join([result, *uncovered]), *plan.get("_notes", ())]
    return Outcome(done, [*missed_lines(missed), *plan.get("_open_ports", ())], [*plan.get("_removals", ()), *following])
