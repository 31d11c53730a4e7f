# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The project of several Compose files: its name, its active services, and the networks, volumes, configs and secrets that they use."""

import os
import posixpath
import re
from collections import UserDict
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from graphlib import CycleError, TopologicalSorter

from ...module_utils._base.core.errors import OptionErrors
from ...module_utils._networks.definitions.model import ENCRYPTED_OPTION
from .document import name_in
from .doubts import check_shell_paths, complete, doubts_in_use
from .interpolate import substitute
from .kinds import invalid
from .merge_files import Files, Texts
from .model import DECRYPT, TEMPLATE, Json, Place, Project, Tally, references

NAME = "COMPOSE_PROJECT_NAME"
PROFILES = "COMPOSE_PROFILES"
RESTART = re.compile("(no|always|unless-stopped|on-failure)(:[0-9]{0,9})?|")
DEFAULT = "default"
"""The network of services without networks."""
SECTIONS = {"networks": "network", "volumes": "volume", "configs": "config", "secrets": "secret"}
SOURCES = ("content", "environment", "file")
"""The options with the content of a config or secret."""


class _Watched(UserDict[str, str]):
    """Variables that note in `used` which of them the files ask for."""

    def __init__(self, variables: Mapping[str, str], used: set[str]) -> None:
        super().__init__(variables)
        self._used = used

    def __contains__(self, name: object) -> bool:
        self._used.add(str(name))
        return name in self.data

    def __getitem__(self, name: str) -> str:
        self._used.add(name)
        return self.data[name]


def build_project(
    texts: Texts, paths: Sequence[str], environment: Mapping[str, str], profiles: Collection[str], name: str, tally: Tally
) -> Project:
    """Return the project of these files. Raises InvalidFile, InvalidOptions for several mistakes, or OverLimit."""
    asked: set[str] = set()
    files = Files(texts, posixpath.dirname(os.path.abspath(paths[0])), _Watched(environment, asked), tally)
    dotenv = f"{files.folder}/.env"
    defaults = files.read_env_files([{"path": dotenv, "required": False}], {}, files.place(dotenv))
    variables = _with_project_name(files, {**defaults, **environment}, paths, name)
    files = replace(files, variables=_Watched(variables, asked))
    merged = files.load(paths)
    place = files.place(", ".join(paths))
    if not merged.get("services"):
        raise place.error("the file has no services. Add them under `services`.")
    active = _active(merged["services"], {*(profiles or map(str.strip, files.variables.get(PROFILES, "").split(",")))}, place)
    inactive = {service: options for service, options in merged["services"].items() if service not in active}
    if os.path.islink(dotenv) and not os.path.exists(dotenv):
        _check_lost_defaults(files, files.place(dotenv), uses_profiles=bool(inactive and not profiles))
    errors = OptionErrors()
    services = {}
    for service, options in active.items():
        with errors.collect():
            services[service] = _complete_service(options, active, files, place.option("services").option(service))
    with errors.collect():
        services = _without_cycles(services, place)
    sections = {}
    for section in SECTIONS:
        with errors.collect():
            used = _check_references(section, merged[section], services, place)
            left_out = {name for options in inactive.values() for _option, name in references(section, options)} - used
            defined = {name: options for name, options in merged[section].items() if name not in left_out}
            sections[section] = _complete_objects(section, defined, used, place)
    errors.check()
    check_shell_paths(services, defaults, variables, place)
    project = Project(variables[NAME], services, sections["networks"], sections["volumes"], sections["configs"], sections["secrets"])
    values = {variable: variables.get(variable) for variable in sorted(asked)}
    optional = {posixpath.relpath(path, files.folder): exists for path, exists in texts.optional.items()}
    return replace(project, doubts=doubts_in_use(project, tally), inactive=tuple(inactive), variables=values, optional_files=optional)


def _check_lost_defaults(files: Files, dotenv: Place, uses_profiles: bool) -> None:
    """Raise InvalidFile if the missing target of a link can have a variable that the stack uses."""
    unset = sorted(files.tally.absent)
    if uses_profiles and PROFILES not in files.variables:
        unset.append(PROFILES)
    if unset:
        raise dotenv.error(f"the target of this link is missing, and can set {', '.join(unset)}. Correct or remove the link.")


def _active(services: Mapping[str, Json], profiles: set[str], place: Place) -> dict[str, Json]:
    """Return the services without profiles, and those with an active profile."""
    found = {}
    for name, service in services.items():
        own_profiles = service.get("profiles")
        if not own_profiles or "*" in profiles or profiles.intersection(own_profiles):
            found[name] = service
    if not found:
        names = sorted({profile for options in services.values() for profile in options["profiles"]})
        raise place.error(f"all services have inactive profiles. Set `profiles` to one or more of {', '.join(names)}.")
    return found


def _with_project_name(files: Files, variables: Mapping[str, str], paths: Sequence[str], name: str) -> dict[str, str]:
    """Return the variables with the name of the project, which the files can use, too."""
    names = [] if name else [name_in(node) for place in map(files.place, paths) for node in files.texts.nodes(place, place)]
    try:
        in_file = substitute(next(filter(None, reversed(names)), ""), variables, lambda _unset: None)
    except ValueError as error:
        raise files.place(paths[-1]).option("name").error(str(error)) from None
    return {**variables, NAME: name or variables.get(NAME) or _valid_name(in_file) or _valid_name(posixpath.basename(files.folder))}


def _valid_name(name: str) -> str:
    """Return the name of a project as Docker Compose makes it of any text."""
    return re.sub("[^a-z0-9_-]", "", name.lower()).lstrip("_-")


def _complete_service(options: Json, services: Mapping[str, Json], files: Files, place: Place) -> Json:
    """Return the options of a service with the content of its env files, its implicit network and its implicit dependencies."""
    service = {name: value for name, value in options.items() if name not in ("env_file", "label_file", "profiles")}
    if not any(service.get(option) for option in ("image", "build", "provider")):
        raise place.error("the service has no image. Add the option image.")
    if not service.get("deploy", {}).get("restart_policy") and not RESTART.fullmatch(service.get("restart", "")):
        raise invalid(place.option("restart"), "one of no, always, on-failure, on-failure:3, unless-stopped", service["restart"])
    if service.get("network_mode") in ("", "default"):
        del service["network_mode"]
    own = options.get("environment", {})
    known = {name: value for name, value in own.items() if value is not None}
    environment = {**files.read_env_files(options.get("env_file", ()), known, place.option("env_file")), **own}
    label_files = [{"path": file} for file in options.get("label_file", ())]
    labels = {**files.read_env_files(label_files, {}, place.option("label_file")), **options.get("labels", {})}
    service.update({name: complete(value, place) for name, value in {"environment": environment, "labels": labels}.items() if value})
    if "network_mode" not in service and "provider" not in service:
        service["networks"] = service.get("networks") or {DEFAULT: {}}
    dependencies = dict(_dependencies(service, services, place.option("depends_on")))
    service.pop("depends_on", None)
    return {**service, "depends_on": dependencies} if dependencies else service


def _dependencies(service: Json, services: Mapping[str, Json], place: Place) -> Iterator[tuple[str, Json]]:
    """Yield the services that must run first: those of `depends_on`, and those whose links, volumes or namespaces the service uses."""
    shared = [str(service.get(option, "")) for option in ("network_mode", "ipc", "pid", "uts", "cgroup")]
    started = {"condition": "service_started", "required": True}
    names = [mode.partition(":")[2] for mode in shared if mode.startswith("service:")]
    linked = [*service.get("links", ()), *service.get("volumes_from", ())]
    names += [link.partition(":")[0] for link in linked]
    yield from ((name, started) for name in names if name in services)
    for name, given in service.get("depends_on", {}).items():
        dependency = {**started, **given}
        if name in services:
            yield name, dependency
        elif dependency["required"] and dependency["condition"] != "service_started":
            raise place.option(name).error(f"service {name} does not exist or has an inactive profile. Add it, or set `required: false`.")


def _without_cycles(services: dict[str, Json], place: Place) -> dict[str, Json]:
    """Return the services, only with the dependencies that they must wait for if there is a cycle.

    Docker Swarm ignores the others anyway.
    """
    if not _cycle(services):
        return services
    awaited = {}
    for name, options in services.items():
        dependencies = options.get("depends_on", {}).items()
        required = {other: dependency for other, dependency in dependencies if dependency["condition"] != "service_started"}
        awaited[name] = {**options, "depends_on": required}
    if cycle := _cycle(awaited):
        raise place.option("services").error(f"these services wait for each other: {cycle}. Remove one of the dependencies.")
    return awaited


def _cycle(services: Mapping[str, Json]) -> str:
    try:
        TopologicalSorter({name: options.get("depends_on", {}) for name, options in services.items()}).prepare()
    except CycleError as error:
        return " > ".join(reversed(error.args[1]))
    return ""


def _check_references(section: str, defined: Mapping[str, Json], services: Mapping[str, Json], place: Place) -> set[str]:
    """Return the names of the networks, volumes, configs or secrets that services use. Raises InvalidOption if one is not defined."""
    errors = OptionErrors()
    used = set()
    for service, options in services.items():
        for option, name in references(section, options):
            used.add(name)
            if name not in defined and (section, name) != ("networks", DEFAULT):
                with errors.collect():
                    raise place.option("services").option(service).option(option).error(_undefined(section, name))
    errors.check()
    return used


def _complete_objects(section: str, defined: Mapping[str, Json], used: Collection[str], place: Place) -> dict[str, Json]:
    """Return the networks, volumes, configs or secrets of the project, without those that are neither valid nor used."""
    if section == "networks" and DEFAULT in used:
        defined = {DEFAULT: {}, **defined}
    errors = OptionErrors()
    found = {}
    for name, options in defined.items():
        there = place.option(section).option(name)
        problem = _missing_content(options) if section in ("configs", "secrets") else ""
        with errors.collect():
            if options.get("external"):
                found[name] = _external(section, name, options, there)
            elif problem and name in used:
                raise there.error(problem)
            elif not problem:
                found[name] = complete({option: value for option, value in options.items() if option != "external"}, there)
    errors.check()
    return found


def _undefined(section: str, name: str) -> str:
    if section == "volumes" and "/" in name:
        return f"{name} is not a volume. Begin the path of a folder with `./`."
    return f"{SECTIONS[section]} {name} is not defined. Add it under `{section}`."


def _external(section: str, name: str, options: Json, place: Place) -> Json:
    """Return the name of an object that exists already."""
    allowed = {"name": options.get("name", name), "external": True}
    ignored = ", ".join(option for option in options if option not in allowed)
    if ignored and section == "volumes":
        # a node without the volume creates one with the local driver
        raise place.error(f"an external volume cannot have {ignored}. Remove these options, or remove `external`.")
    if options.get("internal") or ENCRYPTED_OPTION in options.get("driver_opts", ()):
        place.doubt("Docker ignores `internal` and `encrypted` of an external network. Move them to its entry in swarm_networks.")
    return allowed


def _missing_content(options: Json) -> str:
    """Return what is wrong with the content of a config or secret. Variables with a value are already replaced."""
    given = [option for option in SOURCES if option in options]
    if len(given) > 1:
        return f"{' and '.join(given)} exclude each other. Remove one of them."
    if options.get(TEMPLATE) and "file" not in options:
        return f"{TEMPLATE} renders only a file. Set file, or remove {TEMPLATE}."
    if options.get(TEMPLATE) and not options.get(DECRYPT, True):
        return f"{TEMPLATE} needs the plain text of the file. Remove it, or remove {DECRYPT}."
    if not given and "driver" not in options:
        return "the content is missing. Set file, environment or content."
    return f"the variable {options['environment']} is not set. Set it." if "environment" in options else ""
