# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A network namespace in which a test is the host node2 of the recorded swarm."""

import ctypes
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest
from ansible_collections.meshwork.swarm.plugins.module_utils._base.kernel.namespaces import CLONE_NEWNET, OWN


def shell(script: str) -> None:
    subprocess.run(["sh", "-ec", script], check=True, timeout=60)


def add_interface(name: str) -> None:
    """Add an interface on which nothing answers."""
    shell(f"ip link add {name} up arp off type veth peer name {name}-end; ip link set {name}-end up")


@contextmanager
def own_network() -> Iterator[None]:
    libc = ctypes.CDLL(None)
    with Path(OWN).open("rb") as before:
        if libc.unshare(CLONE_NEWNET):
            pytest.skip("this user cannot create a network namespace")
        try:
            add_interface("eth0")
            add_interface("vpn0")
            shell("ip link set lo up; ip address add 10.97.0.13/24 dev eth0; ip route add default via 10.97.0.1")
            yield
        finally:
            assert libc.setns(before.fileno(), CLONE_NEWNET) == 0
