# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads what a host has before it joins a swarm. Docker can be missing."""

from __future__ import annotations

import hashlib
import socket
import time
from collections.abc import Mapping
from dataclasses import asdict
from typing import Any

from ..._base.core.commands import Command
from ..._base.core.engine_changes import LATEST
from ..._base.core.errors import CommandFailed
from ..._base.system.distribution import is_container
from ..._base.system.host import Host
from ..._hosts.daemon.image_store import check_overlay, read_choice
from ..._hosts.daemon.read_nested_overlay import read_nested_overlay
from ..._hosts.daemon.read_service import configured_folder
from ..._hosts.daemon.series import series
from ..._hosts.settings.model import FEATURES, Desired
from ..._hosts.settings.outer_host import BRIDGE_FILTER, missing_modules, missing_settings
from ..._hosts.settings.read import has_bridge_filter, read_daemon_settings, read_loadable, read_outer_host, read_requestable
from ..._hosts.settings.read_features import check_features
from ..._networks.definitions.read_host_addresses import host_addresses
from ..evidence.read_disks import read_disks


def read_requirements(params: Mapping[str, Any]) -> dict[str, Any]:
    """Return the facts for the checks. `machine` is a digest of the machine ID. Raises SwarmError without root."""
    host = Host(timeout=30.0)
    features = check_features(host, [feature for feature in FEATURES if params["encrypted"] or not feature.encrypted])
    reference = params.get("reference_clock")
    engine = _engine_version(host)
    return {
        # the role engine installs missing programs
        "features": {name: error.message for name, error in features.items() if error and not error.program},
        "engine": engine,
        "container": _container_problems(host, engine) if is_container(host) else None,
        "firewalld": _runs_firewalld(host),
        "machine": hashlib.sha256((host.read("/etc/machine-id") or "").strip().encode()).hexdigest()[:12],
        "hostname": socket.gethostname(),
        "clock_offset": None if reference is None else round(time.time() - float(reference), 1),
        "disks": read_disks(),
        "addresses": host_addresses(None),
    }


def _container_problems(host: Host, engine: str) -> list[dict[str, str]]:
    """Return what a container lacks besides kernel features, as the roles host and engine find it."""
    problems = list(missing_settings(Desired(present=True), read_outer_host(host), {}))
    has_filter = has_bridge_filter(host) or BRIDGE_FILTER in read_loadable(host) | read_requestable(host)
    problems += missing_modules((), not has_filter)
    settings = read_daemon_settings(host)
    overlay = read_nested_overlay(host, configured_folder(host, (), settings))
    if overlay:
        problem, _is_fatal = check_overlay(overlay, read_choice(settings), series(engine or LATEST))
        problems += [problem] if problem else []
    return [asdict(problem) for problem in problems]


def _runs_firewalld(host: Host) -> bool:
    try:
        return host.run(Command(("systemctl", "is-active", "--quiet", "firewalld"))).status == 0
    except CommandFailed:
        return False


def _engine_version(host: Host) -> str:
    """Return the version of the installed Engine, such as 28.5.2. Empty without one."""
    if not host.has("dockerd"):
        return ""
    try:
        words = host.output(Command(("dockerd", "--version"))).split()
    except CommandFailed:
        return ""
    return words[2].rstrip(",") if len(words) > 2 else ""
