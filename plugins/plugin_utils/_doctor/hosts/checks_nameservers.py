# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks of the nameservers to which the Engine of each host forwards the queries of its containers."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from ....module_utils._diagnosis.evidence.cluster import DEFAULT_ROUTE, Cluster, HostState
from ..findings.cases import NAMES, Case
from ..findings.directory import Directory
from ..findings.model import HINT, Finding, Note, listed

STUB = "127.0.0.53"
"""systemd-resolved answers there also while its own nameservers do not."""


def check_nameservers(cluster: Cluster) -> Iterator[Case]:
    """Report hosts and containers without any nameserver that answers."""
    silent = _silent_routers(cluster)
    groups: dict[tuple[str, str, str, str], list[str]] = {}
    for host in cluster.active:
        errors: Mapping[str, str] = host.evidence.get("nameservers") or {}
        for servers, cause, impact, fix in _sources(host):
            if servers and all(errors.get(server) for server in servers) and not silent.issuperset(servers):
                seen = ", ".join(f"{server} ({errors[server]})" for server in servers)
                groups.setdefault((seen, cause, impact, fix), []).append(host.name)
                break
    for (seen, cause, impact, fix), hosts in groups.items():
        where, seen = hosts[0] if len(hosts) == 1 else "swarm", f"no nameserver answers on {listed(hosts)}: {seen}"
        yield Case(Finding("F119", where, "nameservers", seen, "at least one answers", cause, impact, fix), NAMES, frozenset(hosts))


def _sources(host: HostState) -> Iterator[tuple[Sequence[str], str, str, str]]:
    """Yield each list of nameservers that a host uses, with the cause, the impact and the fix if none of them answers."""
    impact = "containers resolve only the names of services"
    fix = "Start the nameserver, open 53/udp to it, or correct {}. Containers get new nameservers when they restart"
    cause = "{} lists only nameservers that do not answer this host"
    own, configured = _own(host), (host.evidence.get("settings") or {}).get("dns") or ()
    file = "/etc/resolv.conf"
    yield own, cause.format(file), "the host pulls no images by name" + ("" if configured else f", and {impact}"), fix.format(file)
    yield configured, cause.format("`dns` in /etc/docker/daemon.json"), impact, fix.format("`dns` in engine_daemon")
    for container in host.evidence["containers"]:
        name = container["service"] or container["name"]
        fix = f"Run `docker service update --force {name}`" if container["service"] else f"Run `docker restart {name}`"
        yield container.get("inherited") or (), f"{name} still uses the nameservers that the host had at its start", impact, fix


def _own(host: HostState) -> list[str]:
    servers = [server for server in (host.evidence.get("addresses") or {}).get("nameservers") or () if server != STUB]
    return servers or ([STUB] if STUB in (host.evidence.get("nameservers") or {}) else [])


def _silent_routers(cluster: Cluster) -> set[str]:
    """Return routers that answer the queries of no host.

    In an isolated network, hosts have their router as the nameserver, and need none.
    """
    answering = {server for host in cluster.active for server, error in (host.evidence.get("nameservers") or {}).items() if not error}
    return {host.kernel["routes"].get(DEFAULT_ROUTE, "") for host in cluster.active} - answering


def nameserver_hints(cluster: Cluster) -> Iterator[Note]:
    """Report nameservers that do not answer, where that is no finding: another one answers, or containers ask a router that does not."""
    silent = _silent_routers(cluster)
    directory = Directory(cluster)
    groups: dict[str, list[str]] = {}
    for host in cluster.active:
        servers, errors = _own(host), host.evidence.get("nameservers") or {}
        dead = [server for server in servers if errors.get(server)]
        if dead and dead != servers:
            groups.setdefault(f"{', '.join(dead)} does not answer, so names can resolve slowly", []).append(host.name)
        elif dead and silent.issuperset(dead) and not all(map(directory.is_internal, host.evidence.get("failed_lookups") or ())):
            text = f"containers ask for names outside of the swarm, but the router {', '.join(dead)} answers no host"
            groups.setdefault(text, []).append(host.name)
    yield from (Note(HINT, listed(hosts), "nameservers", text) for text, hosts in groups.items())
