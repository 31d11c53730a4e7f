# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Where a setting for DNS that fails comes from, and what corrects it there."""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property
from ipaddress import ip_address

from ....module_utils._base.core.table import Document
from ....module_utils._base.core.values import overlap
from ....module_utils._diagnosis.evidence.cluster import DEFAULT_ROUTE, Cluster, HostState
from ....module_utils._diagnosis.evidence.resolvers import Resolver, Server, read_resolver
from ....module_utils._diagnosis.flows.routes import MAIN, TableEntry
from ..findings.model import Arguments, Command, listed, run_on, run_playbook
from ..findings.restarts import without_setting
from .checks_ways import PERMANENTLY, bypass

FILE = "/etc/resolv.conf"
STUB = "127.0.0.53"
"""systemd-resolved answers there also while its own nameservers do not."""
RESOLVED = "systemd-resolved"
AT_THE_SOURCE = "If a program writes these settings, such as a DHCP client, correct them there too"
IN_THE_DEFINITION = "Correct `dns` in their definition too, or the next deploy reverts this"
REPLACE_TASKS = "Replace the tasks. New ones get the current settings of their host"


@dataclass(frozen=True)
class Remedy:
    """A cause with its fix. The hosts with the same one share a finding."""

    cause: str
    fix: str
    on_host: tuple[Arguments, ...] = ()
    replaces_tasks: bool = False
    update: Arguments = ()
    """The options of `docker service update`."""
    daemon_key: str = ""
    """The setting to remove from daemon.json."""


class Resolvers:
    """The resolvers of a host and of its containers."""

    def __init__(self, host: HostState) -> None:
        self.host = host
        self.found: Document = host.evidence["resolvers"]
        self.own = read_resolver(self.found["own"])
        self.groups = [read_resolver(group) for group in self.found["groups"]]
        self.configured: Sequence[str] = (host.evidence.get("settings") or {}).get("dns") or ()
        self.others = read_resolver(self.found["others"]).servers
        self.behind_stub = [server for server in self.others if server.address not in self.configured]

    def asked(self, resolver: Resolver) -> Sequence[Server]:
        """Return the servers that must know the names: for the stub of systemd-resolved, those that it asks."""
        if resolver.addresses == [STUB] and not resolver.servers[0].error:
            return self.behind_stub or resolver.servers
        return resolver.servers

    @cached_property
    def working(self) -> list[str]:
        """The servers of the host that answer it."""
        return [server.address for server in self.asked(self.own) if works(server)]

    def is_current(self, resolver: Resolver) -> bool:
        """Return whether a resolver has the servers of the host. Docker can replace the stub by those behind it."""
        return resolver.addresses == self.own.addresses or resolver.addresses == [server.address for server in self.asked(self.own)]


def works(server: Server) -> bool:
    """Return whether a server answers, and does not refuse."""
    return not server.error and not server.refusal


def for_servers(here: Resolvers, resolver: Resolver, bad: Sequence[Server], everywhere: Sequence[Resolvers]) -> Remedy:
    """Return the remedy for a resolver whose `bad` servers fail."""
    if resolver.is_default and here.working:
        cause = "containers on the default bridge cannot use a nameserver on the loopback interface, so Docker gives them public ones"
        return Remedy(cause, "Connect them to a network of their own, or set `dns` in engine_daemon")
    if hidden := next(_overlaps(here, resolver, bad), None):
        return hidden
    is_inherited = "nameservers" not in resolver.overrides
    if is_inherited and bad and all(not works(server) and server.address in here.working for server in bad):
        return Remedy("the nameservers answer the host, but not its containers", "Allow 53/udp from the subnet of docker_gwbridge to them")
    if is_inherited and not here.is_current(resolver):
        if not here.working:
            remedy = for_servers(here, here.own, here.asked(here.own), everywhere)
            return Remedy(remedy.cause, remedy.fix, remedy.on_host, replaces_tasks=bool(remedy.on_host))
        return Remedy("the containers still use the nameservers that their host had at their start", REPLACE_TASKS, replaces_tasks=True)
    revived = next((remedy for server in bad for remedy in _revivals(here, server, everywhere)), None)
    if revived:
        return revived
    return _of_host(here, bad, everywhere) if is_inherited else _of_override(here, resolver, bad)


def _overlaps(here: Resolvers, resolver: Resolver, bad: Sequence[Server]) -> Iterator[Remedy]:
    """Yield the overlay networks of the containers that hide a server. One that refuses the query has got it."""
    names = {name for each in here.host.evidence["containers"] if each["id"] in resolver.containers for name in each["networks"]}
    for name, network in here.host.overlay_networks:
        for server in bad:
            subnets = [subnet for subnet in network["subnets"] if _is_remote(server.address) and overlap(server.address, subnet)]
            is_lost = server.error and "refused" not in server.error and not server.from_host
            if name in names and subnets and is_lost:
                cause = f"{server.address} is in the subnet {subnets[0]} of network {name}, so the queries do not leave this network"
                yield Remedy(cause, "If the nameserver is outside of the swarm, give the network another subnet")


def _revivals(here: Resolvers, server: Server, everywhere: Sequence[Resolvers]) -> Iterator[Remedy]:
    """Yield what makes the server itself answer again, so that no task must be replaced."""
    address = server.address
    if not server.error or (_is_loopback(address) and not server.from_host):
        return
    addresses = here.host.evidence.get("addresses") or {}
    if not server.timed_out and (_is_loopback(address) or address in addresses.get("addresses", ())):
        for unit in here.found["stopped_units"]:
            if (unit == RESOLVED) == (address == STUB):
                cause = f"{address} is the host itself, and its {unit}.service does not run"
                yield Remedy(cause, "Start the nameserver", (("systemctl", "enable", "--now", unit),))
    if address not in here.found["routes"]:
        return
    route = TableEntry(**here.found["routes"][address])
    cause, fix = f"the queries to {address} take the route `{route.text}`", f"Correct the route. {PERMANENTLY}"
    answers_others = any(address in other.working for other in everywhere) and address not in here.working
    if route.rejects or (route.table != MAIN and answers_others):
        yield Remedy(cause, fix, (bypass(route, address),))
    gateway = here.host.kernel["routes"].get(DEFAULT_ROUTE)
    if not gateway:
        return
    by_gateway = (("ip", "route", "replace", address, "via", gateway),)
    for network in addresses.get("networks", ()):
        if network["interface"] == route.interface and (answers_others or address in here.own.addresses):
            cause = f"{address} is in the subnet {route.subnet} of network {network['name']}, so the queries do not leave the host"
            yield Remedy(
                cause, "Add a route to the nameserver. It lasts until the next boot, so give the network another subnet", by_gateway
            )
    if answers_others and route.gateway != gateway and (route.gateway or route.interface != here.host.interface):
        yield Remedy(cause, fix, by_gateway)


def _of_host(here: Resolvers, bad: Sequence[Server], everywhere: Sequence[Resolvers]) -> Remedy:
    failing = [server.address for server in bad]
    is_behind_stub = here.asked(here.own) is not here.own.servers
    source = RESOLVED if is_behind_stub else FILE
    cause = f"{source} of the host has {listed(failing) or 'no nameserver'}"
    if not here.found["is_file"]:
        cause = f"{FILE} is missing, or is a link to a missing file"
    served = [other.host.name for other in everywhere if other is not here and set(failing).intersection(other.working)]
    if served and not here.working and not any(map(_is_loopback, failing)):
        cause += f". It answers {listed(served)}, so a firewall or its own access list excludes this host"
    better = _better_server(here, failing, everywhere)
    if not better:
        return Remedy(cause, f"Start the nameserver, open 53/udp to it, or correct {source}. Tasks get new nameservers when they restart")
    fix = f"Repair the nameserver, or use {better}, which answers. {AT_THE_SOURCE}" if bad else f"Use {better}. {AT_THE_SOURCE}"
    if is_behind_stub:
        route = here.found["routes"].get(failing[0]) or {}
        return Remedy(cause, fix, (("resolvectl", "dns", route.get("interface") or here.host.interface, better),))
    commands: list[Arguments] = []
    if not here.found["is_file"]:
        commands.append(("rm", "-f", FILE))
    if bad:
        # the old servers stay as a fallback, but only the first three count
        commands.append(_edit(f"1i nameserver {better}"))
    else:
        commands.append(("sh", "-c", f'printf "\\nnameserver {better}\\n" >> {FILE}'))
    return Remedy(cause, fix, tuple(commands), replaces_tasks=True)


def _edit(script: str) -> Arguments:
    """Edit the file in its place. `sed -i` would replace a link, and fails if the file is a mount."""
    return ("sh", "-c", f'text=$(sed -E "{script}" {FILE}) && echo "$text" > {FILE}')


def _better_server(here: Resolvers, failing: Sequence[str], everywhere: Sequence[Resolvers]) -> str:
    """Return a server that answers this host, or else most other hosts. "" if there is none."""
    earlier = [server for group in here.groups if "nameservers" not in group.overrides for server in group.servers]
    tested = [server.address for server in (*here.asked(here.own), *here.behind_stub, *earlier) if works(server)]
    of_others = Counter(address for other in everywhere for address in other.working)
    candidates = [*tested, *(address for address, _count in of_others.most_common())]
    return next((address for address in candidates if address not in failing and _is_remote(address)), "")


def _is_loopback(address: str) -> bool:
    return address.startswith("127.") or address == "::1"


def _is_remote(address: str) -> bool:
    """Return whether a text is the address of another machine. Nothing else may get into a script."""
    try:
        return "%" not in address and not ip_address(address).is_loopback and not address.lower().startswith("fe80:")
    except ValueError:
        return False


def _of_override(here: Resolvers, resolver: Resolver, bad: Sequence[Server]) -> Remedy:
    failing = [server.address for server in bad]
    is_of_daemon = resolver.addresses == list(here.configured[: len(resolver.servers)])
    source = "`dns` in /etc/docker/daemon.json" if is_of_daemon else "`dns` of the service or container"
    cause = f"{source} has {listed(failing)}"
    if any(_is_loopback(server.address) and not server.from_host for server in bad):
        cause += ", which is the container itself"
    if not here.working:
        return Remedy(cause, f"Start the nameserver, open 53/udp to it, or correct {source}")
    if is_of_daemon:
        fix = "Repair the nameserver, or use those of the host, for which Docker restarts. Correct `dns` in engine_daemon too"
        return Remedy(cause, fix, daemon_key="dns")
    fix = f"Repair the nameserver, or remove it from the services. {IN_THE_DEFINITION}"
    return Remedy(cause, fix, update=tuple(f"--dns-rm={address}" for address in failing))


def for_search(here: Resolvers, resolver: Resolver) -> Remedy:
    """Return the remedy for containers that try a search domain before the name of a service."""
    option = f"ndots:{resolver.ndots}"
    effect = "so programs try the search domain before the name of a service"
    if "options" in resolver.overrides:
        update = (f"--dns-option-rm={option}", "--dns-option-add=ndots:0")
        return Remedy(
            f"the containers have the option {option}, {effect}", f"Give the services ndots:0. {IN_THE_DEFINITION}", update=update
        )
    if not here.own.ndots:
        return Remedy(f"the host had the option {option} at the start of the containers, {effect}", REPLACE_TASKS, replaces_tasks=True)
    fix = f"Remove the option, and replace the tasks. {AT_THE_SOURCE}"
    return Remedy(f"{FILE} of the host has the option {option}, {effect}", fix, (_edit("s/ndots:[0-9]+//g"),), replaces_tasks=True)


def commands_of(cluster: Cluster, remedy: Remedy, containers: dict[str, list[Document]]) -> tuple[Command, ...]:
    """Return the commands of a remedy, for the affected containers of each host."""
    hosts = list(containers)
    commands = run_on(hosts, *remedy.on_host)
    if remedy.daemon_key:
        commands += without_setting(cluster, hosts, remedy.daemon_key)
    # an update would run a job again
    lasting = {service["name"] for service in cluster.services if service["mode"] in ("replicated", "global")}
    services = sorted(lasting.intersection(container["service"] for own in containers.values() for container in own))
    if remedy.update:
        commands += run_on(cluster.live, *(("docker", "service", "update", *remedy.update, name) for name in services))
    if not remedy.replaces_tasks:
        return commands
    for host, own in containers.items():
        standalone = [container["name"] for container in own if not container["service"]]
        if standalone:
            commands += run_on(host, ("docker", "restart", *standalone))
    if services:
        commands += run_playbook("restart", "-e", f"service={','.join(services)}")
    return commands
