# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""In which swarm a task runs, and where its database keeps the files."""

from __future__ import annotations

import base64
import re
from collections.abc import Collection, Mapping
from pathlib import Path
from typing import Any

from ..._base.core.docker_names import NODE_CERTIFICATE
from .apply_programs import Container, Programs
from .model import Failed

ON_ANONYMOUS_VOLUME = (
    "service {service} keeps its database in {folder}, on an anonymous volume, so each new task starts empty. "
    "Mount a named volume at {folder}, and restore a dump"
)
_DATABASE_FILES = ("PG_VERSION", "*/PG_VERSION", "*/docker/PG_VERSION", "ibdata1", "WiredTiger")
"""Those of PostgreSQL, of MariaDB and MySQL, and of MongoDB."""
_ORGANIZATION = re.compile(rb"\x06\x03\x55\x04\x0a[\x0c\x13]\x19([0-9a-z]{25})")
"""This attribute of a certificate in DER, with an ID of swarmkit as its value."""


def swarm_id(programs: Programs) -> str:
    """Read the ID of the swarm of this host, "" if it is in none. A worker has it only in its certificate."""
    # a backup of folders also works while Docker is stopped
    try:
        root = programs.run("docker", "info", "--format", "{{.DockerRootDir}}").strip()
    except Failed:
        root = "/var/lib/docker"
    try:
        pem = Path(f"{root}/swarm/{NODE_CERTIFICATE}").read_text(encoding="ascii")
        # the issuer comes before the subject
        return str(_ORGANIZATION.findall(base64.b64decode(pem.split("-----")[2]))[-1].decode())
    except (FileNotFoundError, IndexError, ValueError):
        return ""


def is_anonymous(mount: Mapping[str, Any]) -> bool:
    """Return whether Docker made up the name of a container's volume."""
    return bool(re.fullmatch("[0-9a-f]{64}", mount.get("Name") or ""))


def anonymous_database(container: Container, lasting: Collection[str] = ()) -> str:
    """Find the target of an anonymous volume with the files of a database, "" if there is none.

    The volumes at the `lasting` targets only look anonymous, as those of a temporary task do.
    """
    for mount in container["Mounts"]:
        if not is_anonymous(mount) or Path(mount["Destination"]) in map(Path, lasting):
            continue
        for pattern in _DATABASE_FILES:
            if mount.get("Source") and any(Path(mount["Source"]).glob(pattern)):
                return str(mount["Destination"])
    return ""
