# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the roles `upgrade` and `reboot` do on one host: upgrade packages, and then reboot it or restart Docker."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field, replace

from ..._base.core.commands import Command, Commands, WriteFile
from ..._base.core.distribution import enterprise_modules_package, ubuntu_modules_package
from ..._base.core.formats import write_words
from ..._base.core.plan import Plan, Problem, Step
from .offer import Offer, containerd_change, containerd_warnings
from .packages import Versions
from .series import release
from .versions import CONTAINERD
from .zones import BOOT, RELOAD, RESTART, Zones

RECORD = "/var/lib/meshwork-swarm/reboot"
"""The boot ID before a reboot, until all hosts are done. With another one, the next run knows that this host is done."""
SHOWN = 5
FIREWALLS = ("nftables", "firewalld", "netfilter-persistent", "iptables")
"""The services whose restart removes the rules of Docker. The upgrade of a package of the same name can restart them."""


@dataclass(frozen=True)
class Software:
    """`reboot_reason` says why the host needs a reboot. `outdated` are the units of Docker that run from a replaced file.

    `recorded` is the boot ID in RECORD. `starts_at_boot` is about Docker. `installed` are its packages. `firewalls` are the active ones
    of FIREWALLS. `flushed_by` is what has removed the firewall rules of the running Engine. `problems` are those of the requested versions.
    `containerd_stays` is the version that containerd gets, if its next major version is left out.
    `move` says that the next start of Docker would make the node lose its data folder. `bare_kernel` is the release of the
    kernel that boots next, if it lacks the modules that Docker needs. `without_vxlan` is the same for Ubuntu's overlay networks.
    """

    offer: Offer = field(default_factory=Offer)
    reboot_reason: str = ""
    outdated: tuple[str, ...] = ()
    boot_id: str = ""
    recorded: str = ""
    starts_at_boot: bool = True
    installed: Versions = field(default_factory=dict)
    firewalls: tuple[str, ...] = ()
    flushed_by: str = ""
    problems: tuple[Problem, ...] = ()
    containerd_stays: str = ""
    move: Problem | None = None
    bare_kernel: str = ""
    without_vxlan: str = ""
    zones: Zones = field(default_factory=Zones)


def next_action(policy: str, found: Software) -> str:
    """Return what follows the packages: "reboot", "restart" of Docker, or "". `policy` is always, needed or never."""
    forced = policy == "always" and found.recorded in ("", found.boot_id)
    if forced or (policy != "never" and found.reboot_reason):
        return "reboot"
    return "restart" if found.outdated or found.flushed_by else ""


def describe(policy: str, found: Software) -> str:
    """Return the work on the host, "" if there is none."""
    names = sorted(found.offer.packages)
    action = next_action(policy, found)
    version = found.offer.engine_version
    listed = ", ".join(names[:SHOWN])
    if len(names) > SHOWN:
        listed += ", ..."
    noun = "packages" if len(names) > 1 else "package"
    containerd = containerd_change(found.offer, found.installed)
    firewalls = [name for name in found.firewalls if name in names]
    reboot = f"reboot for {found.reboot_reason}" if found.reboot_reason else "reboot"
    parts = {
        f"upgrade {len(names)} {noun} ({listed})": names,
        f"remove {', '.join(found.offer.removed)}": found.offer.removed,
        f"change containerd from {' to '.join(containerd)}": containerd,
        f"restart Docker as version {version}": version and action != "reboot",
        "restart Docker, which runs an older version than the installed one": action == "restart" and found.outdated and not version,
        f"restart Docker, whose firewall rules {found.flushed_by} has removed": action == "restart" and found.flushed_by and not version,
        f"restart Docker if {' or '.join(firewalls)} restarts": firewalls and not action and not version,
        reboot: action == "reboot",
        "reboot if they need it": names and policy == "needed" and action != "reboot",
    }
    return ", ".join(text for text, applies in parts.items() if applies)


def plan_upgrade(policy: str, commands: Sequence[Command], found: Software) -> Plan[Software]:
    """Return the steps before the reboot or the restart, which the role does."""
    action = next_action(policy, found)
    offer = found.offer
    steps = []
    problems = list(found.problems)
    if offer.packages:
        steps.append(Step("upgrade", "packages", f"upgrade {', '.join(sorted(offer.packages))}", Commands(tuple(commands))))
    if policy == "always" and not found.recorded:
        record = WriteFile(RECORD, write_words("reboot", [found.boot_id]) + "\n")
        steps.append(Step("write", RECORD, "record that this host reboots", Commands((record,))))
    if offer.error:
        fix = "correct engine_version, the repositories or the held packages of this host, and run again"
        problems.append(Problem("packages", f"the package manager refuses the upgrade ({offer.error})", fix))
    starts = _starts(policy, found)
    problems += found.zones.problems(starts, release(offer.engine_version))
    if not found.starts_at_boot and BOOT in starts:
        problems.append(Problem("docker.service", "it would not start after a reboot", "run the playbook site, which enables it"))
    if action == "reboot":
        problems += _kernel_problems(found)
    if found.move and (action or offer.engine_version):
        problems.append(found.move)
    warnings = {
        f"The package manager keeps {', '.join(offer.kept)} at the current version. Upgrade these packages yourself.": offer.kept,
        f"containerd stays at {found.containerd_stays}, since the Engine is pinned or held. To get its next major version, "
        "name it in engine_packages, for example containerd.io=2.": found.containerd_stays,
        f"This host needs a reboot for {found.reboot_reason}. Run the playbook reboot.": found.reboot_reason and policy == "never",
    }
    after = replace(found, offer=Offer())
    shown = [text for text, applies in warnings.items() if applies]
    shown += containerd_warnings(offer, found.installed)
    return Plan(found, after, tuple(steps), tuple(problems), tuple(shown))


def _starts(policy: str, found: Software) -> list[str]:
    """Return how Docker can start during the work on this host."""
    action, packages = next_action(policy, found), found.offer.packages
    restarting = [name for name in (*found.firewalls, *CONTAINERD) if name in packages]
    possible = {
        RESTART: action == "restart" or found.offer.engine_version or restarting,
        RELOAD: "firewalld" in restarting,
        BOOT: action == "reboot" or (packages and policy == "needed"),
    }
    return [start for start, applies in possible.items() if applies]


def _kernel_problems(found: Software) -> list[Problem]:
    """Return a problem if the kernel that boots next lacks a module."""
    if found.bare_kernel:
        release = found.bare_kernel
        reason = "Docker would not start, since its module xt_addrtype is missing"
        command = f"dnf install {enterprise_modules_package(release)}"
    elif found.without_vxlan:
        release = found.without_vxlan
        reason = "no task on an overlay network would start, since its module vxlan is missing"
        command = f"apt install linux-modules-extra-{release} {ubuntu_modules_package(release)}"
    else:
        return []
    return [Problem(f"kernel {release}", f"this kernel boots next, and {reason}", f"run `{command}` on this host, and run again")]
