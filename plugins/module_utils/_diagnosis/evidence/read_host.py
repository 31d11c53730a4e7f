# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads what the host itself adds to a diagnosis: its services, disk, kernel parameters, IPsec and journal."""

from __future__ import annotations

import json
import os
import time
from collections.abc import Iterable, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from ..._base.core.commands import Command
from ..._base.core.docker_names import NODE_CERTIFICATE, REJOIN_COPY
from ..._base.core.errors import CommandFailed, MissingLibrary, SwarmError
from ..._base.kernel import host_network, netlink, routing
from ..._base.system.docker_process import NOTE, OF_MEND
from ..._base.system.host import Host
from ..._cluster.membership.certificate import read_certificate
from ..._cluster.membership.read_files import data_root
from ..._hosts.daemon.config_file import DEFAULT_FILE
from ..._hosts.daemon.config_file import read_settings as daemon_settings
from ..._hosts.settings.files import NETWORKD, NETWORKMANAGER
from ..._hosts.settings.read import read_parameter
from .journal import classify, failed_lookups
from .read_failures import read_failure, read_refusal
from .read_namespaces import read_shaped

Shown = dict[str, Any]
UNITS = ("docker.service", "containerd.service")
SOCKET = "docker.socket"
OTHER_UNITS = (
    SOCKET,
    *(f"{name}.service" for name in ("firewalld", "ufw", "nftables", "netfilter-persistent", "iptables")),
    *(f"meshwork-swarm-{name}.service" for name in ("firewall", "peers", "nftables", "guard", "floating", "edge", "containers")),
)
"""The evidence has these only if they have failed."""
STOPPED = "T"
"""The state of a process that was stopped with SIGSTOP, in /proc/PID/stat."""
PARAMETERS = (
    "net/ipv4/ip_forward",
    "net/ipv4/conf/all/rp_filter",
    "net/ipv4/conf/all/forwarding",
    "net/ipv4/icmp_echo_ignore_all",
    "net/ipv4/neigh/default/gc_thresh1",
    "net/ipv4/neigh/default/gc_thresh2",
    "net/ipv4/neigh/default/gc_thresh3",
    "net/bridge/bridge-nf-call-iptables",
    "net/netfilter/nf_conntrack_count",
    "net/netfilter/nf_conntrack_max",
)
NETWORKD_LINKS, NETWORKMANAGER_DEVICES = "/run/systemd/netif/links", "/run/NetworkManager/devices"
RUNNING_UNITS = "/run/systemd/units"
OF_INTERFACE = ("rp_filter", "forwarding")
DEFAULT_RULES = ("from all lookup local", "from all lookup main", "from all lookup default")
JOURNAL = ("journalctl", "--quiet", "--no-pager", "--output=short-unix", "--lines=20000")
JOURNAL_SOURCES = ("--since=-1h", "_SYSTEMD_UNIT=docker.service", "_TRANSPORT=stdout", "+", "_TRANSPORT=kernel")


def text_of(path: str | Path) -> str:
    """Return the text of a file, "" if it cannot be read."""
    try:
        return Path(path).read_text(encoding="utf-8", errors="replace").strip()
    except OSError:
        return ""


def read_units(host: Host) -> dict[str, Shown]:
    """Return the services of Docker: their state, and whether their process is stopped. Empty without systemd.

    A unit that has failed has its last `error`.
    """
    names = "Id,LoadState,ActiveState,SubState,MainPID,UnitFileState,NRestarts,DropInPaths"
    try:
        output = host.output(Command(("systemctl", "show", f"--property={names}", *UNITS, *OTHER_UNITS)))
    except CommandFailed:
        return {}
    found = {}
    for part in output.split("\n\n"):
        unit = dict(line.partition("=")[::2] for line in part.splitlines())
        name = unit.get("Id", "").removesuffix(".service")
        if unit.get("LoadState") != "loaded":
            # a firewall can be masked on purpose
            if unit.get("Id") in (*UNITS, SOCKET) and unit["LoadState"] != "not-found":
                found[name] = {**_unit(unit), **read_refusal(host, unit)}
            continue
        has_crashed = unit["Id"] in UNITS and unit["ActiveState"] == "active" and int(unit.get("NRestarts") or 0) > 0
        if has_crashed or _has_failed(unit):
            found[name] = {**_unit(unit), **read_failure(host, unit["Id"])}
        elif unit["Id"] in UNITS:
            found[name] = _unit(unit)
    return found


def read_rejoin(host: Host, evidence: Shown) -> Shown | None:
    """Return the `age` of the last new join in seconds, and the faults that a restart had left `unrepaired` before. None without one."""
    with suppress(OSError, SwarmError, ValueError):
        copy = f"{evidence['engine'].get('root') or data_root(host)}/{REJOIN_COPY}"
        joined = os.path.getmtime(copy)
        earlier = read_certificate(host.read(f"{copy}/{NODE_CERTIFICATE}") or "")
        # the run has ended before the node left
        if earlier and earlier.node_id == evidence["membership"]["node_id"] and not evidence["engine"].get("error"):
            return None
        # the note is about the process of Docker that ran then
        note = json.loads(host.read(NOTE) or "{}")
        faults = note["faults"].get(OF_MEND, []) if note and os.path.getmtime(NOTE) <= joined else []
        return {"age": time.time() - joined, "unrepaired": faults}
    return None


def _has_failed(unit: Mapping[str, str]) -> bool:
    """Return whether a unit has failed, even if systemd is trying again."""
    is_retried = unit["SubState"].startswith("auto-restart") or int(unit.get("NRestarts") or 0) > 0
    return unit["ActiveState"] == "failed" or (unit["ActiveState"] == "activating" and is_retried)


def _unit(unit: Mapping[str, str]) -> Shown:
    process = int(unit.get("MainPID") or 0)
    return {
        "active": unit["ActiveState"],
        "state": unit["SubState"],
        "enabled": unit.get("UnitFileState") == "enabled",
        "restarts": int(unit.get("NRestarts") or 0),
        "stopped": process_state(process) == STOPPED,
        "uptime": _process_age(process),
        "without_iptables": "--iptables=false" in _arguments(process),
    }


def _process_fields(process: int) -> list[str]:
    """Return the fields of /proc/PID/stat after the name of the program, which can contain spaces."""
    try:
        return Path(f"/proc/{process}/stat").read_text(encoding="ascii", errors="replace").rpartition(")")[2].split()
    except OSError:
        return []


def _arguments(process: int) -> list[str]:
    try:
        return Path(f"/proc/{process}/cmdline").read_text(encoding="ascii", errors="replace").split("\0")
    except OSError:
        return []


def process_state(process: int) -> str:
    """Return the state of a process in /proc: "R" while it runs, "S" while it waits. "" without a process."""
    return (_process_fields(process) or [""])[0] if process else ""


def _process_age(process: int) -> float | None:
    """Return the seconds since the start of a process."""
    fields = _process_fields(process) if process else []
    return round(uptime() - int(fields[19]) / os.sysconf("SC_CLK_TCK"), 1) if len(fields) > 19 else None


def uptime() -> float:
    """Return the seconds since the boot of the host."""
    return time.clock_gettime(time.CLOCK_BOOTTIME)


def read_settings(host: Host) -> Shown:
    """Return whether the configuration file of dockerd is valid, and its settings that a swarm does not work with."""
    try:
        settings = daemon_settings(host.read(DEFAULT_FILE), DEFAULT_FILE) or {}
    except SwarmError as error:
        # without the line, which can contain the password of a proxy
        return {"error": str(error).partition(": ")[0], "live_restore": False, "without_iptables": False}
    servers = settings.get("dns")
    return {
        "error": "",
        "live_restore": settings.get("live-restore") is True,
        "without_iptables": settings.get("iptables") is False,
        "ip": str(settings.get("ip") or ""),
        "dns": [str(server) for server in servers] if isinstance(servers, list) else [],
    }


def read_journal(host: Host, unread: dict[str, str]) -> Shown:
    """Return the known errors of dockerd and of the kernel in the last hour, and the names that failed."""
    try:
        output = host.output(Command((*JOURNAL, *JOURNAL_SOURCES)))
    except CommandFailed as error:
        unread["journal"] = str(error)
        output = ""
    lines = output.splitlines()
    return {"journal": classify(lines), "failed_lookups": failed_lookups(lines)}


def read_kernel(addresses: Iterable[str], gwbridge: str) -> Shown:
    """Return the interfaces of the host, kernel parameters, IPsec, and the neighbors with the given addresses."""
    links, known = netlink.links(), set(addresses)
    return {
        "links": links,
        "shaped": read_shaped(links),
        "managed": _managed(links),
        "routes": host_network.gateways(),
        "parameters": _parameters(links, gwbridge),
        "neighbors": {address: mac for address, mac in netlink.neighbors(permanent=False).items() if address in known},
        "ipsec": _ipsec(),
    }


def _managed(links: Mapping[str, Any]) -> dict[str, Shown]:
    """Return the unit of the network manager of each veth interface that has one, and the file that selects it."""
    found = {}
    for name, index in ((name, link["index"]) for name, link in links.items() if link["kind"] == "veth"):
        state = dict(line.partition("=")[::2] for line in text_of(f"{NETWORKD_LINKS}/{index}").splitlines())
        if state.get("NETWORK_FILE") and state.get("ADMIN_STATE") != "unmanaged":
            found[name] = {"unit": NETWORKD, "file": state["NETWORK_FILE"].strip('"')}
        elif "managed=true" in text_of(f"{NETWORKMANAGER_DEVICES}/{index}"):
            found[name] = {"unit": NETWORKMANAGER, "file": ""}
    # a unit that has stopped leaves its files
    return {name: manager for name, manager in found.items() if os.path.lexists(f"{RUNNING_UNITS}/invocation:{manager['unit']}")}


def reverse_path_drops() -> int:
    """Return how many packets rp_filter has dropped since the boot."""
    names, values = (line.split() for line in Path("/proc/net/netstat").read_text(encoding="ascii").splitlines()[:2])
    return int(dict(zip(names, values)).get("IPReversePathFilter", 0))


def read_rules(unread: dict[str, str]) -> list[str]:
    """Return the rules for routing (`ip rule`) that the kernel does not create itself."""
    try:
        return [rule.text for rule in routing.rules() if rule.text not in DEFAULT_RULES]
    except (MissingLibrary, OSError) as error:
        unread["rules for routing"] = str(error)
        return []


def _parameters(links: Mapping[str, Any], gwbridge: str) -> dict[str, str]:
    cards = [name for name, link in links.items() if link["kind"] not in ("veth", "bridge") and name != "lo"]
    keys = [*PARAMETERS, f"net/ipv4/conf/{gwbridge}/forwarding", f"net/ipv4/conf/{gwbridge}/route_localnet"]
    keys += [f"net/ipv4/conf/{name}/{parameter}" for name in cards for parameter in OF_INTERFACE]
    found = {key: read_parameter(key) for key in keys}
    return {key: value for key, value in found.items() if value is not None}


def _ipsec() -> Shown | None:
    """Return the IPsec states and policies. None if the kernel does not support IPsec."""
    try:
        return {"states": netlink.ipsec_states(), "policies": netlink.ipsec_policies()}
    except OSError:
        return None
