# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which Engine a host without Docker gets, so that it works with the nodes of its swarm."""

from __future__ import annotations

from dataclasses import replace

from ..._base.core.ipsec_versions import LATEST, has_other_spi
from .installation import Installation, System, installed_engine, repository_url, source_of
from .role import Role, SwarmEngines
from .versions import ENGINES, major, matches, newest, upstream

ONLY_AS_SOURCE = 25
"""Docker's repository does not have the late releases of this series."""


def follow_swarm(role: Role, system: System, swarm: SwarmEngines) -> Role:
    """Return the role with the source and the version that `auto` means for a new host."""
    # Debian testing has no number, and no repository at Docker
    has_repository = repository_url(role, system.distribution) and system.distribution.major
    if system.engine or role.source != "auto" or role.packages or not has_repository:
        return role
    from_docker = replace(role, source="docker")
    if role.version:
        is_in_distribution = matches(upstream(role.version), system.candidate)
        return from_docker if swarm.from_docker and not is_in_distribution else role
    kinds = set(map(has_other_spi, swarm.versions))
    would_split = swarm.encrypted and kinds and has_other_spi(system.candidate) not in kinds
    is_known = system.candidate or source_of(role, system) == "docker"
    if not (swarm.from_docker or (would_split and is_known)):
        return role
    if kinds != {True}:
        return from_docker
    version = upstream(newest(swarm.versions))
    return role if major(version) == ONLY_AS_SOURCE else replace(from_docker, version=version)


def next_engine(installation: Installation, system: System) -> str:
    """Return the version of the Engine after the installation, "" if the packages do not show it."""
    wanted = next((package for package in installation.wanted if package.name in ENGINES), None)
    if not wanted:
        return upstream(newest(system.packages.get(installed_engine(system), ())))
    requested = upstream(newest(wanted.among(system.available)) or wanted.version)
    default = LATEST if installation.repository else system.candidate
    return system.offer.engine_version or requested or default


def first_engine_warnings(role: Role, installation: Installation, system: System) -> list[str]:
    """Warn before a host gets an Engine with other SPIs that the user has not asked for."""
    version = next_engine(installation, system)
    if system.engine or role.version or not has_other_spi(version):
        return []
    return [
        f"The run installs Docker {version}, whose encrypted networks do not work with 29.2.1 or newer (moby/moby#51798). "
        "So a later upgrade interrupts them. For a new swarm, set `engine_source: docker`."
    ]
