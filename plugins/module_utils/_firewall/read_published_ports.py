# Copyright: (c) 2026, the meshwork.swarm contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Docker's own rules on this host: the published ports, their clients, and rules that a reload or flush has removed."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Callable, NamedTuple

from .._base.core.bridge_subnets import GWBRIDGE, UNBIND
from .._base.core.commands import Command
from .._base.core.docker_names import DOCKER_TABLE, INGRESS_SANDBOX, PORT_HOLDERS
from .._base.core.engine_changes import BINDS_MESH_PORTS, FOLLOWS_FIREWALLD, EngineVersion
from .._base.core.errors import SwarmError
from .._base.core.waiting import look_until
from .._base.engine.balancers import find_balancer, find_gwbridge, read_mesh_address
from .._base.engine.plain import local_engine
from .._base.kernel import netlink, nf_tables
from .._base.kernel.namespaces import namespace_path
from .._base.kernel.ports import programs
from .._base.system.docker_process import IN_VAIN, OF_FIREWALL, docker_pid, read_unrepaired, writes_rules
from .._base.system.host import Host
from .._cluster.membership.ports import IPSEC_MARK
from .docker_copy.read_copy import read_closed, read_lacking, replaced_tables, unlisted_tables
from .encryption.docker_encryption import MARKING, RuleKey, encryption_rules
from .encryption.encryption_order import Correction, plan_corrections
from .guard_service.read_networks import read_encrypted_vnis
from .guard_service.read_overlays import read_ends, read_lost_tunnels, read_overlays, read_tunnels
from .read_stale_targets import Misdirected, read_misdirected
from .rules import guard
from .rules.model import Desired
from .ruleset import docker_rules
from .ruleset.docker_rules import USER_CHAIN, port_chains
from .ruleset.iptables import from_iptables
from .ruleset.model import Chain, Ruleset
from .ruleset.nftables import from_nft
from .ruleset.nftables_parse import read_ruleset

ENCRYPTION, ISOLATION, FORWARDING = "encryption", "isolation", "forwarding"
IPSEC = "IPsec"
CHANGE_SECONDS = 3.0
"""Docker completes the change of a tunnel or of a port within this time."""
Ports = frozenset[tuple[int, str]]

_LOOPBACK = re.compile(r"127\.|::1(/128)?$")
RELOAD_SECONDS = 20.0
"""firewalld reports a reload to Docker, which then restores its rules one by one."""
SETTLE_SECONDS = 3.0
"""Docker completes a change of its own rules within this time."""
GUARD_SECONDS = 15.0
"""The guard restores them within this time, also on an overloaded host."""


class Taken(NamedTuple):
    """The `closed` ports of one service, such as "53/udp", and the `port` among them that a `program` still uses.

    With an `address`, they are closed because docker_gwbridge binds them only there.
    """

    closed: tuple[str, ...]
    port: str = ""
    program: str = ""
    address: str = ""

    def __str__(self) -> str:
        if self.address:
            return (
                f"The routing mesh serves {', '.join(self.closed)} on this node only at {self.address}, because of an option of "
                f"{GWBRIDGE}. For all addresses, {UNBIND}."
            )
        if not self.port:
            return (
                f"The routing mesh does not serve {', '.join(self.closed)} on this node, because Docker could not bind a port. "
                "No program uses it now, so replace a task of the service with the playbook restart."
            )
        return (
            f"The routing mesh does not serve {', '.join(self.closed)} on this node, because {self.program} uses {self.port}. "
            "Publish another port, or free this one and replace a task of the service with the playbook restart."
        )


def read_taken(services: Iterable[Collection[str]], missing: Collection[str]) -> list[Taken]:
    """Return the services that Docker could not publish. `services` has the ports of each one, and `missing` those without a rule.

    Ports of the routing mesh that have no rule on the host because Docker could not bind one. It tries again with the next task.
    """
    affected = [ports for ports in services if any(port in missing for port in ports)]
    if not affected or _read_version() < BINDS_MESH_PORTS:
        return []
    if address := _read_mesh_address():
        return [Taken(tuple(ports), address=address) for ports in affected]
    reachable = programs()
    users = {**reachable, **programs(on_loopback=True)}
    found = []
    for ports in affected:
        # Docker binds all ports of a service, or none
        is_bound = all(reachable.get(port) in PORT_HOLDERS for port in ports)
        port = next((port for port in ports if port in users), "")
        if not port:
            # after a flush, Docker would still listen
            found.append(Taken(tuple(ports)))
        elif not is_bound:
            program = "a container" if users[port] in PORT_HOLDERS else users[port]
            found.append(Taken(tuple(ports), port, program or "a program"))
    return found


def _read_mesh_address() -> str:
    """Return the loopback address of docker_gwbridge. At another address, the ports have their rules."""
    with suppress(SwarmError), local_engine() as engine:
        address = read_mesh_address(engine)
        return address if _LOOPBACK.match(address) else ""
    return ""


def follows_firewalld(host: Host) -> bool:
    """Return whether the running Docker will notice the start of firewalld. It connects to D-Bus only at its own start."""
    process = docker_pid(host) if host.has("busctl") else ""
    if not process or _read_version() < FOLLOWS_FIREWALLD:
        return False
    clients = host.run(Command(("busctl", "list", "--unique", "--no-legend"))).output
    return any(line.split()[1:2] == [process] for line in clients.splitlines())


def _read_version() -> tuple[int, ...]:
    try:
        with local_engine() as engine:
            return EngineVersion.parse(engine.get("/version")["Version"])
    except SwarmError:
        return ()


@dataclass(frozen=True)
class DockerRules:
    """The existing and the missing rules of Docker.

    `published` are the published ports in IPv4, `published_in_ipv6` those in IPv6; the mesh has only rules for IPv4. `others` are
    ENCRYPTION and ISOLATION, read only with firewalld. `missing` can have those two, FORWARDING, IPSEC and ports.
    `corrections` are for the rules of encrypted networks that another rule overrules. `forwards` is true if iptables has the jumps to
    the chains of Docker. `runs` is true if Docker runs on a node of a swarm. `warnings` are about rules for which a restart is not
    the fix, and which are not `missing`. `stale` rules hide those of Docker.
    The guard cannot restore the missing ones that are `lacking`, and keeps other ports `closed`.
    A restart of Docker brings no rule into the tables that a tool has `replaced` with its own.
    """

    published: Ports = frozenset()
    published_in_ipv6: Ports = frozenset()
    others: tuple[str, ...] = ()
    missing: tuple[str, ...] = ()
    corrections: tuple[Correction, ...] = ()
    user_rules: str = ""
    forwards: bool = False
    runs: bool = False
    warnings: tuple[str, ...] = ()
    stale: tuple[docker_rules.PortRule, ...] = ()
    lacking: tuple[str, ...] = ()
    closed: tuple[str, ...] = ()
    replaced: tuple[str, ...] = ()

    @property
    def restorable(self) -> set[str]:
        """The missing rules that a guard with a copy restores."""
        return set(self.missing) - {IPSEC, *self.lacking}

    @property
    def names(self) -> list[str]:
        """The existing rules."""
        return [*port_names(self.published), *self.others]


def read_docker_rules(host: Host, firewalld: bool, nftables: Collection[str] = ()) -> DockerRules:
    """Read Docker's rules, and find those that are missing. `nftables` are the families in which Docker uses nftables.

    Runs one program if iptables is installed, one more if the host has IPv6, one more on nodes of a swarm, and one
    more for each address family in `nftables`. Raises CommandFailed.
    """
    bridge, lacking = find_gwbridge(host), tuple(read_lacking(host))
    found = DockerRules(missing=lacking)
    if host.has("iptables-save"):
        found, saved = _read_ipv4(host, bridge, firewalld, bool(nftables), lacking), _read_ipv6(host)
        found = replace(found, published_in_ipv6=parse_published(saved), corrections=found.corrections + _corrections(saved, 6))
    found = replace(found, runs=_docker_arguments(host, bridge) is not None, lacking=lacking, closed=tuple(read_closed(host)))
    if found.runs and _has_lost_ipsec(host):
        found = replace(found, missing=(*found.missing, IPSEC))
    if found.runs and nftables:
        found = replace(found, missing=(*found.missing, *_lost_tables()))
    if found.missing and set(found.missing) <= set(read_unrepaired(host).get(OF_FIREWALL, ())):
        warning = f"These rules of Docker were not found: {', '.join(found.missing)}. {IN_VAIN}."
        found = replace(found, missing=(), warnings=(*found.warnings, warning))
    ipv4, ipv6 = (_read_nftables(host, family) if family in nftables else frozenset() for family in ("ip", "ip6"))
    return replace(found, published=found.published | ipv4, published_in_ipv6=found.published_in_ipv6 | ipv6)


def _lost_tables() -> Iterator[str]:
    """Yield what Docker lacks with its backend nftables. After a flush, it restores each table only when it changes that one."""
    if nf_tables.family_with_rules(DOCKER_TABLE) != "ip":
        yield FORWARDING
    with suppress(SwarmError):
        # a task can bring the first encrypted network during the request
        if read_ends() and read_encrypted_vnis() and not nf_tables.family_with_rules(docker_rules.OVERLAY_TABLE):
            yield ENCRYPTION


def _read_nftables(host: Host, family: str) -> Ports:
    tables = read_ruleset(host.output(Command(("nft", "-j", "list", "table", family, DOCKER_TABLE))))
    return _published(from_nft(tables))


def _corrections(saved: str, family: int) -> tuple[Correction, ...]:
    """Plan the corrections of Docker's rules for encryption. Without a tunnel, no packet needs these rules."""
    tunnels = read_tunnels(family) if encryption_rules(saved, family) else []
    return tuple(plan_corrections(saved, family, tunnels, {})) if tunnels else ()


def _read_ipv6(host: Host) -> str:
    """Read all tables: a kernel can lack the table nat for IPv6, and a command for this table would fail."""
    if not (host.exists("/proc/net/if_inet6") and host.has("ip6tables-save")):
        return ""
    return host.output(Command(("ip6tables-save",)))


def _read_ipv4(host: Host, bridge: str, firewalld: bool, nftables: bool, lacking: Sequence[str]) -> DockerRules:
    saved = host.output(Command(("iptables-save",)))
    writes = not nftables and _must_have_rules(host, bridge)
    unlisted = unlisted_tables(saved) if writes else []
    if replaced := replaced_tables(4, unlisted):
        return DockerRules(parse_published(saved), replaced=tuple(replaced))
    ruleset = from_iptables(saved)
    forwards = docker_rules.has_jumps(ruleset)
    # without the table nat, the ports of the routing mesh have nothing to be compared with
    mesh = _read_mesh(host, bridge) if (firewalld or writes) and "nat" not in unlisted else None
    found = parse_rules(saved, mesh, bridge or GWBRIDGE)
    if found.missing and forwards:
        # Docker writes the rules of a port one after the other, and from Engine 29.10 on that in the mesh first.
        found = look_until(lambda: _read_again(host, bridge), lambda rules: not rules.missing, CHANGE_SECONDS, pause=1.0)
    taken = read_taken(_mesh_services(mesh or ""), found.missing) if writes else []
    # from Engine 29.8 on, Docker also gives up a port whose rule it cannot write
    taken = [service for service in taken if service.port or service.address or set(service.closed).isdisjoint(lacking)]
    missing = [name for name in dict.fromkeys((*found.missing, *lacking)) if not any(name in service.closed for service in taken)]
    misdirected = read_misdirected(host, saved, bridge) if writes and "nat" not in unlisted else Misdirected()
    missing += port_names(misdirected.lost)
    # Rules that a tool saved before the host joined have the jumps, but none for docker_gwbridge.
    # Without a routing mesh, the bridge can be a leftover that Docker does not know.
    lacks_gwbridge = mesh is not None and not docker_rules.forwards_gwbridge(ruleset, bridge)
    if writes and (lacks_gwbridge or not forwards) and {"filter", "nat"}.isdisjoint(unlisted):
        missing.append(FORWARDING)
    if writes and "mangle" not in unlisted and not docker_rules.marks_unknown_network(ruleset) and _has_lost_encryption(host, saved):
        missing.append(ENCRYPTION)
    others = found.others if firewalld else ()
    corrections = _corrections(saved, 4)
    return DockerRules(
        found.published,
        others=others,
        missing=tuple(missing),
        corrections=corrections,
        user_rules=user_rules(saved),
        forwards=forwards,
        warnings=tuple(map(str, (*taken, *map(guard.unlisted_problem, unlisted)))),
        stale=misdirected.stale,
    )


def _read_again(host: Host, bridge: str) -> DockerRules:
    mesh = _read_mesh(host, bridge)
    return parse_rules(host.output(Command(("iptables-save",))), mesh, bridge or GWBRIDGE)


def _must_have_rules(host: Host, bridge: str) -> bool:
    """Return whether Docker runs on a node of a swarm, and may write rules. Otherwise, a restart would not create any."""
    return _docker_arguments(host, bridge) is not None and writes_rules(host, docker_pid(host))


def _docker_arguments(host: Host, bridge: str) -> str | None:
    """Return the command line of Docker, if it runs on a node of a swarm."""
    process = docker_pid(host) if bridge else ""
    return host.read(f"/proc/{process}/cmdline") if process else None


def _has_lost_ipsec(host: Host) -> bool:
    """Return whether an encrypted network lacks the tunnel to a node, as after `ip xfrm policy flush`."""
    overlays = read_overlays()
    # A guard that runs has marked the encrypted networks. That saves a request to the Engine.
    encrypted = [overlay for overlay in overlays if overlay.marked]
    if overlays and (not host.exists(guard.RUNNING) or host.exists(guard.NO_MARKS)):
        with suppress(SwarmError):
            vnis = read_encrypted_vnis()
            encrypted = [overlay for overlay in overlays if overlay.vnis & vnis]
    return bool(look_until(lambda: read_lost_tunnels(encrypted), lambda lost: not lost, CHANGE_SECONDS))


def _read_mesh(host: Host, bridge: str) -> str | None:
    """Return the rules in the namespace of the routing mesh. The firewall of the host does not apply there."""
    is_running = _docker_arguments(host, bridge) is not None
    sandbox = namespace_path(find_balancer(INGRESS_SANDBOX) if is_running else INGRESS_SANDBOX)
    if not host.exists(sandbox):
        return None
    done = host.run(Command(("nsenter", f"--net={sandbox}", "iptables-save", "-t", "mangle")))
    # Without access to its namespace, the host has no routing mesh.
    return done.output if done.status == 0 else ""


def _mesh_services(mesh: str) -> list[list[str]]:
    """Return the ports of each service in the routing mesh. They have the same mark."""
    by_mark: dict[int, list[str]] = {}
    for port, protocol, rule in docker_rules.mesh_ports(from_iptables(mesh)):
        by_mark.setdefault(docker_rules.mark_of(rule), []).append(f"{port}/{protocol}")
    return list(by_mark.values())


def _has_lost_encryption(host: Host, saved: str) -> bool:
    """Return whether an encrypted network on this host has no rule that marks its packets for IPsec. Without the guard, it sends cleartext.

    The IPsec policies alone say nothing, because older Engines keep them after the last task has left.
    """
    marked = {key.vni for key in encryption_rules(saved, 4) if key.table == MARKING}
    try:
        if not any(policy["mark"] == IPSEC_MARK and ":" not in policy["to"] for policy in netlink.ipsec_policies()):
            return False
        unmarked = read_encrypted_vnis() - marked
    except (OSError, SwarmError):
        return False
    # A task can have brought its network to this host since the rules were read.
    again = encryption_rules(host.output(Command(("iptables-save",))), 4) if unmarked else {}
    return any(RuleKey(vni, MARKING, 4) not in again for vni in unmarked)


def parse_rules(saved: str, mesh: str | None = None, bridge: str = GWBRIDGE) -> DockerRules:
    """Parse Docker's rules from the output of iptables-save on the host and, if it has a routing mesh, in the namespace of the mesh.

    Each node of a swarm has docker_gwbridge, so its isolation chain has rules.
    """
    ruleset = from_iptables(saved)
    published = _published(ruleset)
    isolates = docker_rules.isolates(ruleset)
    marks = any(key.table == MARKING for key in encryption_rules(saved, 4))
    existing = {ENCRYPTION: marks, ISOLATION: bool(isolates)}
    no_isolation = mesh is not None and isolates is False
    of_mesh = {(found.port, found.protocol) for found in docker_rules.mesh_ports(from_iptables(mesh or ""))}
    missing = port_names(frozenset(port for port in of_mesh - published if not docker_rules.reaches_gwbridge(ruleset, bridge, *port)))
    others = tuple(name for name, exists in existing.items() if exists)
    if no_isolation:
        missing.append(ISOLATION)
    return DockerRules(published, others=others, missing=tuple(missing))


def parse_published(saved: str) -> Ports:
    """Return the port and protocol of Docker's DNAT rules.

    Ports on the loopback address are not included, since no other host can reach them.
    """
    return _published(from_iptables(saved))


def _published(ruleset: Ruleset) -> Ports:
    rules = docker_rules.published_ports(ruleset)
    return frozenset((port, protocol) for port, protocol, rule in rules if not _LOOPBACK.match(rule.value("destination")))


def open_to_all(published: Ports, desired: Desired) -> list[str]:
    """Return the published ports that any client can reach, sorted by number."""
    limited: set[tuple[int, str]] = set()
    for entry in desired.published:
        allows_all = any(source.endswith("/0") for sources in entry.sources.values() for source in sources)
        if not allows_all:
            limited.update((port, entry.protocol) for port in entry.ports)
    return port_names(published - limited)


def port_names(ports: Ports) -> list[str]:
    """Return ports as users write them ("8080/tcp"), sorted by number."""
    return [f"{port}/{protocol}" for port, protocol in sorted(ports)]


def lost_rules(before: DockerRules, after: DockerRules, reloaded: bool) -> list[str]:
    """Return the rules that a change has removed. Without a flush, a port that is gone belongs to a container that has stopped."""
    lost = [name for name in after.missing if name not in before.missing and name != IPSEC]
    flushed = before.forwards and not after.forwards
    if flushed or reloaded:
        # Without a swarm, docker0 can be the only bridge. `missing` has the isolation of a node.
        lost += [name for name in before.names if name not in after.names and name != ISOLATION]
    if flushed:
        lost.append(FORWARDING)
    return list(dict.fromkeys(lost))


def read_losses(before: DockerRules, read: Callable[[], DockerRules], reloaded: bool, guarded: bool) -> list[str]:
    """Return the rules that do not return. Those of encryption are up to the guard alone. Raises CommandFailed."""
    if not (before.forwards or before.names):
        return []
    restored = (ENCRYPTION,) if guarded else ()

    def look() -> list[str]:
        return [name for name in lost_rules(before, read(), reloaded) if name not in restored]

    seconds = max(RELOAD_SECONDS if reloaded else SETTLE_SECONDS, GUARD_SECONDS if guarded else 0.0)
    return look_until(look, lambda lost: not lost, seconds, pause=1.0)


def loss_message(lost: Sequence[str]) -> str:
    """Return the message for rules that a change has removed."""
    return (
        f"The firewall has the new rules, but the change removed rules of Docker: {', '.join(lost)}. "
        "Run `systemctl restart docker` on this host, or the role meshwork.swarm.firewall with firewall_restart_docker: true."
    )


def user_rules(saved: str) -> str:
    """Return DOCKER-USER with the chains that it calls, and Docker's rules that forward ports, in the format of iptables-save.

    Returns "" if none of these rules denies a packet.
    """
    ruleset = from_iptables(saved)
    starts = ruleset.find("filter", USER_CHAIN)
    if not starts or not ruleset.can_deny(starts[0]):
        return ""
    forwarding = [*ruleset.find("nat", "PREROUTING"), *port_chains(ruleset)]
    return _saved("nat", forwarding) + _saved("filter", ruleset.reachable(starts[0]))


def _saved(table: str, chains: Sequence[Chain]) -> str:
    lines = [f"*{table}"]
    lines += [f":{chain.name} {chain.policy if chain.hook else '-'} [0:0]" for chain in chains]
    lines += [rule.text for chain in chains for rule in chain.rules]
    return "".join(f"{line}\n" for line in lines)
