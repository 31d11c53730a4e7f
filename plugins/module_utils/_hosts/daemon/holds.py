# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""`engine_hold`: which packages keep their version outside of our runs, and how a run changes them all the same."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Sequence

from ..._base.core.commands import Command
from .versions import CONTAINERD, WITH_ENGINE, Wanted, engines

LOCK_PLUGIN = "python3-dnf-plugin-versionlock"
"""dnf5 has the command without it."""


def holdable(manager: str, listed: Iterable[Wanted]) -> tuple[str, ...]:
    """Return the names of the packages that engine_hold is about. `listed` are those of engine_packages."""
    names = (*engines(manager), *WITH_ENGINE, *CONTAINERD, *(package.name for package in listed))
    return tuple(dict.fromkeys(names))


def hold_command(manager: str, packages: Sequence[str], hold: bool) -> Command:
    """Return the command that holds these packages at their installed version, or releases them."""
    if manager == "apt":
        return Command(("apt-mark", "hold" if hold else "unhold", *packages))
    return Command((manager, "versionlock", "add" if hold else "delete", *packages))


def without_holds(status: str, packages: Collection[str]) -> str:
    """Return the status file of dpkg as it is after the release of these packages."""
    paragraphs = []
    for paragraph in status.split("\n\n"):
        name = re.search(r"^Package: (\S+)", paragraph, re.MULTILINE)
        is_released = name and name[1] in packages
        paragraphs.append(paragraph.replace("\nStatus: hold ", "\nStatus: install ") if is_released else paragraph)
    return "\n\n".join(paragraphs)
