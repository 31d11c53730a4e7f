# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Applies the plan of the module `host`."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from ..._base.core.commands import Command, RemoveFile, WriteFile, failed
from ..._base.core.context import HostContext
from ..._base.core.errors import CommandFailed
from ..._base.core.plan import Plan, Step
from ..._base.core.work import Reconciliation
from ..._base.system.host import Host
from .calls import ChangeFile, DeleteInterfaces, DisableOffloads, LoadModules, SetSysctls, SwitchTimer, Unmanage
from .files import ENGINE_FILE, FORWARDING_DROP_IN, FORWARDING_FILE, NETWORKMANAGER, PRUNE_TIMER, ethtool_arguments
from .forwarding import RELABEL
from .model import OPTIONS, parse_host
from .observed import Observed
from .outer_host import missing_modules
from .plan import plan_host
from .read import CARDS, has_bridge_filter, observe_host, with_docker
from .read_features import request_module
from .sysctl import dotted

RELOAD = {
    "udev": Command(("udevadm", "control", "--reload")),
    "systemd": Command(("systemctl", "daemon-reload")),
    NETWORKMANAGER: Command(("systemctl", "reload", NETWORKMANAGER)),
}
TIMER_STAMP = f"/var/lib/systemd/timers/stamp-{PRUNE_TIMER}"
NO_SUCH_DEVICE = 10
"""The exit status of nmcli(1) if the device does not exist."""


class HostWork(Reconciliation[Observed]):
    """Configures the kernel and the network services of the host for a swarm, now and at boot."""

    deadline = 20.0

    def __init__(self, options: Mapping[str, Any], host: Host, checking: bool = False) -> None:
        """Parse the options of the module. Raises SwarmError if one is not valid."""
        self._host = host
        self._desired = parse_host(options)
        self._reloads_later = HostContext.of(options).reloads_later
        self._supported: frozenset[str] = frozenset()
        # in a real run, Docker is installed first
        self._with_docker = with_docker(host) if checking else ()

    def read(self) -> Observed:
        found = observe_host(self._host, self._desired, self._supported)
        self._supported = frozenset(name for name, error in found.features.items() if error is None)
        return replace(found, with_docker=self._with_docker)

    def plan(self, found: Observed) -> Plan[Observed]:
        return plan_host(self._desired, found)

    def apply(self, step: Step) -> None:
        """Apply one step. Raises CommandFailed."""
        if isinstance(step.call, Unmanage):
            self._unmanage(step.call)
            return
        if isinstance(step.call, DeleteInterfaces):
            self._delete(step.call)
            return
        if isinstance(step.call, LoadModules) and step.call.by_request:
            self._request(step.call)
            return
        is_deferred = self._reloads_later and step.item == ENGINE_FILE
        for action in actions(replace(step.call, reload="") if is_deferred else step.call):
            if isinstance(action, Command):
                self._host.output(action)
            elif isinstance(action, WriteFile):
                self._write(action)
            else:
                self._host.remove(action)

    def _request(self, call: LoadModules) -> None:
        for name in call.modules:
            request_module(name)
        if not has_bridge_filter(self._host):
            raise CommandFailed(str(missing_modules((), lacks_bridge_filter=True)[0]))

    def _write(self, action: WriteFile) -> None:
        self._host.write(action)
        # an earlier drop-in can have written the override without its label
        if action.path in (FORWARDING_FILE, FORWARDING_DROP_IN) and self._host.has(RELABEL[0]):
            self._host.output(Command(RELABEL))

    def _unmanage(self, call: Unmanage) -> None:
        for name in call.interfaces:
            command = Command(("nmcli", "device", "set", name, "managed", "no"))
            done = self._host.run(command)
            # a veth interface disappears with its container
            if done.status not in (0, NO_SUCH_DEVICE):
                raise failed(command, done)

    def _delete(self, call: DeleteInterfaces) -> None:
        for name in call.interfaces:
            command = Command(("ip", "link", "delete", name))
            done = self._host.run(command)
            if done.status and self._host.exists(f"{CARDS}/{name}"):
                raise failed(command, done)

    def show(self, state: Observed) -> Mapping[str, Any]:
        """Return everything that a plan can change: modules, parameters, files, interfaces and offloads."""
        shown: dict[str, Any] = {path: text.splitlines() for path, text in state.files.items()}
        if not self._desired.present:
            return shown
        shown["kernel modules"] = sorted(state.loaded & {row.name for row in self._desired.modules(state.ipv6)})
        if self._desired.unmanaged and state.services.get(NETWORKMANAGER):
            shown["managed by NetworkManager"] = list(state.managed)
        if state.stale:
            shown["stale VXLAN interfaces"] = list(state.stale)
        shown["kernel parameters"] = {dotted(key): value for key, value in sorted(state.parameters.items())}
        for card in state.cards:
            if card.offloads:
                shown[f"offloads of {card.name}"] = dict(card.offloads)
        return shown

    def results(self, state: Observed) -> Mapping[str, Any]:
        """Return the kernel with its features, modules and parameters, and the files of this module."""
        requested = self._desired.modules(state.ipv6) if self._desired.present else ()
        features = []
        for feature in self._desired.features:
            error = state.features[feature.name]
            message = error.message if error else ""
            features.append({"name": feature.name, "description": feature.description, "supported": error is None, "error": message})
        return {
            "kernel": state.release,
            "features": features,
            "modules": [row.name for row in requested if row.name in state.loadable],
            "sysctls": {dotted(key): value for key, value in sorted(state.parameters.items())},
            "files": sorted(state.files),
        }


def actions(call: Any) -> tuple[Command | WriteFile | RemoveFile, ...]:
    """Return the commands and file changes of a step."""
    if isinstance(call, LoadModules):
        return (Command(("modprobe", "--all", *call.modules)),)
    if isinstance(call, SetSysctls):
        # with slashes, since an interface in a key can contain a dot (eth0.100)
        return (Command(("sysctl", "-q", "-w", *(f"{key}={value}" for key, value in call.values))),)
    if isinstance(call, DisableOffloads):
        return (Command(("ethtool", "-K", call.card, *ethtool_arguments(call.offloads).split())),)
    if isinstance(call, SwitchTimer):
        command = Command(tuple(str(call).split()))
        return (command,) if call.on else (command, RemoveFile(TIMER_STAMP))
    return _file_actions(call)


def _file_actions(call: ChangeFile) -> tuple[Command | WriteFile | RemoveFile, ...]:
    change = RemoveFile(call.path) if call.text is None else WriteFile(call.path, call.text)
    return (change, RELOAD[call.reload]) if call.reload else (change,)


def build(module: Any) -> HostWork:
    """Create the object that reads, plans and changes the kernel settings of this host."""
    return HostWork(module.params, Host(), module.check_mode)


def options() -> dict[str, Any]:
    """Return the argument spec of the module."""
    return OPTIONS
