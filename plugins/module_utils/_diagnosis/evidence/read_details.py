# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a host reads only after a finding: the errors in its journal, and its state for the comparison with other hosts."""

from __future__ import annotations

import json
import os
import re
import shutil
from collections.abc import Callable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

from ..._base.core.commands import Command
from ..._base.core.credentials import without_credentials
from ..._base.core.docker_names import PROXY
from ..._base.core.errors import SwarmError
from ..._base.core.private import hide
from ..._base.system.host import SEARCH_PATH, Host
from ..._hosts.daemon.config_file import DEFAULT_FILE, read_settings
from . import read_network_state as network
from .errors import distinct_errors
from .read_disks import DATA_ROOT
from .read_host import JOURNAL, UNITS, text_of
from .read_mounts import read_mounts
from .read_network_state import Facts, Shown, lines

ENGINE_OUTPUT = [f"_SYSTEMD_UNIT={unit}" for unit in UNITS] + ["_TRANSPORT=stdout"]
KERNEL_WARNINGS = ["_TRANSPORT=kernel"] + [f"PRIORITY={level}" for level in range(5)]
UNIT_NOTICES = [f"UNIT={unit}" for unit in UNITS] + [f"PRIORITY={level}" for level in range(6)]
"""The daemons, the kernel, and systemd about the daemons. The log drivers journald and syslog use another transport than stdout."""
PROGRAMS = ("containerd", "runc", "iptables")
HELPERS = ("dockerd", "containerd-shim-runc-v2", PROXY, "docker-init", "apparmor_parser", "modprobe")
HELPER_PATH = f"{SEARCH_PATH}:/usr/libexec/docker:/usr/lib/docker"
UNIT_LIMITS = ("TasksMax", "MemoryMax", "MemoryHigh", "CPUQuotaPerSecUSec", "IPAddressDeny", "DropInPaths", "FreezerState")
KERNEL_PARAMETERS = ("fs/inotify/*", "fs/file-max", "fs/mount-max", "fs/nr_open", "kernel/keys/*", "kernel/pid_max", "kernel/threads-max")
MORE_PARAMETERS = ("kernel/modules_disabled", "kernel/pty/max", "user/*", "vm/max_map_count", "vm/overcommit_memory")
NEARLY_ALL = 0.9


def read_details(host: Host, evidence: Shown) -> Shown:
    """Return the `errors`, the `state` by part, and the seconds since a manager `answered` the Engine (None if none is connected)."""
    readers: Mapping[str, Callable[[Host, Shown], Facts]] = {
        "rules": network.rules,
        "routes": network.routes,
        "interfaces": network.interfaces,
        "network parameters": network.parameters,
        "listeners": network.listeners,
        "programs": _programs,
        "limits": _limits,
        "settings": _settings,
        "mounts": _mounts,
        "parameters": lambda _host, _evidence: network.sysctls(*KERNEL_PARAMETERS, *MORE_PARAMETERS),
        "services": _services,
        "modules": _modules,
    }
    state = {}
    for part, reader in readers.items():
        try:
            state[part] = dict(reader(host, evidence))
        except (SwarmError, OSError) as error:
            evidence["unread"][f"{part} for the comparison of nodes"] = str(error)
    matches = [*ENGINE_OUTPUT, "+", *KERNEL_WARNINGS, "+", *UNIT_NOTICES]
    return {"state": state, "errors": distinct_errors(lines(host, *JOURNAL, "--boot", *matches)), "answered": _seconds_since_answer(host)}


def _seconds_since_answer(host: Host) -> float | None:
    """Return the seconds since dockerd last got data from a manager. `ss` leaves out a time of 0."""
    listed = "\n".join(lines(host, "ss", "-Htinp", "state", "established", "dport", "=", ":2377"))
    connections = [
        connection for connection in re.split(r"\n(?=\S)", listed) if '"dockerd"' in connection and "bytes_received" in connection
    ]
    return min((int("".join(re.findall(r"lastrcv:(\d+)", connection)) or 0) / 1000 for connection in connections), default=None)


def _programs(host: Host, evidence: Shown) -> Facts:
    yield "the kernel", os.uname().release
    yield from [("the version of the Engine", evidence["engine"]["version"])] if evidence["engine"].get("version") else ()
    for name in (*PROGRAMS, *HELPERS):
        path = shutil.which(name, os.F_OK, HELPER_PATH)
        if path is None or not os.access(path, os.X_OK):
            yield f"program {name}", f"{path}, not executable" if path else "missing"
        elif name in PROGRAMS:
            yield f"program {name}", f"{path} ({(lines(host, path, '--version') or ['`--version` fails'])[0]})"
        else:
            yield f"program {name}", f"{path} ({os.path.getsize(path)} bytes)"
    yield "SELinux", {"1": "enforcing", "0": "permissive"}.get(text_of("/sys/fs/selinux/enforce"), "off")


def _units(host: Host, units: Sequence[str], *names: str) -> dict[str, dict[str, str]]:
    parts = "\n".join(lines(host, "systemctl", "show", f"--property=Id,{','.join(names)}", *units)).split("\n\n")
    found = [dict(line.partition("=")[::2] for line in part.splitlines()) for part in parts]
    return {unit["Id"]: unit for unit in found if "Id" in unit}


def _use(name: str, used: Any, limit: Any) -> Facts:
    """Describe the use of a limit. It differs between hosts by nature, unless it is nearly all."""
    if str(used).isdigit() and str(limit).isdigit() and int(used) >= NEARLY_ALL * int(limit) > 0:
        yield f"{name}: {used} of {limit} in use", ""


def _limits(host: Host, _evidence: Shown) -> Facts:
    for name, unit in _units(host, (*UNITS, "system.slice"), *UNIT_LIMITS, "MainPID", "TasksCurrent", "MemoryCurrent").items():
        yield from _use(f"tasks of {name}", unit.get("TasksCurrent"), unit.get("TasksMax"))
        yield from _use(f"memory of {name}", unit.get("MemoryCurrent"), unit.get("MemoryMax"))
        yield from ((f"{key} of {name}", unit[key] or "empty") for key in UNIT_LIMITS if key in unit)
        process = f"/proc/{unit.get('MainPID')}"
        for kind, limit in re.findall(r"^Max (open files|processes|file size|address space) +(\w+)", text_of(f"{process}/limits"), re.M):
            yield f"the limit of {name} for {kind}", limit
            yield from _use(f"{kind} of {name}", len(os.listdir(f"{process}/fd")), limit) if kind == "open files" else ()
    memory = {name: int(size) >> 10 for name, size in re.findall(r"^(\w+): +(\d+)", text_of("/proc/meminfo"), re.M)}
    yield from _use("MiB of memory", memory["MemTotal"] - memory["MemAvailable"], memory["MemTotal"])
    threads = text_of("/proc/loadavg").partition("/")[2].partition(" ")[0]
    for key in ("pid_max", "threads-max"):
        yield from _use(f"kernel.{key}", threads, text_of(f"/proc/sys/kernel/{key}"))
    yield from _use("fs.file-max", *text_of("/proc/sys/fs/file-nr").split()[::2])


def _settings(host: Host, _evidence: Shown) -> Facts:
    """Yield daemon.json, the options of dockerd, the configuration of containerd, files for sysctl, and blocked kernel modules."""
    for file in (Path("/etc/sysctl.conf"), *sorted(Path("/etc/sysctl.d").glob("*.conf"))):
        yield from ((f"{file}: {line}", "") for line in text_of(file).splitlines() if re.match(r"net\.(?!.*(?:_key|secret))", line))
    for file in sorted(Path("/etc/modprobe.d").glob("*.conf")):
        yield from ((f"{file}: {line}", "") for line in text_of(file).splitlines() if line.startswith(("install ", "blacklist ")))
    for line in text_of("/etc/containerd/config.toml").splitlines():
        # the parts for registries can have passwords
        if re.match(r"(root|state|disabled_plugins|imports|version) *=", line):
            yield f"/etc/containerd/config.toml: {line}", ""
    for name, unit in _units(host, UNITS, "ExecStart").items():
        yield f"the command of {name}", without_credentials(unit.get("ExecStart", "").partition("argv[]=")[2].partition(" ;")[0])
    try:
        settings = read_settings(host.read(DEFAULT_FILE), DEFAULT_FILE) or {}
    except SwarmError:
        # the error has the line, which can contain the password of a proxy
        yield f"{DEFAULT_FILE} is not valid", ""
        return
    yield from ((f"{key} in daemon.json", without_credentials(json.dumps(value, sort_keys=True))) for key, value in hide(settings).items())


def _mounts(_host: Host, evidence: Shown) -> Facts:
    """Yield the file systems on which Docker works, with the options that forbid something."""
    folders = (evidence["engine"].get("root") or DATA_ROOT, "/var/lib/containerd", "/run/docker", "/run/containerd", "/sys/fs/cgroup")
    for mount in read_mounts():
        above = any(f"{folder}/".startswith(f"{mount.point.rstrip('/')}/") for folder in (*folders, "/tmp"))
        below = os.path.dirname(mount.point) in folders
        if above or below:
            yield f"mount {mount.point}", ", ".join((mount.kind, *(option for option in mount.options if option in ("ro", "noexec"))))
    for point, lacks in evidence["full"].items():
        yield f"no free {lacks} in {point}", ""


def _services(host: Host, _evidence: Shown) -> Facts:
    listed = host.output(Command(("systemctl", "list-units", "--type=service", "--state=running,failed", "--plain", "--no-legend")))
    return ((words[0], words[3]) for words in map(str.split, listed.splitlines()) if len(words) > 3 and not words[0].startswith("user@"))


def _modules(_host: Host, _evidence: Shown) -> Iterator[tuple[str, str]]:
    return ((f"kernel module {line.partition(' ')[0]}", "") for line in text_of("/proc/modules").splitlines())
