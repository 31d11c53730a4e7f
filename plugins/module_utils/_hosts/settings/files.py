# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The files that the module `host` writes, and their content. It changes no other files."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from ..._base.core.docker_names import NEW_VXLAN
from .sysctl import file_text

NOTE = "# Written by the Ansible module meshwork.swarm.host. Manual changes will be overwritten.\n"
MODULES_FILE = "/etc/modules-load.d/meshwork-swarm.conf"
# Is read after all files with two digits, and after 99-sysctl.conf, which is a link to /etc/sysctl.conf.
SYSCTL_FILE = "/etc/sysctl.d/99-zz-meshwork-swarm.conf"
# systemd-networkd uses the first file that matches an interface (systemd.network(5)).
NETWORKD_FILE = "/etc/systemd/network/00-meshwork-swarm.network"
NETWORKMANAGER_FILE = "/etc/NetworkManager/conf.d/90-meshwork-swarm.conf"
OFFLOAD_FILE = "/etc/udev/rules.d/90-meshwork-swarm-offload.rules"
ENGINE_FILE = "/etc/systemd/system/docker.service.d/90-meshwork-swarm.conf"
FORWARDING_FILE = "/run/sysctl.d/99-zz-meshwork-swarm-forwarding.conf"
FORWARDING_DROP_IN = "/etc/systemd/system/docker.service.d/90-meshwork-swarm-forwarding.conf"
NEEDRESTART_FOLDER = "/etc/needrestart/conf.d"
NEEDRESTART_FILE = f"{NEEDRESTART_FOLDER}/meshwork-swarm.conf"
PRUNE_TIMER = "meshwork-swarm-prune.timer"
PRUNE_SCRIPT = "/usr/local/lib/meshwork-swarm-prune.sh"
PRUNE_SERVICE_FILE = "/etc/systemd/system/meshwork-swarm-prune.service"
PRUNE_TIMER_FILE = f"/etc/systemd/system/{PRUNE_TIMER}"
FILES = (
    MODULES_FILE,
    SYSCTL_FILE,
    NETWORKD_FILE,
    NETWORKMANAGER_FILE,
    OFFLOAD_FILE,
    ENGINE_FILE,
    FORWARDING_DROP_IN,
    FORWARDING_FILE,
    NEEDRESTART_FILE,
    PRUNE_SCRIPT,
    PRUNE_SERVICE_FILE,
    PRUNE_TIMER_FILE,
)

NETWORKD, NETWORKMANAGER = "systemd-networkd.service", "NetworkManager.service"
DOCKER_INTERFACES = ("veth*", "docker_gwbridge", "ov-*", f"{NEW_VXLAN}*")
"""The interfaces that Docker creates for a swarm. Those of overlay networks have these names until Docker moves them to a namespace."""


def modules_text(names: Sequence[str]) -> str:
    """Return the file for systemd-modules-load."""
    return NOTE + "".join(f"{name}\n" for name in names)


def sysctl_text(values: Mapping[str, tuple[str, str]]) -> str:
    """Return the file for systemd-sysctl: {key: (value, reason)}."""
    return file_text(NOTE, values)


def networkd_text() -> str:
    """Return the file that makes systemd-networkd ignore Docker's interfaces."""
    return f"{NOTE}[Match]\nName={' '.join(DOCKER_INTERFACES)}\n\n[Link]\nUnmanaged=yes\n"


def networkmanager_text() -> str:
    """Return the file that makes NetworkManager ignore Docker's interfaces.

    It uses a device section (NetworkManager.conf(5)), since the option `unmanaged-devices` would overwrite the same option of other files.
    """
    devices = ",".join(f"interface-name:{name}" for name in DOCKER_INTERFACES)
    return f"{NOTE}[device-meshwork-swarm]\nmatch-device={devices}\nmanaged=0\n"


def offload_text(program: str, features: Mapping[str, Sequence[str]]) -> str:
    """Return the udev rule that turns off offloads of each new network card: {driver: offloads}."""
    lines = [
        f'ACTION=="add", SUBSYSTEM=="net", DRIVERS=="{driver}", RUN+="{program} -K $name {ethtool_arguments(names)}"\n'
        for driver, names in sorted(features.items())
    ]
    return NOTE + "".join(lines)


def engine_text() -> str:
    """Return the environment of dockerd on a host with one processor, from its next start.

    An unlocked manager can stay without its networks (see _cluster/membership/apply_unlock.py). With GOMAXPROCS=1,
    the default on one processor, this happens in about one of five unlocks. With more, it is rare.
    """
    return f"{NOTE}[Service]\nEnvironment=GOMAXPROCS=2\n"


def needrestart_text() -> str:
    """Return the file that keeps unattended updates from restarting a floating address or a running backup."""
    return NOTE + "$nrconf{override_rc}{qr(^meshwork-)} = 0;\n"


def ethtool_arguments(features: Sequence[str]) -> str:
    """Return the arguments of `ethtool -K` that turn off these offloads."""
    return " ".join(f"{name} off" for name in features)
