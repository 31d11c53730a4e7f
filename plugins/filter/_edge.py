# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Private filters with the decisions of the role edge."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _edge
short_description: "Internal: A decision of the role edge"
version_added: 1.1.0
author: The meshwork.swarm contributors (@meshwork)
description: Private. It can change in any release.
"""

from collections.abc import Callable
from typing import Any

from ansible_collections.meshwork.swarm.plugins.plugin_utils._edge.role import plan_host, refusal, service_state


class FilterModule:
    """The filters of this file."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Filters by name."""
        return {"_edge_plan": plan_host, "_edge_refusal": refusal, "_edge_service_state": service_state}
