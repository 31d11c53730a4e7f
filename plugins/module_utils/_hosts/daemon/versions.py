# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The packages of the Engine, and how a version such as 28.5 becomes the one of a repository, such as 5:28.5.2-1~ubuntu.24.04~noble."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, replace
from fnmatch import fnmatchcase

from ..._base.core.plan import Problem
from .packages import Versions

ENGINES = ("docker-ce", "docker.io", "moby-engine", "docker")
"""The packages with dockerd."""
WITH_ENGINE = ("docker-ce-cli", "docker-ce-rootless-extras", "docker-cli", "moby-cli")
"""The other packages that have the version of the Engine."""
CONTAINERD = ("containerd.io", "containerd", "moby-containerd")
SHOWN = 6
_OWN_VERSIONS = re.compile(r"containerd|runc|compose|buildx|plugin|podman")
_DNF_PIN = re.compile(r"([\w.+-]+?)-((?:\d+:)?\d+[.*].*)")
_AROUND_VERSION = re.compile(r"^\d+:|\.(x86_64(_v\d)?|aarch64|ppc64le|s390x|noarch)$")


@dataclass(frozen=True)
class Wanted:
    """A package, and the version that the user has asked for. Without one, any version will do."""

    name: str
    version: str = ""

    def among(self, versions: Versions) -> list[str]:
        """Return those of its versions that match."""
        return [version for version in versions.get(self.name, ()) if matches(self.version, version)]

    def argument(self, manager: str, *sources: Versions) -> str:
        """Return the argument for the package manager, with the newest matching version.

        If the `sources` have none, it has the requested one.
        """
        requested = self.version if manager == "apt" else self.version.rpartition(":")[2]
        version = newest(match for versions in sources for match in self.among(versions)) or requested
        separator = "=" if manager == "apt" else "-"
        return f"{self.name}{separator}{version}" if self.version else self.name


def engines(manager: str) -> tuple[str, ...]:
    """Return the packages that can contain the Engine. Debian's package docker is another program."""
    return tuple(name for name in ENGINES if name != "docker" or manager != "apt")


def parse_packages(entries: Iterable[str], manager: str) -> list[Wanted]:
    """Parse the entries of engine_packages: NAME, NAME=VERSION, or with dnf also NAME-VERSION."""
    found = []
    for entry in entries:
        pin = _DNF_PIN.fullmatch(entry) if manager != "apt" and not entry.endswith(".rpm") else None
        name_and_version = pin.groups() if pin else entry.split("=", 1)
        found.append(Wanted(*name_and_version))
    return found


def with_version(packages: Sequence[Wanted], version: str) -> list[Wanted]:
    """Return the packages after engine_version was given to those of the Engine. If these have unknown names, to all that can be one."""
    known = any(package.name in ENGINES for package in packages)

    def follows(name: str) -> bool:
        if known:
            return name in ENGINES or name in WITH_ENGINE
        return not _OWN_VERSIONS.search(name)

    return [replace(package, version=package.version or version) if follows(package.name) else package for package in packages]


def matches(requested: str, version: str) -> bool:
    """Return whether a package has the requested version: its first numbers, all of it, or a pattern.

    The epoch does not count. It differs between the sources, and even between docker-ce and docker-ce-cli.
    """
    pattern, plain = _AROUND_VERSION.sub("", requested) or "*", _AROUND_VERSION.sub("", version)
    if re.fullmatch(r"\d+(\.\d+)*", pattern):
        return bool(re.match(rf"{re.escape(pattern)}(?!\d)", plain)) and not re.search(r"~(alpha|beta|rc)", plain)
    return any(fnmatchcase(notation, pattern) for notation in (version, plain, plain.rpartition("-")[0] or plain))


def newest(versions: Iterable[str]) -> str:
    """Return the newest of the versions of one package, "" if there are none."""
    return max(versions, key=_order, default="")


def _order(version: str) -> list[tuple[int, int, str]]:
    """Return a key that sorts as dpkg and rpm do: by the epoch, then by each number.

    A tilde comes before the end, and a further number after a release.
    """
    parts = re.findall(r"\d+|[a-zA-Z]+|[~+-]", version if ":" in version else f"0:{version}")
    ranks = {"~": 0, "-": 2}
    key = []
    for part in parts:
        if part.isdigit():
            key.append((4, int(part), ""))
        else:
            key.append((ranks.get(part, 3), 0, part))
    end = (1, 0, "")
    return [*key, end]


def upstream(version: str) -> str:
    """Return the version of the program in that of its package: "1.7.28" for "0:1.7.28-2.el9"."""
    return "".join(re.findall(r"^\d+(?:\.\d+)*", _AROUND_VERSION.sub("", version)))


def major(version: str) -> int:
    """Return the first number of the version of the program."""
    return int(upstream(version).partition(".")[0] or 0)


def unavailable(packages: Iterable[Wanted], available: Versions, installed: Versions) -> tuple[Problem, ...]:
    """Return a problem for the first package that the repositories have only in other versions.

    The package manager reports those that they lack.
    """
    for package in packages:
        if available.get(package.name) and not package.among(available) and not package.among(installed):
            reason = f"this host cannot install these packages (its repositories have {_listed(available[package.name])})"
            fix = "correct engine_version or engine_packages, or add a repository. The Engine was not changed"
            return (Problem(f"{package.name}={package.version}", reason, fix),)
    return ()


def _listed(versions: Collection[str]) -> str:
    names = list(dict.fromkeys(map(upstream, sorted(versions, key=_order, reverse=True))))
    return ", ".join(names[:SHOWN]) + (" and older versions" if names[SHOWN:] else "")
