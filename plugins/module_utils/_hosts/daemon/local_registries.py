# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Registries at a loopback address, such as a service of the swarm that each node reaches at 127.0.0.1:5000."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from ipaddress import ip_address, ip_network

from ..._base.core.values import loopback_address
from .config_file import Settings

FLAG = "--insecure-registry"


@dataclass(frozen=True)
class RegistryTrust:
    """The `insecure` registries of a host, None if it sets none, and the registries for which it has a certificate."""

    insecure: Sequence[str] | None = None
    certified: Sequence[str] = ()

    def allows(self, registry: str) -> bool:
        """Return whether an Engine with STRICT_REGISTRIES still pulls from this local registry."""
        if self.insecure is None or registry in self.certified:
            return True
        return any(_covers(entry, registry) for entry in self.insecure)


def insecure_registries(settings: Settings, arguments: Sequence[str]) -> list[str] | None:
    """Return the insecure registries in daemon.json or in the arguments of dockerd. An empty list differs from none."""
    listed = settings.get("insecure-registries")
    if isinstance(listed, list):
        return [str(entry) for entry in listed]
    words = [part for word in arguments for part in word.split("=", 1)]
    return [value for flag, value in zip(words, words[1:]) if flag == FLAG] or None


def _covers(entry: str, registry: str) -> bool:
    name = entry.rpartition("://")[2]
    if "/" in name:
        with suppress(ValueError):
            return ip_address(loopback_address(registry)) in ip_network(name, strict=False)
    return name == registry
