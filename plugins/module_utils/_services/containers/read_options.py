# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The argument spec of the module `containers`."""

from __future__ import annotations

from typing import Any

from ..._base.core.table import argument_spec
from ..._base.engine import client
from ..._networks.attachments.read import network_options
from ..registries.registry import registry_options
from .model import CONTAINER, STATES


def options() -> dict[str, Any]:
    """Return the argument spec of the module."""
    suboptions: dict[str, Any] = {
        **client.named_item(),
        "state": {"type": "str", "choices": list(STATES), "default": "present"},
        "recreate": {"type": "bool", "default": False},
        "exact": {"type": "bool"},
        "_defined_by": {"type": "str"},
        **argument_spec(CONTAINER),
    }
    return {
        **client.argument_spec(),
        **client.wait_option(),
        **network_options(),
        "containers": {"type": "list", "elements": "dict", "required": True, "options": suboptions},
        "registries": {"type": "list", "elements": "dict", "default": [], "options": registry_options()},
    }
