# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The work of the module `_upgrade`."""

from __future__ import annotations

import os
import time
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace
from glob import glob
from typing import Any

from .._core.apply_lock import BOOT_ID
from .._core.commands import Command
from .._core.errors import SwarmError
from .._core.formats import read_words
from .._core.plan import Plan, Step
from .._core.work import Reconciliation
from .._system.host import Host
from .._system.packages import installed
from .installation import OF_DOCKER, REPLACED, pinned
from .offer import Offer, upgrade
from .read_offer import ask, ask_repositories
from .read_saved_availability import read_saved_availability
from .read_system import package_manager
from .role import Role
from .upgrade import RECORD, Software, describe, next_action, plan_upgrade

CONTAINERD = "containerd.service"
RECORD_SECONDS = 24 * 3600
"""An older record is from a run that was given up."""


class UpgradeWork(Reconciliation[Software]):
    """With the option `plan_only`, it reads the repositories. Without it, it installs from these lists, so the plan stays true."""

    def __init__(self, module: Any) -> None:
        params = module.params
        self._host = Host(float(params["package_timeout"]))
        self._policy, self._plan_only, self._checking = str(params["reboot"]), bool(params["plan_only"]), bool(module.check_mode)
        self._manager = package_manager(self._host)
        self._commands = () if params["scope"] == "none" else self._upgrade_commands(params)
        self._found = Software()
        self._upgraded = False

    def _upgrade_commands(self, params: Mapping[str, Any]) -> tuple[Command, ...]:
        if not self._manager:
            raise SwarmError("This host has neither apt nor dnf. Upgrade its packages yourself, and run the playbook reboot.")
        names = [*installed(self._host, [each.partition("=")[0] for each in params["engine_packages"]] or (*OF_DOCKER, *REPLACED))]
        if not names and (params["scope"] == "engine" or params["engine_version"]):
            raise SwarmError("engine_packages: this host has no package of Docker that the role knows. Set the names of its packages.")
        own = [name for name in names if name != "runc"]
        versions = pinned(Role(version=params["engine_version"]), own, "=" if self._manager == "apt" else "-")
        fixed = {name: version for name, version in zip(own, versions) if version != name}
        fixed.update({each.partition("=")[0]: each for each in params["engine_packages"] if "=" in each})
        return upgrade(self._manager, names if params["scope"] == "engine" else None, fixed)

    def read(self) -> Software:
        host, offer = self._host, Offer()
        if self._commands and self._plan_only:
            offer = ask_repositories(host, self._manager, self._commands, self._checking)
        elif self._commands and not self._upgraded:
            offer = ask(host, self._manager, self._commands)
        recent = host.exists(RECORD) and time.time() - os.stat(RECORD).st_mtime < RECORD_SECONDS
        self._found = Software(
            offer=offer,
            reboot_reason=_reboot_reason(host) if self._commands else "",
            outdated=tuple(unit for unit in ("docker.service", CONTAINERD) if self._commands and _is_replaced(host, unit)),
            boot_id=(host.read(BOOT_ID) or "").strip(),
            recorded="".join(read_words("reboot", host.read(RECORD) or "", RECORD)[:1]) if recent else "",
            starts_at_boot=host.run(Command(("systemctl", "is-enabled", "docker.service"))).output.strip() != "disabled",
        )
        return self._found

    def plan(self, found: Software) -> Plan[Software]:
        plan = plan_upgrade(self._policy, self._commands, found)
        return replace(plan, steps=()) if self._plan_only else plan

    def apply(self, step: Step) -> None:
        self._host.do(step.call)
        self._upgraded = True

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


def _reboot_reason(host: Host) -> str:
    """Debian creates /run/reboot-required only with unattended-upgrades, and a minimal RHEL has no needs-restarting."""
    booted = time.time() - float((host.read("/proc/uptime") or "0").split()[0])
    kernels = [path for path in glob("/boot/vmlinu[xz]-*") if "rescue" not in path and os.lstat(path).st_ctime > booted]
    if kernels:
        return f"the kernel {max(kernels, key=lambda path: os.lstat(path).st_ctime).partition('-')[2]}"
    if host.exists("/run/reboot-required"):
        return ", ".join(sorted(set((host.read("/run/reboot-required.pkgs") or "").split()))) or "/run/reboot-required"
    if host.has("needs-restarting") and host.run(Command(("needs-restarting", "-r"))).status == 1:
        return "the packages that `needs-restarting -r` lists"
    return ""


def _is_replaced(host: Host, unit: str) -> bool:
    """Debian's package does not restart Docker."""
    process = host.output(Command(("systemctl", "show", unit, "--property=MainPID", "--value"))).strip()
    with suppress(OSError):
        return os.readlink(f"/proc/{process}/exe").endswith(" (deleted)")
    return False
