# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_deploy`. Each of its three jobs imports only its own code."""

from __future__ import annotations

from collections.abc import Mapping
from functools import partial
from typing import Any

from ansible.module_utils.common.arg_spec import ArgumentSpecValidator

from .._core.lock_holder import OPTION, run_option
from .._core.table import Json
from .._engine.client import SOCKET
from .._engine.plain import reading_engine

LOCAL_ENGINE = {"docker_host": SOCKET, "timeout": 60}


def deploy_options() -> Json:
    """Return the argument spec."""
    return {
        "read": {"type": "dict"},
        "unlock": {"type": "bool"},
        "plans": {"type": "list", "elements": "dict", "default": []},
        "_unlisted": {"type": "list", "elements": "str", "default": []},
        **run_option(),
    }


def serve_deploy(params: Mapping[str, Any]) -> Mapping[str, Any]:
    """Read this host, release the locks, or plan. Returns the values of the module."""
    if params["read"]:
        from .._swarm.read_info import info_options, read_info

        with_defaults = ArgumentSpecValidator(info_options()).validate(params["read"])
        return read_info(with_defaults.validated_parameters)
    if params["unlock"]:
        from .apply_queue import unlock

        unlock(reading_engine(LOCAL_ENGINE), params[OPTION])
        return {}
    return _plan(params)


def _plan(params: Mapping[str, Any]) -> Json:
    """Return the plans of this host. With the option `_run`, the deploy takes its locks for them."""
    from .apply_queue import plan_in_turn
    from .read_plans import deploy_module, plan_entries
    from .read_unlisted import with_unlisted

    entries = params["plans"]
    plan = partial(plan_entries, entries, deploy_module)
    if not params[OPTION]:
        return with_unlisted(plan(), entries, params["_unlisted"])
    result = plan_in_turn(reading_engine(LOCAL_ENGINE), params[OPTION], plan)
    if "plans" in result:
        result.update(with_unlisted(result["plans"], entries, params["_unlisted"]))
    return result
