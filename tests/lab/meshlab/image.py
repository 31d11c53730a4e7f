# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds the disk images of the nodes, and stores them in a cache outside of the repository."""

import hashlib
import json
import os
import shlex
import shutil
import subprocess
import time
from collections.abc import Callable, Sequence
from pathlib import Path

from .command import run
from .errors import LabError
from .kernel import run_once
from .kernels import Kernel
from .recipe import RECIPE_FOLDER, Recipe, read_cloud_recipe, read_recipe
from .requirements import BUILD_PROGRAMS, RUN_PROGRAMS, require
from .state import cache_folder, every_lab, locked

DISK_SIZE = "8G"
_ROOM_TO_BUILD = 3 << 30
_MEMORY = Path("/dev/shm")
_MEMORY_TO_BUILD = 1500 << 20
_SEED_DEADLINE = 300.0
_UNUSED_AFTER = 14 * 86400.0
# Documentation and translations are a third of a minimal Debian. /usr/share/doc/*/copyright stays.
_EXCLUDED = (
    "path-exclude=/usr/share/man/*",
    "path-exclude=/usr/share/info/*",
    "path-exclude=/usr/share/locale/*",
    "path-exclude=/usr/share/doc/*",
    "path-include=/usr/share/doc/*/copyright",
    "path-exclude=/usr/share/lintian/*",
)


def ssh_key() -> Path:
    """The private SSH key of the lab. Creates it if it does not exist. The public key is in the same folder, with the suffix .pub."""
    key = cache_folder() / "ssh" / "id_ed25519"
    with locked(cache_folder() / "ssh.lock"):
        if not key.exists():
            key.parent.mkdir(parents=True, exist_ok=True)
            run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "meshwork-lab", "-f", str(key)])
    return key


def ensure(suite: str, kernel: Kernel | None, *, bare: bool, report: Callable[[str], None]) -> Path:
    """The disk image for a Debian release and a kernel. Builds the image if it is not in the cache.

    Without a kernel, it is that of a cloud node. Its folder then also has Debian's cloud kernel.

    Raises LabError if a program is missing, no mirror answers or the build fails.
    """
    require(RUN_PROGRAMS, {})
    public_key = ssh_key().with_suffix(".pub")
    if kernel:
        recipe = read_recipe(suite, bare=bare, kernel=kernel.folder.name, public_key=public_key.read_text(), nf_tables=kernel.built)
    else:
        recipe = read_cloud_recipe(suite, public_key.read_text())
    folder = cache_folder() / recipe.name
    # A lab whose image exists does not wait for the build of another one.
    if not (folder / "disk.img").exists():
        with locked(cache_folder() / "build.lock"):
            if not (folder / "disk.img").exists():
                require(RUN_PROGRAMS | BUILD_PROGRAMS, {cache_folder(): _ROOM_TO_BUILD, _MEMORY: _MEMORY_TO_BUILD})
                _build(recipe, kernel, folder, public_key, report)
                _remove_unused(report)
    os.utime(folder)
    return folder / "disk.img"


def _build(recipe: Recipe, kernel: Kernel | None, folder: Path, public_key: Path, report: Callable[[str], None]) -> None:
    # dpkg writes each file with fsync(2), which takes half of the time on a disk, and none in memory.
    root = _MEMORY / f"meshlab{str(cache_folder()).replace('/', '-')}"
    for leftover in (*cache_folder().glob(".building-*"), *_MEMORY.glob(root.name)):
        discard(leftover)
    work = cache_folder() / f".building-{recipe.name}"
    work.mkdir()
    clock = _Clock(report)
    report(f"building the image {recipe.name} (only once, it is stored in {cache_folder()})")
    disk = work / "disk.img"
    try:
        _bootstrap(recipe, kernel, root, public_key, work / "mmdebstrap.log")
        if recipe.in_apt_source:
            write_package_index(root / "var/lib/meshwork-apt")
        if kernel is None:
            for name in ("vmlinuz", "initrd.img"):
                shutil.copy(next((root / "boot").glob(f"{name}-*")), work / name)
        clock.lap(f"Debian {recipe.suite} installed")
        mke2fs = "mke2fs -q -t ext4 -L meshlab -m 0 -J size=16 -E lazy_itable_init=0 -d"
        run([*mke2fs.split(), str(root), str(disk), DISK_SIZE], timeout=300)
    finally:
        if root.exists():
            discard(root)
    clock.lap("disk written")
    if kernel and not recipe.bare:
        run_once(kernel, disk, work, word="meshlab.seed", done="meshlab-seed done", deadline=_SEED_DEADLINE)
        clock.lap("container image meshwork-lab:1 loaded")
    disk.chmod(0o444)
    (work / "recipe.json").write_text(json.dumps(vars(recipe) | {"seconds": clock.laps}, indent=1))
    work.rename(folder)
    report(f"image {recipe.name}: {(folder / 'disk.img').stat().st_blocks * 512 >> 20} MiB on disk")


def mounts_below(folder: Path, mounts: str) -> list[str]:
    """The mount points below ``folder`` in the text of /proc/self/mounts, innermost first."""
    points = [line.split()[1] for line in mounts.splitlines() if line.split()[1].startswith(f"{folder}/")]
    return sorted(points, reverse=True)


def discard(folder: Path) -> None:
    """Remove the folder of an interrupted build. Unmounts what is still mounted in its chroot, to not delete its content.

    Raises LabError if something is still mounted, since this could be /dev of this machine.
    """
    for point in mounts_below(folder, Path("/proc/self/mounts").read_text()):
        run(["umount", point])
    if mounts_below(folder, Path("/proc/self/mounts").read_text()):
        raise LabError(f"{folder} still has mounts, probably of a running build. Stop its mmdebstrap, and run again.")
    shutil.rmtree(folder)


def _remove_unused(report: Callable[[str], None]) -> None:
    """Remove images and kernels that no lab has used for two weeks. Each change of a recipe creates new ones."""
    in_use = {Path(path) for lab in every_lab() for path in (lab.kernel, *(Path(disk).parent for disk in lab.images.values()))}
    for folder in cache_folder().glob("*-*/"):
        idle = time.time() - folder.stat().st_mtime
        if (folder / "recipe.json").exists() and folder not in in_use and idle > _UNUSED_AFTER:
            shutil.rmtree(folder)
            report(f"{folder.name} removed: not used for {idle / 86400:.0f} days")


class _Clock:
    def __init__(self, report: Callable[[str], None]) -> None:
        self._print = report
        self._last = time.monotonic()
        self.laps: dict[str, float] = {}

    def lap(self, what: str) -> None:
        now = time.monotonic()
        self.laps[what] = round(now - self._last, 1)
        self._print(f"  {what} ({now - self._last:.0f} s)")
        self._last = now


def _bootstrap(recipe: Recipe, kernel: Kernel | None, root: Path, public_key: Path, log: Path) -> None:
    modules = kernel.modules if kernel else ""
    arguments = shlex.join([str(modules), str(RECIPE_FOLDER), str(public_key), recipe.iptables, *recipe.in_apt_source])
    bootstrap(recipe.suite, recipe.packages, [f'--customize-hook="{RECIPE_FOLDER}/customize" "$1" {arguments}'], root, log)


def bootstrap(suite: str, packages: Sequence[str], options: Sequence[str], target: Path, log: Path) -> None:
    """Install a minimal Debian in a folder or a tar archive, with more ``options`` of mmdebstrap. Raises LabError if that fails."""
    argv = [
        "mmdebstrap",
        "--mode=root",
        "--variant=minbase",
        f"--include={','.join(packages)}",
        '--aptopt=Acquire::Check-Valid-Until "false"',
        '--aptopt=Acquire::Languages "none"',
        *(f"--aptopt={line}" for line in _proxies()),
        *(f"--dpkgopt={line}" for line in _EXCLUDED),
        *options,
        suite,
        str(target),
    ]
    mirror = os.environ.get("MESHWORK_LAB_MIRROR")
    if mirror:
        argv.append(mirror)
    with log.open("w") as output:
        code = subprocess.run(argv, stdin=subprocess.DEVNULL, stdout=output, stderr=output, check=False).returncode
    if code != 0:
        text = log.read_text(errors="replace")
        if "Could not connect" in text or "Could not resolve" in text or "Failed to fetch" in text:
            advice = "No Debian mirror answers. Check the network, or set another mirror in MESHWORK_LAB_MIRROR."
        else:
            advice = f"See {log}."
        end = "\n".join(text.splitlines()[-15:])
        raise LabError(f"mmdebstrap failed with status {code}. {advice}\n{end}")


def _proxies() -> list[str]:
    """The apt proxy settings of this machine, for mmdebstrap."""
    dump = run(["apt-config", "dump", "Acquire::http::Proxy", "Acquire::https::Proxy"])
    return [line.rstrip(";") for line in dump.splitlines() if '""' not in line]


def write_package_index(folder: Path) -> None:
    """Write the file Packages for the .deb files in ``folder``, which makes it an apt source."""
    entries = []
    for deb in sorted(folder.glob("*.deb")):
        control = run(["dpkg-deb", "-f", str(deb)]).strip()
        digest = hashlib.sha256(deb.read_bytes()).hexdigest()
        entries.append(f"{control}\nFilename: ./{deb.name}\nSize: {deb.stat().st_size}\nSHA256: {digest}\n")
    if not entries:
        raise LabError(f"No package was downloaded to {folder}.")
    (folder / "Packages").write_text("\n".join(entries))
