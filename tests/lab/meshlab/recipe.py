# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The parts of an image, and the key under which it is stored. Images with the same parts have the same key."""

import hashlib
import json
import os
import stat
from dataclasses import dataclass, replace
from pathlib import Path

RECIPE_FOLDER = Path(__file__).resolve().parent.parent / "image"
# Increase this if image.py builds a different image from the same parts.
RECIPE_VERSION = 2

# Since Debian 13, the command docker is in a separate package, which docker.io only recommends.
ENGINE_PACKAGES = {
    "bookworm": ("docker.io", "python3-docker", "python3-pyroute2"),
    "trixie": ("docker.io", "docker-cli", "python3-docker", "python3-pyroute2"),
    "unstable": ("docker.io", "docker-cli", "python3-docker", "python3-pyroute2"),
}
SUITES = tuple(ENGINE_PACKAGES)
# The firewalls, the reverse proxy of the role edge, and diagnostics. Debian's cloud image has none of them.
NOT_ON_BARE_NODES = ("iptables", "ipset", "firewalld", "ufw", "haproxy", "conntrack", "ipvsadm", "bind9-dnsutils")
# Other packages that tests install on bare nodes.
ALSO_IN_APT_SOURCE = ("python3-venv", "python3-packaging", "network-manager")
CLOUD_KERNEL = "linux-image-cloud-amd64"


@dataclass(frozen=True)
class Recipe:
    """Everything that determines the content of an image."""

    suite: str
    bare: bool
    packages: tuple[str, ...]
    in_apt_source: tuple[str, ...]
    kernel: str
    iptables: str
    public_key: str
    parts: str

    @property
    def key(self) -> str:
        """A hash of all parts (12 hex digits)."""
        text = json.dumps([RECIPE_VERSION, *vars(self).values()])
        return hashlib.sha256(text.encode()).hexdigest()[:12]

    @property
    def name(self) -> str:
        """The name of its folder in the cache."""
        return f"{self.suite}{'-bare' if self.bare else ''}-{self.key}"


def digest_of(folder: Path) -> str:
    """The SHA-256 hash of the names, permissions and contents of all files in ``folder``."""
    digest = hashlib.sha256()
    for path in sorted(folder.rglob("*")):
        if path.is_file():
            mode = stat.S_IMODE(os.stat(path).st_mode) & 0o111
            digest.update(f"{path.relative_to(folder)}\0{mode}\0".encode())
            digest.update(hashlib.sha256(path.read_bytes()).digest())
    return digest.hexdigest()


def base_packages(path: Path) -> tuple[str, ...]:
    """The package names in the file ``path``, separated by spaces. Lines that start with # are comments."""
    lines = path.read_text().splitlines()
    return tuple(name for line in lines if not line.startswith("#") for name in line.split())


def read_recipe(suite: str, *, bare: bool, kernel: str, public_key: str, nf_tables: bool = False, folder: Path = RECIPE_FOLDER) -> Recipe:
    """The recipe of an image. It contains the modules of the kernel with the name ``kernel``, which can have ``nf_tables``."""
    base, engine = base_packages(folder / "packages"), ENGINE_PACKAGES[suite] + NOT_ON_BARE_NODES
    nft = ("nftables",) if nf_tables else ()
    return Recipe(
        suite=suite,
        bare=bare,
        packages=base + nft if bare else base + nft + engine,
        in_apt_source=engine + ALSO_IN_APT_SOURCE if bare else (),
        kernel=kernel,
        iptables="default" if nf_tables else "legacy",
        public_key=public_key,
        parts=digest_of(folder),
    )


def read_cloud_recipe(suite: str, public_key: str) -> Recipe:
    """Return the recipe of a bare node with its own kernel. As in some images of providers, the programs of AppArmor are not installed."""
    bare = read_recipe(suite, bare=True, kernel=CLOUD_KERNEL, public_key=public_key, nf_tables=True)
    return replace(bare, packages=(*bare.packages, CLOUD_KERNEL), in_apt_source=(*bare.in_apt_source, "apparmor"))
