# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Converts a Compose project to the options of the modules `networks`, `secrets`, `configs` and `services`.

The objects get the names, labels and values of `docker stack deploy` (docker/cli cli/compose/convert and cli/command/stack), so that both
can manage the same stack.
"""

import base64
from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import dataclass, field
from functools import partial
from graphlib import TopologicalSorter
from typing import Any

from ...module_utils._base.core.docker_names import VNI_OPTION
from ...module_utils._base.core.item import STACK_LABEL
from ...module_utils._networks.definitions.model import ENCRYPTED_OPTION, MANAGED_OPTIONS, MTU_OPTION, container_mtu
from ...module_utils._services.secrets.model import CONFIG, KEEPS_VAULT, SECRET, Family
from .._runtime.known_secrets import learn_contents
from .convert_service import service_options
from .doubts import not_accepted
from .model import DECRYPT, SUFFIX, TEMPLATE, Content, InvalidFile, Json, Message, OverLimit, Place, Project, Tally, object_name, used_names
from .schema import BRIDGE_OPTION
from .unsupported import find_unsupported

CONDITIONS = ("service_healthy", "service_completed_successfully")
"""The conditions of `depends_on` for which a service must wait. Docker starts all other services at the same time."""
type ReadContent = Callable[[Mapping[str, Any]], Content]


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
    problems: tuple[Message, ...] = ()
    dependencies: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    """The services that must be healthy or completed before each service starts."""
    keep_previous: bool = True
    """Whether `prune` leaves what a rollback of a service needs."""
    inactive: tuple[str, ...] = ()
    """The services that no active profile has."""
    variables: Mapping[str, str | None] = field(default_factory=dict, repr=False, compare=False)
    """The variables that the files use, with their values."""
    optional_files: Mapping[str, bool] = field(default_factory=dict, repr=False, compare=False)
    """Whether each env file that may be missing exists, by its path from the first Compose file."""


def convert_project(project: Project, read: ReadContent, ignored: Collection[str] = ()) -> Stack:
    """Return the stack of a project. `read` returns the content of a config or secret by its options, or raises OSError.

    `ignored` is the option `ignore` of the stack.
    """
    jobs = frozenset(name for service in project.services.values() for name in _completing(service))
    waves = _waves(project)
    tally = Tally()
    try:
        services = tuple(_counted(service_options(name, project, name in jobs, ignored), tally) for wave in waves for name in wave)
        secrets = tuple(_counted(options, tally) for options in _contents(project, SECRET, read, tally))
        configs = tuple(_counted(options, tally) for options in _contents(project, CONFIG, read, tally))
    except OverLimit as error:
        raise InvalidFile(*error.args) from None
    learn_contents(secrets)
    names = tuple(tuple(f"{project.name}_{name}" for name in wave) for wave in waves)
    doubts = (*project.doubts, *find_unsupported(project, jobs), *(doubt.message for doubt in tally.doubts))
    return Stack(
        project.name,
        tuple(_networks(project)),
        secrets,
        configs,
        services,
        names,
        problems=not_accepted(doubts, ignored),
        dependencies=_dependencies(project),
        inactive=tuple(f"{project.name}_{name}" for name in project.inactive),
        variables=project.variables,
        optional_files=project.optional_files,
    )


def _dependencies(project: Project) -> dict[str, tuple[str, ...]]:
    return {
        f"{project.name}_{name}": tuple(
            f"{project.name}_{other}"
            for other, dependency in (service.get("depends_on") or {}).items()
            if dependency["condition"] in CONDITIONS
        )
        for name, service in project.services.items()
    }


def _counted(options: Json, tally: Tally) -> Json:
    """Return the options of an object. They repeat the options of volumes, and the content of files."""
    tally.count_copy(Place(options["name"], folder="", home=""), options)
    return options


def _completing(service: Mapping[str, Any]) -> list[str]:
    """Return the dependencies of a service that must complete, and so are jobs."""
    dependencies = service.get("depends_on") or {}
    return [name for name, dependency in dependencies.items() if dependency["condition"] == "service_completed_successfully"]


def _waves(project: Project) -> list[list[str]]:
    """Return the services in groups. A group must be healthy or completed before the next one starts."""
    dependencies = {name: service.get("depends_on") or {} for name, service in project.services.items()}
    wave: dict[str, int] = {}
    for name in TopologicalSorter(dependencies).static_order():
        wave[name] = 0
        for other, dependency in dependencies[name].items():
            earliest = wave[other] + 1 if dependency["condition"] in CONDITIONS else wave[other]
            wave[name] = max(wave[name], earliest)
    found: list[list[str]] = [[] for _number in range(max(wave.values(), default=-1) + 1)]
    for name in project.services:
        found[wave[name]].append(name)
    return found


def _networks(project: Project) -> list[Json]:
    """Return the networks that the services use. Docker creates no others."""
    used = used_names(project, "networks")
    return [_network(project, name, options) for name, options in project.networks.items() if name in used and not options.get("external")]


def _network(project: Project, name: str, options: Mapping[str, Any]) -> Json:
    """Return the options of a network. The driver `bridge` connects containers on one host only, so the services get an overlay network."""
    driver = "overlay" if options.get("driver") in (None, "bridge", "default") else options["driver"]
    ipam: Mapping[str, Any] = options.get("ipam") or {}
    pools = []
    for pool in ipam.get("config") or ():
        pools.append({part: pool[part] for part in ("subnet", "gateway", "ip_range") if part in pool})
    found = {
        "name": object_name(project, "networks", name),
        "driver": driver,
        "attachable": options.get("attachable", False),
        "internal": options.get("internal", False),
        "labels": {**options.get("labels", {}), STACK_LABEL: project.name},
    }
    found.update({option: options[option] for option in ("enable_ipv4", "enable_ipv6") if option in options})
    found.update(_driver_options(options.get("driver_opts") or {}))
    optional = {
        "subnets": [pool for pool in pools if pool.get("subnet")],
        "ipam_driver": "" if ipam.get("driver") == "default" else ipam.get("driver"),
        "ipam_opts": ipam.get("options"),
    }
    found.update({option: value for option, value in optional.items() if value})
    return found


def _driver_options(given: Mapping[str, str]) -> Json:
    """Return the driver options, some of which are options of the module. Those of the driver `bridge` do not fit an overlay network."""
    found: Json = {}
    if ENCRYPTED_OPTION in given:
        found["encrypted"] = True
    if int(given.get(MTU_OPTION) or 0):
        found["mtu"] = container_mtu(int(given[MTU_OPTION]), ENCRYPTED_OPTION in given)
    if given.get(VNI_OPTION):
        found["vnis"] = [int(number) for number in given[VNI_OPTION].split(",") if number]
    others = {name: value for name, value in given.items() if name not in MANAGED_OPTIONS and not name.startswith(BRIDGE_OPTION)}
    if others:
        found["driver_opts"] = others
    return found


def _contents(project: Project, family: Family, read: ReadContent, tally: Tally) -> Iterator[Json]:
    """Yield the options of the secrets or configs. Docker also creates those that no service uses, so other stacks can use them."""
    section, used = family.plural, used_names(project, family.plural)
    for name, options in getattr(project, section).items():
        if options.get("external"):
            continue
        path = f"{section}.{name}"
        labels = {**options.get("labels", {}), **({} if options.get(DECRYPT, True) else KEEPS_VAULT), STACK_LABEL: project.name}
        found = {"name": object_name(project, section, name), "labels": labels}
        if "template_driver" in options:
            found["template_driver"] = options["template_driver"]
        if options.get("file", "").endswith(SUFFIX) and TEMPLATE not in options:
            fix = f"To render it, add `{TEMPLATE}: true` to this {family.noun}. To keep it as it is, add `{TEMPLATE}: false`."
            tally.doubt(project.message(path, f"the file ends with {SUFFIX}, but would be deployed without rendering. {fix}", path))
        try:
            yield {**found, **_content(options, family, read, partial(project.message, path))}
        except OSError as error:
            problem = f"cannot read {options['file']} on the controller ({error.strerror})."
            if name in used or not isinstance(error, FileNotFoundError):
                fix = "Create the file" if isinstance(error, FileNotFoundError) else "Check its path"
                raise InvalidFile(project.message(f"{path}.file", f"{problem} {fix}.")) from None


def _content(options: Mapping[str, Any], family: Family, read: ReadContent, message: Callable[[str], Message]) -> Json:
    if "driver" in options:
        return {"driver": {"name": options["driver"], "options": options.get("driver_opts", {})}}
    if "content" in options:
        _check_size(len(options["content"]), family, message)
        return {"content": options["content"]}
    content = read(options)
    _check_size(len(content.data), family, message)
    found = {"content_base64": base64.b64encode(content.data).decode()}
    # Docker does not return a secret, so the module needs this text to recognize one that an earlier version did not decrypt
    if family is SECRET and 0 < len(content.vault_text) < family.limit:
        found["_vault_base64"] = base64.b64encode(content.vault_text).decode()
    return found


def _check_size(size: int, family: Family, message: Callable[[str], Message]) -> None:
    if size >= family.limit:
        reason = f"the content is too large, since a {family.noun} must be smaller than {family.limit // 1024} KiB"
        raise InvalidFile(message(f"{reason}. Put large files into the image or a volume."))
