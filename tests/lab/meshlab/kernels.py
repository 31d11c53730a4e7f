# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Selects the kernel of the nodes: the one that `lab kernel` has built, or else that of Debian, which is slower."""

import hashlib
import json
import os
import re
import shutil
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from .command import run
from .debian import Release
from .processor import preloaded
from .requirements import BUILD_KERNEL_PROGRAMS, FETCH_KERNEL_PROGRAMS, require
from .state import cache_folder, locked

CONFIGURATION = Path(__file__).resolve().parent.parent / "kernel.config"
PATCH = CONFIGURATION.with_suffix(".patch")
# The first release whose User Mode Linux runs Docker fast, and whose kernel still supports iptables.
_PACKAGED_FROM = "trixie"
SOURCE_FROM = "unstable"
_ROOM_TO_BUILD = 4 << 30
_ROOM_TO_FETCH = 1 << 30


@dataclass(frozen=True)
class Kernel:
    """A kernel of User Mode Linux in the cache."""

    folder: Path

    @property
    def program(self) -> Path:
        """The kernel, which is a normal program."""
        return self.folder / "linux.uml"

    @property
    def modules(self) -> Path:
        """The folder of its modules, with the version as its name. For a built kernel, it has only the list of built-in modules."""
        return next((self.folder / "modules").iterdir())

    @property
    def built(self) -> bool:
        """Whether `lab kernel` has built it on this machine."""
        return self.folder.name.startswith("kernel-built-")

    @property
    def words(self) -> list[str]:
        """Arguments for speed: the built kernel can trace system calls with seccomp(2). That of Debian 13 does not support this."""
        return ["seccomp=on"] if self.built else []

    def environment(self) -> dict[str, str]:
        """The environment variables of the kernel process on this machine."""
        library = None if self.built else preloaded(cache_folder())
        return {"MESHLAB_KERNEL": str(self.program)} | ({"LD_PRELOAD": str(library)} if library else {})


def best(report: Callable[[str], None]) -> Kernel:
    """The built kernel if it is in the cache, and otherwise that of Debian. Downloads the latter if it is missing."""
    return _cached(f"kernel-built-*-{_source_key()}") or _cached("kernel-debian-*") or _fetch(report)


def build(report: Callable[[str], None]) -> Kernel:
    """Build the kernel of tests/lab/kernel.config with kernel.patch, unless it is in the cache. New labs use it."""
    done = _cached(f"kernel-built-*-{_source_key()}")
    if done:
        report(f"{done.folder.name} is already built")
        return done
    require(BUILD_KERNEL_PROGRAMS, {cache_folder(): _ROOM_TO_BUILD})
    with _work_folder("kernel") as work:
        report(f"building the kernel (only once, it is stored in {cache_folder()})")
        source = configured_source(Release(SOURCE_FROM, work / "apt"), work, CONFIGURATION)
        make = ["make", "-C", str(source), "ARCH=um", f"-j{(os.cpu_count() or 1) + 1}"]
        run([*make, "vmlinux", "modules_prepare"], timeout=3600)
        result = work / "result"
        version = run([*make[:4], "-s", "kernelrelease"]).split()[-1]
        modules = result / "modules" / version
        modules.mkdir(parents=True)
        shutil.copy(source / "vmlinux", result / "linux.uml")
        run(["strip", str(result / "linux.uml")])
        for name in ("modules.builtin", "modules.builtin.modinfo"):
            shutil.copy(source / name, modules / name)
        (modules / "modules.order").touch()
        return _keep(result, f"kernel-built-{version}-{_source_key()}", report)


def configured_source(release: Release, work: Path, configuration: Path) -> Path:
    """Unpack the newest source of Linux in ``work``, and apply the patch and a configuration. Returns its folder."""
    name = max(release.names(r"^linux-source-[0-9]+\.[0-9]+$"), key=_numbers)
    release.unpack([name], work)
    run(["tar", "-C", str(work), "-xf", str(work / f"usr/src/{name}.tar.xz")], timeout=900)
    run(["patch", "--quiet", "--strip=1", f"--directory={work / name}", f"--input={PATCH}"])
    run(["make", "-C", str(work / name), "ARCH=um", f"KCONFIG_ALLCONFIG={configuration}", "allnoconfig"], timeout=300)
    return work / name


def _fetch(report: Callable[[str], None]) -> Kernel:
    """Download the kernel of Debian 13 with its C library, since the library of this machine can be older."""
    require(FETCH_KERNEL_PROGRAMS, {cache_folder(): _ROOM_TO_FETCH})
    with locked(cache_folder() / "kernel.lock"):
        if done := _cached("kernel-debian-*"):
            return done
        with _work_folder("kernel-debian") as work:
            Release(_PACKAGED_FROM, work / "apt").unpack(["user-mode-linux", "libc6"], work)
            result = work / "result"
            shutil.copytree(work / "usr/lib/uml/modules", result / "modules")
            shutil.copytree(work / "usr/lib/x86_64-linux-gnu", result / "lib")
            shutil.copy(work / "usr/bin/linux.uml", result / "linux.uml")
            version = next((result / "modules").iterdir()).name
            name = f"kernel-debian-{version}"
            library = cache_folder() / name / "lib"
            interpreter = library / "ld-linux-x86-64.so.2"
            run(["patchelf", "--set-interpreter", str(interpreter), "--set-rpath", str(library), str(result / "linux.uml")])
            return _keep(result, name, report)


def _keep(result: Path, name: str, report: Callable[[str], None]) -> Kernel:
    (result / "recipe.json").write_text(json.dumps({"kernel": name}))
    result.rename(cache_folder() / name)
    report(f"{name} is ready")
    return Kernel(cache_folder() / name)


@contextmanager
def _work_folder(name: str) -> Iterator[Path]:
    """A temporary folder in the cache. Also removes the folder of an interrupted run."""
    work = cache_folder() / f".making-{name}"
    shutil.rmtree(work, ignore_errors=True)
    work.mkdir(parents=True)
    try:
        yield work
    finally:
        shutil.rmtree(work, ignore_errors=True)


def _cached(pattern: str) -> Kernel | None:
    found = sorted(cache_folder().glob(pattern), key=lambda folder: _numbers(folder.name))
    if not found:
        return None
    os.utime(found[-1], (time.time(), time.time()))
    return Kernel(found[-1])


def _numbers(name: str) -> list[int]:
    return [int(number) for number in re.findall(r"(?<=[-.])[0-9]+", name)]


def _source_key() -> str:
    return hashlib.sha256(CONFIGURATION.read_bytes() + PATCH.read_bytes()).hexdigest()[:8]
