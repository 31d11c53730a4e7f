# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads what the daemon of this host adds to each new container and network."""

from __future__ import annotations

from ..._base.core.errors import SwarmError
from ..._base.core.table import Json
from ..._base.system.host import Host
from ..._hosts.daemon.config_file import DEFAULT_FILE, read_settings

DEFAULTS = "daemon defaults"
"""The key of the result among the documents of a host."""
KEYS = ("log-opts", "default-ulimits", "default-shm-size", "default-runtime", "default-network-opts")


def read_defaults() -> Json:
    """Read these keys of daemon.json. The API does not show them. Empty if the file cannot be read."""
    try:
        settings = read_settings(Host().read(DEFAULT_FILE), DEFAULT_FILE) or {}
    except SwarmError:
        return {}
    return {key: settings[key] for key in KEYS if settings.get(key)}
