# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plans that the hosts of a run have returned."""

from .._model.run import Run
from .._results.common import SITE_HOST_PLAN, STACKS_PLAN, HostPlan
from .._results.objects import STACKS_HOSTS


def host_results(run: Run) -> dict[str, HostPlan]:
    """Return the results of host_plan by host."""
    found = {name: run.site[name].result(SITE_HOST_PLAN) for name in run.active}
    if not run.selection:
        return found
    results = {}
    if run.result(STACKS_HOSTS)["all"]:
        results = {name: result for name, result in found.items() if "plans" in result}
    results[run.live_manager] = run.result(STACKS_PLAN)
    return results
