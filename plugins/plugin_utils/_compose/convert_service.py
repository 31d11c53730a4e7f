# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options of a service for the module `services`, from its options in a Compose project.

Docker replaces the tasks of a service if the order in a list differs. So all lists have the order of `docker stack deploy`.
"""

import re
from collections.abc import Collection, Iterator, Mapping
from typing import Any

from ...module_utils._base.core.image_name import ImageName
from ...module_utils._base.core.item import STACK_LABEL
from ...module_utils._base.core.stack import IMAGE_LABEL
from ...module_utils._base.core.values import capabilities
from ...module_utils._services.spec.model import JOBS, PREDEFINED
from .model import Json, Project, defined_volume, object_name

SAME = {
    "entrypoint": "command",
    "command": "args",
    "hostname": "hostname",
    "user": "user",
    "group_add": "groups",
    "working_dir": "working_dir",
    "tty": "tty",
    "stdin_open": "stdin",
    "init": "init",
    "read_only": "read_only",
    "isolation": "isolation",
    "stop_signal": "stop_signal",
    "stop_grace_period": "stop_grace_period",
    "extra_hosts": "hosts",
    "sysctls": "sysctls",
    "oom_score_adj": "oom_score_adj",
    "logging": "logging",
}
"""Options of a Compose file whose value is also that of an option of the module."""
DNS = {"dns": "nameservers", "dns_search": "search", "dns_opt": "options"}
RESTART = {"always": "any", "unless-stopped": "any", "on-failure": "on-failure"}
SECURITY: Mapping[str, Json] = {
    "no-new-privileges": {"no_new_privileges": True},
    "no-new-privileges:true": {"no_new_privileges": True},
    "no-new-privileges:false": {"no_new_privileges": False},
    "seccomp:unconfined": {"seccomp": {"mode": "unconfined"}},
    "apparmor:unconfined": {"apparmor": "disabled"},
    "label:disable": {"selinux": {"disable": True}},
}


def service_options(name: str, project: Project, completes: bool = False, ignored: Collection[str] = ()) -> Json:
    """Return the options of a service.

    If others wait until it `completes`, it is a job. The user wants to deploy it without `ignored` options.
    """
    service = project.services[name]
    deploy: Mapping[str, Any] = service.get("deploy") or {}
    image = image_name(name, project)
    found: Json = {
        "name": f"{project.name}_{name}",
        "exact": True,
        "image": normalized(image),
        "labels": {**deploy.get("labels", {}), STACK_LABEL: project.name, IMAGE_LABEL: image},
        "container_labels": {**service.get("labels", {}), STACK_LABEL: project.name},
    }
    found.update({option: service[written] for written, option in SAME.items() if service.get(written) is not None})
    found["env"] = service.get("environment", {})
    found["mounts"] = [*_mounts(service, project), *_tmpfs(service)]
    found["networks"] = _networks(name, service, project)
    unique_ports = {str(port): port for port in map(_port, service.get("ports") or ())}
    found["publish"] = list(unique_ports.values())
    found.update(_references(service, project))
    secured = {**service, "security_opt": ()} if "security_opt" in ignored else service
    found.update(_privileges(secured))
    found.update(_mode(service, deploy, completes))
    found["dns"] = {option: list(filter(None, service[written])) for written, option in DNS.items() if any(service.get(written, ()))}
    found["healthcheck"] = _healthcheck(service.get("healthcheck") or {})
    found["ulimits"] = [{"name": limit, **values} for limit, values in sorted(service.get("ulimits", {}).items())]
    found["placement"] = _placement(service, deploy.get("placement") or {})
    found.update(_resources(service, deploy.get("resources") or {}))
    return {option: value for option, value in found.items() if value not in ("", [], {})}


def image_name(name: str, project: Project) -> str:
    """Return the image of a service. An image without a name gets the name that `docker compose build` gives to it."""
    return str(project.services[name].get("image") or f"{project.name}-{name}")


def normalized(image: str) -> str:
    """Return an image as the docker CLI sends it: `nginx:latest` for `docker.io/library/nginx`.

    Docker replaces the tasks if the text differs.
    """
    if re.fullmatch("[0-9a-f]{64}", image):
        return image
    parsed = ImageName.parse(image)
    # with a digest, the CLI adds no tag
    name = parsed.repository if parsed.digest and not parsed.has_tag else parsed.tag
    return str(ImageName(name, parsed.digest))


def _mode(service: Mapping[str, Any], deploy: Mapping[str, Any], completes: bool) -> Json:
    """Return the mode, the number of tasks, and how Docker updates and restarts them."""
    mode = deploy.get("mode") or ("replicated-job" if completes else "replicated")
    replicas = deploy.get("replicas", service.get("scale"))
    found: Json = {"mode": mode, "endpoint_mode": deploy.get("endpoint_mode", "vip")}
    if replicas is not None and mode == "replicated-job":
        found.update(total_completions=replicas, max_concurrent=replicas)
    elif replicas is not None and (mode == "replicated" or "replicas" in deploy):
        found["replicas"] = replicas
    restart = deploy.get("restart_policy") or _restart(str(service.get("restart", "")), mode in JOBS)
    if restart:
        found["restart_policy"] = restart
    rolling = {} if mode in JOBS else {option: deploy[option] for option in ("update_config", "rollback_config") if deploy.get(option)}
    return {**found, **rolling}


def _restart(policy: str, job: bool) -> Json:
    """Return the restart policy of `restart`. As in `docker stack deploy`, a server restarts in spite of `no`."""
    condition, _colon, attempts = policy.partition(":")
    if job and condition == "no":
        return {"condition": "none"}
    # without a policy, Docker repeats a job until it completes
    if job and not attempts:
        return {}
    found: Json = {"condition": RESTART[condition]} if condition in RESTART else {}
    return {**found, "max_attempts": int(attempts)} if found and attempts.isdigit() else found


def _networks(name: str, service: Mapping[str, Any], project: Project) -> list[Json]:
    """Return the networks of a service. On each network, the other services find it by its name."""
    if service.get("network_mode") in PREDEFINED and not service.get("networks"):
        return [{"name": service["network_mode"]}]
    found = []
    for network, given in (service.get("networks") or {}).items():
        options = given or {}
        attachment: Json = {"name": object_name(project, "networks", network)}
        aliases = list(options.get("aliases", ()))
        if attachment["name"] not in PREDEFINED:
            aliases.append(name)
        if aliases:
            attachment["aliases"] = aliases
        if options.get("driver_opts"):
            attachment["driver_opts"] = options["driver_opts"]
        found.append(attachment)
    return sorted(found, key=lambda attachment: str(attachment["name"]))


def _port(port: Mapping[str, Any]) -> Json:
    found = {"target_port": str(port["target"]), "protocol": port["protocol"], "mode": port["mode"]}
    return {**found, "published_port": port["published"]} if port.get("published") else found


def _references(service: Mapping[str, Any], project: Project) -> Json:
    """Return the secrets and configs that a service uses as files, and its credential spec."""
    found: Json = {}
    for section in ("secrets", "configs"):
        entries = [
            {
                "source": object_name(project, section, reference["source"]),
                "target": reference.get("target") or reference["source"],
                "uid": reference.get("uid", "0"),
                "gid": reference.get("gid", "0"),
                "mode": f"{reference.get('mode', 0o444):04o}",
            }
            for reference in service.get(section) or ()
        ]
        found[section] = sorted(entries, key=lambda reference: str(reference["source"]))
    for scheme, value in (service.get("credential_spec") or {}).items():
        found["credential_spec"] = f"{scheme}://{object_name(project, 'configs', value) if scheme == 'config' else value}"
    return found


def _healthcheck(healthcheck: Mapping[str, Any]) -> Json:
    if healthcheck.get("disable") or healthcheck.get("test") == ["NONE"]:
        return {"disable": True}
    return {option: value for option, value in healthcheck.items() if option != "disable" and value != []}


def _privileges(service: Mapping[str, Any]) -> Json:
    """Return the capabilities and the security options. A capability that is added is not dropped."""
    add, drop = ({*capabilities(service.get(option) or ())} for option in ("cap_add", "cap_drop"))
    found: Json = {"cap_add": sorted({"ALL"} & add or add), "cap_drop": sorted(({"ALL"} & drop or drop) - add)}
    for option in service.get("security_opt") or ():
        found.update(security_option(option) or {})
    return found


def security_option(written: str) -> Json | None:
    """Return the option of the module for an entry of `security_opt`; None if a swarm does not support it."""
    return SECURITY.get(written.replace("=", ":"))


def _placement(service: Mapping[str, Any], placement: Mapping[str, Any]) -> Json:
    found = {option: placement[option] for option in ("constraints", "preferences") if placement.get(option)}
    if placement.get("max_replicas_per_node"):
        found["replicas_max_per_node"] = placement["max_replicas_per_node"]
    system, _slash, architecture = str(service.get("platform", "")).partition("/")
    if architecture:
        found["platforms"] = [{"os": system, "architecture": architecture.partition("/")[0]}]
    return found


def _resources(service: Mapping[str, Any], resources: Mapping[str, Any]) -> Json:
    """Return the limits and reservations, from `deploy` or from the older options of the service."""
    older = {
        "limits": {"cpus": service.get("cpus"), "memory": service.get("mem_limit"), "pids": service.get("pids_limit")},
        "reservations": {"memory": service.get("mem_reservation")},
    }
    found = {}
    for section, names in (("limits", ("cpus", "memory", "pids")), ("reservations", ("cpus", "memory"))):
        given = {**older[section], **(resources.get(section) or {})}
        found[section] = {name: given[name] for name in names if given.get(name) not in (None, -1)}
    generic = [resource.get("discrete_resource_spec") for resource in (resources.get("reservations") or {}).get("generic_resources") or ()]
    if generic:
        found["reservations"]["generic_resources"] = {spec["kind"]: spec["value"] for spec in generic if spec}
    return found


def _mounts(service: Mapping[str, Any], project: Project) -> Iterator[Json]:
    for volume in service.get("volumes") or ():
        kind = volume["type"]
        if kind == "image":
            continue
        found: Json = {"type": kind, "target": volume["target"], "read_only": volume.get("read_only", False)}
        if volume.get("source"):
            found["source"] = object_name(project, "volumes", volume["source"]) if defined_volume(volume) else volume["source"]
        if kind == "volume" and volume.get("source"):
            found["volume_options"] = _volume(volume, project)
        bind: Mapping[str, Any] = volume.get("bind") or {}
        # `docker stack deploy` also writes these options if they have their default values
        if kind == "bind" and bind.keys() - {"selinux"}:
            propagation = {"propagation": bind["propagation"]} if bind.get("propagation") else {}
            found["bind_options"] = {**propagation, "non_recursive": bind.get("recursive") == "disabled"}
        if kind == "tmpfs" and volume.get("tmpfs"):
            found["tmpfs_options"] = _tmpfs_options(volume["tmpfs"])
        yield found


def _volume(mount: Mapping[str, Any], project: Project) -> Json:
    """Return how a node creates the volume of a mount if it does not exist there."""
    volume = project.volumes.get(mount["source"]) or {}
    options: Mapping[str, Any] = mount.get("volume") or {}
    found: Json = {"no_copy": options.get("nocopy", False)}
    if options.get("subpath"):
        found["subpath"] = options["subpath"]
    if volume.get("external"):
        return found
    found["labels"] = {**volume.get("labels", {}), **options.get("labels", {}), STACK_LABEL: project.name}
    for option in ("driver", "driver_opts"):
        if volume.get(option):
            found[option] = volume[option]
    return found


def _tmpfs(service: Mapping[str, Any]) -> Iterator[Json]:
    """Yield the mounts of the option `tmpfs`."""
    for mount in service.get("tmpfs") or ():
        optional = {"read_only": mount.get("read_only"), "tmpfs_options": _tmpfs_options(mount)}
        if mount["target"]:
            yield {"type": "tmpfs", "target": mount["target"], **{name: value for name, value in optional.items() if value}}


def _tmpfs_options(given: Mapping[str, Any]) -> Json:
    options = {name: given[name] for name in ("size", "mode", "options") if name in given}
    if "mode" in options:
        options["mode"] = f"{options['mode']:04o}"
    return options
