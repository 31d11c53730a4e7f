# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The warnings of a run about allowed clients that are in a subnet of Docker."""

from collections.abc import Sequence

from ....module_utils._base.core.bridge_subnets import GWBRIDGE
from ....module_utils._base.core.wording import list_names
from ..._members.hidden_clients import HiddenClients, hidden_clients
from ..._model.run import Run
from ..host_role.bridges import requested_subnets
from ..services_role.ports import ports_of, requested_ports
from .limits import limits_for, requested_limits


def client_warnings(run: Run, hosts: Sequence[str]) -> list[str]:
    """Compare the limits of these hosts with the subnets and the ports that the run leaves."""
    limited = {host: limits for host in hosts if (limits := requested_limits(run.site[host]))}
    if not limited:
        return []
    manager = run.hosts.manager or run.host
    ingress = _planned(run, manager, "ingress", "ingress_network")
    ingress = ingress or run.info_of(manager).get("overlays", {}).get("_ingress_subnets", [])
    on_ingress = _ports_on_ingress(run, manager)
    if not run.own.is_whole:
        deployed = list(requested_ports(run.site[manager]).values())
        limited = {host: limits_for(limits, deployed) for host, limits in limited.items()}
    found: dict[HiddenClients, list[str]] = {}
    for host, limits in limited.items():
        for clients in hidden_clients(limits, _gwbridge(run, host), ingress, on_ingress):
            if not clients.is_summary:
                found.setdefault(clients, []).append(host)
    return [f"Port {clients.port} on {list_names(names)}: {clients.reason}. {clients.fix}." for clients, names in found.items()]


def _planned(run: Run, host: str, role: str, variable: str) -> list[str]:
    return requested_subnets(run.site[host], variable) if run.pending(role) else []


def _gwbridge(run: Run, host: str) -> list[str]:
    bridges = run.info_of(host).get("addresses", {}).get("networks", ())
    current = [subnet for bridge in bridges if bridge["name"] == GWBRIDGE for subnet in bridge["subnets"]]
    return _planned(run, host, "host", "host_gwbridge") or current


def _ports_on_ingress(run: Run, manager: str) -> set[tuple[int, str]]:
    info, own = run.info_of(manager), run.site[manager]
    uses_mesh: dict[tuple[int, str], bool] = {}
    for fixed in info.get("_service_ports", {}).values():
        keys = [(port["port"], port["protocol"]) for port in fixed]
        modes = [info["_published"].get(f"{number}/{protocol}") for number, protocol in keys]
        uses_mesh.update(dict.fromkeys(keys, "ingress" in modes))
    # for the role firewall alone, the templates of the services can still be undefined
    services = [*own.services_list, *own.stack_services] if run.pending("firewall", "services", "stacks") else []
    for service in services:
        ports = ports_of([service]).values()
        in_mesh = any(port.mode == "ingress" for port in ports)
        uses_mesh.update({(port.published, port.protocol): in_mesh for port in ports})
    return {key for key, uses in uses_mesh.items() if uses}
