# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The module `_preflight_host`. The plan of a new host runs it, too."""

from __future__ import annotations

from typing import Any

from ..._base.core.table import Json
from .peers import peer_options
from .read_requirements import read_requirements
from .send_test_packets import exchange_with_firewall


def options() -> Json:
    """Return the argument spec."""
    return {
        "own": {"type": "str", "required": True},
        "peers": {"type": "list", "elements": "dict", "required": True, "options": peer_options()},
        "data_path_port": {"type": "int", "default": 4789},
        "encrypted": {"type": "bool", "default": False},
        "seconds": {"type": "int", "default": 60},
        "reference_clock": {"type": "float"},
    }


def examine_host(module: Any) -> Json:
    """Return the `facts`. The clock comes first, since the wait for the other hosts would count as a difference."""
    return {"facts": {**read_requirements(module.params), **exchange_with_firewall(module.params)}}
