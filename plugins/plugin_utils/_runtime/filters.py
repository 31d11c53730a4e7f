# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the released filters have in common: their errors and their class for Ansible."""

from __future__ import annotations

import functools
from collections.abc import Callable
from typing import Any

from ansible.errors import AnsibleFilterError

from ...module_utils._base.core.errors import SwarmError

Filter = Callable[..., Any]


def plumbing(source: str = "") -> Callable[[Filter], Filter]:
    """Decorate a filter, so that it raises the errors of Ansible. `source` names the modules that give its input."""
    wrong_input = (KeyError, TypeError, ValueError) if source else ()

    def decorate(function: Filter) -> Filter:
        name = function.__name__

        @functools.wraps(function)
        def call(value: Any, /, *positional: Any, **named: Any) -> Any:
            try:
                return function(value, *positional, **named)
            except SwarmError as error:
                raise AnsibleFilterError(f"{name}: {error}") from error
            except wrong_input as error:
                raise AnsibleFilterError(f"{name}: the input is not a result of {source}: {error!r}") from error

        return call

    return decorate


def filter_module(function: Filter) -> type:
    """Return the class by which Ansible finds a filter."""
    return type("FilterModule", (), {"filters": lambda _self: {function.__name__: function}, "__module__": function.__module__})
