# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options of Compose files that Docker Swarm does not support. Each is a problem, unless the service works the same without it."""

from collections.abc import Collection, Iterator, Mapping
from typing import Any

from ...module_utils._services.spec.model import JOBS, PREDEFINED
from .convert_service import security_option
from .model import Message, Project, used_names

WITHOUT_EFFECT = ("build", "develop", "container_name", "links", "external_links", "expose", "pull_policy", "annotations")
"""Options for `docker compose` that a service in a swarm does not need."""
_LIMITS = "blkio_config cpu_count cpu_percent cpu_period cpu_quota cpu_rt_period cpu_rt_runtime cpu_shares cpuset memswap_limit storage_opt"
_SETTINGS = "cgroup cgroup_parent domainname ipc mac_address mem_swappiness models oom_kill_disable pid runtime userns_mode uts"
OF_NETWORKS = ("interface_name", "ipv4_address", "ipv6_address", "link_local_ips", "mac_address")
DANGEROUS = {
    **dict.fromkeys(_LIMITS.split(), "the containers would run without this limit"),
    **dict.fromkeys(_SETTINGS.split(), "the containers would run without this setting"),
    "shm_size": "/dev/shm would have 64 MiB. A volume of the type tmpfs at /dev/shm can have any size",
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
OF_SWARM = {"ipc": "private", "cgroup": "private", "runtime": "runc"}
"""The values that a task has anyway."""
DANGEROUS_VALUES = {
    "network_mode": "the containers would be on another network",
    "security_opt": "the containers would be less isolated",
    "host_ip": "the port would be open on all addresses of the nodes",
    "image_volume": "the containers would not have this volume",
    "restart": "Docker would restart the containers. Use deploy.restart_policy, or deploy.mode for a job",
    **dict.fromkeys(OF_NETWORKS, "Docker would choose the address and the interface"),
}
"""The same for options with some values only."""
ALL_ADDRESSES = ("0.0.0.0", "::")
LOCAL_DRIVERS = ("macvlan", "ipvlan", "host", "none")


def find_unsupported(project: Project, jobs: Collection[str]) -> Iterator[Message]:
    """Yield the problems of the options that a swarm does not support."""
    for name, service in project.services.items():
        for option, value in _dangerous_options(service, name in jobs):
            shown = f"{option} ({value})" if value else option
            effect = DANGEROUS.get(option) or DANGEROUS_VALUES[option]
            yield project.message(f"services.{name}", f"Docker Swarm does not support {shown}, and {effect}. Remove the option.", option)
    used = used_names(project, "networks")
    for name, network in project.networks.items():
        driver = network.get("driver")
        if driver in LOCAL_DRIVERS and name in used and not network.get("external"):
            fix = "Create it with swarm_local_networks and swarm_networks, and set `external: true` and its `name` here."
            yield project.message(f"networks.{name}.driver", f"a stack cannot create a network with the driver {driver}. {fix}")


def _dangerous_options(service: Mapping[str, Any], job: bool) -> Iterator[tuple[str, str]]:
    """Yield the dangerous options of a service, each with its value if that helps to find it."""
    yield from ((option, "") for option in DANGEROUS if service.get(option) and service[option] != OF_SWARM.get(option))
    deploy = service.get("deploy") or {}
    if service.get("restart") == "no" and not (job or deploy.get("mode") in JOBS or deploy.get("restart_policy")):
        yield "restart", "no"
    for network, attachment in (service.get("networks") or {}).items():
        yield from ((option, f"network {network}") for option in OF_NETWORKS if (attachment or {}).get(option))
    if (deploy.get("resources") or {}).get("reservations", {}).get("devices"):
        yield "devices", "deploy.resources.reservations.devices"
    mode = service.get("network_mode")
    if mode and (mode not in PREDEFINED or service.get("networks")):
        yield "network_mode", mode
    yield from (("security_opt", option) for option in service.get("security_opt") or () if security_option(option) is None)
    for port in service.get("ports") or ():
        if port.get("host_ip") and port["host_ip"] not in ALL_ADDRESSES:
            yield "host_ip", f"{port['host_ip']}:{port.get('published', '')}:{port['target']}"
    yield from (("image_volume", volume["target"]) for volume in service.get("volumes") or () if volume["type"] == "image")
