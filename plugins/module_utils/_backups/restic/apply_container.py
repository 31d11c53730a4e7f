# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Starts a container that is like a task, with its secrets. This needs no manager."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from ..._base.core.errors import SwarmError
from ..._base.timers.send_engine import call_engine
from .apply_files import unescaped
from .apply_programs import Container, Programs
from .model import Failed
from .mounts import TEMPORARY_LABEL


def copy_of(task: Container, mounts: Sequence[Mapping[str, Any]], label: str, service: str) -> dict[str, Any]:
    """Define a temporary container that is like a task, with these mounts and without a network."""
    own_names = (service, task["Config"]["Hostname"])
    host_config = {
        **task["HostConfig"],
        "Mounts": [*mounts, *_secret_mounts(task)],
        "NetworkMode": "none",
        "PortBindings": {},
        "ExtraHosts": [f"{name}:127.0.0.1" for name in own_names],
        "LogConfig": {"Type": "local"},
        "SecurityOpt": security_options(task),
    }
    return {**task["Config"], "Image": task["Image"], "Labels": {TEMPORARY_LABEL: label}, "HostConfig": host_config}


def security_options(task: Container) -> list[str]:
    """Return the security options of a task, with its level of SELinux. Only a process of this level can read its secrets."""
    options = list(task["HostConfig"].get("SecurityOpt") or ())
    # a label is user:role:type:level, and the level has a colon, too
    label = (task.get("ProcessLabel") or "").split(":", 3)
    if len(label) == 4:
        options.append(f"label=level:{label[3]}")
    return options


def _secret_mounts(task: Container) -> list[dict[str, Any]]:
    """Mount the secrets and configs of a task. Docker keeps them in a tmpfs, and `inspect` omits them."""
    folder = Path(task["HostnamePath"]).parent / "mounts" / "secrets"
    mounts = []
    for line in Path(f"/proc/{task['State']['Pid']}/mountinfo").read_text(encoding="utf-8").splitlines():
        root, mount_point = line.split()[3:5]
        source = folder / root.lstrip("/")
        if source.is_file():
            mounts.append({"Type": "bind", "Source": str(source), "Target": unescaped(mount_point), "ReadOnly": True})
    return mounts


def start_container(programs: Programs, name: str, definition: Mapping[str, Any]) -> None:
    """Create a container through the API, and start it. The docker CLI would have its variables in a command line."""
    try:
        call_engine("POST", f"/containers/create?name={name}", definition)
    except SwarmError as error:
        raise Failed(f"Docker does not create the temporary container: {error}") from None
    programs.run("docker", "start", name)
