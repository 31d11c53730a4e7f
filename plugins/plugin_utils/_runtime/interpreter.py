# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The Python of the inventory can be missing until the role engine has created its virtual environment. Until then, hosts are read with
the Python of the system."""

from collections.abc import Mapping
from typing import Any

from .._results.common import LIVE_MANAGER_INFO
from .this_run import keep_lock_here

FALLBACK = "_python"
"""In `live_manager_info`: the Python that read the host, if it was not that of the inventory."""


def execute_module(action: Any, module: str, options: Mapping[str, Any], variables: Mapping[str, Any], background: bool = False) -> Any:
    """Run a module that reads. Only one that may read a host `offline`, before the installation of Docker, tries a second Python."""

    def execute(python: str | None) -> Any:
        chosen = {**variables, "ansible_python_interpreter": python} if python else variables
        return action._execute_module(module, dict(options), task_vars=chosen, wrap_async=background)

    keep_lock_here(action, variables)
    if not options.get("offline"):
        if "gather" in options:
            return execute(None)
        info = LIVE_MANAGER_INFO.of(variables)
        return execute(info.get("_python"))
    result = execute(None)
    # without a Python, there is output, but no result
    if "module_stdout" not in result:
        return result
    system = action._templar.template(variables.get("engine_system_python", "/usr/bin/python3"))
    return {**execute(system), FALLBACK: system}
