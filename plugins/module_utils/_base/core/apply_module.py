# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The class of all modules, and the run of one that only reads. Such a module needs no plans and no locks."""

from __future__ import annotations

import functools
from collections.abc import Mapping
from typing import Any, Callable

from ansible.module_utils import basic

from . import sensitive
from .context import OPTION, Context, split
from .errors import Naming, SwarmError
from .private import hide
from .read_inventory import set_hosts
from .sensitive_results import MODULES, censored, logged_options, with_censored_messages
from .venv import use_venv
from .waiting import despite_elections


class AnsibleModule(basic.AnsibleModule):
    """Ansible's module class. It hides possible credentials in the journal and in the return values."""

    params: dict[str, Any]
    _plugin = ""

    def __init__(self, *positional: Any, **named: Any) -> None:
        use_venv()
        self._context: dict[str, Any] = {}
        super().__init__(*positional, **named)
        self.params.update(self._context)

    def _load_params(self) -> None:
        """Take the context out, before Ansible validates and logs the options."""
        super()._load_params()
        self._context = self.params.pop(OPTION, {})
        context = Context.of(self._context)
        set_hosts(context.inventory)
        Naming.by_name = context.by_name
        sensitive.KNOWN.update(context.sensitive)
        self._plugin = str(self.params.get("_ansible_module_name", "")).rpartition(".")[2]

    def exit_json(self, **result: Any) -> None:
        """End the module."""
        super().exit_json(**self._returned(result))

    def fail_json(self, msg: str, **result: Any) -> None:
        """End the module with an error. Ansible also calls this for invalid options."""
        super().fail_json(**self._returned({**result, "msg": msg}))

    def warn(self, warning: str, **more: Any) -> None:
        """Add a warning to the result."""
        super().warn(sensitive.without_secrets(str(warning)), **more)

    def log(self, msg: str, log_args: Any = None) -> None:
        """Write to the journal."""
        super().log(sensitive.without_secrets(msg), log_args)

    def _returned(self, result: Mapping[str, Any]) -> dict[str, Any]:
        censor = censored if self._plugin in MODULES else with_censored_messages
        options, _context = split(self.params)
        shown: dict[str, Any] = censor(hide({"invocation": {"module_args": options}, **result}))
        return shown

    def _log_invocation(self) -> None:
        """Write the options of the module to the journal, as Ansible does for each module."""
        given, self.params = self.params, logged_options(hide(self.params))
        super()._log_invocation()
        self.params = given


def run_reading(module: Any, read: Callable[[Any], Mapping[str, Any]]) -> None:
    """Run a module that only reads. `read` gives its return values."""
    try:
        values = despite_elections(functools.partial(read, module))
    except SwarmError as error:
        module.fail_json(msg=str(error))
        return
    module.exit_json(changed=False, **values)
