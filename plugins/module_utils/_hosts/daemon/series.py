# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The release series of the Engine: which ones are tested, and from which one on its settings mean something else."""

from __future__ import annotations

from collections.abc import Iterable

from ..._base.core.engine_changes import LAST, LATEST, EngineVersion

Series = tuple[int, ...]
NEWEST_TESTED = (29, 10)
STRICT_REGISTRIES = (29, 10)
"""With insecure-registries, a registry at a loopback address needs TLS unless it is listed (moby/moby#53868)."""


def release(version: str) -> tuple[int, ...]:
    """Return (29, 7, 2) for "29.7.2", and () for an unknown version. "29" and LATEST mean the newest one that they can be."""
    if version == LATEST:
        return (LAST, LAST, LAST)
    return EngineVersion.parse(version).newest


def series(version: str) -> Series:
    """Return (29, 7) for "29.7.2"."""
    return release(version)[:2]


def docker_name(version: str) -> str:
    """Name an Engine in a sentence."""
    return "the latest Docker" if version == LATEST else f"Docker {version}"


def untested_lines(versions: Iterable[str]) -> list[str]:
    """Return one line for a plan that installs these Engines, if any is newer than the tested ones."""
    newer = sorted({docker_name(version) for version in versions if series(version) > NEWEST_TESTED})
    if not newer:
        return []
    tested = ".".join(map(str, NEWEST_TESTED))
    return [
        f"The run installs {' and '.join(newer)}. This collection is tested up to Docker {tested}. To choose a version, set engine_version."
    ]
