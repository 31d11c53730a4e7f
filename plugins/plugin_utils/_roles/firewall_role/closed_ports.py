# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Warns before a service starts on a limited port that the firewall of a host closes. Later, the module firewall sees the listener."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from ....module_utils._base.core.table import Json
from ....module_utils._base.core.wording import list_names
from ..._model.partial_entries import partial_entries
from ..._model.run import Run
from ..entries import present
from ..services_role.ports import ports_of


def closed_port_warnings(run: Run, results: Mapping[str, Json]) -> list[str]:
    """Return the warnings for the `results` of the module firewall, by host."""
    hosts: dict[str, list[str]] = {}
    for host, result in results.items():
        for warning in host_warnings(run, result):
            hosts.setdefault(warning, []).append(host)
    return [f"{list_names(sorted(names))}: {warning}" for warning, names in hosts.items()]


def host_warnings(run: Run, result: Json) -> list[str]:
    """Return the warnings of one host about ports on which a service can listen itself, or through docker-proxy."""
    closed = result.get("_closed_ports")
    if not closed:
        return []
    services = _services(run)
    modes = dict(run.info_of(run.hosts.manager or run.host).get("_published", {}))
    modes.update({name: port.mode for name, port in ports_of(services).items()})
    uses_host_network = any(network["name"] == "host" for service in services for network in service.get("networks") or ())
    warnings = []
    for port in closed:
        mode = modes.get(f"{port['port']}/{port['protocol']}")
        has_proxy = mode == "host" and port["family"] == 6
        if has_proxy or (mode is None and uses_host_network):
            warnings.append(port["warning"])
    return warnings


def _services(run: Run) -> Sequence[Json]:
    own = run.site[run.hosts.manager or run.host]
    # for the role firewall, the other options can still be undefined
    entries = partial_entries(own, "services_list", ("name", "state", "publish", "networks")).value or ()
    return present([*entries, *own.stack_services])
