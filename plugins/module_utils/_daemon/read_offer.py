# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Asks the package manager what a command would do."""

from __future__ import annotations

import os
import tempfile
from collections.abc import Sequence

from .._core.commands import Command
from .._system.host import Host
from .offer import APT, Offer, read_offer, simulation


def ask(host: Host, manager: str, commands: Sequence[Command], options: Sequence[str] = ()) -> Offer:
    """The offer with the package lists that the host has."""
    offers = [read_offer(manager, host.run(simulation(command, options))) for command in commands]
    packages = {name: version for offer in offers for name, version in offer.packages.items()}
    return Offer(packages, tuple(name for offer in offers for name in offer.kept), " ".join(filter(None, (each.error for each in offers))))


def ask_repositories(host: Host, manager: str, commands: Sequence[Command], checking: bool) -> Offer:
    """The offer with new package lists. When `checking`, apt stores them in a temporary directory. Raises CommandFailed."""
    if manager != "apt":
        return ask(host, manager, [Command((*command.argv, "--refresh")) for command in commands])
    with tempfile.TemporaryDirectory(prefix="meshwork-") as folder:
        # apt downloads as its own user
        os.chmod(folder, 0o755)
        os.mkdir(f"{folder}/partial")
        settings = (f"Dir::State::Lists={folder}", "Dir::Cache::pkgcache=", "Dir::Cache::srcpkgcache=") if checking else ()
        options = [f"--option={setting}" for setting in settings]
        # otherwise a repository that does not answer is only a warning, and there would be nothing to upgrade
        host.output(Command((*APT, "update", "--option=APT::Update::Error-Mode=any", *options)))
        if not checking:
            # waits for the installation of an interrupted run
            host.output(Command((*APT, "check")))
        return ask(host, manager, commands, options)
