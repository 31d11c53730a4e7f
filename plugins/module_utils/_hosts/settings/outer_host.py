# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A host that is a container, as with LXC. It shares its kernel with an outer host."""

from __future__ import annotations

from collections.abc import Mapping

from .model import Desired, Parameter, neighbor_parameters
from .sysctl import dotted


def outer_parameters(desired: Desired, present: Mapping[str, str]) -> tuple[Parameter, ...]:
    """Return the sizes of the neighbor tables if this host lacks them.

    Linux shows them only in its first network namespace, and they apply to all.
    """
    if desired.nodes is None:
        return ()
    rows = neighbor_parameters(desired.nodes)
    return () if any(row.key in present for row in rows) else rows


def outer_host_warnings(desired: Desired, present: Mapping[str, str], ipv6: bool) -> tuple[str, ...]:
    """Name what the outer host needs. Docker's load balancers inherit its ip_forward (moby/moby#38723)."""
    rows = [row for row in outer_parameters(desired, present) if not row.optional]
    if not rows:
        return ()
    sizes = ", ".join(f"{dotted(row.key)}={row.value}" for row in rows)
    modules = ", ".join(module.name for module in desired.modules(ipv6))
    return (
        "This host is a container, which cannot configure its kernel. On the outer host, set net.ipv4.ip_forward=1 "
        f"and at least {sizes}, and load these modules: {modules}. Containers are not tested as hosts.",
    )
