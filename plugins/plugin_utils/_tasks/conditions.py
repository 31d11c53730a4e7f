# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Whether a host of another batch of `serial` runs the role of a task. Ansible evaluates `when` only in the batch of each host."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible.errors import AnsibleError
from ansible.template import Templar

from .._runtime.ansible_internals import COLLECTION, host_variables, role_of


def _conditions(task: Any) -> list[Any]:
    """Return the conditions of the includes that lead to our role, the outermost first. Each has those of its blocks and imports."""
    conditions: list[Any] = []
    include = task.get_first_parent_include()
    while include is not None:
        if role_of(include)[0].startswith(COLLECTION):
            # of our own includes, only the outermost has the user's conditions
            conditions = []
        conditions = [*include.when, *conditions]
        include = include.get_first_parent_include()
    return conditions


def meets_conditions(task: Any, host: str, variables: Mapping[str, Any]) -> bool:
    """Return whether all conditions are true for a host. One that needs a fact or a result that the host lacks counts as false."""
    conditions = _conditions(task)
    if not conditions:
        return True
    templar = Templar(task.get_loader(), dict(host_variables(task, host, variables)))
    try:
        return all(map(templar.evaluate_conditional, conditions))
    except AnsibleError:
        return False
