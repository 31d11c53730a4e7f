# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the AppArmor labels of the running containers."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from glob import glob
from typing import Any

from ..._hosts.daemon.updates import STACKED_LABEL
from .read_engine import CGROUPS
from .read_host import text_of

LABEL = "/proc/{}/attr/apparmor/current"


def read_stacked(containers: Iterable[Mapping[str, Any]]) -> list[str]:
    """Return the IDs of the containers in which the kernel enforces STACKED_LABEL."""
    return [container["id"] for container in containers if any(map(_is_stacked, _processes(container["id"])))]


def _processes(short_id: str) -> list[str]:
    files = [file for folder in CGROUPS for file in glob(f"{folder.format(short_id + '*')}/cgroup.procs")]
    return [process for file in files for process in text_of(file).split()]


def _is_stacked(process: str) -> bool:
    label, _space, mode = text_of(LABEL.format(process)).partition(" ")
    return label == STACKED_LABEL and "complain" not in mode
