# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A placement constraint, parsed as swarmkit does (manager/constraint/constraint.go)."""

from __future__ import annotations

import re
from typing import NamedTuple

ID, HOSTNAME, IP, ROLE = "node.id", "node.hostname", "node.ip", "node.role"
OS, ARCHITECTURE = "node.platform.os", "node.platform.arch"
NODE_LABELS, ENGINE_LABELS = "node.labels.", "engine.labels."
KEYS = (ID, HOSTNAME, IP, ROLE, OS, ARCHITECTURE)
LABEL_PREFIXES = (NODE_LABELS, ENGINE_LABELS)
_EXPRESSION = re.compile(r"\s*([A-Za-z_][A-Za-z0-9\-_.]+)\s*(==|!=)([A-Za-z0-9:\-_\s.*()?+\[\]\\^$|/]+)")


class Constraint(NamedTuple):
    """The `key` is in lower case. For a label, it is the prefix, and `label` has the name, whose case matters.

    All fields are empty for a text that the Engine refuses.
    """

    key: str = ""
    operator: str = ""
    value: str = ""
    label: str = ""

    @classmethod
    def parse(cls, text: str) -> Constraint:
        match = _EXPRESSION.fullmatch(text)
        if not match or not match[3].strip():
            return cls()
        key, operator, value = match[1], match[2], match[3].strip()
        for prefix in LABEL_PREFIXES:
            if key.lower().startswith(prefix):
                return cls(prefix, operator, value, key[len(prefix) :])
        return cls(key.lower() if key.lower() in KEYS else key, operator, value)

    def __str__(self) -> str:
        return f"{self.key}{self.label} {self.operator} {self.value}"

    @property
    def has_known_key(self) -> bool:
        """Whether a node can meet it. The Engine accepts any key."""
        return self.key in KEYS or bool(self.label)

    def requires(self, key: str) -> str:
        """Return the value that this key of a node must have, "" if the constraint requires none."""
        return self.value if (self.key, self.operator) == (key, "==") else ""


def canonical(text: str) -> str:
    """Return the same text for all spellings of a constraint."""
    constraint = Constraint.parse(text)
    return str(constraint) if constraint.key else text


def named_node(text: str) -> str:
    """Return the hostname or the ID to which a constraint binds the tasks, "" for any other constraint."""
    constraint = Constraint.parse(text)
    return constraint.requires(HOSTNAME) or constraint.requires(ID)
