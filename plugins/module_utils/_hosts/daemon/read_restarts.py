# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finds out what an upgrade has left to do: a reboot of the host, or a restart of Docker."""

from __future__ import annotations

import os
import re
import time
from contextlib import suppress
from glob import glob

from ..._base.core.commands import Command
from ..._base.system.host import Host
from .upgrade import FIREWALLS

CORE_PACKAGES = ("glibc", "systemd", "dbus", "dbus-broker", "dbus-daemon", "linux-firmware", "microcode_ctl")
"""Those for which `dnf needs-restarting -r` asks for a reboot, besides the kernel."""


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
