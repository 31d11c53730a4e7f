# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs a module inside of another one. A module run costs a second or two, and each kind of module another one."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from ansible.module_utils.secrets import register_secrets

from .._base.core import apply_module, reconcile
from .._base.core.context import split
from .._base.core.table import Document, Json
from .._base.core.work import Module


class OuterModule(apply_module.AnsibleModule):
    """A module whose options are those of other modules. Only these know which of them are secrets."""

    def _log_invocation(self) -> None:
        """Write nothing to the journal."""


class _Ended(Exception):
    def __init__(self, outcome: Json) -> None:
        super().__init__()
        self.outcome = outcome


class InnerModule(apply_module.AnsibleModule):
    """A module that gets its options from the outer one. It raises _Ended with its result, and the process continues."""

    def __init__(self, name: str, spec: Mapping[str, Any], options: Document) -> None:
        self._plugin = name
        self._given = {**options, "_ansible_module_name": f"meshwork.swarm.{name}"}
        super().__init__(argument_spec=dict(spec), supports_check_mode=True)

    def _load_params(self) -> None:
        self.params, self._context = split(self._given)

    def exit_json(self, **result: Any) -> None:
        """End this module."""
        raise self._ended(result)

    def fail_json(self, msg: str, **result: Any) -> None:
        """End this module with an error."""
        raise self._ended({**result, "failed": True, "msg": msg})

    def _ended(self, result: Document) -> _Ended:
        outcome = self._returned(result)
        del outcome["invocation"]
        # the result stays whole, also if a password is part of the name of a service
        register_secrets(self.no_log_values)
        return _Ended(outcome)


def run_inner(name: str, module: Module, options: Document, outer: Any) -> Json:
    """Return the result of a module that changes something."""
    spec, build = module
    inherited = {"_ansible_check_mode": outer.check_mode, "_ansible_no_log": outer.no_log}
    return _outcome_of(lambda: reconcile.run(InnerModule(name, spec, {**options, **inherited}), build))


def read_inner(name: str, spec: Mapping[str, Any], options: Document, read: Callable[[Any], Mapping[str, Any]]) -> Json:
    """Return the result of a module that only reads. Its options stay out of the journal, since checks have headers."""
    return _outcome_of(lambda: apply_module.run_reading(InnerModule(name, spec, {**options, "_ansible_no_log": True}), read))


def _outcome_of(start: Callable[[], None]) -> Json:
    """Return the result with which an InnerModule ends."""
    outcome: Json = {}
    try:
        start()
    except _Ended as ended:
        outcome = ended.outcome
    return outcome
