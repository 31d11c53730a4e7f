# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options of a stack in the inventory and in the module `stacks`."""

from __future__ import annotations

from typing import Any

from .unsupported import DANGEROUS, DANGEROUS_VALUES


def stack_options() -> dict[str, Any]:
    """The suboptions of `stacks`."""
    return {
        "name": {"type": "str", "required": True},
        "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
        "files": {"type": "list", "elements": "path", "default": []},
        "env": {"type": "dict", "default": {}},
        "profiles": {"type": "list", "elements": "str", "default": []},
        "prune": {"type": "bool", "default": False},
        "ignore": {"type": "list", "elements": "str", "choices": [*DANGEROUS, *DANGEROUS_VALUES], "default": []},
        "team": {"type": "str"},
        "on_failure": {"type": "str", "choices": ["fail", "pause", "rollback"], "default": "fail"},
        "replace": {"type": "str", "choices": ["never", "unused", "rolling"], "default": "never"},
        "force": {"type": "bool", "default": False},
    }
