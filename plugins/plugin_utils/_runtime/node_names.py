# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Lets the messages of our modules call each node by its name in the inventory, and each entry by its name and not by its position."""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from typing import Any

from ...module_utils._base.core.errors import Naming
from ...module_utils._base.core.node_names import OPTION
from .._results.common import LIVE_MANAGER_HOSTS
from .ansible_internals import COLLECTION, modules_run_by


@contextmanager
def entries_by_name() -> Iterator[None]:
    """Let the parsers and planners on the controller call an entry by its name."""
    before, Naming.by_name = Naming.by_name, True
    try:
        yield
    finally:
        Naming.by_name = before


@contextmanager
def with_names(action: Any, of_nodes: bool) -> Iterator[None]:
    """Let an action plugin, and each module of the collection that it runs, use the names of entries, and those `of_nodes`."""
    execute = action._execute_module

    def execute_with_names(module_name: str | None = None, module_args: Any = None, **options: Any) -> Any:
        if (module_name or action._task.action).startswith(COLLECTION):
            given = action._task.args if module_args is None else module_args
            module_args = {**given, "_by_name": True}
            if hosts := of_nodes and _identities(options.get("task_vars") or {}):
                module_args[OPTION] = hosts
        return execute(module_name, module_args, **options)

    with entries_by_name(), modules_run_by(action, execute_with_names):
        yield


def _identities(variables: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return the field `identities` of `Hosts`. It is empty until the run has compared the hosts."""
    compared = LIVE_MANAGER_HOSTS.of(variables)
    identities: Mapping[str, Any] = compared.get("hosts", {}).get("identities", {})
    return identities
