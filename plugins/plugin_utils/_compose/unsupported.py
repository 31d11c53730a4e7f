# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options of Compose files that Docker Swarm does not support.

Most of them are ignored, with one warning for all. An option is a problem if the service would then lose data, be less isolated, or not
work at all. The user can allow to ignore it.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from typing import Any

from ...module_utils._services.spec.model import JOBS, PREDEFINED
from .convert_service import image_name, security_option
from .model import Message, Project, used_names

_IGNORED = """
blkio_config build cgroup cgroup_parent container_name cpu_count cpu_percent cpu_period cpu_quota cpu_rt_period cpu_rt_runtime cpu_shares
cpuset domainname external_links ipc links mac_address mem_swappiness memswap_limit models oom_kill_disable pid runtime shm_size storage_opt
userns_mode uts
"""
IGNORED = frozenset(_IGNORED.split())
"""Options without which a service still works, although differently."""
DANGEROUS = {
    "privileged": "the containers would run without these privileges",
    "devices": "the containers would have no access to these devices",
    "gpus": "the containers would have no access to a GPU",
    "device_cgroup_rules": "the containers would have no access to these devices",
    "volumes_from": "the containers would not have these volumes",
    "post_start": "Docker would not run these commands",
    "pre_start": "Docker would not run these commands",
    "pre_stop": "Docker would not run these commands",
    "provider": "nothing would provide this service",
    "use_api_socket": "the containers would have no access to the Docker API",
}
"""Options that are dangerous to ignore, with what would happen."""
DANGEROUS_VALUES = {
    "network_mode": "the containers would be on another network",
    "security_opt": "the containers would be less isolated",
    "host_ip": "the port would be open on all addresses of the nodes",
    "image_volume": "the containers would not have this volume",
}
"""The same for options with some values only."""
ALL_ADDRESSES = ("0.0.0.0", "::")
OF_NETWORKS = ("interface_name", "ipv4_address", "ipv6_address", "link_local_ips", "mac_address")
LOCAL_DRIVERS = ("macvlan", "ipvlan", "host", "none")


def find_unsupported(project: Project, ignored: Collection[str], jobs: Collection[str]) -> tuple[tuple[Message, ...], tuple[Message, ...]]:
    """Return the warning about ignored options, if there are any, and the problems. The options in `ignored` are no problems."""
    where = f"stack {project.name}"
    found: dict[str, list[str]] = {}
    problems = []
    for name, service in project.services.items():
        for option in _ignored_options(service, name in jobs):
            found.setdefault(option, []).append(name)
        if "security_opt" in ignored and service.get("security_opt"):
            found.setdefault("security_opt", []).append(name)
        for option, value in _dangerous_options(service):
            if option in ignored:
                found.setdefault(option, []).append(name)
            else:
                problems.append(project.message(f"services.{name}", _problem(option, value)))
    used = used_names(project, "networks")
    for name, network in project.networks.items():
        driver = network.get("driver")
        if driver in LOCAL_DRIVERS and name in used and not network.get("external"):
            fix = "Create it with swarm_local_networks and swarm_networks, and set `external: true` and its `name` here."
            problems.append(project.message(f"networks.{name}.driver", f"a stack cannot create a network with the driver {driver}. {fix}"))
    warnings = []
    if found:
        shown = ", ".join(f"{option} ({', '.join(dict.fromkeys(names))})" for option, names in sorted(found.items()))
        first = f"services.{found[min(found)][0]}.{min(found).removesuffix(': no')}"
        warnings.append(Message(f"{where}: Docker Swarm ignores these options: {shown}.", path=first))
    if built := ", ".join(image_name(name, project) for name, service in project.services.items() if not service.get("image")):
        warnings.append(Message(f"{where}: these images have no name in the file: {built}. Build them, and load them on all nodes."))
    return tuple(warnings), tuple(problems)


def _ignored_options(service: Mapping[str, Any], job: bool) -> Iterator[str]:
    yield from (option for option in service if option in IGNORED)
    deploy = service.get("deploy") or {}
    if service.get("restart") == "no" and not (job or deploy.get("mode") in JOBS or deploy.get("restart_policy")):
        yield "restart: no"
    attachments = [attachment or {} for attachment in (service.get("networks") or {}).values()]
    yield from (f"networks.{option}" for option in OF_NETWORKS if any(option in attachment for attachment in attachments))
    if any((volume.get("bind") or {}).get("selinux") for volume in service.get("volumes") or ()):
        yield "volumes.bind.selinux"


def _dangerous_options(service: Mapping[str, Any]) -> Iterator[tuple[str, str]]:
    """Yield the dangerous options of a service, each with its value if that helps to find it."""
    yield from ((option, "") for option in DANGEROUS if service.get(option))
    if ((service.get("deploy") or {}).get("resources") or {}).get("reservations", {}).get("devices"):
        yield "devices", "deploy.resources.reservations.devices"
    mode = service.get("network_mode")
    if mode and (mode not in PREDEFINED or service.get("networks")):
        yield "network_mode", mode
    yield from (("security_opt", option) for option in service.get("security_opt") or () if security_option(option) is None)
    for port in service.get("ports") or ():
        if port.get("host_ip") and port["host_ip"] not in ALL_ADDRESSES:
            yield "host_ip", f"{port['host_ip']}:{port.get('published', '')}:{port['target']}"
    yield from (("image_volume", volume["target"]) for volume in service.get("volumes") or () if volume["type"] == "image")


def _problem(option: str, value: str) -> str:
    shown = f"{option} ({value})" if value else option
    reason = f"Docker Swarm does not support {shown}, and {({**DANGEROUS, **DANGEROUS_VALUES})[option]}"
    return f"{reason}. Remove the option, or add {option} to `ignore` to deploy the service without it."
