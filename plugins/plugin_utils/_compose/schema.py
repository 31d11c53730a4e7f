# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options of a Compose file, with their types. A swarm builds no images, so it does not use the options of `build`.

Source: 05-services.md, 06-networks.md to 09-secrets.md and deploy.md of the Compose specification, and its schema.
"""

import difflib
import re
from collections.abc import Mapping
from typing import Any

from ...module_utils._base.core.docker_names import VNI_OPTION
from ...module_utils._base.core.values import capabilities
from ...module_utils._networks.definitions.model import ENCRYPTED_OPTION, MTU_OPTION
from .kinds import (
    ANY,
    COMMAND,
    CPUS,
    DURATION,
    FLAG,
    INTEGER,
    MEMORY,
    NUMBER,
    PAIRS,
    PATH,
    SIZE,
    TEXT,
    TEXTS,
    Kind,
    choice,
    invalid,
    listed,
    mapping,
    named,
    options,
    pairs,
    text,
)
from .model import DECRYPT, TEMPLATE, Json, Place
from .mounts import CONFIGS, DEVICES, SECRETS, TMPFS, VOLUMES
from .ports import PORTS

BRIDGE_OPTION = "com.docker.network.bridge."
BRIDGE_ADDRESS = f"{BRIDGE_OPTION}host_binding_ipv4"
OWN_OPTIONS = ("attachable", "internal", "enable_ipv6")
FALSE = ("false", "no", "off", "0", "n", "f")


def _healthcheck_test(value: Any, place: Place) -> list[str]:
    if not isinstance(value, list):
        return ["CMD-SHELL", text(value, place)]
    if value and value[0] not in ("NONE", "CMD", "CMD-SHELL"):
        raise place.error("the first entry must be CMD, CMD-SHELL or NONE. Add CMD, or write the command as a string.")
    return [text(item, place.entry(index)) for index, item in enumerate(value)]


def _hosts(value: Any, place: Place) -> dict[str, list[str]]:
    """Parse names with their addresses, from such a mapping or from a list of NAME=ADDRESS or NAME:ADDRESS. Docker sorts a mapping."""
    if isinstance(value, Mapping):
        names = sorted(value, key="{}:".format)  # Docker's CLI sorts the texts NAME:ADDRESS, so db2 is before db
        return {name: [address.strip("[]") for address in TEXTS.parse(value[name], place.option(name))] for name in names}
    found: dict[str, list[str]] = {}
    for index, line in enumerate(TEXTS.parse(value, place)):
        name, *addresses = re.split("[=:]", line, maxsplit=1)
        if name and not addresses:
            place.entry(index).doubt(f"{line!r} has no address, and Docker ignores it. Use NAME=ADDRESS.")
        for address in addresses:
            place.tally.count(place, address.count(","))
            found.setdefault(name, []).extend(one.strip("[] ") for one in address.split(","))
    return found


def _merge_hosts(base: Mapping[str, list[str]], value: Mapping[str, list[str]]) -> Json:
    merged = {}
    for name in {**base, **value}:
        addresses = [*base.get(name, ()), *value.get(name, ())]
        merged[name] = list(dict.fromkeys(addresses))
    return merged


def _merge_logging(base: Json, value: Json) -> Json:
    """Return the merged options, unless the drivers differ."""
    drivers = {logging["driver"] for logging in (base, value) if "driver" in logging}
    return value if len(drivers) > 1 else _LOGGING.merge(base, value)


def _capability(value: Any, place: Place) -> list[str]:
    """Return one capability, or none if a variable is empty."""
    found = [*filter(None, [text(value, place).strip()])]
    try:
        capabilities(found)
    except ValueError as error:
        raise invalid(place, str(error), value) from None
    return found


def _of(kind: Kind, names: str) -> dict[str, Kind]:
    """Return options that have the same kind."""
    return dict.fromkeys(names.split(), kind)


_DEPENDENCY = options(
    {"condition": choice("service_started", "service_healthy", "service_completed_successfully"), "required": FLAG, "restart": FLAG}
)
_ROLLING = options(
    {
        "parallelism": INTEGER,
        "delay": DURATION,
        "failure_action": choice("continue", "pause", "rollback"),
        "monitor": DURATION,
        "max_failure_ratio": NUMBER,
        "order": choice("stop-first", "start-first"),
    }
)
_GENERIC = listed(options({"discrete_resource_spec": options({"kind": TEXT, "value": INTEGER}, "kind value")}), str)
DEPLOY = options(
    {
        "mode": choice("replicated", "global", "replicated-job", "global-job"),
        "endpoint_mode": choice("vip", "dnsrr"),
        "replicas": INTEGER,
        "labels": PAIRS,
        "update_config": _ROLLING,
        "rollback_config": _ROLLING,
        "resources": options(
            {
                "limits": options({"cpus": CPUS, "memory": MEMORY, "pids": INTEGER}),
                "reservations": options({"cpus": CPUS, "memory": SIZE, "generic_resources": Kind(_GENERIC.parse), "devices": ANY}),
            }
        ),
        "restart_policy": options(
            {"condition": choice("none", "on-failure", "any"), "delay": DURATION, "max_attempts": INTEGER, "window": DURATION}
        ),
        "placement": options(
            {
                "constraints": TEXTS,
                "preferences": listed(options({"spread": TEXT}), lambda preference: preference.get("spread")),
                "max_replicas_per_node": INTEGER,
            }
        ),
    }
)
_ULIMIT = options(_of(INTEGER, "soft hard"), "soft hard", lambda value, _place: {"soft": value, "hard": value})
ULIMITS = mapping(Kind(_ULIMIT.parse))
EXTRA_HOSTS = Kind(_hosts, _merge_hosts)
HEALTHCHECK = options(
    _of(DURATION, "interval timeout start_period start_interval") | {"disable": FLAG, "retries": INTEGER, "test": Kind(_healthcheck_test)}
)
ATTACHMENT = options(
    _of(TEXT, "interface_name ipv4_address ipv6_address mac_address")
    | _of(TEXTS, "aliases link_local_ips")
    | _of(INTEGER, "priority gw_priority")
    | {"driver_opts": PAIRS}
)
_LOGGING = options({"driver": TEXT, "options": PAIRS})


_ENV_FILE = options({"path": PATH, "required": FLAG, "format": choice("raw")}, "path")


def _env_file(value: Any, place: Place) -> Any:
    """Parse an entry of `env_file`.

    `docker stack deploy` knows only the short syntax. It reads such a file without quotes, variables and comments after a value.
    """
    if value == "":
        raise invalid(place, "the path of a file", value)
    return _ENV_FILE.parse(value, place) if isinstance(value, Mapping) else {"path": PATH.parse(value, place), "short": True}


SERVICE = options(
    _of(TEXT, "cgroup cgroup_parent cgroupns_mode container_name cpu_rt_period cpu_rt_runtime cpuset domainname hostname image ipc")
    | _of(TEXT, "mac_address memswap_limit network_mode pid platform pull_policy pull_refresh_after restart runtime")
    | _of(TEXT, "stop_signal user userns_mode uts working_dir")
    | _of(TEXTS, "device_cgroup_rules dns dns_opt dns_search expose external_links group_add links profiles security_opt")
    | _of(listed(Kind(_capability)), "cap_add cap_drop")
    | _of(FLAG, "attach init oom_kill_disable privileged read_only stdin_open tty use_api_socket")
    | _of(INTEGER, "cpu_count cpu_period cpu_quota cpu_shares mem_swappiness oom_score_adj pids_limit scale")
    | _of(MEMORY, "mem_limit mem_reservation shm_size")
    | _of(PAIRS, "annotations labels storage_opt sysctls")
    | _of(COMMAND, "command entrypoint")
    | _of(ANY, "blkio_config build develop gpus models post_start pre_start pre_stop provider")
    | {
        "configs": CONFIGS,
        "cpu_percent": NUMBER,
        "cpus": CPUS,
        "credential_spec": options(_of(TEXT, "config file registry")),
        "depends_on": mapping(_DEPENDENCY, named),
        "deploy": DEPLOY,
        "devices": DEVICES,
        "env_file": listed(Kind(_env_file), lambda entry: entry["path"]),
        "environment": pairs(None),
        "extends": options({"service": TEXT, "file": PATH}, "service", lambda value, _place: {"service": value}),
        "extra_hosts": EXTRA_HOSTS,
        "healthcheck": HEALTHCHECK,
        "isolation": choice("default", "process", "hyperv"),
        "label_file": listed(PATH),
        "logging": Kind(_LOGGING.parse, _merge_logging),
        "networks": mapping(ATTACHMENT, named),
        "ports": PORTS,
        "secrets": SECRETS,
        "stop_grace_period": DURATION,
        "tmpfs": TMPFS,
        "ulimits": ULIMITS,
        "volumes": VOLUMES,
        "volumes_from": TEXTS,
    }
)


def _object(table: Mapping[str, Kind]) -> Kind:
    """Return the kind for a network, volume, config or secret. `external` can be a mapping with the name, as in old files."""
    kind = options({"name": TEXT, "labels": PAIRS, "external": ANY, **table})

    def parse(value: Any, place: Place) -> Json:
        found: Json = kind.parse(value, place)
        external = found.get("external")
        if isinstance(external, Mapping):
            return {**found, **options({"name": TEXT}).parse(external, place.option("external")), "external": True}
        return found if external is None else {**found, "external": FLAG.parse(external, place.option("external"))}

    return Kind(parse, kind.merge)


def _volume(value: Any, place: Place) -> Json:
    """Return the options of a volume. The local driver can mount a folder, whose path can be relative."""
    found: Json = _VOLUME.parse(value, place)
    driver_opts = found.get("driver_opts", {})
    if "bind" in driver_opts.get("o", "").split(",") and driver_opts.get("device", "").startswith((".", "~")):
        driver_opts["device"] = place.absolute(driver_opts["device"])
    return found


def resembles_encrypted(option: str) -> bool:
    """Return whether a driver option is meant to encrypt an overlay network, and does not."""
    word = option.lower().rpartition(".")[2].strip()
    return option != ENCRYPTED_OPTION and (word == "secure" or bool(difflib.get_close_matches(word, [ENCRYPTED_OPTION], 1, 0.73)))


def misplaced_option(name: str, value: object) -> str:
    """Return the problem of a driver option that is an option of the network itself. With a false value, it changes nothing."""
    if name not in OWN_OPTIONS or str(value).lower() in FALSE:
        return ""
    return f"Docker ignores the driver option {name}. Write `{name}: true` beside driver_opts."


def _network_options(value: Any, place: Place) -> dict[str, str]:
    """Return the driver options of a network. For `encrypted` and `dsr`, the overlay driver only checks if the option is present."""
    found: dict[str, str] = PAIRS.parse(value, place)
    for name, content in found.items():
        if name in (ENCRYPTED_OPTION, "dsr") and content.lower() in FALSE:
            place.option(name).doubt(f"Docker enables {name} with any value, also with {content}. To disable it, remove the option.")
        elif resembles_encrypted(name):
            place.option(name).doubt(f"this option does not encrypt an overlay network. Use the name {ENCRYPTED_OPTION}.")
        elif problem := misplaced_option(name, content):
            place.option(name).doubt(problem)
        elif (name, content.lower()) == (f"{BRIDGE_OPTION}enable_icc", "false") or (name == BRIDGE_ADDRESS and content != "0.0.0.0"):
            place.option(name).doubt("the services get an overlay network, which this option does not protect. Remove it.")
        elif name == MTU_OPTION and not re.fullmatch("[0-9]{0,9}", content):
            raise invalid(place.option(name), "a whole number such as 1450", content)
        elif name == VNI_OPTION and not re.fullmatch("( ?[0-9]{1,9}(,|$)){0,1000}", content):
            raise invalid(place.option(name), "whole numbers with commas between them, such as 4097,4098", content)
    return found


def _names(value: Any, place: Place) -> Any:
    for name in value if isinstance(value, Mapping) else ():
        if not re.fullmatch("[A-Za-z0-9._-]+", name):
            raise place.error(f"{name!r} is not a valid name. Use letters, digits, dots, hyphens and underscores.")
    return value


def _merge_subnets(base: list[Json], value: list[Json]) -> list[Json]:
    """Return the IPAM configurations of two files. Those of the same subnet are merged."""
    found = {pool.get("subnet"): pool for pool in base}
    for pool in value:
        found[pool.get("subnet")] = _SUBNET.merge(found.get(pool.get("subnet"), {}), pool)
    return list(found.values())


_SUBNET = options(_of(TEXT, "subnet ip_range gateway") | {"aux_addresses": PAIRS})
IPAM = options({"driver": TEXT, "options": PAIRS, "config": Kind(listed(_SUBNET, lambda pool: pool.get("subnet")).parse, _merge_subnets)})
NETWORK = _object(
    _of(FLAG, "attachable enable_ipv4 enable_ipv6 internal")
    | {"driver": TEXT, "driver_opts": Kind(_network_options, PAIRS.merge), "ipam": IPAM}
)
_VOLUME = _object({"driver": TEXT, "driver_opts": PAIRS})
CONTENT = _object(
    _of(TEXT, "content driver environment template_driver") | {"driver_opts": PAIRS, "file": PATH, TEMPLATE: FLAG, DECRYPT: FLAG}
)
"""A config or a secret."""
_INCLUDE = options(
    {"path": listed(PATH), "project_directory": PATH, "env_file": listed(PATH)}, "path", lambda value, _place: {"path": value}
)


def _include(value: Any, place: Place) -> Json:
    found: Json = _INCLUDE.parse(value, place)
    if not found["path"]:
        raise place.error("the list of paths is empty. Add a file.")
    return found


OBJECTS = {"services": SERVICE, "networks": NETWORK, "volumes": Kind(_volume, _VOLUME.merge), "configs": CONTENT, "secrets": CONTENT}
COMPOSE = options(
    {"version": ANY, "name": TEXT, "include": listed(Kind(_include), lambda entry: tuple(entry["path"])), "models": ANY}
    | {section: mapping(kind, _names) for section, kind in OBJECTS.items()}
)
