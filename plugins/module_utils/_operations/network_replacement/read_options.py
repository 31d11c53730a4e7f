# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The argument spec of the module `networks`."""

from __future__ import annotations

from typing import Any

from ..._base.core.table import argument_spec
from ..._base.engine import client
from ..._networks.definitions.model import NETWORK, POLICY


def options() -> dict[str, Any]:
    """Return the argument spec of the module."""
    suboptions: dict[str, Any] = {**client.named_item(), **argument_spec((*NETWORK, *POLICY))}
    return {
        **client.argument_spec(),
        **client.wait_option(),
        **client.host_address_options(),
        "scope": {"type": "str", "choices": ["swarm", "local"], "default": "swarm"},
        "networks": {"type": "list", "elements": "dict", "required": True, "options": suboptions},
        "exclusive": {"type": "bool", "default": False},
        "allow_interruption": {"type": "bool"},
        "services_updated_earlier": {"type": "list", "elements": "str", "default": []},
        "planned_services": {"type": "dict", "default": {}},
    }
