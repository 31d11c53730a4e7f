# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Confirms a change of the firewall over a new SSH connection, in the task that has made it.

A separate task would be too late: it starts after the slowest host, and the first host could have restored its previous rules by then.
"""

import uuid
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from typing import Any

from ...module_utils._base.core.table import Json
from ...module_utils._firewall.apply_rollback import CONFIRM, CONFIRM_COMMAND
from .._runtime.this_run import this_run

MODULE = "meshwork.swarm.firewall"
NEW_CONNECTION = "-o ControlMaster=no -o ControlPath=none"
"""Arguments for ssh to open a connection of its own. ssh uses the first value of each option."""


def with_own_process(action: Any, variables: Json) -> Json:
    """Return the variables for the module. The time for the confirmation begins when its process ends, and Mitogen would keep that."""
    return variables if _is_openssh(action) else {**variables, "mitogen_task_isolation": "fork"}


def confirmed(action: Any, variables: Json, result: Json) -> Json:
    """Return the result of the module after its confirmation. It has failed if that failed. Raises the errors of the connection."""
    # A rollback would not restore the rules of Docker, and would delay their repair.
    is_applied = not result.get("failed") or bool(result.get("lost_docker_rules"))
    if not result.get("confirmation_pending") or action._task.check_mode or not is_applied:
        return result
    with _new_connection(action):
        return merge(result, _confirm(action, variables))


def _confirm(action: Any, variables: Json) -> Json:
    """Cancel the rollback. If that fails, the module reports the reason."""
    if action._low_level_execute_command(CONFIRM_COMMAND)["rc"] == 0:
        return {"steps": [CONFIRM.shown()]}
    options = {"state": "confirmed", **this_run(action, variables)}
    confirmation: Json = action._execute_module(MODULE, options, task_vars=variables, wrap_async=False)
    return confirmation


def _is_openssh(action: Any) -> bool:
    """Return whether each command starts ssh. Mitogen has the same options and transport, but stays connected, as libssh does."""
    return any(plugin.__module__.rpartition(".")[2] == "ssh" for plugin in type(action._connection).__mro__)


@contextmanager
def _new_connection(action: Any) -> Iterator[None]:
    """Use a new connection inside the block. An established one can still work although the rules block new ones."""
    connection = action._connection
    try:
        arguments = connection.get_option("ssh_args") or ""
    except KeyError:
        connection.reset()
        yield
        return
    # Mitogen keeps a connection for each set of arguments, and its reset closes none for root with become. ssh ignores a second path.
    own = NEW_CONNECTION if _is_openssh(action) else f"{NEW_CONNECTION} -o ControlPath={uuid.uuid4().hex}"
    connection.set_option("ssh_args", f"{own} {arguments}".strip())
    try:
        if not _is_openssh(action):
            connection.reset()
        yield
    finally:
        connection.set_option("ssh_args", arguments)


def merge(result: Mapping[str, Any], confirmation: Mapping[str, Any]) -> Json:
    """Return the result of the change, with the steps or the error of the confirmation."""
    if not confirmation.get("failed"):
        steps = [*result.get("steps", ()), *confirmation.get("steps", ())]
        return {**result, "steps": steps, "confirmation_pending": False}
    return {**result, "failed": True, "msg": confirmation.get("msg", "The change of the firewall could not be confirmed.")}
