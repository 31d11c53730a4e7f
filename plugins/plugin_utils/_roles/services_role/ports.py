# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The ports that the inventory publishes, compared with what the hosts have reported before the run."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import asdict, replace
from typing import Any

from ....module_utils._base.core.docker_names import PORT_HOLDERS
from ....module_utils._base.core.item import grouped
from ....module_utils._base.core.table import Json, Unfit
from ....module_utils._services.spec.listeners import Listeners
from ....module_utils._services.spec.ports import Port, parse_ports
from ..._model.run import Run
from ..._model.variables import Variables
from ..._runtime.records import effects_of
from ..entries import present

PUBLISHING = ("services", "stacks", "containers", "stack_containers")


def requested_ports(own: Variables) -> dict[str, Port]:
    """Return the fixed ports of all services and stacks, by names such as "80/tcp"."""
    return ports_of(requested_services(own))


def requested_services(own: Variables) -> list[Json]:
    return [*own.services_list, *own.stack_services]


def ports_of(services: Sequence[Json]) -> dict[str, Port]:
    """Return the same for these entries."""
    ports: list[Port] = []
    for service in present(services):
        # the plan of the services reports a port that is not valid
        with suppress(Unfit, KeyError):
            ports += parse_ports(service.get("publish") or ())
    return {f"{port.published}/{port.protocol}": port for port in ports if port.published}


def container_ports(containers: Sequence[Json]) -> dict[str, Port]:
    """Return the fixed ports of standalone containers that other hosts can reach."""
    entries = []
    for container in containers:
        reachable = [port for port in container.get("publish") or () if not _is_local(str(port.get("host_ip")))]
        entries.append({**container, "publish": reachable})
    return ports_of(entries)


def _is_local(address: str) -> bool:
    return address == "::1" or address.startswith("127.")


def swarm_ports(info: Mapping[str, Any]) -> dict[str, Port]:
    """Return the ports of the swarm in the report of a manager. A port in host mode opens wherever its task starts."""
    publish = []
    for name in info.get("_published", ()):
        number, _slash, protocol = name.partition("/")
        if number.isdigit():
            publish.append({"published_port": number, "target_port": number, "protocol": protocol})
    return ports_of([{"publish": publish}])


def listening_ports(info: Mapping[str, Any]) -> Collection[str]:
    """Return the ports in use on a host. Docker listens on each one that it publishes."""
    programs: Mapping[str, str] = info.get("_listeners", {}).get("programs", {})
    return programs


def planned_ports(plans: Iterable[Json], side: str) -> dict[str, Port]:
    """Return the fixed ports of the services and containers that these plans change, "before" or "after" the run."""
    effects = effects_of(plan for plan in plans if plan.get("phase") in PUBLISHING)
    changed = effects.before if side == "before" else effects.after
    return container_ports([dict(entry) for entry in (*changed.services, *changed.containers)])


def new_ports(own: Variables, info: Mapping[str, Any]) -> list[Port]:
    """Return the requested ports that the swarm does not publish yet. `info` is the report of its manager."""
    published = info.get("_published", {})
    return [port for name, port in requested_ports(own).items() if published.get(name) != port.mode]


def wants_taken_port(run: Run) -> bool:
    """Return whether a new port was in use when the hosts were read."""
    if not run.live_manager:
        return False
    new = new_ports(run.site[run.live_manager], run.info_of(run.live_manager))
    names = {f"{port.published}/{port.protocol}" for port in new}
    hosts = [listeners_of(run, name) for name in run.active]
    return any(names.intersection([*host.programs, *host.loopback]) for host in hosts)


def listeners_option(run: Run) -> Json:
    """Return the option of the modules services and stacks that has what listens on each host."""
    if not any("_listeners" in run.info_of(name) for name in run.names):
        return {}
    return {"_listeners": [asdict(listeners_of(run, name)) for name in run.names]}


def listeners_of(run: Run, name: str) -> Listeners:
    """Return what listens on a host when the run deploys its services."""
    info = run.info_of(name)
    membership = info.get("membership", {})
    found = info.get("_listeners") or {"ssh": [f"{run.site[name].text('ansible_port') or 22}/tcp"], "unread": True}
    if run.own_play and run.live_manager:
        # Docker listens on the ports of services, and an earlier role can have removed one since the hosts were read
        published = run.info_of(run.live_manager).get("_published", {})
        programs = {
            port: program for port, program in found.get("programs", {}).items() if port not in published or program not in PORT_HOLDERS
        }
        found = {**found, "programs": programs, "outdated": name not in run.active}
    manager = name in run.site.groups.managers or membership.get("role") == "manager"
    # in the plan, a host that joins has its name in place of an ID
    host = Listeners(name, membership.get("node_id") or name, manager, run.hosts.data_path_port, **found)
    backend = run.site[name].engine_daemon.get("firewall-backend") if run.pending("engine") else None
    if backend:
        host = replace(host, nftables=backend == "nftables")
    if host.nftables:
        is_allowed = run.own.value("engine_allow_incompatible") or run.site[name].value("engine_allow_equal_ports")
        host = replace(host, refuses=not is_allowed)
    if host.containers and run.applies("containers") and name in run.active:
        return _after_containers(host, run.site[name].containers_list)
    return host


def _after_containers(host: Listeners, entries: Sequence[Json]) -> Listeners:
    """Leave out the ports that standalone containers release. `site` changes them before the services."""
    released = set()
    held = grouped((container, port) for port, container in host.containers.items())
    for entry in entries:
        own = set(held.get(entry["name"], ()))
        if entry.get("state") == "absent" or entry.get("running") is False:
            released |= own
        elif entry.get("publish") is not None:
            released |= own - ports_of([entry]).keys()
    return replace(
        host,
        programs={port: program for port, program in host.programs.items() if port not in released},
        loopback=[port for port in host.loopback if port not in released],
        containers={port: container for port, container in host.containers.items() if port not in released},
    )
