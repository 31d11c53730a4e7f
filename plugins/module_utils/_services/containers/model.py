# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options of a standalone container, as in GET /containers/{id}/json. Those that a service has, too, have its types."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from ..._base.core.errors import InvalidEntry, InvalidOption, OptionErrors, at
from ..._base.core.item import Item, check_labels, parse_items
from ..._base.core.stack import labels_row
from ..._base.core.table import Json, Kind, Row, Table, dig, nested
from ..._base.core.values import BOOLEAN, DURATION, HOSTS, choice, text
from ..._networks.definitions.access import team_row
from ..spec.container import PROFILE, SECOND, ULIMITS, health_rows
from ..spec.hidden_options import with_hidden_options
from ..spec.model import SERVICE
from .mounts import DEVICES, MOUNTS, clean_path
from .ports import ALONE, NETWORKS, PREDEFINED, PUBLISH

STATES = ("present", "stopped", "absent")
_OF_SERVICE = {row.option: row for row in SERVICE}
_NAME = re.compile(r"[a-zA-Z0-9][a-zA-Z0-9_.-]+")


def _shared(option: str, path: str, **changes: Any) -> Row:
    """Return the row of a service, at its place in a container. Containers had all these options before services got them."""
    return replace(_OF_SERVICE[option], **{"path": path, "since": (1, 41), "get": None, "put": None, **changes})


def _seconds(value: Any) -> int:
    found: int = DURATION.parse(value)
    if found % SECOND:
        raise ValueError("a whole number of seconds, such as 30s")
    return found


def _read_hosts(lines: Sequence[str]) -> tuple[tuple[str, str], ...]:
    return tuple(dict.fromkeys(line.partition(":")[::2] for line in lines))


def _security(option: str, prefix: str, words: Mapping[Any, str] | None = None) -> Row:
    """Return an option that is an entry of SecurityOpt: one of the `words`, or the `prefix` and its text."""
    row, known = _OF_SERVICE[option], words or {}

    def value_of(entry: str) -> Any:
        # old clients separate the name with a colon
        entry = re.sub(r"^([\w-]+):", r"\1=", entry).removesuffix("=true")
        if words:
            return next((value for value, word in known.items() if word == entry), None)
        return entry[len(prefix) :] if entry.startswith(prefix) else None

    def get(document: Mapping[str, Any]) -> Any:
        return next(filter(None, map(value_of, _security_entries(document))), row.absent)

    def put(document: Json, value: Any) -> None:
        others = [entry for entry in _security_entries(document) if value_of(entry) is None]
        own = known.get(value) if words else value and prefix + value
        nested(document, ("HostConfig",))["SecurityOpt"] = [*others, own] if own else others

    return _shared(option, "HostConfig/SecurityOpt", get=get, put=put)


def _security_entries(document: Mapping[str, Any]) -> list[str]:
    return [*(dig(document, ("HostConfig", "SecurityOpt")) or ())]


def _seccomp(document: Mapping[str, Any]) -> str:
    """Return a profile as JSON, unconfined, or nothing."""
    return next((entry[len("seccomp=") :] for entry in _security_entries(document) if entry.startswith("seccomp")), "")


def _get_seccomp_mode(document: Mapping[str, Any]) -> str:
    setting = _seccomp(document)
    if setting.startswith("{"):
        return "custom"
    return "unconfined" if setting == "unconfined" else "default"


def _get_profile(document: Mapping[str, Any]) -> str:
    return str(PROFILE.parse(_seccomp(document))) if _get_seccomp_mode(document) == "custom" else ""


def _put_seccomp(document: Json, profile: str) -> None:
    entries = [entry for entry in _security_entries(document) if not entry.startswith("seccomp")]
    if profile:
        entries.append(f"seccomp={profile}")
    nested(document, ("HostConfig",))["SecurityOpt"] = entries


def _put_seccomp_mode(document: Json, value: str) -> None:
    _put_seccomp(document, {"default": "", "custom": _get_profile(document)}.get(value, value))


def _put_profile(document: Json, value: str) -> None:
    if value or _get_profile(document):
        _put_seccomp(document, value)


def _get_swap(document: Mapping[str, Any]) -> int | None:
    """Return the limit of the swap alone. MemorySwap is the sum of memory and swap."""
    total, memory = (int(dig(document, ("HostConfig", key)) or 0) for key in ("MemorySwap", "Memory"))
    if not total:
        return None
    return -1 if total < 0 else total - memory


def _put_swap(document: Json, value: int) -> None:
    host = nested(document, ("HostConfig",))
    host["MemorySwap"] = -1 if value < 0 else value + int(host.get("Memory") or 0)


def _put_memory(document: Json, value: int) -> None:
    swap = _get_swap(document)
    nested(document, ("HostConfig",)).update(Memory=value, MemorySwap=0)
    if value and swap is not None:
        _put_swap(document, swap)


def _put_restart(document: Json, value: str) -> None:
    """Set the restart policy. Only on-failure can have a number of attempts."""
    host = nested(document, ("HostConfig",))
    host["RestartPolicy"] = {**((host.get("RestartPolicy") or {}) if value == "on-failure" else {}), "Name": value}


def _working_dir(value: Any) -> str:
    path = text(value)
    if path and not path.startswith("/"):
        raise ValueError("an absolute path such as /app")
    return path and clean_path(path)


WORKING_DIR = Kind("str", _working_dir, read=lambda path: path and clean_path(path))
GRACE = Kind("str", _seconds, DURATION.show, lambda seconds: seconds * SECOND, lambda nanoseconds: nanoseconds // SECOND)
EXTRA_HOSTS = replace(HOSTS, read=_read_hosts, write=lambda pairs: [f"{name}:{address}" for name, address in pairs])
RESTART = replace(choice("no", "always", "unless-stopped", "on-failure"), read=lambda name: name or "no")

_ROWS: Table = (
    _shared("image", "Config/Image"),
    _shared("command", "Config/Entrypoint"),
    _shared("args", "Config/Cmd"),
    _shared("env", "Config/Env"),
    labels_row("labels", "Config/Labels"),
    team_row("Config/Labels"),
    _shared("hostname", "Config/Hostname"),
    _shared("user", "Config/User"),
    _shared("groups", "HostConfig/GroupAdd"),
    _shared("working_dir", "Config/WorkingDir", kind=WORKING_DIR),
    _shared("tty", "Config/Tty"),
    _shared("stdin", "Config/OpenStdin"),
    _shared("init", "HostConfig/Init"),
    _shared("read_only", "HostConfig/ReadonlyRootfs", quiet=True),
    _shared("stop_signal", "Config/StopSignal"),
    _shared("stop_grace_period", "Config/StopTimeout", kind=GRACE, quiet=True),
    Row("restart", "HostConfig/RestartPolicy/Name", RESTART, absent="no", put=_put_restart),
    NETWORKS,
    PUBLISH,
    MOUNTS,
    DEVICES,
    Row("privileged", "HostConfig/Privileged", BOOLEAN, absent=False, quiet=True),
    *health_rows("Config/Healthcheck"),
    _shared("hosts", "HostConfig/ExtraHosts", kind=EXTRA_HOSTS),
    _shared("dns.nameservers", "HostConfig/Dns"),
    _shared("dns.search", "HostConfig/DnsSearch"),
    _shared("dns.options", "HostConfig/DnsOptions"),
    _shared("sysctls", "HostConfig/Sysctls"),
    _shared("cap_add", "HostConfig/CapAdd"),
    _shared("cap_drop", "HostConfig/CapDrop"),
    ULIMITS.row("ulimits", "HostConfig/Ulimits"),
    _shared("oom_score_adj", "HostConfig/OomScoreAdj"),
    _security("selinux.disable", "", {True: "label=disable"}),
    *(_security(f"selinux.{part}", f"label={part}:") for part in ("user", "role", "type", "level")),
    _shared("seccomp.mode", "HostConfig/SecurityOpt", get=_get_seccomp_mode, put=_put_seccomp_mode),
    _shared("seccomp.profile", "HostConfig/SecurityOpt", get=_get_profile, put=_put_profile),
    _security("apparmor", "", {"disabled": "apparmor=unconfined"}),
    _security("no_new_privileges", "", {True: "no-new-privileges"}),
    _shared("limits.cpus", "HostConfig/NanoCpus"),
    _shared("limits.memory", "HostConfig/Memory", put=_put_memory),
    _shared("limits.pids", "HostConfig/PidsLimit"),
    _shared("limits.swap", "HostConfig/MemorySwap", get=_get_swap, put=_put_swap),
    _shared("reservations.memory", "HostConfig/MemoryReservation"),
    _shared("logging.driver", "HostConfig/LogConfig/Type"),
    _shared("logging.options", "HostConfig/LogConfig/Config"),
)
CONTAINER = with_hidden_options(_ROWS, ("Config", "Labels"))


def parse_containers(entries: Sequence[Mapping[str, Any]]) -> tuple[Item, ...]:
    """Parse the requested containers. Raises SwarmError for all options that are not valid on any host."""
    items, errors = parse_items(CONTAINER, entries, "containers"), OptionErrors()
    for item in items:
        for check in (_check_name, check_labels, _check_networks):
            with errors.collect():
                check(item)
    errors.check()
    return items


def check_sysctls(item: Item, api: tuple[int, int]) -> None:
    """Raise SwarmError for a sysctl of one interface. Engine 27 moves it to the network, and newer ones refuse it."""
    on_host = any(network["name"] == "host" for network in item.values.get("networks", ()))
    if api < (1, 46) or on_host:
        return
    for name, value in item.values.get("sysctls", {}).items():
        found = re.fullmatch(r"(net\.[^.]+\.[^.]+)\.eth[^.]*\.(.+)", name)
        if found:
            option = f"com.docker.network.endpoint.sysctls: {found[1]}.IFNAME.{found[2]}={value}"
            fix = f"Set `{option}` in its driver_opts."
            raise InvalidEntry(at(item.where, "sysctls"), f"since Docker 27, {name} belongs to a network. {fix}")


def _check_name(item: Item) -> None:
    if not _NAME.fullmatch(item.name):
        raise InvalidOption(at(item.where, "name"), "two or more letters, digits, _, . or -, with a letter or a digit first", item.name)


def _check_networks(item: Item) -> None:
    networks = item.values.get("networks")
    if networks == ():
        raise InvalidEntry(at(item.where, "networks"), "the list is empty. Use [none] for no network, or [bridge] for Docker's default.")
    for index, network in enumerate(networks or ()):
        name, place = network["name"], at(item.where, f"networks[{index}]")
        if name in ALONE and len(networks or ()) > 1:
            raise InvalidEntry(place, f"a container on the network {name} can have no other network. Remove one of them.")
        for option in ("aliases", "ipv4_address", "ipv6_address"):
            if name in PREDEFINED and network.get(option):
                raise InvalidEntry(at(place, option), f"Docker does not support this on the network {name}. Use a network of your own.")
