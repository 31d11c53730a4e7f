# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The commands of apt and dnf that install or upgrade packages, and what their simulation reports."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from ..._base.core.commands import Command, Finished
from .packages import Versions
from .versions import CONTAINERD, ENGINES, major, upstream

APT = ("env", "DEBIAN_FRONTEND=noninteractive", "apt-get", "--yes", "--quiet", "--option=DPkg::Lock::Timeout=300")
APT_CHANGE = ("--no-install-recommends", "--option=DPkg::Options::=--force-confdef", "--option=DPkg::Options::=--force-confold")
_APT_PACKAGE = re.compile(r"^(?:Inst|Conf) ([^\s:]+)\S* (?:\[\S+\] )?\((\S+)", re.MULTILINE)
_APT_KEPT = re.compile(r"kept back:\n((?: .*\n)+)")
_APT_REMOVED = re.compile(r"^(?:Remv|Purg) ([^\s:]+)", re.MULTILINE)
_DNF_REMOVING = re.compile(r"^Removing.*:\n((?: .*\n)+)", re.MULTILINE)
_DNF_REPLACED = re.compile(r"^ +replacing +(\S+?)(?:\.(?:x86_64(?:_v\d)?|i686|aarch64|ppc64le|s390x|noarch))?\s", re.MULTILINE)
_DNF_SECTION = re.compile(r"^(?:Install|Upgrad|Downgrad)ing.*:\n((?: .*\n)+)", re.MULTILINE)
_DNF_PACKAGE = re.compile(r"^ (\S+)\s+\S+\s+(\S*\d\S*)", re.MULTILINE)


@dataclass(frozen=True)
class Offer:
    """What the package manager would install, with the versions, and what it would remove. Or its `error`.

    `kept` are packages that it leaves at an old version.
    """

    packages: Mapping[str, str] = field(default_factory=dict)
    kept: tuple[str, ...] = ()
    error: str = ""
    removed: tuple[str, ...] = ()

    @property
    def engine_version(self) -> str:
        """Return the version of a new Engine, "" if the Engine stays."""
        return next((plain_version(self.packages[name]) for name in ENGINES if name in self.packages), "")


def containerd_change(offer: Offer, installed: Versions) -> tuple[str, ...]:
    """Return the old and the new version of containerd, if its major version changes. Its package can have another name then."""
    old = next((version for name in CONTAINERD for version in installed.get(name, ())), "")
    new = next((offer.packages[name] for name in CONTAINERD if name in offer.packages), "")
    return (upstream(old), upstream(new)) if old and new and major(old) != major(new) else ()


def containerd_warnings(offer: Offer, installed: Versions) -> tuple[str, ...]:
    """Return the warnings about a change to containerd 2, whose unit has no LimitNOFILE=infinity (moby/moby#51485)."""
    change = containerd_change(offer, installed)
    if not change or not major(change[0]) < 2 <= major(change[1]):
        return ()
    return (
        f"containerd changes from {change[0]} to {change[1]}. The limit of open files in containers can then fall from 1048576 to 1024. "
        "To keep it, set default-ulimits in engine_daemon, and run the playbook site first.",
    )


def plain_version(version: str) -> str:
    """Return the version of Docker in that of a package: "29.1.3" for "5:29.1.3-1~debian.13". "" for a pattern such as "29.*"."""
    found = re.match(r"(?:\d+:)?(\d+\.\d+\.\d+)(?![\d*])", version)
    return found[1] if found else ""


def install(manager: str, packages: Sequence[str]) -> Command:
    """Return the command that installs these packages, also in an older version."""
    if manager == "apt":
        return Command((*APT, *APT_CHANGE, "--allow-downgrades", "install", *packages))
    return Command((manager, "install", "--assumeyes", *packages))


def removal(manager: str, packages: Sequence[str]) -> Command:
    """Return the command that removes these packages and what depends on them. It is only simulated."""
    if manager == "apt":
        return Command((*APT, "remove", *packages))
    return Command((manager, "remove", "--assumeyes", *packages))


def upgrade(manager: str, only: Sequence[str] | None, pinned: Mapping[str, str]) -> tuple[Command, ...]:
    """Return the commands that upgrade all packages, or `only` some. `pinned` has the packages with a fixed version, by name.

    `apt-get upgrade` removes no package. With --with-new-pkgs, it installs new kernels.
    """
    free = [name for name in only or () if name not in pinned]
    if manager == "apt" and only is None:
        return (Command((*APT, *APT_CHANGE, "--allow-downgrades", "upgrade", "--with-new-pkgs", *pinned.values())),)
    if manager == "apt":
        return (install(manager, [*free, *pinned.values()]),)
    commands = []
    if only is None or free:
        excluded = [f"--exclude={name}" for name in pinned]
        commands.append(Command((manager, "upgrade", "--assumeyes", *excluded, *free)))
    if pinned:
        commands.append(install(manager, list(pinned.values())))
    return tuple(commands)


def simulation(command: Command, options: Sequence[str] = ()) -> Command:
    """Return the same command, but it changes nothing."""
    if "apt-get" in command.argv:
        return Command((*command.argv, "--simulate", *options))
    return Command(tuple("--assumeno" if word == "--assumeyes" else word for word in command.argv))


def read_offer(manager: str, done: Finished) -> Offer:
    """Return the result of a simulation.

    apt lists a package with Conf alone if its installation was interrupted. dnf fails if it has work.
    """
    if manager == "apt":
        packages = dict(_APT_PACKAGE.findall(done.output))
        kept = tuple(" ".join(_APT_KEPT.findall(done.output)).split())
        removed = _APT_REMOVED.findall(done.output)
    else:
        packages, kept = dict(_DNF_PACKAGE.findall("".join(_DNF_SECTION.findall(done.output)))), ()
        rows = _DNF_PACKAGE.findall("".join(_DNF_REMOVING.findall(done.output)))
        # a new kernel removes the oldest one, and dnf5 also lists the old version of each upgrade as replaced
        removed = [f"{name}-{version}" if name in packages else name for name, version in rows]
        removed += [name for name in _DNF_REPLACED.findall(done.output) if name not in packages]
    if done.status and (manager == "apt" or not (packages or removed)):
        return Offer(error=" ".join((done.errors.strip() or done.output.strip()).splitlines()[-3:]))
    return Offer(packages, kept, removed=tuple(removed))


def read_available(manager: str, output: str) -> dict[str, tuple[str, ...]]:
    """Return the versions by name, from `apt-cache madison` or from lines with a name and a version."""
    line = r"^ *(\S+) \| +(\S+) \| .* Packages$" if manager == "apt" else r"^(\S+) (?:0:)?(\d\S*)$"
    rows = re.findall(line, output, re.MULTILINE)
    versions: dict[str, tuple[str, ...]] = {}
    for name, version in rows:
        versions[name] = (*versions.get(name, ()), version)
    return versions


def read_locked(text: str) -> list[str]:
    """Return the packages in the files of `dnf versionlock`. A line of dnf 4 with "!" only excludes one version."""
    return [*re.findall(r'^name *= *"(.+)"', text, re.MULTILINE), *re.findall(r"^(?:\d+:)?(\w\S*)-[^-\s]+-[^-\s]+$", text, re.MULTILINE)]
