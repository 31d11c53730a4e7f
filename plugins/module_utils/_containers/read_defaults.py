# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads what the daemon of this host adds to each new container and network."""

from __future__ import annotations

import json
from pathlib import Path

from .._core.table import Json

CONFIG_FILE = Path("/etc/docker/daemon.json")
DEFAULTS = "daemon defaults"
"""The key of the result among the documents of a host."""
KEYS = ("log-opts", "default-ulimits", "default-shm-size", "default-runtime", "default-network-opts")


def read_defaults() -> Json:
    """These keys of daemon.json. The API does not show them. Empty if the file cannot be read."""
    try:
        config = json.loads(CONFIG_FILE.read_text(encoding="utf-8-sig"))
    except (OSError, ValueError):
        return {}
    return {key: config[key] for key in KEYS if isinstance(config, dict) and config.get(key)}
