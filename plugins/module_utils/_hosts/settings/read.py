# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the state of a host: kernel modules, kernel parameters, the files that set them at boot, network services and network cards.

A host that is a container also reads what it can see of its outer host.
"""

from __future__ import annotations

import os
import re
import stat
import sys
from collections.abc import Collection, Iterable, Mapping
from fnmatch import fnmatchcase
from glob import glob
from pathlib import Path
from typing import Any

from ..._base.core.commands import Command
from ..._base.core.docker_names import NEW_VXLAN
from ..._base.core.errors import SwarmError
from ..._base.system.distribution import is_container, lacks_extra_modules, lacks_memory_cgroup
from ..._base.system.host import Host
from ..daemon.config_file import DEFAULT_FILE
from ..daemon.config_file import read_settings as daemon_settings
from ..daemon.firewall_backend import DROP_IN
from . import blocked_modules
from .files import (
    DOCKER_INTERFACES,
    FILES,
    FORWARDING_FILE,
    NEEDRESTART_FOLDER,
    NETWORKD,
    NETWORKMANAGER,
    PRUNE_TIMER,
    PRUNE_TIMER_FILE,
    SYSCTL_FILE,
)
from .forwarding import turned_off
from .model import FAULTY_DRIVER, FORWARDING, MODULES, OFFLOADS, Desired
from .observed import Card, Observed
from .outer_host import BRIDGE_FILTER, OuterHost
from .plan import RP_FILTER, TIMER_ON
from .read_features import check_features, in_new_namespace
from .sysctl import FOLDERS, Setting, in_boot_order, read_settings

CAP_SYS_MODULE = 1 << 16
ALL_USERS = "0 0 4294967295"
"""The uid_map of the first user namespace."""
PROC_SYS = "/proc/sys/"
SYSCTL_CONF = "/etc/sysctl.conf"
SYSTEMD = "/run/systemd/system"
CARDS = "/sys/class/net"
VXLAN = "DEVTYPE=vxlan"
IFF_UP = 1
ARM64 = ("aarch64", "armv8l")
"""The kernel reports the second name to a process with the personality linux32."""
ETHTOOL = ("/usr/sbin/ethtool", "/sbin/ethtool", "/usr/bin/ethtool")
_OFFLOAD = re.compile(r"^\s*([\w-]+): (on|off)(.*)$", re.MULTILINE)
_MODULE = re.compile(r"^[^:]*/([^/:]+)\.ko(?:\.\w+)?:", re.MULTILINE)


def observe_host(host: Host, desired: Desired, supported: frozenset[str] = frozenset()) -> Observed:
    """Return the current state, as far as the requested state needs it.

    `supported` are features that were tested before. Raises SwarmError.
    """
    files = {path: text for path in FILES if (text := host.read(path)) is not None}
    if not desired.present:
        return Observed(files=files, services=_services(host) if files else {}, timer=_timer(host, files))
    features = check_features(host, [feature for feature in desired.features if feature.name not in supported])
    services = _services(host) if desired.unmanaged else {}
    release = os.uname().release
    ethtool = next((path for path in ETHTOOL if os.access(path, os.X_OK)), "")
    parameters = _parameters(desired)
    outer = read_outer_host(host, parameters) if is_container(host) else None
    # the kernel loads modules with the files of the outer host
    folders = () if outer else blocked_modules.FOLDERS
    paths = [path for folder in folders for path in sorted(glob(f"{folder}/*.conf"))]
    blocks = blocked_modules.find_blocks({path: host.read(path) or "" for path in paths})
    refused = {name for name, block in blocks.items() if not block.only_on_demand}
    loaded = frozenset(line.split()[0] for line in (host.read("/proc/modules") or "").splitlines())
    managed = _managed(host) if services.get(NETWORKMANAGER) == "active" else ()
    return Observed(
        release=release,
        blocks=blocks,
        ipv6=os.path.isdir(f"{PROC_SYS}net/ipv6"),
        loaded=loaded,
        loadable=read_loadable(host) - refused,
        features={**dict.fromkeys(supported), **features},
        parameters=parameters,
        outer=outer,
        requestable=read_requestable(host) if outer else frozenset(),
        is_arm32_on_64=os.uname().machine in ARM64 and sys.maxsize < 2**32,
        settings=_settings(host, without=(SYSCTL_FILE, FORWARDING_FILE)),
        files=files,
        services=services,
        managed=managed,
        cards=_cards(host, desired, ethtool),
        ethtool=ethtool,
        processors=os.cpu_count() or 0,
        stale=stale_vxlans(CARDS),
        docker_forwards=_docker_forwards(host),
        timer=_timer(host, files),
        lacks_memory_cgroup=lacks_memory_cgroup(host),
        needrestart=host.exists(NEEDRESTART_FOLDER),
    )


def with_docker(host: Host) -> tuple[str, ...]:
    """Return what the role `engine` will install together with Docker, if this host has no Docker yet."""
    if host.has("dockerd"):
        return ()
    return ("iptables", "modules") if lacks_extra_modules(host, os.uname().release) else ("iptables",)


def _docker_forwards(host: Host) -> bool:
    """Return whether dockerd turns on ip_forward when it starts.

    With its backend nftables, it only checks it (moby: checkIPv4Forwarding). Then the role engine lets docker.service turn it on.
    """
    settings = read_daemon_settings(host)
    return (settings.get("firewall-backend") != "nftables" or host.exists(DROP_IN)) and settings.get("ip-forward") is not False


def read_daemon_settings(host: Host) -> Mapping[str, Any]:
    """Return the settings in daemon.json. The role engine reports a file that is not valid."""
    try:
        return daemon_settings(host.read(DEFAULT_FILE), DEFAULT_FILE) or {}
    except SwarmError:
        return {}


def _timer(host: Host, files: Mapping[str, str]) -> frozenset[str] | None:
    if not host.exists(SYSTEMD):
        return None
    command = Command(("systemctl", "show", "--property=ActiveState,UnitFileState", "--value", PRUNE_TIMER))
    return TIMER_ON.intersection(host.output(command).split() if PRUNE_TIMER_FILE in files else ())


def read_loadable(host: Host) -> frozenset[str]:
    """Return the modules that the run may load. In a container, that is only the one that Docker would load there, too."""
    modules = loadable(host.read(f"/lib/modules/{os.uname().release}/modules.dep") or "")
    if not is_container(host):
        return modules
    return modules & {BRIDGE_FILTER} if can_load_modules(host) and host.has("modprobe") else frozenset()


def loadable(dependencies: str) -> frozenset[str]:
    """Return the required modules that have a file in modules.dep. Modules that are built into the kernel have none."""
    required = {row.name for row in MODULES}
    return frozenset(required & {name.replace("-", "_") for name in _MODULE.findall(dependencies)})


def _parameters(desired: Desired) -> dict[str, str]:
    keys = [row.key for row in desired.parameters]
    if desired.rp_filter is not None:
        keys += [path[len(PROC_SYS) :] for path in glob(PROC_SYS + RP_FILTER.format("*"))]
    found = {key: read_parameter(key) for key in keys}
    return {key: value for key, value in found.items() if value is not None}


def read_parameter(key: str) -> str | None:
    """Return the value of a kernel parameter, with single spaces. None if the kernel does not have or show it."""
    try:
        return " ".join(Path(PROC_SYS, key).read_text(encoding="utf-8").split())
    except OSError:
        return None


def _settings(host: Host, without: Collection[str] = ()) -> tuple[Setting, ...]:
    paths = [path for folder in FOLDERS for path in glob(f"{folder}/*.conf") if path not in without]
    return tuple(setting for path in in_boot_order(paths) for setting in read_settings(path, host.read(path) or ""))


def files_against_forwarding(host: Host) -> list[str]:
    """Return the files with which a reload of the kernel parameters turns forwarding off."""
    try:
        paths = set(turned_off(_settings(host)).values())
        paths.update(turned_off(read_settings(SYSCTL_CONF, host.read(SYSCTL_CONF) or "")).values())
    except SwarmError:
        # the role host reports a file that cannot be read
        return []
    return sorted(paths)


def _services(host: Host) -> dict[str, str]:
    """Return the network services of this host: "active", or "enabled" if the service is not running now."""
    names = (NETWORKD, NETWORKMANAGER)
    if not host.exists(SYSTEMD):
        return {}
    command = Command(("systemctl", "show", "--property=Id,ActiveState,UnitFileState", *names))
    found = {}
    for part in host.output(command).split("\n\n"):
        unit = dict(line.partition("=")[::2] for line in part.splitlines())
        if unit.get("ActiveState") == "active":
            found[unit["Id"]] = "active"
        elif unit.get("UnitFileState") == "enabled":
            found[unit["Id"]] = "enabled"
    return found


def _managed(host: Host) -> tuple[str, ...]:
    if not host.has("nmcli"):
        return ()
    return parse_managed(host.output(Command(("nmcli", "--terse", "--fields", "DEVICE,STATE", "device"))))


def parse_managed(output: str) -> tuple[str, ...]:
    """Return Docker's interfaces that NetworkManager manages, from lines with "device:state". This includes "connected (externally)"."""
    states = dict(line.partition(":")[::2] for line in output.splitlines())
    return tuple(
        sorted(
            name
            for name, state in states.items()
            if state != "unmanaged" and any(fnmatchcase(name, pattern) for pattern in DOCKER_INTERFACES)
        )
    )


def stale_vxlans(folder: str) -> tuple[str, ...]:
    """Return the VXLAN interfaces on the host that Docker does not use: they are down, and not in a bridge.

    dockerd creates a VXLAN interface on the host and moves it to the namespace of its network at once (moby, libnetwork/drivers/overlay/
    ov_network.go: setupSubnetSandbox). If dockerd creates one at this moment, it moves it before the module can delete it.
    """
    found = []
    for link in sorted(Path(folder).glob(f"{NEW_VXLAN}*")):
        try:
            down = not int((link / "flags").read_text(), 16) & IFF_UP
            if down and VXLAN in (link / "uevent").read_text().split() and not (link / "master").exists():
                found.append(link.name)
        except OSError:
            continue
    return tuple(found)


def _cards(host: Host, desired: Desired, ethtool: str) -> tuple[Card, ...]:
    """Return the network cards. Only for those whose offloads can be turned off, the offloads are read."""
    if desired.offload is None:
        return ()
    found = []
    for folder in sorted(glob(f"{CARDS}/*/device/driver")):
        name, driver = folder.split("/")[-3], os.path.basename(os.path.realpath(folder))
        relevant = bool(ethtool) and (desired.offload == "always" or (desired.offload == "auto" and driver == FAULTY_DRIVER))
        found.append(Card(name, driver, parse_offloads(host.output(Command((ethtool, "-k", name)))) if relevant else {}))
    return tuple(found)


def parse_offloads(output: str) -> dict[str, bool]:
    """Return the relevant offloads that can be changed, and whether they are on, from the output of `ethtool -k`."""
    return {name: state == "on" for name, state, rest in _OFFLOAD.findall(output) if name in OFFLOADS and "[fixed]" not in rest}


def read_outer_host(host: Host, keys: Iterable[str] = ()) -> OuterHost:
    """Read the outer host. `keys` are kernel parameters that exist. Raises SwarmError without root."""
    inherited = in_new_namespace(Path(PROC_SYS, FORWARDING.key).read_text)
    read_only = frozenset(key for key in keys if not Path(PROC_SYS, key).stat().st_mode & stat.S_IWUSR)
    command = Command(("ip", "-statistics", "ntable", "show", "name", "arp_cache"))
    table = host.run(command).output if host.has("ip") else ""
    return OuterHost(inherited.strip() != "0", full_neighbors(table), read_only)


def full_neighbors(table: str) -> int:
    """Return the size of the neighbor table if it has been full since the boot, else 0."""
    numbers = dict(re.findall(r"(thresh3|table_fulls) (\d+)", table))
    return int(numbers["thresh3"]) if int(numbers.get("table_fulls", 0)) else 0


def can_load_modules(host: Host) -> bool:
    """Return whether the outer host lets this container load modules. The capabilities in a user namespace do not count for that."""
    capabilities = re.search(r"CapEff:\s*(\w+)", host.read("/proc/self/status") or "")
    has_all_users = (host.read("/proc/self/uid_map") or ALL_USERS).split() == ALL_USERS.split()
    return bool(capabilities and int(capabilities[1], 16) & CAP_SYS_MODULE) and has_all_users and host.exists("/proc/modules")


def has_bridge_filter(host: Host) -> bool:
    """Return whether the kernel has br_netfilter now, also if it is built in."""
    return host.exists(f"{PROC_SYS}net/bridge")


def read_requestable(host: Host) -> frozenset[str]:
    """Return the modules that the kernel lacks now, and that this container may request. In Docker-in-Docker, it has no files of them."""
    return frozenset((BRIDGE_FILTER,) if can_load_modules(host) and not has_bridge_filter(host) else ())
