# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Gives the nodes an apt source with more packages of Debian, so that they install them as a real host does."""

import re
import tempfile
from collections.abc import Callable, Sequence
from pathlib import Path

from . import access
from .catalog import SUITE
from .command import run
from .debian import Release
from .errors import LabError
from .image import write_package_index
from .state import Lab, cache_folder, locked

_ON_NODE = "/var/lib/meshwork-packages"


def check_names(names: Sequence[str]) -> None:
    """Raises LabError for a name that Debian does not allow. The names become paths, and words of a shell."""
    for name in names:
        if not re.fullmatch(r"[a-z0-9][a-z0-9+.-]+", name):
            raise LabError(f"{name!r} is not the name of a Debian package. Use a name as in `apt-get install`, without a version.")


def offer(lab: Lab, names: Sequence[str], report: Callable[[str], None]) -> None:
    """Add the packages to the apt sources of each running node that does not have them. Installs nothing."""
    check_names(names)
    for node in (name for name, each in lab.nodes.items() if each.ready):
        present = access.on_node(lab, node, ["ls /etc/apt/sources.list.d"]).split()
        missing = [name for name in names if f"meshlab-{name}.list" not in present]
        if missing:
            suite = lab.options.suite_of(node)
            _send(lab, node, _fetch(suite, Path(lab.images[suite]), missing, report), missing)
        report(f"{node}: apt can install {', '.join(names)}")


def _fetch(suite: str, disk: Path, names: Sequence[str], report: Callable[[str], None]) -> Path:
    """The folder with one apt source for each package. It is beside the disk image, since each has only what that image lacks."""
    folder = disk.with_name("packages")
    with locked(cache_folder() / "packages.lock"):
        missing = [name for name in names if not (folder / name).exists()]
        if missing:
            report(f"downloading {', '.join(missing)} (only once, stored in {folder})")
            folder.mkdir(exist_ok=True)
            with tempfile.TemporaryDirectory(dir=cache_folder(), prefix=".packages-") as work:
                release = Release(suite, Path(work, "apt"), installed=run(["debugfs", "-R", "cat /var/lib/dpkg/status", str(disk)]))
                for name in missing:
                    source = Path(work, "sources", name)
                    release.download(sorted({name, *release.with_dependencies([name])}), source)
                    write_package_index(source)
                    source.rename(folder / name)
    return folder


def _send(lab: Lab, node: str, folder: Path, names: Sequence[str]) -> None:
    sources = [f"echo 'deb [trusted=yes] file:{_ON_NODE}/{name} ./' >/etc/apt/sources.list.d/meshlab-{name}.list" for name in names]
    access.send(lab, node, folder, names, _ON_NODE, " && ".join([*sources, "apt-get -qq update", "sync"]))


def unpacked(names: Sequence[str]) -> Path:
    """A folder with the files of these packages, without their dependencies. Their servers would start if they were installed."""
    check_names(names)
    folder = cache_folder() / f"programs-{SUITE}-{'-'.join(sorted(names))}"
    with locked(cache_folder() / "packages.lock"):
        if not folder.exists():
            with tempfile.TemporaryDirectory(dir=cache_folder(), prefix=".packages-") as work:
                Release(SUITE, Path(work, "apt")).unpack(names, Path(work, "root"))
                Path(work, "root").rename(folder)
    return folder
