# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Converts a Compose project to the options of the modules `networks`, `secrets`, `configs` and `services`.

The objects get the names, labels and values of `docker stack deploy` (docker/cli cli/compose/convert and cli/command/stack), so that both
can manage the same stack.
"""

from __future__ import annotations

import base64
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from graphlib import TopologicalSorter
from typing import Any, Callable

from ...module_utils._core.errors import SwarmError
from ...module_utils._core.item import STACK_LABEL
from ...module_utils._networks.model import ENCRYPTED_OPTION, MANAGED_OPTIONS, MTU_OPTION, VNI_OPTION, container_mtu
from .convert_service import service_options
from .model import Json, Project
from .names import object_name
from .unsupported import find_unsupported

BRIDGE_OPTION = "com.docker.network.bridge."
CONDITIONS = ("service_healthy", "service_completed_successfully")
"""The conditions of `depends_on` for which a service must wait. Docker starts all other services at the same time."""


@dataclass(frozen=True)
class Stack:
    """The objects of a stack, as options of the modules.

    `waves` has the names of the services in the order of their start: each wave must run before the next one starts.
    """

    name: str
    networks: tuple[Json, ...] = ()
    secrets: tuple[Json, ...] = ()
    configs: tuple[Json, ...] = ()
    services: tuple[Json, ...] = ()
    waves: tuple[tuple[str, ...], ...] = ()
    warnings: tuple[str, ...] = ()
    problems: tuple[str, ...] = ()


def convert_project(project: Project, read: Callable[[str], bytes], ignored: Collection[str] = ()) -> Stack:
    """The stack of a project. `read` returns the content of a config or secret by its path, or raises OSError.

    `ignored` has the options that are dangerous to ignore, and that the user allows to ignore. The others are problems.
    """
    warnings, problems = find_unsupported(project, ignored)
    jobs = frozenset(name for service in project.services.values() for name in _completing(service))
    waves = _waves(project)
    services = tuple(service_options(name, project, name in jobs, ignored) for wave in waves for name in wave)
    return Stack(
        project.name,
        tuple(_networks(project)),
        tuple(_content(project, "secrets", name, read) for name, each in project.secrets.items() if not each.get("external")),
        tuple(_content(project, "configs", name, read) for name, each in project.configs.items() if not each.get("external")),
        services,
        tuple(tuple(f"{project.name}_{name}" for name in wave) for wave in waves),
        (*project.warnings, *warnings),
        problems,
    )


def _completing(service: Mapping[str, Any]) -> list[str]:
    """The dependencies of a service that must complete. So they are jobs."""
    dependencies = service.get("depends_on") or {}
    return [name for name, each in dependencies.items() if each["condition"] == "service_completed_successfully"]


def _waves(project: Project) -> list[list[str]]:
    """The services in groups. A group must be healthy or completed before the next one starts."""
    dependencies = {name: service.get("depends_on") or {} for name, service in project.services.items()}
    wave: dict[str, int] = {}
    for name in TopologicalSorter(dependencies).static_order():
        wave[name] = max((wave[other] + (each["condition"] in CONDITIONS) for other, each in dependencies[name].items()), default=0)
    return [[name for name in project.services if wave[name] == number] for number in range(max(wave.values(), default=-1) + 1)]


def _networks(project: Project) -> list[Json]:
    """The networks that the services use. Docker creates no others."""
    used = {name for service in project.services.values() for name in service.get("networks") or ()}
    return [_network(project, name, options) for name, options in project.networks.items() if name in used and not options.get("external")]


def _network(project: Project, name: str, options: Mapping[str, Any]) -> Json:
    """The options of a network. The driver `bridge` connects containers on one host only, so the services get an overlay network."""
    driver = "overlay" if options.get("driver") in (None, "bridge", "default") else options["driver"]
    ipam: Mapping[str, Any] = options.get("ipam") or {}
    pools = [{part: pool[part] for part in ("subnet", "gateway", "ip_range") if part in pool} for pool in ipam.get("config") or ()]
    found = {
        "name": object_name(project, "networks", name),
        "driver": driver,
        "attachable": options.get("attachable", False),
        "internal": options.get("internal", False),
        "labels": {**options.get("labels", {}), STACK_LABEL: project.name},
        **{option: options[option] for option in ("enable_ipv4", "enable_ipv6") if option in options},
        **_driver_options(options.get("driver_opts") or {}),
    }
    optional = {
        "subnets": [pool for pool in pools if pool.get("subnet")],
        "ipam_driver": "" if ipam.get("driver") == "default" else ipam.get("driver"),
        "ipam_opts": ipam.get("options"),
    }
    return {**found, **{option: value for option, value in optional.items() if value}}


def _driver_options(given: Mapping[str, str]) -> Json:
    """The driver options, some of which are options of the module. Those of the driver `bridge` do not fit an overlay network."""
    found: Json = {}
    if ENCRYPTED_OPTION in given:
        found["encrypted"] = True
    if given.get(MTU_OPTION, "").isdigit():
        found["mtu"] = container_mtu(int(given[MTU_OPTION]), ENCRYPTED_OPTION in given)
    if given.get(VNI_OPTION):
        found["vnis"] = [int(number) for number in given[VNI_OPTION].split(",") if number.strip().isdigit()]
    others = {name: value for name, value in given.items() if name not in MANAGED_OPTIONS and not name.startswith(BRIDGE_OPTION)}
    return {**found, **({"driver_opts": others} if others else {})}


def _content(project: Project, section: str, name: str, read: Callable[[str], bytes]) -> Json:
    """The options of a secret or config, with its content."""
    options = (project.secrets if section == "secrets" else project.configs)[name]
    found = {
        "name": object_name(project, section, name),
        "labels": {**options.get("labels", {}), STACK_LABEL: project.name},
    }
    if "template_driver" in options:
        found["template_driver"] = options["template_driver"]
    if "driver" in options:
        return {**found, "driver": {"name": options["driver"], "options": options.get("driver_opts", {})}}
    if "content" in options:
        return {**found, "content": options["content"]}
    try:
        content = read(options["file"])
    except OSError as error:
        where = f"stack {project.name}: {section}.{name}.file"
        raise SwarmError(f"{where}: cannot read {options['file']} on the controller ({error.strerror}). Create the file.") from None
    return {**found, "content_base64": base64.b64encode(content).decode()}
