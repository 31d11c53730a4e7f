# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks the package manager which versions it has, and what a command would do."""

from __future__ import annotations

import os
import re
import tempfile
from collections.abc import Collection, Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path

from ..._base.core.commands import Command, Finished, failed
from ..._base.core.waiting import look_until
from ..._base.system.host import Host
from .holds import without_holds
from .offer import APT, Offer, read_available, read_locked, read_offer, simulation

LOCK_SECONDS = 300
DPKG_STATUS = "/var/lib/dpkg/status"
VERSION_LOCKS = ("/etc/dnf/plugins/versionlock.list", "/etc/dnf/versionlock.toml")
_LOCKED = re.compile(r"Could not get lock|lock was locked by another process")
"""The errors of apt-get, and of dpkg below apt-mark."""


def run_when_free(host: Host, command: Command) -> None:
    """Run a command as soon as the package manager is free. Raises CommandFailed.

    apt waits for the lock of dpkg, but not for those of its lists and downloads, which its daily jobs hold.
    """
    done = look_until(lambda: host.run(command), lambda done: not done.status or not _LOCKED.search(done.errors), LOCK_SECONDS)
    if done.status:
        raise failed(command, done)


def read_held(host: Host, manager: str) -> list[str]:
    """Return the packages that `apt-mark hold` or `dnf versionlock` keep at their version."""
    if manager == "apt":
        return host.output(Command(("apt-mark", "showhold"))).split()
    return read_locked("\n".join(host.read(path) or "" for path in VERSION_LOCKS))


class Lists:
    """The package lists of a host."""

    def __init__(self, host: Host, manager: str, options: Sequence[str] = ()) -> None:
        self._host, self._manager, self._options = host, manager, tuple(options)
        self._refresh: tuple[str, ...] = ()

    def update(self) -> None:
        """Read the repositories again. dnf does so with its next command. Raises CommandFailed."""
        if self._manager != "apt":
            self._refresh = ("--refresh",)
            return
        # otherwise a repository that does not answer is only a warning, and there would be nothing to upgrade
        run_when_free(self._host, Command((*APT, "update", "--option=APT::Update::Error-Mode=any", *self._options)))

    def available(self, names: Sequence[str]) -> dict[str, tuple[str, ...]]:
        """Return the versions of these packages in the repositories."""
        if not names:
            return {}
        query = (self._manager, "repoquery", "--quiet", "--queryformat=%{name} %{epoch}:%{version}-%{release}\n")
        argv = ("apt-cache", *self._options, "madison") if self._manager == "apt" else query
        return read_available(self._manager, self._run(Command((*argv, *names))).output)

    def ask(self, commands: Sequence[Command]) -> Offer:
        """Return what these commands would do."""
        offers = [read_offer(self._manager, self._run(simulation(command, self._options))) for command in commands]
        packages = {name: version for offer in offers for name, version in offer.packages.items()}
        kept = [name for offer in offers for name in offer.kept]
        errors = [offer.error for offer in offers if offer.error]
        removed = sorted(name for offer in offers for name in offer.removed)
        return Offer(packages, tuple(kept), " ".join(errors), tuple(removed))

    def _run(self, command: Command) -> Finished:
        refresh, self._refresh = self._refresh, ()
        return self._host.run(Command((*command.argv, *refresh)))


@contextmanager
def open_lists(host: Host, manager: str, temporary: bool = False, released: Collection[str] = ()) -> Iterator[Lists]:
    """Yield the package lists of the host. For check mode, apt can use `temporary` ones, which are empty until their update.

    apt answers as if the `released` packages were not held. dnf cannot.
    """
    if manager != "apt" or not (temporary or released):
        yield Lists(host, manager)
        return
    with tempfile.TemporaryDirectory(prefix="meshwork-") as folder:
        settings = ["Dir::Cache::pkgcache="]
        if temporary:
            # apt downloads as its own user
            os.chmod(folder, 0o755)
            os.mkdir(f"{folder}/partial")
            settings = [f"Dir::State::Lists={folder}", *settings, "Dir::Cache::srcpkgcache="]
        if released:
            # `apt-get update` deletes the files that it does not know in the folder of the lists
            status = Path(folder, "dpkg", "status")
            status.parent.mkdir()
            status.write_text(without_holds(host.read(DPKG_STATUS) or "", released), encoding="utf-8", errors="surrogateescape")
            settings.append(f"Dir::State::status={status}")
        yield Lists(host, manager, [f"--option={setting}" for setting in settings])
