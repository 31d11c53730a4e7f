# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The changes that the steps of the module `host` make."""

from __future__ import annotations

from dataclasses import dataclass

from .files import PRUNE_TIMER, ethtool_arguments
from .sysctl import dotted


@dataclass(frozen=True)
class LoadModules:
    """Load kernel modules: with modprobe, or by a request to the kernel, which uses the files of the outer host."""

    modules: tuple[str, ...]
    by_request: bool = False

    def __str__(self) -> str:
        if self.by_request:
            return f"request {' '.join(self.modules)} from the kernel"
        return f"modprobe --all {' '.join(self.modules)}"


@dataclass(frozen=True)
class SetSysctls:
    """Set kernel parameters: pairs of key and value."""

    values: tuple[tuple[str, str], ...]

    def __str__(self) -> str:
        return "sysctl -w " + " ".join(
            f"{dotted(key)}={value!r}" if " " in value else f"{dotted(key)}={value}" for key, value in self.values
        )


@dataclass(frozen=True)
class DisableOffloads:
    """Turn off offloads of a network card."""

    card: str
    offloads: tuple[str, ...]

    def __str__(self) -> str:
        return f"ethtool -K {self.card} {ethtool_arguments(self.offloads)}"


@dataclass(frozen=True)
class Unmanage:
    """Stop NetworkManager from managing interfaces. The interfaces keep their configuration."""

    interfaces: tuple[str, ...]

    def __str__(self) -> str:
        return "; ".join(f"nmcli device set {name} managed no" for name in self.interfaces)


@dataclass(frozen=True)
class DeleteInterfaces:
    """Delete interfaces."""

    interfaces: tuple[str, ...]

    def __str__(self) -> str:
        return "; ".join(f"ip link delete {name}" for name in self.interfaces)


@dataclass(frozen=True)
class SwitchTimer:
    """Turn the timer that prunes images on or off, now and at boot."""

    on: bool

    def __str__(self) -> str:
        return f"systemctl {'enable' if self.on else 'disable'} --now {PRUNE_TIMER}"


@dataclass(frozen=True)
class ChangeFile:
    """Write a file of this module, or remove it if `text` is None. Then reload the service `reload`."""

    path: str
    text: str | None
    reload: str = ""

    def __str__(self) -> str:
        verb = "remove" if self.text is None else "write"
        reload = f"; reload {self.reload}" if self.reload else ""
        return f"{verb} {self.path}{reload}"
