# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_deploy`. Each of its jobs imports only its own code."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import asdict
from functools import partial
from typing import Any

from ansible.module_utils.common.arg_spec import ArgumentSpecValidator

from .._base.core.context import Context, split
from .._base.core.table import Document, Json
from .._base.engine.plain import reading_engine
from .apply_modules import ask_early, run_modules
from .apply_plans import LOCAL_ENGINE, plan_options, serve_plans
from .model import Baseline, DeployReport, DeployRequest


def deploy_options() -> Json:
    """Return the argument spec."""
    return {
        "read": {"type": "dict"},
        "baseline": {"type": "dict"},
        "modules": {"type": "list", "elements": "dict", "default": []},
        "unlock": {"type": "bool"},
        **plan_options(),
    }


def serve_deploy(params: DeployRequest, module: Any) -> Mapping[str, Any]:
    """Read this host, plan, run other modules, or release the locks. Returns the values of the module."""
    if params["read"]:
        return _read(params["read"])
    if params["modules"]:
        return run_modules(params["modules"], Context.of(params).run, bool(params["unlock"]), module)
    if params["unlock"]:
        from .apply_queue import unlock

        unlock(reading_engine(LOCAL_ENGINE), Context.of(params).run)
        return {}
    return _plan(params)


def _read(options: Document) -> Json:
    """Return the report of this host, as the module `cluster_info` does."""
    from .._operations.swarm.read_info import info_options, read_info

    public, context = split(options)
    with_defaults = ArgumentSpecValidator(info_options()).validate(public)
    return dict(read_info({**with_defaults.validated_parameters, **context}))


def _plan(params: DeployRequest) -> DeployReport:
    """Return the plans, and the baseline if the run will compare with one."""
    from .read_plans import deploy_module, plan_entries

    result = serve_plans(params, partial(plan_entries, module_of=deploy_module))
    baseline = params["baseline"]
    if not baseline or "plans" not in result or any(plan["problems"] for plan in result["plans"].values()):
        return result
    has_steps = any(plan["steps"] for plan in result["plans"].values())
    if has_steps or baseline["without_steps"]:
        result["baseline"] = _take_baseline(baseline["request"], has_steps)
    return result


def _take_baseline(given: Document, has_steps: bool) -> Baseline | None:
    """Return the `check_results` with their `request`; None after an error."""
    from .._services.http_checks.check_results import CheckRequest

    request = CheckRequest.read(given)
    if not has_steps:
        request = request.without_changes()
    return ask_early(asdict(request))
