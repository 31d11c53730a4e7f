# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds the container images of the catalog, each as one layer, and stores them in the cache."""

import gzip
import hashlib
import json
import os
import re
import shutil
import subprocess
import tarfile
import tempfile
from collections.abc import Callable
from pathlib import Path
from typing import Any

from .catalog import IMAGES, Image
from .command import run
from .debian import Release
from .errors import LabError
from .recipe import digest_of
from .state import cache_folder, locked

OWN_FILES = Path(__file__).resolve().parent.parent / "containers"
# Increase this if this file builds a different image from the same parts.
_VERSION = 1
_LOADER = "/usr/lib64/ld-linux-x86-64.so.2"
_MERGED = ("bin", "lib", "lib64")
_OCI = "application/vnd.oci.image"


def programs_of(name: str, folder: str | None) -> list[Path]:
    """The programs that an image takes from the folder of the user. Raises LabError if one is missing."""
    for program in IMAGES[name].programs:
        if not folder or not os.access(Path(folder, program), os.X_OK):
            raise LabError(f"Image {name}: Debian has no package for the program {program}. Set --programs to a folder that has it.")
    return [Path(folder or "", program) for program in IMAGES[name].programs]


def key(image: Image, own: Path, programs: list[Path]) -> str:
    """A hash of all parts of an image (12 hex digits). Programs are large, so their size and time stand for their content."""
    stamps = [(path.stat().st_size, path.stat().st_mtime_ns) for path in programs]
    return hashlib.sha256(json.dumps([_VERSION, vars(image), digest_of(own), stamps]).encode()).hexdigest()[:12]


def ensure(name: str, programs: list[Path], report: Callable[[str], None]) -> Path:
    """The folder with the files manifest, config and layer of an image. Builds the image if it is not in the cache."""
    image = IMAGES[name]
    folder = cache_folder() / f"container-{name}-{key(image, OWN_FILES / image.name, programs)}"
    with locked(cache_folder() / "containers.lock"):
        if not folder.exists():
            report(f"building the container image {image.reference} (only once, it is stored in {cache_folder()})")
            with tempfile.TemporaryDirectory(dir=cache_folder(), prefix=".container-") as name_of_work:
                work = Path(name_of_work)
                paths = _unpack(image, OWN_FILES / image.name, programs, work)
                _write(image, work / "root", paths, work / "result")
                (work / "result").rename(folder)
    os.utime(folder)
    return folder


def _unpack(image: Image, own: Path, programs: list[Path], work: Path) -> set[Path]:
    """Fill the folder root in ``work``. Returns those of its paths that belong in the image."""
    root = work / "root"
    for name in _MERGED:
        (root / "usr" / name).mkdir(parents=True)
        (root / name).symlink_to(f"usr/{name}")
    release = Release(image.suite, work / "apt")
    release.unpack(release.with_dependencies(["busybox-static", "libc6", *image.packages]), root)
    for name in ("tmp", "usr/local/bin", *image.folders):
        (root / name).mkdir(parents=True, exist_ok=True)
    (root / "tmp").chmod(0o1777)
    (root / "etc/passwd").write_text("root:x:0:0::/:/bin/sh\napp:x:999:999::/:/bin/sh\n")
    paths = {root / name for name in (*_MERGED, "tmp", "etc/passwd", "usr/bin/busybox", *image.folders)}
    for applet in set(run([str(root / "usr/bin/busybox"), "--list"]).split()) - {"busybox"}:
        (root / "usr/bin" / applet).unlink(missing_ok=True)
        (root / "usr/bin" / applet).symlink_to("busybox")
        paths.add(root / "usr/bin" / applet)
    paths |= {Path(shutil.copy(program, root / "usr/local/bin")) for program in programs}
    if own.exists():
        shutil.copytree(own, root, dirs_exist_ok=True)
        paths |= {root / path.relative_to(own) for path in own.rglob("*")}
    if "usr/bin/python3" in image.files:
        # Without bytecode, Python compiles its library at each start of a container.
        run(
            ["chroot", str(root), "python3", "-m", "compileall", "-q", *(name for name in image.files if "lib/python" in name)], timeout=300
        )
    for pattern in image.files:
        found = list(root.glob(pattern))
        if not found:
            raise LabError(f"Image {image.reference}: its packages have no file {pattern}. Correct its row in catalog.py.")
        paths |= {path for top in found for path in (top, *top.rglob("*"))}
    return paths | {library for path in paths for library in _libraries(root, path)}


def _libraries(root: Path, path: Path) -> set[Path]:
    """The shared libraries that a file needs, with the links to them."""
    if path.is_symlink() or not path.is_file():
        return set()
    with path.open("rb") as file:
        head = file.read(8192)
    if not head.startswith(b"\x7fELF"):
        return set()
    loader, inside = ["chroot", str(root), _LOADER], f"/{path.relative_to(root)}"
    # The status is 1 for a static program. One without libraries can still need the loader, as programs in Go do.
    static = subprocess.run([*loader, "--verify", inside], check=False, timeout=60).returncode == 1
    names = [] if static else re.findall(r"(/\S+) \(0x", run([*loader, "--list", inside]))
    links = [root / name.lstrip("/") for name in (*names, *([_LOADER] if b"/ld-linux-x86-64.so.2\0" in head else []))]
    return {each for link in links for each in (link.parent.resolve() / link.name, link.resolve())}


def _write(image: Image, root: Path, paths: set[Path], result: Path) -> None:
    result.mkdir()
    plain = root.with_name("layer.tar")
    parents = {parent for path in paths for parent in path.parents if root in parent.parents}
    with tarfile.open(plain, "w") as archive:
        for path in sorted(paths | parents):
            entry = archive.gettarinfo(path, str(path.relative_to(root)))
            entry.uname = entry.gname = ""
            entry.uid = entry.gid = int(image.config["User"].split(":")[0]) if entry.name in image.folders else 0
            entry.mtime = int(entry.mtime)
            if entry.isreg():
                with path.open("rb") as content:
                    archive.addfile(entry, content)
            else:
                archive.addfile(entry)
    with plain.open("rb") as source, gzip.open(result / "layer", "wb", compresslevel=1) as packed:
        shutil.copyfileobj(source, packed)
    layers = {"type": "layers", "diff_ids": [digest(plain)]}
    (result / "config").write_text(json.dumps({"architecture": "amd64", "os": "linux", "config": image.config, "rootfs": layers}))
    manifest = {
        "schemaVersion": 2,
        "mediaType": f"{_OCI}.manifest.v1+json",
        "config": _descriptor(result / "config", f"{_OCI}.config.v1+json"),
        "layers": [_descriptor(result / "layer", f"{_OCI}.layer.v1.tar+gzip")],
    }
    (result / "manifest").write_text(json.dumps(manifest))
    (result / "recipe.json").write_text(json.dumps(vars(image)))


def _descriptor(path: Path, media_type: str) -> dict[str, Any]:
    return {"mediaType": media_type, "digest": digest(path), "size": path.stat().st_size}


def digest(path: Path) -> str:
    """The digest of a file, as registries write it."""
    with path.open("rb") as file:
        return f"sha256:{hashlib.file_digest(file, 'sha256').hexdigest()}"
