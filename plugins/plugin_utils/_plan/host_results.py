# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plans that the hosts of a run have returned."""

from dataclasses import replace

from .._model.run import Run
from .._results.common import SITE_HOST_PLAN, SITE_PLAN, STACKS_PLAN, HostPlan
from .._results.objects import STACKS_HOSTS


def host_results(run: Run) -> dict[str, HostPlan]:
    """Return the plans of each host."""
    found = {name: run.site[name].result(SITE_HOST_PLAN) for name in run.active}
    if not run.selection:
        return found
    results = {}
    if run.result(STACKS_HOSTS)["all"]:
        results = {name: result for name, result in found.items() if "plans" in result}
    results[run.live_manager] = run.result(STACKS_PLAN)
    return results


def rescued_before_plan(run: Run) -> list[str]:
    """Return the hosts that have failed to plan, and that a `rescue` keeps in the play."""
    return [host for host in run.active if "plans" not in run.site[host].result(SITE_HOST_PLAN)]


def without_rescued(run: Run) -> Run:
    """Return the run at the end of its plan. Below a `rescue`, Ansible still lists the hosts that have failed as active."""
    call = run.result(SITE_PLAN).get("_call")
    if not call:
        return run
    return replace(run, active=[host for host in run.active if run.site[host].text("__site_completed") == call])
