# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Replaces, for the Python programs of a host, what differs between machines and what root cannot do in a user namespace."""

import os
import socket
from collections.abc import Callable
from pathlib import Path
from typing import Any

IPVS_OPTIONS = range(0x480, 0x490)
SO_RCVBUFFORCE = 33


def pretend() -> None:
    _pretend_ipvs()
    _pretend_free_disk()
    _pretend_root()


def _pretend_ipvs() -> None:
    """The kernel of this machine can lack IPVS, and where it has IPVS, no Docker fills the tables."""
    set_option, read_text = socket.socket.setsockopt, Path.read_text

    def without_ipvs(self: socket.socket, level: int, option: int, *value: Any) -> None:
        if level != socket.IPPROTO_IP or option not in IPVS_OPTIONS:
            set_option(self, level, option, *value)

    def without_tables(self: Path, *options: Any, **more: Any) -> str:
        if str(self).startswith("/proc/") and self.name.startswith("ip_vs"):
            raise FileNotFoundError(self)
        return read_text(self, *options, **more)

    socket.socket.setsockopt, Path.read_text = without_ipvs, without_tables


def _pretend_free_disk() -> None:
    """The disk of this machine can be nearly full, which would be a finding."""
    statvfs = os.statvfs

    def half_full(path: Any) -> os.statvfs_result:
        size, fragment, *_counts, flags, longest_name = statvfs(path)
        return os.statvfs_result((size, fragment, *(10**8, 10**8 // 2, 10**8 // 2) * 2, flags, longest_name))

    os.statvfs = half_full


def _pretend_root() -> None:
    """Keep trusted attributes as those of the user, and force no size of a buffer."""
    set_option = socket.socket.setsockopt

    def without_force(self: socket.socket, level: int, option: int, *value: Any) -> None:
        is_forced = (level, option) == (socket.SOL_SOCKET, SO_RCVBUFFORCE)
        set_option(self, level, socket.SO_RCVBUF if is_forced else option, *value)

    socket.socket.setsockopt = without_force
    os.getxattr, os.setxattr, os.removexattr = map(_of_user, (os.getxattr, os.setxattr, os.removexattr))


def _of_user(function: Callable[..., Any]) -> Callable[..., Any]:
    def call(path: Any, name: str, *others: Any, **options: Any) -> Any:
        return function(path, f"user.{name}" if name.startswith("trusted.") else name, *others, **options)

    return call
