# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the Linux distribution of this host, and what its kernels lack for Docker."""

from __future__ import annotations

import re
from glob import glob

from ..core.commands import Command
from ..core.distribution import Distribution, parse_distribution
from .host import Host

NEIGHBORS = "/proc/sys/net/ipv4/neigh"


def read_distribution(host: Host) -> Distribution:
    """Read os-release(5)."""
    return parse_distribution(host.read("/etc/os-release") or host.read("/usr/lib/os-release") or "")


def is_container(host: Host) -> bool:
    """Return whether this host uses the kernel of an outer host.

    Linux shows the sizes of its neighbor tables only in its first network namespace. Files such as
    /.dockerenv prove nothing, since the disk of a virtual machine can be a copy of a container.
    """
    return bool(host.read(f"{NEIGHBORS}/lo/locktime")) and not host.read(f"{NEIGHBORS}/default/gc_thresh3")


def lacks_extra_modules(host: Host, release: str) -> bool:
    """Return whether this kernel lacks kernel-modules-extra, which has its modules for iptables since RHEL 10."""
    found = read_distribution(host)
    if not found.enterprise or found.major < 10 or "uek" in release or is_container(host):
        return False
    return not _has_module(host, release, "xt_addrtype")


def _has_module(host: Host, release: str, module: str) -> bool:
    return any(module in (host.read(f"/lib/modules/{release}/modules.{name}") or "") for name in ("dep", "builtin"))


def next_kernel_without_modules(host: Host) -> str:
    """Return the release of the kernel that boots next if it `lacks_extra_modules`, else ""."""
    if not read_distribution(host).enterprise:
        return ""
    release = _next_kernel(host)
    return release if release and lacks_extra_modules(host, release) else ""


def next_kernel_without_vxlan(host: Host) -> str:
    """Return the release of the Ubuntu kernel that boots next if it lacks VXLAN, else "".

    The kernel of 22.04 for the Raspberry Pi has it in linux-modules-extra.
    """
    if read_distribution(host).id != "ubuntu":
        return ""
    release = _next_kernel(host)
    is_installed = release and host.read(f"/lib/modules/{release}/modules.dep")
    return release if is_installed and not _has_module(host, release, "/vxlan.ko") else ""


def _next_kernel(host: Host) -> str:
    default = host.run(Command(("grubby", "--default-kernel"))).output.strip() if host.has("grubby") else ""
    images = [default] if "vmlinuz-" in default else glob("/boot/vmlinuz-*")
    releases = [image.partition("vmlinuz-")[2] for image in images if "rescue" not in image]
    return max(releases, key=release_numbers, default="")


def release_numbers(release: str) -> list[int]:
    """Return the numbers in the release of a kernel, by which releases compare."""
    return [int(number) for number in re.findall(r"\d+", release)]


def has_apparmor(host: Host) -> bool:
    """Return whether the kernel has AppArmor enabled, as dockerd tests it (containerd, pkg/apparmor/apparmor_linux.go)."""
    return host.exists("/sys/kernel/security/apparmor") and (host.read("/sys/module/apparmor/parameters/enabled") or "").startswith("Y")


def lacks_apparmor_parser(host: Host) -> bool:
    """Return whether Docker runs containers without its profile, and without a message, since the package apparmor is missing."""
    return has_apparmor(host) and not host.exists("/sbin/apparmor_parser")


def lacks_memory_cgroup(host: Host) -> bool:
    """Return whether Docker discards memory limits. For a task, it does not pass on its warning."""
    controllers = host.read("/sys/fs/cgroup/cgroup.controllers")
    if controllers is None:
        # version 1 has a folder for each controller
        return host.exists("/sys/fs/cgroup/cpu") and not host.exists("/sys/fs/cgroup/memory")
    return "memory" not in controllers.split()
