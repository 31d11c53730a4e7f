# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads why a unit has failed, or why systemd refuses to start it."""

from __future__ import annotations

import json
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from ..._base.core.commands import Command
from ..._base.core.docker_names import STATE_FILE
from ..._base.core.errors import SwarmError
from ..._base.system.host import Host
from ..._cluster.membership.read_files import data_root
from ..._hosts.daemon.read_next_start import read_zones
from ..._networks.definitions.read_config_only import STORE
from .last_start import Entry, adds_command, last_error, load_error

JOURNAL = ("journalctl", "--quiet", "--no-pager", "--boot", "--output=json", "--all", "--lines=2000")
DOCKER = "docker.service"
MANAGERS_FILE = "state.json"


def read_failure(host: Host, unit: str) -> dict[str, Any]:
    """Return the last `error` of a unit.

    For Docker, `zone_commands` take its bridges out of other zones of firewalld, and `network_store` is the file of its local networks.
    `damaged` are files of the swarm.
    """
    found: dict[str, Any] = {"error": ""}
    # the log drivers journald and syslog write the output of containers in the name of Docker's unit
    transport = ["_TRANSPORT=stdout"] if unit == DOCKER else []
    with suppress(SwarmError, ValueError):
        found["error"] = last_error(_entries(host, f"_SYSTEMD_UNIT={unit}", *transport, "+", f"UNIT={unit}"))
    if unit == DOCKER:
        with suppress(SwarmError):
            zones = read_zones(host)
            found["zone_commands"] = zones.commands() if zones.harm() else []
        with suppress(SwarmError):
            found["network_store"] = f"{data_root(host)}/{STORE}"
            found["damaged"] = _damaged(data_root(host))
    return found


def _damaged(root: str) -> dict[str, str]:
    """Return the files of the swarm that Docker cannot parse, by what they hold. It needs neither, and names one that it cannot read."""
    damaged = {}
    for content, name in (("settings", STATE_FILE), ("managers", MANAGERS_FILE)):
        try:
            with suppress(OSError):
                json.loads(Path(root, "swarm", name).read_bytes())
        except ValueError:
            damaged[content] = f"{root}/swarm/{name}"
    return damaged


def read_refusal(host: Host, unit: Mapping[str, str]) -> dict[str, Any]:
    """Return why systemd has not loaded a unit with these properties, and the `corrections` that are certain."""
    name = unit["Id"]
    if unit["LoadState"] == "masked":
        scope = ["--runtime"] if unit.get("UnitFileState") == "masked-runtime" else []
        return {"refusal": "it is masked", "is_masked": True, "corrections": [["systemctl", "unmask", *scope, name]]}
    reason, corrections = f"its state is {unit['LoadState']}", []
    with suppress(SwarmError, ValueError, OSError):
        reason = load_error(_entries(host, f"UNIT={name}", "PRIORITY=3")) or reason
        files = [file for file in unit.get("DropInPaths", "").split() if adds_command(host.read(file) or "")]
        corrections = [["sed", "-i", "--follow-symlinks", r"/^\s*ExecStart\s*=/i ExecStart=", file] for file in files]
    return {"refusal": reason, "corrections": corrections}


def _entries(host: Host, *matches: str) -> list[Entry]:
    return [json.loads(line) for line in host.output(Command((*JOURNAL, *matches))).split("\n") if line]
