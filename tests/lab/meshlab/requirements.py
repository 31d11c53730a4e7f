# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the requirements of the lab on this machine, and reports all missing ones at once."""

import os
import shutil
from collections.abc import Callable, Mapping
from pathlib import Path

from .errors import LabError
from .processor import needed_programs

# Programs with their Debian packages.
RUN_PROGRAMS = {
    "ip": "iproute2",
    "nft": "nftables",
    "nsenter": "util-linux",
    "taskset": "util-linux",
    "ssh": "openssh-client",
    "ssh-keygen": "openssh-client",
}
BUILD_PROGRAMS = {
    "mmdebstrap": "mmdebstrap",
    "mke2fs": "e2fsprogs",
    "dpkg-deb": "dpkg",
}
REGISTRY_PROGRAMS = {"curl": "curl", "dpkg-deb": "dpkg"}
PACKAGES_PROGRAMS = {"debugfs": "e2fsprogs", "dpkg-deb": "dpkg"}
FETCH_KERNEL_PROGRAMS = {"patchelf": "patchelf"}
BUILD_KERNEL_PROGRAMS = {
    "make": "make",
    "gcc": "gcc libc6-dev",
    "flex": "flex",
    "bison": "bison",
    "bc": "bc",
    "xz": "xz-utils",
    "patch": "patch",
}
_SBIN = "/usr/local/sbin:/usr/sbin:/sbin"


def missing_packages(programs: Mapping[str, str], find: Callable[[str], str | None]) -> list[str]:
    """The sorted names of the packages whose programs ``find`` does not find."""
    return sorted({package for program, package in programs.items() if find(program) is None})


def _find(program: str) -> str | None:
    return shutil.which(program, path=os.environ.get("PATH", "/usr/bin:/bin") + ":" + _SBIN)


def _free_bytes(path: Path) -> int:
    while not path.exists():
        path = path.parent
    return shutil.disk_usage(path).free


def require_root() -> None:
    """Raises LabError if this process does not run as root."""
    if os.geteuid() != 0:
        raise LabError("The lab creates network namespaces. Run it as root: `sudo tests/lab/lab ...`.")


def require(programs: Mapping[str, str], room: Mapping[Path, int]) -> None:
    """Check permissions, devices, programs and free space (bytes by folder). Raises LabError with all problems."""
    require_root()
    problems = []
    try:
        os.close(os.open("/dev/net/tun", os.O_RDWR))
    except OSError as error:
        problems.append(f"Cannot open /dev/net/tun ({error.strerror}). Run `modprobe tun`. In a container, add --device /dev/net/tun.")
    packages = missing_packages({**programs, **needed_programs()}, _find)
    if packages:
        problems.append(f"Packages are missing. Run `apt-get install --no-install-recommends {' '.join(packages)}`.")
    for path, needed in room.items():
        free = _free_bytes(path)
        if free < needed:
            problems.append(f"{path} has only {free >> 20} MiB of free space. The lab needs {needed >> 20} MiB.")
    if problems:
        raise LabError("This machine cannot run the lab:\n" + "\n".join(f"- {problem}" for problem in problems))
    os.environ["PATH"] = os.environ.get("PATH", "/usr/bin:/bin") + ":" + _SBIN
