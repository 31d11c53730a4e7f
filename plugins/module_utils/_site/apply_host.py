# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_prepare`: the kernel settings and the firewall of a host in one module run."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from .._base.core.table import Json
from .._base.core.work import Module
from .._firewall import apply as firewall
from .._hosts.settings import apply as host
from .apply_inner import run_inner

MODULES: Mapping[str, Module] = {"host": (host.options(), host.build), "firewall": (firewall.options(), firewall.build)}


def prepare_options() -> Json:
    """Return the argument spec."""
    return {"modules": {"type": "list", "elements": "dict", "required": True}}


def prepare_host(calls: Sequence[Mapping[str, Any]], outer: Any) -> Json:
    """Run the modules in their order, until one fails. Returns their `outcomes`."""
    outcomes = []
    for call in calls:
        outcome = run_inner(call["name"], MODULES[call["name"]], call["options"], outer)
        outcomes.append(outcome)
        if outcome.get("failed"):
            break
    return {"outcomes": outcomes}
