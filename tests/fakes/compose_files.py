# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compose files in memory, for tests of what reads them."""

import errno
import os
from collections.abc import Mapping, Sequence
from textwrap import dedent

from ansible_collections.meshwork.swarm.plugins.plugin_utils._compose.load import load_project
from ansible_collections.meshwork.swarm.plugins.plugin_utils._compose.model import Project

FOLDER = "/shop"


def load_files(
    texts: Mapping[str, str],
    files: Sequence[str] = ("compose.yml",),
    environment: Mapping[str, str] | None = None,
    profiles: Sequence[str] = (),
    name: str = "",
) -> Project:
    """The project of these files. `texts` has all files of the folder /shop by their relative path."""

    def read(path: str) -> str:
        relative = os.path.relpath(path, FOLDER)
        if relative not in texts:
            raise FileNotFoundError(errno.ENOENT, os.strerror(errno.ENOENT), path)
        return dedent(texts[relative])

    return load_project([f"{FOLDER}/{file}" for file in files], read, {"HOME": "/home/ops", **(environment or {})}, profiles, name)
