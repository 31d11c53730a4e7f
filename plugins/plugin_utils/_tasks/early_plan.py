# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""New hosts exchange their test packets in the module run of their plan.

Only these packets show the MTU of the routes between new hosts. If one is smaller than its interface, the manager plans the swarm again.
"""

from collections.abc import Mapping
from typing import Any

from ...module_utils._base.core.table import Json
from ...module_utils._base.core.waiting import look_until
from .._model.run import Run
from .._results.common import LIVE_MANAGER_HOSTS, SITE_HOST_PLAN, SITE_PHASE
from .._results.diagnosis import PREFLIGHT_HOST
from .._roles.networks_role.addresses import host_addresses
from .._roles.preflight_role.tasks import WITH_PLAN, exchange_test_packets
from .._runtime.output import recall, remember
from .planning import plan_host
from .task import current_run

READY_SECONDS = 600


def plan_with_test_packets(action: Any, variables: Mapping[str, Any]) -> Json:
    """Return the plans of the host, and register the result of its test packets."""
    run = current_run(action, variables)
    ready = f"ready-{variables['role_uuid']}"

    def test_packets() -> Json:
        # The hosts wait only so long for each other's packets, but lookups or a large inventory can keep one task busy for minutes.
        remember(ready, [run.host])
        look_until(lambda: recall(ready), (run.reports.keys() & run.active).issubset, READY_SECONDS, pause=0.05)
        return exchange_test_packets(run)

    # the task is in an included file, but its plan is no phase
    outside = {name: value for name, value in variables.items() if name != SITE_PHASE.name}
    try:
        result = plan_host(action, outside, test_packets)
    finally:
        # no host waits for a task that has failed
        remember(ready, [run.host])
    if result.get("failed"):
        return result
    action.register_host_variables({PREFLIGHT_HOST.name: result.pop("_tested")})
    return {**result, "_underlay": _underlay(current_run(action, outside, planning=True))}


def plan_once(action: Any, variables: Mapping[str, Any]) -> Json:
    """Return the plans of the host. Those that came with its test packets count if they had the right MTUs."""
    if WITH_PLAN in LIVE_MANAGER_HOSTS.of(variables).get("before_plan", ()):
        early = SITE_HOST_PLAN.of(variables)
        if early.get("_underlay") == _underlay(current_run(action, variables, planning=True)):
            return dict(early)
    return plan_host(action, variables)


def _underlay(run: Run) -> list[Json]:
    underlay: list[Json] = host_addresses(run)["underlay"] if run.host == run.hosts.manager else []
    return underlay
