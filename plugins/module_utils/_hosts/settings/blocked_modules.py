# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The kernel modules that a file of modprobe.d keeps from loading. Since "Dirty Frag", some images block esp4 and esp6."""

from __future__ import annotations

import posixpath
from collections.abc import Collection, Mapping
from dataclasses import dataclass

from ..._base.core.plan import Problem
from .model import MODULES, Desired, Feature

FOLDERS = ("/etc/modprobe.d", "/run/modprobe.d", "/usr/local/lib/modprobe.d", "/usr/lib/modprobe.d", "/lib/modprobe.d")
"""A file hides those with the same name in later folders (modprobe.d(5))."""
OF_FEATURE = {
    "veth": ("veth",),
    "bridge": ("bridge",),
    "vxlan": ("vxlan",),
    "ipvs": ("ip_vs", "ip_vs_rr"),
    "mark": ("xt_mark",),
    "ipvs_match": ("xt_ipvs", "ip_vs"),
    "redirect": ("xt_REDIRECT",),
    "addrtype": ("nf_conntrack", "xt_addrtype", "xt_conntrack", "xt_MASQUERADE"),
    "esp": ("esp4", "xfrm_user", "xfrm_algo"),
    "policy_match": ("xt_policy",),
    "vni_match": ("xt_bpf",),
}


@dataclass(frozen=True)
class Block:
    """A line that blocks a module. With `only_on_demand`, as for `blacklist`, modprobe still loads it by its name."""

    module: str
    path: str
    line: str
    only_on_demand: bool

    def __str__(self) -> str:
        return f"{self.path} blocks the module {self.module} with `{self.line}`"


def find_blocks(files: Mapping[str, str]) -> dict[str, Block]:
    """Return the block of each module that Docker needs. `files` has the texts by path, in the order of FOLDERS."""
    visible: dict[str, str] = {}
    for path in files:
        visible.setdefault(posixpath.basename(path), path)
    needed = {module.name for module in MODULES}
    found: dict[str, Block] = {}
    for path in visible.values():
        for line in files[path].splitlines():
            block = _block(path, line.split())
            if block and block.module in needed and (block.module not in found or not block.only_on_demand):
                found[block.module] = block
    return found


def _block(path: str, words: list[str]) -> Block | None:
    if len(words) < 2 or words[0] not in ("install", "blacklist"):
        return None
    # such a command prepares something, and then loads the module
    if any("modprobe" in word or "insmod" in word for word in words[2:]):
        return None
    return Block(words[1].replace("-", "_"), path, " ".join(words), words[0] == "blacklist")


def block_of(feature: Feature, blocks: Mapping[str, Block]) -> Block | None:
    """Return the block that explains why the test of a feature has failed."""
    return next((blocks[name] for name in OF_FEATURE.get(feature.name, ()) if name in blocks), None)


def block_fix(block: Block) -> str:
    """Return how to get the module. The line can protect the host, so its removal is not the first step."""
    fix = "if this line protects the host from a vulnerability of the kernel, boot a fixed kernel first. Then remove the line"
    is_for_encryption = any(module.name == block.module and module.encrypted for module in MODULES)
    return f"{fix}, or use networks without `encrypted`" if is_for_encryption else fix


def lost_at_boot(desired: Desired, blocks: Mapping[str, Block], loaded: Collection[str]) -> tuple[Problem, ...]:
    """Return a fault for each needed module that works now only because it was loaded before it was blocked."""
    faults = []
    for module in MODULES:
        block = blocks.get(module.name)
        if block and not block.only_on_demand and module.name in loaded and (desired.encrypted or not module.encrypted):
            reason = f"{block}. After the next boot, Docker cannot use it for {module.reason}"
            faults.append(Problem(f"kernel module {module.name}", reason, block_fix(block)))
    return tuple(faults)
