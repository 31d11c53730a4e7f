# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The hosts of the inventory, as the controller has sent them to this module."""

from __future__ import annotations

import os
from collections.abc import Mapping
from typing import Any

from .node_names import Identity, describe_hostname, read_identities

HOSTS: dict[str, Identity] = {}
"""By their names. A process runs one module. It is empty for the task of a user, whose messages have the hostnames."""


def set_hosts(inventory: Mapping[str, Any]) -> None:
    """Keep the hosts from the context of a module."""
    HOSTS.clear()
    HOSTS.update(read_identities(inventory))


def own_name() -> str:
    """Return how messages call this host."""
    return describe_hostname(HOSTS, os.uname().nodename)
