# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Applies the table of renames to filters."""

from __future__ import annotations

import functools
from collections.abc import Callable, Mapping
from typing import Any

from ansible.utils.display import Display

from ..module_utils._core.renames import renamed_options, with_old_results


def with_old_names(filters: Mapping[str, Callable[..., Any]]) -> dict[str, Callable[..., Any]]:
    """The filters of a FilterModule. They also accept their old arguments, and return their old keys."""
    return {name: _filter(name, function) for name, function in filters.items()}


def _filter(name: str, function: Callable[..., Any]) -> Callable[..., Any]:
    @functools.wraps(function)
    def call(value: Any, /, *positional: Any, **named: Any) -> Any:
        options, warnings = renamed_options(name, {"_input": value, **named})
        for warning in warnings:
            Display().warning(warning)
        return with_old_results(name, function(options.pop("_input"), *positional, **options))

    return call
