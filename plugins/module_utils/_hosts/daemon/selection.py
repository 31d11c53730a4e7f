# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which packages the role `upgrade` changes, and to which versions."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace

from ..._base.core.commands import Command
from ..._base.core.plan import Problem
from .holds import holdable
from .installation import OF_DOCKER, REPLACED
from .offer import upgrade
from .packages import Versions
from .versions import CONTAINERD, ENGINES, WITH_ENGINE, Wanted, engines, major, newest, unavailable, upstream, with_version


@dataclass(frozen=True)
class PackageRequest:
    """The options of the module `_upgrade`, with the package manager of the host. `unquoted`: YAML has read the version as a number."""

    manager: str
    scope: str = "all"
    version: str = ""
    packages: Sequence[Wanted] = ()
    unquoted: bool = False
    hold: bool = False
    """engine_hold: the holds of the Engine's packages do not apply to this upgrade."""

    @property
    def known(self) -> tuple[str, ...]:
        """Return the names of the packages that can belong to the Engine."""
        own = (*engines(self.manager), *OF_DOCKER, *WITH_ENGINE, *CONTAINERD, *REPLACED)
        requested = [package.name for package in self.packages]
        return tuple(dict.fromkeys((*requested, *own)))

    def released(self, installed: Versions, held: Collection[str]) -> list[str]:
        """Return the held packages that the upgrade may change."""
        own = holdable(self.manager, self.packages) if self.hold else ()
        return [name for name in own if name in held and name in installed]

    def wanted(self, installed: Versions) -> list[Wanted]:
        """Return the packages of the Engine on this host, with the requested versions."""
        listed = self.packages or [*map(Wanted, self.known)]
        return with_version([package for package in listed if package.version or package.name in installed], self.version)


@dataclass(frozen=True)
class Selection:
    """`only` are the packages to upgrade, None for all. `pins` has the argument for each package with a fixed version.

    `containerd` is the version that keeps containerd at its major version, by package. `kept` are held packages that have a newer version.
    """

    only: Sequence[str] | None = None
    pins: Mapping[str, str] = field(default_factory=dict)
    containerd: Mapping[str, str] = field(default_factory=dict)
    kept: tuple[str, ...] = ()
    problems: tuple[Problem, ...] = ()

    def commands(self, manager: str) -> tuple[Command, ...]:
        """Return the commands of the upgrade."""
        containerd = {name: Wanted(name, version).argument(manager) for name, version in self.containerd.items()}
        return upgrade(manager, self.only, {**self.pins, **containerd})

    def without(self, names: Collection[str]) -> Selection:
        """Return the selection that does not name these packages."""
        only = None if self.only is None else [name for name in self.only if name not in names]
        pins = {name: argument for name, argument in self.pins.items() if name not in names}
        containerd = {name: version for name, version in self.containerd.items() if name not in names}
        return replace(self, only=only, pins=pins, containerd=containerd)


def questions(request: PackageRequest, installed: Versions, held: Collection[str]) -> list[str]:
    """Return the packages whose versions in the repositories `select` needs. None without pins and holds, which saves a run of dnf."""
    names = [package.name for package in request.wanted(installed) if package.version]
    names += [name for name in held if name in installed]
    if not names:
        return []
    names += [name for name in CONTAINERD if name in installed]
    return list(dict.fromkeys(names))


def select(request: PackageRequest, installed: Versions, available: Versions, held: Collection[str]) -> Selection:
    """Select what to upgrade. A package with a requested version gets the newest one that matches. A held package stays."""
    wanted = request.wanted(installed)
    free = [package for package in wanted if package.name not in held]
    wanted_names = {package.name for package in wanted}
    others = [Wanted(name) for name in held if request.scope == "all" and name not in wanted_names]
    staying = [package for package in wanted + others if package.name in held and package.name in installed]
    only = [package.name for package in free] if request.scope == "engine" else None
    pins = {package.name: package.argument(request.manager, available, _full(installed)) for package in free if package.version}
    kept = [package.name for package in staying if _newest(package, installed, available) != _newest(package, installed, {})]
    problems = (
        *_unknown(request, wanted),
        *_ambiguous(request, wanted, installed, available),
        *unavailable(free, available, installed),
        *_held_elsewhere(request, staying, installed),
    )
    selection = Selection(only=only, pins=pins, kept=tuple(kept), problems=problems)
    if not any(package.name in ENGINES and (package.version or package.name in held) for package in wanted):
        return selection
    moving = [name for name in CONTAINERD if name in installed and name not in held and name not in pins]
    names = [name for name in moving if selection.only is None or name in selection.only]
    return replace(selection, containerd={name: version for name in names if (version := _same_major(name, installed, available))})


def next_versions(
    request: PackageRequest, selection: Selection, names: Sequence[str], installed: Versions, available: Versions
) -> dict[str, str]:
    """Return the new versions of these packages, from the repositories alone. dnf cannot simulate the upgrade of a locked package."""
    requested = {package.name: package.version for package in request.wanted(installed)}
    versions = {}
    for name in names:
        if selection.only is not None and name not in selection.only:
            continue
        version = selection.containerd.get(name) or _newest(Wanted(name, requested.get(name, "")), installed, available)
        if version and version != _newest(Wanted(name), installed, {}):
            versions[name] = version
    return versions


def _full(installed: Versions) -> Versions:
    """Return the last notation of each installed version, which has all its parts."""
    return {name: [[*versions][-1].removeprefix("0:")] for name, versions in installed.items()}


def _newest(package: Wanted, installed: Versions, available: Versions) -> str:
    return newest([*package.among(_full(installed)), *package.among(available)])


def _same_major(name: str, installed: Versions, available: Versions) -> str:
    """Return the newest version with the installed major version, "" if there is no newer major version."""
    current = major(_newest(Wanted(name), installed, {}))
    newer = major(newest(available.get(name, ()))) > current
    return _newest(Wanted(name, str(current)), installed, available) if newer else ""


def _unknown(request: PackageRequest, wanted: Sequence[Wanted]) -> list[Problem]:
    unknown = (request.scope == "engine" and not wanted) or (request.version and not any(package.version for package in wanted))
    reason = "this host has no package of Docker that the role knows"
    return [Problem("engine_packages", reason, "set the names of its packages")] if unknown else []


def _ambiguous(request: PackageRequest, wanted: Sequence[Wanted], installed: Versions, available: Versions) -> list[Problem]:
    """Return a problem if an unquoted version is ambiguous. As a number, 29.10 is 29.1, and the run would downgrade the Engine."""
    longer = f"{request.version}0"
    others = [Wanted(package.name, longer) for package in wanted if request.unquoted and package.version == request.version]
    reason = f"without quotes, YAML reads both {request.version} and {longer} as the number {request.version}"
    exists = any(_newest(package, installed, available) for package in others)
    return [Problem("engine_version", reason, "put the version in quotes")] if exists else []


def _held_elsewhere(request: PackageRequest, held: Sequence[Wanted], installed: Versions) -> list[Problem]:
    unhold = "apt-mark unhold" if request.manager == "apt" else "dnf versionlock delete"
    return [
        Problem(
            package.name,
            f"this package is held at {upstream(newest(installed[package.name]))}, but the requested version is {package.version}",
            f"run `{unhold} {package.name}` on this host, or correct engine_version. With `engine_hold: true`, the run moves the hold",
        )
        for package in held
        if not package.among(installed)
    ]
