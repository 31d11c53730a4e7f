# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plans the changes of a host: kernel modules, kernel parameters, files, interfaces and offloads."""

from __future__ import annotations

from dataclasses import replace
from typing import Any, Callable

from ..._base.core.distribution import NO_MEMORY_CGROUP
from ..._base.core.docker_names import NEW_VXLAN
from ..._base.core.plan import Plan, Problem, Step
from .blocked_modules import lost_at_boot
from .calls import ChangeFile, DeleteInterfaces, DisableOffloads, LoadModules, SetSysctls, SwitchTimer, Unmanage
from .disk import prune_files
from .files import (
    ENGINE_FILE,
    FILES,
    FORWARDING_DROP_IN,
    FORWARDING_FILE,
    MODULES_FILE,
    NEEDRESTART_FILE,
    NETWORKD,
    NETWORKD_FILE,
    NETWORKMANAGER,
    NETWORKMANAGER_FILE,
    OFFLOAD_FILE,
    PRUNE_SCRIPT,
    PRUNE_SERVICE_FILE,
    PRUNE_TIMER,
    PRUNE_TIMER_FILE,
    SYSCTL_FILE,
    engine_text,
    modules_text,
    needrestart_text,
    networkd_text,
    networkmanager_text,
    offload_text,
    sysctl_text,
)
from .forwarding import forwarding_files, overridden_files
from .kernel_problems import kernel_problems
from .model import FAULTY_DRIVER, FORWARDING, OFFLOADS, Desired, Parameter
from .observed import Card, Observed
from .outer_host import is_shared, missing_settings
from .sysctl import at_least, dotted, effective, read_settings, same

RP_FILTER = "net/ipv4/conf/{}/rp_filter"
WITHOUT_RP_FILTER = ("lo", "veth", "docker", "br-", "ov-", NEW_VXLAN)
"""Interfaces of Docker and the loopback interface. They get the value of `default`, and carry no traffic between nodes."""
TIMER_ON = frozenset({"active", "enabled"})
NO_SYSTEMD = Problem("prune_days", "the timer needs systemd, which does not run on this host", "set it to 0 for this host")


def plan_host(desired: Desired, found: Observed) -> Plan[Observed]:
    """Return the plan from the current to the requested state. It has a problem if the kernel lacks a required feature."""
    if not desired.present:
        removals = [_change_file(found, path, None) for path in FILES if path in found.files]
        steps = (*_stop_timer(found), *removals)
        return Plan(found, _after(found, steps), steps)
    parameters = requested_parameters(desired, found)
    stop_timer = _stop_timer(found) if desired.prune_days == 0 else ()
    steps = (
        *_load_modules(desired, found),
        *_set_sysctls(parameters, found),
        *_disable_offloads(desired, found),
        *stop_timer,
        *_change_files(desired, found, parameters),
        *_start_timer(desired, found),
        *_unmanage(desired, found),
        *_delete_stale(found),
    )
    problems = (
        *kernel_problems(desired, parameters, found),
        *_overridden(_set_at_boot(parameters, found), found),
        *_missing_ethtool(desired, found),
    )
    if desired.prune_days and found.timer is None:
        problems += (NO_SYSTEMD,)
    warnings: tuple[str, ...] = (f"{NO_MEMORY_CGROUP}.",) if found.lacks_memory_cgroup else ()
    if found.outer:
        warnings += tuple(map(str, missing_settings(desired, found.outer, found.parameters)))
    return Plan(found, _after(found, steps), steps, problems, warnings, lost_at_boot(desired, found.blocks, found.loaded))


def requested_parameters(desired: Desired, found: Observed) -> tuple[Parameter, ...]:
    """Return the kernel parameters for this host."""
    rows = tuple(row for row in desired.parameters if row.key in found.parameters or not row.optional)
    if found.outer:
        rows = tuple(row for row in rows if not is_shared(row, found.outer, found.parameters))
    if desired.rp_filter is None:
        return rows
    value = str(desired.rp_filter)
    reason = "the kernel uses the higher value of all and the interface. Strict (1) drops packets that arrive on an unexpected interface"
    kept = {setting.key for setting in read_settings(SYSCTL_FILE, found.files.get(SYSCTL_FILE, ""))}
    keys = [RP_FILTER.format("all"), RP_FILTER.format("default")]
    prefix, suffix = RP_FILTER.split("{}")
    for key, current in sorted(found.parameters.items()):
        name = key[len(prefix) : -len(suffix)]
        if (
            key.startswith(prefix)
            and key not in keys
            and not name.startswith(WITHOUT_RP_FILTER)
            and (key in kept or int(current) > desired.rp_filter)
        ):
            keys.append(key)
    filters = [Parameter(key, value, reason) for key in keys if key not in desired.sysctls]
    return (*rows, *filters)


def fulfilled(row: Parameter, value: str | None) -> bool:
    """Return whether a value meets the requested one."""
    return value is not None and (at_least(row.value, value) if row.minimum else same(row.value, value))


def cards_without_offloads(desired: Desired, found: Observed) -> tuple[Card, ...]:
    """Return the network cards whose offloads must be off."""
    if desired.offload == "always":
        return found.cards
    return tuple(card for card in found.cards if card.driver == FAULTY_DRIVER) if desired.offload == "auto" else ()


def _load_modules(desired: Desired, found: Observed) -> tuple[Step, ...]:
    missing = [row for row in desired.modules(found.ipv6) if row.name in found.not_yet_loaded]
    if not missing:
        return ()
    names = tuple(row.name for row in missing)
    impact = "iptables then also filters the bridges of the outer host" if found.outer else ""
    call = LoadModules(names, by_request=not found.loadable.issuperset(names))
    return (Step("load", "kernel modules", f"load kernel modules {', '.join(names)}", call, impact),)


def _set_sysctls(parameters: tuple[Parameter, ...], found: Observed) -> tuple[Step, ...]:
    different = [row for row in parameters if not fulfilled(row, found.parameters.get(row.key))]
    if not different:
        return ()
    changes = [
        f"{dotted(row.key)} from {found.parameters[row.key]} to {row.value}"
        if row.key in found.parameters
        else f"{dotted(row.key)} to {row.value}"
        for row in different
    ]
    call = SetSysctls(tuple((row.key, row.value) for row in different))
    return (Step("set", "kernel parameters", f"set {', '.join(changes)}", call),)


def _disable_offloads(desired: Desired, found: Observed) -> tuple[Step, ...]:
    steps = []
    for card in cards_without_offloads(desired, found):
        names = tuple(name for name in OFFLOADS if card.offloads.get(name))
        if names:
            description = f"turn off {', '.join(names)} on {card.name} ({card.driver})"
            steps.append(Step("offload", card.name, description, DisableOffloads(card.name, names), "network traffic needs more CPU time"))
    return tuple(steps)


def _change_files(desired: Desired, found: Observed, parameters: tuple[Parameter, ...]) -> tuple[Step, ...]:
    """Return the steps for files that differ. If an option is not managed, its file stays."""
    requested: dict[str, str | None] = {
        MODULES_FILE: modules_text([row.name for row in desired.modules(found.ipv6) if row.name in found.loadable]),
        SYSCTL_FILE: sysctl_text(
            {row.key: (row.value, row.reason) for row in _set_at_boot(parameters, found) if not _higher_at_boot(row, found)}
        ),
    }
    if desired.unmanaged is not None:
        is_excluded: Callable[[str], bool] = lambda service: bool(desired.unmanaged and found.services.get(service))  # noqa: E731
        requested[NETWORKD_FILE] = networkd_text() if is_excluded(NETWORKD) else None
        requested[NETWORKMANAGER_FILE] = networkmanager_text() if is_excluded(NETWORKMANAGER) else None
    if desired.offload is not None:
        drivers = {card.driver: [name for name in OFFLOADS if name in card.offloads] for card in cards_without_offloads(desired, found)}
        drivers = {driver: names for driver, names in drivers.items() if names}
        requested[OFFLOAD_FILE] = offload_text(found.ethtool, drivers) if drivers else None
    if desired.prune_days is not None:
        requested.update(prune_files(desired.prune_days))
    requested.update(forwarding_files(found.settings))
    requested[NEEDRESTART_FILE] = needrestart_text() if found.needrestart else None
    requested[ENGINE_FILE] = engine_text() if found.processors == 1 else None
    return tuple(_change_file(found, path, text) for path, text in requested.items() if found.files.get(path) != text)


def _start_timer(desired: Desired, found: Observed) -> tuple[Step, ...]:
    """Return the steps that start the timer. A new age is a step of its own, too, since it changes what is removed."""
    days = desired.prune_days
    if not days or (found.timer == TIMER_ON and found.files.get(PRUNE_SERVICE_FILE) == prune_files(days)[PRUNE_SERVICE_FILE]):
        return ()
    impact = f"removes unused images of registries and build cache daily, if older than {days} day{'' if days == 1 else 's'}"
    impact += "; the journal names those that stay because no node could pull them again"
    return (Step("enable", PRUNE_TIMER, f"enable {PRUNE_TIMER}", SwitchTimer(True), impact),)


def _stop_timer(found: Observed) -> tuple[Step, ...]:
    return (Step("disable", PRUNE_TIMER, f"disable {PRUNE_TIMER}", SwitchTimer(False)),) if found.timer else ()


def _unmanage(desired: Desired, found: Observed) -> tuple[Step, ...]:
    """Return the steps that take interfaces from NetworkManager.

    The file applies only to new ones: NetworkManager stores in /run which it manages, also over its own restarts.
    """
    if not desired.unmanaged or not found.managed:
        return ()
    description = f"stop NetworkManager from managing {', '.join(found.managed)}"
    return (Step("unmanage", NETWORKMANAGER, description, Unmanage(found.managed)),)


def _delete_stale(found: Observed) -> tuple[Step, ...]:
    """Plan to delete leftover VXLAN interfaces.

    dockerd creates each on the host, and moves it to a namespace. It does not remove one that is still on the host.
    """
    if not found.stale:
        return ()
    description = (
        f"delete {', '.join(found.stale)}, left by an interrupted start of Docker "
        '(tasks fail with "error creating vxlan interface: file exists")'
    )
    return (Step("delete", "VXLAN interfaces", description, DeleteInterfaces(found.stale)),)


def _set_at_boot(parameters: tuple[Parameter, ...], found: Observed) -> tuple[Parameter, ...]:
    """Return the parameters for the file that is read at boot, before Docker starts."""
    return tuple(row for row in parameters if row != FORWARDING or not found.docker_forwards)


def _higher_at_boot(row: Parameter, found: Observed) -> bool:
    """Return whether another file sets a sufficient value at boot. This module's file is read later, and would lower a higher value."""
    setting = effective(row.key, found.settings)
    return row.minimum and setting is not None and fulfilled(row, setting.value)


DESCRIPTIONS = {
    MODULES_FILE: "load the kernel modules at boot",
    SYSCTL_FILE: "set the kernel parameters at boot",
    NETWORKD_FILE: "exclude Docker's interfaces from systemd-networkd, from its next start",
    NETWORKMANAGER_FILE: "exclude Docker's interfaces from NetworkManager",
    OFFLOAD_FILE: "turn off the offloads at boot",
    ENGINE_FILE: "start dockerd with GOMAXPROCS=2, from its next start, so that an unlocked manager has its networks",
    FORWARDING_DROP_IN: "override the files that turn forwarding off, after each start of Docker",
    FORWARDING_FILE: "keep forwarding on when the kernel parameters are reloaded",
    NEEDRESTART_FILE: "keep needrestart from restarting the units of this collection",
    PRUNE_SCRIPT: "keep the script that prunes images and build cache",
    PRUNE_SERVICE_FILE: "keep the service that prunes images and build cache",
    PRUNE_TIMER_FILE: "prune images and build cache daily",
}
UNITS = (ENGINE_FILE, FORWARDING_DROP_IN, PRUNE_SERVICE_FILE, PRUNE_TIMER_FILE)
RELOADED = {NETWORKMANAGER_FILE: NETWORKMANAGER, OFFLOAD_FILE: "udev", **dict.fromkeys(UNITS, "systemd")}
"""Not systemd-networkd: it would also configure the interfaces of the host again whose files have a new time, and netplan writes them again
at each `systemctl daemon-reload`. Addresses of other programs, such as keepalived, would be lost."""
ALWAYS_RUNNING = ("udev", "systemd")


def _change_file(found: Observed, path: str, text: str | None) -> Step:
    service = RELOADED.get(path, "")
    # a service that is not running reads its files when it starts
    reload = service if service in ALWAYS_RUNNING or found.services.get(service) == "active" else ""
    description = DESCRIPTIONS[path] if text is not None else f"no longer {DESCRIPTIONS[path]}"
    if path == FORWARDING_FILE and text is not None:
        description += f", despite {', '.join(overridden_files(found.settings))}"
    return Step("write" if text is not None else "remove", path, description, ChangeFile(path, text, reload))


def _overridden(parameters: tuple[Parameter, ...], found: Observed) -> tuple[Problem, ...]:
    """Return problems for parameters that a later file would overwrite at the next boot."""
    own_name = SYSCTL_FILE.rpartition("/")[2]
    later = [setting for setting in found.settings if setting.path.rpartition("/")[2] > own_name]
    problems = []
    for row in parameters:
        setting = next((other for other in reversed(later) if other.key == row.key and other.value is not None), None)
        if setting is not None and not fulfilled(row, setting.value):
            reason = f"{setting.path} would overwrite the value {row.value} with {setting.value} at boot ({row.reason})"
            fix = f"remove the parameter from that file, or rename the file so that it sorts before {own_name}"
            problems.append(Problem(dotted(row.key), reason, fix))
    return tuple(problems)


def _missing_ethtool(desired: Desired, found: Observed) -> tuple[Problem, ...]:
    cards = cards_without_offloads(desired, found)
    if not cards or found.ethtool:
        return ()
    return (
        Problem(cards[0].name, "ethtool is not installed, and the module needs it to turn off offloads", "install the package ethtool"),
    )


def _after(found: Observed, steps: tuple[Step, ...]) -> Observed:
    """Return the state after the steps."""
    loaded, parameters, files = set(found.loaded), dict(found.parameters), dict(found.files)
    off: dict[str, tuple[str, ...]] = {}
    managed, stale, timer = found.managed, found.stale, found.timer
    for step in steps:
        call: Any = step.call
        if isinstance(call, LoadModules):
            loaded.update(call.modules)
        elif isinstance(call, SetSysctls):
            parameters.update(call.values)
        elif isinstance(call, DisableOffloads):
            off[call.card] = call.offloads
        elif isinstance(call, Unmanage):
            managed = ()
        elif isinstance(call, DeleteInterfaces):
            stale = ()
        elif isinstance(call, SwitchTimer):
            timer = TIMER_ON if call.on else frozenset()
        elif call.text is None:
            files.pop(call.path, None)
        else:
            files[call.path] = call.text
    cards = tuple(
        replace(card, offloads={name: on and name not in off.get(card.name, ()) for name, on in card.offloads.items()})
        for card in found.cards
    )
    return replace(
        found, loaded=frozenset(loaded), parameters=parameters, files=files, managed=managed, cards=cards, stale=stale, timer=timer
    )
