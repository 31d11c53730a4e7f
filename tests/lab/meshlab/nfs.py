# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Gives the nodes the kernel modules of NFS, which their image does not have."""

import os
import re
import shutil
import tempfile
from collections.abc import Callable
from pathlib import Path

from . import access, kernels
from .command import run
from .debian import Release
from .errors import LabError
from .kernels import Kernel
from .requirements import BUILD_KERNEL_PROGRAMS, require
from .state import Lab, cache_folder, locked

CONFIGURATION = kernels.CONFIGURATION.with_name("kernel-nfs.config")
NEVER_MODULES = {"net/handshake": ("handshake.o", "netlink.c"), "fs/nfs_common": ("common.o", "common.c")}
"""Code that NFS needs, and that Linux only builds into the kernel itself: the object and one of its sources, by folder."""


def install(lab: Lab, report: Callable[[str], None]) -> None:
    """Copy the modules to each running node. It loads them when it needs them."""
    kernel = Kernel(Path(lab.kernel))
    folder = _built(kernel, report) if kernel.built else kernel.modules / "kernel/fs"
    names = sorted(path.name for path in folder.iterdir() if kernel.built or path.name.startswith(("nfs", "lockd", "netfs")))
    for node in (name for name, each in lab.nodes.items() if each.ready):
        access.send(lab, node, folder, names, f"/usr/lib/modules/{kernel.modules.name}/extra", "depmod && sync")
        report(f"{node}: the kernel has NFS")


def _built(kernel: Kernel, report: Callable[[str], None]) -> Path:
    folder = kernel.folder / "nfs"
    with locked(cache_folder() / "nfs.lock"):
        if not folder.exists():
            require(BUILD_KERNEL_PROGRAMS, {})
            report(f"building the modules of NFS (only once, they are stored in {folder})")
            with tempfile.TemporaryDirectory(dir=cache_folder(), prefix=".nfs-") as work:
                _build(kernel, Path(work)).rename(folder)
    return folder


def _as_modules(source: Path) -> None:
    for folder, (target, file) in NEVER_MODULES.items():
        makefile, code = source / folder / "Makefile", source / folder / file
        makefile.write_text(re.sub(rf"^obj-\S+(?=\s+\+= {re.escape(target)}$)", "obj-m", makefile.read_text(), flags=re.MULTILINE))
        code.write_text(f'{code.read_text()}MODULE_LICENSE("GPL");\n')


def _build(kernel: Kernel, work: Path) -> Path:
    (work / "config").write_text(kernels.CONFIGURATION.read_text() + CONFIGURATION.read_text())
    source = kernels.configured_source(Release(kernels.SOURCE_FROM, work / "apt"), work, work / "config")
    make = ["make", "-C", str(source), "ARCH=um"]
    if run([*make, "-s", "kernelversion"]).strip() != kernel.modules.name:
        raise LabError(f"Debian no longer has the source of Linux {kernel.modules.name}. Remove {kernel.folder}, and run `lab kernel`.")
    _as_modules(source)
    # Without the symbols of the kernel itself, the build can only warn that it does not know them.
    run([*make, f"-j{os.cpu_count()}", "KBUILD_MODPOST_WARN=1", "modules"], timeout=3600)
    (work / "result").mkdir()
    for module in source.rglob("*.ko"):
        shutil.copy(module, work / "result")
    return work / "result"
