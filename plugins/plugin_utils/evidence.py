# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The results of the module `evidence`, for the action plugins that compare all hosts."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

VARIABLE = "doctor_evidence"


def all_evidence(variables: Mapping[str, Any]) -> dict[str, Mapping[str, Any]]:
    """The evidence of each host in the play, or the error of the module there."""
    return {host: _evidence(variables["hostvars"].raw_get(host)) for host in variables["ansible_play_hosts_all"]}


def _evidence(variables: Mapping[str, Any]) -> Mapping[str, Any]:
    result: Mapping[str, Any] = variables.get(VARIABLE) or {}
    found: Mapping[str, Any] = result.get("evidence") or {}
    error = " ".join(str(result.get("msg") or "an earlier task failed").split())
    return found or {"error": error, "unreachable": bool(result.get("unreachable")), "address": str(variables.get("ansible_host") or "")}
