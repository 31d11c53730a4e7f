# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A limit whose entry is deleted stays while its port is open, unless the inventory itself publishes this port."""

from collections.abc import Iterable, Sequence

from ....module_utils._base.core.table import Json
from ....module_utils._firewall.limits import ANY_CLIENT, kept_limits, named_ports, within, without
from ....module_utils._firewall.rules.model import Published, parse_published, range_text
from ....module_utils._services.spec.takeover import INVENTORY
from ..._inventory.gaps import ALL_PORTS
from ..._model.owners import variable_owner
from ..._model.removals import unread_limits
from ..._model.run import Run
from ..._model.variables import Variables
from ..services_role.ports import container_ports, ports_of
from .limits import inherited_limits, requested_limits
from .missed_ports import listed_containers, listed_services


def leaving_ports(run: Run, manager: str) -> list[Json]:
    """Return the ports of the swarm that keep their limits: the entry of their service does not have them, or was not read."""
    if not manager or not run.site[manager].source("firewall_published"):
        return []
    report = run.info_of(manager)
    published = report.get("_published", {})
    entries = {entry["name"]: entry for entry in listed_services(run.site[manager])} if published else {}
    listed: set[str] = set()
    unlisted: set[str] = set()
    for service, ports in report.get("_service_ports", {}).items():
        names = {f"{port['port']}/{port['protocol']}" for port in ports}
        own = names.intersection(ports_of([entries.get(service, {})]))
        listed |= own
        # in host mode, two services can have the same port
        unlisted |= names - own
    return [*unread_limits(run.site[manager]), *named_ports(name for name in published if name not in listed - unlisted)]


def with_kept_limits(run: Run, options: Json) -> Json:
    """Add to the options of the module firewall which ports keep their limits, and which are `opened` on purpose."""
    hosts = run.hosts
    options = _with_inherited(run, options)
    if "published" not in options:
        return options
    options = _with_hidden(run, options)
    # without a live manager, any port can be published
    leaving = hosts.leaving_ports if hosts.complete else [{"port": port, "protocol": protocol} for port, protocol in ALL_PORTS]
    names = {f"{port['port']}/{port['protocol']}" for port in leaving}
    of_swarm = [name for name in run.info_of(hosts.manager or run.host).get("_published", ()) if name not in names]
    options = {**options, "_site": {**options["_site"], "opened": [*of_swarm, *_of_containers(run)]}}
    return {**options, "_leaving": leaving} if leaving else options


def _of_containers(run: Run) -> list[str]:
    holders = (run.info.get("_listeners") or {}).get("containers", {})
    entries = {entry["name"]: entry for entry in listed_containers(run.own)} if holders else {}
    return [port for port, holder in holders.items() if port in container_ports([entries.get(holder, {})])]


def _with_inherited(run: Run, options: Json) -> Json:
    """Give a host that joins the limits that stay on the nodes."""
    manager = run.hosts.manager
    if not manager or run.info.get("membership", {}).get("node_id") or run.host not in run.site.groups.hosts:
        return options
    inherited = inherited_limits(run, manager, run.host)
    if run.site[manager].source("firewall_published"):
        inherited = kept_limits(inherited, run.hosts.leaving_ports)
    if not inherited:
        return options
    own = options["published"] if "published" in options else run.info.get("_limits") or ()
    return {**options, "published": [*own, *(limit.shown() for limit in without(inherited, parse_published(own)))]}


def _with_hidden(run: Run, options: Json) -> Json:
    """Keep the limits whose lines are still in the inventory, if the list of a play, a role or `-e` hides these lines."""
    in_force = run.info.get("_limits")
    if not in_force or not run.inventory or variable_owner(run, run.host, "firewall_published") == INVENTORY:
        return options
    written = requested_limits(Variables(run.inventory(run.host), run.own.template))
    hidden = without(within(parse_published(in_force), written), parse_published(options["published"]))
    return {**options, "published": [*options["published"], *(limit.shown() for limit in hidden)]}


def kept_by(run: Run, result: Json) -> Sequence[Published]:
    """Return the limits that the module firewall keeps for open ports. A file that was not read has its own message."""
    if any("place" in port for port in run.hosts.leaving_ports):
        return ()
    return parse_published(result.get("_kept_limits", ()))


def limit_names(results: Iterable[Json]) -> list[str]:
    """Return the limits without an entry that these runs of the module firewall keep."""
    limits = [limit for result in results for limit in parse_published(result.get("_kept_limits", ()))]
    return list(dict.fromkeys(f"the limit of {limit.subject}" for limit in limits))


def kept_message(limit: Published) -> str:
    """Return what a run says about a limit that stays without an entry."""
    entry = ANY_CLIENT.format(range_text(limit.ports), limit.protocol)
    return (
        f"Port {limit.subject}: its limit stays, because the port can still be open, and no entry publishes it. "
        f"The first run of the role firewall after it has closed removes the limit. To open the port, add {entry} to swarm_published."
    )
