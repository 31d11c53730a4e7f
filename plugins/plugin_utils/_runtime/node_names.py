# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Sends the hosts of the inventory to our modules, so that their messages call each node by its name in the inventory."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from typing import Any

from ...module_utils._base.core.node_names import OPTION
from .._results.common import LIVE_MANAGER_HOSTS
from .ansible_internals import COLLECTION, modules_run_by


@contextmanager
def with_node_names(action: Any) -> Iterator[None]:
    """Add the private option to each module of the collection that an action plugin runs."""
    execute = action._execute_module

    def execute_with_names(module_name: str | None = None, module_args: Any = None, **options: Any) -> Any:
        hosts = _identities(options.get("task_vars") or {})
        if hosts and (module_name or action._task.action).startswith(COLLECTION):
            given = action._task.args if module_args is None else module_args
            module_args = {**given, OPTION: hosts}
        return execute(module_name, module_args, **options)

    with modules_run_by(action, execute_with_names):
        yield


def _identities(variables: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return the field `identities` of `Hosts`. It is empty until the run has compared the hosts."""
    compared = LIVE_MANAGER_HOSTS.of(variables)
    identities: Mapping[str, Any] = compared.get("hosts", {}).get("identities", {})
    return identities
