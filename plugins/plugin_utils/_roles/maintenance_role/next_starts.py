# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Whether Docker works again on the hosts on which an operation stops it, by what they have reported before the first change."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from typing import Any

from ....module_utils._hosts.daemon.local_registries import RegistryTrust
from ....module_utils._hosts.daemon.series import series
from ....module_utils._hosts.daemon.zones import Zones
from ....module_utils._services.spec.listeners import Listeners
from ..._members.newer_engines import NextEngine
from ..._model.run import Run
from ..._results.operations import MAINTENANCE_FOUND


def host_report(run: Run, host: str) -> Mapping[str, Any]:
    """Return what the module _maintenance_host has read."""
    return run.site[host].result(MAINTENANCE_FOUND)


def zone_problems(run: Run, hosts: Iterable[str], starts: Collection[str]) -> list[str]:
    """Return the problems of the hosts on which firewalld would keep Docker from one of these starts."""
    zones = {host: Zones(**host_report(run, host).get("_zones", {})) for host in hosts}
    return [f"{host}: {problem}" for host, own in zones.items() for problem in own.problems(starts)]


def changing_engines(run: Run, hosts: Iterable[str], versions: Mapping[str, str]) -> list[NextEngine]:
    """Return the hosts that start another series of the Engine: one of the new `versions`, or one that is already installed."""
    engines = []
    for host in hosts:
        found = host_report(run, host)
        old = run.info_of(host)["membership"].get("engine_version", "")
        new = versions.get(host) or found.get("_installed_version") or old
        if series(new) != series(old):
            listeners = Listeners(host, **found.get("_listeners", {}))
            engines.append(NextEngine(listeners, old, new, RegistryTrust(**found.get("_trust", {}))))
    return engines
