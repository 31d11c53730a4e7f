# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A Linux distribution, as os-release(5) describes it."""

from __future__ import annotations

from dataclasses import dataclass

NO_MEMORY_CGROUP = (
    "Docker ignores each memory limit, because the kernel has no memory cgroup. "
    "Add `cgroup_enable=memory` to its command line (Raspberry Pi OS: /boot/firmware/cmdline.txt), and reboot"
)


@dataclass(frozen=True)
class Distribution:
    """`major` is 0 for a rolling release. `enterprise` is true for RHEL and the distributions that are built from it."""

    id: str = ""
    name: str = "this distribution"
    major: int = 0
    codename: str = ""
    enterprise: bool = False


def parse_distribution(text: str) -> Distribution:
    """Parse the content of /etc/os-release."""
    values = {name: value.strip().strip("\"'") for name, _equals, value in (line.partition("=") for line in text.splitlines())}
    name, major = values.get("ID", ""), values.get("VERSION_ID", "").partition(".")[0]
    return Distribution(
        "debian" if name == "raspbian" else name,
        values.get("NAME", Distribution.name),
        int(major) if major.isdigit() else 0,
        values.get("VERSION_CODENAME", ""),
        bool({name, *values.get("ID_LIKE", "").split()} & {"rhel", "ol"}),
    )


def ubuntu_modules_package(release: str) -> str:
    """Return the package that brings the extra modules with each update of a kernel such as 5.15.0-1034-raspi."""
    flavor = release.split("-", 2)[-1]
    if flavor.startswith("generic") or not flavor[:1].isalpha():
        return "linux-image-generic"
    return f"linux-modules-extra-{flavor}"


def enterprise_modules_package(release: str) -> str:
    """Return the package with the extra modules of a kernel of RHEL. A variant such as "+64k" is part of its name."""
    version, _plus, variant = release.partition("+")
    kernel = f"kernel-{variant}" if variant else "kernel"
    return f"{kernel}-modules-extra-{version}"
