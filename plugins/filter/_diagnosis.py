# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The private filters of the roles mend and verify."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _diagnosis
short_description: "Internal: A decision of the roles mend and verify"
version_added: 1.1.0
author: The meshwork.swarm contributors (@meshwork)
description: Private. It can change in any release.
"""

from collections.abc import Callable
from typing import Any

from ansible_collections.meshwork.swarm.plugins.plugin_utils._doctor.mend import mend_state
from ansible_collections.meshwork.swarm.plugins.plugin_utils._site.answers import limited_ports
from ansible_collections.meshwork.swarm.plugins.plugin_utils._verify.report import message


class FilterModule:
    """The filters of this file."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Filters by name."""
        return {"_mend_state": mend_state, "_limited_ports": limited_ports, "_verify_message": message}
