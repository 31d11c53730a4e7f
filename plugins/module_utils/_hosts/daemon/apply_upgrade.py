# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The work of the module `_upgrade`. It also finds out what an upgrade has left to do: a reboot of the host, or a restart of Docker."""

from __future__ import annotations

import os
import re
import time
from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import replace
from glob import glob
from typing import Any

from ..._base.core.apply_lock import BOOT_ID
from ..._base.core.commands import Command
from ..._base.core.errors import SwarmError
from ..._base.core.formats import read_words
from ..._base.core.plan import Plan, Step
from ..._base.core.work import Reconciliation
from ..._base.system.distribution import next_kernel_without_modules, next_kernel_without_vxlan
from ..._base.system.host import Host
from ..._base.system.packages import installed
from .holds import hold_command
from .offer import APT
from .read_data_folder import pending_move
from .read_next_start import read_zones
from .read_offer import open_lists, read_held, run_when_free
from .read_saved_availability import read_saved_availability
from .read_system import package_manager
from .selection import PackageRequest, next_versions, questions, select
from .upgrade import FIREWALLS, RECORD, Software, describe, next_action, plan_upgrade
from .versions import parse_packages, upstream

CORE_PACKAGES = ("glibc", "systemd", "dbus", "dbus-broker", "dbus-daemon", "linux-firmware", "microcode_ctl")
"""Those for which `dnf needs-restarting -r` asks for a reboot, besides the kernel."""
CONTAINERD = "containerd.service"
RECORD_SECONDS = 24 * 3600
"""An older record is from a run that was given up."""


class UpgradeWork(Reconciliation[Software]):
    """With the option `plan_only`, it reads the repositories. Without it, it installs from these lists, so the plan stays true."""

    def __init__(self, module: Any, read_jumps: Callable[[Host], set[str]]) -> None:
        """`read_jumps` returns the chains that lead to the rules of Docker."""
        self._read_jumps = read_jumps
        params = module.params
        self._host = Host(float(params["package_timeout"]))
        self._policy = str(params["reboot"])
        self._plan_only = bool(params["plan_only"])
        self._checking = bool(module.check_mode)
        manager = package_manager(self._host)
        if not manager and params["scope"] != "none":
            raise SwarmError("This host has neither apt nor dnf. Upgrade its packages yourself, and run the playbook reboot.")
        version, packages = params["engine_version"], parse_packages(params["engine_packages"], manager)
        unquoted = isinstance(version, float)
        self._request = PackageRequest(manager, params["scope"], str(version or ""), packages, unquoted, bool(params.get("engine_hold")))
        self._released: list[str] = []
        self._commands: tuple[Command, ...] = ()
        self._found = Software()
        self._upgraded = False
        self._jumps: set[str] = set()

    def read(self) -> Software:
        host, upgrades = self._host, self._request.scope != "none"
        found = self._read_packages() if upgrades and not self._upgraded else Software()
        recent = host.exists(RECORD) and time.time() - os.stat(RECORD).st_mtime < RECORD_SECONDS
        if upgrades:
            found = self._with_restarts(found)
        move = pending_move(host, main_pid(host, "docker.service"))
        # an upgrade of the kernel can still bring the modules
        brings_modules = any("-modules-extra" in name for name in found.offer.packages)
        bare_kernel = "" if brings_modules else next_kernel_without_modules(host)
        record = read_words("reboot", host.read(RECORD) or "", RECORD) if recent else []
        self._found = replace(
            found,
            move=move,
            zones=read_zones(host),
            bare_kernel=bare_kernel,
            without_vxlan="" if brings_modules else next_kernel_without_vxlan(host),
            boot_id=(host.read(BOOT_ID) or "").strip(),
            recorded=record[0] if record else "",
            starts_at_boot=host.run(Command(("systemctl", "is-enabled", "docker.service"))).output.strip() != "disabled",
        )
        return self._found

    def _read_packages(self) -> Software:
        host, request, manager = self._host, self._request, self._request.manager
        held = read_held(host, manager)
        self._released = request.released(installed(host, held), held) if request.hold else []
        with open_lists(host, manager, self._plan_only and self._checking, self._released) as lists:
            if self._plan_only:
                lists.update()
            if self._plan_only and manager == "apt" and not self._checking:
                # waits for the installation of an interrupted run
                host.output(Command((*APT, "check")))
            packages = installed(host, [*request.known, *held])
            available = lists.available(questions(request, packages, held))
            selection = select(request, packages, available, [name for name in held if name not in self._released])
            if selection.problems:
                return Software(problems=selection.problems)
            locked = [] if manager == "apt" else self._released
            offer = lists.ask(selection.without(locked).commands(manager))
            if offer.error and selection.containerd:
                # the requested Engine can need the next containerd
                selection = replace(selection, containerd={})
                offer = lists.ask(selection.without(locked).commands(manager))
        offer = replace(offer, packages={**offer.packages, **next_versions(request, selection, locked, packages, available)})
        self._commands = selection.commands(manager)
        not_upgraded = dict.fromkeys((*offer.kept, *selection.kept))
        kept = tuple(name for name in not_upgraded if name not in selection.pins and name not in selection.containerd)
        stays = "".join(map(upstream, selection.containerd.values()))
        return Software(replace(offer, kept=kept), installed=packages, containerd_stays=stays)

    def _with_restarts(self, found: Software) -> Software:
        host, firewalls = self._host, read_firewalls(self._host)
        restarted = " and ".join(name for name, later in firewalls.items() if later)
        flushed = "the upgrade" if self._jumps and self._jumps - self._read_jumps(host) else ""
        return replace(
            found,
            reboot_reason=reboot_reason(host, self._request.manager),
            outdated=tuple(unit for unit in ("docker.service", CONTAINERD) if is_replaced(host, unit)),
            firewalls=tuple(firewalls),
            flushed_by=f"the start of {restarted}" if restarted else flushed,
        )

    def plan(self, found: Software) -> Plan[Software]:
        plan = plan_upgrade(self._policy, self._commands, found)
        return replace(plan, steps=()) if self._plan_only else plan

    def apply(self, step: Step) -> None:
        if step.action == "upgrade":
            self._jumps = self._read_jumps(self._host)
            self._hold(self._released, False)
            try:
                for command in step.call.actions:
                    run_when_free(self._host, command)
            finally:
                self._hold(list(installed(self._host, self._released)), True)
        else:
            self._host.do(step.call)
        self._upgraded = True

    def _hold(self, packages: list[str], hold: bool) -> None:
        if packages:
            run_when_free(self._host, hold_command(self._request.manager, packages, hold))

    def show(self, state: Software) -> Mapping[str, Any]:
        return {}

    def results(self, state: Software) -> Mapping[str, Any]:
        found, saved = self._found, read_saved_availability(self._host)
        return {
            "work": describe(self._policy, found),
            **self.final_results(found),
            "packages": dict(found.offer.packages),
            "engine_version": found.offer.engine_version,
            "saved_availability": saved.availability,
            "saved_node_id": saved.node_id,
        }

    def final_results(self, found: Software) -> Mapping[str, Any]:
        action = next_action(self._policy, found)
        return {"action": action, "restart_containerd": action == "restart" and CONTAINERD in found.outdated}


def reboot_reason(host: Host, manager: str) -> str:
    """Return why the host needs a reboot, "" if it does not. Debian creates /run/reboot-required only with unattended-upgrades."""
    booted = time.time() - float((host.read("/proc/uptime") or "0").split()[0])
    kernels = [path for path in glob("/boot/vmlinu[xz]-*") if "rescue" not in path and os.lstat(path).st_ctime > booted]
    if kernels:
        return f"the kernel {max(kernels, key=lambda path: os.lstat(path).st_ctime).partition('-')[2]}"
    if host.exists("/run/reboot-required"):
        return ", ".join(sorted(set((host.read("/run/reboot-required.pkgs") or "").split()))) or "/run/reboot-required"
    return "" if manager == "apt" else ", ".join(sorted(set(_core_packages(host, manager, booted))))


def _core_packages(host: Host, manager: str, booted: float) -> list[str]:
    """Return the core packages that were installed since the boot.

    dnf knows more of them, but only with a plugin. Its status 1 is also any error.
    """
    listed = re.findall(r"^ +\* (\S+)", host.run(Command((manager, "needs-restarting", "-r"))).output, re.MULTILINE)
    rows = host.run(Command(("rpm", "--query", "--queryformat=%{NAME} %{INSTALLTIME}\\n", *CORE_PACKAGES))).output
    return listed + [name for name, installed in re.findall(r"^(\S+) (\d+)$", rows, re.MULTILINE) if int(installed) > booted]


def main_pid(host: Host, unit: str) -> str:
    """Return the ID of the process of a unit, "0" if it does not run."""
    return host.output(Command(("systemctl", "show", unit, "--property=MainPID", "--value"))).strip()


def is_replaced(host: Host, unit: str) -> bool:
    """Return whether a unit runs from a file that an upgrade replaced. Debian's package does not restart Docker."""
    process = main_pid(host, unit)
    with suppress(OSError):
        return os.readlink(f"/proc/{process}/exe").endswith(" (deleted)")
    return False


def read_firewalls(host: Host) -> dict[str, bool]:
    """Return the active FIREWALLS, each with whether it started after Docker. So a later run still knows that the rules are gone."""
    properties = "--property=ActiveState,ActiveEnterTimestampMonotonic,ExecMainStartTimestampMonotonic"
    unit_names = [f"{name}.service" for name in ("docker", *FIREWALLS)]
    shown = host.output(Command(("systemctl", "show", properties, *unit_names)))
    docker, *units = (dict(re.findall(r"^(\w+)=(.*)$", block, re.MULTILINE)) for block in shown.strip().split("\n\n"))
    return {
        name: docker["ActiveState"] == "active"
        and int(unit["ActiveEnterTimestampMonotonic"]) > int(docker["ExecMainStartTimestampMonotonic"])
        for name, unit in zip(FIREWALLS, units)
        if unit["ActiveState"] == "active"
    }
