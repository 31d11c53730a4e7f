# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the virtual addresses that other programs manage on this host."""

from __future__ import annotations

import glob
import re
from contextlib import suppress
from pathlib import Path

FOLDER = "/etc/keepalived"


def keepalived_files() -> dict[str, str]:
    """Return the configuration of the user's own keepalived, by path."""
    files = {}
    for path in sorted(glob.glob(f"{FOLDER}/**/*.conf", recursive=True)):
        # a user in the group docker cannot read all files
        with suppress(OSError):
            files[path] = Path(path).read_text(encoding="utf-8", errors="replace")
    return files


def foreign_addresses() -> dict[str, str]:
    """Return each virtual address of that keepalived, with the path of its file."""
    found = {}
    for path, text in keepalived_files().items():
        without_comments = re.sub(r"[#!].*", "", text)
        for block in re.findall(r"\bvirtual_ipaddress(?:_excluded)?\s*\{([^}]*)", without_comments):
            for address in re.findall(r"^\s*([0-9a-fA-F]*[.:][0-9a-fA-F.:]+)", block, flags=re.MULTILINE):
                found[address] = path
    return found
