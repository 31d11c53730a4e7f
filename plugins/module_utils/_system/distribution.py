# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the Linux distribution of this host."""

from __future__ import annotations

from .._core.distribution import Distribution, parse_distribution
from .host import Host


def read_distribution(host: Host) -> Distribution:
    """The distribution from os-release(5)."""
    return parse_distribution(host.read("/etc/os-release") or host.read("/usr/lib/os-release") or "")


def lacks_extra_modules(host: Host, release: str) -> bool:
    """Whether this kernel has its modules for iptables in the package kernel-modules-extra, as since RHEL 10, and they are missing."""
    found = read_distribution(host)
    if not found.enterprise or found.major < 10 or "uek" in release:
        return False
    return not any("xt_addrtype" in (host.read(f"/lib/modules/{release}/modules.{name}") or "") for name in ("dep", "builtin"))
