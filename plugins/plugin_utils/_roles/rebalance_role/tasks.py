# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The tasks of the playbook rebalance."""

from ..._model.run import Run
from ..._model.tasks import Outcome, last_lines
from ..._results.operations import REBALANCE_RESULT


@last_lines()
def rebalance_outcome(run: Run) -> Outcome:
    """Say whether tasks were moved."""
    return Outcome(["Moved the tasks as shown above." if run.result(REBALANCE_RESULT)["changed"] else "No task was moved."])
