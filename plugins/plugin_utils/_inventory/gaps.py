# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A part of the inventory that a run lacks, or can lack."""

import os
import re
from collections.abc import Sequence
from typing import NamedTuple

from ansible import constants

from .source import short_path

SETTING = "inventory_ignore_patterns in [defaults] of ansible.cfg"
ALL_PORTS = tuple(("1-65535", protocol) for protocol in ("tcp", "udp", "sctp"))


class Gap(NamedTuple):
    """A file that Ansible has not applied. Unless it `stops` the run, the run warns, and removes nothing for a missing line."""

    path: str
    reason: str
    stops: bool = False
    line: int = 0
    is_locked: bool = False
    """The file only needs its vault password or its key."""
    limited: Sequence[tuple[str, str]] = ()
    """The ports and protocols that a run must not open without a limit."""
    is_executed: bool = False

    @property
    def place(self) -> str:
        return short_path(self.path) + (f":{self.line}" if self.line else "")

    @property
    def message(self) -> str:
        effect = "" if self.stops else " Until then, a missing line removes nothing."
        return f"{self.place}: {self.reason}{effect} {self.way_around}"

    @property
    def way_around(self) -> str:
        # the name alone could also hide a file of another folder from Ansible
        path = re.sub(r"^(\.\./|/)*", "/", short_path(self.path))
        pattern = pattern_for(path)
        if self.is_executed:
            # Ansible compares only names, and would run the file again
            pattern = f"^{pattern_for(os.path.basename(path))}"
        return f"If this is intended, add `{pattern}$` to {SETTING}."


def pattern_for(path: str) -> str:
    """Return a regular expression that matches a path, and needs no quotes in a list of ansible.cfg."""
    return re.sub(r"[^\w/-]", ".", path)


def is_ignored(path: str) -> bool:
    """Return whether `inventory_ignore_patterns` has a file. Only a pattern with a slash is about its whole path."""
    name = os.path.basename(path)
    return any(re.search(pattern, path if "/" in pattern else name) for pattern in constants.INVENTORY_IGNORE_PATTERNS)
