# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The commands of apt and dnf that install or upgrade packages, and what their simulation reports."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from .._core.commands import Command, Finished

ENGINES = ("docker.io", "docker-ce", "moby-engine")
APT = ("env", "DEBIAN_FRONTEND=noninteractive", "apt-get", "--yes", "--quiet", "--option=DPkg::Lock::Timeout=300")
APT_CHANGE = ("--no-install-recommends", "--option=DPkg::Options::=--force-confdef", "--option=DPkg::Options::=--force-confold")
_APT_PACKAGE = re.compile(r"^(?:Inst|Conf) ([^\s:]+)\S* (?:\[\S+\] )?\((\S+)", re.MULTILINE)
_APT_KEPT = re.compile(r"kept back:\n((?: .*\n)+)")
_DNF_SECTION = re.compile(r"^(?:Install|Upgrad|Downgrad)ing.*:\n((?: .*\n)+)", re.MULTILINE)
_DNF_PACKAGE = re.compile(r"^ (\S+)\s+\S+\s+(\S*\d\S*)", re.MULTILINE)


@dataclass(frozen=True)
class Offer:
    """What the package manager would install, with the versions, or its `error`. `kept` are packages that it leaves at an old version."""

    packages: Mapping[str, str] = field(default_factory=dict)
    kept: tuple[str, ...] = ()
    error: str = ""

    @property
    def engine_version(self) -> str:
        """The version of a new Engine, "" if the Engine stays."""
        return next((plain_version(self.packages[name]) for name in ENGINES if name in self.packages), "")


def plain_version(version: str) -> str:
    """The version of Docker in that of a package: "29.1.3" for "5:29.1.3-1~debian.13". "" for a pattern such as "29.*"."""
    found = re.match(r"(?:\d+:)?(\d+\.\d+\.\d+)(?![\d*])", version)
    return found[1] if found else ""


def install(manager: str, packages: Sequence[str]) -> Command:
    """The command that installs these packages, also in an older version."""
    if manager == "apt":
        return Command((*APT, *APT_CHANGE, "--allow-downgrades", "install", *packages))
    return Command((manager, "install", "--assumeyes", *packages))


def upgrade(manager: str, only: Sequence[str] | None, pinned: Mapping[str, str]) -> tuple[Command, ...]:
    """The commands that upgrade all packages, or `only` some. `pinned` has the packages with a fixed version, by name.

    `apt-get upgrade` removes no package. With --with-new-pkgs, it installs new kernels.
    """
    free = [name for name in only or () if name not in pinned]
    if manager == "apt" and only is None:
        return (Command((*APT, *APT_CHANGE, "--allow-downgrades", "upgrade", "--with-new-pkgs", *pinned.values())),)
    if manager == "apt":
        return (install(manager, [*free, *pinned.values()]),)
    others = Command((manager, "upgrade", "--assumeyes", *(f"--exclude={name}" for name in pinned), *free))
    return (*([others] if only is None or free else []), *([install(manager, [*pinned.values()])] if pinned else []))


def simulation(command: Command, options: Sequence[str] = ()) -> Command:
    """The same command, but it changes nothing."""
    if "apt-get" in command.argv:
        return Command((*command.argv, "--simulate", *options))
    return Command(tuple("--assumeno" if word == "--assumeyes" else word for word in command.argv))


def read_offer(manager: str, done: Finished) -> Offer:
    """The result of a simulation. apt lists a package with Conf alone if its installation was interrupted. dnf fails if it has work."""
    if manager == "apt":
        packages = dict(_APT_PACKAGE.findall(done.output))
        kept = tuple(" ".join(_APT_KEPT.findall(done.output)).split())
    else:
        packages, kept = dict(_DNF_PACKAGE.findall("".join(_DNF_SECTION.findall(done.output)))), ()
    if done.status and (manager == "apt" or not packages):
        return Offer(error=" ".join((done.errors.strip() or done.output.strip()).splitlines()[-3:]))
    return Offer(packages, kept)
