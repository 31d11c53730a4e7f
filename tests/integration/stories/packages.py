# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sources from which hosts install packages: a signed apt repository with the layout of Docker's, and a folder with Python wheels."""

import hashlib
import os
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path

from .machines import LAB, Machines, run

SIGNER = "story@example.org"
CONTROL = """\
Package: {name}
Version: {version}
Architecture: {architecture}
Depends: {depends}
Conflicts: {instead_of}
Replaces: {instead_of}
Maintainer: nobody <nobody@example.org>
Description: package for a test
"""


def offer(machines: Machines, *names: str) -> None:
    """Let apt install these packages of Debian on each running node."""
    run([str(LAB), "--name", machines.name, "packages", *names], timeout=1800)


def unpacked(package: str, folder: Path, path: str, name: str) -> None:
    """Download a Debian package with apt, and copy one of its files to `folder`, as `name`."""
    with tempfile.TemporaryDirectory() as work:
        subprocess.run(["apt-get", "download", "--quiet=2", package], cwd=work, check=True, capture_output=True, timeout=300)
        (archive,) = Path(work).glob("*.deb")
        run(["dpkg-deb", "--extract", str(archive), f"{work}/content"], timeout=300)
        shutil.copy(Path(work, "content", path), folder / name)


def docker_repository(folder: Path, debian: Path, versions: Sequence[str], release: str = "bookworm") -> None:
    """Create an apt repository in `folder` with docker-ce in each of the versions. Its content is Debian's docker.io (the file `debian`).

    The layout is that of Docker's repository: dists/RELEASE, the component stable, and the key in the file gpg. docker-ce-cli has the same
    versions as docker-ce, and containerd.io has its own. Both packages are empty.
    """
    pool = folder / "pool"
    pool.mkdir(parents=True)
    content = folder / "content"
    run(["dpkg-deb", "--raw-extract", str(debian), str(content)], timeout=300)
    control = (content / "DEBIAN" / "control").read_text()
    fields = dict(line.split(": ", 1) for line in control.splitlines() if ": " in line and not line.startswith(" "))
    depends = f"{fields['Depends']}, containerd.io, docker-ce-cli"
    architecture = fields["Architecture"]
    for version in versions:
        engine = {"name": "docker-ce", "version": version, "depends": depends, "instead_of": "docker.io"}
        _pack(content, pool, architecture=architecture, **engine)
    shutil.rmtree(content)
    (content / "DEBIAN").mkdir(parents=True)
    for name, version in (*(("docker-ce-cli", version) for version in versions), ("containerd.io", "1.7.0-1")):
        empty = {"name": name, "version": version, "depends": "libc6", "instead_of": f"story-{name}"}
        _pack(content, pool, architecture=architecture, **empty)
    shutil.rmtree(content)
    with signing() as key:
        publish(folder, release, architecture, key)


def _pack(content: Path, pool: Path, **fields: str) -> None:
    (content / "DEBIAN" / "control").write_text(CONTROL.format(**fields))
    package = pool / f"{fields['name']}_{fields['version'].replace(':', '_')}.deb"
    run(["dpkg-deb", "--root-owner-group", "-Zgzip", "-z1", "--build", str(content), str(package)], timeout=300)


def _entries(folder: Path, packages: Sequence[Path]) -> str:
    entries = []
    for package in packages:
        control = run(["dpkg-deb", "--field", str(package)]).stdout.strip()
        size, digest = package.stat().st_size, hashlib.sha256(package.read_bytes()).hexdigest()
        entries.append(f"{control}\nFilename: {package.relative_to(folder)}\nSize: {size}\nSHA256: {digest}\n")
    return "\n".join(entries)


def publish(folder: Path, suite: str, architecture: str, key: Path) -> None:
    """Make `folder` a signed apt repository with the packages in its folder pool."""
    pool, release = folder / "pool", folder / "dists" / suite
    index = f"stable/binary-{architecture}/Packages"
    (release / index).parent.mkdir(parents=True)
    content = _entries(folder, sorted(pool.iterdir())).encode()
    (release / index).write_bytes(content)
    (release / "Release").write_text(
        f"Suite: {release.name}\nCodename: {release.name}\nArchitectures: {architecture}\nComponents: stable\n"
        f"Date: Sat, 01 Nov 2025 00:00:00 UTC\nSHA256:\n {hashlib.sha256(content).hexdigest()} {len(content)} {index}\n"
    )
    run(["gpg", "--homedir", str(key), "--batch", "--clearsign", "--output", str(release / "InRelease"), str(release / "Release")])
    shutil.copy(key / "gpg", folder)


@contextmanager
def signing() -> Iterator[Path]:
    """A folder of GnuPG with a new key for SIGNER. Its file gpg has the public key."""
    with tempfile.TemporaryDirectory() as home:
        gpg = ["gpg", "--homedir", home, "--batch", "--quiet", "--passphrase", "", "--pinentry-mode", "loopback"]
        try:
            # the clock of a node can be some seconds behind
            run([*gpg, "--faked-system-time", "20251101T000000", "--quick-generate-key", SIGNER, "rsa2048", "sign", "never"])
            run([*gpg, "--armor", "--output", f"{home}/gpg", "--export"])
            yield Path(home)
        finally:
            run(["gpgconf", "--homedir", home, "--kill", "all"])


def wheels(folder: Path, python: str, *requirements: str) -> None:
    """Download the requirements and their dependencies from PyPI, as wheels for a version of Python such as "3.11"."""
    pip = [sys.executable, "-m", "pip", "download", "--quiet", "--disable-pip-version-check", "--only-binary", ":all:"]
    run([*pip, "--python-version", python, "--dest", str(folder), *requirements], timeout=300)
    assert any(name.startswith("docker-") for name in os.listdir(folder))


def newer_packages(folder: Path, status: Path, suite: str, *names: str) -> None:
    """Create a flat apt repository in `folder` with packages of a Debian suite, and with what they need on a host with this dpkg status."""
    mirror = os.environ.get("MESHWORK_LAB_MIRROR") or "http://deb.debian.org/debian"
    with tempfile.TemporaryDirectory() as work:
        for name in ("lists/partial", "archives/partial", "empty"):
            Path(work, name).mkdir(parents=True)
        keyring = "/usr/share/keyrings/debian-archive-keyring.gpg"
        Path(work, "sources.list").write_text(f"deb [signed-by={keyring} check-valid-until=no] {mirror} {suite} main\n")
        places = {"State": work, "State::status": status, "Cache": work, "Etc::SourceList": f"{work}/sources.list"}
        places["Etc::SourceParts"] = places["Etc::PreferencesParts"] = f"{work}/empty"
        apt = ["apt-get", "-qq", "-oAcquire::Languages=none", *(f"-oDir::{name}={path}" for name, path in places.items())]
        run([*apt, "update"], timeout=300)
        run([*apt, "install", "--download-only", "--no-install-recommends", *names], timeout=600)
        for package in Path(work, "archives").glob("*.deb"):
            shutil.copy(package, folder / package.name.replace("%", "_"))
    (folder / "Packages").write_text(_entries(folder, sorted(folder.glob("*.deb"))))


def next_package(folder: Path, status: Path, name: str, installed: str) -> str:
    """Create a flat apt repository in `folder` with Debian's own package in a version above `installed`. Return this version."""
    version = f"{installed}+story1"
    with tempfile.TemporaryDirectory() as work:
        # the installed version can be a security update, which is in another suite
        newer_packages(Path(work), status, "trixie", "--reinstall", "--allow-downgrades", f"{name}/trixie")
        (archive,) = Path(work).glob(f"{name}_*.deb")
        content = Path(work, "content")
        run(["dpkg-deb", "--raw-extract", str(archive), str(content)], timeout=300)
        control = content / "DEBIAN" / "control"
        control.write_text(re.sub(r"(?m)^Version: .*", f"Version: {version}", control.read_text()))
        run(["dpkg-deb", "--root-owner-group", "-Zzstd", "-z1", "--build", str(content), str(folder)], timeout=300)
    (folder / "Packages").write_text(_entries(folder, sorted(folder.glob("*.deb"))))
    return version
