# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Downloads and unpacks packages of any Debian release, without installing them."""

import os
from collections.abc import Sequence
from pathlib import Path

from .command import run

_KEYRING = "/usr/share/keyrings/debian-archive-keyring.gpg"


class Release:
    """A Debian release, with its package lists in the folder ``work``. Uses the apt settings of this machine, such as a proxy."""

    def __init__(self, suite: str, work: Path, installed: str = "") -> None:
        """Read the package lists. ``installed`` is a status file of dpkg. Raises LabError if the mirror does not answer."""
        self._work = work
        for folder in ("lists/partial", "cache/archives/partial"):
            (work / folder).mkdir(parents=True)
        (work / "status").write_text(installed)
        mirror = os.environ.get("MESHWORK_LAB_MIRROR") or "http://deb.debian.org/debian"
        # The Release file of a snapshot archive can be expired.
        (work / "sources.list").write_text(f"deb [signed-by={_KEYRING} check-valid-until=no] {mirror} {suite} main\n")
        settings = {
            "Dir::State::lists": work / "lists",
            "Dir::State::status": work / "status",
            "Dir::Cache": work / "cache",
            "Dir::Etc::sourcelist": work / "sources.list",
            "Dir::Etc::sourceparts": "/dev/null",
            "Acquire::Languages": "none",
            "APT::Sandbox::User": "root",
        }
        self._options = [f"-o{name}={value}" for name, value in settings.items()]
        run(["apt-get", "-qq", *self._options, "update"], timeout=300)

    def names(self, pattern: str) -> list[str]:
        """The names of the packages that match a regular expression."""
        found = run(["apt-cache", *self._options, "--names-only", "search", pattern])
        return [line.split()[0] for line in found.splitlines()]

    def with_dependencies(self, packages: Sequence[str]) -> list[str]:
        """The names of these packages and of all that they depend on, without those that are installed."""
        planned = run(["apt-get", *self._options, "--simulate", "--no-install-recommends", "install", *packages])
        return [line.split()[1] for line in planned.splitlines() if line.startswith("Inst ")]

    def download(self, packages: Sequence[str], into: Path) -> None:
        """Download packages to the folder ``into``."""
        into.mkdir(parents=True, exist_ok=True)
        run(["apt-get", "-qq", *self._options, "download", *packages], timeout=600, folder=into)
        # apt writes an epoch as %3a, and would decode it when it reads the folder as a source.
        for package in list(into.glob("*%*")):
            package.rename(into / package.name.replace("%", "_"))

    def unpack(self, packages: Sequence[str], into: Path) -> None:
        """Download packages and extract their files to the folder ``into``."""
        self.download(packages, self._work / "packages")
        for package in (self._work / "packages").iterdir():
            run(["dpkg-deb", "--extract", str(package), str(into)], timeout=300)
            package.unlink()
