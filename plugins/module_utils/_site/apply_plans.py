# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options and the result that the modules `host_plan` and `_deploy` share."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence

from .._base.core.context import Context
from .._base.core.table import Json
from .._base.engine.client import SOCKET
from .._base.engine.plain import reading_engine
from .model import DeployReport, DeployRequest
from .read_unlisted import with_unlisted

LOCAL_ENGINE = {"docker_host": SOCKET, "timeout": 60}


def plan_options() -> Json:
    """Return the argument spec for the plans."""
    return {
        "plans": {"type": "list", "elements": "dict", "default": []},
    }


def serve_plans(params: DeployRequest, plan: Callable[[Sequence[Json]], Mapping[str, Json]]) -> DeployReport:
    """Return the plans of this host. With the option `_run`, a deploy takes its locks for them."""
    context = Context.of(params)
    entries = params["plans"]
    if not context.run:
        return with_unlisted(plan(entries), entries, context.unlisted)
    from .apply_queue import plan_in_turn

    result = plan_in_turn(reading_engine(LOCAL_ENGINE), context.run, lambda: plan(entries))
    if "plans" in result:
        result.update(with_unlisted(result["plans"], entries, context.unlisted))
    return result
