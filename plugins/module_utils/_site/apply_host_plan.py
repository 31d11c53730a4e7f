# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_host_plan`."""

from __future__ import annotations

from .._base.core.errors import SwarmError
from .apply_plans import serve_plans
from .model import DeployReport, DeployRequest
from .read import plan_modules


def serve_host_plan(params: DeployRequest) -> DeployReport:
    """Return the plans of this host, after its test packets if it has any. Raises SwarmError."""
    if not params["test_packets"]:
        return serve_plans(params, plan_modules)
    from .._diagnosis.preflight.send_host_test import examine_host, options
    from .apply_inner import read_inner

    tested = read_inner("_preflight_host", options(), params["test_packets"], examine_host)
    if tested.get("failed"):
        raise SwarmError(tested["msg"])
    return {**serve_plans(params, plan_modules), "_tested": tested}
