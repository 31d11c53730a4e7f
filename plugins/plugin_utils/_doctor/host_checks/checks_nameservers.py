# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks of the names outside of the swarm: for each host, and for each distinct resolv.conf of its containers."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import takewhile

from ....module_utils._base.core.table import Document
from ....module_utils._diagnosis.evidence.cluster import DEFAULT_ROUTE, Cluster, HostState
from ....module_utils._diagnosis.evidence.resolvers import Resolver, Server
from ..findings.cases import NAMES, Case
from ..findings.directory import Directory
from ..findings.model import HINT, Finding, Note, host_of, listed
from .nameserver_fixes import Remedy, Resolvers, commands_of, for_search, for_servers, works

RECENT_SECONDS = 600.0
NO_NAMES = "names outside of the swarm do not resolve"


@dataclass(frozen=True)
class _Failure:
    """What fails for a resolver of a host. Unless it `is_certain`, it can be intended or harmless, and is a hint."""

    host: HostState
    resolver: Resolver
    seen: str
    impact: str
    remedy: Remedy
    is_certain: bool = True


def check_nameservers(cluster: Cluster) -> Iterator[Case]:
    """Return one case for each cause, with all hosts and services that it affects."""
    for failures in _by_cause(cluster):
        if any(failure.is_certain for failure in failures):
            hosts = frozenset(failure.host.name for failure in failures)
            yield Case(_finding(cluster, failures), NAMES, hosts)


def nameserver_hints(cluster: Cluster) -> Iterator[Note]:
    """Report the failures that are no findings."""
    for failures in _by_cause(cluster):
        if not any(failure.is_certain for failure in failures):
            finding = _finding(cluster, failures)
            hosts = _distinct(failure.host.name for failure in failures)
            text = f"{finding.seen}, so {finding.impact}. Cause: {finding.cause}. {finding.fix}"
            yield Note(HINT, listed(hosts), finding.subject, text, is_failure=True, commands=finding.commands)


def _by_cause(cluster: Cluster) -> Iterable[list[_Failure]]:
    judge = _Judge(cluster)
    groups: dict[Remedy, list[_Failure]] = {}
    for here in judge.everywhere:
        for resolver in _resolvers(here):
            for failure in (*judge.servers(here, resolver), *_shadowed(here, resolver)):
                groups.setdefault(replace(failure.remedy, replaces_tasks=False), []).append(failure)
    return groups.values()


def _resolvers(here: Resolvers) -> Iterator[Resolver]:
    yield here.own
    yield from here.groups
    # Engines before 26 do not show the servers of containers, and a host can be empty
    if here.configured and not here.groups:
        known = {server.address: server for server in (*here.own.servers, *here.others)}
        yield Resolver([known[address] for address in here.configured], overrides=("nameservers",))


class _Judge:
    """Judges the answers to a resolver by those that the others get."""

    def __init__(self, cluster: Cluster) -> None:
        self.everywhere = [Resolvers(host) for host in cluster.active if host.evidence.get("resolvers")]
        self._directory = Directory(cluster)
        self._working = {address for here in self.everywhere for address in here.working}
        # in an isolated network, hosts have their router as the nameserver, and need none
        self._silent_routers = {host.kernel["routes"].get(DEFAULT_ROUTE) for host in cluster.active} - self._working

    def servers(self, here: Resolvers, resolver: Resolver) -> Iterator[_Failure]:
        def failure(bad: Sequence[Server], seen: str, impact: str, is_certain: bool) -> _Failure:
            return _Failure(here.host, resolver, seen, impact, for_servers(here, resolver, bad, self.everywhere), is_certain)

        servers = here.asked(resolver)
        # Docker asks them in their order, and takes the first answer, also "no such name"
        bad = list(takewhile(lambda server: not works(server), servers))
        errors = ", ".join(f"{server.address} ({server.error or server.refusal})" for server in bad)
        is_needed = self._asks_in_vain(here.host, resolver)
        if len(bad) == len(servers):
            seen = f"no nameserver answers: {errors}" if bad else "there is no nameserver"
            if not self._is_isolated(here, resolver):
                # a server can be meant for its own zone only
                is_limited = any(server.refusal for server in bad) and ("nameservers" in resolver.overrides or not self._working)
                yield failure(bad, seen, NO_NAMES, is_needed or not (is_limited or resolver.is_default))
            elif is_needed:
                yield failure(bad, seen, NO_NAMES, is_certain=False)
            return
        first = servers[len(bad)]
        for other in (*servers, *here.own.servers):
            names = [name for name in first.unknown if name in other.resolved]
            if names and resolver.containers:
                seen = f"{first.address} has no address for {listed(names)}, unlike {other.address}"
                # the own server of a service can be a filter
                is_filter = "nameservers" in resolver.overrides and other not in servers and first.address not in here.configured
                yield failure([*bad, first], seen, "these names do not resolve", not is_filter)
                return
        if any(server.error for server in bad):
            is_slow = is_needed and any(server.timed_out for server in bad)
            yield failure(bad, f"the first nameserver does not answer: {errors}", "each lookup can take seconds", is_slow)

    def _is_isolated(self, here: Resolvers, resolver: Resolver) -> bool:
        """Return whether a resolver without a working server is probably meant to have none."""
        addresses = [server.address for server in here.asked(resolver)]
        if not addresses:
            return not self._working
        return self._silent_routers.issuperset(addresses) and not here.working

    def _asks_in_vain(self, host: HostState, resolver: Resolver) -> bool:
        """Return whether the containers ask for names outside of the swarm, and a query has failed."""
        logged = host.evidence.get("failed_lookups") or {}
        # the journal does not say which container has asked
        names = [name for name, time in logged.items() if host.evidence["clock"] - time < RECENT_SECONDS]
        names += [name for task in host.activities if task.container in resolver.containers for name in task.failed_names]
        return not all(map(self._directory.is_internal, names))


def _shadowed(here: Resolvers, resolver: Resolver) -> Iterator[_Failure]:
    """Report a search domain that answers in place of the services."""
    first = next(filter(works, resolver.servers), None)
    if first and first.wildcards and resolver.containers:
        seen = f"{first.address} has an address for every name in the search domain {listed(first.wildcards)}"
        yield _Failure(here.host, resolver, seen, "the names of services lead to this address", for_search(here, resolver))


def _finding(cluster: Cluster, failures: Sequence[_Failure]) -> Finding:
    containers: dict[str, list[Document]] = {}
    for failure in failures:
        own = [container for container in failure.host.evidence["containers"] if container["id"] in failure.resolver.containers]
        containers.setdefault(failure.host.name, []).extend(own)
    users = sorted({container["service"] or container["name"] for own in containers.values() for container in own})
    if any(not failure.resolver.containers and not failure.resolver.overrides for failure in failures):
        users.append("the host itself")
    remedy = replace(failures[0].remedy, replaces_tasks=any(failure.remedy.replaces_tasks for failure in failures))
    hosts = list(containers)
    return Finding(
        id="F119",
        host=host_of(hosts),
        subject="nameservers",
        seen=f"for {', '.join(users) or 'containers'} on {listed(hosts)}, " + "; ".join(_distinct(failure.seen for failure in failures)),
        expected="",
        cause=remedy.cause,
        impact="; ".join(_distinct(failure.impact for failure in failures)),
        fix=remedy.fix,
        commands=commands_of(cluster, remedy, containers),
    )


def _distinct(texts: Iterable[str]) -> list[str]:
    return list(dict.fromkeys(texts))
