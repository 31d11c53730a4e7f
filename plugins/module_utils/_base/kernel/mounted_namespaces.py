# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds the network namespaces of Docker in the table of mounts, wherever it has mounted them."""

from __future__ import annotations

import os
import re
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path

from ..core.docker_names import NAMESPACE_FOLDER
from ..core.errors import SwarmError
from ..core.overlay_links import Links, is_overlay, vnis_of
from . import netlink
from .namespaces import OWN, Namespace, docker_with_own_mounts, in_namespace

MOUNTS = "/proc/thread-self/mountinfo"
_NAMESPACE = re.compile(r"^\S+ \S+ \S+ (net:\[\d+\]) (\S+) ", re.MULTILINE)
_ESCAPE = re.compile(r"\\([0-7]{3})")


def namespace_names() -> list[str]:
    """Return one name for each mounted network namespace, without that of the host."""
    paths = _mounts(MOUNTS)
    if process := docker_with_own_mounts():
        with suppress(OSError):
            for namespace, path in _mounts(f"{process}/mountinfo").items():
                paths.setdefault(namespace, f"{process}/root{path}")
    paths.pop(os.readlink(OWN), None)
    folder = os.path.realpath(NAMESPACE_FOLDER)
    return sorted(path.removeprefix(f"{folder}/") for path in paths.values())


def _mounts(table: str) -> dict[str, str]:
    """Return the oldest mount of each namespace. A bind mount of /run repeats them, and so does `ip netns attach`."""
    mounts = reversed(_NAMESPACE.findall(os.fsdecode(Path(table).read_bytes())))
    return {namespace: _ESCAPE.sub(lambda match: chr(int(match[1], 8)), path) for namespace, path in mounts}


def read_links(names: Iterable[str]) -> dict[str, Links]:
    """Return the interfaces of each namespace that still exists."""
    found: dict[str, Links] = {}
    for name in names:
        with suppress(SwarmError), in_namespace(name):
            found[name] = netlink.links()
    return found


def overlay_namespaces(namespaces: dict[str, Links]) -> dict[int, str]:
    """Return the namespace of each VNI."""
    return {vni: name for name, links in namespaces.items() if is_overlay(links) for vni in vnis_of(links)}


def mtu_by_address(namespace: Namespace) -> dict[str, int]:
    """Return the MTU of each address's interface in a namespace.

    The socket option IP_MTU does not replace this: it returns the path MTU that the kernel has learned, and this is what the probe tests.
    """
    with namespace.entered():
        return {address.partition("/")[0]: link["mtu"] for link in netlink.links().values() for address in link["addresses"]}
