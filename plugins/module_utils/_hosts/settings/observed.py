# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The current state of a host, as the module `host` reads it."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field

from .blocked_modules import Block
from .model import FeatureError
from .outer_host import OuterHost
from .sysctl import Setting


@dataclass(frozen=True)
class Card:
    """A network card: its driver, and whether each offload that can be changed is on."""

    name: str
    driver: str
    offloads: Mapping[str, bool] = field(default_factory=dict)


@dataclass(frozen=True)
class Observed:
    """The current state of a host.

    - `loaded`, `loadable`: names of kernel modules
    - `requestable`: modules without a file in this container, which the kernel can load from the files of the outer host
    - `blocks`: the lines of modprobe.d that block modules
    - `features`: the error of each feature's test, or None if the kernel supports it
    - `parameters`: kernel parameters by key
    - `settings`: the kernel parameters in the files of other owners, in the order in which they are read at boot
    - `files`: the content of this module's files, by path
    - `services`: network services, "active" or "enabled"
    - `managed`: Docker's interfaces that NetworkManager manages
    - `ethtool`: the path of the program, or empty
    - `stale`: VXLAN interfaces that an interrupted start of dockerd left
    - `docker_forwards`: whether dockerd turns on ip_forward when it starts
    - `with_docker`: what the installation of Docker will bring: "iptables", "modules" of the kernel
    - `timer`: the states of the timer that prunes images, of "active" and "enabled". None without systemd
    - `needrestart`: whether this program is installed
    - `is_arm32_on_64`: whether the programs have 32 bits and the kernel is for 64-bit ARM, as on the 32-bit Raspberry Pi OS
    - `outer`: the outer host, if this host is a container
    """

    release: str = ""
    ipv6: bool = True
    loaded: frozenset[str] = frozenset()
    loadable: frozenset[str] = frozenset()
    features: Mapping[str, FeatureError | None] = field(default_factory=dict)
    parameters: Mapping[str, str] = field(default_factory=dict)
    settings: tuple[Setting, ...] = ()
    files: Mapping[str, str] = field(default_factory=dict)
    services: Mapping[str, str] = field(default_factory=dict)
    managed: tuple[str, ...] = ()
    cards: tuple[Card, ...] = ()
    ethtool: str = ""
    processors: int = 0
    stale: tuple[str, ...] = ()
    docker_forwards: bool = True
    with_docker: tuple[str, ...] = ()
    timer: frozenset[str] | None = frozenset()
    needrestart: bool = False
    lacks_memory_cgroup: bool = False
    blocks: Mapping[str, Block] = field(default_factory=dict)
    outer: OuterHost | None = None
    requestable: frozenset[str] = frozenset()
    is_arm32_on_64: bool = False

    @property
    def not_yet_loaded(self) -> frozenset[str]:
        """Return the modules that the run can still load."""
        return (self.loadable | self.requestable) - self.loaded
