# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The values that a run without hosts and passwords cannot know. Each becomes a placeholder."""

import re
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any

from ansible import context
from ansible.parsing.vault import EncryptedString
from ansible.template import trust_as_template

from .._inventory.facts import OF_ALL_HOSTS, find_fact_use
from .._inventory.source import located, short_path, where
from .._inventory.template_names import templates_of
from .._inventory.templates import UNKNOWN
from .._runtime.ansible_internals import Unresolved, has_vault_password, read_locked_files_as_empty, with_replacements
from .._runtime.output import PLAYBOOKS
from .report import Report

VAULT_PREFIX = "vault_"
"""Ansible's convention for the variables of a vault."""
REST = f"{UNKNOWN}-rest"
"""The placeholder for the rest of a template, after a condition or a loop with an unknown value."""
LOCKED_FILES: set[str] = set()
"""The files of variables that no password of this run opens. The worker of a task inherits them."""
_REQUIRED = re.compile(r"""(?<![\w.])([a-zA-Z_]\w*)[\w.]*\s*\|\s*(?:ansible\.builtin\.)?(?:mandatory|(?:default|d)\(\s*(?:''|""|\{\}))""")
"""A variable whose absence a filter turns into an error or into an empty value."""


def is_only_playbook() -> bool:
    """Return whether the command line has only the playbook validate. Any other play needs the real variables."""
    own = PLAYBOOKS / "validate.yml"
    playbooks = context.CLIARGS["args"]
    return all(name == "meshwork.swarm.validate" or Path(name).resolve() == own for name in playbooks)


def skip_locked_files(loader: Any) -> None:
    """Let a DataLoader read a file that it cannot decrypt as an empty one. Ansible would stop before the first task."""
    read_locked_files_as_empty(loader, lambda path: LOCKED_FILES.add(short_path(path)))


def tolerant_template(templar: Any, variables: Mapping[str, Any], report: Report) -> Callable[[Any], Any]:
    """Return `Templar.template` for the variables of a host. It lists each placeholder as not checked."""
    required = _required_from_vault(variables)

    def placeholder(value: Unresolved) -> str | None:
        if value.is_rest:
            return REST
        if value.is_encrypted and str(value.template) in required:
            name = str(value.template)
            value = Unresolved(required[name], name, is_encrypted=False, is_rest=False)
        reason = _reason(value, variables)
        if not reason:
            return None
        message = located(where(value.template), reason)
        # the parser evaluates the variables of a template again, without a place
        if not any(listed.endswith(message) for listed in report.not_checked):
            report.skip(message)
        return UNKNOWN

    # unlike an undefined value, one that no password opens passes through `mandatory` and `default`
    locked = {name: EncryptedString(ciphertext=name) for name in required}
    return with_replacements(templar.copy_with_new_env(available_variables={**variables, **locked}), placeholder)


def _required_from_vault(variables: Mapping[str, Any]) -> dict[str, Any]:
    """Return the template for each undefined variable that a locked vault can have, and that a filter would take as missing."""
    found = {}
    for template in templates_of([value for name, value in variables.items() if name not in OF_ALL_HOSTS]):
        for name in _REQUIRED.findall(template):
            if name not in variables and (LOCKED_FILES or _is_of_vault(name)):
                found[name] = template
    return found


def _is_of_vault(name: str) -> bool:
    return name.startswith(VAULT_PREFIX) and (bool(LOCKED_FILES) or not has_vault_password())


def _reason(value: Unresolved, variables: Mapping[str, Any]) -> str:
    """Return why only a real run can know a value; "" if it is a mistake."""
    if value.is_encrypted:
        return "this value needs the vault password."
    if not value.undefined_name:
        return ""
    if _is_of_vault(value.undefined_name):
        return f"{value.undefined_name} needs the vault."
    if find_fact_use([trust_as_template(str(value.template))], variables).used:
        return "this value needs the facts of a host."
    if LOCKED_FILES:
        return f"{value.undefined_name} is undefined, unless an encrypted file has it."
    return ""
