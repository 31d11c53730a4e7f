# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The firewalls of a host, and the backend to use."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass
from glob import glob

from .._base.core.commands import Command, failed
from .._base.core.docker_names import DOCKER_TABLE
from .._base.core.errors import CommandFailed
from .._base.core.plan import Problem
from .._base.system.host import Host
from .backends import apply_iptables_boot, apply_nftables_boot, firewalld_policy
from .backends.nftables_table import KEY
from .docker_copy.read_copy import read_closed
from .rules import guard
from .ruleset.nftables_parse import Table, read_ruleset

OWN_FILES: Mapping[str, tuple[str, ...]] = {
    "firewalld": (firewalld_policy.POLICY_FILE, *firewalld_policy.SET_FILE.values()),
    "iptables": (apply_iptables_boot.UNIT_FILE,),
    "nftables": (apply_nftables_boot.UNIT_FILE,),
}
"""The files that show that a backend has rules of this module."""
FIREWALLD_LINK = "/etc/systemd/system/multi-user.target.wants/firewalld.service"
FIREWALLD_UNIT = "/etc/systemd/system/firewalld.service"
"""If this file is empty, firewalld is masked (`systemctl mask`) and never starts."""
NFTABLES_FILE = "/etc/nftables.conf"
WANTED_LINKS = tuple(f"/etc/systemd/system/{target}.target.wants/nftables.service" for target in ("sysinit", "multi-user"))


@dataclass(frozen=True)
class Active:
    """The firewalls of a host: which are installed, and which are active.

    `nftables` lists the signs that the administrator uses nftables. `ours` are the backends that have rules of this module.
    `firewalld_at_boot` is true if firewalld starts at the next boot. `docker` are the address families ("ip", "ip6") for which Docker
    uses nftables.
    """

    firewalld_installed: bool = False
    firewalld: bool = False
    ufw: bool = False
    nftables: tuple[str, ...] = ()
    ours: tuple[str, ...] = ()
    firewalld_at_boot: bool = False
    docker: tuple[str, ...] = ()


def read_active(host: Host) -> Active:
    """Read the firewalls of this host. Runs one program if firewalld is installed, and one for nftables. Raises CommandFailed.

    With systemd, asks systemctl, because firewall-cmd takes ten times as long.
    """
    installed = host.has("firewall-cmd")
    state = ("systemctl", "is-active", "firewalld") if host.exists("/run/systemd/system") else ("firewall-cmd", "--state")
    running = installed and host.run(Command(state)).status == 0
    enabled = re.search(r"^\s*ENABLED\s*=\s*[\"']?yes", host.read("/etc/ufw/ufw.conf") or "", re.MULTILINE | re.IGNORECASE)
    nftables, own_table, docker = _read_nftables(host)
    ours = tuple(name for name, paths in OWN_FILES.items() if any(map(host.exists, paths)) or (own_table and name == "nftables"))
    at_boot = installed and host.exists(FIREWALLD_LINK) and host.read(FIREWALLD_UNIT) != ""
    return Active(installed, running, host.has("ufw") and enabled is not None, nftables, ours, at_boot, docker)


def firewall_hints(host: Host) -> tuple[str, ...]:
    """Return the doctor's hints about ports that the guard keeps closed, and about nftables.service."""
    return (*map(str, read_closed(host)), *_nftables_hints(host))


def _nftables_hints(host: Host) -> tuple[str, ...]:
    """Return what the enabled nftables.service does when it loads its file. After a flush, the guard restores the rules of Docker."""
    if not any(map(host.exists, WANTED_LINKS)):
        return ()
    try:
        signs = _read_nftables(host)[0]
        path, reload_flushes = _read_nftables_unit(host)
        files = _read_with_includes(host, path)
    except CommandFailed:
        return ()
    hints, is_guarded = [], host.exists(guard.WANTED_LINK)
    if reload_flushes and not is_guarded:
        hints.append(
            "nftables.service: its reload flushes the rules of Docker, so published ports fail until Docker restarts. "
            f"Load your rules with `nft -f {path}`, and make that its only ExecReload with `systemctl edit nftables`."
        )
    flushing = [name for name, text in files.items() if re.search(r"^\s*flush ruleset", text, re.MULTILINE)]
    for name in () if is_guarded else flushing:
        hints.append(
            f"{name}: `flush ruleset` also removes the rules of Docker, so published ports fail after each reload until Docker "
            "restarts. Replace only your own tables, for example with `add table inet filter; delete table inet filter`."
        )
    rules = "\n".join(files.values())
    if signs == ("nftables.service",) and re.search(r"hook\s+input.*\b(drop|reject)\b", rules, re.DOTALL):
        hints.append(
            f"{path}: its input chain is not loaded, so it gets no rule for the other nodes, and can block them after the next "
            f"boot. Run `nft -f {path}`, and then the playbook site."
        )
    return tuple(hints)


def _read_nftables_unit(host: Host) -> tuple[str, bool]:
    """Return the file that nftables.service loads, and whether its reload itself flushes all tables, as on RHEL."""
    shown = host.run(Command(("systemctl", "show", "--property=ExecStart,ExecReload", "nftables.service"))).output
    loaded = re.search(r"""^ExecStart=.* (?:-f|--file|include) "?(/[^\s";]+)""", shown, re.MULTILINE)
    flushes = re.search(r"^ExecReload=.*flush ruleset", shown, re.MULTILINE)
    return loaded[1] if loaded else NFTABLES_FILE, bool(flushes)


def _read_with_includes(host: Host, path: str, parents: tuple[str, ...] = ()) -> dict[str, str]:
    """Return a file and those that it includes, without comments. The file of RHEL has only includes."""
    files = {path: re.sub("#.*", "", host.read(path) or "")}
    for pattern in re.findall(r'\binclude\s+"(/[^"]+)"', files[path]):
        for included in sorted(set(glob(pattern)).difference(parents)):
            files.update(_read_with_includes(host, included, (*parents, path)))
    return files


def _read_nftables(host: Host) -> tuple[tuple[str, ...], bool, tuple[str, ...]]:
    """Read the signs that the administrator uses nftables, whether our table exists, and the address families of Docker's tables.

    A sign is the enabled nftables.service, or rules for incoming packets that neither iptables nor another program created.
    """
    if not host.has("nft"):
        return (), False, ()
    chains = _chains(host)
    tables = read_ruleset(chains) if chains else {}
    signs = ["nftables.service"] if any(host.exists(link) for link in WANTED_LINKS) else []
    for key, table in tables.items():
        # firewalld with its backend iptables creates this table, too
        is_of_ebtables = key == ("bridge", "filter") and "INPUT" in table.chains
        administrators = key != KEY and not table.of_program and not is_of_ebtables
        if administrators and _has_input_rules(host, table):
            signs.append(f"table {' '.join(key)}")
    return tuple(signs), KEY in tables, tuple(family for family, name in tables if name == DOCKER_TABLE)


def _has_input_rules(host: Host, table: Table) -> bool:
    """An empty chain that accepts all does not count. `systemctl restart nftables` loads one from the file that Debian ships."""
    chains = [chain for chain in table.chains.values() if chain.on_input() and not chain.of_iptables]
    if not chains:
        return False
    if any(chain.base and chain.base[3] != "accept" for chain in chains):
        return True
    key = (table.family, table.name)
    # without the elements of its sets, which can be large
    listed = read_ruleset(host.output(Command(("nft", "-j", "-t", "list", "table", *key)))).get(key, table)
    return any(chain.on_input() and not chain.of_iptables and chain.rules for chain in listed.chains.values())


_NO_KERNEL_SUPPORT = re.compile(r"(Protocol|Operation) not supported|cache initialization failed: Invalid argument")
"""The errors of nft if the kernel does not have nf_tables (nfnetlink answers EINVAL for an unknown subsystem)."""


def _chains(host: Host) -> str:
    """Read all chains of nftables; "" if the kernel does not support it. Raises CommandFailed for other errors, since rules could exist."""
    command = Command(("nft", "-j", "list", "chains"))
    done = host.run(command)
    if done.status == 0:
        return done.output
    if "JSON support not compiled" in done.errors:
        raise CommandFailed(
            "The nft program of this host cannot print JSON, so the module cannot read the rules of nftables. "
            "Install an nft with JSON support (libjansson), or remove it if no program needs it."
        )
    if _NO_KERNEL_SUPPORT.search(done.errors):
        return ""
    raise failed(command, done)


def choose(backend: str, active: Active, present: bool, start: bool = False) -> tuple[str, tuple[Problem, ...]]:
    """Choose the backend for the option `backend`. Also return the problems that prevent its use.

    Rules can also be removed (`present` is false) from a firewall that could not get new ones. `start` allows to start firewalld.
    """
    chosen = backend if backend != "auto" else _running(active)
    if chosen == "firewalld" and not active.firewalld:
        stopped = _stopped(active, present, start)
        return chosen, (stopped,) if stopped else ()
    return chosen, _conflicts(backend, chosen, active) if present else ()


def _stopped(active: Active, present: bool, start: bool) -> Problem | None:
    """Return the problem with a firewalld that does not run."""
    if not active.firewalld_installed:
        fix = "run `systemctl mask firewalld`, so that the installation does not start it. Then install the package and run again"
        return _problem("firewalld is not installed", fix)
    if active.ufw and present:
        return _problem("firewalld cannot start while ufw is active", f"run `{DISABLE['ufw']}` first")
    if present and start:
        return None
    fix = "set start_firewalld=true to start it with the rules of the swarm, or use backend=auto" if present else "start it, and run again"
    return _problem("firewalld is not running", fix)


def _running(active: Active) -> str:
    if active.firewalld or active.ufw:
        return "firewalld" if active.firewalld else "ufw"
    # beside the policy of firewalld, our table has only limits
    was_chosen = "nftables" in active.ours and "firewalld" not in active.ours
    return "nftables" if active.nftables or was_chosen else "iptables"


def _conflicts(backend: str, chosen: str, active: Active) -> tuple[Problem, ...]:
    if active.firewalld and active.ufw:
        fix = f"disable one of them: `{DISABLE['ufw']}` or `{DISABLE['firewalld']}`"
        return (_problem("firewalld and ufw are both active, and overwrite each other's rules", fix),)
    if chosen != "firewalld" and active.firewalld:
        reason = f"firewalld is running, and would remove or ignore the rules of {chosen}"
        return (_problem(reason, f"use backend=auto, or run `{DISABLE['firewalld']}` and `systemctl restart docker`, then run again"),)
    if chosen == "ufw" and not active.ufw:
        return (_problem("ufw is not active", "run `ufw enable`, or use backend=auto"),)
    other = ""
    if active.firewalld:
        other = "firewalld"
    elif active.ufw:
        other = "ufw"
    if active.firewalld_at_boot and not active.firewalld:
        reason = "firewalld is not running, but starts at the next boot and would then replace the rules of this run"
        return (_problem(reason, "use backend=firewalld, or run `systemctl disable firewalld`"),)
    if active.nftables and other and (backend == "auto" or chosen == "nftables"):
        signs = ", ".join(active.nftables)
        fix = f"disable one of them: `{DISABLE[other]}`, or `systemctl disable --now nftables` and delete its remaining tables"
        return (_problem(f"{other} is active, and this host also has rules of nftables ({signs}). Packets must pass both", fix),)
    return ()


SHARED: Mapping[str, str] = {"ufw": "iptables"}
"""A backend that uses the rules of another one."""
DISABLE: Mapping[str, str] = {"firewalld": "systemctl disable --now firewalld", "ufw": "ufw disable"}


def previous_backends(chosen: str, active: Active) -> tuple[str, ...]:
    """Return the other backends that still have rules of earlier runs.

    Without their removal, these rules would still allow their old peers.
    """
    return tuple(name for name in active.ours if name != SHARED.get(chosen, chosen))


def why_chosen(backend: str, chosen: str, active: Active) -> str:
    """Return why a host leaves its previous backend."""
    if backend != "auto":
        return f"the requested backend is {backend}"
    if chosen == "firewalld":
        return "firewalld is running"
    if chosen == "ufw":
        return "ufw is active"
    if "nftables.service" in active.nftables:
        return "nftables.service is enabled"
    if active.nftables:
        return f"{active.nftables[0]} has input rules"
    return "firewalld is not running" if "firewalld" in active.ours else "an earlier run has begun this move"


def _problem(reason: str, fix: str) -> Problem:
    return Problem("backend", reason, fix)
