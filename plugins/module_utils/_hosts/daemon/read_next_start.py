# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads what decides about the next start of Docker: the installed version, its registries, and the zones of its bridges."""

from __future__ import annotations

import re
from collections.abc import Collection, Sequence
from contextlib import suppress
from pathlib import Path
from xml.etree import ElementTree

from ..._base.core.bridge_subnets import GWBRIDGE, NAME_OPTION
from ..._base.core.commands import Command
from ..._base.core.engine_changes import EngineVersion
from ..._base.core.errors import SwarmError
from ..._base.system.docker_process import docker_pid
from ..._base.system.host import Host
from .config_file import DEFAULT_FILE, Settings, argument, read_settings
from .local_registries import RegistryTrust, insecure_registries
from .read_data_folder import process_arguments
from .zones import OWN_ZONE, Zones, parse_active_zones

ZONE_FILES = Path("/etc/firewalld/zones")
CERTIFICATES = Path("/etc/docker/certs.d")


def installed_version(host: Host) -> str:
    """Return the version of the program dockerd, "" if it is not known. The running Engine can be older."""
    output = host.run(Command(("dockerd", "--version"))).output if host.has("dockerd") else ""
    return str(EngineVersion.parse(output))


def read_configuration(host: Host) -> tuple[Settings, tuple[str, ...]]:
    """Return the settings in daemon.json, and the arguments of the running dockerd."""
    arguments = process_arguments(host, docker_pid(host))
    file = argument(arguments, "--config-file") or DEFAULT_FILE
    # dockerd accepts some files that the role engine refuses
    with suppress(SwarmError):
        return read_settings(host.read(file), file) or {}, arguments
    return {}, arguments


def read_trust(settings: Settings, arguments: Sequence[str]) -> RegistryTrust:
    """Return which registries an Engine with this configuration trusts."""
    certified = sorted(file.parent.name for file in CERTIFICATES.glob("*/*.crt"))
    return RegistryTrust(insecure_registries(settings, arguments), certified)


def read_zones(host: Host, requested: Settings | None = None) -> Zones:
    """Return the bridges of Docker that are in other zones. `requested` replaces daemon.json. Raises CommandFailed."""
    if not host.has("firewall-cmd"):
        return Zones()
    settings, arguments = read_configuration(host)
    if requested is not None:
        settings = requested
    if settings.get("iptables") is False or "--iptables=false" in arguments:
        return Zones()
    is_running = _firewalld_is(host, "active")
    listing = host.run(Command(("firewall-cmd", "--get-active-zones"))).output if is_running else ""
    runtime = {name: zone for name, zone in parse_active_zones(listing).items() if zone != OWN_ZONE}
    permanent = {name: zone for name, zone in _permanent_zones().items() if zone != OWN_ZONE}
    bridges = {GWBRIDGE, str(argument(arguments, "--bridge") or settings.get("bridge") or "docker0")}
    bridges |= _of_networks(host, {*runtime, *permanent} - bridges)
    return Zones(
        runtime={name: zone for name, zone in runtime.items() if name in bridges},
        permanent={name: zone for name, zone in permanent.items() if name in bridges},
        is_running=is_running,
        is_enabled=_firewalld_is(host, "enabled"),
        has_own_zone=host.exists(f"{ZONE_FILES}/{OWN_ZONE}.xml") or host.exists(f"/usr/lib/firewalld/zones/{OWN_ZONE}.xml"),
        installed=installed_version(host),
    )


def _firewalld_is(host: Host, state: str) -> bool:
    return host.run(Command(("systemctl", f"is-{state}", "firewalld"))).status == 0


def _permanent_zones() -> dict[str, str]:
    """Return the zone of each interface from the files, since firewalld can be stopped."""
    zones = {}
    for file in ZONE_FILES.glob("*.xml"):
        with suppress(OSError, ElementTree.ParseError):
            for interface in ElementTree.parse(file).iter("interface"):
                zones[interface.get("name", "")] = file.stem
    return zones


def _of_networks(host: Host, interfaces: Collection[str]) -> set[str]:
    """Return those interfaces that are the bridge of a network. Only a running Engine knows the names that a user has chosen."""
    bridges = {name for name in interfaces if host.exists(f"/sys/class/net/{name}/bridge")}
    generated = {name for name in bridges if re.fullmatch("br-[0-9a-f]{12}", name)}
    # a connection to its socket would start a stopped Engine
    if bridges == generated or not docker_pid(host):
        return generated
    from ..._base.engine.plain import local_engine

    with suppress(SwarmError), local_engine() as engine:
        networks = engine.get("/networks") or ()
        return generated | bridges.intersection((network.get("Options") or {}).get(NAME_OPTION) for network in networks)
    return generated
