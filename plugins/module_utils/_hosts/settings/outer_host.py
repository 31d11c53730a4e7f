# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A host that is a container. The run names what its outer host lacks, and sets nothing there."""

from __future__ import annotations

import shlex
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass

from ..._base.core.plan import Problem
from .blocked_modules import OF_FEATURE
from .model import Desired, Feature, Parameter, neighbor_parameters
from .sysctl import dotted, same

OUTER = "outer host of this container"
BRIDGE_FILTER = "br_netfilter"
"""The kernel never loads this module on demand. Docker runs modprobe for it."""
PER_CONTAINER = ("net/", "fs/mqueue/", "kernel/msg", "kernel/sem", "kernel/shm", "kernel/hostname", "kernel/domainname")
"""The keys of the namespaces for the network, IPC and UTS begin like this (namespaces(7))."""
WRITABLE_BUT_SHARED = (
    "net/ipv4/tcp_allowed_congestion_control",
    "net/netfilter/nf_conntrack_buckets",
    "net/netfilter/nf_conntrack_expect_max",
    "net/netfilter/nf_conntrack_max",
    "net/netfilter/nf_hooks_lwtunnel",
)
"""Some kernels let each network namespace change these for all others."""


@dataclass(frozen=True)
class OuterHost:
    """What a container sees of its outer host.

    - `forwards`: whether a new network namespace inherits ip_forward=1 from it
    - `full_neighbors`: the size of its neighbor table if that has been full, else 0
    - `read_only`: the requested kernel parameters that the container sees, but cannot set
    """

    forwards: bool = True
    full_neighbors: int = 0
    read_only: frozenset[str] = frozenset()


def is_shared(row: Parameter, outer: OuterHost, present: Collection[str]) -> bool:
    """Return whether only the outer host may set a kernel parameter."""
    if row.key not in present:
        # the kernel hides most shared parameters of the network. Those of bridges come with their module.
        return row.key.startswith("net/") and row.module != BRIDGE_FILTER
    return row.key in (*outer.read_only, *WRITABLE_BUT_SHARED) or not row.key.startswith(PER_CONTAINER)


def missing_modules(features: Sequence[Feature], lacks_bridge_filter: bool = False) -> tuple[Problem, ...]:
    """Return one problem for all features whose test has failed."""
    needs = [(feature.description, feature.option, OF_FEATURE[feature.name]) for feature in features]
    if lacks_bridge_filter:
        needs.append(("iptables on bridges", "CONFIG_BRIDGE_NETFILTER", (BRIDGE_FILTER,)))
    if not needs:
        return ()
    descriptions, options, modules = zip(*needs)
    names = " ".join(dict.fromkeys(name for group in modules for name in group))
    reason = f"Docker needs kernel modules that are not loaded, for {'; '.join(descriptions)}"
    fix = (
        f"run `modprobe --all {names}` on the outer host, and list them in its /etc/modules-load.d. "
        f"If that fails, install all modules of its kernel, or boot one with {', '.join(options)}"
    )
    return (Problem(OUTER, reason, fix),)


def missing_settings(desired: Desired, outer: OuterHost, present: Mapping[str, str]) -> Iterator[Problem]:
    """Yield the kernel parameters that the outer host must set. They stop no run."""
    if not outer.forwards:
        # moby/moby#38723
        reason = "forwarding is off. Docker's load balancers inherit that, so VIPs and the routing mesh do not answer"
        yield Problem(OUTER, reason, f"{_set({'net/ipv4/ip_forward': '1'})}. Then restart Docker in the container")
    sizes = {row.key: row.value for row in neighbor_parameters(desired.nodes or 1) if not row.optional}
    if 0 < outer.full_neighbors < max(map(int, sizes.values())):
        yield Problem(OUTER, f"its neighbor table has been full at {outer.full_neighbors} entries, which loses packets", _set(sizes))
    shared = [row for row in desired.parameters if row.key in desired.sysctls and is_shared(row, outer, present)]
    different = {row.key: row.value for row in shared if row.key in present and not same(row.value, present[row.key])}
    if different:
        reason = f"the container shares {', '.join(map(dotted, different))} with it, so the run keeps the current value"
        yield Problem(OUTER, reason, _set(different))
    hidden = {row.key: row.value for row in shared if row.key not in present}
    if hidden:
        reason = f"the container can neither read nor set {', '.join(map(dotted, hidden))}"
        yield Problem(OUTER, reason, f"{_set(hidden)}. Then remove the setting for this host")


def _set(values: Mapping[str, str]) -> str:
    arguments = shlex.join(f"{dotted(key)}={value}" for key, value in values.items())
    return f"run `sysctl -w {arguments}` on the outer host, and keep that in its /etc/sysctl.d"
